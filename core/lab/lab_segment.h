#pragma once
// A segment that is being written: what Kafka's LogSegment keeps in memory, and its rules for the indexes (indexes 4).

#include "core/broker/cleanup/segment_roll.h"
#include "core/lab/lab_files.h"

namespace core {

inline constexpr const char* kSegmentSuffixes[] = {".log", ".index", ".timeindex", ".txnindex"};

/// The batches at the start of `log` that are completely there, whatever their CRC.
std::vector<BatchHeader> framedBatches(Bytes log);

class LabSegment {
public:
    LabSegment() = default;
    LabSegment(std::string dir, Offset base, const Settings& settings, TimestampMs created);

    Offset base() const { return base_; }
    std::uint64_t size() const { return size_; }
    std::string path(const char* suffix) const { return joinPath(dir_, segmentFileName(base_, suffix)); }

    /// Creates the files. The broker opens the offset index on first use, so a segment that retention rolled has none
    /// at first.
    void create(LabFiles& files);
    void openOffsetIndex(LabFiles& files);
    /// Continues existing files. After a clean shutdown, the index sizes in `trusted` give the number of entries.
    void resume(LabFiles& files, const LabFiles* trusted);
    /// Returns the offset index entry, if one was added.
    std::optional<OffsetEntry> append(LabFiles& files, Bytes batch, const BatchHeader& header);
    void addAborted(LabFiles& files, const TxnEntry& entry) const;
    /// Why the log must roll before `next` is appended; nothing if the batch fits.
    std::optional<SegmentRoll> rollBefore(const BatchHeader& next, const Settings& settings, TimestampMs now) const;
    /// Adds the last time index entry and trims all files.
    void close(LabFiles& files);
    /// Returns the new log end offset: a batch that contains `offset` is removed as a whole.
    Offset truncate(LabFiles& files, Offset offset);

private:
    void preallocateIndexes(LabFiles& files) const;
    void loadTimes(const LabFiles& files);
    void noteTime(const BatchHeader& header);
    void indexLargestTime(LabFiles& files);

    std::string dir_;
    Offset base_;
    TimestampMs created_;
    // A changed setting only applies to the next segment.
    std::uint64_t intervalBytes_ = 0;
    std::uint64_t indexBytes_ = 0;
    std::uint64_t preallocatedBytes_ = 0;
    bool indexesLastOffsets_ = true;

    bool lacksOffsetIndex_ = false;
    std::uint64_t size_ = 0;
    std::uint64_t unindexedBytes_ = 0; // appended since the last offset index entry
    std::size_t offsetEntries_ = 0;
    std::size_t timeEntries_ = 0;
    TimestampMs firstTime_ = {-1};            // of the first batch, from which segment.ms counts
    TimestampMs indexedTime_ = {-1};          // of the last time index entry
    TimeEntry largest_ = {.timestamp = {-1}}; // the largest timestamp so far, which the next time index entry gets
};

} // namespace core
