#include "core/health/permission/lasting_problems.h"

#include "core/health/catalogue/finding_sets.h"
#include "core/health/catalogue/manual_fixes.h"
#include "core/health/catalogue/own_tail_advice.h"

namespace core {

std::set<std::size_t> logDirsWithLastingProblem(const FindingRefs& findings)
{
    std::set<std::pair<std::size_t, std::string>> refetchedReplicas;
    for (const Finding& finding : findings) {
        if (finding.has(Trait::Refetched)) {
            refetchedReplicas.emplace(finding.logDir, finding.partition());
        }
    }

    std::set<std::size_t> logDirs;
    for (const Finding& finding : findings) {
        const bool isLeft = finding.effect == BrokerEffect::DoesNotNotice || finding.effect == BrokerEffect::LeavesIt;
        if (!isLeft || !isProblem(finding) || logDirs.contains(finding.logDir)) {
            continue;
        }

        const bool mayBeOver = finding.has(Trait::Logged);
        const bool isFetchedAgain =
            !finding.has(Trait::OutlivesFetching) && refetchedReplicas.contains({finding.logDir, finding.partition()});
        const bool endsOnceBrokersRun =
            needsNoAction(finding) || needsOnlyExport(finding) || kWaitsForBrokers.contains(finding.id);
        if (!mayBeOver && !isFetchedAgain && !endsOnceBrokersRun) {
            logDirs.insert(finding.logDir);
        }
    }
    return logDirs;
}

} // namespace core
