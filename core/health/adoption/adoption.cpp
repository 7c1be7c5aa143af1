#include "core/health/adoption/adoption.h"

#include <algorithm>

#include "core/format/producer_snapshot.h"
#include "core/health/adoption/old_replicas.h"
#include "core/input/log_dir_set.h"
#include "core/segment/scrubbed.h"

namespace core {

namespace {

using Holds = AdoptedPartition::Target::Holds;

std::string locationOfLogDir(const Directory& logDir)
{
    const std::string path = logDir.displayPath("");
    return realPath(path).value_or(path);
}

/// A broker that started without its metadata has renamed its partitions to -stray.
/// In the log dirs `own` of the new cluster, only those are old.
ReplicasByKey oldReplicasIn(const std::vector<CaseInput>& inputs, const std::set<std::string>& own,
                            ReplicasByKey& strays)
{
    ReplicasByKey live;
    for (const CaseInput& input : inputs) {
        for (const LogDirSet::Member& member : logDirsIn(input.opened.directory)) {
            if (!own.contains(locationOfLogDir(*member.directory))) {
                addReplicasIn(member.directory, PartitionDirState::Live, live, input.opened.partitionDir);
            }
            addReplicasIn(member.directory, PartitionDirState::Stray, strays, input.opened.partitionDir);
        }
    }
    for (auto& [key, replicas] : strays) {
        if (std::ranges::none_of(live[key], hasLogBytes)) {
            live[key] = replicas;
        }
    }
    return live;
}

/// The checkpoints show that the broker last saw this partition empty.
bool wasLastSeenEmpty(const PartitionDir& partition)
{
    return partition.highWatermark == Offset{0} && partition.recoveryPoint == Offset{0} && partition.frozen == nullptr;
}

/// A running broker wrote to it after the metadata was read, so it can have newer epochs and producers.
bool isNewerThanMetadata(const PartitionDir& partition, const ClusterState& cluster)
{
    return cluster.liveAsOf && std::ranges::any_of(partition.files, [&](const NamedFile& file) {
               return file.entry.mtimeMs >= cluster.liveAsOf->value;
           });
}

const ClusterPartition* stateByName(const ClusterState& cluster, const PartitionKey& key)
{
    const ClusterTopic* const topic = cluster.topicNamed(key.topic);
    return topic != nullptr ? cluster.partitionOf(topic->id, key.partition) : nullptr;
}

/// A -stray directory with records from before the metadata, of a topic that it never had.
bool isSetAside(const PartitionDir& partition, const ClusterState& cluster)
{
    const std::string id = topicIdIn(partition);
    return partition.name->state == PartitionDirState::Stray && cluster.topicOfId(id) == nullptr &&
           !cluster.quorum.deletedTopicIds.contains(id) && beginsBeforeCluster(partition, cluster);
}

bool replacesEmptyPartition(const PartitionDir& partition, const ClusterState& cluster)
{
    const std::string id = topicIdIn(partition);
    return !id.empty() && cluster.topicOfId(id) == nullptr && partition.highWatermark == Offset{0};
}

/// By the small files and the first batches alone.
bool seemsAheadOf(const PartitionDir& partition, const ClusterPartition& state, std::int64_t nextProducerId)
{
    const auto isNewId = [nextProducerId](const auto& each) { return each.producerId >= nextProducerId; };
    if (partition.leaderEpochs && !partition.leaderEpochs->entries.empty() &&
        partition.leaderEpochs->entries.back().epoch > state.leaderEpoch) {
        return true;
    }
    for (const Segment* const segment : {&partition.segments.front(), &partition.segments.back()}) {
        const std::optional<BatchHeader> first = glanceSegment(partition, *segment).firstBatch;
        if (first && (first->partitionLeaderEpoch > state.leaderEpoch || isNewId(*first))) {
            return true;
        }
    }
    const auto newest = std::find_if(partition.files.rbegin(), partition.files.rend(), [](const NamedFile& file) {
        return file.name.kind == FileKind::ProducerSnapshot && file.name.state == FileState::Live;
    });
    if (newest == partition.files.rend()) {
        return false;
    }
    const Result<FileContent> file = openFile(partition, newest->entry.name);
    const Result<ProducerSnapshot> snapshot = file ? readProducerSnapshot(file.value().bytes()) : file.error();
    return snapshot && std::ranges::any_of(snapshot.value().entries, isNewId);
}

bool looksCopiedIn(const PartitionDir& partition, const ClusterState& cluster)
{
    const std::optional<PartitionKey> key = liveKeyOf(partition.name);
    const ClusterPartition* const state = key ? stateByName(cluster, *key) : nullptr;
    return state != nullptr && !isNewerThanMetadata(partition, cluster) && beginsBeforeCluster(partition, cluster) &&
           (wasLastSeenEmpty(partition) || replacesEmptyPartition(partition, cluster) ||
            seemsAheadOf(partition, *state, cluster.nextProducerId));
}

/// Of a topic that was deleted and created again, the later one counts.
ReplicaSurvey bestOf(const std::vector<PartitionDir>& replicas, const SurveyQuery& query, const RunContext& context)
{
    std::vector<ReplicaSurvey> surveys;
    surveys.reserve(replicas.size());
    for (const PartitionDir& replica : replicas) {
        surveys.push_back(surveyReplica(replica, query, context));
    }
    const std::string id = topicIdIn(std::ranges::max_element(surveys, {}, &ReplicaSurvey::newest)->files);
    ReplicaSurvey best = *std::ranges::max_element(surveys, {}, [&id](const ReplicaSurvey& each) {
        return std::tuple(topicIdIn(each.files) == id, each.highestEpoch, each.last ? each.last->lastOffset.value : -1,
                          each.intact, each.batches);
    });
    // A follower learns the log start offset late, and a copy may lack the checkpoint.
    for (const ReplicaSurvey& each : surveys) {
        if (each.last && best.last && each.last->crc == best.last->crc) {
            best.files.logStartCheckpoint = std::max(best.files.logStartCheckpoint, each.files.logStartCheckpoint);
        }
    }
    best.intact = best.intact && std::ranges::none_of(surveys, [&](const ReplicaSurvey& each) {
                      return topicIdIn(each.files) == id && best.lacksOffsetsOf(each);
                  });
    return best;
}

class AdoptionBuilder {
public:
    AdoptionBuilder(const Case& subject, const std::string& clusterId, const RunContext& context)
        : case_(subject)
        , context_(context.withoutProgress())
    {
        const auto age = [](const ClusterState& each) { return std::pair(each.lastEpoch, each.asOf); };
        adoption_.cluster = std::make_shared<const ClusterState>();
        for (const Broker& broker : subject.brokers()) {
            if (broker.inView && broker.kraft && broker.clusterId == clusterId) {
                std::ranges::copy(broker.logDirs, std::back_inserter(adoption_.logDirs));
                if (broker.cluster != nullptr && age(*broker.cluster) >= age(cluster())) {
                    adoption_.cluster = broker.cluster;
                }
            }
        }
        present_ = replicasIn(subject, adoption_.logDirs);
        findSetAside();
    }

    Adoption of(std::vector<CaseInput> old) &&
    {
        adoption_.old = std::move(old);
        ReplicasByKey strays;
        std::set<std::string> own;
        for (const std::shared_ptr<const Directory>& logDir : case_.directoriesOf(adoption_.logDirs)) {
            own.insert(locationOfLogDir(*logDir));
        }
        own.erase("");
        for (const auto& [key, replicas] : oldReplicasIn(adoption_.old, own, strays)) {
            add(key, bestOf(replicas, {}, context_), replicas.size());
            AdoptedPartition& added = adoption_.partitions.back();
            added.scrubbed = scrubbedAmong(replicas);
            for (const PartitionDir& stray : strays[key]) {
                if (hasLogBytes(stray) && topicIdIn(stray) != topicIdIn(added.best.files)) {
                    added.leftOut = stray.directory->displayPath(stray.dir);
                }
            }
        }
        return std::move(adoption_);
    }

    /// The brokers of the case that have records which no metadata knows, if this cluster is unused.
    std::vector<CaseInput> brokersToAdopt() const
    {
        std::vector<CaseInput> old;
        if (!isCompleteMetadata(&cluster()) || anyReplica(present_, hasLogBytes)) {
            return old;
        }
        for (const Broker& broker : case_.brokers()) {
            // The metadata of a broker with a broker.id is in ZooKeeper.
            if (!broker.inView || (broker.nodeId && !broker.kraft) ||
                std::ranges::count(adoption_.logDirs, broker.logDirs.front()) > 0) {
                continue;
            }
            const ReplicasByKey replicas = replicasIn(case_, broker.logDirs);
            const bool emptied = broker.cluster != nullptr && broker.cluster->topics.empty();
            const bool expected = broker.cluster == nullptr && anyReplica(replicas, [this](const PartitionDir& each) {
                                      return cluster().topicNamed(each.name->topic) != nullptr;
                                  });
            if ((emptied || expected) && anyReplica(replicas, hasLogBytes) && !knowsRecordsOf(&cluster(), replicas)) {
                for (const std::shared_ptr<const Directory>& logDir : case_.directoriesOf(broker.logDirs)) {
                    old.push_back({Opened{.directory = logDir}});
                }
            }
        }
        return old;
    }

    /// Where the records of the -stray directories are: in the log dirs of the old cluster if the case has them, since
    /// their checkpoints have the log start offsets, or else in those directories.
    std::vector<CaseInput> sourcesOfSetAside() const
    {
        std::vector<std::size_t> logDirs;
        for (const Broker& broker : case_.brokers()) {
            if (!adoption_.setAside || !broker.inView ||
                std::ranges::count(adoption_.logDirs, broker.logDirs.front()) > 0) {
                continue;
            }
            const ReplicasByKey replicas = replicasIn(case_, broker.logDirs);
            if (anyReplica(replicas,
                           [this](const PartitionDir& each) { return setAsideIds_.contains(topicIdIn(each)); })) {
                std::ranges::copy(broker.logDirs, std::back_inserter(logDirs));
            }
        }
        // A snapshot can be older than what was set aside.
        const ReplicasByKey old = replicasIn(case_, logDirs);
        const bool suffices = !anyReplica(setAside_, [&old](const PartitionDir& stray) {
            const auto same = old.find({stray.name->topic, stray.name->partition});
            return same == old.end() || std::ranges::none_of(same->second, [&](const PartitionDir& each) {
                       return glanceLogEnd(each) >= glanceLogEnd(stray);
                   });
        });
        std::vector<CaseInput> sources;
        for (const auto& logDir : case_.directoriesOf(suffices ? logDirs : adoption_.logDirs)) {
            sources.push_back({Opened{.directory = logDir}});
        }
        return adoption_.setAside ? sources : std::vector<CaseInput>();
    }

    Adoption ofCopiesInside() &&
    {
        // Epochs and producer IDs are given to registered brokers, so metadata without one proves nothing about them.
        if (!isCompleteMetadata(&cluster()) || cluster().quorum.brokers.empty()) {
            return std::move(adoption_);
        }
        for (const auto& [key, replicas] : present_) {
            std::vector<PartitionDir> copies;
            std::ranges::copy_if(replicas, std::back_inserter(copies), [this](const PartitionDir& each) {
                return looksCopiedIn(each, cluster()) ||
                       (cluster().topicOfId(topicIdIn(each)) == nullptr && beginsBeforeCluster(each, cluster()));
            });
            if (!copies.empty()) {
                add(key, bestOf(copies, {.before = cluster().quorum.created}, context_), copies.size());
            }
        }
        if (std::ranges::none_of(adoption_.partitions, [this](const auto& each) { return isProvenOld(each); })) {
            adoption_.partitions.clear();
        }
        return std::move(adoption_);
    }

private:
    const ClusterState& cluster() const { return *adoption_.cluster; }

    void findSetAside()
    {
        if (!isCompleteMetadata(&cluster())) {
            return;
        }
        bool awaited = false;
        for (const auto& [key, strays] : replicasIn(case_, adoption_.logDirs, PartitionDirState::Stray)) {
            for (const PartitionDir& stray : strays) {
                if (isSetAside(stray, cluster())) {
                    setAside_[key].push_back(stray);
                    setAsideIds_.insert(topicIdIn(stray));
                    awaited = awaited || (stateByName(cluster(), key) != nullptr && present_.contains(key) &&
                                          !std::ranges::all_of(present_.at(key), hasLogBytes));
                }
            }
        }
        setAsideIds_.erase("");
        adoption_.setAside = awaited;
    }

    /// The path of one that would bring filler into the new cluster; empty if there is none.
    std::string scrubbedAmong(const std::vector<PartitionDir>& replicas) const
    {
        PartitionDir unused; // stands for the new partition
        unused.directory = case_.logDirs()[adoption_.logDirs.front()].directory;
        unused.root = std::make_shared<const RootState>();
        std::vector<const PartitionDir*> copies;
        std::ranges::transform(replicas, std::back_inserter(copies), [](const PartitionDir& each) { return &each; });
        copies.push_back(&unused);
        const std::vector<bool> filler = fillerAmong(copies);
        for (std::size_t i = 0; i < replicas.size(); ++i) {
            if (filler[i]) {
                return replicas[i].directory->displayPath(replicas[i].dir);
            }
        }
        return {};
    }

    bool isProvenOld(const AdoptedPartition& partition) const
    {
        const ReplicaSurvey& best = partition.best;
        return partition.state != nullptr &&
               (best.highestEpoch > partition.state->leaderEpoch ||
                best.highestProducerId >= cluster().nextProducerId ||
                (best.newest < *cluster().quorum.created &&
                 (wasLastSeenEmpty(best.files) || replacesEmptyPartition(best.files, cluster()))));
    }

    /// The log dir that the controller assigned, or else the broker's first.
    std::size_t assignedLogDir(const Broker& broker, const ClusterPartition& state) const
    {
        const std::string assigned = state.directoryOf(*broker.nodeId);
        const auto found = std::ranges::find_if(broker.logDirs, [&](std::size_t i) {
            const auto root = readRoot(*case_.logDirs()[i].directory);
            const std::string* const id =
                root && root.value()->meta ? root.value()->meta->find("directory.id") : nullptr;
            return id != nullptr && *id == assigned;
        });
        return found != broker.logDirs.end() ? *found : broker.logDirs.front();
    }

    Holds contentOf(const PartitionDir& replica, const ReplicaSurvey& best) const
    {
        if (!hasLogBytes(replica)) {
            return Holds::Nothing;
        }
        if (adoption_.old.empty()) {
            return beginsBeforeCluster(replica, cluster()) ? Holds::OldRecords : Holds::OtherRecords;
        }
        const ReplicaSurvey here = surveyReplica(replica, {.wanted = best.last}, context_);
        return here.hasWanted && !here.lacksOffsetsOf(best) ? Holds::OldRecords : Holds::OtherRecords;
    }

    void add(const PartitionKey& key, ReplicaSurvey best, std::size_t oldReplicas)
    {
        AdoptedPartition partition{key, std::move(best), oldReplicas};
        partition.topic = cluster().topicNamed(key.topic);
        partition.state = stateByName(cluster(), key);
        std::set<std::size_t> served; // brokers
        if (const auto here = present_.find(key); here != present_.end()) {
            for (const PartitionDir& replica : here->second) {
                const std::size_t logDir = case_.indexOf(replica.directory.get());
                partition.targets.push_back({logDir, contentOf(replica, partition.best), replica});
                served.insert(case_.logDirs()[logDir].broker);
            }
        }
        for (const std::size_t logDir : adoption_.logDirs) {
            const Broker& broker = case_.brokerOf(logDir);
            if (!served.insert(case_.logDirs()[logDir].broker).second || !broker.nodeId) {
                continue;
            }
            if (partition.state == nullptr) {
                partition.targets.push_back({logDir});
            } else if (partition.state->hasReplica(*broker.nodeId)) {
                partition.targets.push_back({assignedLogDir(broker, *partition.state)});
            }
        }
        adoption_.partitions.push_back(std::move(partition));
    }

    const Case& case_;
    RunContext context_;
    Adoption adoption_;
    ReplicasByKey present_;
    ReplicasByKey setAside_;
    std::set<std::string> setAsideIds_;
};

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
    if (isSetAside(partition, *broker.cluster)) {
        return true;
    }
    return partition.name->topic == kOffsetsTopic ? beginsBeforeCluster(partition, *broker.cluster)
                                                  : looksCopiedIn(partition, *broker.cluster);
}

std::optional<Adoption> adoptionOf(const Case& subject, std::vector<CaseInput> old, const RunContext& context)
{
    std::optional<Adoption> found;
    std::set<std::string> seen;
    for (const Broker& broker : subject.brokers()) {
        if (!broker.inView || !broker.kraft || !seen.insert(broker.clusterId).second) {
            continue;
        }
        AdoptionBuilder builder(subject, broker.clusterId, context);
        if (old.empty()) {
            old = builder.brokersToAdopt();
        }
        if (old.empty()) {
            old = builder.sourcesOfSetAside();
        }
        if (!old.empty()) {
            return std::move(builder).of(std::move(old));
        }
        Adoption inside = std::move(builder).ofCopiesInside();
        if (!found || !inside.partitions.empty()) {
            found = std::move(inside);
        }
    }
    return found;
}

bool looksSwapped(const Case& subject, const std::vector<CaseInput>& old, const RunContext& context)
{
    const auto hasOwnRecords = [](const PartitionDir& each) {
        return hasLogBytes(each) && !each.name->topic.starts_with("__");
    };
    const auto isInUse = [&](const Case& cluster) {
        return std::ranges::any_of(cluster.brokers(), [&](const Broker& each) {
            return anyReplica(replicasIn(cluster, each.logDirs), hasOwnRecords);
        });
    };
    const auto endOf = [](const Case& cluster) {
        std::optional<TimestampMs> end;
        for (const Broker& each : cluster.brokers()) {
            end = std::max(end, each.cluster != nullptr ? each.cluster->lastTime : std::nullopt);
        }
        return end;
    };
    const Case other(old, {}, context.withoutProgress());
    return std::ranges::any_of(other.brokers(), &Broker::kraft) && endOf(other) > endOf(subject) && !isInUse(other) &&
           isInUse(subject);
}

std::vector<std::size_t> logDirsWithoutMetadata(const Case& subject)
{
    std::vector<std::size_t> logDirs;
    for (const Broker& broker : subject.brokers()) {
        if (!broker.inView || !broker.kraft || broker.clusterId != subject.brokers().front().clusterId) {
            return {};
        }
        std::ranges::copy(broker.logDirs, std::back_inserter(logDirs));
    }
    ReplicasByKey replicas = replicasIn(subject, logDirs);
    for (const std::shared_ptr<const Directory>& logDir : subject.directoriesOf(logDirs)) {
        addReplicasIn(logDir, PartitionDirState::Stray, replicas);
    }
    if (!anyReplica(replicas, hasLogBytes)) {
        return {};
    }
    const auto knowsThem = [&](const Broker& broker) { return knowsRecordsOf(broker.cluster.get(), replicas); };
    return std::ranges::any_of(subject.brokers(), knowsThem) ? std::vector<std::size_t>() : logDirs;
}

} // namespace core
