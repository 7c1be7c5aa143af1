// The steps depend on what the node holds:
//   - A KRaft node without partitions is formatted again. Editing its ID is not enough, because it may have begun a
//     metadata log of its own, or have been formatted as the only voter.
//   - A node with the cluster's data keeps its files and its directory IDs, so only the cluster ID is edited. So is
//     that of a ZooKeeper broker, which is never formatted.
//   - A node with other data gets no command.
// None of them starts the node. The next check compares it with its cluster, and restores what it lacks.

#include "core/diagnosis/brokers/cluster_id_check.h"

#include <algorithm>
#include <cctype>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/stray_text.h"
#include "core/case/commands/command_fact.h"
#include "core/case/expected_replicas.h"
#include "core/case/wrong_cluster_id.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/adoption/log_dir_names.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/answer_types/move_out.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

enum class IdRemedy : std::uint8_t { Format, Edit, FindOwnVolume };

/// The ID comes from a file, and goes into a script for sed.
bool isPlainClusterId(const std::string& id)
{
    return std::ranges::all_of(
        id, [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_'; });
}

IdRemedy remedyOf(const WrongClusterId& wrong)
{
    if (wrong.contents == WrongClusterId::Contents::Unknown) {
        return IdRemedy::FindOwnVolume;
    }
    const bool isBlankKraftNode = wrong.contents == WrongClusterId::Contents::Nothing && wrong.node->kraft;
    return isBlankKraftNode ? IdRemedy::Format : IdRemedy::Edit;
}

/// Returns the command that prepares one log dir for formatting, or edits its ID. Empty if there is nothing to do.
Command commandForLogDir(const Case& subject, const WrongClusterId& wrong, const Directory& logDir,
                         const std::string& workingDir)
{
    if (!logDirContains(logDir, kMetaPropertiesFile)) {
        return {};
    }
    if (remedyOf(wrong) == IdRemedy::Edit) {
        return commandToEditClusterId(wrong.rightId,
                                      distinctPathInCommand(subject, logDir, workingDir, kMetaPropertiesFile));
    }

    std::vector<std::string> entries{kMetaPropertiesFile};
    if (logDirContains(logDir, kClusterMetadataDir)) {
        entries.emplace_back(kClusterMetadataDir);
    }
    return moveOutCommand(distinctPathInCommand(subject, logDir, workingDir), entries);
}

/// All such findings make one incident with the steps of the first, so these cover every node that needs the same.
FindingDraft draftWithCommonSteps(const Case& subject, const WrongClusterId& wrong,
                                  const std::vector<WrongClusterId>& all, const std::string& workingDir)
{
    std::vector<std::int32_t> nodes;
    Command commands;
    std::vector<const Directory*> changed;
    for (const WrongClusterId& each : all) {
        if (each.rightId != wrong.rightId || remedyOf(each) != remedyOf(wrong)) {
            continue;
        }
        nodes.push_back(*each.node->nodeId);
        for (const std::shared_ptr<const Directory>& logDir : subject.directoriesOf(each.node->logDirs)) {
            if (Command command = commandForLogDir(subject, each, *logDir, workingDir); !command.empty()) {
                commands.andThenApart(std::move(command));
                changed.push_back(logDir.get());
            }
        }
    }

    FindingDraft finding = draftWrongClusterId(*wrong.node->nodeId, shownIdentifier(wrong.node->clusterId),
                                               escapeName(wrong.rightId), nodes, commands);
    if (std::optional<Text> legend = legendOfPlaceholders(subject, changed)) {
        finding.phrase("placeholders", std::move(*legend));
    }
    return finding;
}

void applyVariants(FindingDraft& finding, const WrongClusterId& wrong)
{
    if (!wrong.isShownBySettings) {
        finding.variant("by-node-id");
    }
    switch (remedyOf(wrong)) {
    case IdRemedy::Format:
        if (wrong.hasDynamicQuorum) {
            finding.variant("dynamic-quorum");
        }
        break;
    case IdRemedy::Edit:
        finding.variant("edit");
        break;
    case IdRemedy::FindOwnVolume:
        finding.variant("other-data");
        break;
    }
    if (!wrong.node->kraft) {
        finding.variant("zookeeper");
    }
}

bool hasAllVotersAsPeers(const Case& subject, const Broker& node)
{
    if (node.cluster == nullptr || node.cluster->quorum.voters.empty()) {
        return false;
    }
    std::map<std::int32_t, std::string> unseen = node.cluster->quorum.voters;
    unseen.erase(node.nodeId.value_or(-1));
    for (const std::size_t logDir : node.peerLogDirs) {
        unseen.erase(subject.brokerOf(logDir).nodeId.value_or(-1));
    }
    return unseen.empty();
}

/// A node that the quorum has refused has a quorum-state file, until it is formatted again.
bool hasRunSinceFormatting(const Case& subject, const Broker& node)
{
    return std::ranges::any_of(listingsOf(subject, node.logDirs), [](const auto& entry) {
        const auto& [logDir, listed] = entry;
        return listed.hasQuorumState;
    });
}

} // namespace

Text nodeIdsPhrase(const std::vector<std::int32_t>& nodes)
{
    std::vector<Text> ids;
    ids.reserve(nodes.size());
    for (const std::int32_t node : nodes) {
        ids.push_back(sentence("%1", {arg::number(node)}));
    }
    return sentence(ids.size() == 1 ? TR("node %1") : TR("nodes %1"), {listPhrase(ids, ids.size())});
}

Command commandToEditClusterId(const std::string& rightId, const std::string& file)
{
    const std::string id = isPlainClusterId(rightId) ? rightId : "CLUSTER_ID";
    return Command("sed -i.old 's/^cluster\\.id.*/cluster.id=%1/' %2", {word::value(id), word::path(file)});
}

FindingDraft draftWrongClusterId(std::int32_t node, const std::string& storedId, const std::string& rightId,
                                 const std::vector<std::int32_t>& nodes, const Command& command)
{
    FindingDraft finding = draftOfLogDir("cluster-id-wrong", Severity::Fatal, /*dir=*/{}, kMetaPropertiesFile);
    finding.fact("node", node).fact("storedClusterId", storedId).fact("clusterId", rightId);
    finding.phrase("nodes", nodeIdsPhrase(nodes)).phrase("change", commandFact(command));
    return finding;
}

std::vector<Finding> checkClusterIds(const Case& subject, const std::string& workingDir, const RunContext& context)
{
    const std::vector<WrongClusterId> all = wrongClusterIds(subject, context);

    std::vector<Finding> findings;
    for (const WrongClusterId& wrong : all) {
        for (const std::size_t logDir : wrong.node->logDirs) {
            FindingDraft finding = draftWithCommonSteps(subject, wrong, all, workingDir);
            applyVariants(finding, wrong);
            finding.logDir = static_cast<std::uint32_t>(logDir);
            findings.push_back(std::move(finding).finish());
        }
    }
    return findings;
}

bool hasRightClusterIdNow(const Case& subject, const Broker& node)
{
    if (node.peerLogDirs.empty()) {
        return false;
    }

    // The other voters log the refusal too, when they ask the node with the wrong ID for its vote.
    const auto isMeantToJoinThisNode = [&node](const WrongClusterId& other) { return other.rightId == node.clusterId; };
    return hasAllVotersAsPeers(subject, node) || !hasRunSinceFormatting(subject, node) ||
           std::ranges::any_of(wrongClusterIds(subject, {}), isMeantToJoinThisNode);
}

} // namespace core
