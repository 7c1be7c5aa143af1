// Each index file gets a DensityState. DensityTally counts those over the partition, and words the result.

#include "core/report/indexes/density_verdict.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>
#include <numeric>

#include "core/base/paragraph.h"
#include "core/broker/fetch/effect_text.h"

namespace core {

namespace {

enum class DensityState : std::uint8_t { Unknown, AsExpected, Sparser, Denser, Faulty };

DensityState densityStateOf(const IndexFileHealth& file, const DensityProfile& density)
{
    if (file.hasProblem()) {
        return DensityState::Faulty;
    }
    if (!density.expectedEntries) {
        return DensityState::Unknown;
    }

    // Each restart counts the interval from zero, and each clean shutdown can add a time entry.
    const std::size_t expected = *density.expectedEntries;
    const std::size_t tolerance = expected / 20 + 2;
    if (density.entries + tolerance < expected) {
        return DensityState::Sparser;
    }
    return density.entries > expected + tolerance ? DensityState::Denser : DensityState::AsExpected;
}

class DensityTally {
public:
    explicit DensityTally(IndexFile file)
        : file_(file)
    {
    }

    void add(const SegmentIndexHealth& segment, const IndexProfile& profile)
    {
        const IndexFileHealth& file = segment.of(file_);
        const DensityProfile& density = profile.of(file_);
        const DensityState state = densityStateOf(file, density);
        ++segments_;
        ++counts_[state];
        isAnyCompared_ = isAnyCompared_ || density.expectedEntries;
        hasEntries_ = hasEntries_ || density.entries > 0;
        hasAppends_ = hasAppends_ || segment.of(IndexFile::OffsetIndex).hasEntriesForAppends();
        hasFaultyGap_ = hasFaultyGap_ || density.hasFaultyGap;
        hasStall_ = hasStall_ || (file_ == IndexFile::TimeIndex && !profile.stalls.empty());
        longestScan_ = std::max(longestScan_, density.longestScan);

        // Wrong entries lead anywhere, so no bound holds for the scans.
        hasWrongEntry_ = hasWrongEntry_ || file.wrong > 0 || segment.of(IndexFile::OffsetIndex).wrong > 0;
        for (const IndexFault& fault : file.faults) {
            const ConsumerEffects* const effects = fault.finding.consumers.get();
            if (harm_.empty() && effects != nullptr && effects->isHarmful()) {
                harm_ = effectSentences(*effects);
            }
        }
    }

    DensityVerdict verdict() const
    {
        if (!isAnyCompared_) {
            return {};
        }
        DensityVerdict verdict{.headline = headline(),
                               .isHealthy = count(DensityState::Faulty) + count(DensityState::Unknown) == 0};
        // After the sentence about a harm, the reason for the density would read as the cause of that harm.
        for (const Text& detail :
             {harm_.empty() ? Text() : harm_.front(), uncompared(), harm_.empty() ? reason() : Text(), scans()}) {
            if (!detail.empty()) {
                verdict.details.push_back(detail);
            }
        }
        return verdict;
    }

private:
    std::int64_t count(DensityState state) const { return counts_.contains(state) ? counts_.at(state) : 0; }

    Text headline() const
    {
        const std::int64_t others = count(DensityState::Faulty) + count(DensityState::Unknown);
        const bool isSparser = count(DensityState::Sparser) > 0;
        const bool differs = isSparser || count(DensityState::Denser) > 0;
        if (others == segments_) {
            return sentence(TR("Not as expected."));
        }
        if (others > 0) {
            return sentence(differs ? TR("Valid in %1 of %2 segments.") : TR("As expected in %1 of %2 segments."),
                            {arg::count(segments_ - others), arg::count(segments_)});
        }
        if (differs) {
            return sentence(isSparser ? TR("Sparser, but valid.") : TR("Denser, but valid."));
        }
        return sentence(TR("As expected."));
    }

    Text uncompared() const
    {
        if (count(DensityState::Unknown) == 0) {
            return {};
        }
        return {{TR_N("%n segments were not compared, because their logs are corrupt or were not read."),
                 "%n segment was not compared, because its log is corrupt or was not read."},
                {},
                count(DensityState::Unknown)};
    }

    Text reason() const
    {
        if (count(DensityState::Sparser) > 0) {
            return wordsOfDensity(hasAppends_ ? DensityReason::EntriesForAppends : DensityReason::LargerInterval)
                .explanation;
        }
        if (count(DensityState::Denser) > 0) {
            return wordsOfDensity(DensityReason::SmallerInterval).explanation;
        }
        if (!hasEntries_ && count(DensityState::AsExpected) == segments_) {
            return sentence(TR("These batches need no entries."));
        }
        return {};
    }

    Text scans() const
    {
        if (hasWrongEntry_ || longestScan_ == 0 || count(DensityState::Unknown) > 0) {
            return {};
        }
        Text bound = sentence(file_ == IndexFile::OffsetIndex ? TR("A fetch scans at most %1.")
                                                              : TR("A lookup scans at most %1."),
                              {arg::size(longestScan_)});
        if (hasFaultyGap_) {
            return sentence(hasStall_ ? TR("Outside large gaps and stalls, %1") : TR("Outside large gaps, %1"),
                            {arg::afterComma(bound)});
        }
        return hasStall_ ? sentence(TR("Outside stalls, %1"), {arg::afterComma(bound)}) : bound;
    }

    IndexFile file_;
    std::int64_t segments_ = 0;
    std::map<DensityState, std::int64_t> counts_;
    std::int64_t longestScan_ = 0;
    std::vector<Text> harm_; // of the first index that misleads consumers
    bool isAnyCompared_ = false;
    bool hasEntries_ = false;
    bool hasAppends_ = false;
    bool hasFaultyGap_ = false;
    bool hasStall_ = false;
    bool hasWrongEntry_ = false;
};

/// To the minute or the second, since the time between two batches blurs it anyway.
TextArg roughDuration(std::int64_t ms)
{
    constexpr std::int64_t kMinuteMs = 60'000;
    const std::int64_t unit = ms >= 10 * kMinuteMs ? kMinuteMs : 1000;
    return arg::duration((std::min(ms, INT64_MAX - unit) + unit / 2) / unit * unit);
}

/// `earlierTime` is the largest timestamp of the segments before.
StallNote noteOfStall(const ProfiledStall& profiled, TimestampMs earlierTime)
{
    constexpr std::int64_t kLeastDropMs = 1000;
    const TimeStall& stall = profiled.stall;
    const TextArg bytes = arg::fileSize(stall.bytes);
    StallNote note{
        .from = stall.peak.lastOffset, .to = stall.end, .bytes = stall.bytes, .length = sentence("%1", {bytes})};
    if (stall.dropMs() < kLeastDropMs) {
        note.cause = sentence(TR("Timestamps stop rising at offset %1."), {note.from});
        note.effect = sentence(TR("A lookup by time can scan %1 there."), {bytes});
        return note;
    }

    // The record is the cause only if it stands out from both sides, and the index would have gone on without it.
    // Otherwise the records after it are the odd ones, as when old data is replayed.
    const TimestampMs before = std::max(profiled.largestBeforeRecord, earlierTime);
    const std::int64_t aheadMs = profiled.recordTime - std::max(before, stall.firstInside);
    if (profiled.record && before.value >= 0 && aheadMs >= stall.dropMs() / 2 && stall.largestInside > before) {
        note.from = *profiled.record;
        note.length = sentence("%1", {roughDuration(stall.largestInside - stall.firstInside)});
        note.cause = sentence(TR("Record %1 is dated %2 ahead."), {note.from, roughDuration(aheadMs)});
        note.effect = sentence(TR("Lookups of %1 to %2 all return this record."),
                               {arg::time((before + 1).value), profiled.recordTime});
    } else {
        note.cause =
            sentence(TR("Timestamps go back by %1 after offset %2."), {roughDuration(stall.dropMs()), note.from});
        note.effect = sentence(TR("Lookups of those times return an earlier offset."));
    }
    return note;
}

std::optional<DensityRemark> remarkOnSegment(const SegmentIndexHealth& segment, const IndexProfile& profile)
{
    const IndexFileHealth& worst = segment.of(segment.worstFile());
    const DensityProfile& offsets = profile.of(IndexFile::OffsetIndex);
    if (!offsets.expectedEntries) {
        return std::nullopt;
    }
    const Text entries =
        sentence(TR("%1 of %2 entries"), {arg::count(static_cast<std::int64_t>(offsets.entries)),
                                          arg::count(static_cast<std::int64_t>(*offsets.expectedEntries))});

    if (worst.worst() != nullptr && !worst.worst()->finding.harmless) {
        const bool lacksEntries = worst.worst()->kind == IndexFault::Kind::Gap;
        return lacksEntries ? std::optional(DensityRemark{worst.headline, entries}) : std::nullopt;
    }
    if (!profile.stalls.empty()) {
        return DensityRemark{sentence(TR("Stalled, but valid")), sentence(TR("A rebuild does not change it."))};
    }
    if (const std::optional<DensityReason> reason = reasonOfDifference(segment, profile, IndexFile::OffsetIndex)) {
        return DensityRemark{wordsOfDensity(*reason).headline,
                             reason == DensityReason::SmallerInterval ? Text() : entries};
    }
    return std::nullopt;
}

std::optional<std::size_t> dueEntriesOfWorstFile(const SegmentIndexHealth& segment, const IndexProfile& profile)
{
    const IndexFile which = segment.worstFile();
    const IndexFileHealth& file = segment.of(which);
    const bool lacksEntries = file.hasProblem() && (file.entries == 0 || file.worst()->isCutOff());
    return lacksEntries && which != IndexFile::TxnIndex ? profile.of(which).expectedEntries : std::nullopt;
}

} // namespace

Text DensityVerdict::paragraph() const
{
    return std::accumulate(details.begin(), details.end(), headline, followedBy);
}

Text StallNote::paragraph() const
{
    return followedBy(cause, effect);
}

Text DensityVerdicts::paragraphOf(IndexFile file) const
{
    const bool hasStall = file == IndexFile::TimeIndex && !stalls.empty();
    return hasStall ? followedBy(of(file).paragraph(), stalls.front().paragraph()) : of(file).paragraph();
}

DensityVerdicts judgeDensity(const IndexHealth& health, const ProfileOfRow& profileOf, TimestampMs earlierTime)
{
    DensityVerdicts verdicts;
    DensityTally offsets(IndexFile::OffsetIndex);
    DensityTally times(IndexFile::TimeIndex);
    const IndexProfile unread;
    for (std::size_t row = 0; row < health.segments.size(); ++row) {
        const SegmentIndexHealth& segment = health.segments[row];
        if (!segment.hasLog) {
            continue;
        }
        const IndexProfile* const found = profileOf(row);
        const IndexProfile& profile = found != nullptr ? *found : unread;
        offsets.add(segment, profile);
        times.add(segment, profile);

        for (const ProfiledStall& stall : profile.stalls) {
            verdicts.stalls.push_back(noteOfStall(stall, earlierTime));
        }
        earlierTime = std::max(earlierTime, profile.lastIndexedTime);
        if (std::optional<DensityRemark> remark = remarkOnSegment(segment, profile)) {
            verdicts.remarks[segment.base] = std::move(*remark);
        } else if (const std::optional<std::size_t> due = dueEntriesOfWorstFile(segment, profile)) {
            verdicts.dueEntries[segment.base] = *due;
        }
    }

    verdicts.files = {offsets.verdict(), times.verdict()};
    std::ranges::stable_sort(verdicts.stalls, std::greater(), &StallNote::bytes);
    return verdicts;
}

std::optional<DensityReason> reasonOfDifference(const SegmentIndexHealth& segment, const IndexProfile& profile,
                                                IndexFile file)
{
    switch (densityStateOf(segment.of(file), profile.of(file))) {
    case DensityState::Denser:
        return DensityReason::SmallerInterval;
    case DensityState::Sparser:
        return segment.of(IndexFile::OffsetIndex).hasEntriesForAppends() ? DensityReason::EntriesForAppends
                                                                         : DensityReason::LargerInterval;
    default:
        return std::nullopt;
    }
}

double entriesPerMib(double entries, double bytes)
{
    constexpr double kBytesInMib = 1 << 20;
    return bytes > 0 ? entries * kBytesInMib / bytes : 0;
}

TextArg densityArg(double entriesPerMib)
{
    if (entriesPerMib >= 10 || entriesPerMib <= 0) {
        return arg::count(std::llround(entriesPerMib));
    }
    return arg::name(fmt::format("{:.{}f}", entriesPerMib, entriesPerMib < 1 ? 2 : 1));
}

Text nameOfIndex(IndexFile file)
{
    return sentence(file == IndexFile::OffsetIndex ? TR("Offset index") : TR("Time index"));
}

Text expectedDensityLegend(std::int64_t interval)
{
    return sentence(TR("expected for these batches and index.interval.bytes %1"), {arg::count(interval)});
}

} // namespace core
