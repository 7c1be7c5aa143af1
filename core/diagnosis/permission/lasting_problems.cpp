#include "core/diagnosis/permission/lasting_problems.h"

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/incidents/incident.h"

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
    std::set<std::size_t> worsened;
    for (const Finding& finding : findings) {
        // Producers write new records at the offsets of a lost end, and a group that stands beyond it skips them.
        const bool reusesOffsets = isAmong(finding.id, kLostLastSegment) || isAmong(finding.id, kGroupBeyondEnd);
        if (isProblem(finding) && (finding.effect == BrokerEffect::MakesWorse || reusesOffsets)) {
            worsened.insert(finding.logDir);
        }

        const bool isLeft = finding.effect == BrokerEffect::DoesNotNotice || finding.effect == BrokerEffect::LeavesIt;
        if (!isLeft || !isProblem(finding) || logDirs.contains(finding.logDir)) {
            continue;
        }

        const bool mayBeOver = finding.has(Trait::Logged);
        const bool isFetchedAgain =
            !finding.has(Trait::OutlivesFetching) && refetchedReplicas.contains({finding.logDir, finding.partition()});
        const bool endsOnceBrokersRun =
            needsNoAction(finding) || needsOnlyExport(finding) || isAmong(finding.id, kWaitsForBrokers);
        if (!mayBeOver && !isFetchedAgain && !endsOnceBrokersRun) {
            logDirs.insert(finding.logDir);
        }
    }
    std::erase_if(logDirs, [&worsened](std::size_t logDir) { return worsened.contains(logDir); });
    return logDirs;
}

} // namespace core
