// Results list replicas by log dir, and the comparison needs them by partition. Only one partition is unpacked at a
// time, so that a large cluster fits into memory. For each partition:
//
//   1. Its replicas are unpacked, and the assignment is taken from the host with the newest metadata.
//   2. Offsets that earlier repairs gave up are made to look the same on all replicas.
//   3. Each host has judged by its own copy of the metadata, which may be behind, corrupt or gone. What the newest
//      assignment refutes is withdrawn, and the absent replicas that a host could not know of are added.

#include "core/cluster/gather_replicas.h"

#include <algorithm>
#include <utility>

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replica_states/acks_one.h"
#include "core/diagnosis/replica_states/elections.h"

namespace core {

namespace {

constexpr std::size_t kMostReplicas = 32; // of one partition, because comparing them takes cubic time

/// Where a packed replica is.
struct ReplicaRef {
    std::string_view partition;
    std::uint32_t logDir = 0;
    std::uint32_t index = 0; // among the replicas of that log dir
};

/// Whether the replica's log dir must have a checkpoint file. The report prints a command that fetches replicas
/// from this host, and may only name the checkpoints there if they exist, or tar complains. That is inferred from the
/// replicas: a high watermark comes from a checkpoint, and so does a log start offset above the first base offset. A
/// cleaner point proves nothing, because it can also come from the batches.
bool provesCheckpointFile(const ResultReplica& replica)
{
    const ReplicaState& state = replica.state;
    return state.highWatermark || (!state.segments.empty() && replica.logStart > state.segments.front());
}

/// Makes all replicas agree on a gap that an earlier repair gave up.
///
/// Say that offsets 100 to 199 of a compacted log were given up on brokers 1 and 2. Each host decides by its own files
/// whether a gap is damage. On broker 1 the gap lies above the cleaner point and ends where a segment begins, so it is
/// listed as a hole. Broker 2 has cleaned up to 300, and takes the same gap for the cleaner's work. Broker 2 would then
/// seem to have the records, and the report would ask to restore broker 1 from it.
///
/// So the gap becomes a hole on no replica. The exception is a broker 3 that has corrupt bytes there, or whose log does
/// not reach that far. Then brokers 1 and 2 both get the hole, so that neither seems able to supply those offsets.
void alignGivenUpGap(std::vector<ReplicaState>& replicas, const OffsetSpan& gap)
{
    // First the holes that only show this gap are removed. Corrupt bytes are damage of their own, and stay.
    const auto isPartOfGap = [&gap](const SurveyedHole& hole) {
        return !hole.isCorrupt() && hole.offsets.from >= gap.from && hole.offsets.to <= gap.to;
    };
    for (ReplicaState& replica : replicas) {
        std::erase_if(replica.holes, isPartOfGap);
    }

    // A replica spans the gap if its log runs from before the gap to behind it, with no remaining hole in between.
    const auto spansGap = [&gap](const ReplicaState& replica) { return intactUntil(replica, gap.from) >= gap.to; };
    if (std::ranges::all_of(replicas, spansGap)) {
        return;
    }
    const auto followsGap = [&gap](const SurveyedHole& hole) { return hole.offsets.from >= gap.to; };
    for (ReplicaState& replica : replicas) {
        if (spansGap(replica)) {
            replica.holes.insert(std::ranges::find_if(replica.holes, followsGap), SurveyedHole{.offsets = gap});
        }
    }
}

/// A replica without a node ID gets the benefit of the doubt.
bool isAssigned(const ReplicaState& replica, const Assignment& assignment)
{
    return !replica.node || assignment.state.hasReplica(*replica.node);
}

/// Returns Assignment::isQuorumDown. The voters are those in the newest copy of the metadata.
bool showStoppedQuorum(const HostedCluster& cluster, const HostedLogDirs& logDirs)
{
    const auto isStopped = [&](std::int32_t node) {
        return cluster.logDirOfNode.contains(node) && !logDirs.all[cluster.logDirOfNode.at(node)].info.broker.running;
    };
    for (const std::uint32_t index : cluster.logDirs) {
        const HostedLogDir& logDir = logDirs.all[index];
        const bool isNewest = logDir.info.metadata.progress == cluster.newestMetadata.progress;
        const auto metadataLog = isNewest ? logDir.replicas.find(kClusterMetadataDir) : std::nullopt;
        if (metadataLog && metadataLog->assignment) {
            const std::vector<std::int32_t>& voters = metadataLog->assignment->state.replicas;
            return 2 * std::ranges::count_if(voters, isStopped) >= std::ssize(voters);
        }
    }
    return false;
}

class ReplicaGatherer {
public:
    ReplicaGatherer(HostedCluster& cluster, HostedLogDirs& logDirs, LocalIncidents& localIncidents,
                    ReplicaCounts& counts)
        : cluster_(cluster)
        , logDirs_(logDirs)
        , localIncidents_(localIncidents)
        , counts_(counts)
        , anyHostElectsUncleanly_(std::ranges::any_of(
              cluster.logDirs, [&logDirs](std::uint32_t i) { return logDirs.all[i].info.electsUncleanly == true; }))
        , isQuorumDown_(showStoppedQuorum(cluster, logDirs))
    {
    }

    /// Returns all replicas of the cluster. Those of one partition are neighbours, in the order of the results.
    std::vector<ReplicaRef> sortedByPartition() const
    {
        std::vector<ReplicaRef> refs;
        for (const std::uint32_t logDir : cluster_.logDirs) {
            const PackedReplicas& replicas = logDirs_.all[logDir].replicas;
            for (std::uint32_t i = 0; i < replicas.size(); ++i) {
                refs.push_back({.partition = replicas.partition(i), .logDir = logDir, .index = i});
            }
        }
        std::ranges::stable_sort(refs, {}, &ReplicaRef::partition);
        return refs;
    }

    /// `refs` are all replicas of one partition.
    GatheredPartition gather(std::span<const ReplicaRef> refs)
    {
        GatheredPartition partition;
        partition.name = refs.front().partition;
        partition.rules = cluster_.newestMetadata.rules;

        const OffsetSet givenUp = unpackReplicas(refs, partition);
        for (const OffsetSpan& gap : givenUp.spans()) {
            alignGivenUpGap(partition.replicas, gap);
        }
        if (partition.assignment) {
            withdrawWhatAssignmentRefutes(partition, *partition.assignment);
            addAbsentReplicas(partition, *partition.assignment);
        }
        return partition;
    }

private:
    /// Fills in the replicas, the assignment and the markers. Returns the offsets that repairs gave up on any replica.
    OffsetSet unpackReplicas(std::span<const ReplicaRef> refs, GatheredPartition& partition)
    {
        partition.replicas.reserve(std::min(refs.size(), kMostReplicas));
        MetadataProgress progressOfAssignment;
        bool electsUncleanly = anyHostElectsUncleanly_;
        bool hasCompactionGaps = false;
        std::vector<OffsetSpan> givenUp;
        for (const ReplicaRef& ref : refs) {
            HostedLogDir& logDir = logDirs_.all[ref.logDir];
            ResultReplica replica = logDir.replicas.unpack(ref.index, logDir.info.broker);
            replica.state.logDir = ref.logDir;

            // A replica that is left out below still counts, and its host may have the newest metadata.
            count(replica.state);
            hasCompactionGaps |= replica.hasCompactionGaps;
            if (provesCheckpointFile(replica)) {
                logDir.hasCheckpoints = true;
            }
            if (replica.assignment) {
                replica.state.uncommitted.lastIsr = lastIsrOf(*replica.assignment, replica.state);
                // The result of an older version shows its host's setting only here.
                electsUncleanly |= !logDir.info.electsUncleanly.has_value() && replica.assignment->uncleanElection;
            }
            // Equal progress must pass, or the first assignment would be ignored if its progress is unknown. Two hosts
            // with the same known progress have read the same metadata, so either will do, and the later one wins.
            const bool isAtLeastAsNew = logDir.info.metadata.progress >= progressOfAssignment;
            if (replica.assignment && isAtLeastAsNew) {
                partition.assignment = std::move(replica.assignment);
                progressOfAssignment = logDir.info.metadata.progress;
            }

            if (!replica.usable || partition.replicas.size() == kMostReplicas) {
                partition.hasLeftOutReplica = true;
                continue;
            }
            // A duplicate does not set hasLeftOutReplica. That flag warns of a replica that could not be compared,
            // whereas this broker already takes part with its first directory.
            if (hasReplicaOfBroker(partition, logDir)) {
                continue;
            }
            partition.replicas.push_back(std::move(replica.state));
            partition.provenMarkers.insert(replica.provenMarkers.begin(), replica.provenMarkers.end());
            for (const SurveyedHole& gap : replica.givenUp) {
                givenUp.push_back(gap.offsets);
            }
        }
        counts_.compacted += hasCompactionGaps ? 1U : 0U;

        if (std::optional<Assignment>& assignment = partition.assignment; assignment && !partition.isMetadataLog()) {
            assignment->isQuorumDown = isQuorumDown_;
            if (electsUncleanly && !assignment->overridesNodeSettings) {
                assignment->uncleanElection = true;
            }
            if (electsUncleanly && assignment->uncleanElection) {
                passOnUncleanElection();
            }
        }
        return OffsetSet(std::move(givenUp));
    }

    /// A host does not have the settings of the others, so the checks that it is asked to run must name this one.
    void passOnUncleanElection()
    {
        if (std::exchange(hasPassedOnUncleanElection_, true)) {
            return;
        }
        for (const std::uint32_t i : cluster_.logDirs) {
            if (LogDirInfo& info = logDirs_.all[i].info; info.electsUncleanly != true) {
                info.checkedWith.settings += " --config unclean.leader.election.enable=true";
            }
        }
    }

    void count(const ReplicaState& replica)
    {
        if (replica.absent) {
            return;
        }
        ++counts_.replicas;
        if (replica.running) {
            ++counts_.running;
        }
    }

    /// A broker has one replica of a partition. A second one, from another of its log dirs or from another result with
    /// the same node ID, is not compared with the first.
    bool hasReplicaOfBroker(const GatheredPartition& partition, const HostedLogDir& logDir) const
    {
        return std::ranges::any_of(partition.replicas, [&](const ReplicaState& replica) {
            // Equal node IDs are not enough, because replicas without an ID would all seem to be of one broker. A host
            // without an ID is its own `firstHostOfSameNode`, so the host tells those apart. The host is not enough
            // either, because one result can cover several brokers.
            // Only the first result of a node is asked. It takes three results of one node, of which the first lacks
            // the partition, for a duplicate to go unseen.
            const bool isFromFirstResultOfNode = logDirs_.of(replica).host == logDir.firstHostOfSameNode;
            return isFromFirstResultOfNode && replica.node == logDir.info.broker.node;
        });
    }

    /// Withdraws what a host has concluded from outdated metadata. A superseded incident is left out of the report.
    void withdrawWhatAssignmentRefutes(GatheredPartition& partition, const Assignment& assignment)
    {
        const auto isWronglyMissed = [&assignment](const ReplicaState& replica) {
            return replica.absent && !isAssigned(replica, assignment);
        };
        for (const ReplicaState& replica : partition.replicas) {
            const std::span<const ReplicaState> onlyThisReplica(&replica, 1);
            const bool isOfCurrentTopic = !replica.topicId.empty() && replica.topicId == assignment.topicId;
            if (isWronglyMissed(replica)) {
                // The host reports its replica as absent, but the partition has since been moved to other brokers. That
                // report is one of the findings about replicas (absent, behind, diverged, incomplete), which all have
                // Trait::Replicas.
                localIncidents_.supersede(partition.name, onlyThisReplica, {Trait::Replicas});
            } else if (isOfCurrentTopic && isAssigned(replica, assignment)) {
                // The directory belongs here. A host whose metadata does not know that yet has reported it as a stray,
                // or as having a foreign topic ID; kNotAssignedHere selects those two findings. For a foreign topic ID,
                // the directory was also listed as that of a deleted topic, which the steps treat as absent.
                localIncidents_.supersede(partition.name, onlyThisReplica, kNotAssignedHere);
                logDirs_.all[replica.logDir].dirsOfDeletedTopics.erase(partition.name);
            }
        }
        std::erase_if(partition.replicas, isWronglyMissed);
    }

    /// Looks at each assigned node of which no replica was gathered. A host that has lost its metadata with its disk
    /// cannot list what it lacks, so its absent replicas are added here.
    void addAbsentReplicas(GatheredPartition& partition, const Assignment& assignment)
    {
        const bool isMetadataLog = partition.isMetadataLog();
        if (isMetadataLog) {
            cluster_.voters = assignment.state.replicas;
        }
        const bool expectsMetadataLog = isMetadataLog && isKeptBesidePartitions(partition);

        for (const std::int32_t node : assignment.state.replicas) {
            if (!isMetadataLog) {
                --cluster_.unlistedReplicas[node];
            }
            if (std::ranges::count(partition.replicas, std::optional(node), &ReplicaState::node) > 0) {
                continue;
            }
            // No result has this node, so nothing is known about its replica. The count marks the node as a broker that
            // is missing from the report: an empty folder may then be taken for its wiped disk, and the brokers are not
            // known to be all stopped. A node that is only a controller must not have those effects.
            if (!cluster_.logDirOfNode.contains(node)) {
                if (!isMetadataLog) {
                    ++cluster_.replicasOfUnseenNodes[node];
                }
                continue;
            }

            // The node has a result, but no replica was gathered from it. The replica may be unusable, or in a
            // directory that the host did not check, so it is added as absent only with further evidence. For a topic's
            // partition, that is a newly formatted disk or a missed assignment. For the metadata log, see
            // isKeptBesidePartitions().
            const std::size_t logDir = cluster_.logDirOfNode.at(node);
            const LogDirInfo& info = logDirs_.all[logDir].info;
            const bool isAbsent =
                isMetadataLog ? expectsMetadataLog : info.isNewDisk || canLeadUnawares(partition, info);
            if (isAbsent) {
                // `info.broker` is a ReplicaState with only the broker's members set, such as the node ID.
                ReplicaState& absent = partition.replicas.emplace_back(info.broker);
                absent.logDir = logDir;
                absent.absent = true;
            }
        }
    }

    /// Whether the broker was assigned the partition after it stopped, and can be elected with an empty log.
    bool canLeadUnawares(const GatheredPartition& partition, const LogDirInfo& info)
    {
        const MetadataProgress& own = info.metadata.progress;
        const bool isBehind = own.epoch != MetadataProgress::kUnknown && own < cluster_.newestMetadata.progress;
        return isBehind && !info.broker.running && !partition.hasLeftOutReplica &&
               isElectable(partition, info.broker).value_or(false) && listsAllKnownReplicas(info);
    }

    /// Whether the broker's result has every replica that its own metadata assigns to it, so that none is on a disk
    /// that was not checked.
    bool listsAllKnownReplicas(const LogDirInfo& info)
    {
        const std::int32_t node = *info.broker.node;
        if (!knownReplicasByNode_.contains(node)) {
            knownReplicasByNode_[node] = countKnownReplicas(node);
        }
        const std::int64_t assigned = info.replicaCounts.contains(node) ? info.replicaCounts.at(node) : 0;
        return !info.replicaCounts.empty() && knownReplicasByNode_.at(node) == assigned;
    }

    std::int64_t countKnownReplicas(std::int32_t node) const
    {
        std::int64_t count = 0;
        for (const std::uint32_t index : cluster_.logDirs) {
            const HostedLogDir& logDir = logDirs_.all[index];
            for (std::size_t i = 0; logDir.info.broker.node == node && i < logDir.replicas.size(); ++i) {
                const std::optional<Assignment> known = logDir.replicas.unpack(i).assignment;
                if (known && known->state.hasReplica(node) && logDir.replicas.partition(i) != kClusterMetadataDir) {
                    ++count;
                }
            }
        }
        return count;
    }

    /// Whether a voter whose result has no metadata log can be taken to have lost it. It might instead keep the log in
    /// a separate metadata.log.dir that was not checked. But if another voter keeps it in a log dir with other
    /// partitions, this one is assumed to be configured alike. If a copy was left out, that may be this voter's.
    bool isKeptBesidePartitions(const GatheredPartition& metadataLog) const
    {
        const auto hasNeighbours = [this](const ReplicaState& copy) { return logDirs_.of(copy).replicas.size() > 1; };
        return !metadataLog.hasLeftOutReplica && std::ranges::any_of(metadataLog.replicas, hasNeighbours);
    }

    HostedCluster& cluster_;
    HostedLogDirs& logDirs_;
    LocalIncidents& localIncidents_;
    ReplicaCounts& counts_;
    const bool anyHostElectsUncleanly_;
    const bool isQuorumDown_;
    bool hasPassedOnUncleanElection_ = false;
    std::map<std::int32_t, std::int64_t> knownReplicasByNode_; // counted on demand
};

} // namespace

void gatherPartitions(HostedCluster& cluster, HostedLogDirs& logDirs, LocalIncidents& localIncidents,
                      ReplicaCounts& counts, const std::function<void(GatheredPartition&)>& visit)
{
    ReplicaGatherer gatherer(cluster, logDirs, localIncidents, counts);
    const std::vector<ReplicaRef> refs = gatherer.sortedByPartition();
    for (auto first = refs.begin(); first != refs.end();) {
        const auto isOtherPartition = [&first](const ReplicaRef& ref) { return ref.partition != first->partition; };
        const auto end = std::find_if(first, refs.end(), isOtherPartition);
        GatheredPartition partition = gatherer.gather({first, end});
        visit(partition);
        first = end;
    }
}

} // namespace core
