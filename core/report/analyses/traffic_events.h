#pragma once
// What else a case shows on the axis of time of some partitions: the starts, stops, crashes and truncations in the
// server logs, new leader epochs, and the jumps of groups. An event is evidence, and comes with no verdict.

#include "core/case/case.h"
#include "core/records/query/record_list.h"

namespace core {

struct TrafficEvent {
    /// Of several at one place, the first in this order names their mark.
    enum class Kind : std::uint8_t { Crash, Failure, Stop, Truncation, Start, GroupJump, Epoch };

    Kind kind = Kind::Start;
    std::int64_t time = 0;
    Text title = {};    // "Broker 1 crashed"
    Text evidence = {}; // sentences with the line of the log, or with the offsets
    /// A crash leaves no line. It came between `time`, which is that of the last line, and the next start.
    std::optional<std::int64_t> latestTime = {};
    std::int64_t logAheadMs = 0; // how far the times of its server log are ahead of UTC
    bool isZoneAssumed = false;  // its server log does not show its time zone, and is taken to be in UTC

    struct Record {
        std::size_t partition = 0; // in the list
        Offset offset = {};
    };
    std::optional<Record> record = {}; // with which the epoch begins, or at which the group goes on
};

/// The earliest first. `subject` is null for a partition without a case around it, which has only its epochs. The only
/// error is Cancelled.
Result<std::vector<TrafficEvent>> trafficEvents(const Case* subject, const RecordList& list, const RunContext& context);

} // namespace core
