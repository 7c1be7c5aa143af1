#include "core/base/minute_text.h"

#include "core/base/shown_zone.h"

namespace core {

TextArg DateAndMinute::minuteAfter(const DateAndMinute& named) const
{
    return minute.kind == TextArg::Kind::Time ? arg::minuteAfter(minute.number, named.minute.number) : minute;
}

std::optional<DateAndMinute> dateAndMinuteOf(std::optional<TimestampMs> time, Rounding rounding)
{
    constexpr std::int64_t kMinuteMs = 60'000;
    constexpr std::int64_t kYear9999Ms = 253'370'764'800'000;
    if (!time || time->value <= 0 || time->value > kYear9999Ms) {
        return std::nullopt;
    }

    // Cutting the seconds off the text rounds down, so rounding up first adds just under a minute.
    const std::int64_t ms = rounding == Rounding::Up ? time->value + kMinuteMs - 1 : time->value;
    return DateAndMinute{.date = arg::timePart(TimePart::Date, ms), .minute = arg::timePart(TimePart::Minute, ms)};
}

} // namespace core
