#include "core/report/plan/damage_phrases.h"

#include <algorithm>
#include <cstring>

namespace core {

namespace {

enum class Rounding : std::uint8_t { Down, Up };

/// A time in UTC, as the arguments of a sentence.
struct DateAndMinute {
    TextArg date;   // "2026-12-28"
    TextArg minute; // "12:13"
};

/// Returns nothing for a timestamp that is no plausible date. Kafka writes -1 for "no timestamp", and producers can set
/// any value, such as 0.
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

} // namespace

RecordCount countOf(std::span<const DamagedRecords> ranges)
{
    RecordCount count;
    for (const DamagedRecords& range : ranges) {
        // Offsets come from untrusted files, so their sum could overflow.
        const std::int64_t room = INT64_MAX - count.offsets;
        count.offsets += std::min(range.offsets.size(), room);
        count.onlyRecords = count.onlyRecords && range.onlyRecords;
    }
    return count;
}

Text recordsPhrase(RecordCount count)
{
    if (count.onlyRecords) {
        return Text{{CORE_TEXT_N("core", "%n records"), "%n record"}, {}, count.offsets};
    }
    return Text{{CORE_TEXT_N("core", "up to %n records"), "up to %n record"}, {}, count.offsets};
}

Text statePhrase(const DamagedRecords& range)
{
    const TextArg count = arg::count(range.offsets.size());
    switch (range.state) {
    case OffsetState::Corrupt:
        return sentence(CORE_TEXT("core", "%1 corrupt"), {count});
    case OffsetState::Missing:
        return sentence(CORE_TEXT("core", "%1 missing"), {count});
    default:
        return recordsPhrase(countOf({&range, 1}));
    }
}

Text timeSpanPhrase(const DamagedRecords& range)
{
    const std::optional<DateAndMinute> from = dateAndMinuteOf(range.writtenAfter, Rounding::Down);
    const std::optional<DateAndMinute> to = dateAndMinuteOf(range.writtenBefore, Rounding::Up);

    if (from && to) {
        const bool onSameDay = from->date == to->date;
        return sentence(onSameDay ? CORE_TEXT("core", "%1 between %2 and %4 UTC")
                                  : CORE_TEXT("core", "between %1 %2 and %3 %4 UTC"),
                        {from->date, from->minute, to->date, to->minute});
    }
    if (from) {
        return sentence(CORE_TEXT("core", "after %1 %2 UTC"), {from->date, from->minute});
    }
    if (to) {
        return sentence(CORE_TEXT("core", "before %1 %2 UTC"), {to->date, to->minute});
    }
    return {};
}

} // namespace core
