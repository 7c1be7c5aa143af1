#pragma once
// The times in which a partition got records that cannot be seen: its bytes are corrupt there, or its offsets skip.

#include <vector>

#include "core/format/batch.h"
#include "core/records/statistics/segment_times.h"

namespace core {

struct TrafficHole {
    std::size_t partition = 0;
    TimeSpan times = {};    // from the valid batch before it to the one after it
    bool isCorrupt = false; // otherwise the records were removed, as by compaction, or their segment is missing
    Offset from = {};       // its first offset
};

/// Compaction can leave any number of holes, so close neighbours of one kind are joined once there are many.
class JoinedHoles {
public:
    explicit JoinedHoles(std::size_t most)
        : most_(most)
    {
    }

    /// In the order of the log.
    void add(const TrafficHole& hole);
    const std::vector<TrafficHole>& holes() const { return holes_; }

private:
    void append(const TrafficHole& next);

    std::size_t most_;
    std::vector<TrafficHole> holes_;
    std::int64_t joinedWithinMs_ = 0;
};

/// The first and the last valid batch of a segment, and whether damage lies outside them.
struct SegmentEnds {
    std::optional<BatchHeader> first = {};
    std::optional<BatchHeader> last = {};
    bool beginsCorrupt = false;
    bool endsCorrupt = false;
};

/// Takes what a log holds, in its order.
class HoleFinder {
public:
    void takeBatch(const BatchHeader& batch);
    void takeDamage();
    /// For the holes between segments.
    void takeSegment(const SegmentEnds& segment);

    std::vector<TrafficHole> holes() const;
    const SegmentEnds& ends() const { return ends_; }

private:
    static constexpr std::size_t kMostHoles = 64;

    /// What follows a hole can be a page from another place of the log, which only a later batch shows.
    struct LatestHole {
        TrafficHole hole;
        BatchHeader before;
    };
    std::optional<LatestHole> latest_;
    JoinedHoles settled_{kMostHoles};
    SegmentEnds ends_;
};

/// The timestamp of the first record, as far as the header tells it.
std::int64_t firstTimeOf(const BatchHeader& batch);

} // namespace core
