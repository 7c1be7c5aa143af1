#pragma once
// The time zone in which a reader sees times. The command line always shows UTC, and the window can choose any other.
//
// A sentence keeps its times as numbers, so one result of a check serves every zone: inZone() spells them out.

#include <functional>
#include <string>

#include "core/base/text.h"

namespace core {

struct ShownZone {
    std::string name = "UTC"; // or as in the IANA database: "Asia/Shanghai"
    /// How many milliseconds its clocks are ahead of UTC at a time. Any thread may call it. Null for UTC.
    std::function<std::int64_t(TimestampMs)> aheadMs = {};

    bool isUtc() const { return aheadMs == nullptr; }
    std::int64_t aheadMsAt(TimestampMs time) const { return isUtc() ? 0 : aheadMs(time); }
    friend bool operator==(const ShownZone& a, const ShownZone& b) { return a.name == b.name; }
};

/// "UTC", or "UTC+05:30".
std::string utcOffsetText(std::int64_t aheadMs);

/// What a sentence shows of a time, if it is less than all.
enum class TimePart : char {
    Date = 'd',    // "2026-12-28"
    Minute = 'm',  // "12:13"
    Second = 's',  // "2026-12-28 12:13:05 UTC+08:00"
    ZoneName = 'z' // "Asia/Shanghai"
};

namespace arg {
TextArg timePart(TimePart part, std::int64_t ms = 0);
/// The minute of a time, in a sentence that has named the day of `namedMs`. If the zone makes it another day, that is
/// shown too.
TextArg minuteAfter(std::int64_t ms, std::int64_t namedMs);
} // namespace arg

/// Of arg::time() or arg::timePart().
std::string timeText(const TextArg& time, const ShownZone& zone);

/// The same sentence, with its times as the clocks of `zone` show them.
Text inZone(const Text& text, const ShownZone& zone);

} // namespace core
