// ProfileReader works in three steps:
//   1. It gets what a rebuild would write, from the segment's summary or else from its log.
//   2. It reads the gaps of each index file, and joins neighbours that together cover at most one bucket of offsets.
//   3. It compares the two. Most indexes equal the rebuilt one, which their digest shows. The actual spans then stand
//      for the expected ones too, at any zoom, although the summary has only a few samples.

#include "core/report/indexes/index_profile.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/parallel.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

template <class Entry>
std::uint64_t digestOfIndex(const IndexView<Entry>& index, const auto& keyOf)
{
    std::uint64_t digest = 0;
    for (std::size_t slot = 0, entries = index.entries(); slot < entries; ++slot) {
        digest += mixed(static_cast<std::uint64_t>(keyOf(index.at(slot))));
    }
    return digest;
}

ProfiledStall withItsRecord(const TimeStall& stall, const FileContent& log)
{
    ProfiledStall profiled{.stall = stall, .largestBeforeRecord = stall.largestBefore};
    const TimestampMs halfway = stall.peak.maxTimestamp + -stall.dropMs() / 2;
    BatchDecoder().decode(log.bytes(), stall.peak, [&](const Record& record) {
        if (record.timestamp > halfway) {
            profiled.record = record.offset;
            profiled.recordTime = record.timestamp;
            return false;
        }
        profiled.largestBeforeRecord = std::max(profiled.largestBeforeRecord, record.timestamp);
        return true;
    });
    return profiled;
}

class ProfileReader {
public:
    ProfileReader(const SegmentIndexHealth& health, const Settings& settings, const ProfileRequest& request,
                  const RunContext& context)
        : health_(health)
        , settings_(settings)
        , request_(request)
        , context_(context)
        , profile_{.from = std::max(request.from, health.base).value, .to = std::min(request.to, health.end).value}
        , bucket_(std::max<std::int64_t>(1, (profile_.to - profile_.from) / static_cast<std::int64_t>(request.buckets)))
    {
    }

    IndexProfile read(const PartitionDir& partition, const Segment& segment)
    {
        if (request_.compares) {
            findExpected(partition, segment);
        }

        const bool isComparable = expected_ && !expected_->isCorrupt;
        const std::uint64_t logBytes = isComparable ? expected_->logBytes : segment.log.size;
        const auto hasFinding = [this](IndexFile file) { return !health_.of(file).faults.empty(); };
        profile_.isPlain =
            logBytes == segment.log.size && profile_.stalls.empty() && std::ranges::none_of(kSparseIndexes, hasFinding);

        const IndexGaps gaps(partition, segment, health_.end, logBytes);
        if (!takeEarlierGaps()) {
            readGaps(gaps, IndexFile::OffsetIndex);
            readGaps(gaps, IndexFile::TimeIndex);
        }
        if (const std::size_t entries = profile_.of(IndexFile::TimeIndex).entries; entries > 0) {
            profile_.lastIndexedTime = gaps.timeIndex().at(entries - 1).timestamp;
        }

        if (isComparable) {
            compareOffsetIndex(gaps.offsetIndex());
            compareTimeIndex(gaps.timeIndex(), segment.isActive());
        } else if (expected_ && expected_->logBytes > 0) {
            // The valid batches of a corrupt log still give a line, though no number to judge the index by.
            profile_.of(IndexFile::OffsetIndex).expected = spansOf(expected_->offsets);
            profile_.of(IndexFile::TimeIndex).expected = spansOf(expected_->times);
        }
        return std::move(profile_);
    }

private:
    void findExpected(const PartitionDir& partition, const Segment& segment)
    {
        const Result<FileContent> log = openFile(partition, segment.log.name);
        if (!log) {
            return;
        }
        expected_ = findExpectedIndexes(log.value(), segment.base, settings_, context_);

        // In a small segment, the chart shows single gaps, and the line beside a faulty index must be as fine.
        constexpr std::uint64_t kSmallLog = std::uint64_t{4} << 20;
        constexpr std::uint64_t kFineSamples = 4096;
        const bool wantsDetail = segment.log.size <= kSmallLog && health_.of(health_.worstFile()).hasProblem();
        const bool wantsLog = !expected_ || wantsDetail;
        profile_.lacksLog = wantsLog && segment.log.size > request_.mostLogBytes;
        if (wantsLog && !profile_.lacksLog) {
            expected_ = ExpectedIndexesBuilder(segment, settings_, kFineSamples).walk(log.value(), context_);
            profile_.logBytesRead = segment.log.size;
        }

        if (!expected_ || expected_->isCorrupt) {
            return;
        }
        for (const TimeStall& stall : expected_->stalls) {
            profile_.stalls.push_back(withItsRecord(stall, log.value()));
        }
    }

    bool takeEarlierGaps()
    {
        const std::optional<IndexProfile>& earlier = request_.earlier;
        const bool hasSameOffsets = earlier && earlier->from == profile_.from && earlier->to == profile_.to;
        if (!hasSameOffsets || !earlier->isPlain || !profile_.isPlain) {
            return false;
        }

        profile_.step = earlier->step;
        for (const IndexFile file : kSparseIndexes) {
            const DensityProfile& known = earlier->of(file);
            profile_.of(file) = {.actual = known.actual, .entries = known.entries, .longestScan = known.longestScan};
        }
        return true;
    }

    void append(std::vector<IndexSpan>& spans, const IndexSpan& span)
    {
        if (span.to <= profile_.from || span.from >= profile_.to || span.to <= span.from) {
            return;
        }
        if (!spans.empty() && span.to - spans.back().from <= bucket_) {
            spans.back().join(span);
            profile_.step = bucket_;
        } else {
            spans.push_back(span);
        }
    }

    bool isInStall(const IndexSpan& span) const
    {
        return std::ranges::any_of(profile_.stalls, [&span](const ProfiledStall& each) {
            return span.from < each.stall.end.value && span.to >= each.stall.end.value;
        });
    }

    void readGaps(const IndexGaps& gaps, IndexFile file)
    {
        DensityProfile& density = profile_.of(file);
        const bool isTimeIndex = file == IndexFile::TimeIndex;
        // An entry for a whole append has the position of its first batch and the offset of its last. So a scan from
        // there can reach through the next gap too.
        const bool scansTwoGaps = health_.of(IndexFile::OffsetIndex).hasEntriesForAppends();
        std::int64_t bytesBefore = 0;

        gaps.forEach(file, context_, [&](const IndexGap& gap) {
            append(density.actual, gap.span);
            density.entries = gap.span.endSlot;

            const bool isFaulty =
                !profile_.isPlain && causeOfGap(health_.of(file), gap.span, settings_.indexIntervalBytes) != nullptr;
            if (isFaulty && !isTimeIndex) {
                smallestFaultyGap_ = std::min(smallestFaultyGap_, gap.span.bytes);
            }
            const std::int64_t before = std::exchange(bytesBefore, 0);
            if (isFaulty || (isTimeIndex && gap.scanBytes >= smallestFaultyGap_)) {
                density.hasFaultyGap = true;
            } else if (!isTimeIndex || !isInStall(gap.span)) {
                density.longestScan = std::max(density.longestScan, gap.scanBytes + before);
                bytesBefore = scansTwoGaps ? gap.span.bytes : 0;
            }
        });
    }

    std::vector<IndexSpan> spansOf(const ExpectedIndex& index)
    {
        std::vector<IndexSpan> spans;
        ExpectedIndex::Sample before;
        double averageGap = 0;
        const auto offsetOf = [this](const ExpectedIndex::Sample& at) {
            return (health_.base + at.relativeOffset).value;
        };
        for (const ExpectedIndex::Sample& sample : index.samples) {
            const bool isInPlace = offsetOf(sample) > offsetOf(before) && offsetOf(sample) < health_.end.value;
            if (expected_->isCorrupt && !isInPlace) { // no checksum covers a batch's base offset
                continue;
            }
            const std::int64_t bytes = sample.position - before.position;
            const double entries = sample.entries - before.entries;
            append(spans, {.from = offsetOf(before), .to = offsetOf(sample), .bytes = bytes, .entries = entries});
            averageGap = static_cast<double>(bytes) / entries;
            before = sample;
        }

        const auto rest = static_cast<std::int64_t>(expected_->logBytes - before.position);
        append(spans, {.from = offsetOf(before),
                       .to = health_.end.value,
                       .bytes = rest,
                       .entries = entriesOfLastGap(rest, averageGap)});
        return spans;
    }

    void compareOffsetIndex(const OffsetIndexView& index)
    {
        DensityProfile& density = profile_.of(IndexFile::OffsetIndex);
        const std::uint64_t digest = digestOfIndex(index, [](const OffsetEntry& entry) { return entry.position; });
        density.expectedEntries = expected_->offsets.entries();
        density.isAsRebuilt = digest == expected_->offsets.digest && health_.of(IndexFile::OffsetIndex).wrong == 0;
        if (!density.isAsRebuilt) {
            density.expected = spansOf(expected_->offsets);
        }
    }

    void compareTimeIndex(const TimeIndexView& index, bool isActive)
    {
        DensityProfile& density = profile_.of(IndexFile::TimeIndex);
        const std::optional<TimestampMs> closing = expected_->closingTime;
        const bool isClosed = closing && (!isActive || profile_.lastIndexedTime == *closing);
        const std::uint64_t expectedDigest =
            expected_->times.digest + (isClosed ? mixed(static_cast<std::uint64_t>(closing->value)) : 0);

        const std::uint64_t digest = digestOfIndex(index, [](const TimeEntry& entry) { return entry.timestamp.value; });
        density.expectedEntries = expected_->times.entries() + std::size_t{isClosed};
        density.isAsRebuilt = digest == expectedDigest && health_.of(IndexFile::TimeIndex).wrong == 0;
        if (!density.isAsRebuilt) {
            density.expected = spansOf(expected_->times);
        } else if (health_.of(IndexFile::OffsetIndex).hasProblem()) {
            // The actual entries were placed by a faulty offset index, and the summary knows where they really are.
            density.actual = spansOf(expected_->times);
        }
    }

    const SegmentIndexHealth& health_;
    const Settings& settings_;
    const ProfileRequest& request_;
    const RunContext& context_;
    IndexProfile profile_;
    std::int64_t bucket_; // offsets
    std::shared_ptr<const ExpectedIndexes> expected_;
    std::int64_t smallestFaultyGap_ = INT64_MAX; // of the offset index, through which lookups by time go too
};

} // namespace

void IndexProfile::takeMissingComparison(const IndexProfile& whole)
{
    for (const IndexFile file : kSparseIndexes) {
        if (DensityProfile& own = of(file); !own.expectedEntries) {
            own.expected = whole.of(file).expected;
            own.isAsRebuilt = whole.of(file).isAsRebuilt;
            own.expectedEntries = whole.of(file).expectedEntries;
        }
    }
}

Result<IndexProfile> indexProfile(const PartitionDir& partition, const SegmentIndexHealth& health,
                                  const Settings& settings, const ProfileRequest& request, const RunContext& context)
{
    const Segment* const segment = partition.segment(health.base);
    if (segment == nullptr) {
        return IndexProfile{};
    }
    IndexProfile profile = ProfileReader(health, settings, request, context).read(partition, *segment);
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "reading the index was cancelled"};
    }
    return profile;
}

Result<std::map<Offset, IndexProfile>> indexProfiles(const PartitionDir& partition, const IndexHealth& health,
                                                     const Settings& settings, std::vector<RowProfileRequest> requests,
                                                     std::uint64_t mostLogBytes, const RunContext& context)
{
    const auto read = [&](std::size_t i, std::uint64_t logBytes) {
        requests[i].profile.mostLogBytes = logBytes;
        return indexProfile(partition, health.segments[requests[i].row], settings, requests[i].profile, context);
    };
    const auto readWithoutLog = [&read](std::size_t i) { return read(i, 0); };

    // Logs are read in order, so that the limit hits the same segments with any number of threads.
    std::map<Offset, IndexProfile> profiles;
    const auto complete = [&](std::size_t i, Result<IndexProfile> profile) {
        const SegmentIndexHealth& segment = health.segments[requests[i].row];
        if (profile && profile.value().lacksLog && segment.logBytes <= mostLogBytes) {
            requests[i].profile.earlier = profile.value();
            profile = read(i, mostLogBytes);
        }
        if (!profile) {
            return false;
        }
        mostLogBytes -= profile.value().logBytesRead;
        profiles[segment.base] = std::move(profile).value();
        return true;
    };

    const Status done = parallelOrdered<Result<IndexProfile>>(requests.size(), context, readWithoutLog, complete);
    if (!done || context.stopRequested()) {
        return Error{Errc::Cancelled, "reading the index was cancelled"};
    }
    return profiles;
}

} // namespace core
