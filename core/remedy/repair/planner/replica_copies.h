#pragma once
// Opens the paths of `repair --replica`, and decides of which partition each is a copy. A copy is a partition dir from
// another broker or from a backup, or only some of its segments. It gives batches, and is never changed.
// copy_survey.h then compares the copies with the replica that is to be restored.

#include "core/remedy/repair/planner/case_dir.h"
#include "core/remedy/repair/planner/plan_repair.h"
#include "core/remedy/repair/planner/vanished_partitions.h"

namespace core {

/// False also if the log dir cannot be read.
bool hasPartitionDir(const Directory& logDir, const std::string& dir);

/// Returns the path of a partition dir as --replica would name it.
std::string diskPathOfPartition(const Directory& logDir, const std::string& dir);

/// Returns the target for restoring these partition dirs of a log dir. Copies are matched with partitions by the names
/// of their directories. Only if the target is a single partition dir may its copy have any name, such as "backup", so
/// that form is preferred. An absent directory cannot be the path of a command, so it is selected from its log dir with
/// --partition, as several are.
RepairTarget targetOfRestore(const std::shared_ptr<const Directory>& logDir, const std::set<std::string>& dirs);

/// Returns the paths of the other replicas in the case that have what this one lacks. A plan with --replica takes
/// batches only from that list, so without these it could give up records that another broker has.
std::set<std::string> pathsOfHelpfulPeers(const Assessment& assessment, const CaseDir& replica);

/// Returns the case with the copies attached to the target's log dir. `request.replicas` are log dirs, partition dirs,
/// archives or segment files. Only the partitions that have a copy stay in view, also if the target lacks them.
/// Refused if no copy belongs to the target.
Result<Case> caseWithCopies(const Case& original, const RepairTarget& target, const RepairRequest& request,
                            const RunContext& context);

} // namespace core
