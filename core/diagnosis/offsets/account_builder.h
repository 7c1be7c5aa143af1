#pragma once
// Collects the ranges of an account from offset 0 upwards, and keeps them in order, without overlaps, and few.

#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/offsets/offset_tally.h"

namespace core {

class AccountBuilder {
public:
    /// `uploaded` are the offsets that tiered storage is known to have.
    explicit AccountBuilder(OffsetSpan uploaded)
        : uploaded_(uploaded)
    {
    }

    /// The first offset that has no state yet.
    Offset end() const { return account_.end(); }

    /// Gives the state of `range` to the offsets from end() to the end of `range`, wherever `range` begins. Nothing
    /// happens if they all have a state already.
    void append(AccountRange range);

    /// The same for offsets without a batch, which are dated by their neighbours: the batch of setLastBatchTime(), and
    /// the next one.
    void appendGap(AccountRange range, TimestampMs nextBatchTime);
    void setLastBatchTime(TimestampMs time) { lastBatchTime_ = time; }

    Account take() && { return std::move(account_); }

private:
    bool endsWith(OffsetState state) const;
    bool canExtendLastRange(const AccountRange& range) const;

    OffsetSpan uploaded_;
    TimestampMs lastBatchTime_ = kNoBatchTime;
    Account account_;
};

} // namespace core
