#include "core/health/replicas/stray_topic.h"

#include <algorithm>

#include "core/payload/cluster_state.h"
#include "core/payload/topic_history.h"

namespace core {

namespace {

/// What a glance shows of how a log begins and ends. Its real end can be later.
struct GlancedLifetime {
    BatchHeader first;
    std::int32_t lastEpoch = -1;
    TimestampMs lastTime = {};
};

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

    const SegmentGlance newest =
        glanceSegment(files, *std::find_if(files.segments.rbegin(), files.segments.rend(), hasBytes));
    const BatchHeader late = newest.firstBatch.value_or(*first);
    GlancedLifetime life{.first = *first,
                         .lastEpoch = late.partitionLeaderEpoch,
                         .lastTime = std::max(late.maxTimestamp, newest.lastTimestamp.value_or(late.maxTimestamp))};
    if (files.leaderEpochs && !files.leaderEpochs->entries.empty()) {
        life.lastEpoch = std::max(life.lastEpoch, files.leaderEpochs->entries.back().epoch);
    }
    return life;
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

    // The leader epochs of a topic only rise. Old timestamps alone prove nothing, since producers choose them.
    const bool isAheadOfCluster = leaderEpoch >= 0 && old->lastEpoch > leaderEpoch;
    const bool epochsBeganAgain =
        now && now->first.partitionLeaderEpoch < old->lastEpoch && areRivalsInOneEpoch(old->first, now->first);
    const bool endsBeforeDeletion = deleted && old->lastTime < *deleted;
    if (isAheadOfCluster || epochsBeganAgain || endsBeforeDeletion) {
        return Tri::No;
    }

    const bool beginsAfterCreation = created && old->first.maxTimestamp >= *created;
    const bool precedesSuccessor = now && now->first.partitionLeaderEpoch > old->lastEpoch;
    return beginsAfterCreation && precedesSuccessor ? Tri::Yes : Tri::Unknown;
}

} // namespace core
