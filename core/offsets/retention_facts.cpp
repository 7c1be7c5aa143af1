// Collects the facts by which the caller tells whether retention has deleted a replica's oldest records too early.
// retentionFactsOf() takes them from file times, checkpoints and settings. findFirstKeptRecord() reads segments.
//
// The root (RootState) is the files directly in the log dir. A setting is "given" if it was stated somewhere, and is
// not just Kafka's default. A glance at a segment reads only its ends.

#include "core/offsets/retention_facts.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/offsets/witnesses.h"
#include "core/segment/cleanup_policy.h"
#include "core/segment/lookup.h"
#include "core/segment/setting_value.h"

namespace core {

namespace {

/// A broker writes its high watermarks every few seconds and when it stops, so their file tells when it last ran. The
/// other checkpoints are often written by a repair too.
///
/// Copying can make the file look newer than it is. That error is the safe one: more records then seem to have expired.
std::optional<TimestampMs> lastRunOfBroker(const RootState& root)
{
    std::optional<TimestampMs> newest;
    for (const NamedFile& file : root.files) {
        if (file.entry.name == kHighWatermarkFile) {
            return TimestampMs{file.entry.mtimeMs};
        }
        if (file.name.kind != FileKind::Lock) { // other programs take the lock too
            newest = std::max(newest, std::optional(TimestampMs{file.entry.mtimeMs}));
        }
    }
    // Without the high watermark file, the newest other file is the best sign of the last run.
    return newest;
}

/// A broker trims its leader epochs whenever the log start offset moves. A new epoch rewrites the file too, so the
/// offset may have moved much earlier.
std::optional<TimestampMs> lastWriteOfEpochs(const PartitionDir& partition)
{
    for (const NamedFile& file : partition.files) {
        if (file.entry.name == kLeaderEpochFile) {
            return TimestampMs{file.entry.mtimeMs};
        }
    }
    return std::nullopt;
}

/// The cluster metadata has only the overrides. The defaults behind them are known from the broker's settings file or
/// server log, and from the output of --describe, which lists every value that is not Kafka's default.
bool knowsDefaultsOfBroker(const PartitionDir& partition, const Settings& settings)
{
    const auto isFromBroker = [](const auto& entry) { return entry.second == SettingSource::BrokerFile; };
    const bool isDescribed = settings.topics && partition.name && settings.topics->contains(partition.name->topic);
    return isDescribed || std::ranges::any_of(settings.sources, isFromBroker);
}

void addLimits(RetentionFacts& facts, const PartitionDir& partition, const Settings& settings, bool topicKnown)
{
    const CleanupPolicy policy = cleanupPolicyOf(partition, settings);
    // Retention has no limits to know for such a topic. But unless the policy is `known`, it is only inferred from the
    // cleaner's checkpoint, and the topic may delete after all.
    if (!policy.deletes) {
        facts.onlyCompacts = topicKnown && policy.known;
        facts.knowsTimeLimit = facts.onlyCompacts;
        facts.knowsSizeLimit = facts.onlyCompacts;
        return;
    }

    const bool knowsDefaults = knowsDefaultsOfBroker(partition, settings);
    facts.retentionMs = std::max<std::int64_t>(policy.retentionMs, -1);
    facts.knowsTimeLimit = topicKnown && (knowsDefaults || settings.isGiven("retention.ms"));

    // Retention by size never takes a log below retention.bytes. Compaction can do so afterwards.
    const std::optional<std::int64_t> mostBytes = givenNumber(settings, {"retention.bytes", "log.retention.bytes"});
    facts.knowsSizeLimit = topicKnown && (knowsDefaults || mostBytes);
    if (mostBytes && *mostBytes >= 0) {
        facts.mayDeleteBySize = policy.everCompacted || partition.logBytes() >= static_cast<std::uint64_t>(*mostBytes);
    }
}

/// The brokers' files are read at different times, so a record that is about to expire counts as expired. The margin is
/// no rule of Kafka's.
TimestampMs oldestKeptTime(TimestampMs now, std::int64_t retentionMs)
{
    constexpr std::int64_t kLeastMarginMs = 60'000;
    const std::int64_t marginMs = std::max(kLeastMarginMs, retentionMs / 20);
    const TimestampMs oldest = now + (marginMs - retentionMs);
    return std::max(oldest, TimestampMs{0});
}

} // namespace

std::optional<RetentionFacts> retentionFactsOf(const PartitionDir& partition, const Settings& settings, bool topicKnown,
                                               std::optional<TimestampMs> metadataTime)
{
    if (partition.segments.empty() || partition.dir == kClusterMetadataDir || isTiered(settings)) {
        return std::nullopt;
    }

    RetentionFacts facts{.logStart = partition.logStart().value_or(Offset{}),
                         .lastRun = lastRunOfBroker(*partition.root),
                         .startUnchangedSince = lastWriteOfEpochs(partition),
                         .metadataTime = metadataTime};
    if (const std::vector<EpochEntry> epochs = checkpointedEpochs(partition); !epochs.empty()) {
        facts.logStart = std::max(facts.logStart, epochs.front().startOffset);
    }
    addLimits(facts, partition, settings, topicKnown);
    return facts;
}

void findFirstKeptRecord(RetentionFacts& facts, const PartitionDir& partition, TimestampMs now,
                         const RunContext& context)
{
    const auto hasBytes = [](const Segment& segment) { return segment.log.size > 0; };
    const auto first = std::ranges::find_if(partition.segments, hasBytes);
    if (first == partition.segments.end()) {
        return;
    }

    const bool expires = facts.retentionMs >= 0;
    const TimestampMs oldestKept = expires ? oldestKeptTime(now, facts.retentionMs) : TimestampMs{0};
    const SegmentGlance glance = glanceSegment(partition, *first);
    // If even the first record is kept, no search is needed.
    if (!expires || glance.firstTimestamp >= oldestKept) {
        facts.firstKept = glance.firstBatch ? glance.firstBatch->baseOffset : first->base;
        facts.firstKeptTime = glance.firstTimestamp.value_or(TimestampMs{0});
        return;
    }

    // A lookup skips the records below the checkpointed log start offset, which count here.
    PartitionDir allSegments = partition;
    allSegments.logStartCheckpoint.reset();
    // `broker` is the record that a broker would find through the indexes. The "truth", which reading the whole log
    // finds, is not asked for.
    const Result<LookupResult> found = findTimestamp(allSegments, oldestKept, context, {.withTruth = false});
    if (found && found.value().broker) {
        facts.firstKept = found.value().broker->offset;
        facts.firstKeptTime = found.value().broker->timestamp;
    }
}

} // namespace core
