#pragma once
// No CRC covers the base offset of a batch. If that becomes far too high, the segment overflows, log recovery splits it
// there, and the broker goes on from the new offsets. This leaves a gap of billions of offsets that never had records.

#include <bit>
#include <cstdint>
#include <cstdlib>
#include <optional>

#include "core/offsets/offset_set.h"

namespace core {

/// No segment has lost this many offsets between two of its batches.
inline constexpr std::int64_t kLeastOffsetJump = std::int64_t{1} << 30;

/// Whether a gap between two segments is such a jump, and no lost segments. The times are those of its neighbours.
inline bool isOffsetJump(OffsetSpan gap, std::optional<TimestampMs> before, std::optional<TimestampMs> after)
{
    constexpr std::int64_t kMostRecordsPerMs = 10'000; // several times what a partition can take
    if (gap.size() < kLeastOffsetJump) {
        return false;
    }

    const bool isOneBit = std::has_single_bit(static_cast<std::uint64_t>(gap.size()));
    const bool areTimesKnown = before >= TimestampMs{0} && after >= TimestampMs{0};
    const bool isTooFast = areTimesKnown && std::abs(*after - *before) < gap.size() / kMostRecordsPerMs;
    return isOneBit || isTooFast;
}

} // namespace core
