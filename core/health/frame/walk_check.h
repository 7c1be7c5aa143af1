#pragma once
// Checks that read the log share one walk: every batch header passes all of them once, whatever their number. A check
// keeps running values and a bounded number of places, never anything per batch.

#include <memory>
#include <span>
#include <vector>

#include "core/health/frame/check_context.h"
#include "core/health/frame/sequence.h"

namespace core {

/// Lives for one run over a partition and hears of one segment after the other.
class WalkCheck {
public:
    virtual ~WalkCheck() = default;
    /// If not, the check may get the merged batches of an outline (segment/segment_outline.h). If so, it must report
    /// on this segment in endSegment() and carry nothing over, so that its findings can stand in for it later.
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

std::unique_ptr<WalkCheck> makeOffsetIndexCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeTimeIndexCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeLogDamageCheck(CheckContext& context, const RunContext& run);
std::unique_ptr<WalkCheck> makeLogHeaderCheck(CheckContext& context, const RunContext& run);
std::unique_ptr<WalkCheck> makeReadingCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeCheckpointCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeModifiedTimeCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeSwapCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeProducersCheck(CheckContext& context, const RunContext& run);
std::unique_ptr<WalkCheck> makeRecordsCheck(CheckContext& context, const RunContext& run);
/// Decodes ahead of that check. The preview of a batch whose records are in order is its number of tombstones.
WalkPreview recordsPreview(const RunContext& run);
/// Runs behind the checks that judge bytes, headers and records.
std::unique_ptr<WalkCheck> makeOffsetLedgerCheck(CheckContext& context, const RunContext& run);
std::unique_ptr<WalkCheck> makeBatchShapeCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeTimestampCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeSegmentSetCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeLeaderEpochCheck(CheckContext& context);

} // namespace core
