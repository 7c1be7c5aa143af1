#include "core/cluster/result_startup.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/case/local_origin.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/permission/judge_start.h"
#include "core/io/path.h"

namespace core {

std::vector<StartupDoubt> startupDoubtsOf(const Assessment& assessment, std::size_t broker)
{
    const BrokerPermission* const permission = assessment.startPermission.of(broker);
    if (permission == nullptr || permission->ownStartup.state == StartState::Safe) {
        return {};
    }
    const auto isThisBroker = [broker](const BrokerAtStart& each) { return each.identity.broker == broker; };
    StartFacts alone{.brokers = {*std::ranges::find_if(assessment.startFacts->brokers, isThisBroker)}};
    if (alone.brokers.front().startup.state != StartState::Safe) {
        return {};
    }

    std::vector<StartupDoubt> doubts;
    for (const ReplicaAtStart& replica : std::exchange(alone.brokers.front().replicas, {})) {
        if (replica.hasDiverged) {
            return {};
        }
        if (replica.mayBePutBackBelow) {
            doubts.push_back(
                {.partition = escapeName(replica.partition), .findingId = std::string(kPutBackSegments.ids)});
        }
        if (replica.isUnaccountedFor) {
            doubts.push_back({.partition = escapeName(replica.partition)});
        }
    }

    for (const Finding& finding : assessment.findings) {
        if (judgeStart(alone, {finding}).brokers.front().ownStartup.state == StartState::Safe) {
            continue;
        }
        // No other replica helps a startup that fails.
        if (finding.partition().empty() || isWorseThan(finding.severity, Severity::Loss)) {
            return {};
        }
        doubts.push_back({.partition = lastName(finding.partition()), .findingId = finding.id});
    }
    return doubts;
}

std::optional<Origin> originOfCheckedPath(const Case& checkedCase, const std::string& path)
{
    for (const SettingsFile& settings : checkedCase.evidence().settings) {
        Origin origin = originOfNode(checkedCase, settings.nodeId);
        if (!settings.describesCluster && addFactsOfThisHost(origin, checkedCase, path)) {
            origin.access.release = clusterAccessOf(checkedCase).release;
            return origin;
        }
    }
    return std::nullopt;
}

} // namespace core
