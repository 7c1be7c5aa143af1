#pragma once
// Checks that read the log share one walk: every batch header passes all of them once, whatever their number. A check
// keeps running values and a bounded number of places, never anything per batch.

#include <memory>
#include <span>
#include <vector>

#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/check_support/sequence.h"

namespace core {

/// Lives for one run over a partition and hears of one segment after the other.
class WalkCheck {
public:
    virtual ~WalkCheck() = default;
    /// If not, the check may get the merged batches of an outline (storage/segment/segment_outline.h). If so, it must
    /// report on this segment in endSegment() and carry nothing over, so that its findings can stand in for it later.
    virtual bool needsEveryBatch(const Segment&) const { return false; }
    virtual void startSegment(const Segment&) {}
    /// Batches and ranges interleave by position. Each check gets a whole run of batches before the next check does.
    virtual void run(std::span<const SequencedBatch>) {}
    /// Must have the effect of run(). Overriding it lets a check skip the batches that cannot matter to it.
    virtual void plainRun(const PlainRun& plain) { run(plain.batches); }
    virtual void damage(const DamagedRange&) {}
    virtual void endSegment(const WalkSummary&) {}
    virtual void unreadable(const Segment&) {} // instead of endSegment()
    virtual void endPartition() {}
};

/// A check that looks at one batch after the other: Check has batch(const WalkedBatch&, bool inSequence).
template <typename Check>
class BatchCheck : public WalkCheck {
public:
    void run(std::span<const SequencedBatch> batches) final
    {
        for (const SequencedBatch& each : batches) {
            static_cast<Check&>(*this).batch(*each.batch, each.inSequence);
        }
    }
};

} // namespace core
