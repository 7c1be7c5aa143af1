#include "core/base/minute_text.h"

#include <cstring>

namespace core {

std::optional<DateAndMinute> dateAndMinuteOf(std::optional<TimestampMs> time, Rounding rounding)
{
    constexpr std::int64_t kMinuteMs = 60'000;
    constexpr std::int64_t kYear9999Ms = 253'370'764'800'000;
    if (!time || time->value <= 0 || time->value > kYear9999Ms) {
        return std::nullopt;
    }

    // Cutting the seconds off the text rounds down, so rounding up first adds just under a minute.
    const std::int64_t ms = rounding == Rounding::Up ? time->value + kMinuteMs - 1 : time->value;
    const std::string text = englishTime(ms);
    const std::size_t space = text.find(' ');
    return DateAndMinute{.date = arg::name(text.substr(0, space)),
                         .minute = arg::name(text.substr(space + 1, std::strlen("12:13")))};
}

} // namespace core
