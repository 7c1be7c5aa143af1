#pragma once
// The step of a survey that tells overlapping segments from wrong batch headers and wrong file names.

#include "core/diagnosis/replica_survey/survey_runs.h"

namespace core {

/// Returns the segments that are each in order by themselves, but cover the same offsets. `replica` has its runs, and
/// `misplaced` are the sorted positions of its rejected batches. A log without a sign of an overlap is not read again.
std::optional<SegmentOverlap> findSegmentOverlap(const ReplicaFiles& replica, const ReplicaFacts& facts,
                                                 std::span<const SegmentPosition> misplaced, const RunContext& context);

} // namespace core
