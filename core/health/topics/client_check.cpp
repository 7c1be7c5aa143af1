// Why clients cannot write to an intact partition, read nothing from it, or use it far more than the others.

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_commands.h"
#include "core/health/topics/topic_context.h"
#include "core/insight/distinct.h"
#include "core/offsets/account_text.h"
#include "core/segment/setting_value.h"

namespace core {

namespace {

constexpr const char* kMinIsr = "min.insync.replicas";

std::int64_t minIsrOf(const TopicContext& topic)
{
    // server.properties has it under the same name, so it would hide the topic's own value.
    const std::optional<std::string> own = topic.replicas.overrideOf(topic.key.topic, kMinIsr);
    return givenNumber(own ? Settings{.given = {{kMinIsr, *own}}} : topic.check.settings(), {kMinIsr}).value_or(1);
}

} // namespace

void checkMinIsr(const TopicContext& topic)
{
    const std::int64_t minIsr = minIsrOf(topic);
    if (minIsr <= 1 || topic.check.rule(&ReleaseRules::minIsrCappedByReplicas)) {
        return;
    }
    const ClusterTopic* const known = topic.replicas.metadataOf(topic.key.topic);
    const bool offsets = topic.key.topic == kOffsetsTopic;
    std::optional<std::int64_t> replicas;
    if (known != nullptr && known->partitions.contains(topic.key.partition)) {
        replicas = std::ssize(known->partitions.at(topic.key.partition).replicas);
    } else if (offsets) {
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
    finding.fact("command", alterTopicCommand(topic.key.topic, std::string(kMinIsr) + '=' + std::to_string(*replicas)));
    if (offsets) {
        finding.variant("offsets");
    }
    if (known == nullptr) {
        finding.variant("by-settings");
    }
    topic.check.report(std::move(finding));
}

void checkSeemsEmpty(const TopicContext& topic)
{
    const std::uint64_t bytes = topic.partition.logBytes();
    if (bytes == 0 || topic.partition.root->logStarts.fault || topic.start <= Offset{0} || !topic.end ||
        topic.start > *topic.end) {
        return;
    }
    if (topic.start < *topic.end) {
        const RangeRead read = topic.sample({}, [](const BatchHeader&, const Record&) { return false; });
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
    if (topic.key.topic.starts_with('_') || std::ranges::any_of(account.ranges, &AccountRange::isUnexplained)) {
        return;
    }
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
    if (written > 0 || account.end() == Offset{0} || topic.partition.logBytes() > 0) {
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
    constexpr int kNearlyAll = 95;
    constexpr double kFewestRecords = 200;
    constexpr std::size_t kSampledRecords = 1'000;
    const OffsetCheckpoint& marks = topic.partition.root->highWatermarks;
    const auto markOf = [&](std::int32_t partition) { return marks.find(topic.key.topic, partition); };
    const auto own = static_cast<double>(markOf(topic.key.partition).value_or(Offset{0}).value);
    if (own < kFewestRecords) {
        return;
    }
    // The high watermarks tell this without opening the other partitions.
    double others = 0;
    int partitions = 1;
    for (const std::int32_t each : topic.replicas.partitionsOf(topic.key.topic)) {
        if (const std::optional<Offset> mark = each != topic.key.partition ? markOf(each) : std::nullopt) {
            others += static_cast<double>(std::max<std::int64_t>(mark->value, 0));
            ++partitions;
        }
        if (others > own) {
            return;
        }
    }
    const auto percent = static_cast<int>(100 * own / (own + others));
    if (partitions == 1 || percent < (partitions == 2 ? kNearlyAll : partitions < 6 ? 75 : 60)) {
        return;
    }
    std::map<std::uint64_t, std::size_t> byKey;
    std::size_t records = 0;
    std::size_t most = 0;
    topic.sample({}, [&](const BatchHeader&, const Record& record) {
        most = record.key ? std::max(most, ++byKey[hashOf(*record.key)]) : most;
        return ++records < kSampledRecords;
    });
    const bool oneKey = 2 * most > records;
    if (records == 0 || (!oneKey && percent < kNearlyAll)) {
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
