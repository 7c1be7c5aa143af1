#pragma once
// A batch's CRC does not cover its base offset, so a flipped bit there looks like a gap in the offsets.

#include <algorithm>
#include <bit>
#include <span>

#include "core/storage/segment/partition.h"

namespace core {

/// Whether a flipped bit explains the gap before the last batch of a log, which no later batch can contradict. `ends`
/// are the log end offsets that other files name. Compaction leaves such a gap by chance, but hardly a large one, and
/// none beyond the recovery point of a clean shutdown.
inline bool jumpsByOneBit(const BatchHeader& last, Offset expected, const PartitionDir& partition,
                          std::span<const Offset> ends, bool mayBeCompacted)
{
    constexpr std::uint64_t kLeastUnlikelyGap = 128;
    const auto difference =
        static_cast<std::uint64_t>(last.baseOffset.value) ^ static_cast<std::uint64_t>(expected.value);
    const bool beyondClose =
        partition.root->cleanMarker && partition.recoveryPoint && last.baseOffset >= *partition.recoveryPoint;
    return std::popcount(difference) == 1 && std::ranges::count(ends, last.nextOffset()) == 0 &&
           (!mayBeCompacted || difference >= kLeastUnlikelyGap || beyondClose);
}

} // namespace core
