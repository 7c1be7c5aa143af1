#pragma once
// A survey reads a replica as if its renamed .log files had their names back and an interrupted compaction were over
// (core/diagnosis/replica_survey/comparable_log.h). A restore first makes that true. Otherwise the next startup would
// complete the compaction, and could replace restored segments in doing so.

#include <set>

#include "core/remedy/repair/repair_work.h"

namespace core {

/// Changes the partition dir of `work` so that its segments are those of `surveyed`, and no .swap or .cleaned file is
/// left. Returns the base offsets of the segments whose indexes must be rebuilt.
std::set<Offset> settleFilesAsSurveyed(RepairWork& work, const PartitionDir& surveyed);

} // namespace core
