#pragma once
// Tells batches whose line ends were converted from those that a disk or a crash has damaged.

#include <optional>

#include "core/storage/input/text_conversion.h"

namespace core {

/// No more than this is examined.
inline constexpr std::size_t kLineEndWindowBytes = std::size_t{4} << 20;

/// `batches` is a part of a .log file that begins with a batch. Returns AddedCarriageReturns or OtherLineEnds.
std::optional<TextConversion> changedLineEndsOf(Bytes batches);

/// The number of line feeds, or 0 if one of them has no CR before it.
std::size_t lineEndsIfAllCrLf(std::string_view text);

} // namespace core
