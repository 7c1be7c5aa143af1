#pragma once
// Notes on producers that write valid batches and still cause trouble: a new producer ID for every batch, and a long
// run of aborted transactions.

#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/producers/producer_replay.h"

namespace core {

class ProducerHabits {
public:
    ProducerHabits(CheckContext& context, const ProducerReplay& replay)
        : context_(context)
        , replay_(replay)
    {
    }

    /// Takes a data batch that begins no transaction.
    void takeData(const BatchHeader& header)
    {
        if (current_ && header.isTransactional()) {
            undecidedRecords_ += header.count;
        } else if (current_) {
            endRun();
        }
    }
    /// Takes a batch with a producer ID, after the replay has.
    void take(const BatchHeader& header, const ReplayStep& step);
    /// What follows may be visible to consumers, or cannot be read.
    void endRun();
    void endPartition();

private:
    /// Offsets at which a read_committed consumer gets no record.
    struct AbortedRun {
        Offset first = {};
        Offset last = {}; // of its last ABORT marker
        std::int64_t records = 0;
    };

    void reportAbortedRun();
    void reportShortLivedProducers();

    CheckContext& context_;
    const ProducerReplay& replay_;
    std::optional<AbortedRun> current_;
    std::int64_t undecidedRecords_ = 0; // after the end of `current_`, in transactions that are still open
    AbortedRun longest_;
};

} // namespace core
