#include "core/base/shown_zone.h"

#include <cstdlib>
#include <fmt/format.h>

#include "core/base/clock.h"

namespace core {

std::string utcOffsetText(std::int64_t aheadMs)
{
    const std::int64_t minutes = std::abs(aheadMs) / 60'000;
    const char sign = aheadMs < 0 ? '-' : '+';
    return minutes == 0 ? "UTC" : fmt::format("UTC{}{:02}:{:02}", sign, minutes / 60, minutes % 60);
}

TextArg arg::timePart(TimePart part, std::int64_t ms)
{
    return {.kind = TextArg::Kind::Time, .number = ms, .text = {static_cast<char>(part)}};
}

TextArg arg::minuteAfter(std::int64_t ms, std::int64_t namedMs)
{
    TextArg minute = timePart(TimePart::Minute, ms);
    minute.text += std::to_string(namedMs);
    return minute;
}

std::string timeText(const TextArg& time, const ShownZone& zone)
{
    // A producer can set any timestamp. One that is no date of this age stays in UTC, which englishTime() then says.
    const bool isDate = time.number >= 0 && time.number < kYear10000;
    const std::int64_t aheadMs = isDate ? zone.aheadMsAt(TimestampMs{time.number}) : 0;
    const std::string clock = englishTime(time.number + aheadMs);
    if (!clock.ends_with(" UTC")) {
        return englishTime(time.number);
    }

    const auto upTo = [&clock](std::string_view layout) { return clock.substr(0, layout.size()); };
    if (time.text.empty()) {
        return upTo("2026-12-28 12:13:05.000 ") + utcOffsetText(aheadMs);
    }
    switch (static_cast<TimePart>(time.text.front())) {
    case TimePart::Date:
        return upTo("2026-12-28");
    case TimePart::Minute: {
        const std::string date = upTo("2026-12-28");
        const std::string dated = upTo("2026-12-28 12:13");
        const std::int64_t namedMs = time.text.size() > 1 ? std::stoll(time.text.substr(1)) : time.number;
        const bool isOnNamedDay = timeText(arg::timePart(TimePart::Date, namedMs), zone) == date;
        return isOnNamedDay ? dated.substr(date.size() + 1) : dated;
    }
    case TimePart::Second:
        return upTo("2026-12-28 12:13:05") + ' ' + utcOffsetText(aheadMs);
    case TimePart::ZoneName:
        break;
    }
    return zone.name;
}

Text inZone(const Text& text, const ShownZone& zone)
{
    if (zone.isUtc()) {
        return text;
    }

    std::vector<TextArg> args = text.args.list();
    for (TextArg& each : args) {
        if (each.nested != nullptr) {
            each.nested = std::make_shared<const Text>(inZone(*each.nested, zone));
            each.text = english(*each.nested);
        } else if (each.kind == TextArg::Kind::Time) {
            each = {.kind = TextArg::Kind::Name, .text = timeText(each, zone), .key = each.key};
        }
    }
    return {text.sentence, args, text.count};
}

} // namespace core
