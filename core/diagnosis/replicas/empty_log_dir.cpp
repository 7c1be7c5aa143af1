// An empty log dir is dangerous because no election looks at the logs. If its broker is elected, the other replicas
// truncate to nothing. A ZooKeeper broker starts on an empty directory, so the finding is always a loss. A KRaft node
// must be formatted first, and its finding becomes a loss where the metadata shows that it would be elected.

#include "core/diagnosis/replicas/empty_log_dir.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/case/commands/command_fact.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

/// Returns the nodes among which the controller looks for the next leader.
const std::vector<std::int32_t>& leaderCandidatesOf(const ClusterPartition& state)
{
    if (!state.isr.empty()) {
        return state.isr;
    }
    return state.elr.empty() ? state.lastKnownElr : state.elr;
}

/// Names the topics of which a start of the empty node erases a partition. The internal topics come last.
std::vector<Text> topicsErasedBy(std::int32_t node, const ClusterState& cluster)
{
    const auto isErased = [node](const auto& entry) {
        const auto& [number, state] = entry;
        return erasesOtherReplicas(state, node);
    };

    std::vector<Text> erased;
    for (const auto& [name, id] : cluster.topicIdByName) {
        const ClusterTopic* const topic = cluster.topicOfId(id);
        if (topic != nullptr && std::ranges::any_of(topic->partitions, isErased)) {
            // A long list is shortened, so the user's topics go to the front. Their order, which this reverses, has no
            // meaning.
            const bool isInternal = name.starts_with("__");
            erased.insert(isInternal ? erased.end() : erased.begin(), sentence("%1", {arg::path(name)}));
        }
    }
    return erased;
}

/// Returns "orders and pay", or "6 topics (including orders and pay)".
Text erasedTopicsPhrase(const std::vector<Text>& topics)
{
    constexpr std::size_t kMostNamed = 3;
    if (topics.size() <= kMostNamed) {
        return listPhrase(topics);
    }
    return sentence(TR("%1 topics (including %2 and %3)"),
                    {arg::count(std::ssize(topics)), topics.at(0), topics.at(1)});
}

/// Adds which topics a start of the empty node erases, if it erases any.
void addErasedTopics(FindingDraft& draft, std::int32_t node, const ClusterState& cluster)
{
    if (const std::vector<Text> erased = topicsErasedBy(node, cluster); !erased.empty()) {
        draft.severity = Severity::Loss;
        draft.variant("last-in-sync").phrase("erased", erasedTopicsPhrase(erased)).fact("erasingNode", node);
    }
}

/// Whether the node is the only one that some partition can elect, be that partition replicated or not.
bool isAwaitedByPartition(std::int32_t node, const ClusterState& cluster)
{
    for (const auto& [id, topic] : cluster.topics) {
        for (const auto& [number, state] : topic.partitions) {
            if (leaderCandidatesOf(state) == std::vector{node}) {
                return true;
            }
        }
    }
    return false;
}

} // namespace

Command commandToCreateMetaProperties(const EmptyZooKeeperDir& dir)
{
    std::string lines = fmt::format("version=0 broker.id={}", dir.node);
    if (!dir.clusterId.empty()) {
        lines += ' ' + shellWord("cluster.id=" + dir.clusterId);
    }
    return Command(R"(test -e %1 || printf '%s\n' %2 > %1)",
                   {word::path(joinPath(dir.path, kMetaPropertiesFile)), word::quoted(lines)});
}

Finding emptyLogDirFinding(std::int32_t node, const std::string& folder, const std::string& clusterId,
                           std::int64_t replicas)
{
    // Every finding belongs to a log dir of the case, and its file is relative to that. The empty folder is not one of
    // those log dirs, so its file is "../name", as if it lay beside one. The fact "folder" has the real path.
    const std::string file = "../" + lastName(folder);
    FindingDraft draft = draftOfLogDir("replica-log-dir-empty", Severity::Degraded, /*dir=*/{}, file);
    draft.phrase("broker", nodesPhrase({node})).fact("folder", folder).fact("emptyNode", node).plural(replicas);

    const bool isZooKeeperBroker = clusterId.empty(); // a KRaft node's meta.properties always has the cluster ID
    if (isZooKeeperBroker) {
        draft.severity = Severity::Loss;
        draft.variant("zookeeper");
    } else {
        draft.fact("clusterId", clusterId);
    }
    return std::move(draft).finish();
}

std::string fileOfEmptyFolder(const std::string& folder, const std::string& logDir)
{
    // There is no way if only one of the paths is absolute, or if the case has no log dir.
    const std::string way = std::filesystem::path(folder).lexically_relative(logDir).string();
    return escapeName(way.starts_with("../") ? way : "../" + lastName(folder));
}

Finding withEmptyStart(Finding finding, std::int32_t node, const ClusterState* cluster)
{
    if (cluster == nullptr || !isAboutKraftNode(finding)) {
        return finding;
    }

    // The texts of the variants contain {broker}. A finished finding does not keep such phrases, so it is set again.
    FindingDraft draft(std::move(finding));
    draft.phrase("broker", nodesPhrase({node}));

    // The two variants add up. The first is about the format command, and the second about what a start erases.
    if (hasDynamicQuorum(*cluster)) {
        draft.variant("dynamic-quorum");
    }
    addErasedTopics(draft, node, *cluster);
    return std::move(draft).finish();
}

Finding withEmptyZooKeeperStart(Finding finding, const EmptyZooKeeperDir& dir, const ClusterState& assignments)
{
    if (!isAwaitedByPartition(dir.node, assignments)) {
        return finding;
    }

    FindingDraft draft(std::move(finding));
    draft.phrase("broker", nodesPhrase({dir.node}));
    draft.variant("zookeeper-awaited").phrase("create", commandFact(commandToCreateMetaProperties(dir)));
    addErasedTopics(draft, dir.node, assignments);
    return std::move(draft).finish();
}

bool erasesOtherReplicas(const ClusterPartition& state, std::int32_t node)
{
    return state.replicas.size() > 1 && leaderCandidatesOf(state) == std::vector{node};
}

bool hasDynamicQuorum(const ClusterState& cluster)
{
    // The voters of a static quorum have no directory IDs.
    return std::ranges::any_of(cluster.quorum.voters, [](const auto& voter) {
        const auto& [node, directoryId] = voter;
        return !directoryId.empty();
    });
}

} // namespace core
