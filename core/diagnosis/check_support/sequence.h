#pragma once
// Tells which batches of a segment have offsets that go on from one another. Where two neighbours contradict each
// other, the one that goes on directly from the batch before is taken for right. One batch is held back for that.
// Offsets that an index of the segment cannot hold are out of sequence too.

#include <optional>
#include <vector>

#include "core/storage/segment/walk.h"

namespace core {

struct SequencedBatch {
    const WalkedBatch* batch = nullptr;
    /// The offsets go on from the batches before, and those after go on from them; otherwise they prove nothing about
    /// index entries.
    bool inSequence = false;
    std::uint32_t newest = 0; // in a PlainRun: the index of the batch with the largest timestamp up to this one
};

/// Nearly all runs of a healthy log: at least eight batches of magic 2 with valid checksums, consecutive offsets, one
/// leader epoch, timestamps, and no sign of compaction or unknown attributes.
struct PlainRun {
    std::span<const SequencedBatch> batches;
    const WalkedBatch* oldest = nullptr; // the first with the smallest and largest maximum timestamp
    const WalkedBatch* newest = nullptr;
    bool anyProducer = false;    // a producer ID, a transactional flag or a control batch
    bool timestampsRise = false; // each batch has a larger maximum timestamp than the one before

    /// The largest timestamp of the run up to and including `batch`.
    TimestampMs largestUpTo(const SequencedBatch& batch) const
    {
        return batches[batch.newest].batch->header.maxTimestamp;
    }
    const WalkedBatch& first() const { return *batches.front().batch; }
    const WalkedBatch& last() const { return *batches.back().batch; }
};

class OffsetSequence {
public:
    /// `ends`: offsets that may follow the last batch of the active segment, as checkpoints tell them.
    void start(const Segment& segment, std::vector<Offset> ends);
    /// Batches must live until the next call of keep().
    void add(const WalkedBatch& batch);
    /// Adds the batches if that yields a plain run, and otherwise does nothing. Nothing may be left in judged().
    std::optional<PlainRun> addPlain(std::span<const WalkedBatch> batches);
    bool holdsBatch() const { return held_ != nullptr; }
    /// Batches in file order whose place is known; the caller empties it.
    std::vector<SequencedBatch>& judged() { return judged_; }
    /// The batches that were added go away. Nothing may be left in judged().
    void keep();
    /// Hands on what is held back: before a damaged range, and at the end of the segment.
    void flush(bool atEnd);

private:
    void pass(bool inSequence);
    bool lastOneFits() const;
    bool mayBeZeroed() const;

    std::vector<SequencedBatch> judged_;
    std::vector<SequencedBatch> plain_;
    Offset mostInIndex_ = {0};
    Offset last_ = {-1}; // last offset that is taken for right
    std::optional<Offset> nextBase_;
    std::vector<Offset> ends_;
    std::uint64_t nextPos_ = 0; // after the last batch with a valid CRC
    const WalkedBatch* held_ = nullptr;
    bool heldFollowsBreak_ = false; // corrupt bytes before it may have held any number of offsets
    WalkedBatch kept_;              // what is held, when its own place is gone
};

} // namespace core
