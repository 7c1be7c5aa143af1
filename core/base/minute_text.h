#pragma once
// A time to the minute, as the arguments of a sentence.

#include <optional>

#include "core/base/text.h"

namespace core {

enum class Rounding : std::uint8_t { Down, Up };

struct DateAndMinute {
    TextArg date;   // "2026-12-28"
    TextArg minute; // "12:13"

    bool isOnDayOf(const DateAndMinute& other) const { return english(date) == english(other.date); }
    /// For a sentence that has only the date of `named`, which is the same in UTC.
    TextArg minuteAfter(const DateAndMinute& named) const;
};

/// Returns nothing for a timestamp that is no plausible date. Kafka writes -1 for "no timestamp", and producers can set
/// any value, such as 0.
std::optional<DateAndMinute> dateAndMinuteOf(std::optional<TimestampMs> time, Rounding rounding);

} // namespace core
