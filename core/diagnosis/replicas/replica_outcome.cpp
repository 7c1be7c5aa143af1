#include "core/diagnosis/replicas/replica_outcome.h"

#include <algorithm>

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

bool ReplicaOutcome::isStatedBy(const Finding& compared)
{
    // A replica fetches by itself, however mild its finding is. A restore only happens if the user is told to run it,
    // which a note does not do.
    const bool callsForRestore = compared.severity != Severity::Info && compared.repair.verb == RepairVerb::Restore;
    return compared.has(Trait::Refetched) || callsForRestore;
}

void ReplicaOutcome::add(const Finding& compared)
{
    if (worstId_.empty() || isWorseThan(compared.severity, worstSeverity_)) {
        worstSeverity_ = compared.severity;
        worstId_ = compared.id;
    }
    refetched_ = refetched_ || compared.has(Trait::Refetched);
}

bool ReplicaOutcome::explains(const Finding& local) const
{
    return std::ranges::any_of(checkRow(worstId_).explains,
                               [&local](const Explains& rule) { return isAmong(local.id, rule.effects); });
}

void ReplicaOutcome::cap(Finding& local) const
{
    // Other replicas do not help a broker that cannot start, or whose log dir goes offline.
    const bool isWorseThanLoss = isWorseThan(local.severity, Severity::Loss);
    // The callers pass every finding about the replica, including those of the comparison (Trait::Replicas), which have
    // taken the other replicas into account already. And fetching does not bring back everything, for example not a
    // missing entry of a transaction index (Trait::OutlivesFetching). has() asks for either trait.
    const bool holdsDespiteOtherReplicas = local.has(Trait::Replicas | Trait::OutlivesFetching);
    if (isWorseThanLoss || holdsDespiteOtherReplicas) {
        return;
    }

    // A replica that fetches again loses nothing. One that needs a restore has two kinds of loss:
    //   - "Offsets 100 to 199 are missing" is disproved, because another replica has them.
    //   - "The next start discards 500 records" stands, because that happens if the broker starts before the restore.
    //     Only such a prediction has a count in `cost.records`.
    const bool isLossWithoutDiscard = local.severity == Severity::Loss && local.cost.records == 0;
    if (refetched_ || isLossWithoutDiscard) {
        local.severity = milderOf(local.severity, worstSeverity_);
        local.cost = {};
        local.storedHarm = {};
    }
}

} // namespace core
