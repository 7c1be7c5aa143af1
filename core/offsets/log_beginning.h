#pragma once
// What became of the offsets before a replica's first segment. Usually retention has deleted them. They can also be in
// tiered storage, or missing because someone removed the oldest files by hand.

#include "core/offsets/gap_causes.h"

namespace core {

struct Beginning {
    Offset logStart = {};                  // the offsets below it were deleted
    std::vector<AccountRange> ranges = {}; // from there to the first segment: in tiered storage, or missing
    /// Where the leader epochs begin, if that is before the first segment and tiered storage is not the reason. They
    /// can lag behind retention, so without a clean shutdown another replica must confirm that records are missing.
    std::optional<Offset> claimedStart = {};
};
Beginning beginningOf(const PartitionDir& partition, const GapCauses& causes);

/// Whether neither time nor size lets retention delete the first segment. Then retention has not deleted these offsets
/// from the other replicas either.
bool keepsFirstSegment(const PartitionDir& partition, const Settings& settings, TimestampMs now);

} // namespace core
