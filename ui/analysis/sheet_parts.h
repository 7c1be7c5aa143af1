#pragma once
// The words and the colours of what a sheet holds.

#include <QString>

#include <optional>
#include <vector>

#include "core/report/analyses/sheet.h"
#include "ui/widgets/tints.h"

namespace ui {

std::optional<Look> lookOf(core::SheetTone tone);
QString cellText(const core::SheetCell& cell);
QString joined(const std::vector<core::Text>& sentences);

} // namespace ui
