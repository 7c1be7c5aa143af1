// The lab is a simulated broker that is driven by commands, one on each line. LabWords splits a line into words, up to
// a word that begins with '#'. The command then takes the words that it knows, and converts them with labNumber() and
// its like. TR() marks a message for translation, and arg:: gives its placeholders %1, %2 a type.

#include "core/lab/lab_words.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <fmt/format.h>
#include <map>

#include "core/base/pieces.h"
#include "core/base/typed_value.h"
#include "core/storage/input/pasted_bytes.h"

namespace core {

namespace {

constexpr std::string_view kLabBlanks = " \t\r";

bool isHex(std::string_view text)
{
    return text.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
}

char takeChar(std::string_view& rest)
{
    const char first = rest.front();
    rest.remove_prefix(1);
    return first;
}

/// Takes what follows a backslash, and returns the byte that it stands for.
char takeEscape(std::string_view& rest)
{
    const char letter = takeChar(rest);
    if (letter == 'x' && rest.size() >= 2 && isHex(rest.substr(0, 2))) {
        const std::string digits{takeChar(rest), takeChar(rest)};
        return static_cast<char>(std::stoi(digits, nullptr, 16));
    }
    switch (letter) {
    case 'n':
        return '\n';
    case 't':
        return '\t';
    default:
        return letter;
    }
}

/// Takes characters up to the next blank outside quotes. As in a shell, quotes may open anywhere in a word, and a
/// backslash has no meaning inside single quotes.
LabWord takeWord(std::string_view& rest)
{
    LabWord word;
    char quote = 0;    // the one that is open
    bool json = false; // the value is JSON, as in k={"id":1}, and keeps its double quotes
    while (!rest.empty() && (quote != 0 || kLabBlanks.find(rest.front()) == std::string_view::npos)) {
        const char next = takeChar(rest);
        const bool opensQuote = quote == 0 && (next == '"' || next == '\'');
        const bool closesQuote = quote != 0 && next == quote;
        if (opensQuote || closesQuote) {
            quote = opensQuote ? next : '\0';
            word.startsQuoted = word.startsQuoted || word.text.empty();
            if (json && next == '"') {
                word.text += next;
                word.syntax += ' ';
            }
            continue;
        }

        const bool escaped = next == '\\' && quote != '\'' && !rest.empty();
        json = json || (quote == 0 && (next == '{' || next == '[') && word.syntax.ends_with('='));
        word.text += escaped ? takeEscape(rest) : next;
        // Options and separators are looked for in `syntax`, so a quoted or escaped character is a blank there.
        word.syntax += escaped || quote != 0 ? ' ' : next;
    }

    if (quote != 0) {
        labMistake(TR("expected a closing quote"));
    }
    return word;
}

} // namespace

LabWords::LabWords(std::string_view line)
{
    for (line = withoutBlanks(line); !line.empty() && line.front() != '#'; line = withoutBlanks(line)) {
        words_.push_back(takeWord(line));
        checkLabLimit(words_.size(), 20'000, TR("a command can have at most %1 words"));
    }
}

LabWord LabWords::next(const char* what)
{
    if (words_.empty()) {
        labMistake(TR("expected %1 before the end of the line"), {arg::name(what)});
    }
    LabWord word = std::move(words_.front());
    words_.pop_front();
    return word;
}

std::int64_t LabWords::number(const char* what, std::int64_t least, std::int64_t most)
{
    return labNumber(next(what).text, least, most);
}

std::optional<std::string> LabWords::option(const std::string& name)
{
    const std::string joined = name + "=";
    const auto found = std::ranges::find_if(
        words_, [&](const LabWord& word) { return word.syntax == name || word.syntax.starts_with(joined); });
    if (found == words_.end()) {
        return std::nullopt;
    }

    const bool apart = found->text == name; // the value is the next word
    if (apart && found + 1 == words_.end()) {
        labExpected(name + " VALUE", name);
    }
    std::string value = apart ? found[1].text : found->text.substr(joined.size());
    words_.erase(found, found + (apart ? 2 : 1));
    return value;
}

bool LabWords::flag(const std::string& name)
{
    return std::erase_if(words_, [&](const LabWord& word) { return word.syntax == name; }) > 0;
}

void labMistake(const char* english, TextArgs args)
{
    throw makeError(Errc::Malformed, english, std::move(args));
}

void labExpected(const std::string& expected, const std::string& found)
{
    labMistake(TR("expected %1, found '%2'"), {arg::name(expected), labQuote(found)});
}

void checkLabLimit(std::uint64_t value, std::uint64_t limit, const char* english)
{
    if (value > limit) {
        throw makeError(Errc::Refused, english, {arg::count(static_cast<std::int64_t>(limit))});
    }
}

TextArg labQuote(std::string_view text)
{
    constexpr std::size_t kShown = 120;
    return arg::path(std::string(text.substr(0, kShown)) + (text.size() > kShown ? "..." : ""));
}

std::int64_t labNumber(const std::string& text, std::int64_t least, std::int64_t most)
{
    const std::optional<std::int64_t> number = parseTypedNumber(text);
    if (!number || *number < least || *number > most) {
        labMistake(TR("expected a number from %1 to %2, found '%3'"),
                   {arg::number(least), arg::number(most), labQuote(text)});
    }
    return *number;
}

TimestampMs labTime(const std::string& text)
{
    const std::optional<TimestampMs> time = parseTypedTime(text).time;
    if (!time || time->value < 0 || time->value > kMaxLabTimeMs) {
        labMistake(TR("expected a time such as 2025-01-01T12:00:00Z or 1735732800000, found '%1'"), {labQuote(text)});
    }
    return *time;
}

std::int64_t labDurationMs(const std::string& text)
{
    static const std::map<std::string_view, double> kUnits = {{"ms", 1},    {"s", 1e3},  {"m", 6e4},
                                                              {"min", 6e4}, {"h", 36e5}, {"d", 864e5}};
    const char* const end = text.data() + text.size();
    const char* next = text.data();
    double total = 0;
    do {
        double count = -1; // stays negative if there is no number
        const char* const suffix = std::from_chars(next, end, count, std::chars_format::fixed).ptr;
        next = std::find_if(suffix, end, [](char c) { return c < 'a'; }); // a digit ends the unit
        const auto unit = kUnits.find(std::string_view(suffix, next));
        const bool isCount = count >= 0; // false also for "nan"
        if (unit == kUnits.end() || !isCount || total + count * unit->second > static_cast<double>(kMaxLabTimeMs)) {
            labMistake(TR("expected a duration such as 500ms, 4s, 10m, 2h or 7d, found '%1'"), {labQuote(text)});
        }
        total += count * unit->second;
    } while (next != end);
    return std::llround(total);
}

std::size_t labChoice(const std::string& text, std::string_view choices)
{
    const std::vector<std::string_view> all = piecesOf(choices, "|");
    const auto found = std::ranges::find(all, text);
    if (found == all.end()) {
        labExpected(std::string(choices), text);
    }
    return static_cast<std::size_t>(found - all.begin());
}

std::string pastedHexDigits(std::string_view text)
{
    std::string digits;
    for (const std::byte each : pastedBytes(text)) {
        digits += fmt::format("{:02x}", std::to_integer<int>(each));
    }
    return digits;
}

} // namespace core
