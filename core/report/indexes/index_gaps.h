#pragma once
// An index is sparse, so a lookup scans the log from one entry up to the next. A gap here is that part of the log, and
// not a range of missing offsets. A slot is the number of an entry in its index file.

#include <functional>

#include "core/base/run_context.h"
#include "core/report/indexes/index_health.h"

namespace core {

/// One gap, or several neighbours that were joined.
struct IndexSpan {
    std::int64_t from = 0; // offsets
    std::int64_t to = 0;   // exclusive
    std::int64_t bytes = 0;
    std::int64_t largestGap = 0; // bytes
    double entries = 1;          // that end its gaps; see entriesOfLastGap()
    /// The entries that a lookup of these offsets can take. Those that are out of order belong to the gap before.
    std::size_t firstSlot = 0;
    std::size_t endSlot = 0;

    void join(const IndexSpan& next);
};

/// No entry ends the last gap of a segment. It counts as far as it has grown towards the gap before it, so that every
/// healthy segment does not end in a dip or a peak.
double entriesOfLastGap(std::int64_t bytes, double bytesOfGapBefore);

struct IndexGap {
    IndexSpan span = {};
    /// What a lookup may scan. One by time also goes through the offset index, and so can scan more than the gap.
    std::int64_t scanBytes = 0;
    bool isLast = false;
};

/// The offset index and the time index of a segment. One that cannot be read has no entries.
class IndexGaps {
public:
    /// The references must outlive this. `logBytes` is where the batches end.
    IndexGaps(const PartitionDir& partition, const Segment& segment, Offset end, std::uint64_t logBytes);

    const OffsetIndexView& offsetIndex() const { return offsetIndex_; }
    const TimeIndexView& timeIndex() const { return timeIndex_; }

    /// In the order of the log, and with constant memory. Reads the log only where entries are out of order. Ends early
    /// when it is stopped.
    void forEach(IndexFile file, const RunContext& context, const std::function<void(const IndexGap&)>& take) const;

private:
    class OffsetCursor;

    const PartitionDir& partition_;
    const Segment& segment_;
    Offset end_;
    std::int64_t logBytes_;
    OffsetIndexView offsetIndex_;
    TimeIndexView timeIndex_;
};

/// The problem that leaves this span without entries; null if its gaps are legal.
const IndexFault* causeOfGap(const IndexFileHealth& file, const IndexSpan& span, std::int64_t interval);

} // namespace core
