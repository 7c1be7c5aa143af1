#pragma once
// Walks that read a segment only if RunContext::summaries has no outline of it, and then leave one there. Their sinks
// must be able to take merged batches (segment_outline.h).

#include "core/storage/segment/segment_outline.h"

namespace core {

/// Null if there is none.
std::shared_ptr<const SegmentOutline> outlineOf(const FileContent& log, const RunContext& context);

/// As walkLog() from the position `from`.
Result<WalkSummary> walkLogOnce(const FileContent& log, const RunContext& context, const WalkSink& sink,
                                std::uint64_t from = 0, const SegmentOutline::NeedsBatches& needsBatches = {});

/// Each may be empty.
struct OutlineUse {
    /// Asked right before an outline would be replayed. False has the segment read.
    std::function<bool(const Segment&, const FileContent& log, const SegmentOutline&)> suffices = {};
    SegmentOutline::NeedsBatches needsBatches = {};
    WalkPreview preview = {};
};

/// As walkPartition(). An outline that is replayed is exact at the log start offset, at each producer snapshot and at
/// each entry of leader-epoch-checkpoint. It lives until `segmentEnd` returns.
Status walkPartitionOnce(const PartitionDir& partition, std::span<const Segment> segments, const RunContext& context,
                         const SegmentWalkSink& sink, const SegmentEndSink& segmentEnd, const OutlineUse& use = {});

} // namespace core
