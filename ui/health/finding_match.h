#pragma once
// Recognises findings after a rescan, so that their rows stay.

#include <optional>
#include <vector>

#include "core/health/catalogue/finding.h"

namespace ui {

/// For each finding, its index in `before`.
std::vector<std::optional<std::size_t>> previousIndexes(const std::vector<const core::Finding*>& before,
                                                        const std::vector<const core::Finding*>& now);

} // namespace ui
