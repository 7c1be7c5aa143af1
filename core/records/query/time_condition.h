#pragma once
// A time as rows show it, in a filter or in the Go field: 2026-12-28 14:32, 14:32:05, 14:30..14:35, 14:32 UTC.
// It stands for all the time that reads so, and a minute is that whole minute. Without a date it holds on every day.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/id.h"
#include "core/base/shown_zone.h"
#include "core/base/text.h"

namespace core {

/// It compares the reading of a clock in its zone, so an hour that repeats when daylight saving time ends matches
/// twice, just as rows show it twice.
struct TimeCondition {
    /// Milliseconds on that clock since 1970, or for `everyDay` since midnight. Both ends count. A range over midnight
    /// has `from` above `to`.
    std::int64_t from = 0;
    std::int64_t to = 0;
    bool everyDay = false;
    std::optional<std::int64_t> zoneOffsetMs = 0; // ahead of UTC, if it was typed; nothing: as in `zone`
    ShownZone zone = {};

    std::int64_t zoneOffsetAt(TimestampMs time) const { return zoneOffsetMs ? *zoneOffsetMs : zone.aheadMsAt(time); }
    /// False for a record without a timestamp.
    bool holdsAt(TimestampMs time) const;
    /// When it begins; for `everyDay`, on the day of `time`. This is where the Go field goes.
    TimestampMs startOnDayOf(TimestampMs time) const;
    /// All the time on one side of this one. `sign` is <, <=, > or >=. Only <= takes all of a day or minute. For the
    /// others, that is its first instant.
    TimeCondition onSide(std::string_view sign) const;
    /// "from 14:32:00 to 14:32:59 UTC", or "from 2026-12-28 14:32:00 UTC onwards".
    Text words() const;
};

struct TimeInText {
    TimeCondition condition = {};
    std::size_t length = 0; // of the text that was read
};

/// The time or range with which `text` begins. A time that names no zone is in `zone`.
std::optional<TimeInText> readTimeAtStart(std::string_view text, const ShownZone& zone);

/// All of `typed` as a date, a time of day, both, or a range of them.
std::optional<TimeCondition> parseShownTime(std::string_view typed, const ShownZone& zone);

/// For a number that is a time of this age only as a date without separators, or as s, µs or ns since 1970: that time
/// as rows show it. Nothing for a number that would be a time in the early 1970s. Any other text stays as it is.
std::optional<std::string> withoutOtherTimeUnits(std::string_view typed);

/// The filter for a search that is only a time: `time = 2026-12-28` for `2026-12-28`.
std::optional<std::string> timeFilterToOffer(std::string_view typed);

} // namespace core
