#pragma once
// Where the batches of a replica are, and where bytes hold none: what was seen, before anything is explained.
// Whoever reads a log reports each segment to an OffsetTally, which condenses it to a few parts. An undamaged segment
// is one intact part, and each corrupt place adds a corrupt part and a new intact one. make_account.h explains them.

#include <optional>
#include <vector>

#include "core/diagnosis/offsets/offset_set.h"
#include "core/format/batch.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Stands for a time that no batch gives, as Kafka's NO_TIMESTAMP does.
inline constexpr TimestampMs kNoBatchTime = {-1};

/// Offsets without a batch between two batches that are adjacent in their file.
struct InnerGap {
    OffsetSpan offsets = {};
    std::uint64_t pos = 0;   // of the batch behind the gap
    std::uint64_t bytes = 0; // the size of that batch
    TimestampMs timeBefore = kNoBatchTime;
    TimestampMs timeAfter = kNoBatchTime;
};

/// Consecutive bytes of one segment that are all intact, all corrupt or all unread, with the offsets they stand for.
struct SegmentPart {
    enum class Kind : std::uint8_t { Intact, Corrupt, Unread };
    Kind kind = Kind::Intact;
    Offset segment = {}; // its base offset
    OffsetSpan offsets = {};

    // Only of an intact part:
    std::uint64_t pos = 0;
    TimestampMs firstTime = kNoBatchTime;
    TimestampMs lastTime = kNoBatchTime;
    std::int64_t removedFromBatches = 0; // offsets that the cleaner has removed from inside its batches
    std::vector<InnerGap> gaps = {};     // only the first ones
    std::uint64_t gapCount = 0;          // of all gaps, listed or not
    std::int64_t gapOffsets = 0;         // likewise
    bool gapsHoldBytes = false;          // there were too many corrupt places to list, so some count as gaps
};

/// Takes the segments of a log in order. Its size is bounded by their number.
class OffsetTally {
public:
    // A segment that is read is reported by startSegment(), its contents in file order, and endSegment().
    void startSegment(const Segment& segment);
    /// Adds a valid batch. Callers report one that goes back behind its predecessor as corrupt bytes instead. `first`
    /// is its first offset, which is unknown for a compressed message of format 0 or 1 that was not unpacked.
    /// A run of plain batches without a gap can be added at once. `header` is then that of the last batch, with the
    /// base offset of the first, and `first` and `firstTime` are those of the first.
    void addBatch(const BatchHeader& header, std::optional<Offset> first, TimestampMs firstTime);
    /// Adds bytes that hold no valid batch. `claimed` are the offsets that a header among them names.
    void addCorruptBytes(OffsetSpan claimed = {});
    /// Adds bytes that the disk fails to read. They get a corrupt part too, which unreadableFrom() tells apart.
    void addUnreadableBytes();
    void endSegment();
    /// Forgets the batches of the segment that was started last, so that it can be tallied again.
    void dropSegment();

    /// Adds valid batches that were read earlier, instead of the calls above.
    void addIntact(Offset segment, OffsetSpan offsets);
    /// Adds a segment that is not read, or could not be read to its end. Its batches end before `end`.
    void addUnread(const Segment& segment, Offset end);

    /// The parts are in the order of the files.
    const std::vector<SegmentPart>& parts() const { return parts_; }
    /// The offset after the last batch that looks as if the cleaner had touched it.
    Offset cleanerMarksEnd() const { return cleanerMarksEnd_; }
    /// The first offset of each place that the disk fails to read.
    const std::vector<Offset>& unreadableFrom() const { return unreadableFrom_; }
    bool hasTransactions() const { return hasTransactions_; }
    /// Whether the log ends in bytes that hold no valid batch.
    bool endsInCorruption() const { return endsInCorruption_; }

private:
    bool leapsOverNextSegment(Offset from) const;
    void startIntactPart(Offset from, std::uint64_t pos, TimestampMs firstTime, bool followsCorruptBytes);
    void addGap(SegmentPart& part, const BatchHeader& header, OffsetSpan offsets, TimestampMs timeAfter);

    std::vector<SegmentPart> parts_;
    std::vector<Offset> unreadableFrom_;
    std::size_t listedGaps_ = 0;
    Offset cleanerMarksEnd_;
    bool hasTransactions_ = false;
    bool endsInCorruption_ = false;

    // Of the current segment:
    Offset segment_;
    std::optional<Offset> nextBase_;
    Offset reached_;                  // the end of its last part, or else its base offset
    std::optional<Offset> corruptTo_; // there are corrupt bytes since then, which claim the offsets up to here
    std::size_t intactParts_ = 0;
};

} // namespace core
