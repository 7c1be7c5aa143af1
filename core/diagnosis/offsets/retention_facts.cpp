// Collects the facts by which the caller tells whether retention has deleted a replica's oldest records too early.
// retentionFactsOf() takes them from file times, checkpoints and settings. findFirstKeptRecord() reads segments.
//
// The root (RootState) is the files directly in the log dir. A setting is "given" if it was stated somewhere, and is
// not just Kafka's default. A glance at a segment reads only its ends.

#include "core/diagnosis/offsets/retention_facts.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/case/retention_history.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/lookup.h"
#include "core/storage/settings/setting_value.h"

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

/// Whether the segments that were begun by `time` have at least that many bytes. Later ones say nothing about then.
bool hasKeptBytesSince(const PartitionDir& partition, TimestampMs time, std::uint64_t bytes)
{
    std::uint64_t kept = 0;
    for (const Segment& segment : partition.segments) {
        if (kept >= bytes || glanceSegment(partition, segment).firstTimestamp > time) {
            break;
        }
        kept += segment.log.size;
    }
    return kept >= bytes;
}

/// Returns the time before which records were due under limits that applied until `end`; nothing if none were.
std::optional<TimestampMs> dueBeforeUnder(const RetentionConfig& limits, TimestampMs end, const PartitionDir& partition)
{
    if (!limits.policy->deletes) {
        return std::nullopt;
    }
    // Retention by size takes records of any age, but leaves at least retention.bytes. Compaction can leave less of
    // them, down to the last record.
    if (*limits.bytes >= 0) {
        const std::int64_t leastKept =
            limits.policy->compacts ? std::min<std::int64_t>(*limits.bytes, 1) : *limits.bytes;
        if (hasKeptBytesSince(partition, end, static_cast<std::uint64_t>(leastKept))) {
            return end;
        }
    }
    return *limits.ms >= 0 && *limits.ms < end.value ? std::optional(end + -*limits.ms) : std::nullopt;
}

bool tightens(const RetentionChange& change)
{
    return change.lowersTime() || change.lowersSize() || change.widensPolicy();
}

/// Returns the purge that reached furthest. `changes` has the latest first.
/// - `present` is the time up to which the latest limits are known to have applied, if that can be trusted.
/// - `zoneMs` is added to the times of a server log, to make them UTC.
std::optional<Purge> furthestPurgeIn(const std::vector<RetentionChange>& changes, std::optional<TimestampMs> present,
                                     std::int64_t zoneMs, const PartitionDir& partition)
{
    std::optional<Purge> furthest;
    const auto offer = [&furthest](std::optional<TimestampMs> dueBefore, TimestampMs changedAt) {
        if (dueBefore && (!furthest || *dueBefore > furthest->dueBefore)) {
            furthest = Purge{.dueBefore = *dueBefore, .changedAt = changedAt};
        }
    };

    // Limits that have ended count if they were tighter than the present ones. Those that are only assumed do not.
    for (std::size_t i = 0; i < changes.size(); ++i) {
        const RetentionChange& ending = changes[i];
        if (ending.knowsBefore && tightens({.before = changes.front().after, .after = ending.before})) {
            const TimestampMs began = i + 1 < changes.size() ? changes[i + 1].time : ending.time;
            offer(dueBeforeUnder(ending.before, ending.time + zoneMs, partition), began);
        }
    }

    // Limits that still apply have purged what they found when they were set. Later records expire as usual.
    if (present && !changes.empty() && tightens(changes.front())) {
        const RetentionChange& latest = changes.front();
        if (const std::optional<TimestampMs> dueBefore = dueBeforeUnder(latest.after, *present, partition)) {
            offer(std::min(*dueBefore, latest.time), latest.time);
        }
    }
    return furthest;
}

/// Returns what to add to the times of a server log to make them UTC. Only a log that goes on until the broker last ran
/// shows its zone. The times of any other are taken as they are.
std::int64_t zoneCorrectionOf(const RetentionHistory& ofLogs, std::optional<TimestampMs> lastRun)
{
    constexpr std::int64_t kQuarterHourMs = 900'000;
    constexpr std::int64_t kWestmostZoneMs = std::int64_t{12} * 3'600'000;
    constexpr std::int64_t kEastmostZoneMs = std::int64_t{-14} * 3'600'000;
    if (!lastRun || ofLogs.endsInRotatedLog()) {
        return 0;
    }

    // Zones differ by quarters of an hour. The rest is the time between the last line and the last checkpoint.
    const std::int64_t behindMs = *lastRun - ofLogs.end();
    const std::int64_t halfStepMs = behindMs < 0 ? -kQuarterHourMs / 2 : kQuarterHourMs / 2;
    const std::int64_t zoneMs = (behindMs + halfStepMs) / kQuarterHourMs * kQuarterHourMs;
    return kEastmostZoneMs <= zoneMs && zoneMs <= kWestmostZoneMs ? zoneMs : 0;
}

void findFirstUnpurgedRecord(RetentionFacts& facts, const PartitionDir& allSegments, const RunContext& context)
{
    const Result<LookupResult> found = findTimestamp(allSegments, *facts.dueOnAnyBroker, context, {.withTruth = false});
    if (found) {
        facts.firstUnpurged = found.value().broker ? found.value().broker->offset : glanceLogEnd(allSegments);
    }
}

} // namespace

void findPurges(RetentionFacts& facts, const PartitionDir& partition, const Case& openedCase, std::size_t logDir,
                const ClusterState* cluster)
{
    if (!partition.name) {
        return;
    }
    const Broker& broker = openedCase.brokerOf(logDir);
    const std::string ownNode = broker.nodeId ? std::to_string(*broker.nodeId) : std::string();

    const auto take = [&](const RetentionHistory& history, std::optional<TimestampMs> present, std::int64_t zoneMs) {
        std::set<std::string> nodes{ownNode};
        for (const TopicEvent& event : history.events()) {
            if (event.scope.kind == ConfigScope::Kind::Broker) {
                nodes.insert(event.scope.name);
            }
        }
        for (const std::string& node : nodes) {
            const std::optional<Purge> purge =
                furthestPurgeIn(history.changesOf(partition.name->topic, node), present, zoneMs, partition);
            if (!purge) {
                continue;
            }
            facts.dueOnAnyBroker = std::max(facts.dueOnAnyBroker, std::optional(purge->dueBefore));
            if (node == ownNode && (!facts.purge || purge->dueBefore > facts.purge->dueBefore)) {
                facts.purge = purge;
            }
        }
    };

    const RetentionHistory ofMetadata = RetentionHistory::ofMetadataLog(broker, cluster, partition.name->topic);
    take(ofMetadata, ofMetadata.end(), 0);
    if (facts.dueOnAnyBroker) {
        return;
    }

    const RetentionHistory ofLogs =
        RetentionHistory::ofServerLogs(broker.settings, openedCase.evidence(), broker.nodeId, partition.name->topic);
    take(ofLogs, std::nullopt, zoneCorrectionOf(ofLogs, facts.lastRun));
}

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

    // A lookup skips the records below the checkpointed log start offset, which count here.
    const auto withAllSegments = [&partition] {
        PartitionDir all = partition;
        all.logStartCheckpoint.reset();
        return all;
    };
    if (facts.dueOnAnyBroker) {
        findFirstUnpurgedRecord(facts, withAllSegments(), context);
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

    // `broker` is the record that a broker would find through the indexes. The "truth", which reading the whole log
    // finds, is not asked for.
    const Result<LookupResult> found = findTimestamp(withAllSegments(), oldestKept, context, {.withTruth = false});
    if (found && found.value().broker) {
        facts.firstKept = found.value().broker->offset;
        facts.firstKeptTime = found.value().broker->timestamp;
    }
}

} // namespace core
