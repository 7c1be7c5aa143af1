// Severity is declared worst first, so `a < b` means that a is worse, and std::max() gives the milder one.

#include "core/health/replicas/replica_outcome.h"

#include <algorithm>

#include "core/health/catalogue/check_row.h"

namespace core {

bool ReplicaOutcome::isStatedBy(const Finding& compared)
{
    const bool callsForRestore = compared.severity != Severity::Info && compared.repair.verb == RepairVerb::Restore;
    return compared.has(Trait::Refetched) || callsForRestore;
}

void ReplicaOutcome::add(const Finding& compared)
{
    if (worstId_.empty() || compared.severity < worstSeverity_) {
        worstSeverity_ = compared.severity;
        worstId_ = compared.id;
    }
    refetched_ = refetched_ || compared.has(Trait::Refetched);
}

bool ReplicaOutcome::explains(const Finding& local) const
{
    return std::ranges::any_of(checkRow(worstId_).explains,
                               [&local](const Explains& rule) { return rule.effects.contains(local.id); });
}

void ReplicaOutcome::cap(Finding& local) const
{
    // Other replicas do not help a broker that cannot start, or whose log dir goes offline.
    const bool isWorseThanLoss = local.severity < Severity::Loss;
    // A finding of the comparison has taken them into account already, and fetching does not bring back everything.
    const bool holdsDespiteOtherReplicas = local.has(Trait::Replicas | Trait::OutlivesFetching);
    if (isWorseThanLoss || holdsDespiteOtherReplicas) {
        return;
    }

    // A replica that fetches again loses nothing. For any other, a loss with a count of records stands.
    const bool isUncountedLoss = local.severity == Severity::Loss && local.cost.records == 0;
    if (refetched_ || isUncountedLoss) {
        local.severity = std::max(local.severity, worstSeverity_);
        local.cost = {};
    }
}

} // namespace core
