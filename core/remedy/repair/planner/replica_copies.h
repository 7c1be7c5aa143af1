#pragma once
// Opens the paths of `repair --replica`, and decides of which partition each is a copy. A copy is a partition dir from
// another broker or from a backup, or only some of its segments. It gives batches, and is never changed.
// copy_survey.h then compares the copies with the replica that is to be restored.

#include "core/remedy/repair/planner/plan_repair.h"
#include "core/remedy/repair/planner/vanished_partitions.h"

namespace core {

/// Returns the case with the copies attached to the target's log dir. `request.replicas` are log dirs, partition dirs,
/// archives or segment files. Only the partitions that have a copy stay in view, also if the target lacks them.
/// Refused if no copy belongs to the target.
Result<Case> caseWithCopies(const Case& original, const RepairTarget& target, const RepairRequest& request,
                            const RunContext& context);

} // namespace core
