// The case is everything that the user gave: log dirs (`logDir` is an index into them), their brokers, and evidence
// such as the output of kafka-topics.sh --describe. A peer is another broker of the same cluster in it. The checks ask
// here before they call records lost or propose a fix, because a replica elsewhere can change both.
//
// RootState has the files directly in a log dir, and `cleanMarker` is its clean shutdown file. A scrubbed copy comes
// from `seglens scrub`. A finding's row has its texts and its fix, and a variant of the row replaces some of them.

#include "core/diagnosis/replicas/replica_peers.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replicas/election_evidence.h"
#include "core/storage/segment/scrubbed.h"

namespace core {

namespace {

/// A metadata.log.dir has no checkpoints, and gets no clean shutdown file.
bool isRootOfDataLogDir(const RootState& root)
{
    return root.cleanMarker || !root.recoveryPoints.entries.empty();
}

bool isBrokerScrubbed(const Case& openedCase, const Broker& broker)
{
    return isScrubbedLogDir(*openedCase.logDirs()[broker.logDirs.front()].directory);
}

/// Tells whether the case has the real records of the replica on `peer`, so that they can be compared with `own`'s.
bool canBeComparedWithPeer(const Case& openedCase, const Broker& own, const Broker& peer, const std::string& dir)
{
    // The records of a scrubbed copy are filler, so beside real data the survey leaves that copy out, and the user must
    // still fetch the real one. The opposite needs no test: a peer with real records is in the case and was read.
    if (!isBrokerScrubbed(openedCase, own) && isBrokerScrubbed(openedCase, peer)) {
        return false;
    }
    return std::ranges::none_of(peer.logDirs,
                                [&](std::size_t logDir) { return lacksSegments(openedCase, logDir, dir); });
}

/// Returns the valid topic IDs that the partition dirs of this name have in the broker's cluster.
std::set<std::string> topicIdsOfReplicas(const Case& openedCase, const Broker& own, const std::string& dir)
{
    std::set<std::string> ids;
    if (own.clusterId.empty()) { // a directory of the same name could then be of any cluster
        return ids;
    }

    for (std::size_t logDir = 0; logDir < openedCase.logDirs().size(); ++logDir) {
        if (openedCase.brokerOf(logDir).clusterId != own.clusterId) {
            continue;
        }
        const std::shared_ptr<const Directory>& directory = openedCase.logDirs()[logDir].directory;
        const Result<PartitionDir> files = glancePartition(directory, dir);
        if (files && files.value().metadata && isTopicId(files.value().metadata->topicId)) {
            ids.insert(files.value().metadata->topicId);
        }
    }
    return ids;
}

/// Returns the ID that kafka-topics.sh --describe has printed for the topic of this partition dir.
std::optional<std::string> describedTopicIdOf(const Case& openedCase, const std::string& dir)
{
    const std::string topic = parsePartitionDirName(dir).value_or(PartitionDirName()).topic;
    const auto& idByTopic = openedCase.evidence().topicIds;
    if (!idByTopic.contains(topic)) {
        return std::nullopt;
    }
    return idByTopic.at(topic);
}

/// Tells whether another replica has the described topic ID, or may have it because it was not checked. Otherwise the
/// description may be what is outdated, and the directory must stay.
bool mayBeReplicatedUnderDescribedId(const Case& openedCase, const Finding& finding,
                                     const std::set<std::string>& idsOfReplicas, const std::string& describedId)
{
    if (idsOfReplicas.contains(describedId)) {
        return true;
    }
    const std::optional<std::vector<std::int32_t>> unseen = unseenReplicasOf(openedCase, finding);
    return unseen && !unseen->empty();
}

} // namespace

ReplicaState brokerStateOf(const Case& openedCase, std::size_t logDir, const RootState& root)
{
    constexpr std::int64_t kNoBrokerEpoch = -1;

    ReplicaState state = stateOfBroker(root);
    if (!state.cleanShutdown) {
        return state;
    }

    for (const std::size_t other : openedCase.brokerOf(logDir).logDirs) {
        const Directory& directory = *openedCase.logDirs()[other].directory;
        // A log dir that came without its root files, or cannot be read, says nothing about the shutdown.
        if (other == logDir || !directory.hasRootFiles()) {
            continue;
        }
        const auto otherRoot = readRoot(directory);
        if (!otherRoot || !isRootOfDataLogDir(*otherRoot.value())) {
            continue;
        }

        // This log dir still has its clean shutdown file and skips log recovery, but no election can rely on its epoch.
        if (stateOfBroker(*otherRoot.value()).cleanShutdown != state.cleanShutdown) {
            state.cleanShutdown = kNoBrokerEpoch;
        }
    }
    return state;
}

std::optional<Assignment> assignmentIn(const Case& openedCase, const ClusterState* cluster, const std::string& dir,
                                       const Settings& settings)
{
    // The metadata lists every partition. If it does not know this one, the partition does not exist, and a description
    // that has it is from another time.
    std::optional<Assignment> assignment;
    if (cluster != nullptr) {
        assignment = assignmentOf(*cluster, dir, settings);
    } else if (const auto& described = openedCase.evidence().partitions; described.contains(dir)) {
        assignment = assignmentOf(described.at(dir), settings);
    }

    if (!assignment) {
        return std::nullopt;
    }
    return withElectionEvidence(std::move(*assignment), openedCase, cluster, dir);
}

std::optional<std::vector<std::int32_t>> unseenReplicasOf(const Case& openedCase, const Finding& finding)
{
    return unseenReplicasOf(openedCase, finding.logDir, lastName(finding.partition()));
}

std::optional<std::vector<std::int32_t>> unseenReplicasOf(const Case& openedCase, std::size_t logDir,
                                                          const std::string& dir)
{
    const Broker& own = openedCase.brokerOf(logDir);
    const std::optional<Assignment> assignment = assignmentIn(openedCase, own.cluster.get(), dir, own.settings);
    if (!assignment) {
        if (dir == kGraylogJournal) { // Graylog's journal is never replicated
            return std::vector<std::int32_t>();
        }
        return std::nullopt;
    }

    // An only replica is this one, even if the copy lacks meta.properties and so has no node ID.
    std::vector<std::int32_t> unseen = assignment->state.replicas;
    if (unseen.size() == 1) {
        return std::vector<std::int32_t>();
    }

    // Of the assigned brokers, remove this one and those whose replica could be compared with it.
    std::erase_if(unseen, [&](std::int32_t node) {
        return std::ranges::any_of(openedCase.brokers(), [&](const Broker& each) {
            const bool isThatNode = each.clusterId == own.clusterId && each.nodeId == node;
            return isThatNode && (&each == &own || canBeComparedWithPeer(openedCase, own, each, dir));
        });
    });
    return unseen;
}

void proposeTopicIdOfReplicas(Finding& finding, const Case& openedCase)
{
    // `harmless` marks a healthy state that only looks odd. Neither that nor any other note needs a fix.
    const bool needsFix = !finding.harmless && finding.severity != Severity::Info;
    if (!finding.has(Trait::PartitionMetadata) || !needsFix) {
        return;
    }

    // Two kinds of finding go on (partition_metadata_rows.cpp has their texts and variants):
    //   - An outdated ID: partition.metadata differs from the output of --describe, as after a topic was recreated.
    //     Such a mismatch has only advice so far (RepairVerb::None), and its row offers the variant "replicated".
    //   - A lost ID: the file is missing or unreadable. These rows offer "id-from-replicas", and with it always
    //     "id-from-description". If the check has already proposed an ID, that one stays.
    // A mismatch that has a repair already keeps it: it is asked for "id-from-replicas", which its row does not offer.
    const bool hasOutdatedId = finding.has(Trait::ForeignTopicId) && finding.repair.verb == RepairVerb::None;
    if (!offersVariant(finding, hasOutdatedId ? "replicated" : "id-from-replicas") || hasProposedTopicId(finding)) {
        return;
    }

    const std::string dir = lastName(finding.partition());
    const std::set<std::string> idsOfReplicas =
        topicIdsOfReplicas(openedCase, openedCase.brokerOf(finding.logDir), dir);
    const std::optional<std::string> describedId = describedTopicIdOf(openedCase, dir);
    const bool canBeFilledAgain = hasOutdatedId && describedId &&
                                  mayBeReplicatedUnderDescribedId(openedCase, finding, idsOfReplicas, *describedId);

    // A variant replaces the finding's fix. If none is chosen, the finding keeps the fix that it has. A directory with
    // an outdated ID is only moved away if the broker can then fetch the current topic from another replica.
    FindingDraft draft(std::move(finding));
    if (hasOutdatedId) {
        if (canBeFilledAgain) {
            draft.variant("replicated");
            draft.file.clear(); // the fix moves the whole directory, not only partition.metadata
        }
    } else if (idsOfReplicas.size() == 1) {
        draft.variant("id-from-replicas").fact("proposedTopicId", *idsOfReplicas.begin());
    } else if (describedId) {
        // The replicas have no ID, or several. The description comes from the cluster itself, and settles that.
        draft.variant("id-from-description").fact("proposedTopicId", *describedId);
    }
    finding = std::move(draft).finish();
}

} // namespace core
