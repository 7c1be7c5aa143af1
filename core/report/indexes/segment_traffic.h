#pragma once
// What the timeline draws inside a segment: its write rate, or after compaction the share of its offsets that is left.

#include "core/storage/segment/partition.h"
#include "core/storage/segment/walked_traffic.h"
#include "core/storage/settings/settings.h"

namespace core {

struct SegmentTraffic {
    enum class Kind : std::uint8_t {
        Unknown,    // too few time entries, or a faulty index and no walk yet
        OutOfOrder, // the timestamps
        Rate,
        Compacted
    };
    Kind kind = Kind::Unknown;
    /// At least two for Rate and Compacted, and otherwise none. Offsets rise strictly, and for Rate the times do too.
    std::vector<TrafficPoint> points = {};
    std::vector<TrafficPause> pauses = {};
};

struct TrafficRequest {
    Offset segment = {};
    Offset end = {};
    std::size_t points = 2; // about as many are taken from the time index
    bool hasFaultyTimeIndex = false;
    bool mayBeCompacted = false;
    bool isChecked = false; // before that, its log is not opened

    friend bool operator==(const TrafficRequest&, const TrafficRequest&) = default;
};

/// One result for each request. Error: Cancelled.
Result<std::vector<SegmentTraffic>> readTraffic(const PartitionDir& partition, const Settings& settings,
                                                std::span<const TrafficRequest> requests, const RunContext& context);

} // namespace core
