#include "core/diagnosis/replicas/stray_topic.h"

#include <algorithm>

#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/topic_history.h"

namespace core {

namespace {

/// What a glance shows of how a log begins and ends. Its real end can be later.
struct GlancedLifetime {
    BatchHeader first;
    std::int32_t lastEpoch = -1;
    TimestampMs lastTime = {};
    TimestampMs lastWrite = {}; // which a copy may have changed
};

/// The checkpoint knows the epochs behind the glanced batch. It has no checksum, so it must agree with that batch.
std::int32_t lastEpochAfter(const BatchHeader& glanced, const PartitionDir& files)
{
    const std::int32_t ofBatch = glanced.partitionLeaderEpoch;
    if (!files.leaderEpochs || files.leaderEpochs->entries.empty()) {
        return ofBatch;
    }

    const std::vector<EpochEntry>& entries = files.leaderEpochs->entries;
    const bool contradictsBatch = std::ranges::any_of(entries, [&](const EpochEntry& entry) {
        return entry.startOffset <= glanced.baseOffset && entry.epoch > ofBatch;
    });
    return contradictsBatch ? ofBatch : std::max(ofBatch, entries.back().epoch);
}

std::optional<GlancedLifetime> glancedLifetimeOf(const PartitionDir& files)
{
    const auto hasBytes = [](const Segment& segment) { return segment.log.size > 0; };
    const auto oldest = std::ranges::find_if(files.segments, hasBytes);
    if (oldest == files.segments.end()) {
        return std::nullopt;
    }
    const std::optional<BatchHeader> first = glanceSegment(files, *oldest).firstBatch;
    if (!first) {
        return std::nullopt;
    }

    const Segment& newest = *std::find_if(files.segments.rbegin(), files.segments.rend(), hasBytes);
    const SegmentGlance glance = glanceSegment(files, newest);
    const BatchHeader late = glance.firstBatch.value_or(*first);
    return GlancedLifetime{.first = *first,
                           .lastEpoch = lastEpochAfter(late, files),
                           .lastTime = std::max(late.maxTimestamp, glance.lastTimestamp.value_or(late.maxTimestamp)),
                           .lastWrite = TimestampMs{newest.log.mtimeMs}};
}

/// When a topic of this name was last created or deleted, if the metadata log reaches back so far.
std::optional<TimestampMs> timeOfLastTopicEvent(const ClusterState* cluster, const std::string& topic,
                                                TopicEvent::Kind kind)
{
    if (cluster == nullptr || cluster->history == nullptr) {
        return std::nullopt;
    }
    const std::vector<TopicEvent>& events = cluster->history->events;
    const auto found = std::find_if(events.rbegin(), events.rend(), [&](const TopicEvent& event) {
        return event.kind == kind && event.scope.isTopic() && event.scope.name == topic;
    });
    return found == events.rend() ? std::nullopt : std::optional(found->time);
}

/// A leader gives an offset away once. Compaction keeps the last offset and the producer of a batch.
bool areRivalsInOneEpoch(const BatchHeader& one, const BatchHeader& other)
{
    return one.baseOffset == other.baseOffset && one.partitionLeaderEpoch == other.partitionLeaderEpoch &&
           (one.lastOffset != other.lastOffset || one.producerId != other.producerId);
}

} // namespace

Tri isStrayOfCurrentTopic(const PartitionDir& stray, const PartitionDir* successor, const ClusterState* cluster,
                          std::int32_t leaderEpoch)
{
    const std::optional<GlancedLifetime> old = glancedLifetimeOf(stray);
    if (!old || !stray.name) {
        return Tri::Unknown;
    }
    const std::optional<GlancedLifetime> now = successor != nullptr ? glancedLifetimeOf(*successor) : std::nullopt;
    const auto created = timeOfLastTopicEvent(cluster, stray.name->topic, TopicEvent::Kind::Created);
    const auto deleted = timeOfLastTopicEvent(cluster, stray.name->topic, TopicEvent::Kind::Deleted);

    // The leader epochs of a topic only rise. Producers choose the timestamps, so the file must be old too.
    const bool isAheadOfCluster = leaderEpoch >= 0 && old->lastEpoch > leaderEpoch;
    const bool epochsBeganAgain =
        now && now->first.partitionLeaderEpoch < old->lastEpoch && areRivalsInOneEpoch(old->first, now->first);
    const bool endsBeforeDeletion = deleted && std::max(old->lastTime, old->lastWrite) < *deleted;
    if (isAheadOfCluster || epochsBeganAgain || endsBeforeDeletion) {
        return Tri::No;
    }

    const bool beginsAfterCreation = created && old->first.maxTimestamp >= *created;
    const bool precedesSuccessor = now && now->first.partitionLeaderEpoch > old->lastEpoch;
    return beginsAfterCreation && precedesSuccessor ? Tri::Yes : Tri::Unknown;
}

bool predatesDeletionOfTopic(const PartitionDir& stray, const ClusterState* cluster)
{
    const std::optional<GlancedLifetime> life = glancedLifetimeOf(stray);
    const auto deleted =
        stray.name ? timeOfLastTopicEvent(cluster, stray.name->topic, TopicEvent::Kind::Deleted) : std::nullopt;
    return life && deleted && life->lastTime < *deleted;
}

} // namespace core
