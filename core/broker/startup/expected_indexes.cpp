// The rules are those of log recovery (segment_rebuild.h). A batch gets an offset entry if it starts more than
// index.interval.bytes after the last one, and then a time entry too if the largest timestamp has risen since.

#include "core/broker/startup/expected_indexes.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/storage/segment/segment_summaries.h"

namespace core {

namespace {

std::uint64_t indexIntervalOf(const Settings& settings)
{
    return static_cast<std::uint64_t>(std::max(0, settings.indexIntervalBytes));
}

std::uint64_t inputsOfExpectedIndexes(Offset base, std::uint64_t interval)
{
    return hashOf(static_cast<std::uint64_t>(base.value), interval);
}

/// Short stalls are everywhere: a fast producer fills many batches in a millisecond, and producers overtake each other.
bool isNotableStall(const TimeStall& stall, std::uint64_t logBytes)
{
    constexpr std::uint64_t kSlowScanBytes = std::uint64_t{16} << 20;
    constexpr std::int64_t kSecondMs = 1000;
    constexpr std::int64_t kMinuteMs = 60'000;
    const bool isVisible = stall.bytes >= logBytes / 50;
    return stall.bytes >= kSlowScanBytes || stall.dropMs() >= (isVisible ? kSecondMs : kMinuteMs);
}

} // namespace

ExpectedIndexesBuilder::ExpectedIndexesBuilder(const Segment& segment, const Settings& settings, std::uint64_t samples)
    : base_(segment.base)
    , fileBytes_(segment.log.size)
    , interval_(indexIntervalOf(settings))
    , bytesPerSample_(segment.log.size / samples)
    , traffic_(segment.base, segment.log.size)
    , end_(segment.base)
{
    sincePeak_.peak.maxTimestamp = {-1};
}

void ExpectedIndexesBuilder::take(const WalkBlock& block)
{
    const auto isUnwrittenEnd = [](const DamagedRange& range) {
        return range.kind == DamageKind::TornTail || range.kind == DamageKind::ZeroTail;
    };
    expected_.isCorrupt = expected_.isCorrupt || !std::ranges::all_of(block.damage, isUnwrittenEnd);

    for (const WalkedBatch& batch : block.batches) {
        const BatchHeader& header = batch.header;
        if (header.pos.value > INT32_MAX) {
            expected_.isCorrupt = true;
            return;
        }

        // A corrupt batch got its entry when it was written, but its offsets and its time are no longer known.
        const bool isUsable = batch.crcValid() && static_cast<std::uint64_t>(header.lastOffset - base_) <= INT32_MAX;
        expected_.isCorrupt = expected_.isCorrupt || !isUsable || header.lastOffset < end_;
        if (isUsable) {
            takeTimestamp(header);
            traffic_.take(header);
        }
        end_ = isUsable ? header.nextOffset() : end_ + 1;
        if (static_cast<std::uint64_t>(header.pos.value) - indexedPosition_ > interval_) {
            addEntries(header.pos);
        }
        expected_.logBytes = header.end();
    }
}

void ExpectedIndexesBuilder::takeTimestamp(const BatchHeader& header)
{
    const TimestampMs largest = sincePeak_.peak.maxTimestamp;
    if (header.maxTimestamp > largest) {
        endStall();
        sincePeak_ = {.peak = header, .largestBefore = largest};
        entriesSincePeak_ = 0;
        return;
    }
    if (sincePeak_.firstInside.value < 0) {
        sincePeak_.firstInside = header.maxTimestamp;
    }
    sincePeak_.largestInside = std::max(sincePeak_.largestInside, header.maxTimestamp);
}

void ExpectedIndexesBuilder::addEntries(FilePos position)
{
    indexedPosition_ = static_cast<std::uint64_t>(position.value);
    ++entriesSincePeak_;
    addEntry(expected_.offsets, end_ + -1, position.value);
    if (const BatchHeader& peak = sincePeak_.peak; peak.maxTimestamp > indexedTime_) {
        indexedTime_ = peak.maxTimestamp;
        addEntry(expected_.times, peak.lastOffset, indexedTime_.value);
    }
}

void ExpectedIndexesBuilder::addEntry(ExpectedIndex& index, Offset offset, std::int64_t key) const
{
    const ExpectedIndex::Sample entry{.relativeOffset = static_cast<std::uint32_t>(offset - base_),
                                      .position = static_cast<std::uint32_t>(indexedPosition_),
                                      .entries = static_cast<std::uint32_t>(index.entries() + 1)};
    index.digest += mixed(static_cast<std::uint64_t>(key));

    // The last sample moves forward for as long as it stays near the one before it.
    std::vector<ExpectedIndex::Sample>& samples = index.samples;
    const std::uint64_t settled = samples.size() < 2 ? 0 : samples[samples.size() - 2].position;
    if (!samples.empty() && entry.position - settled <= bytesPerSample_) {
        samples.back() = entry;
    } else {
        samples.push_back(entry);
    }
}

void ExpectedIndexesBuilder::endStall()
{
    constexpr std::uint64_t kLeastEntries = 4;
    constexpr std::size_t kMostStalls = 4;
    if (entriesSincePeak_ < kLeastEntries || sincePeak_.peak.maxTimestamp.value < 0) {
        return;
    }

    sincePeak_.end = end_;
    sincePeak_.bytes = expected_.logBytes - sincePeak_.peak.end();
    if (isNotableStall(sincePeak_, fileBytes_)) {
        std::vector<TimeStall>& stalls = expected_.stalls;
        stalls.insert(std::ranges::upper_bound(stalls, sincePeak_.bytes, std::greater(), &TimeStall::bytes),
                      sincePeak_);
        stalls.resize(std::min(stalls.size(), kMostStalls));
    }
}

std::shared_ptr<const ExpectedIndexes> ExpectedIndexesBuilder::walk(const FileContent& log, const RunContext& context)
{
    const auto walked = walkLog(log, {}, context.withoutProgress(), [this](const WalkBlock& block) {
        take(block);
        return true;
    });
    return walked ? finish() : nullptr;
}

std::shared_ptr<const ExpectedIndexes> ExpectedIndexesBuilder::finish()
{
    expected_.traffic = traffic_.finish();
    endStall();
    if (sincePeak_.peak.maxTimestamp > indexedTime_) {
        expected_.closingTime = sincePeak_.peak.maxTimestamp;
    }
    return std::make_shared<const ExpectedIndexes>(expected_); // a copy has no spare capacity
}

void ExpectedIndexesBuilder::finishInto(SegmentSummaries& summaries, const FileContent& log)
{
    const std::shared_ptr<const ExpectedIndexes> expected = finish();
    const std::size_t samples = expected->offsets.samples.size() + expected->times.samples.size();
    const std::size_t bytes = sizeof(ExpectedIndexes) + samples * sizeof(ExpectedIndex::Sample) +
                              expected->stalls.size() * sizeof(TimeStall) +
                              expected->traffic.points.size() * sizeof(TrafficPoint);
    summaries.keep(log, expected, bytes, inputsOfExpectedIndexes(base_, interval_));
}

std::shared_ptr<const ExpectedIndexes> findExpectedIndexes(const FileContent& log, Offset base,
                                                           const Settings& settings, const RunContext& context)
{
    if (context.summaries == nullptr) {
        return nullptr;
    }
    return context.summaries->find<ExpectedIndexes>(log, inputsOfExpectedIndexes(base, indexIntervalOf(settings)));
}

} // namespace core
