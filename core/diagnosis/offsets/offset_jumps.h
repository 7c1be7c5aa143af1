#pragma once
// No CRC covers the base offset of a batch. If that becomes far too high, the segment overflows, log recovery splits it
// there, and the broker goes on from the new offsets. This leaves a gap of billions of offsets that never had records.
// Lost segments can leave the same gap, so it counts as a jump only on one of these proofs:
//   1. The gap overflows the segment in which it begins. A broker would have rolled, even a follower that copies a gap.
//   2. A repair has split that segment at the gap.
//   3. The batch after the gap is its producer's very next one, and came too soon for so many records in between.

#include "core/diagnosis/offsets/gap_causes.h"

namespace core {

/// The size of the smallest gap that is examined for a jump.
inline constexpr std::int64_t kLeastOffsetJump = std::int64_t{1} << 30;

/// Returns a missing range as skipped if it is proven to be a jump, and as inferred if it only looks like one. Any
/// other range is returned as it is. `segmentAfter` is the base offset of the segment in which the log goes on.
AccountRange withJumpConsidered(AccountRange gap, Offset segmentAfter, const PartitionDir& partition,
                                const GivenUp& repairs, const RunContext& context);

} // namespace core
