// answerSize() reads the partition once into a SizeProfile, and looks in it for a cause of the size. It then compresses
// a sample of batches (advisePartition()) to estimate the measures, which are the changes that would make the partition
// smaller.
//
// The profile has the bytes by part (keys, values, headers, overhead) and by size class. Class n holds the records of
// 2^(n-1) to 2^n - 1 bytes, and a tally is a number of records with their bytes. `profile.large` is set if a few
// records are much larger than the others and hold a good part of the bytes.

#include "core/remedy/size/size_answer.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/broker/cleanup/compaction.h"
#include "core/broker/cleanup/retention.h"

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
        {1.0 / 5, TR("a fifth of the bytes")},
        {1.0 / 4, TR("a quarter of the bytes")},
        {1.0 / 3, TR("a third of the bytes")},
        {1.0 / 2, TR("half of the bytes")},
    });
    for (const Fraction& fraction : kFractions) {
        if (std::abs(share - fraction.share) <= kNearEnough) {
            return arg::text(sentence(fraction.words));
        }
    }
    return arg::text(sentence(TR("%1 % of the bytes"), {arg::number(std::llround(100 * share))}));
}

/// The first of the usual causes that applies. Values are expected to be the largest part.
Text causeClause(const SizeProfile& profile)
{
    constexpr double kDominantKeyShare = 0.2;
    constexpr std::uint64_t kManyKeys = 20; // among fewer, a large share is to be expected
    const RecordTally all = profile.records.sum();

    constexpr double kDominantSchemaShare = 0.4;
    const double schemaShare =
        shareOfBytes(profile.connectSchemaBytes(), profile.parts.total() - profile.parts.indexes);
    if (schemaShare >= kDominantSchemaShare && !profile.isCompressed()) {
        return sentence(TR("the schema that Kafka Connect repeats in every record takes %1"),
                        {bytesPhrase(schemaShare)});
    }
    if (profile.large) {
        return {{TR_N("%n records hold %1"), "%n record holds %1"},
                {bytesPhrase(shareOfBytes(profile.large->tally.bytes, all.bytes))},
                static_cast<std::int64_t>(profile.large->tally.records)};
    }
    const double keyShare = profile.topKeys.empty() ? 0 : shareOfBytes(profile.topKeys.front().bytes, all.bytes);
    if (keyShare >= kDominantKeyShare && profile.distinctKeys >= kManyKeys) {
        return sentence(TR("one key holds %1"), {bytesPhrase(keyShare)});
    }

    struct Part {
        std::uint64_t bytes;
        const char* clause;
    };
    const SizeParts& parts = profile.parts;
    const std::array<Part, 3> candidates = {{
        {parts.keys, TR("keys take %1")},
        {parts.headers, TR("headers take %1")},
        {parts.overhead, TR("batch overhead takes %1")},
    }};
    const Part& largest = *std::ranges::max_element(candidates, {}, &Part::bytes);
    if (largest.bytes <= parts.values) {
        return {};
    }
    return sentence(largest.clause, {bytesPhrase(shareOfBytes(largest.bytes, parts.total() - parts.indexes))});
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

} // namespace

Result<SizeAnswer> answerSize(const PartitionDir& partition, const Settings& settings, std::optional<TimestampMs> now,
                              const RunContext& context)
{
    const TimestampMs date = now.value_or(latestFileTime(partition));
    const CleanupPolicy policy = cleanupPolicyOf(partition, settings);
    const bool expires = policy.deletes && policy.retentionMs >= 0 && policy.retentionMs < date.value;
    const TimestampMs expiredBefore{expires ? date.value - policy.retentionMs : 0};

    ASSIGN_OR_RETURN(SizeProfile profile, readSizeProfile(partition, expiredBefore, context));
    SizeAnswer answer{.profile = std::move(profile)};
    answer.cause = answer.profile.records.sum().records > 0 ? causeClause(answer.profile) : Text{};
    answer.sizeRanges = sizeRangesOf(answer.profile);

    const RunContext silent = context.withoutProgress();
    const TopicAdvice advice = advisePartition(partition, settings, kCodecSampleBytes, silent);
    // On a topic that is not compacted, the older records of a key are data that someone needs.
    if (policy.compacts && !partition.segments.empty()) {
        if (Result<CompactionForecast> forecast = compactionForecast(partition, settings, {.now = date}, silent)) {
            answer.compaction = std::make_shared<const CompactionForecast>(std::move(forecast).value());
        }
    }
    answer.measures = sizeMeasures(answer.profile, advice, answer.compaction.get());

    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "stopped"};
    }
    return answer;
}

} // namespace core
