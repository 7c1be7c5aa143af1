#pragma once
// What became of the offsets before a replica's first segment. Usually retention has deleted them. They can also be in
// tiered storage, or missing because someone removed the oldest files by hand.

#include "core/diagnosis/offsets/gap_causes.h"

namespace core {

struct Beginning {
    Offset logStart = {};                  // the offsets below it were deleted
    std::vector<AccountRange> ranges = {}; // from there to the first segment: tiered, missing, or in .swap files
    /// Where the leader epochs begin, if they or the high watermark suggest a loss and tiered storage is not the
    /// reason. The epochs can lag behind retention, so without a clean shutdown another replica must confirm the loss.
    std::optional<Offset> claimedStart = {};
};
Beginning beginningOf(const PartitionDir& partition, const GapCauses& causes);

} // namespace core
