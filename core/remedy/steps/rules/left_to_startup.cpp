#include "core/remedy/steps/rules/left_to_startup.h"

#include <algorithm>

namespace core {

namespace {

/// A rebuild loses nothing, so it is only needless if log recovery rewrites the segment anyway.
bool isWorkForLogRecovery(const Finding& finding)
{
    const bool isOfIndex = finding.repair.verb == RepairVerb::RebuildIndexes && finding.repair.automatic;
    const bool isSerious = !isOfIndex && isAtLeast(finding.severity, Severity::Wrong);
    return finding.cost.truncates || (finding.effect == BrokerEffect::Repairs && isSerious);
}

bool needsMoreThanStartup(const Finding& finding, const Coverage& coverage)
{
    const bool failsStartup =
        finding.effect == BrokerEffect::WillNotStart || finding.effect == BrokerEffect::DirOffline;
    const bool mayBeOnOtherNode =
        finding.has(Trait::HealedByQuorum) || (coverage.otherReplicas && provesMissingRecords(finding));
    // No preview allows a start beside a loss that no repair has recorded.
    const bool isOpenLoss = isAtLeast(finding.severity, Severity::Loss);
    if (failsStartup || isOpenLoss || finding.cost.avoidable || mayBeOnOtherNode) {
        return true;
    }
    if (!isProblem(finding)) {
        return false;
    }

    const RepairVerb verb = finding.repair.verb;
    const bool mustNotRemain = isAtLeast(finding.severity, Severity::Wrong) || verb == RepairVerb::RebuildIndexes ||
                               finding.has(Trait::Topic | Trait::OpenTransaction);
    return verb == RepairVerb::Restore || (finding.effect != BrokerEffect::Repairs && mustNotRemain);
}

} // namespace

bool isAllLeftToStartup(const Assessment& assessment)
{
    // Only an unclean shutdown makes the broker run log recovery, so its kind must be known.
    const Coverage& coverage = assessment.coverage;
    const auto needsMore = [&coverage](const Finding& each) { return needsMoreThanStartup(each, coverage); };
    return assessment.startPermission.state() != StartState::Unsafe && coverage.isComplete() && coverage.startKnown &&
           !coverage.live && std::ranges::none_of(assessment.findings, needsMore) &&
           std::ranges::any_of(assessment.findings, isWorkForLogRecovery);
}

} // namespace core
