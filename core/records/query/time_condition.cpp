// A regular expression finds where a typed time ends, because in a filter other conditions follow it. parseTypedTime()
// then reads and validates the parts. A moment is one such time, and a range is two moments with ".." between them.

#include "core/records/query/time_condition.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>
#include <re2/re2.h>

#include "core/base/typed_value.h"

namespace core {

namespace {

constexpr std::int64_t kMsInSecond = 1000;
constexpr std::int64_t kMsInMinute = 60 * kMsInSecond;
constexpr std::int64_t kMsInHour = 60 * kMsInMinute;
constexpr std::int64_t kMsInDay = 24 * kMsInHour;
constexpr std::int64_t kOpenStart = std::numeric_limits<std::int64_t>::min();
constexpr std::int64_t kOpenEnd = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kEndOfCalendar = 253'402'300'800'000; // the year 10000, from which rows show only a number

struct TypedMoment {
    std::optional<std::int64_t> midnight = {}; // of its date
    std::int64_t clock = 0;                    // milliseconds since midnight
    std::int64_t lasts = kMsInDay;             // the unit of its last digit
    std::optional<std::int64_t> zoneOffsetMs = {};
};

std::optional<std::int64_t> msOfTypedTime(const std::string& text)
{
    return valueOf(parseTypedTime(text).time);
}

/// Of HH, H:MM, H:MM:SS, or that with a fraction.
std::int64_t unitOfLastDigit(std::string_view clock)
{
    if (clock.find(':') == std::string_view::npos) {
        return kMsInHour;
    }
    const std::size_t point = clock.find_first_of(".,");
    if (point == std::string_view::npos) {
        const bool hasSeconds = clock.find(':') != clock.rfind(':');
        return hasSeconds ? kMsInSecond : kMsInMinute;
    }
    std::int64_t unit = kMsInSecond;
    for (std::size_t digit = point + 1; digit < clock.size() && unit > 1; ++digit) {
        unit /= 10;
    }
    return unit;
}

/// Takes a date, a time of day, or both off the front of `rest`.
std::optional<TypedMoment> takeMoment(re2::StringPiece& rest)
{
    static const re2::RE2 kDate(R"((\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}))");
    static const re2::RE2 kClock(R"(( +|[Tt])?(\d{1,2}:\d\d(?::\d\d(?:[.,]\d{1,9})?)?)( ?[AaPp][Mm]\b)?)");
    static const re2::RE2 kHour(R"(([Tt])(\d\d))");
    static const re2::RE2 kZone(R"(( ?(?i:(?:UTC|GMT)(?:[-+]\d{1,2}(?::?\d\d)?)?|Z|[-+]\d\d?(?::?\d\d)?))\b)");

    TypedMoment moment;
    if (std::string date; re2::RE2::Consume(&rest, kDate, &date)) {
        moment.midnight = msOfTypedTime(date + "T00:00");
        if (!moment.midnight) {
            return std::nullopt;
        }
    }

    std::string separator;
    std::string clock;
    std::string halfOfDay;
    std::string onFirstDay = "1970-01-01 00:00";
    if (re2::RE2::Consume(&rest, kClock, &separator, &clock, &halfOfDay) ||
        re2::RE2::Consume(&rest, kHour, &separator, &clock)) {
        onFirstDay = "1970-01-01" + (separator.empty() ? " " : separator) + clock + halfOfDay;
        const std::optional<std::int64_t> sinceMidnight = msOfTypedTime(onFirstDay);
        if (!sinceMidnight || separator.empty() == moment.midnight.has_value()) {
            return std::nullopt;
        }
        moment.clock = *sinceMidnight;
        moment.lasts = unitOfLastDigit(clock);
    } else if (!moment.midnight) {
        return std::nullopt;
    }

    if (std::string zone; re2::RE2::Consume(&rest, kZone, &zone)) {
        const std::optional<std::int64_t> inUtc = msOfTypedTime(onFirstDay + zone);
        if (!inUtc) {
            return std::nullopt;
        }
        moment.zoneOffsetMs = moment.clock - *inUtc;
    }
    return moment;
}

/// Nothing for a range that makes no sense, such as one from a time of day to a date.
std::optional<TimeCondition> conditionBetween(const TypedMoment& first, const TypedMoment& last, const ShownZone& zone)
{
    const std::int64_t zoneChange =
        first.zoneOffsetMs && last.zoneOffsetMs ? *last.zoneOffsetMs - *first.zoneOffsetMs : 0;
    if ((zoneChange != 0 && !last.midnight) || (last.midnight && !first.midnight)) {
        return std::nullopt;
    }

    const std::int64_t firstMidnight = first.midnight.value_or(0);
    TimeCondition condition{.from = firstMidnight + first.clock,
                            .to = last.midnight.value_or(firstMidnight) + last.clock + last.lasts - 1 - zoneChange,
                            .everyDay = !first.midnight,
                            .zoneOffsetMs = first.zoneOffsetMs ? first.zoneOffsetMs : last.zoneOffsetMs,
                            .zone = zone};
    if (!condition.zoneOffsetMs && zone.isUtc()) {
        condition.zoneOffsetMs = 0;
    }

    // 2026-12-28 23:50..00:10 ends on the next day.
    if (first.midnight && !last.midnight && condition.to < condition.from) {
        condition.to += kMsInDay;
    }
    return condition.everyDay || condition.from <= condition.to ? std::optional(condition) : std::nullopt;
}

std::int64_t msSinceMidnight(std::int64_t clock)
{
    return (clock % kMsInDay + kMsInDay) % kMsInDay;
}

bool isInCalendar(TimestampMs time)
{
    return time.value >= 0 && time.value < kEndOfCalendar;
}

TextArg readingOfClock(std::int64_t clock, bool withDate, bool withMs)
{
    constexpr std::size_t kDateLength = std::string_view("2026-12-28 ").size();
    constexpr std::size_t kLengthToSeconds = std::string_view("2026-12-28 14:32:00").size();
    constexpr std::size_t kLengthToMs = std::string_view("2026-12-28 14:32:00.000").size();

    const std::string text = englishTime(clock).substr(0, withMs ? kLengthToMs : kLengthToSeconds);
    return arg::words(withDate ? text : text.substr(std::min(kDateLength, text.size())));
}

/// Spells out 20250304, which hours, minutes, seconds and milliseconds may follow. Empty for other lengths.
std::string withDateSeparators(const std::string& digits)
{
    constexpr std::string_view kLayout = "####-##-##T##:##:##.###";
    if (digits.size() < std::string_view("20250304").size() || std::ssize(digits) > std::ranges::count(kLayout, '#')) {
        return {};
    }
    std::string spelled;
    for (std::size_t taken = 0; taken < digits.size();) {
        spelled += kLayout[spelled.size()] == '#' ? digits[taken++] : kLayout[spelled.size()];
    }
    return spelled;
}

} // namespace

bool TimeCondition::holdsAt(TimestampMs time) const
{
    if (!isInCalendar(time)) {
        return time.value > 0 && to == kOpenEnd;
    }
    const std::int64_t clock = time.value + zoneOffsetAt(time);
    const std::int64_t compared = everyDay ? msSinceMidnight(clock) : clock;
    const bool crossesMidnight = everyDay && from > to;
    return crossesMidnight ? compared >= from || compared <= to : compared >= from && compared <= to;
}

TimestampMs TimeCondition::startOnDayOf(TimestampMs time) const
{
    std::int64_t clock = std::max<std::int64_t>(from, 0);
    if (everyDay && isInCalendar(time)) {
        const std::int64_t onThatDay = time.value + zoneOffsetAt(time);
        clock += onThatDay - msSinceMidnight(onThatDay);
    }

    // The offset depends on the time that is sought. Of an hour that repeats, the offset of the day before gives the
    // first pass. If that offset has ended by then, the new one counts.
    const TimestampMs byEarlierOffset{clock - zoneOffsetAt(TimestampMs{clock - kMsInDay})};
    return TimestampMs{clock - zoneOffsetAt(byEarlierOffset)};
}

TimeCondition TimeCondition::onSide(std::string_view sign) const
{
    const bool includesThis = sign.ends_with('=');
    TimeCondition side = *this;
    if (sign.starts_with('<')) {
        side.from = kOpenStart;
        side.to = includesThis ? to : from - 1;
    } else {
        side.from = includesThis ? from : from + 1;
        side.to = kOpenEnd;
    }
    return side;
}

Text TimeCondition::words() const
{
    const bool startsOnSecond = from == kOpenStart || from % kMsInSecond == 0;
    const bool endsOnSecond = to == kOpenEnd || (to + 1) % kMsInSecond == 0;
    const bool withMs = !startsOnSecond || !endsOnSecond;
    const TextArg clocks = arg::words(zoneOffsetMs ? utcOffsetText(*zoneOffsetMs) : zone.name);

    if (from == kOpenStart) {
        return sentence(TR("up to %1 %2"), {readingOfClock(to, !everyDay, withMs), clocks});
    }
    const TextArg start = readingOfClock(from, !everyDay, withMs);
    if (to == kOpenEnd) {
        return sentence(TR("from %1 %2 onwards"), {start, clocks});
    }
    const bool endsOnAnotherDate = !everyDay && from / kMsInDay != to / kMsInDay;
    return sentence(TR("from %1 to %2 %3"), {start, readingOfClock(to, endsOnAnotherDate, withMs), clocks});
}

std::optional<TimeInText> readTimeAtStart(std::string_view text, const ShownZone& zone)
{
    static const re2::RE2 kRangeSign(R"( *\.\. *)");
    constexpr std::string_view kEndsOfTime = " \t),&|";

    re2::StringPiece rest(text.data(), text.size());
    const std::optional<TypedMoment> first = takeMoment(rest);
    const bool isRange = first && re2::RE2::Consume(&rest, kRangeSign);
    const std::optional<TypedMoment> last = isRange ? takeMoment(rest) : first;
    if (!first || !last || (!rest.empty() && kEndsOfTime.find(rest[0]) == std::string_view::npos)) {
        return std::nullopt;
    }

    const std::optional<TimeCondition> condition = conditionBetween(*first, *last, zone);
    if (!condition) {
        return std::nullopt;
    }
    return TimeInText{.condition = *condition, .length = text.size() - rest.size()};
}

std::optional<TimeCondition> parseShownTime(std::string_view typed, const ShownZone& zone)
{
    typed = trimTyped(typed);
    const std::optional<TimeInText> time = readTimeAtStart(typed, zone);
    return time && time->length == typed.size() ? std::optional(time->condition) : std::nullopt;
}

std::optional<std::string> withoutOtherTimeUnits(std::string_view typed)
{
    constexpr std::int64_t kYear1974 = 126'230'400'000;
    constexpr std::int64_t kYear2000 = 946'684'800'000;
    constexpr std::int64_t kYear2200 = 7'258'118'400'000;
    const auto isOfThisAge = [](std::int64_t ms) { return ms >= kYear2000 && ms < kYear2200; };

    // 0 and 1 stand for the beginning, and Kafka gives negative times a meaning.
    const std::int64_t number = parseTypedNumber(typed).value_or(0);
    if (number <= 1 || isOfThisAge(number)) {
        return std::string(typed);
    }

    if (std::string date = withDateSeparators(std::to_string(number)); isOfThisAge(msOfTypedTime(date).value_or(0))) {
        return date;
    }
    if (number < kYear2000 && isOfThisAge(number * kMsInSecond)) {
        return englishTime(number * kMsInSecond).substr(0, std::string_view("2025-03-04 10:00:00").size()) + " UTC";
    }
    for (const std::int64_t ms : {number / 1000, number / 1'000'000}) {
        if (isOfThisAge(ms)) {
            return englishTime(ms);
        }
    }
    return number < kYear1974 ? std::nullopt : std::optional(std::string(typed));
}

std::optional<std::string> timeFilterToOffer(std::string_view typed)
{
    if (!parseShownTime(typed, ShownZone())) {
        return std::nullopt;
    }
    return "time = " + std::string(trimTyped(typed));
}

} // namespace core
