#pragma once
// How the Size page writes its figures.

#include <QString>

#include <cstdint>
#include <optional>

#include "core/remedy/size/size_answer.h"

namespace ui {

/// 0 if `whole` is.
double shareOf(std::uint64_t part, std::uint64_t whole);
/// "57 %". A share that would be rounded to nothing is "< 1 %".
QString percentText(double share, int decimals = 0);
/// "128 – 255 B", "512 B – 4 KiB"
QString sizeRangeText(const core::SizeRange& range);
/// As text if it is printable, and otherwise in hexadecimal.
QString keyText(const std::optional<core::KeptKey>& key);

} // namespace ui
