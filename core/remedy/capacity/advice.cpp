// A topic is judged in three steps:
//
// 1. Batches are sampled from its largest partitions (batch_sample.h), and the write rate is taken from the timestamps
//    of the largest one.
// 2. Each rule of Adviser estimates one measure with the present setting and with a better one, and gives advice only
//    if the difference is large.
// 3. Advice whose effect is small in bytes is marked as minor.

#include "core/remedy/capacity/advice.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <map>
#include <span>

#include "core/base/clock.h"
#include "core/base/parallel.h"
#include "core/storage/internal_topics/internal_topic.h"
#include "core/storage/settings/setting_value.h"

namespace core {
namespace {

constexpr std::int64_t kMinRollMs = 600'000;
constexpr std::int64_t kMinSegmentBytes = 1 << 20;
constexpr std::int64_t kMaxSegmentBytes = 1 << 30;
constexpr std::int64_t kMaxScaled = 1'000'000'000'000'000'000; // leaves room for sums

// The least that a codec or larger batches must save. A list of all topics needs a higher bar to stay short.
constexpr std::int64_t kTopicSavedPercent = 10;
constexpr std::int64_t kPartitionSavedPercent = 5;

/// value * numerator / denominator without overflow; settings and timestamps can have any value.
std::int64_t scaled(std::int64_t value, std::int64_t numerator, std::int64_t denominator)
{
    return std::llround(std::clamp(static_cast<double>(value) * static_cast<double>(numerator) /
                                       std::max(static_cast<double>(denominator), 1.0),
                                   0.0, static_cast<double>(kMaxScaled)));
}

/// Rounds down to whole days, hours or tens of minutes.
std::int64_t roundDuration(std::int64_t ms)
{
    for (const std::int64_t unit : {kMsPerDay, kMsPerHour, kMinRollMs}) {
        if (ms >= unit) {
            return ms - ms % unit;
        }
    }
    return ms;
}

/// Rounds down to two digits, unless it is whole mebibytes.
std::int64_t roundSize(std::int64_t bytes)
{
    std::int64_t unit = 1;
    while (bytes / unit >= 100) {
        unit *= 10;
    }
    return bytes % kMinSegmentBytes == 0 ? bytes : bytes - bytes % unit;
}

bool isMinor(const SettingAdvice& advice, std::int64_t logBytes)
{
    if (advice.measure == std::string_view("segments")) {
        return false; // this advice is only given for hundreds of segments
    }
    // Advice that saves no space makes lookups faster or rolls rarer. That matters only if the topic has enough data.
    return (advice.after < advice.before ? advice.before - advice.after : logBytes) < kWorthwhileBytes;
}

/// The write rate, from the segments that compaction has not thinned out. Nothing if they span too little time.
std::optional<std::int64_t> bytesPerDayOf(const PartitionDir& partition, const PartitionStorage& stored)
{
    std::optional<TimestampMs> first;
    std::int64_t bytes = 0;
    TimestampMs last = stored.end.maxTimestamp;
    const Segment* newest = nullptr;
    // Segments below the cleaner point are compacted. The bytes count from the first one that has a timestamp.
    for (const auto& [base, size] : stored.segments) {
        if (const Segment* const segment = partition.segment(base);
            segment != nullptr && base >= partition.cleanerPoint && size > 0) {
            if (!first) {
                first = glanceSegment(partition, *segment).firstTimestamp;
            }
            bytes += first ? size : 0;
            newest = segment;
        }
    }
    // stored.end has no timestamp if the active segment is empty, or if the caller is advisePartition().
    if (newest != nullptr && last.value < 0) {
        last = glanceSegment(partition, *newest).lastTimestamp.value_or(last);
    }

    const bool spansEnoughTime = first && last > *first && last - *first >= kMinRollMs;
    if (!spansEnoughTime) {
        return std::nullopt;
    }
    return std::max<std::int64_t>(scaled(bytes, kMsPerDay, last - *first), 1);
}

/// The rules. Each adds to `out` if its setting is worth changing, and does nothing otherwise.
struct Adviser {
    TopicAdvice& out;
    const Settings& settings;
    CleanupPolicy policy;
    std::int64_t leastSavedPercent;

    bool savesEnough(std::int64_t sampleBytes) const
    {
        return sampleBytes * 100 <= out.sample.storedBytes * (100 - leastSavedPercent);
    }

    /// Negative if retention does not limit the size.
    std::int64_t retentionBytes() const
    {
        return policy.deletes ? givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1) : -1;
    }

    /// A partition can exceed retention.bytes by one segment. If that is more than half as much again, the rule
    /// suggests segments of a tenth of retention.bytes.
    void segmentsBySize() const
    {
        // The size has a lower limit, so the advice is also given only if it at least halves the segments.
        const std::int64_t size = std::max(roundSize(retentionBytes() / 10), kMinSegmentBytes);
        if (retentionBytes() > 0 && settings.segmentBytes > std::max(retentionBytes() / 2, 2 * size)) {
            const std::int64_t before = retentionBytes() + settings.segmentBytes;
            const std::int64_t after = retentionBytes() + size;
            out.advice.push_back({.kind = "segment",
                                  .setting = "segment.bytes",
                                  .value = std::to_string(size),
                                  .scope = "topic",
                                  .measure = "peakPartitionBytes",
                                  .before = before,
                                  .after = after,
                                  .effect = sentence(TR("Retention deletes only whole segments. With this change, a "
                                                        "partition would peak at about %1 instead of %2."),
                                                     {arg::size(after), arg::size(before)})});
        }
    }

    /// Compares how often a segment rolls with how long records are kept. Rare rolls delay retention, and frequent
    /// ones make many files.
    void segmentsByRate(std::int64_t perDay) const
    {
        constexpr std::int64_t kWantedRollsPerRetention = 7;
        constexpr std::int64_t kTooManySegments = 200;

        // A segment rolls when it is full or reaches segment.ms.
        const std::int64_t fillMs = scaled(settings.segmentBytes, kMsPerDay, perDay);
        const std::int64_t rollMs = std::max<std::int64_t>(std::min(fillMs, segmentMsOf(settings)), 1);

        // Records are kept until retention.ms or retention.bytes removes them, whichever comes first. A retention.ms
        // of Long.MAX_VALUE is a common way to say "forever".
        const std::int64_t keptBySizeMs = retentionBytes() >= 0 ? scaled(retentionBytes(), kMsPerDay, perDay) : -1;
        const bool byTime =
            policy.retentionMs >= 0 && policy.retentionMs <= (keptBySizeMs < 0 ? kMaxScaled : keptBySizeMs);
        const std::int64_t keptMs = byTime ? policy.retentionMs : keptBySizeMs;

        const std::int64_t wantedMs = roundDuration(std::max(keptMs / kWantedRollsPerRetention, kMinRollMs));
        // Records outlive retention.ms by up to one roll. That matters if it is more than half of retention.ms, and if
        // the advice would at least halve it.
        if (byTime && rollMs > std::max(keptMs / 2, 2 * wantedMs)) {
            const std::int64_t before = scaled(perDay, keptMs + rollMs, kMsPerDay);
            const std::int64_t after = scaled(perDay, keptMs + wantedMs, kMsPerDay);
            out.advice.push_back(
                {.kind = "segment",
                 .setting = "segment.ms",
                 .value = std::to_string(wantedMs),
                 .scope = "topic",
                 .measure = "peakPartitionBytes",
                 .before = before,
                 .after = after,
                 .effect =
                     sentence(TR("With this change, records would outlive retention.ms by up to %1 instead of "
                                 "%2, and the largest partition would peak at %3 instead of %4."),
                              {arg::duration(wantedMs), arg::duration(rollMs), arg::size(after), arg::size(before)})});
        } else if (keptMs / rollMs > kTooManySegments && !policy.compacts) {
            // A compacted topic is left out: the cleaner merges its segments, so the rolls do not tell their number.
            fewerSegments(perDay, keptMs, rollMs, fillMs);
        }
    }

    /// Raises the limit that rolls the segments now, segment.bytes or segment.ms, if that at least halves their number.
    void fewerSegments(std::int64_t perDay, std::int64_t keptMs, std::int64_t rollMs, std::int64_t fillMs) const
    {
        constexpr std::int64_t kWantedSegments = 28;
        // Neither limit is raised above Kafka's default of seven days or 1 GiB.
        const std::int64_t wantedMs = roundDuration(std::min(keptMs / kWantedSegments, 7 * kMsPerDay));
        const auto size = static_cast<std::int64_t>(std::bit_ceil(static_cast<std::uint64_t>(
            std::clamp(scaled(perDay, wantedMs, kMsPerDay), kMinSegmentBytes, kMaxSegmentBytes))));

        // The other limit stays as it is, and may then be the one that rolls the segments.
        const bool sizeLimits = fillMs <= rollMs;
        const std::int64_t newRollMs =
            sizeLimits ? std::min(scaled(size, kMsPerDay, perDay), segmentMsOf(settings)) : std::min(wantedMs, fillMs);
        if (newRollMs >= 2 * rollMs) {
            const char* const setting = sizeLimits ? "segment.bytes" : "segment.ms";
            out.advice.push_back(
                {.kind = "segment",
                 .setting = setting,
                 .value = std::to_string(sizeLimits ? size : wantedMs),
                 .scope = "topic",
                 .measure = "segments",
                 .before = keptMs / rollMs + 1,
                 .after = keptMs / newRollMs + 1,
                 .effect = sentence(TR("With this change, the largest partition would have about %1 segments instead "
                                       "of %2 at full retention, which means fewer open files and memory maps."),
                                    {arg::count(keptMs / newRollMs + 1), arg::count(keptMs / rollMs + 1)})});
        }
    }

    /// Suggests the default interval if the indexes are much denser or sparser than with it. Otherwise suggests larger
    /// index files if they fill up before half of a segment is written.
    void index() const
    {
        constexpr std::int64_t kUsual = 4096; // the default of index.interval.bytes
        constexpr std::int64_t kEntryPair = kOffsetEntryBytes + kTimeEntryBytes;

        // An entry is written once more than the interval has been appended, so entries are whole batches apart.
        // The rules run only on a sample with records, so it has batches.
        const std::int64_t batch = out.sample.storedBytes / out.sample.batches;
        const auto spacingOf = [batch](std::int64_t interval) { return (interval / batch + 1) * batch; };
        const std::int64_t spacing = spacingOf(settings.indexIntervalBytes);
        const std::int64_t usual = spacingOf(kUsual);

        // The time index has the larger entries, so it is full first.
        const std::int64_t fullAt = settings.segmentIndexBytes / std::int64_t{kTimeEntryBytes} * spacing;
        if (spacing * 4 <= usual || spacing >= usual * 8) {
            const std::int64_t before = out.logBytes / spacing * kEntryPair;
            const std::int64_t after = out.logBytes / usual * kEntryPair;
            out.advice.push_back(
                {.kind = "index",
                 .setting = "index.interval.bytes",
                 .value = std::to_string(kUsual),
                 .scope = "topic",
                 .measure = "indexBytes",
                 .before = before,
                 .after = after,
                 .effect = sentence(TR("With this change, the indexes would take up about %1 instead of "
                                       "%2, and a lookup would scan up to %3 instead of %4."),
                                    {arg::size(after), arg::size(before), arg::size(usual), arg::size(spacing)})});
        } else if (fullAt < settings.segmentBytes / 2) {
            // The time index of a full segment, with two entries to spare, rounded up to whole MiB.
            const std::int64_t bytes = (settings.segmentBytes / spacing + 2) * std::int64_t{kTimeEntryBytes};
            const std::int64_t needed = (bytes / kMinSegmentBytes + 1) * kMinSegmentBytes;
            out.advice.push_back(
                {.kind = "index",
                 .setting = "segment.index.bytes",
                 .value = std::to_string(needed),
                 .scope = "topic",
                 .measure = "segmentBytes",
                 .before = fullAt,
                 .after = settings.segmentBytes,
                 .effect = sentence(
                     TR("A full index can force a segment to roll at %1. With this setting, segments could reach %2."),
                     {arg::size(fullAt), arg::size(settings.segmentBytes)})});
        }
    }

    /// Suggests linger.ms if it would at least halve the number of batches, and save space.
    void batching() const
    {
        const BatchSample& sample = out.sample;
        if (sample.mergedBatches * 2 <= sample.batches && savesEnough(sample.mergedBytes)) {
            const std::int64_t after = out.projected(sample.mergedBytes);
            out.advice.push_back(
                {.kind = "batching",
                 .setting = "linger.ms",
                 .value = std::to_string(kSampledLingerMs),
                 .scope = "producer",
                 .measure = "logBytes",
                 .before = out.logBytes,
                 .after = after,
                 .effect =
                     sentence(TR("If producers send asynchronously, the %1 sampled batches could be combined into %2, "
                                 "and the data would take up %3 instead of %4. Latency would rise by up to %5."),
                              {arg::count(sample.batches), arg::count(sample.mergedBatches), arg::size(after),
                               arg::size(out.logBytes), arg::duration(kSampledLingerMs)})});
        }
    }

    void compression() const
    {
        const auto& sizes = out.sample.recompressed;
        const std::int64_t smallest = std::ranges::min(std::span(sizes).first(out.codecs));
        const auto forced = settings.given.find("compression.type");

        // The codecs are in the order of their CPU cost. The first one within 10% of the smallest size is suggested.
        for (const CodecId codec : {CodecId::None, CodecId::Lz4, CodecId::Snappy, CodecId::Zstd, CodecId::Gzip}) {
            const auto i = static_cast<std::size_t>(codec);
            if (i < out.codecs && sizes[i] * 10 <= smallest * 11 && savesEnough(sizes[i])) {
                // A codec that is set on the topic overrides the producer's. As a topic setting, "none" is spelled
                // "uncompressed".
                const bool onTopic = forced != settings.given.end() && forced->second != "producer";
                const std::string value(onTopic && codec == CodecId::None ? "uncompressed" : codecName(codec));
                const std::int64_t after = out.projected(sizes[i]);
                out.advice.push_back(
                    {.kind = "compression",
                     .setting = "compression.type",
                     .value = value,
                     .scope = onTopic ? "topic" : "producer",
                     .measure = "logBytes",
                     .before = out.logBytes,
                     .after = after,
                     .effect = sentence(TR("With this change, the same data would take up %1 instead of "
                                           "%2 (%3% less). Existing segments are not recompressed."),
                                        {arg::size(after), arg::size(out.logBytes),
                                         arg::number(100 - scaled(100, sizes[i], out.sample.storedBytes))})});
                return;
            }
        }
    }

    /// For a topic whose largest partition is at least twice as large as the others are on average.
    void skew(const std::vector<const PartitionStorage*>& largestFirst) const
    {
        std::map<std::string, std::int64_t> sizes; // replicas count once
        std::int64_t total = 0;
        for (const PartitionStorage* partition : largestFirst) {
            total += sizes.emplace(partition->dir, partition->use.logBytes).second ? partition->use.logBytes : 0;
        }
        const PartitionStorage& largest = *largestFirst.front();
        const std::int64_t before = largest.use.logBytes;

        // Once retention has deleted a segment, it alone makes partitions differ by one segment. So the size of the
        // largest segment (percentile 100) is discounted, and at least 64 KiB.
        const bool trimmed = std::ranges::any_of(largestFirst, [](const PartitionStorage* each) {
            return !each->segments.empty() && each->segments.front().base.value > 0;
        });
        const std::int64_t noise = std::max(trimmed ? *largest.use.segmentSize(100) : 0, std::int64_t{64} << 10);
        if (sizes.size() < 2 || before - noise < 2 * (total - before) / (std::ssize(sizes) - 1)) {
            return;
        }

        // The remedy depends on what chooses the partition: the keys, or else the producer's partitioner.
        const std::int64_t mean = total / std::ssize(sizes);
        const std::vector<TextArg> args = {arg::path(largest.dir), arg::size(before), arg::size(mean)};
        if (policy.compacts) {
            out.notes.push_back(
                sentence(TR("%1 holds %2, while the average is %3. No setting can rebalance a compacted "
                            "topic. Check its keys and the log cleaner."),
                         args));
        } else if (out.sample.keyedRecords * 2 > out.sample.records) {
            out.advice.push_back(
                {.kind = "skew",
                 .setting = "partitioner.ignore.keys",
                 .value = "true",
                 .scope = "producer",
                 .measure = "largestPartitionBytes",
                 .before = before,
                 .after = mean,
                 .effect = sentence(
                     TR("With this change, %1 would hold about %3 instead of %2, but records with the same key could "
                        "be out of order. If order matters, choose a key with more distinct values instead."),
                     args)});
        } else {
            out.advice.push_back(
                {.kind = "skew",
                 .setting = "partitioner.adaptive.partitioning.enable",
                 .value = "false",
                 .scope = "producer",
                 .measure = "largestPartitionBytes",
                 .before = before,
                 .after = mean,
                 .effect = sentence(TR("%1 would hold about %3 instead of %2, provided that producers use the default "
                                       "partitioner of Kafka 3.3 or later and do not specify a partition."),
                                    args)});
        }
    }
};

/// Applies all rules. `out` has its sample already, and `partitions` are sorted with the largest first.
void judgeTopic(TopicAdvice& out, const Settings& settings, const PartitionDir& largest,
                const std::vector<const PartitionStorage*>& partitions, std::int64_t leastSavedPercent)
{
    const Adviser adviser{out, settings, cleanupPolicyOf(largest, settings), leastSavedPercent};

    // zstd, the last of the codecs, needs message format v2 and Kafka 2.1.
    const bool lacksZstd = out.sample.legacyBatches > 0 || settings.release < Release{2, 1, 0, 0};
    out.codecs = kSampledCodecs.size() - (lacksZstd ? 1 : 0);
    out.bytesPerDay = bytesPerDayOf(largest, *partitions.front());

    adviser.compression();
    adviser.batching();
    adviser.segmentsBySize();
    if (adviser.policy.deletes && out.bytesPerDay) {
        adviser.segmentsByRate(*out.bytesPerDay);
    } else if (adviser.policy.deletes) {
        out.notes.push_back(
            sentence(TR("The timestamps span less than 10 minutes, too little to size segments by the write rate.")));
    }
    adviser.index();
    adviser.skew(partitions);

    for (SettingAdvice& advice : out.advice) {
        advice.minor = isMinor(advice, out.logBytes);
    }
}

TopicAdvice adviseTopic(const Storage& storage, std::vector<const PartitionStorage*> partitions, std::uint64_t budget,
                        const RunContext& context)
{
    std::ranges::stable_sort(partitions, {}, [](const PartitionStorage* each) { return -each->use.logBytes; });
    TopicAdvice out{partitions.front()->topic()};

    // The largest partitions share the budget in proportion to their sizes.
    constexpr std::size_t kMostSampledPartitions = 4;
    const std::size_t sampled = std::min(partitions.size(), kMostSampledPartitions);
    std::int64_t sampledBytes = 0;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        out.logBytes += partitions[i]->use.logBytes;
        sampledBytes = i < sampled ? out.logBytes : sampledBytes;
    }

    // The largest comes last, so that it is open when the sample is complete.
    for (std::size_t i = sampled; i-- > 0;) {
        const Result<PartitionDir> partition = storage.open(*partitions[i]);
        const auto share = static_cast<std::uint64_t>(
            scaled(static_cast<std::int64_t>(budget), partitions[i]->use.logBytes, sampledBytes));
        if (const Status read =
                partition ? sampleBatches(partition.value(), share, context, out.sample) : partition.error();
            !read) {
            out.error = read.error();
        } else if (i == 0 && out.sample.records > 0) {
            judgeTopic(out, storage.settingsOf(*partitions.front()), partition.value(), partitions, kTopicSavedPercent);
        }
    }

    if (out.codecs == 0) { // judgeTopic() has not run
        out.notes.push_back(sentence(TR("No records could be sampled.")));
    }
    return out;
}

} // namespace

std::int64_t TopicAdvice::projected(std::int64_t sampleBytes) const
{
    return scaled(logBytes, sampleBytes, sample.storedBytes);
}

TopicAdvice advisePartition(const PartitionDir& partition, const Settings& settings, std::uint64_t sampleBytes,
                            const RunContext& context)
{
    PartitionStorage stored{.dir = partition.dir, .name = partition.name};
    stored.use.logBytes = static_cast<std::int64_t>(partition.logBytes());
    for (const Segment& segment : partition.segments) {
        stored.segments.push_back({segment.base, static_cast<std::int64_t>(segment.log.size)});
        stored.use.segmentSizes.push_back(static_cast<std::int64_t>(segment.log.size));
    }
    std::ranges::sort(stored.use.segmentSizes);

    TopicAdvice out{.topic = stored.topic(), .logBytes = stored.use.logBytes};
    if (internalTopicOf(out.topic)) {
        return out;
    }
    if (const Status read = sampleBatches(partition, sampleBytes, context, out.sample); !read) {
        out.error = read.error();
    } else if (out.sample.records > 0) {
        judgeTopic(out, settings, partition, {&stored}, kPartitionSavedPercent);
    }
    return out;
}

std::vector<Text> partitionAdviceSentences(const PartitionDir& partition, const Settings& settings,
                                           std::string_view kind, const RunContext& context)
{
    constexpr std::uint64_t kSampleBytes = 128 << 10; // only the average size of a batch is needed
    const TopicAdvice topic = advisePartition(partition, settings, kSampleBytes, context);

    std::vector<Text> sentences;
    for (const SettingAdvice& advice : topic.advice) {
        if (advice.kind == kind && !advice.minor) {
            sentences.push_back(
                sentence(TR("Consider %1 for this topic."), {arg::name(advice.setting + ("=" + advice.value))}));
            sentences.push_back(advice.effect);
        }
    }
    return sentences;
}

Result<std::vector<TopicAdvice>> adviseTopics(const Storage& storage, const RunContext& context)
{
    // The partitions are sorted by topic, so those of one topic are neighbours.
    std::vector<std::vector<const PartitionStorage*>> topics;
    std::uint64_t total = 0;
    for (const PartitionStorage& partition : storage.partitions) {
        if (partition.state() != PartitionDirState::Live || internalTopicOf(partition.topic())) {
            continue;
        }
        if (topics.empty() || topics.back().front()->topic() != partition.topic()) {
            topics.emplace_back();
        }
        topics.back().push_back(&partition);
        total += static_cast<std::uint64_t>(partition.use.logBytes);
    }

    constexpr std::uint64_t kBudgetOfAllTopics = 128 << 20;
    constexpr std::uint64_t kLeastTopicBudget = 256 << 10;
    constexpr std::uint64_t kMostTopicBudget = 4 << 20;
    const auto budget =
        std::clamp<std::uint64_t>(kBudgetOfAllTopics / (topics.size() + 1), kLeastTopicBudget, kMostTopicBudget);

    std::vector<TopicAdvice> all;
    std::uint64_t done = 0;
    const Status ran = parallelOrdered<TopicAdvice>(
        topics.size(), context, [&](std::size_t i) { return adviseTopic(storage, topics[i], budget, {context.stop}); },
        [&](std::size_t, TopicAdvice advice) {
            context.report(done += static_cast<std::uint64_t>(advice.logBytes), total);
            all.push_back(std::move(advice));
            return true;
        });
    return ran ? Result<std::vector<TopicAdvice>>(std::move(all)) : ran.error();
}

} // namespace core
