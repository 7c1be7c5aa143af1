// The checks of the files find most faults of a host themselves. A broker whose log dirs are all on another host is
// checked with that host's node ID, and the comparison of replicas reports an empty host to which the metadata assigns
// replicas. Two situations remain:
//   - Only one of a broker's disks is on another host. The log dirs stay grouped by their meta.properties, because that
//     says whose replicas they hold.
//   - A host is empty, and the case has no metadata to tell what it held. The collector sends none by default.

#include "core/diagnosis/brokers/host_check.h"

#include <algorithm>
#include <array>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/broker/startup/start_node.h"
#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/sent_files/collector_manifest.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/describe_steps.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/catalogue/node_id_settings.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

void checkOwnersOfLogDirs(const Case& subject, std::vector<Finding>& found)
{
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const Broker& broker = subject.brokerOf(i);
        const std::optional<std::int32_t> configured = otherNodeOfHost(subject, i);
        const bool isWholeInView = !subject.logDirs()[i].onlyDirs();
        const bool wasCheckedWithThatId = configuredNodeId(broker.settings) == configured;
        if (!configured || !isWholeInView || wasCheckedWithThatId) {
            continue;
        }
        FindingDraft finding = draftOfLogDir("meta-mismatch", Severity::Fatal, {}, kMetaPropertiesFile);
        finding.variant("configured").fact("here", std::to_string(*broker.nodeId)).fact("configured", *configured);
        finding.phrase("settings", nodeIdSettings(*broker.nodeId, broker.kraft));
        finding.logDir = static_cast<std::uint32_t>(i);
        noteOwnerOfStoredId(found.emplace_back(std::move(finding).finish()), subject);
    }
}

/// Tells whether the empty host needs no word: its log dirs were given apart from its folder, or the metadata shows
/// that it is a new node.
bool isEmptyHostHarmless(const Case& subject, const Host& host)
{
    return std::ranges::any_of(subject.brokers(), [&host](const Broker& broker) {
        const ClusterState* const cluster = broker.cluster.get();
        const bool isNewNode = cluster != nullptr && !cluster->quorum.brokers.empty() &&
                               !cluster->quorum.brokers.contains(host.nodeId) &&
                               !cluster->quorum.voters.contains(host.nodeId);
        return broker.nodeId == host.nodeId || isNewNode;
    });
}

constexpr FindingText kDescribeWithoutEmptyBroker{
    .steps = {
        kHoldEmptyBroker,
        kStartBrokersWithData,
        kSaveDescribeOutput,
        {TR("Check again with that file, and follow the steps of that check."), "seglens check {inputs} topics.txt"}}};

bool lacksAssignmentsOfZooKeeper(const Case& subject)
{
    const auto usesZooKeeper = [](const Broker& broker) { return broker.nodeId && !broker.kraft; };
    return subject.evidence().partitions.empty() && std::ranges::any_of(subject.brokers(), usesZooKeeper);
}

void checkEmptyHosts(const Case& subject, std::span<const Finding> ofFiles, std::vector<Finding>& found)
{
    const std::size_t logDir = subject.firstLogDirInView();
    if (subject.logDirs()[logDir].onlyDirs()) { // the user asks about some partitions only
        return;
    }

    const std::vector<Host>& hosts = subject.evidence().hosts;
    for (const Host& host : hosts) {
        if (emptyHostOfNode(hosts, host.nodeId) != &host || isEmptyHostHarmless(subject, host)) {
            continue;
        }
        const std::string folder = escapeName(host.emptyDirs.front());
        const bool isReported = std::ranges::any_of(ofFiles, [&folder](const Finding& each) {
            const std::optional<TextArg> named = each.evidence.find("folder");
            return named && named->text == folder;
        });
        if (isReported) {
            continue;
        }

        const std::string file =
            fileOfEmptyFolder(host.emptyDirs.front(), subject.logDirs()[logDir].directory->displayPath(""));
        FindingDraft finding = draftOfLogDir("replica-log-dir-empty", Severity::Degraded, /*dir=*/{}, file);
        finding.variant("by-settings").phrase("broker", nodesPhrase({host.nodeId}));
        finding.fact("folder", folder).fact("source", escapeName(host.source)).fact("node", host.nodeId);
        finding.fact("emptyNode", host.nodeId);
        if (lacksAssignmentsOfZooKeeper(subject)) {
            finding.advise(kDescribeWithoutEmptyBroker);
        }
        finding.logDir = static_cast<std::uint32_t>(logDir);
        found.push_back(std::move(finding).finish());
    }
}

} // namespace

std::vector<Finding> checkHosts(const Case& subject, std::span<const Finding> ofFiles)
{
    std::vector<Finding> found;
    checkOwnersOfLogDirs(subject, found);
    checkEmptyHosts(subject, ofFiles, found);
    return found;
}

void noteOwnerOfStoredId(Finding& finding, const Case& subject)
{
    const std::optional<std::int32_t> configured = configuredNodeOf(finding);
    const Broker& broker = subject.brokerOf(finding.logDir);
    if (!configured || !broker.nodeId) {
        return;
    }

    // One list must have both IDs. After a mere change of the ID, the files know the old one and the settings the new.
    const auto knowsBothIds = [&](const Broker& node) {
        const std::vector<std::int64_t> voters = configuredVoterIds(node.settings);
        const auto isVoter = [&voters](std::int32_t id) { return std::ranges::count(voters, id) > 0; };
        const auto isInMetadata = [cluster = node.cluster.get()](std::int32_t id) {
            return cluster != nullptr && (cluster->quorum.brokers.contains(id) || cluster->quorum.voters.contains(id));
        };
        const std::array both{*broker.nodeId, *configured};
        return node.clusterId == broker.clusterId &&
               (std::ranges::all_of(both, isVoter) || std::ranges::all_of(both, isInMetadata));
    };
    // An earlier archive of the same host can have the settings from before their change.
    const auto ownsStoredId = [&broker](const Broker& other) {
        return other.nodeId == broker.nodeId && other.manifest != nullptr && broker.manifest != nullptr &&
               other.manifest->host != broker.manifest->host;
    };
    if (std::ranges::any_of(subject.brokers(), knowsBothIds) || std::ranges::any_of(subject.brokers(), ownsStoredId)) {
        finding = std::move(FindingDraft(std::move(finding)).variant("of-other-node")).finish();
    }
}

} // namespace core
