// Why a partition keeps data that its settings or its producers seem to remove.

#include "core/base/byte_cursor.h"
#include "core/base/escape.h"
#include "core/health/topics/topic_context.h"
#include "core/insight/compaction.h"
#include "core/segment/setting_value.h"

namespace core {

namespace {

bool isFarAbove(const PartitionDir& partition, std::int64_t limit)
{
    return static_cast<std::int64_t>(partition.logBytes()) / 3 > limit / 2;
}

/// Otherwise the next retention check deletes a segment.
bool needsOldestSegment(const PartitionDir& partition, std::int64_t limit)
{
    return static_cast<std::int64_t>(partition.logBytes() - partition.segments.front().log.size) < limit;
}

const TopicSize& sizeOfTopic(const TopicContext& topic, std::int64_t limit)
{
    const auto [known, isNew] = topic.sizes->try_emplace(topic.key.topic);
    TopicSize& size = known->second;
    std::uint64_t most = 0;
    for (const std::int32_t number :
         isNew ? topic.replicas.partitionsOf(topic.key.topic) : std::vector<std::int32_t>()) {
        const std::optional<PartitionDir> partition = topic.replicas.open({topic.key.topic, number});
        size.bytes += partition ? partition->logBytes() : 0;
        if (partition && partition->logBytes() > most && isFarAbove(*partition, limit) &&
            needsOldestSegment(*partition, limit)) {
            most = partition->logBytes();
            size.largest = number;
        }
    }
    return size;
}

/// Whole segments explain the size of all partitions alike, so the largest one speaks for its topic.
bool speaksForTopic(const TopicContext& topic, std::int64_t limit, FindingDraft& finding)
{
    const ClusterTopic* const known = topic.replicas.metadataOf(topic.key.topic);
    const std::size_t partitions =
        known != nullptr ? known->partitions.size() : topic.replicas.leastPartitionCount(topic.key.topic);
    if (partitions <= 1) {
        return true;
    }
    const TopicSize& size = sizeOfTopic(topic, limit);
    const double most =
        static_cast<double>(partitions) * (static_cast<double>(limit) + topic.check.settings().segmentBytes);
    finding.variant("per-partition").fact("topic", escapeName(topic.key.topic)).fact("topicBytes", size.bytes);
    finding.fact("partitions", partitions).fact("most", static_cast<std::int64_t>(std::min(most, 1e18)));
    return size.largest.value_or(topic.key.partition) == topic.key.partition;
}

void checkSizeLimit(const TopicContext& topic)
{
    const Settings& settings = topic.check.settings();
    const std::int64_t limit = givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1);
    const std::optional<Offset> mark = topic.partition.highWatermark;
    const bool uncommitted =
        mark > Offset{0} && mark < topic.partition.segments.front().nextBase && topic.check.isReplicated() != false;
    const bool stays = !topic.policy.deletes || uncommitted ||
                       (needsOldestSegment(topic.partition, limit) && settings.segmentBytes >= limit);
    if (limit <= 0 || !isFarAbove(topic.partition, limit) || !stays || (!topic.policy.deletes && !topic.policy.known) ||
        isTiered(settings)) {
        return;
    }
    FindingDraft finding = topic.draft("retention-size-exceeded", Severity::Info);
    finding.fact("bytes", topic.partition.logBytes()).fact("limit", limit).fact("segmentBytes", settings.segmentBytes);
    if (!topic.policy.deletes) {
        finding.variant("compacted");
    } else if (uncommitted) {
        finding.variant("uncommitted").fact("offset", *mark);
    } else if (!speaksForTopic(topic, limit, finding)) {
        return;
    }
    topic.check.report(std::move(finding));
}

bool looksLikeTombstone(Bytes value)
{
    return value.empty() || textOf(value) == "null";
}

void checkDeletedKeys(const TopicContext& topic)
{
    constexpr std::int64_t kTwoPassesMs = 30'000; // of log.cleaner.backoff.ms
    std::optional<std::pair<Offset, TimestampMs>> tombstone;
    std::optional<Offset> firstEmpty;
    std::uint64_t empty = 0;
    bool hasValues = false;
    const RangeRead read = topic.sample({}, [&](const BatchHeader&, const Record& record) {
        if (!record.value) {
            tombstone = {record.offset, record.timestamp};
        } else if (looksLikeTombstone(*record.value)) {
            firstEmpty = firstEmpty.value_or(record.offset);
            ++empty;
        } else {
            hasValues = true;
        }
        return !tombstone;
    });
    FindingDraft finding = topic.draft("deleted-keys-stay", Severity::Info);
    // With the default of one day, tombstones in a segment of seven days surprise nobody.
    const std::int64_t limit = cleanerSettingsOf(topic.check.settings()).deleteRetentionMs;
    if (tombstone && tombstone->second.value >= 0 && limit >= 0 && limit < CleanerSettings().deleteRetentionMs) {
        const std::int64_t age = topic.check.now() - tombstone->second;
        if (age > 2 * limit + kTwoPassesMs) {
            topic.check.report(
                finding.fact("offset", tombstone->first).fact("time", age / 1000 * 1000).fact("limit", limit));
        }
    } else if (read.complete && !tombstone && empty > 1 && hasValues) {
        topic.check.report(finding.variant("not-null").fact("records", empty).fact("offset", *firstEmpty));
    }
}

} // namespace

void checkKeptData(const TopicContext& topic)
{
    checkSizeLimit(topic);
    if (topic.policy.compacts && topic.policy.known) {
        checkDeletedKeys(topic);
    }
}

} // namespace core
