#include "core/remedy/steps/rehearsal/repair_candidate.h"

#include "core/diagnosis/catalogue/named_facts.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/remedy/repair/repair_findings.h"

namespace core {

bool mayGainFromCopy(const Finding& finding, const AssessOptions& options)
{
    return options.copies.contains(lastName(finding.partition())) && mayNeedCopy(finding);
}

bool hasRepair(const Finding& finding)
{
    switch (finding.repair.verb) {
    case RepairVerb::None:
    case RepairVerb::Propose: // the fix is only advice, which the user carries out
        return false;
    case RepairVerb::Salvage: // corrupt bytes can always be removed; the default case would say the same
        return true;
    case RepairVerb::PartitionMetadata:
        // The file can be written only if the case shows the right topic ID. Otherwise the user must pass --topic-id.
        return hasProposedTopicId(finding);
    case RepairVerb::Permissions: {
        // A plan changes only what is inside a log directory, so the user must fix the directory's own permissions.
        const bool isAboutLogDirItself = finding.dir.empty() && finding.file.empty();
        return !isAboutLogDirItself;
    }
    default:
        // All other verbs are repairs, with one exception: corruption below the recovery point, which log recovery
        // skips. Its fix lowers the recovery point, and the next start then truncates the log at the corruption. That
        // would lose all later records, so the steps never offer it.
        return !finding.has(Trait::SkippedByRecovery);
    }
}

bool hasAutomaticRepair(const Finding& finding)
{
    // A correction is any repair that the files prove and that loses nothing, such as an index rebuild or a patched
    // batch header.
    return isCorrection(finding) && hasRepair(finding);
}

bool repairConcernsBatches(const Finding& finding)
{
    return finding.repair.verb == RepairVerb::Restore || finding.repair.verb == RepairVerb::Salvage ||
           isCorruptButUploaded(finding);
}

bool costsRecordsAtStartup(const Finding& finding)
{
    // A finding about how the replicas differ is a loss if one that lacks records can become the leader.
    const bool isLossOrWorse = isAtLeast(finding.severity, Severity::Loss);
    const bool byElection = finding.has(Trait::Replicas) && isLossOrWorse;

    // `cost` is what log recovery does at the next start. `records` counts the records that it discards. The flag
    // `acknowledged` says that it removes acknowledged records of which some are corrupt, and so cannot be counted.
    const bool byRecovery = finding.cost.records > 0 || finding.cost.acknowledged;
    return isProblem(finding) && (byElection || byRecovery);
}

bool causesOutage(const Finding& finding)
{
    const bool failsStartup =
        finding.effect == BrokerEffect::WillNotStart || finding.effect == BrokerEffect::DirOffline;
    return failsStartup && isAtLeast(finding.severity, Severity::Offline) && !finding.has(Trait::Logged);
}

} // namespace core
