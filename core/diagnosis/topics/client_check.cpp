// Why clients cannot write to an intact partition, read nothing from it, or use it far more than the others.
// topic_checks.cpp calls each check once for a partition. The TopicContext has its files, its log start and end
// offsets, and the other partitions at hand (`replicas`). sample() reads a limited number of its data records. The
// account says what became of every offset, such as readable or compacted. The texts of a finding are in
// core/diagnosis/catalogue under its ID: fact() supplies their values, and variant() selects another wording.

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/commands/command_fact.h"
#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/topics/topic_context.h"
#include "core/records/statistics/distinct.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

constexpr const char* kMinIsr = "min.insync.replicas";

/// From this share of a topic's records on, a partition is skewed even without a dominant key.
constexpr int kNearlyAllPercent = 95;

/// The share of a topic's records from which one of its partitions may be skewed.
int leastSkewedPercent(int partitions)
{
    if (partitions == 2) {
        return kNearlyAllPercent;
    }
    return partitions < 6 ? 75 : 60;
}

/// Notes that compaction has removed more than half of the offsets.
void checkMostlyCompacted(const TopicContext& topic, const Account& account)
{
    constexpr std::int64_t kFewestRemoved = 100;
    const std::int64_t written = account.end() - account.logStart();
    for (const SumPart& part : sumParts(account)) {
        if (part.state == OffsetState::Compacted && part.offsets > std::max(written / 2, kFewestRemoved)) {
            FindingDraft note = topic.draft("compaction-removed-records", Severity::Info);
            if (part.inferred) {
                note.variant("inferred");
            }
            topic.check.report(std::move(note.fact("removed", part.offsets).fact("written", written)));
        }
    }
}

std::int64_t minIsrOf(const TopicContext& topic)
{
    // The broker's setting has the same name as the topic's, so in the merged settings it would hide the topic's value.
    const std::optional<std::string> own = topic.replicas.overrideOf(topic.key.topic, kMinIsr);
    return givenNumber(own ? Settings{.given = {{kMinIsr, *own}}} : topic.check.settings(), {kMinIsr}).value_or(1);
}

} // namespace

void checkMinIsr(const TopicContext& topic)
{
    const std::int64_t minIsr = minIsrOf(topic);
    // From Kafka 3.7 on, min.insync.replicas counts as at most the number of replicas.
    if (minIsr <= 1 || topic.check.rule(&ReleaseRules::minIsrCappedByReplicas)) {
        return;
    }

    // Without the cluster metadata, only __consumer_offsets has a setting that tells its number of replicas.
    const bool offsets = topic.key.topic == kOffsetsTopic;
    std::optional<std::int64_t> replicas = topic.replicaCount();
    if (!replicas && offsets) {
        replicas = givenNumber(topic.check.settings(), {"offsets.topic.replication.factor"});
    }
    if (!replicas || *replicas < 1 || *replicas >= minIsr) {
        return;
    }

    const std::vector<std::int32_t> local = topic.replicas.partitionsOf(topic.key.topic);
    if (!local.empty() && local.front() != topic.key.partition) {
        return; // once for the topic
    }
    FindingDraft finding = topic.draft("topic-min-isr-unreachable", Severity::Degraded);
    finding.fact("topic", escapeName(topic.key.topic)).fact("minIsr", minIsr).fact("replicas", *replicas);
    finding.phrase("command", commandFact(alterTopicCommand(topic.key.topic,
                                                            std::string(kMinIsr) + '=' + std::to_string(*replicas))));
    if (offsets) {
        finding.variant("offsets");
    }
    if (topic.replicas.metadataOf(topic.key.topic) == nullptr) {
        finding.variant("by-settings");
    }
    topic.check.report(std::move(finding));
}

/// Notes a partition whose files have bytes although consumers get nothing: the log start offset has reached the log
/// end, or only transaction markers lie between the two.
void checkSeemsEmpty(const TopicContext& topic)
{
    const std::uint64_t bytes = topic.partition.logBytes();
    // With a malformed log-start-offset-checkpoint (`logStarts.fault`), the log start offset cannot be trusted.
    if (bytes == 0 || topic.partition.root->logStarts.fault || topic.start <= Offset{0} || !topic.end ||
        topic.start > *topic.end) {
        return;
    }
    if (topic.start < *topic.end) {
        // The sink stops at the first data record, so a complete read has met only markers and empty batches.
        const RangeRead read = topic.sample([](const BatchHeader&, const Record&) { return false; });
        if (!read.complete || !read.intact) {
            return;
        }
    }
    FindingDraft finding = topic.draft("topic-seems-empty", Severity::Info);
    finding.fact("logStart", topic.start).fact("bytes", bytes);
    if (topic.start < *topic.end) {
        finding.variant("markers").fact("logEnd", *topic.end);
    }
    topic.check.report(std::move(finding));
}

void checkRemovedRecords(const TopicContext& topic, const Account& account)
{
    // These notes are for healthy topics of users. Names with a leading underscore, such as _schemas, belong to Kafka
    // or its platform.
    if (topic.key.topic.starts_with('_') || std::ranges::any_of(account.ranges, &AccountRange::isUnexplained)) {
        return;
    }
    checkMostlyCompacted(topic, account);

    const bool wasEmptied =
        account.end() - account.logStart() <= 0 && account.end() != Offset{0} && topic.partition.logBytes() == 0;
    if (!wasEmptied) {
        return;
    }

    // One idle partition is common. The first one speaks for a topic of which nothing is left.
    const std::vector<std::int32_t> partitions = topic.replicas.partitionsOf(topic.key.topic);
    const auto isEmpty = [&](std::int32_t number) {
        const std::optional<PartitionDir> other = topic.replicas.open({topic.key.topic, number});
        return other && other->logBytes() == 0;
    };
    if (!partitions.empty() && partitions.front() == topic.key.partition && std::ranges::all_of(partitions, isEmpty)) {
        FindingDraft finding = topic.draft("topic-seems-empty", Severity::Info);
        topic.check.report(finding.variant("emptied").fact("logStart", account.end()).fact("bytes", 0));
    }
}

void checkSkew(const TopicContext& topic)
{
    constexpr double kFewestRecords = 200;
    constexpr std::size_t kSampledRecords = 1'000;
    const OffsetCheckpoint& marks = topic.partition.root->highWatermarks;
    const auto markOf = [&](std::int32_t partition) { return marks.find(topic.key.topic, partition); };
    const auto own = static_cast<double>(markOf(topic.key.partition).value_or(Offset{0}).value);
    if (own < kFewestRecords) {
        return;
    }

    // The high watermarks tell the partition's share of the records without opening the other partitions.
    double others = 0;
    int partitions = 1;
    for (const std::int32_t each : topic.replicas.partitionsOf(topic.key.topic)) {
        if (const std::optional<Offset> mark = each != topic.key.partition ? markOf(each) : std::nullopt) {
            others += static_cast<double>(std::max<std::int64_t>(mark->value, 0));
            ++partitions;
        }
        // Less than half of the records is never skew, so the remaining partitions need not be counted.
        if (others > own) {
            return;
        }
    }
    const auto percent = static_cast<int>(100 * own / (own + others));
    if (partitions == 1 || percent < leastSkewedPercent(partitions)) {
        return;
    }

    // A sample shows whether one key has most of the records.
    std::map<std::uint64_t, std::size_t> byKey;
    std::size_t records = 0;
    std::size_t most = 0;
    topic.sample([&](const BatchHeader&, const Record& record) {
        if (record.key) {
            most = std::max(most, ++byKey[hashOf(*record.key)]);
        }
        return ++records < kSampledRecords;
    });
    const bool oneKey = 2 * most > records;
    if (records == 0 || (!oneKey && percent < kNearlyAllPercent)) {
        return;
    }

    FindingDraft finding = topic.draft("partition-skew", Severity::Info);
    finding.fact("percent", percent).fact("partitions", partitions).fact("keyPercent", 100 * most / records);
    if (!oneKey) {
        finding.variant("chosen");
    }
    topic.check.report(std::move(finding));
}

} // namespace core
