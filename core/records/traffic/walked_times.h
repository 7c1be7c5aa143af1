#pragma once
// The part of a segment's summary (storage/segment/segment_summaries.h) for the traffic graph: when its records were
// written, as far as the headers of its batches tell. It takes at most 32 KiB, however large the segment is.

#include <memory>

#include "core/records/query/time_cells.h"
#include "core/records/traffic/holes.h"
#include "core/storage/segment/walk.h"

namespace core {

/// Consecutive batches of a segment, which are decoded or skipped together.
struct TrafficPiece {
    std::size_t partition = 0;
    Offset segment = {};
    std::uint64_t from = 0; // positions in the log
    std::uint64_t to = 0;
    std::optional<TimeSpan> times = {};
    /// A header has the timestamp of the first record and the largest one, but any other record can be older. So only
    /// the end of `times` is sure, until the piece is decoded.
    bool mayHaveOlder = false;
};

struct WalkedTimes {
    std::vector<TimeCell> cells = {};
    std::vector<TrafficPiece> pieces = {};
    std::vector<TrafficHole> holes = {};
    SegmentEnds ends = {};
};

/// Follows a walk that has every batch of one segment.
class WalkedTimesBuilder {
public:
    explicit WalkedTimesBuilder(const Segment& segment);

    void take(const WalkBlock& block);
    /// Also leaves the result in `summaries`, which may be null.
    std::shared_ptr<const WalkedTimes> finish(const FileContent& log, SegmentSummaries* summaries) const;

private:
    void takeBatch(const BatchHeader& batch);
    void takeDamage();

    std::uint64_t pieceBytes_;
    Offset nextOffset_;
    TimeCells cells_;
    std::vector<TrafficPiece> pieces_ = {TrafficPiece()};
    HoleFinder holes_;
};

/// Null unless a walk has left it in RunContext::summaries.
std::shared_ptr<const WalkedTimes> findWalkedTimes(const FileContent& log, const RunContext& context);

} // namespace core
