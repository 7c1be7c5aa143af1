#pragma once
// Explains every offset of a replica. It is deleted if it is below the log start offset. Otherwise it is readable,
// corrupt or present (not read) if a file has it. Otherwise it can be in tiered storage, given up, compacted or not
// sent. What none of these explains is missing.

#include "core/diagnosis/offsets/gap_causes.h"
#include "core/diagnosis/offsets/offset_tally.h"

namespace core {

/// The account of a replica whose segments are in `tally`. If there is a gap, it may read a few records and indexes.
Account accountOf(const PartitionDir& partition, const OffsetTally& tally, const GapCauses& causes,
                  const RunContext& context);

/// A quick account. It reads the last batches of each segment, and the whole segment that would hold `wanted`.
Account glanceAccount(const PartitionDir& partition, const GapCauses& causes, const RunContext& context,
                      std::optional<Offset> wanted = {});

/// The account of a log that the caller knows to be compacted, so the topic's settings are not needed. The account
/// calls a gap missing only with evidence against the cleaner, such as an index whose .log file is gone, or which has
/// entries in the gap. All batches are read.
Account accountOfCompacted(const PartitionDir& partition, const RunContext& context);

} // namespace core
