#pragma once
// A partition whose directory is gone on every broker of the case, as after a disk was replaced. It is not read, so the
// assessment has no account of its offsets. Either a backup restores it, or the user gives it up.

#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/repair/repair.h"

namespace core {

/// Returns an account for each replica of such a partition. It has one inferred missing range: from offset 0 up to the
/// end that the broker has logged, or else up to its checkpointed high watermark.
std::vector<ReplicaAccount> accountsOfVanished(const Assessment& assessment);

/// Whether the finding reports the loss of such a partition.
bool reportsVanishedPartition(const Finding& finding, const Case& subject);

/// Creates the empty log that the broker would create, and lists all former records as lost. The journal then has the
/// loss, and no later check finds the replica absent. `absence` is a finding for which the function above is true.
Result<RepairOutcome> giveUpVanishedPartition(const RepairStage& logDir, const Finding& absence, const Case& subject,
                                              const RunContext& context);

} // namespace core
