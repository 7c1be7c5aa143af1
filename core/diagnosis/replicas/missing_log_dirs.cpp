// A log dir that is not in the case was either not collected, which only limits the check, or has lost its data, which
// endangers the other replicas (empty_log_dir.h). An empty folder beside the given log dirs is the sign of the latter.
// It has no meta.properties, so the settings of its host tell whose it is, or else its name and the number of such
// folders.

#include "core/diagnosis/replicas/missing_log_dirs.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/origin.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/file_name.h"
#include "core/storage/input/log_dir_set.h"

namespace core {

namespace {

/// Makes "kafka-1" and "kafka-3" alike.
std::string folderNameWithoutDigits(const std::string& path)
{
    std::string name = folderNameOf(path);
    std::erase_if(name, [](char c) { return c >= '0' && c <= '9'; });
    return name;
}

std::vector<std::string> emptyFoldersNamedLikeLogDirs(const Case& openedCase, const ListedCluster& cluster)
{
    std::vector<std::string> folders;
    for (const std::string& folder : openedCase.emptyDirs()) {
        const auto isNamedAlike = [&](const auto& entry) {
            const auto& [logDir, listed] = entry;
            const std::string path = openedCase.logDirs()[logDir].directory->displayPath("");
            return folderNameWithoutDigits(path) == folderNameWithoutDigits(folder);
        };
        if (std::ranges::any_of(cluster.listings, isNamedAlike)) {
            folders.push_back(folder);
        }
    }
    return folders;
}

/// Tells whether the user named the empty folder. The answer then lists it as unread already.
bool wasEmptyFolderGiven(const Case& openedCase, const std::string& folder)
{
    return std::ranges::any_of(openedCase.unread(), [&folder](const Unread& each) {
        return each.kind == Unread::Kind::EmptyFolder && folderNameOf(each.path) == folderNameOf(folder);
    });
}

/// Returns the nodes that have replicas and are not in the case. `replicasByNode` is from the metadata, or else from
/// the output of --describe. With metadata, a node that is not registered is not taken for a broker of the cluster, so
/// no log dir is expected of it.
std::vector<std::int32_t> unseenNodesOf(const ListedCluster& cluster,
                                        const std::map<std::int32_t, std::int64_t>& replicasByNode)
{
    std::vector<std::int32_t> unseen;
    for (const auto& [node, replicas] : replicasByNode) {
        const bool mayExist = cluster.metadata == nullptr || cluster.metadata->quorum.brokers.contains(node);
        if (mayExist && !cluster.hasNode(node)) {
            unseen.push_back(node);
        }
    }
    return unseen;
}

/// The case names an empty folder within a set of log dirs only by its path there, which is not enough for a command.
std::string wholePathOfEmptyFolder(const Case& openedCase, const std::string& folder)
{
    for (const CaseInput& input : openedCase.inputs()) {
        const Directory* const top = input.opened.logDirs ? input.opened.logDirs.get() : input.opened.directory.get();
        const auto* const set = dynamic_cast<const LogDirSet*>(top);
        if (set != nullptr && std::ranges::count(set->emptyDirs(), folder) > 0) {
            return set->displayPath(folder);
        }
    }
    return folder;
}

/// Returns the partitions as kafka-topics.sh --describe printed them. The name of a topic stands in for its ID.
ClusterState describedAssignments(const Case& openedCase)
{
    ClusterState assignments;
    for (const auto& [dir, state] : openedCase.evidence().partitions) {
        if (const std::optional<PartitionDirName> name = parsePartitionDirName(dir)) {
            assignments.topicIdByName[name->topic] = name->topic;
            assignments.topics[name->topic].partitions[name->partition] = state;
        }
    }
    return assignments;
}

/// A folder that should be a log dir of `node`, which has this many replicas.
struct EmptyFolderOfNode {
    std::int32_t node = 0;
    std::string folder;
    std::int64_t replicas = 0;
};

/// Returns the finding about the folder, with what a start of its node would do. `member` is any broker of the same
/// cluster, and `metadata` may be null.
Finding findingOfEmptyFolder(const Case& openedCase, const Broker& member, const ClusterState* metadata,
                             const EmptyFolderOfNode& empty)
{
    const std::string folder = escapeName(empty.folder);
    if (member.kraft) {
        Finding finding = emptyLogDirFinding(empty.node, folder, escapeName(member.clusterId), empty.replicas);
        return withEmptyStart(std::move(finding), empty.node, metadata);
    }

    // Only the node's settings tell where the folder of an archive belongs.
    const std::vector<std::string> configured = originOfNode(openedCase, empty.node).logDirs;
    const std::string onHost = configured.size() == 1 ? configured.front() : "LOG_DIR";
    const auto isOnDisk = [](const CaseLogDir& logDir) { return logDir.directory->diskPath().has_value(); };
    const std::string path =
        std::ranges::all_of(openedCase.logDirs(), isOnDisk) ? wholePathOfEmptyFolder(openedCase, empty.folder) : onHost;
    return withEmptyZooKeeperStart(emptyLogDirFinding(empty.node, folder, /*clusterId=*/"", empty.replicas),
                                   {.node = empty.node, .clusterId = member.clusterId, .path = path},
                                   describedAssignments(openedCase));
}

/// Returns the partition dirs that are assigned to the broker, are absent, and may belong in a log dir that was not
/// given. They are taken to have been on the empty disks. Which disk had which is not worked out, so each finding names
/// them all.
std::set<std::string> partitionsOnOtherDisks(const Case& openedCase, const Broker& broker)
{
    const AbsentReplicas absent = absentReplicas(openedCase, broker, broker.cluster.get());
    std::set<std::string> dirs;
    for (const auto& [dir, absence] : absent.all) {
        if (absence.kind == Absence::Kind::Elsewhere) {
            dirs.insert(dir);
        }
    }
    return dirs;
}

/// `heldPartitions` are those that were on the broker's empty disks. `broker` has a node ID.
Finding emptyDiskFinding(const Case& openedCase, const Broker& broker, const std::string& folder,
                         const std::set<std::string>& heldPartitions)
{
    const std::int32_t node = *broker.nodeId;

    // The finding begins as that of a broker whose only log dir is empty, which says how to format the disk and which
    // topics a start would erase. The variants below then reword it for one disk among several, and leave the texts
    // that they do not have. None of them shows the number of replicas, so it stays 0.
    FindingDraft draft(
        findingOfEmptyFolder(openedCase, broker, broker.cluster.get(), {.node = node, .folder = folder}));

    // A KRaft node exits if one of its log dirs is not formatted. A ZooKeeper broker starts, and can be elected.
    if (broker.kraft) {
        draft.severity = Severity::Fatal;
        draft.variant("one-disk");
    } else {
        draft.severity = Severity::Loss;
        draft.variant("one-disk-zookeeper");
    }

    // A finished Finding has its sentence already, so the facts must be given again for the variant's message.
    draft.phrase("broker", nodesPhrase({node})).fact("folder", escapeName(folder));
    // This variant says that the node will not start, which holds only for KRaft, and what to restore before it does.
    if (broker.kraft && !heldPartitions.empty()) {
        draft.variant("one-disk-with-replicas").phrase("partitions", partitionDirsPhrase(heldPartitions));
    }
    return std::move(draft).finish();
}

} // namespace

void reportUnseenBrokers(const Case& openedCase, const ListedCluster& cluster, const RootSink& sink)
{
    const ClusterState* const metadata = cluster.metadata.get();
    const std::map<std::int32_t, std::int64_t> replicasByNode = replicaCounts(openedCase, metadata);
    const std::vector<std::string> emptyFolders = emptyFoldersNamedLikeLogDirs(openedCase, cluster);
    const Broker& firstBroker = *cluster.brokers.front();
    const std::size_t logDir = firstBroker.logDirs.front();
    const auto findingOfEmpty = [&](std::int32_t node, const std::string& folder) {
        return findingOfEmptyFolder(openedCase, firstBroker, metadata,
                                    {.node = node, .folder = folder, .replicas = replicasByNode.at(node)});
    };

    std::vector<std::int32_t> unseen;
    for (const std::int32_t node : unseenNodesOf(cluster, replicasByNode)) {
        if (const Host* const host = emptyHostOfNode(openedCase.evidence().hosts, node)) {
            const std::string& folder = host->emptyDirs.front();
            Finding finding = findingOfEmpty(node, folder);
            finding.file = fileOfEmptyFolder(folder, openedCase.logDirs()[logDir].directory->displayPath(""));
            sink(logDir, std::move(finding));
        } else {
            unseen.push_back(node);
        }
    }

    // The other empty folders are taken for the log dirs of the unseen brokers if the numbers fit: there is one for
    // each, or as many for each as another broker has log dirs. No folders and no unseen brokers fit too, and give no
    // finding.
    const std::size_t foldersPerBroker = emptyFolders.size() == unseen.size() ? 1 : firstBroker.logDirs.size();
    const bool foldersFitBrokers = unseen.size() * foldersPerBroker == emptyFolders.size();
    if (foldersFitBrokers) {
        // The pairing is a guess: the nodes are in the order of their IDs, and the folders as the case found them. A
        // wrong guess names the folder of another unseen broker.
        for (std::size_t i = 0; i < unseen.size(); ++i) {
            sink(logDir, findingOfEmpty(unseen[i], emptyFolders[i * foldersPerBroker]));
        }
        return;
    }

    // replica-not-checked says that the check does not cover these brokers. With only one broker in the case it is left
    // out, because the verdict then says that by itself.
    if (!unseen.empty() && cluster.brokers.size() > 1) {
        FindingDraft draft = draftOfLogDir("replica-not-checked", Severity::Info, /*dir=*/{}, /*file=*/{});
        draft.phrase("others", nodesPhrase(unseen));
        sink(logDir, std::move(draft).finish());
    }

    // replica-not-here asks whether an empty folder that fits no broker is a lost log dir, unless the metadata shows
    // that no broker is missing. One folder is enough to ask that. The finding goes to the first broker's log dir, so
    // it is left out if the user asked only about some partitions there.
    const bool mayLackBroker = metadata == nullptr || !unseen.empty();
    const auto unmentioned = std::ranges::find_if(
        emptyFolders, [&](const std::string& folder) { return !wasEmptyFolderGiven(openedCase, folder); });
    if (unmentioned != emptyFolders.end() && mayLackBroker && wholeLogDirInView(openedCase, firstBroker)) {
        FindingDraft draft = draftOfLogDir("replica-not-here", Severity::Info, /*dir=*/{}, /*file=*/{});
        draft.variant("empty-folder").fact("emptyFolder", escapeName(*unmentioned));
        sink(logDir, std::move(draft).finish());
    }
}

std::vector<Finding> emptyDiskFindings(const Case& openedCase, const Broker& broker)
{
    if (broker.emptyDisks.empty() || !broker.nodeId) {
        return {};
    }

    const std::set<std::string> heldPartitions = partitionsOnOtherDisks(openedCase, broker);
    std::vector<Finding> findings;
    findings.reserve(broker.emptyDisks.size());
    for (const std::string& folder : broker.emptyDisks) {
        findings.push_back(emptyDiskFinding(openedCase, broker, folder, heldPartitions));
    }
    return findings;
}

} // namespace core
