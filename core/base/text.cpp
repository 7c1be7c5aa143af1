#include "core/base/text.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>
#include <string_view>

#include "core/base/clock.h"
#include "core/base/escape.h"
#include "core/base/shown_zone.h"
#include "core/base/stray_text.h"

namespace core {

namespace {

std::string withoutPeriod(std::string text)
{
    for (const std::string_view period : {".", "。"}) {
        if (text.ends_with(period)) {
            return text.erase(text.size() - period.size());
        }
    }
    return text;
}

bool isCapital(char letter)
{
    return letter >= 'A' && letter <= 'Z';
}

std::string_view firstWord(std::string_view text)
{
    return text.substr(0, text.find(' '));
}

/// The argument that fills the placeholder at the start of the English pattern, if there is one.
std::optional<TextArg> leadingArg(const Text& text)
{
    const std::string_view pattern = text.sentence.many;
    if (pattern.starts_with('{')) {
        return text.args.find(pattern.substr(1, pattern.find('}') - 1));
    }
    if (pattern.size() < 2 || pattern[0] != '%' || pattern[1] < '1' || pattern[1] > '9') {
        return std::nullopt;
    }
    const std::vector<TextArg> args = text.args.list();
    const auto index = static_cast<std::size_t>(pattern[1] - '1');
    return index < args.size() ? std::optional(args[index]) : std::nullopt;
}

/// Whether the first word keeps its spelling in the middle of a sentence, as a value or a product name does.
bool startsWithName(const Text& text)
{
    const std::string_view pattern = text.sentence.many;
    if (const std::optional<TextArg> leading = leadingArg(text)) {
        // A sentence from a stored result (storedSentence()) no longer shows which of its words are names. So only the
        // words that our own sentences open with count as ordinary.
        if (pattern == "{storedEnglish}") {
            constexpr std::array<std::string_view, 11> kOpenings{
                "All", "Any", "Consumers", "Entries", "Everything", "Evidence", "Only", "Records", "The", "This", "Up"};
            return std::ranges::count(kOpenings, firstWord(leading->text)) == 0;
        }
        return leading->nested == nullptr || startsWithName(*leading->nested);
    }

    constexpr std::array<std::string_view, 5> kNames{"Kafka", "KRaft", "ZooKeeper", "Graylog", "Seglens"};
    const bool isAcronym = pattern.size() > 1 && isCapital(pattern[0]) && isCapital(pattern[1]);
    return isAcronym || std::ranges::any_of(kNames, [&](std::string_view name) { return pattern.starts_with(name); });
}

std::string withLowerCaseStart(std::string text)
{
    if (!text.empty() && isCapital(text.front())) {
        text.front() = static_cast<char>(text.front() - 'A' + 'a');
    }
    return text;
}

constexpr std::size_t kChineseCharacterBytes = 3; // in UTF-8

/// Chinese characters and their punctuation are U+3000 to U+9FFF, and the full-width forms U+FF00 to U+FF3F.
bool startsWithChinese(std::string_view text)
{
    if (text.size() < kChineseCharacterBytes) {
        return false;
    }
    const auto first = static_cast<unsigned char>(text.front());
    return (first >= 0xE3 && first <= 0xE9) || text.starts_with("\xEF\xBC");
}

bool endsWithChinese(std::string_view text)
{
    return text.size() >= kChineseCharacterBytes &&
           startsWithChinese(text.substr(text.size() - kChineseCharacterBytes));
}

/// Appends a translated phrase to `out`; `rest` is the pattern after its placeholder. Translations put spaces around a
/// placeholder in case it holds a name or a number, but Chinese has none between two of its own words.
void appendTranslatedPhrase(std::string& out, std::string_view phrase, std::string_view& rest)
{
    const bool followsChinese = out.ends_with(' ') && endsWithChinese(std::string_view(out).substr(0, out.size() - 1));
    if (followsChinese && startsWithChinese(phrase)) {
        out.pop_back();
    }
    out += phrase;

    const bool precedesChinese = rest.starts_with(' ') && startsWithChinese(rest.substr(1));
    if (precedesChinese && endsWithChinese(phrase)) {
        rest.remove_prefix(1);
    }
}

} // namespace

bool operator==(const Text& a, const Text& b)
{
    return std::string_view(a.sentence.many) == b.sentence.many && a.args == b.args && a.count == b.count;
}

bool operator==(const TextArg& a, const TextArg& b)
{
    return a.kind == b.kind && a.number == b.number && a.text == b.text && a.key == b.key;
}

namespace arg {
TextArg number(std::int64_t value)
{
    return {TextArg::Kind::Number, value};
}
TextArg count(std::int64_t value)
{
    return {TextArg::Kind::Count, value};
}
TextArg offset(std::int64_t value)
{
    return {TextArg::Kind::LogOffset, value};
}
TextArg byte(std::int64_t value)
{
    return {TextArg::Kind::Byte, value};
}
TextArg size(std::int64_t value)
{
    return {TextArg::Kind::Size, value};
}
TextArg time(std::int64_t value)
{
    return {TextArg::Kind::Time, value};
}
TextArg duration(std::int64_t value)
{
    return {TextArg::Kind::Duration, value};
}
TextArg hex32(std::uint32_t value)
{
    return {TextArg::Kind::Hex32, value};
}
TextArg name(std::string value)
{
    return {TextArg::Kind::Name, 0, std::move(value)};
}
TextArg path(const std::string& raw)
{
    return name(escapeName(raw));
}
TextArg fileSize(std::uint64_t bytes)
{
    return size(static_cast<std::int64_t>(bytes));
}
TextArg words(std::string value)
{
    return {TextArg::Kind::Words, 0, std::move(value)};
}
TextArg text(Text value)
{
    TextArg made = words(english(value));
    made.nested = std::make_shared<const Text>(std::move(value));
    return made;
}
TextArg clause(Text value)
{
    TextArg made = text(std::move(value));
    made.clause = true;
    return made;
}
TextArg afterComma(Text value)
{
    const bool keepsSpelling = startsWithName(value);
    TextArg made = text(std::move(value));
    made.afterComma = !keepsSpelling;
    return made;
}
} // namespace arg

template <>
Offset::operator TextArg() const
{
    return arg::offset(value);
}

template <>
FilePos::operator TextArg() const
{
    return arg::byte(value);
}

template <>
TimestampMs::operator TextArg() const
{
    return arg::time(value);
}

Text::operator TextArg() const
{
    return arg::text(*this);
}

std::string englishTime(std::int64_t ms)
{
    constexpr std::int64_t kYear1 = -62135596800000;
    if (ms < kYear1 || ms >= kYear10000) {
        return fmt::format("{} ms", ms);
    }
    using namespace std::chrono;
    const sys_time<milliseconds> when{milliseconds{ms}};
    const auto day = floor<days>(when);
    const year_month_day date{day};
    const hh_mm_ss clock{when - day};
    return fmt::format("{:04}-{:02}-{:02} {:02}:{:02}:{:02}.{:03} UTC", static_cast<int>(date.year()),
                       static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), clock.hours().count(),
                       clock.minutes().count(), clock.seconds().count(), clock.subseconds().count());
}

std::string englishDuration(std::int64_t ms)
{
    struct Unit {
        std::int64_t ms;
        const char* name;
    };
    static constexpr std::array<Unit, 5> kUnits{
        {{86'400'000, "d"}, {3'600'000, "h"}, {60'000, "min"}, {1'000, "s"}, {1, "ms"}}};
    const bool negative = ms < 0;
    auto left = negative ? 0ULL - static_cast<std::uint64_t>(ms) : static_cast<std::uint64_t>(ms);
    std::string out = negative ? "-" : "";
    for (std::size_t i = 0; i < kUnits.size(); ++i) {
        const auto unit = static_cast<std::uint64_t>(kUnits[i].ms);
        if (left < unit && i + 1 < kUnits.size()) {
            continue;
        }
        out += fmt::format("{} {}", left / unit, kUnits[i].name);
        left %= unit;
        if (i + 1 < kUnits.size() && left >= static_cast<std::uint64_t>(kUnits[i + 1].ms)) {
            out += fmt::format(" {} {}", left / static_cast<std::uint64_t>(kUnits[i + 1].ms), kUnits[i + 1].name);
        }
        return out;
    }
    return out;
}

std::string english(const TextArg& arg)
{
    switch (arg.kind) {
    case TextArg::Kind::Number:
    case TextArg::Kind::Count:
    case TextArg::Kind::LogOffset:
    case TextArg::Kind::Byte:
        return fmt::format("{}", arg.number);
    case TextArg::Kind::Size:
        return fmt::format("{} {}", arg.number, arg.number == 1 ? "byte" : "bytes");
    case TextArg::Kind::Time:
        return arg.text.empty() ? englishTime(arg.number) : timeText(arg, {});
    case TextArg::Kind::Duration:
        return englishDuration(arg.number);
    case TextArg::Kind::Hex32:
        return fmt::format("{:08X}", static_cast<std::uint32_t>(arg.number));
    case TextArg::Kind::Name:
    case TextArg::Kind::Words:
        return arg.text;
    }
    return {};
}

namespace {

/// Whether the English sentence calls this placeholder a segment: "segment %1", or either of "segments %1 and %2".
bool standsForSegment(std::string_view english, std::string_view placeholder)
{
    const std::size_t at = english.find(placeholder);
    std::string_view before = english.substr(0, at == std::string_view::npos ? 0 : at);
    if (constexpr std::string_view kAnd = " and "; before.ends_with(kAnd)) {
        before.remove_suffix(kAnd.size());
        return before.substr(0, before.rfind(' ') + 1).ends_with("egments ");
    }
    return before.ends_with("egment ") || before.ends_with("egments ");
}

} // namespace

std::string fillIn(std::string_view pattern, const Text& text, const std::function<std::string(const TextArg&)>& format)
{
    const std::vector<TextArg> args = text.args.list();
    const bool isEnglish = pattern == text.sentence.many || pattern == text.sentence.one;
    const auto shown = [&](const TextArg& arg) {
        if (arg.afterComma) {
            // Only the English first word is known to be no name. A translation can start with any of its values.
            const std::string words = format(arg);
            return isEnglish && firstWord(words) == firstWord(arg.text) ? withLowerCaseStart(words) : words;
        }
        return arg.clause ? withoutPeriod(format(arg)) : format(arg);
    };

    std::string out;
    const auto fill = [&](const TextArg& arg, std::size_t placeholderLength) {
        const std::string_view placeholder = pattern.substr(0, placeholderLength);
        pattern.remove_prefix(placeholderLength);
        if (spellsText(arg)) {
            out += "***";
        } else if (arg.kind == TextArg::Kind::LogOffset && standsForSegment(text.sentence.many, placeholder)) {
            out += format(arg::number(arg.number)); // without separators, so that it matches the name of its file
        } else if (arg.nested != nullptr && !isEnglish) {
            appendTranslatedPhrase(out, shown(arg), pattern);
        } else {
            out += shown(arg);
        }
    };

    const std::optional<std::int64_t> count = text.count.value();
    while (!pattern.empty()) {
        const char next = pattern[0] == '%' && pattern.size() > 1 ? pattern[1] : '\0';
        const std::size_t close = pattern[0] == '{' ? pattern.find('}', 2) : std::string_view::npos;
        const auto named = close == std::string_view::npos
                               ? args.end()
                               : std::ranges::find(args, pattern.substr(1, close - 1), &TextArg::key);
        if (named != args.end()) {
            fill(*named, close + 1);
        } else if (next == 'n' && count) {
            fill(arg::count(*count), 2);
        } else if (next >= '1' && next <= '9' && static_cast<std::size_t>(next - '1') < args.size()) {
            fill(args[static_cast<std::size_t>(next - '1')], 2);
        } else {
            out += pattern[0];
            pattern.remove_prefix(1);
        }
    }
    return out;
}

std::string english(const Text& text)
{
    const bool one = text.count == 1 && text.sentence.one[0] != '\0';
    return fillIn(one ? text.sentence.one : text.sentence.many, text,
                  [](const TextArg& each) { return english(each); });
}

} // namespace core
