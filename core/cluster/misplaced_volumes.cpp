#include "core/cluster/misplaced_volumes.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/incidents/incident_text.h"

namespace core {

namespace {

bool hasRefusedStoredId(std::size_t host, const LocalIncidents& localIncidents)
{
    return std::ranges::any_of(std::array{kDisksOfOtherBrokers, kLoggedFailure}, [&](const FindingSet& causes) {
        const Finding* const cause = localIncidents.causeOnHost(host, std::nullopt, causes);
        return cause != nullptr && refusesStoredId(*cause);
    });
}

} // namespace

bool refusesStoredId(const Finding& cause)
{
    // Log dirs that differ from each other name a second one.
    const bool differsFromSettings = isAmong(cause.id, kDisksOfOtherBrokers) && !cause.evidence.find("there");
    return differsFromSettings ||
           (cause.has(Trait::Logged) && factOf(cause, "message").value_or(TextArg()).text == "broker-id-changed");
}

std::set<std::size_t> reportMisplacedVolumes(const HostedLogDirs& logDirs, LocalIncidents& localIncidents,
                                             MergedCauses& causes)
{
    std::set<std::size_t> hosts;
    for (const HostedLogDir& logDir : logDirs.all) {
        const std::optional<std::int32_t> node = logDir.info.broker.node;
        if (!node || hosts.contains(logDir.host) || !hasRefusedStoredId(logDir.host, localIncidents)) {
            continue;
        }
        const auto owner = std::ranges::find_if(logDirs.all, [&](const HostedLogDir& other) {
            return other.info.broker.node == node && other.info.clusterId == logDir.info.clusterId &&
                   !hasRefusedStoredId(other.host, localIncidents);
        });
        if (owner == logDirs.all.end()) {
            continue;
        }

        hosts.insert(logDir.host);
        localIncidents.supersedeOnHost(logDir.host, kDisksOfOtherBrokers.ids);
        localIncidents.supersedeOnHost(logDir.host, kLoggedFailure.ids);

        FindingDraft finding = draftOfLogDir("meta-mismatch", Severity::Fatal, {}, kMetaPropertiesFile);
        finding.variant("twice").variant("of-other-node");
        finding.fact("here", std::to_string(*node)).fact("other", owner->hostName).fact("host", logDir.hostName);
        causes.addAboutHost(std::move(finding).finish(), logDir);
    }
    return hosts;
}

} // namespace core
