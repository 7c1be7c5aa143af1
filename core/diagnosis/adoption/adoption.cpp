// adoptionOf() works in three steps:
//   1. Find the old files. They are those that the user named, or else other log dirs or -stray directories in the case
//      (new_cluster.h), or else partitions that were copied into the new cluster by hand (copied_in.h). Unless the user
//      named them, only proof counts, since a healthy cluster must never be told to move its partitions out.
//   2. For each old partition, choose the replica to adopt (best_old_replica.h).
//   3. List the partition's targets: the log dirs of the new cluster that must hold it, and what they hold now.
//
// A partition shows signs of being copied in (looksCopiedIn) if its first batch is older than the cluster, and a quick
// look finds a contradiction, such as a high watermark of 0 under a log full of records. Proof (isProvenCopiedIn) takes
// a scan of all batches. An example is an old batch with leader epoch 7 in a partition whose epoch is still 0.
//
// Metadata is "complete" if its log is readable from offset 0 on and was written by one quorum. Only then is it known
// when the cluster was created, and which topics it never had.

#include "core/diagnosis/adoption/adoption.h"

#include <algorithm>

#include "core/diagnosis/adoption/copied_in.h"
#include "core/diagnosis/adoption/new_cluster.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/segment/scrubbed.h"

namespace core {

namespace {

using Target = AdoptedPartition::Target;

/// Returns a path by which to recognise a log dir that is given twice, perhaps through a link.
std::string locationOfLogDir(const Directory& logDir)
{
    const std::string path = logDir.displayPath("");
    return realPath(path).value_or(path);
}

/// The partition dirs in the old files.
struct OldPartitionDirs {
    ReplicasByKey candidates;    // from which the best replica of each partition is chosen
    ReplicasByKey strays;        // all -stray directories, whether they are candidates or not
    std::optional<Error> unread; // why a log dir may be missing from both
};

/// Returns the path of a -stray directory with records of another topic than the adopted one, or an empty string.
/// The finding names one example, so it does not matter which of several is returned.
std::string strayOfOtherTopic(const std::vector<PartitionDir>& strays, const ScannedReplica& adopted)
{
    std::string path;
    for (const PartitionDir& stray : strays) {
        if (hasLogBytes(stray) && topicIdOf(stray) != topicIdOf(adopted.files)) {
            path = stray.directory->displayPath(stray.dir);
        }
    }
    return path;
}

/// Makes the Adoption for one new cluster. Each builder is used once.
class AdoptionBuilder {
public:
    AdoptionBuilder(const Case& kafkaCase, const NewCluster& cluster, const RunContext& context)
        : case_(kafkaCase)
        , cluster_(cluster)
        , metadata_(*cluster.metadata)
        , context_(context.withoutProgress())
        , adoption_{
              .metadata = cluster.metadata, .logDirs = cluster.logDirs, .awaitsOldStrays = cluster.awaitsOldStrays}
    {
    }

    Adoption fromOldInputs(std::vector<CaseInput> oldInputs) &&
    {
        adoption_.oldInputs = std::move(oldInputs);
        OldPartitionDirs old = listOldPartitionDirs();
        adoption_.unreadOldFiles = old.unread;

        for (const auto& [key, replicas] : old.candidates) {
            AdoptedPartition& partition = addPartition(key, replicas);
            partition.scrubbedPath = scrubbedAmong(replicas);
            partition.leftOutStrayPath = strayOfOtherTopic(old.strays[key], partition.best);
        }
        return std::move(adoption_);
    }

    Adoption fromCopiedInPartitions() &&
    {
        // The proof compares the batches with the leader epochs and producer IDs that the controller has given out. It
        // gives those only to registered brokers, so metadata in which no broker has registered is no measure for the
        // batches.
        if (!isCompleteMetadata(&metadata_) || metadata_.quorum.brokers.empty()) {
            return std::move(adoption_);
        }

        for (const auto& [key, replicas] : cluster_.replicas) {
            std::vector<PartitionDir> suspects;
            std::ranges::copy_if(replicas, std::back_inserter(suspects), [this](const PartitionDir& replica) {
                return looksCopiedIn(replica, metadata_) || isOldAndOfUnknownTopic(replica);
            });
            if (!suspects.empty()) {
                addPartition(key, suspects);
            }
        }

        // One proof shows that somebody has copied old files, and then the signs suffice for the other partitions.
        const auto isProven = [this](const AdoptedPartition& each) {
            return each.newPartition != nullptr && isProvenCopiedIn(each.best, *each.newPartition, metadata_);
        };
        if (std::ranges::none_of(adoption_.partitions, isProven)) {
            adoption_.partitions.clear();
        }
        return std::move(adoption_);
    }

private:
    /// Covers copies whose topic was not created in the new cluster, which looksCopiedIn() cannot judge.
    bool isOldAndOfUnknownTopic(const PartitionDir& replica) const
    {
        return metadata_.topicOfId(topicIdOf(replica)) == nullptr && beginsBeforeCluster(replica, metadata_);
    }

    OldPartitionDirs listOldPartitionDirs() const
    {
        std::set<std::string> newLogDirs;
        for (const std::shared_ptr<const Directory>& logDir : case_.directoriesOf(cluster_.logDirs)) {
            newLogDirs.insert(locationOfLogDir(*logDir));
        }
        newLogDirs.erase(""); // two log dirs without a path need not be the same

        OldPartitionDirs old;
        for (const CaseInput& input : adoption_.oldInputs) {
            const std::string& onlyDir = input.opened.partitionDir;
            const auto* const folder = dynamic_cast<const LogDirSet*>(input.opened.directory.get());
            if (folder != nullptr && !folder->unsearched().empty()) {
                old.unread = folder->unsearched().front();
            }
            for (const LogDirSet::Member& member : logDirsIn(input.opened.directory)) {
                // --adopt can name a log dir of the new cluster itself. There only the -stray directories are old.
                if (!newLogDirs.contains(locationOfLogDir(*member.directory))) {
                    addReplicasIn(member.directory, PartitionDirState::Live, old.candidates, onlyDir);
                }
                if (auto error = addReplicasIn(member.directory, PartitionDirState::Stray, old.strays, onlyDir)) {
                    old.unread = std::move(error);
                }
            }
        }

        // A broker that has started without its metadata has renamed its partitions to -stray. Those directories are
        // used only if no live one of the partition has records.
        for (const auto& [key, strays] : old.strays) {
            std::vector<PartitionDir>& candidates = old.candidates[key];
            if (std::ranges::none_of(candidates, hasLogBytes)) {
                candidates = strays;
            }
        }
        return old;
    }

    /// Returns the path of a replica that would bring filler into the new cluster, or an empty string.
    std::string scrubbedAmong(const std::vector<PartitionDir>& replicas) const
    {
        // fillerAmong() flags a scrubbed copy only if the list also has a copy that is not scrubbed, whose place it
        // could take. Old replicas that are all scrubbed would therefore pass. So an empty partition in the new log dir
        // joins the list. It counts as not scrubbed, unless that log dir was itself written by `seglens scrub`; then
        // filler is accepted.
        PartitionDir newPartition;
        newPartition.directory = case_.logDirs()[cluster_.logDirs.front()].directory;
        newPartition.root = std::make_shared<const RootState>();

        std::vector<const PartitionDir*> copies;
        std::ranges::transform(replicas, std::back_inserter(copies), [](const PartitionDir& each) { return &each; });
        copies.push_back(&newPartition);

        const std::vector<bool> isFiller = fillerAmong(copies);
        for (std::size_t i = 0; i < replicas.size(); ++i) {
            if (isFiller[i]) {
                return replicas[i].directory->displayPath(replicas[i].dir);
            }
        }
        return {};
    }

    AdoptedPartition& addPartition(const PartitionKey& key, const std::vector<PartitionDir>& oldReplicas)
    {
        // The new cluster may have appended batches of its own to replicas that lie in its log dirs.
        const std::optional<TimestampMs> oldBefore = adoption_.isCopiedIn() ? metadata_.quorum.created : std::nullopt;

        AdoptedPartition partition{.key = key,
                                   .best = chooseBestOldReplica(oldReplicas, oldBefore, context_),
                                   .oldReplicaCount = oldReplicas.size(),
                                   .newTopic = metadata_.topicNamed(key.topic),
                                   .newPartition = partitionNamed(metadata_, key)};
        partition.targets = targetsOf(partition);
        return adoption_.partitions.emplace_back(std::move(partition));
    }

    std::vector<Target> targetsOf(const AdoptedPartition& partition) const
    {
        std::vector<Target> targets;
        std::set<std::size_t> brokersDone; // indexes into Case::brokers()

        // A partition dir that exists is a target wherever it lies.
        if (cluster_.replicas.contains(partition.key)) {
            for (const PartitionDir& replica : cluster_.replicas.at(partition.key)) {
                const std::size_t logDir = case_.indexOf(replica.directory.get());
                targets.push_back({.logDir = logDir, .holds = contentOf(replica, partition.best), .files = replica});
                brokersDone.insert(case_.logDirs()[logDir].broker);
            }
        }

        // Each other broker gets at most one target, however many log dirs it has. One without a node ID gets none,
        // since it cannot be looked up in an assignment.
        for (const std::size_t logDir : cluster_.logDirs) {
            const Broker& broker = case_.brokerOf(logDir);
            const std::size_t brokerIndex = case_.logDirs()[logDir].broker;
            if (brokersDone.contains(brokerIndex) || !broker.nodeId) {
                continue;
            }
            brokersDone.insert(brokerIndex);

            if (partition.newPartition == nullptr) {
                targets.push_back({.logDir = logDir}); // until the partition is created, any broker may get it
            } else if (partition.newPartition->hasReplica(*broker.nodeId)) {
                targets.push_back({.logDir = assignedLogDir(broker, *partition.newPartition)});
            }
        }
        return targets;
    }

    Target::Holds contentOf(const PartitionDir& replica, const ScannedReplica& best) const
    {
        if (!hasLogBytes(replica)) {
            return Target::Holds::Nothing;
        }
        // Copied-in files have no original to be compared with, so only their age tells.
        const bool isOld = adoption_.isCopiedIn() ? beginsBeforeCluster(replica, metadata_)
                                                  : hasReceivedRecordsOf(replica, best, context_);
        return isOld ? Target::Holds::OldRecords : Target::Holds::OtherRecords;
    }

    /// Returns the log dir to which the controller has assigned the broker's replica, or else the broker's first.
    std::size_t assignedLogDir(const Broker& broker, const ClusterPartition& partition) const
    {
        const std::string assignedId = partition.directoryOf(*broker.nodeId);
        for (const std::size_t logDir : broker.logDirs) {
            const auto root = readRoot(*case_.logDirs()[logDir].directory);
            if (!root || !root.value()->meta) {
                continue;
            }
            const std::string* const directoryId = root.value()->meta->find("directory.id");
            if (directoryId != nullptr && *directoryId == assignedId) {
                return logDir;
            }
        }
        return broker.logDirs.front();
    }

    const Case& case_;
    const NewCluster& cluster_;
    const ClusterState& metadata_;
    const RunContext context_;
    Adoption adoption_;
};

/// Internal topics are not counted, because they can have records before any client has produced one.
bool hasRecordsOfClients(const Case& kafkaCase)
{
    const auto isOfClients = [](const PartitionDir& replica) {
        return hasLogBytes(replica) && !hasInternalTopicName(replica.name->topic);
    };
    return std::ranges::any_of(kafkaCase.brokers(), [&](const Broker& broker) {
        return anyReplica(replicasIn(kafkaCase, broker.logDirs), isOfClients);
    });
}

/// Returns the time of the newest metadata record of any node. Nothing, for a case without one, compares as oldest.
std::optional<TimestampMs> lastMetadataTimeOf(const Case& kafkaCase)
{
    std::optional<TimestampMs> last;
    for (const Broker& broker : kafkaCase.brokers()) {
        if (broker.cluster != nullptr) {
            last = std::max(last, broker.cluster->lastTime);
        }
    }
    return last;
}

} // namespace

bool AdoptedPartition::anyTargetHolds(Target::Holds what) const
{
    return std::ranges::count(targets, what, &Target::holds) > 0;
}

bool mayBeAdopted(const PartitionDir& partition, const Broker& broker)
{
    if (!isCompleteMetadata(broker.cluster.get()) || !partition.name) {
        return false;
    }
    const ClusterState& metadata = *broker.cluster;
    if (isOldStray(partition, metadata)) {
        return true;
    }
    // After a correct adoption no partition looks copied in, but the groups' commits still name the old topic IDs. So
    // old records in __consumer_offsets are reason enough to run adoptionOf(), after which the commits are checked.
    if (partition.name->topic == kOffsetsTopic) {
        return beginsBeforeCluster(partition, metadata);
    }
    return looksCopiedIn(partition, metadata);
}

std::optional<Adoption> adoptionOf(const Case& kafkaCase, std::vector<CaseInput> oldInputs, const RunContext& context)
{
    // The case can have several clusters, such as the old and the new one, so each is tried in the role of the new.
    // The first one for which there are old inputs wins, which with --adopt is the first in view. Failing that, the
    // result is the last cluster with copied-in partitions, or else the first cluster.
    std::optional<Adoption> found;
    std::set<std::string> triedClusterIds;
    for (const Broker& broker : kafkaCase.brokers()) {
        if (!broker.inView || !broker.kraft || triedClusterIds.contains(broker.clusterId)) {
            continue;
        }
        triedClusterIds.insert(broker.clusterId);
        const NewCluster cluster = readNewCluster(kafkaCase, broker.clusterId);

        // Without --adopt, the old files may be those of other brokers in view that have lost their metadata, or else
        // -stray directories.
        if (oldInputs.empty()) {
            oldInputs = logDirsOfOrphanedBrokers(kafkaCase, cluster);
        }
        if (oldInputs.empty()) {
            oldInputs = logDirsWithRecordsOfStrays(kafkaCase, cluster);
        }
        if (!oldInputs.empty()) {
            return AdoptionBuilder(kafkaCase, cluster, context).fromOldInputs(std::move(oldInputs));
        }

        // An adoption without partitions is returned too, because the groups' commits are checked after it is done.
        Adoption copiedIn = AdoptionBuilder(kafkaCase, cluster, context).fromCopiedInPartitions();
        if (!found || !copiedIn.partitions.empty()) {
            found = std::move(copiedIn);
        }
    }
    return found;
}

bool looksSwapped(const Case& kafkaCase, const std::vector<CaseInput>& oldInputs, const RunContext& context)
{
    const Case namedAsOld(oldInputs, StartOptions{}, context.withoutProgress());
    const bool isNewerKraftCluster = std::ranges::any_of(namedAsOld.brokers(), &Broker::kraft) &&
                                     lastMetadataTimeOf(namedAsOld) > lastMetadataTimeOf(kafkaCase);
    return isNewerKraftCluster && !hasRecordsOfClients(namedAsOld) && hasRecordsOfClients(kafkaCase);
}

std::vector<std::size_t> logDirsWithoutMetadata(const Case& kafkaCase)
{
    // A node out of view may still have the metadata, and a second cluster may already be the new one.
    const std::vector<Broker>& brokers = kafkaCase.brokers();
    std::vector<std::size_t> logDirs;
    for (const Broker& broker : brokers) {
        if (!broker.inView || !broker.kraft || broker.clusterId != brokers.front().clusterId) {
            return {};
        }
        std::ranges::copy(broker.logDirs, std::back_inserter(logDirs));
    }

    const ReplicasByKey replicas = liveAndStrayReplicasIn(kafkaCase, logDirs);
    const auto knowsRecords = [&](const Broker& broker) { return knowsRecordsOf(broker.cluster.get(), replicas); };
    if (!anyReplica(replicas, hasLogBytes) || std::ranges::any_of(brokers, knowsRecords)) {
        return {};
    }
    return logDirs;
}

} // namespace core
