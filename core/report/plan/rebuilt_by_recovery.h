#pragma once
// A plan that deletes the clean shutdown file has the next startup rebuild the indexes of every active segment in its
// log dir. From then on no check shows whom a wrong one has misled, so the plan's journal must.

#include "core/case/case.h"
#include "core/change/plan.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// The misindexed records of the partitions in view that the plan itself does not change. Reads their active segments.
AffectedRecords misindexedUntilRecovery(const RepairPlan& plan, const Case& subject, const RunContext& context);

} // namespace core
