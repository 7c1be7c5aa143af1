#pragma once
// Which batches a read_committed consumer receives: those from the log start offset up to the last stable offset that
// are neither markers nor aborted. It also ends where the files cannot tell what such a consumer would get.

#include "core/storage/segment/txn_outcomes.h"
#include "core/storage/segment/walk.h"

namespace core {

class CommittedReader {
public:
    /// Reads the segments before the one that holds `from`, since a transaction that is open there blocks the rest.
    CommittedReader(const PartitionDir& partition, const TxnOutcomes& outcomes, std::optional<Offset> from,
                    const RunContext& context);

    /// Records before it are not delivered, even if their batch is.
    Offset start() const { return start_; }

    // To be called for each batch and each corrupt range of the remaining segments, in log order.
    bool delivers(const WalkedBatch& batch, TxnOutcome outcome);
    void pass(const Segment& segment, const DamagedRange& range);

    bool ended() const { return !end_.empty(); }
    /// Why the consumer gets less than the log holds, or may get less than was delivered.
    std::vector<Text> notes() const;
    /// Where the indexes give a real consumer something else than was delivered. Reads those batch headers again.
    std::vector<Text> differences(const RunContext& context) const;

private:
    void findEarlierOpen(const TxnOutcomes& outcomes, const RunContext& context);
    void endAtOpen(std::int64_t producerId, Offset first);
    void endAtCorrupt(Offset offset);

    const PartitionDir& partition_;
    Offset start_;
    Offset last_ = {-1};   // of the delivered batches
    Offset passedTo_ = {}; // the end of the batches that were delivered or left out
    std::int64_t passedBatches_ = 0;
    Text end_; // why the consumer stops; empty until it does
};

} // namespace core
