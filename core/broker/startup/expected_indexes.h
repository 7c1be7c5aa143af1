#pragma once
// The part of a segment's summary (storage/segment/segment_summaries.h) for the density chart: where a rebuild would
// write the entries of the offset index and the time index. It takes about 5 KiB, however large the segment is.

#include <memory>
#include <vector>

#include "core/storage/segment/walk.h"
#include "core/storage/segment/walked_traffic.h"
#include "core/storage/settings/settings.h"

namespace core {

struct ExpectedIndex {
    struct Sample {
        std::uint32_t relativeOffset = 0;
        std::uint32_t position = 0; // of the batch at which the entry is written
        std::uint32_t entries = 0;  // up to and including this one
    };
    /// Some of the entries, among them the last one and those on both sides of each large gap.
    std::vector<Sample> samples = {};
    /// The sum of mixed() over all positions, or over all timestamps. Kafka versions differ in the offsets they store.
    std::uint64_t digest = 0;

    std::size_t entries() const { return samples.empty() ? 0 : samples.back().entries; }
};

/// A part of the log in which the largest timestamp does not rise, so that the time index gets no entries.
struct TimeStall {
    BatchHeader peak = {}; // the batch before it, which has that timestamp
    Offset end = {};
    std::uint64_t bytes = 0;
    TimestampMs largestBefore = {-1}; // in this segment, before the peak
    TimestampMs firstInside = {-1};
    TimestampMs largestInside = {-1};

    /// How far the timestamps fall back after the peak.
    std::int64_t dropMs() const { return firstInside.value < 0 ? 0 : peak.maxTimestamp - firstInside; }
};

struct ExpectedIndexes {
    bool isCorrupt = false;     // a rebuild would stop early, whereas the samples go on behind the damage
    std::uint64_t logBytes = 0; // without an incomplete or preallocated end
    ExpectedIndex offsets = {};
    ExpectedIndex times = {};
    /// The time index gets this further entry when the segment is closed.
    std::optional<TimestampMs> closingTime = {};
    std::vector<TimeStall> stalls = {}; // the longest few, the longest first
    WalkedTraffic traffic = {};         // stands in for a faulty time index
};

/// Follows a walk that has every batch of one segment.
class ExpectedIndexesBuilder {
public:
    static constexpr std::uint64_t kUsualSamples = 128;

    ExpectedIndexesBuilder(const Segment& segment, const Settings& settings, std::uint64_t samples = kUsualSamples);

    void take(const WalkBlock& block);
    /// Does the whole walk, for a log that has no summary. Null if it was stopped.
    std::shared_ptr<const ExpectedIndexes> walk(const FileContent& log, const RunContext& context);
    void finishInto(SegmentSummaries& summaries, const FileContent& log);

private:
    std::shared_ptr<const ExpectedIndexes> finish();
    void takeTimestamp(const BatchHeader& header);
    void addEntries(FilePos position);
    void addEntry(ExpectedIndex& index, Offset offset, std::int64_t key) const;
    void endStall();

    Offset base_;
    std::uint64_t fileBytes_;
    std::uint64_t interval_;
    std::uint64_t bytesPerSample_;
    ExpectedIndexes expected_;
    TrafficFollower traffic_;
    Offset end_;
    std::uint64_t indexedPosition_ = 0;
    TimestampMs indexedTime_ = {-1};
    TimeStall sincePeak_;
    std::uint64_t entriesSincePeak_ = 0; // of the offset index
};

/// Null unless a walk has left it in RunContext::summaries.
std::shared_ptr<const ExpectedIndexes> findExpectedIndexes(const FileContent& log, Offset base,
                                                           const Settings& settings, const RunContext& context);

} // namespace core
