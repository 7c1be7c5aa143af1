#include "core/steps/repair_candidate.h"

#include "core/health/catalogue/named_facts.h"
#include "core/repair/repair_findings.h"

namespace core {

bool hasRepair(const Finding& finding)
{
    switch (finding.repair.verb) {
    case RepairVerb::None:
    case RepairVerb::Propose:
        return false;
    case RepairVerb::Salvage:
        return true;
    case RepairVerb::PartitionMetadata: // otherwise the user has to pass --topic-id
        return hasProposedTopicId(finding);
    case RepairVerb::Permissions: // repairs never change the log directory itself
        return !finding.dir.empty() || !finding.file.empty();
    default:
        return !finding.has(Trait::SkippedByRecovery);
    }
}

bool hasAutomaticRepair(const Finding& finding)
{
    return isCorrection(finding) && hasRepair(finding);
}

bool repairConcernsBatches(const Finding& finding)
{
    return finding.repair.verb == RepairVerb::Restore || finding.repair.verb == RepairVerb::Salvage ||
           isCorruptButUploaded(finding);
}

bool costsRecordsAtStartup(const Finding& finding)
{
    const bool byElection = finding.has(Trait::Replicas) && finding.severity <= Severity::Loss;
    const bool byRecovery = finding.cost.records > 0 || finding.cost.acknowledged;
    return isProblem(finding) && (byElection || byRecovery);
}

} // namespace core
