#pragma once
// Tells which batches of a segment have offsets that go on from one another. Where two neighbours contradict each
// other, the one that goes on directly from the batch before is taken for right. One batch is held back for that.
// Offsets that an index of the segment cannot hold are out of sequence too.

#include <optional>
#include <vector>

#include "core/segment/walk.h"

namespace core {

struct SequencedBatch {
    const WalkedBatch* batch = nullptr;
    /// The offsets go on from the batches before, and those after go on from them; otherwise they prove nothing about
    /// index entries.
    bool inSequence = false;
    std::uint32_t newest = 0; // in a PlainRun: the index of the batch with the largest timestamp up to this one
};

class OffsetSequence {
public:
    /// `ends`: offsets that may follow the last batch of the active segment, as checkpoints tell them.
    void start(const Segment& segment, std::vector<Offset> ends);
    /// `batches` must live until the next call of keep().
    void add(std::span<const WalkedBatch> batches);
    /// Batches in file order whose place is known, since the last call of clearJudged().
    std::span<SequencedBatch> judged() { return {judged_.data(), used_}; }
    void clearJudged() { used_ = 0; }
    /// The batches that were added go away. Nothing may be left in judged().
    void keep();
    /// Hands on what is held back: before a damaged range, and at the end of the segment.
    void flush(bool atEnd);

private:
    void addOther(const WalkedBatch& batch);
    void pass(bool inSequence);
    bool lastOneFits() const;

    std::vector<SequencedBatch> judged_ = std::vector<SequencedBatch>(1); // always has room for the held batch
    std::size_t used_ = 0;
    Offset mostInIndex_ = {0};
    Offset last_ = {-1}; // last offset that is taken for right
    std::optional<Offset> nextBase_;
    std::vector<Offset> ends_;
    const WalkedBatch* held_ = nullptr;
    WalkedBatch kept_; // what is held, when its own place is gone
};

} // namespace core
