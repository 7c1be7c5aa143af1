#pragma once
// The part of a segment's summary (storage/segment/segment_summaries.h) for the checks that need every batch: those of
// the two indexes and of the records. What they have reported stands in for them while the log, the bytes of its
// indexes and the settings are the same, and while the context still gives the same answers to what they asked.

#include <map>
#include <memory>
#include <typeindex>

#include "core/diagnosis/check_support/walk_check.h"

namespace core {

/// For one walk of one segment.
class SegmentFindings {
public:
    /// The walk must not have begun this segment yet.
    SegmentFindings(CheckContext& context, const Segment& segment, FileContent log, SegmentSummaries& summaries);

    /// Whether an earlier walk has the findings of all those `checks` that need every batch.
    bool cover(std::span<const std::unique_ptr<WalkCheck>> checks) const;
    /// Has the effect of the check's earlier run. Only if cover() was true.
    void replay(const WalkCheck& check);

    /// Calls the check's endSegment().
    void record(WalkCheck& check, const WalkSummary& summary);
    void keepRecorded();

private:
    using ByCheck = std::map<std::type_index, SegmentRecording>;

    CheckContext& context_;
    const Segment& segment_;
    FileContent log_;
    SegmentSummaries& summaries_;
    std::optional<std::uint64_t> inputs_; // nothing if an index cannot be read
    std::shared_ptr<const ByCheck> earlier_;
    ByCheck recorded_;
};

} // namespace core
