// Why a partition keeps data that its settings or its producers seem to remove.
// checkKeptData() looks for three things, and reports them as notes: a log far above retention.bytes, deleted keys
// that stay in a compacted topic, and a repartition topic that Kafka Streams does not purge.
//
// `topic` is one partition with its settings and the other partitions at hand (`replicas`). Its cleanup policy is only
// inferred from the cleaner checkpoint unless `policy.known`. The texts of a finding are in core/diagnosis/catalogue
// under its ID: fact() supplies their values, and variant() selects another wording.

#include <algorithm>

#include "core/base/byte_cursor.h"
#include "core/base/escape.h"
#include "core/broker/cleanup/compaction.h"
#include "core/case/commands/command_fact.h"
#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/topics/topic_context.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// More than one and a half times the limit, computed so that it cannot overflow.
bool isFarAbove(const PartitionDir& partition, std::int64_t limit)
{
    return static_cast<std::int64_t>(partition.logBytes()) / 3 > limit / 2;
}

/// retention.bytes deletes a segment only if the rest of the log still reaches the limit.
bool needsOldestSegment(const PartitionDir& partition, std::int64_t limit)
{
    return static_cast<std::int64_t>(partition.logBytes() - partition.segments.front().log.size) < limit;
}

/// Measures the local partitions of the topic, once for all of them.
const TopicSize& sizeOfTopic(const TopicContext& topic, std::int64_t limit)
{
    const auto [known, isNew] = topic.sizes->try_emplace(topic.key.topic);
    TopicSize& size = known->second;
    if (!isNew) {
        return size;
    }

    std::uint64_t most = 0;
    for (const std::int32_t number : topic.replicas.partitionsOf(topic.key.topic)) {
        const std::optional<PartitionDir> partition = topic.replicas.open({topic.key.topic, number});
        if (!partition) {
            continue;
        }
        size.bytes += partition->logBytes();
        if (partition->logBytes() > most && isFarAbove(*partition, limit) && needsOldestSegment(*partition, limit)) {
            most = partition->logBytes();
            size.largest = number;
        }
    }
    return size;
}

/// Whole segments explain the size of all partitions alike, so the largest one speaks for its topic. Returns whether
/// this is that partition, and adds the figures of the topic to `finding`.
bool speaksForTopic(const TopicContext& topic, std::int64_t limit, FindingDraft& finding)
{
    const std::size_t partitions = topic.partitionCount();
    if (partitions <= 1) {
        return true;
    }
    const TopicSize& size = sizeOfTopic(topic, limit);
    const double most =
        static_cast<double>(partitions) * (static_cast<double>(limit) + topic.check.settings().segmentBytes);
    finding.variant("per-partition").fact("topic", escapeName(topic.key.topic)).fact("topicBytes", size.bytes);
    // The cap of 1e18 keeps the product within 64 bits.
    finding.fact("partitions", partitions).fact("most", static_cast<std::int64_t>(std::min(most, 1e18)));
    return size.largest.value_or(topic.key.partition) == topic.key.partition;
}

void checkSizeLimit(const TopicContext& topic)
{
    const Settings& settings = topic.check.settings();
    const std::int64_t limit = givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1);
    const bool isPolicyInDoubt = !topic.policy.deletes && !topic.policy.known;
    if (limit <= 0 || !isFarAbove(topic.partition, limit) || isPolicyInDoubt || isTiered(settings)) {
        return;
    }

    // The data stays if the policy does not delete, if the high watermark is still in the oldest segment, or if one
    // segment is as large as the limit. Retention never deletes above the high watermark, which only a follower can
    // hold back.
    const std::optional<Offset> mark = topic.partition.highWatermark;
    // isReplicated() is empty without the cluster metadata, and the partition may then have followers.
    const bool uncommitted =
        mark > Offset{0} && mark < topic.partition.segments.front().nextBase && topic.check.isReplicated() != false;
    const bool hasLargeSegments = needsOldestSegment(topic.partition, limit) && settings.segmentBytes >= limit;
    if (topic.policy.deletes && !uncommitted && !hasLargeSegments) {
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

/// Reports a tombstone that is long overdue for removal, or else values that were probably meant as tombstones.
void checkDeletedKeys(const TopicContext& topic)
{
    constexpr std::int64_t kTwoPassesMs = 30'000; // of log.cleaner.backoff.ms
    struct Tombstone {
        Offset offset;
        TimestampMs time;
        bool hasDeleteHorizon; // the cleaner sets it since Kafka 3.1
    };
    std::optional<Tombstone> tombstone; // the first one
    std::optional<Offset> firstEmpty;
    std::uint64_t empty = 0;
    bool hasValues = false;
    const RangeRead read = topic.sample([&](const BatchHeader& batch, const Record& record) {
        if (!record.value) {
            tombstone = Tombstone{
                .offset = record.offset, .time = record.timestamp, .hasDeleteHorizon = batch.hasDeleteHorizon()};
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
    if (tombstone && tombstone->time.value >= 0 && limit >= 0 && limit < CleanerSettings().deleteRetentionMs) {
        const std::int64_t age = topic.check.now() - tombstone->time;
        // The cleaner needs two passes: the first starts delete.retention.ms, and a later one removes the tombstone.
        if (age > 2 * limit + kTwoPassesMs) {
            // A segment that the cleaner has been through has rolled already, so segment.ms cannot help.
            const Segment* const segment = topic.partition.segmentOf(tombstone->offset);
            if (segment != nullptr && topic.partition.cleanerPoint > tombstone->offset &&
                !tombstone->hasDeleteHorizon) {
                finding.variant("merged").fact("bytes", segment->log.size);
            }
            topic.check.report(
                finding.fact("offset", tombstone->offset).fact("time", age / 1000 * 1000).fact("limit", limit));
        }
    } else if (read.complete && !tombstone && empty > 1 && hasValues) {
        // The topic has real values and not one tombstone, but several values that are empty or the text "null".
        topic.check.report(finding.variant("not-null").fact("records", empty).fact("offset", *firstEmpty));
    }
}

/// Kafka Streams raises the log start offset to its committed offset every 30 seconds.
void checkRepartitionPurged(const TopicContext& topic)
{
    constexpr std::size_t kFewestSegments = 3;
    constexpr std::int64_t kOverdueMs = 3'600'000;
    const std::int64_t sizeLimit =
        givenNumber(topic.check.settings(), {"retention.bytes", "log.retention.bytes"}).value_or(-1);
    const bool isUnlimited = topic.policy.deletes && topic.policy.retentionMs < 0 && sizeLimit < 0;
    if (!topic.key.topic.ends_with("-repartition") || !isUnlimited || topic.positions.empty()) {
        return;
    }

    // Only what every group has processed can go.
    const GroupPosition& slowest =
        *std::ranges::min_element(topic.positions, {}, [](const GroupPosition& each) { return each.at->offset; });
    const Offset committed = slowest.at->offset;
    std::size_t segments = 0;
    std::uint64_t bytes = 0;
    TimestampMs firstWritten = slowest.at->time;
    for (const Segment& segment : topic.partition.segments) {
        if (segment.nextBase > topic.start && segment.nextBase <= committed) {
            ++segments;
            bytes += segment.log.size;
            firstWritten = std::min(firstWritten, TimestampMs{segment.log.mtimeMs});
        }
    }

    // A busy application can fill a few segments between two purges, but then an earlier purge has moved the start.
    const bool isOverdue = topic.start == Offset{0} || firstWritten + kOverdueMs < slowest.at->time;
    if (segments < kFewestSegments || !isOverdue || committed > topic.end) {
        return;
    }
    FindingDraft note = topic.draft("repartition-not-purged", Severity::Info);
    note.fact("group", escapeName(slowest.group->id)).fact("committedOffset", committed).fact("bytes", bytes);
    note.phrase("command", commandFact(deleteRecordsCommand(topic.key.topic, topic.key.partition, committed)));
    topic.check.report(std::move(note));
}

} // namespace

void checkKeptData(const TopicContext& topic)
{
    checkRepartitionPurged(topic);
    checkSizeLimit(topic);
    if (topic.policy.compacts && topic.policy.known) {
        checkDeletedKeys(topic);
    }
}

} // namespace core
