// answerSize() reads the partition once into a SizeProfile, and words the headline and the details from it. It then
// compresses a sample of batches (advisePartition()) to estimate the measures, which are the changes that would make
// the partition smaller. Last, it forecasts what retention deletes.
//
// The profile has the bytes by part (keys, values, headers, overhead) and by size class. Class n holds the records of
// 2^(n-1) to 2^n - 1 bytes, and a tally is a number of records with their bytes. `profile.large` is set if a few
// records are much larger than the others and hold a good part of the bytes.

#include "core/size/size_answer.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/insight/compaction.h"
#include "core/insight/retention.h"

namespace core {

namespace {

constexpr std::size_t kMostSizeRanges = 5;
constexpr std::uint64_t kCodecSampleBytes = std::uint64_t{4} << 20;

double shareOfBytes(std::uint64_t part, std::uint64_t whole)
{
    return whole == 0 ? 0 : static_cast<double>(part) / static_cast<double>(whole);
}

/// "a fifth of the bytes" where that is near enough, and otherwise a percentage.
TextArg bytesPhrase(double share)
{
    struct Fraction {
        double share;
        const char* words;
    };
    constexpr double kNearEnough = 0.015;
    constexpr auto kFractions = std::to_array<Fraction>({
        {1.0 / 5, CORE_TEXT("core", "a fifth of the bytes")},
        {1.0 / 4, CORE_TEXT("core", "a quarter of the bytes")},
        {1.0 / 3, CORE_TEXT("core", "a third of the bytes")},
        {1.0 / 2, CORE_TEXT("core", "half of the bytes")},
    });
    for (const Fraction& fraction : kFractions) {
        if (std::abs(share - fraction.share) <= kNearEnough) {
            return arg::text(sentence(fraction.words));
        }
    }
    return arg::text(sentence(CORE_TEXT("core", "%1 % of the bytes"), {arg::number(std::llround(100 * share))}));
}

/// The first half of the headline.
Text compressionClause(const SizeProfile& profile)
{
    constexpr double kNearlyAll = 0.9;
    if (!profile.isCompressed()) {
        return sentence(CORE_TEXT("core", "Nothing is compressed"));
    }
    const double share = shareOfBytes(profile.compressedBatchBytes, profile.dataBatchBytes);
    if (share < kNearlyAll) {
        return sentence(CORE_TEXT("core", "Only some batches are compressed"));
    }
    return sentence(CORE_TEXT("core", "The batches are compressed with %1"),
                    {arg::name(std::string(codecName(profile.mainCodec)))});
}

/// The second half of the headline: the first of the usual causes that applies, or else the largest part.
Text causeClause(const SizeProfile& profile)
{
    constexpr double kDominantKeyShare = 0.2;
    constexpr std::uint64_t kManyKeys = 20; // among fewer, a large share is to be expected
    const RecordTally all = profile.records.sum();

    constexpr double kDominantSchemaShare = 0.4;
    const double schemaShare = shareOfBytes(profile.connectSchemaBytes(), profile.parts.total());
    if (schemaShare >= kDominantSchemaShare && !profile.isCompressed()) {
        return sentence(CORE_TEXT("core", "the schema that Kafka Connect repeats in every record takes %1"),
                        {bytesPhrase(schemaShare)});
    }
    if (profile.large) {
        return {{CORE_TEXT_N("core", "%n records hold %1"), "%n record holds %1"},
                {bytesPhrase(shareOfBytes(profile.large->tally.bytes, all.bytes))},
                static_cast<std::int64_t>(profile.large->tally.records)};
    }
    const double keyShare = profile.topKeys.empty() ? 0 : shareOfBytes(profile.topKeys.front().bytes, all.bytes);
    if (keyShare >= kDominantKeyShare && profile.distinctKeys >= kManyKeys) {
        return sentence(CORE_TEXT("core", "one key holds %1"), {bytesPhrase(keyShare)});
    }

    struct Part {
        std::uint64_t bytes;
        const char* clause;
    };
    const SizeParts& parts = profile.parts;
    const std::array<Part, 4> candidates = {{
        {parts.values, CORE_TEXT("core", "values take %1")},
        {parts.keys, CORE_TEXT("core", "keys take %1")},
        {parts.headers, CORE_TEXT("core", "headers take %1")},
        {parts.overhead, CORE_TEXT("core", "batch overhead takes %1")},
    }};
    const Part& largest = *std::ranges::max_element(candidates, {}, &Part::bytes);
    return sentence(largest.clause, {bytesPhrase(shareOfBytes(largest.bytes, parts.total()))});
}

Text sizeHeadline(const SizeProfile& profile)
{
    if (profile.records.sum().records > 0) {
        return sentence(CORE_TEXT("core", "%1, and %2."),
                        {arg::text(compressionClause(profile)), arg::text(causeClause(profile))});
    }
    return sentence(profile.parts.unreadable > 0 ? CORE_TEXT("core", "No record could be read.")
                                                 : CORE_TEXT("core", "This partition has no data records."));
}

std::vector<Text> sizeDetails(const SizeProfile& profile)
{
    std::vector<Text> details;
    const RecordTally all = profile.records.sum();
    if (profile.large) {
        const LargeRecords& large = *profile.large;
        details.push_back(sentence(
            large.tally.records == 1 ? CORE_TEXT("core", "The large record takes %1, and the others %2 on average.")
                                     : CORE_TEXT("core", "The large records take %1 on average, and the others %2."),
            {arg::fileSize(large.tally.averageBytes()), arg::fileSize(large.others.averageBytes())}));
    } else if (all.records > 0) {
        const auto perBatch = static_cast<std::int64_t>((all.records + profile.dataBatches / 2) / profile.dataBatches);
        details.push_back({{CORE_TEXT_N("core", "On average, a record takes %1 and a batch has %n records."),
                            "On average, a record takes %1 and a batch has %n record."},
                           {arg::fileSize(all.averageBytes())},
                           perBatch});
    }
    if (profile.parts.unreadable > 0) {
        details.push_back(sentence(CORE_TEXT("core", "The figures leave out %1 that could not be read."),
                                   {arg::fileSize(profile.parts.unreadable)}));
    }
    return details;
}

std::vector<SizeRange> sizeRangesOf(const SizeProfile& profile)
{
    // One row for each class with records, and one for each run of empty classes between them.
    std::vector<SizeRange> ranges;
    for (std::size_t sizeClass = 0; sizeClass < kSizeClasses; ++sizeClass) {
        const RecordTally& tally = profile.records.tallies[sizeClass];
        if (tally.records > 0 || (!ranges.empty() && ranges.back().tally.records > 0)) {
            ranges.push_back({sizeClass, sizeClass + 1, tally});
        } else if (!ranges.empty()) {
            ranges.back().toClass = sizeClass + 1;
        }
    }
    if (!ranges.empty() && ranges.back().tally.records == 0) {
        ranges.pop_back();
    }

    // The neighbours with the fewest bytes are merged, but never the large records with the others.
    while (ranges.size() > kMostSizeRanges) {
        std::size_t lightest = 0;
        std::uint64_t lightestBytes = UINT64_MAX;
        for (std::size_t i = 0; i + 1 < ranges.size(); ++i) {
            const std::uint64_t bytes = ranges[i].tally.bytes + ranges[i + 1].tally.bytes;
            const bool bordersLarge = profile.large && ranges[i + 1].fromClass == profile.large->fromClass;
            if (!bordersLarge && bytes < lightestBytes) {
                lightest = i;
                lightestBytes = bytes;
            }
        }
        ranges[lightest].toClass = ranges[lightest + 1].toClass;
        ranges[lightest].tally.add(ranges[lightest + 1].tally);
        ranges.erase(ranges.begin() + static_cast<std::ptrdiff_t>(lightest) + 1);
    }
    return ranges;
}

Text retentionLimitSentence(const RetentionForecast& forecast)
{
    if (!forecast.policy.deletes) {
        return sentence(CORE_TEXT("core", "Compaction keeps the latest record of each key."));
    }
    // A negative limit is no limit.
    if (forecast.limitMs < 0) {
        return forecast.limitBytes < 0 ? sentence(CORE_TEXT("core", "Retention is unlimited."))
                                       : sentence(CORE_TEXT("core", "Retention keeps %1 of this partition."),
                                                  {arg::size(forecast.limitBytes)});
    }
    return sentence(forecast.isLimitAssumed ? CORE_TEXT("core", "Records are retained for %1 (assumed).")
                                            : CORE_TEXT("core", "Records are retained for %1."),
                    {arg::duration(forecast.limitMs)});
}

std::vector<Text> retentionSentences(const RetentionForecast& forecast)
{
    std::vector<Text> sentences = {retentionLimitSentence(forecast)};
    if (forecast.policy.deletes && forecast.limitMs >= 0 && forecast.limitBytes >= 0) {
        sentences.push_back(sentence(CORE_TEXT("core", "They are deleted sooner if the partition exceeds %1."),
                                     {arg::size(forecast.limitBytes)}));
    }
    // `goingBytes` are past the limit already. `goesAt` is the time at which a segment expires, if there is one.
    if (forecast.goingBytes > 0) {
        sentences.push_back(
            sentence(CORE_TEXT("core", "The next retention check deletes %1."), {arg::fileSize(forecast.goingBytes)}));
    } else if (!forecast.segments.empty() && forecast.segments.front().goesAt) {
        const SegmentFate& oldest = forecast.segments.front();
        const TextArg size = arg::fileSize(oldest.bytes);
        sentences.push_back(
            forecast.isLimitAssumed
                ? sentence(CORE_TEXT("core", "The oldest %1 expires %2."),
                           {size, arg::text(assumedExpiryText(*oldest.goesAt - forecast.now))})
                : sentence(CORE_TEXT("core", "The oldest %1 expires at %2."), {size, arg::time(oldest.goesAt->value)}));
    }
    return sentences;
}

} // namespace

Result<SizeAnswer> answerSize(const PartitionDir& partition, const Settings& settings, std::optional<TimestampMs> now,
                              const RunContext& context)
{
    Result<SizeProfile> profile = readSizeProfile(partition, context);
    if (!profile) {
        return profile.error();
    }
    SizeAnswer answer{.profile = std::move(profile).value()};
    answer.headline = sizeHeadline(answer.profile);
    answer.details = sizeDetails(answer.profile);
    answer.sizeRanges = sizeRangesOf(answer.profile);

    const RunContext silent = context.withoutProgress();
    const TopicAdvice advice = advisePartition(partition, settings, kCodecSampleBytes, silent);
    // On a topic that is not compacted, the older records of a key are data that someone needs.
    std::optional<CompactionForecast> compaction;
    if (cleanupPolicyOf(partition, settings).compacts && !partition.segments.empty()) {
        const CompactionOptions options{.now = now.value_or(latestFileTime(partition))};
        if (Result<CompactionForecast> forecast = compactionForecast(partition, settings, options, silent)) {
            compaction = std::move(forecast).value();
        }
    }
    answer.measures = sizeMeasures(answer.profile, advice, compaction ? &*compaction : nullptr);

    if (!partition.segments.empty()) {
        // The log has been read, so the forecast need not scan the active segment again.
        if (const Result<RetentionForecast> forecast =
                retentionForecast(partition, settings, now, silent, nullptr, &answer.profile.activeSegmentEnd)) {
            answer.retention = retentionSentences(forecast.value());
        }
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "stopped"};
    }
    return answer;
}

} // namespace core
