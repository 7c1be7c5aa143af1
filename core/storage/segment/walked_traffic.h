#pragma once
// When the records of a segment were written, and how many are left, as a walk of its batches finds it. The size does
// not depend on the number of batches.

#include <vector>

#include "core/format/batch.h"

namespace core {

/// The offsets below `offset` were written by `time`.
struct TrafficPoint {
    Offset offset = {};
    TimestampMs time = {-1};
    std::int64_t records = 0; // below `offset` in this segment; only a walk counts them
};

struct TrafficPause {
    static constexpr std::int64_t kPartOfSegment = 10; // a pause takes more than a tenth of its segment's time

    TrafficPoint before = {};
    TrafficPoint after = {};

    std::int64_t ms() const { return after.time - before.time; }
};

struct WalkedTraffic {
    std::vector<TrafficPoint> points = {}; // from the end of the first batch to that of the last
    std::vector<TrafficPause> pauses = {};
    bool isOutOfOrder = false; // the timestamps do not tell when the records were written
};

class TrafficFollower {
public:
    TrafficFollower(Offset base, std::uint64_t logBytes);

    /// The next batch with a valid checksum.
    void take(const BatchHeader& header);
    WalkedTraffic finish();

private:
    void addPoint();
    void dropShortPauses();
    std::int64_t elapsedMs() const { return reached_.time - firstTime_; }

    WalkedTraffic traffic_;
    std::uint64_t bytesPerPoint_;
    std::uint64_t pointDueAt_ = 0;
    TrafficPoint reached_; // with the largest timestamp so far
    TimestampMs firstTime_ = {-1};
    TimestampMs largestSincePoint_ = {-1};
    std::int64_t deepestFallMs_ = 0;
};

} // namespace core
