#pragma once
// Where to begin looking for the end of a segment.

#include "core/format/index.h"

namespace core {

/// The position of the last index entry that fits the batch there, or 0.
std::uint64_t lastIndexedPosition(const OffsetIndexView& index, Bytes log);

} // namespace core
