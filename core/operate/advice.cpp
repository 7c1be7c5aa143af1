#include "core/operate/advice.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <map>
#include <span>

#include "core/base/parallel.h"
#include "core/payload/internal_topic.h"
#include "core/segment/setting_value.h"

namespace core {
namespace {

constexpr std::int64_t kMinRollMs = 600'000;
constexpr std::int64_t kMinSegmentBytes = 1 << 20;
constexpr std::int64_t kMaxSegmentBytes = 1 << 30;
constexpr std::int64_t kMaxScaled = 1'000'000'000'000'000'000; // leaves room for sums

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
    constexpr std::int64_t kHour = 3'600'000;
    return ms - ms % (ms >= kDayMs ? kDayMs : ms >= kHour ? kHour : ms >= kMinRollMs ? kMinRollMs : 1);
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
        return false; // it is only given for hundreds of them
    }
    // Advice that saves no space makes lookups faster or rolls rarer, which takes data to matter.
    return (advice.after < advice.before ? advice.before - advice.after : logBytes) < kWorthwhileBytes;
}

/// Of the segments that compaction has not thinned out.
std::optional<std::int64_t> bytesPerDayOf(const PartitionDir& partition, const PartitionStorage& stored)
{
    std::optional<TimestampMs> first;
    std::int64_t bytes = 0;
    TimestampMs last = stored.end.maxTimestamp;
    const Segment* newest = nullptr;
    for (const auto& [base, size] : stored.segments) {
        if (const Segment* const segment = partition.segment(base);
            segment != nullptr && base >= partition.cleanerPoint && size > 0) {
            first = first ? first : glanceSegment(partition, *segment).firstTimestamp;
            bytes += first ? size : 0;
            newest = segment;
        }
    }
    if (newest != nullptr && last.value < 0) {
        last = glanceSegment(partition, *newest).lastTimestamp.value_or(last);
    }
    return first && last > *first && last - *first >= kMinRollMs
               ? std::optional(std::max<std::int64_t>(scaled(bytes, kDayMs, last - *first), 1))
               : std::nullopt;
}

struct Adviser {
    TopicAdvice& out;
    const Settings& settings;
    CleanupPolicy policy;

    std::int64_t retentionBytes() const
    {
        return policy.deletes ? givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1) : -1;
    }

    void segmentsBySize() const
    {
        const std::int64_t size = std::max(roundSize(retentionBytes() / 10), kMinSegmentBytes);
        if (retentionBytes() > 0 && settings.segmentBytes > std::max(retentionBytes() / 2, 2 * size)) {
            const std::int64_t before = retentionBytes() + settings.segmentBytes;
            const std::int64_t after = retentionBytes() + size;
            out.advice.push_back(
                {"segment", "segment.bytes", std::to_string(size), "topic", "peakPartitionBytes", before, after,
                 sentence(
                     CORE_TEXT(
                         "core",
                         "Retention deletes whole segments: a partition would grow to about %1 instead of up to %2."),
                     {arg::size(after), arg::size(before)})});
        }
    }

    void segmentsByRate(std::int64_t perDay) const
    {
        const std::int64_t fillMs = scaled(settings.segmentBytes, kDayMs, perDay);
        const std::int64_t rollMs = std::max<std::int64_t>(std::min(fillMs, segmentMsOf(settings)), 1);
        const std::int64_t bySize = retentionBytes() >= 0 ? scaled(retentionBytes(), kDayMs, perDay) : -1;
        // Long.MAX_VALUE is a common way to say "forever".
        const bool byTime = policy.retentionMs >= 0 && policy.retentionMs <= (bySize < 0 ? kMaxScaled : bySize);
        const std::int64_t keptMs = byTime ? policy.retentionMs : bySize;
        const std::int64_t wantedMs = roundDuration(std::max(keptMs / 7, kMinRollMs));
        if (byTime && rollMs > std::max(keptMs / 2, 2 * wantedMs)) {
            const std::int64_t before = scaled(perDay, keptMs + rollMs, kDayMs);
            const std::int64_t after = scaled(perDay, keptMs + wantedMs, kDayMs);
            out.advice.push_back(
                {"segment", "segment.ms", std::to_string(wantedMs), "topic", "peakPartitionBytes", before, after,
                 sentence(CORE_TEXT("core", "Records would outlive retention.ms by up to %1 instead of %2, and the "
                                            "largest partition would peak at %3 instead of %4."),
                          {arg::duration(wantedMs), arg::duration(rollMs), arg::size(after), arg::size(before)})});
        } else if (keptMs / rollMs > 200 && !policy.compacts) {
            fewerSegments(perDay, keptMs, rollMs, fillMs);
        }
    }

    void fewerSegments(std::int64_t perDay, std::int64_t keptMs, std::int64_t rollMs, std::int64_t fillMs) const
    {
        const std::int64_t wantedMs = roundDuration(std::min(keptMs / 28, 7 * kDayMs));
        const bool sizeLimits = fillMs <= rollMs;
        const auto size = static_cast<std::int64_t>(std::bit_ceil(static_cast<std::uint64_t>(
            std::clamp(scaled(perDay, wantedMs, kDayMs), kMinSegmentBytes, kMaxSegmentBytes))));
        const std::int64_t newRollMs =
            sizeLimits ? std::min(scaled(size, kDayMs, perDay), segmentMsOf(settings)) : std::min(wantedMs, fillMs);
        if (newRollMs >= 2 * rollMs) {
            out.advice.push_back(
                {"segment", sizeLimits ? "segment.bytes" : "segment.ms", std::to_string(sizeLimits ? size : wantedMs),
                 "topic", "segments", keptMs / rollMs + 1, keptMs / newRollMs + 1,
                 sentence(CORE_TEXT("core", "At full retention the largest partition would have about %1 segments "
                                            "instead of %2, so fewer open files and memory maps."),
                          {arg::count(keptMs / newRollMs + 1), arg::count(keptMs / rollMs + 1)})});
        }
    }

    void index() const
    {
        constexpr std::int64_t kUsual = 4096;
        constexpr std::int64_t kEntryPair = kOffsetEntryBytes + kTimeEntryBytes;
        const std::int64_t batch = out.sample.storedBytes / out.sample.batches;
        const auto spacingOf = [batch](std::int64_t interval) { return (interval / batch + 1) * batch; };
        const std::int64_t spacing = spacingOf(settings.indexIntervalBytes);
        const std::int64_t usual = spacingOf(kUsual);
        const std::int64_t fullAt = settings.segmentIndexBytes / std::int64_t{kTimeEntryBytes} * spacing;
        if (spacing * 4 <= usual || spacing >= usual * 8) {
            const std::int64_t before = out.logBytes / spacing * kEntryPair;
            const std::int64_t after = out.logBytes / usual * kEntryPair;
            out.advice.push_back(
                {"index", "index.interval.bytes", std::to_string(kUsual), "topic", "indexBytes", before, after,
                 sentence(CORE_TEXT("core", "The indexes would take about %1 instead of %2, and a lookup would scan up "
                                            "to %3 instead of %4."),
                          {arg::size(after), arg::size(before), arg::size(usual), arg::size(spacing)})});
        } else if (fullAt < settings.segmentBytes / 2) {
            const std::int64_t bytes = (settings.segmentBytes / spacing + 2) * std::int64_t{kTimeEntryBytes};
            const std::int64_t needed = (bytes / kMinSegmentBytes + 1) * kMinSegmentBytes;
            out.advice.push_back(
                {"index", "segment.index.bytes", std::to_string(needed), "topic", "segmentBytes", fullAt,
                 settings.segmentBytes,
                 sentence(CORE_TEXT("core", "A full index can force a roll at %1; segments could then reach %2."),
                          {arg::size(fullAt), arg::size(settings.segmentBytes)})});
        }
    }

    void batching() const
    {
        const BatchSample& sample = out.sample;
        if (sample.mergedBatches * 2 <= sample.batches && sample.mergedBytes * 10 <= sample.storedBytes * 9) {
            const std::int64_t after = out.projected(sample.mergedBytes);
            out.advice.push_back(
                {"batching", "linger.ms", std::to_string(kSampledLingerMs), "producer", "logBytes", out.logBytes, after,
                 sentence(CORE_TEXT("core", "If producers send asynchronously, %1 sampled batches could become %2, and "
                                            "the data would take %3 instead of %4. Latency rises by up to %5."),
                          {arg::count(sample.batches), arg::count(sample.mergedBatches), arg::size(after),
                           arg::size(out.logBytes), arg::duration(kSampledLingerMs)})});
        }
    }

    void compression() const
    {
        const auto& sizes = out.sample.recompressed;
        const std::int64_t smallest = std::ranges::min(std::span(sizes).first(out.codecs));
        const auto forced = settings.given.find("compression.type");
        // By CPU cost: the cheapest one that is nearly the smallest.
        for (const CodecId codec : {CodecId::None, CodecId::Lz4, CodecId::Snappy, CodecId::Zstd, CodecId::Gzip}) {
            const auto i = static_cast<std::size_t>(codec);
            if (i < out.codecs && sizes[i] * 10 <= smallest * 11 && sizes[i] * 10 <= out.sample.storedBytes * 9) {
                const bool onTopic = forced != settings.given.end() && forced->second != "producer";
                const std::int64_t after = out.projected(sizes[i]);
                out.advice.push_back(
                    {"compression", "compression.type",
                     std::string(onTopic && codec == CodecId::None ? "uncompressed" : codecName(codec)),
                     onTopic ? "topic" : "producer", "logBytes", out.logBytes, after,
                     sentence(CORE_TEXT("core", "The same data would take %1 instead of %2 (%3% less). Existing "
                                                "segments are not recompressed."),
                              {arg::size(after), arg::size(out.logBytes),
                               arg::number(100 - scaled(100, sizes[i], out.sample.storedBytes))})});
                return;
            }
        }
    }

    void skew(const std::vector<const PartitionStorage*>& largestFirst) const
    {
        std::map<std::string, std::int64_t> sizes; // replicas count once
        std::int64_t total = 0;
        for (const PartitionStorage* partition : largestFirst) {
            total += sizes.emplace(partition->dir, partition->use.logBytes).second ? partition->use.logBytes : 0;
        }
        const PartitionStorage& largest = *largestFirst.front();
        const std::int64_t before = largest.use.logBytes;
        // Retention alone makes partitions differ by one segment.
        const bool trimmed = std::ranges::any_of(largestFirst, [](const PartitionStorage* each) {
            return !each->segments.empty() && each->segments.front().base.value > 0;
        });
        const std::int64_t noise = std::max(trimmed ? *largest.use.segmentSize(100) : 0, std::int64_t{64} << 10);
        if (sizes.size() < 2 || before - noise < 2 * (total - before) / (std::ssize(sizes) - 1)) {
            return;
        }
        const std::int64_t mean = total / std::ssize(sizes);
        const std::vector<TextArg> args = {arg::path(largest.dir), arg::size(before), arg::size(mean)};
        if (policy.compacts) {
            out.notes.push_back(sentence(CORE_TEXT("core", "%1 holds %2, against a mean of %3. No setting can spread a "
                                                           "compacted topic; check its keys and the log cleaner."),
                                         args));
        } else if (out.sample.keyedRecords * 2 > out.sample.records) {
            out.advice.push_back(
                {"skew", "partitioner.ignore.keys", "true", "producer", "largestPartitionBytes", before, mean,
                 sentence(CORE_TEXT("core", "%1 would hold about %3 instead of %2. This gives up ordering by key; if "
                                            "that matters, choose a key with more distinct values instead."),
                          args)});
        } else {
            out.advice.push_back(
                {"skew", "partitioner.adaptive.partitioning.enable", "false", "producer", "largestPartitionBytes",
                 before, mean,
                 sentence(CORE_TEXT("core", "%1 would hold about %3 instead of %2, provided that producers use the "
                                            "default partitioner of Kafka 3.3 or later and name no partition."),
                          args)});
        }
    }
};

void judgeTopic(TopicAdvice& out, const Settings& settings, const PartitionDir& largest,
                const std::vector<const PartitionStorage*>& partitions)
{
    const Adviser adviser{out, settings, cleanupPolicyOf(largest, settings)};
    out.codecs =
        kSampledCodecs.size() - (out.sample.legacyBatches > 0 || settings.release < Release{2, 1, 0, 0} ? 1 : 0);
    out.bytesPerDay = bytesPerDayOf(largest, *partitions.front());
    adviser.compression();
    adviser.batching();
    adviser.segmentsBySize();
    if (adviser.policy.deletes && out.bytesPerDay) {
        adviser.segmentsByRate(*out.bytesPerDay);
    } else if (adviser.policy.deletes) {
        out.notes.push_back(sentence(CORE_TEXT(
            "core", "The timestamps span less than 10 minutes, too little to size segments by the write rate.")));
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
    const std::size_t sampled = std::min<std::size_t>(partitions.size(), 4);
    std::int64_t sampledBytes = 0;
    for (std::size_t i = 0; i < partitions.size(); ++i) {
        out.logBytes += partitions[i]->use.logBytes;
        sampledBytes = i < sampled ? out.logBytes : sampledBytes;
    }
    for (std::size_t i = sampled; i-- > 0;) {
        const Result<PartitionDir> partition = storage.open(*partitions[i]);
        const auto share = static_cast<std::uint64_t>(
            scaled(static_cast<std::int64_t>(budget), partitions[i]->use.logBytes, sampledBytes));
        if (const Status read =
                partition ? sampleBatches(partition.value(), share, context, out.sample) : partition.error();
            !read) {
            out.error = read.error();
        } else if (i == 0 && out.sample.records > 0) {
            judgeTopic(out, storage.settingsOf(*partitions.front()), partition.value(), partitions);
        }
    }
    if (out.codecs == 0) {
        out.notes.push_back(sentence(CORE_TEXT("core", "No records could be sampled.")));
    }
    return out;
}

} // namespace

std::int64_t TopicAdvice::projected(std::int64_t sampleBytes) const
{
    return scaled(logBytes, sampleBytes, sample.storedBytes);
}

Result<std::vector<TopicAdvice>> adviseTopics(const Storage& storage, const RunContext& context)
{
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
    const auto budget = std::clamp<std::uint64_t>((std::uint64_t{128} << 20) / (topics.size() + 1), 256 << 10, 4 << 20);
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
