#pragma once
// The segments around one of them as columns, and their files as rows. A file with a problem says what it is.

#include "core/report/evidence/figure.h"
#include "core/report/indexes/index_health.h"

namespace core {

/// A partition can have thousands of segments, so a figure has only the few around its subject.
struct NearbySegments {
    Offset subject = {};
    std::vector<Offset> bases = {}; // also of segments of which only a finding tells
    std::size_t before = 0;         // how many are left out
    std::size_t after = 0;
    std::vector<Finding> problems = {}; // of the segments in `bases`, worst first
    IndexHealth indexes = {};           // likewise
};

/// The segment to whose files the finding refers. Nothing for other files, such as .swap files.
std::optional<Offset> segmentBlamedBy(const Finding& finding);
/// Offsets are missing before the first batch of that segment.
bool isGapBeforeSegment(const Finding& finding);

/// `problems` are those of the partition, worst first.
NearbySegments segmentsAround(Offset subject, const PartitionDir& partition, std::span<const Finding* const> problems);

Figure segmentGridFigure(const NearbySegments& segments, const PartitionDir& partition);

} // namespace core
