#pragma once
// Where the batches of a replica are, and where bytes hold none: what was seen, before anything is explained.

#include <optional>
#include <vector>

#include "core/format/batch.h"
#include "core/offsets/offset_set.h"
#include "core/segment/partition.h"

namespace core {

/// Offsets without a batch between two that are adjacent in their file.
struct InnerGap {
    OffsetSpan offsets = {};
    std::uint64_t pos = 0; // of the batch behind it
    std::uint64_t bytes = 0;
    TimestampMs before = {-1};
    TimestampMs after = {-1};
};

/// A part of one segment.
struct Stretch {
    enum class Kind : std::uint8_t { Intact, Corrupt, Unread };
    Kind kind = Kind::Intact;
    Offset segment = {};
    OffsetSpan offsets = {};
    std::uint64_t pos = 0;
    TimestampMs firstTime = {-1};
    TimestampMs lastTime = {-1};
    std::int64_t thinned = 0;        // offsets that the cleaner has removed from its batches
    std::vector<InnerGap> gaps = {}; // the first ones
    std::uint64_t gapCount = 0;
    std::int64_t gapOffsets = 0;
    bool gapsHoldBytes = false; // there were too many corrupt places to list, so some count as gaps
};

/// Hears of the segments in order. Its size is bounded by their number.
class OffsetTally {
public:
    void startSegment(const Segment& segment);
    /// A valid batch, or a run of them without a gap. `first` is unknown for a compressed message that was not read.
    void addBatch(const BatchHeader& header, std::optional<Offset> first, TimestampMs firstTime);
    /// `claimed` are the offsets that a header among these bytes names.
    void addCorruptBytes(OffsetSpan claimed = {});
    void endSegment();
    /// Forgets the batches of the segment that was started last, so that it can be tallied again.
    void dropSegment();
    /// Instead of the above: valid batches of a segment that were read before.
    void addIntact(Offset segment, OffsetSpan offsets);
    /// Instead of the above, or of their rest after a read error. Its batches end before `end`.
    void addUnread(const Segment& segment, Offset end);

    const std::vector<Stretch>& stretches() const { return stretches_; }
    /// After the last batch that looks as if the cleaner had touched it.
    Offset marksEnd() const { return marksEnd_; }
    bool hasTransactions() const { return hasTransactions_; }
    /// The log ends in bytes that hold no valid batch.
    bool endsInCorruption() const { return endsInCorruption_; }

private:
    Stretch* intactStretch();
    void addGap(Stretch& stretch, const BatchHeader& header, OffsetSpan offsets, TimestampMs after);

    std::vector<Stretch> stretches_;
    Offset segment_;
    std::optional<Offset> nextBase_;
    Offset reached_;                  // the end of the last stretch of this segment, or else its base offset
    std::optional<Offset> corruptTo_; // there are corrupt bytes since then, which claim the offsets up to here
    std::size_t inSegment_ = 0;       // stretches
    std::size_t listedGaps_ = 0;
    Offset marksEnd_;
    bool hasTransactions_ = false;
    bool endsInCorruption_ = false;
};

} // namespace core
