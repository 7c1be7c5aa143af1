#pragma once
// A printed repair plans again when it is run, and there may be more damage by then. So each one that loses something
// gets --only-offsets, which makes it refuse to lose more than its step has said.

#include "core/remedy/repair/planner/case_repair.h"

namespace core {

/// Returns what the requests between two states of a rehearsal lose. Only `lost` and `transactions` are set.
RepairPlan lossesBetween(const CaseRepair& before, const CaseRepair& after);
/// The same for one log dir.
void addLossesSince(const RepairOutcome& earlier, const RepairOutcome& now, RepairPlan& losses);

/// For a repair that cannot be rehearsed: the corrupt and missing offsets of the problems' replicas that have no copy.
struct AccountedLoss {
    RepairPlan losses = {}; // only `lost` is set
    bool isAll = true;      // false if the repair may also lose the outcome of a transaction, or diverged records
};
AccountedLoss lossByAccounts(const Assessment& assessment, const std::vector<const Finding*>& problems);

/// Sets the request's bounds to these losses. Set its partitions first.
void boundRequest(RepairRequest& request, const RepairPlan& losses);

/// Returns the case with only the replicas of these partitions in view.
Case viewingPartitions(const Case& subject, const std::set<std::string>& partitions);

/// Rehearses a request that only accepts the loss of missing records. Calls `use` with the states before and after it,
/// unless it is refused or accepts nothing.
void rehearseAcceptedLoss(const RepairRequest& request, const Case& subject, const Assessment& assessment,
                          const RunContext& context,
                          const std::function<void(const CaseRepair&, const CaseRepair&)>& use);

} // namespace core
