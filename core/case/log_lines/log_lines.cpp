// The layout of a log is configurable, so none is assumed. The head of a line is its first level in capitals, and the
// first time before that. Before the head, a line can have up to two prefixes, which are removed in this order:
//   1. that of a tool which shows containers: docker compose, kubectl --prefix, or the frame of k9s,
//   2. that of whatever collected the output: syslog and journalctl, or the container runtime.
// Other tools have no fixed format, and learned_prefix.h removes their prefixes afterwards.
//
// Every line of a log of gigabytes passes through here. So there are no regular expressions and no allocations, and a
// single character rules out most cases.

#include "core/case/log_lines/log_lines.h"

#include <algorithm>
#include <array>
#include <chrono>

namespace core {

namespace {

bool isDecimal(char c)
{
    return c >= '0' && c <= '9';
}

bool isLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/// The names of hosts, containers and classes consist of these.
bool isNameCharacter(char c)
{
    return isLetter(c) || isDecimal(c) || c == '_' || c == '-' || c == '.';
}

/// Where a number is in "2025-03-04 10:00:00,123".
struct TimeField {
    std::size_t at;
    std::size_t digits;
};
constexpr TimeField kYearField{0, 4};
constexpr TimeField kMonthField{5, 2};
constexpr TimeField kDayField{8, 2};
constexpr TimeField kHourField{11, 2};
constexpr TimeField kMinuteField{14, 2};
constexpr TimeField kSecondField{17, 2};
constexpr TimeField kMillisecondField{20, 3};
constexpr std::size_t kSecondsEnd = kSecondField.at + kSecondField.digits;

/// Reads the numbers of a time, and notes whether all their characters were digits.
struct TimeDigits {
    std::string_view text;
    bool allValid = true;

    char before(TimeField field) const { return text[field.at - 1]; }

    [[gnu::always_inline]] int read(TimeField field)
    {
        int value = 0;
#pragma GCC unroll 4
        for (std::size_t i = 0; i < field.digits; ++i) {
            allValid &= isDecimal(text[field.at + i]);
            value = value * 10 + (text[field.at + i] - '0');
        }
        return value;
    }
};

/// Returns the time of "2025-03-04 10:00:00,123" or ISO 8601 at the start of `text`, or 0 if there is none.
std::int64_t leadingTime(std::string_view text)
{
    if (text.size() < kSecondsEnd) {
        return 0;
    }
    TimeDigits digits{text};
    const bool hasDashes = digits.before(kMonthField) == '-' && digits.before(kDayField) == '-';
    if (!hasDashes || digits.before(kMinuteField) != ':' || digits.before(kSecondField) != ':') {
        return 0;
    }

    using namespace std::chrono;
    const year_month_day date{year{digits.read(kYearField)}, month{static_cast<unsigned>(digits.read(kMonthField))},
                              day{static_cast<unsigned>(digits.read(kDayField))}};
    milliseconds time =
        hours{digits.read(kHourField)} + minutes{digits.read(kMinuteField)} + seconds{digits.read(kSecondField)};
    if (!digits.allValid || !date.ok()) {
        return 0;
    }

    // The milliseconds are optional. log4j puts a comma before them, and ISO 8601 usually a dot.
    const bool hasRoomForFraction = text.size() >= kMillisecondField.at + kMillisecondField.digits;
    if (hasRoomForFraction && (text[kSecondsEnd] == ',' || text[kSecondsEnd] == '.')) {
        const int fraction = digits.read(kMillisecondField);
        time += milliseconds{digits.allValid ? fraction : 0};
    }
    return std::max<std::int64_t>((sys_days(date).time_since_epoch() + time).count(), 0);
}

struct LevelWord {
    std::string_view name;
    LogLevel level;
};

constexpr auto kLevelWords = std::to_array<LevelWord>({
    {"INFO", LogLevel::Info},
    {"WARNING", LogLevel::Warn},
    {"WARN", LogLevel::Warn},
    {"ERROR", LogLevel::Error},
    {"FATAL", LogLevel::Fatal},
    {"DEBUG", LogLevel::Info},
    {"TRACE", LogLevel::Info},
});

/// Returns the level that stands at this position as a whole word, or null.
[[gnu::always_inline]] inline const LevelWord* levelWordAt(std::string_view line, std::size_t at)
{
    const char first = line[at];
    const bool mayBeInitial = first >= 'D' && first <= 'W'; // from DEBUG to WARN
    if (!mayBeInitial || (at > 0 && isNameCharacter(line[at - 1]))) {
        return nullptr;
    }

    for (const LevelWord& word : kLevelWords) {
        if (first != word.name.front() || !line.substr(at).starts_with(word.name)) {
            continue;
        }
        const std::size_t end = at + word.name.size();
        if (end == line.size() || !isNameCharacter(line[end])) {
            return &word;
        }
    }
    return nullptr;
}

bool hasLevel(std::string_view text)
{
    return headOf(text).level != LogLevel::None;
}

/// Removes "kafka-1  | " of docker compose or "kafka.1.x7c@node-1  | " of Docker Swarm, if the line has that.
BareLine withoutComposePrefix(std::string_view line)
{
    const auto isOfName = [](char c) { return isNameCharacter(c) || c == '@'; };
    const auto nameSize = static_cast<std::size_t>(std::ranges::find_if_not(line, isOfName) - line.begin());
    const std::string_view name = line.substr(0, nameSize);
    const std::size_t bar = line.find_first_not_of(' ', nameSize);
    const bool hasBarAfterBlanks = bar != std::string_view::npos && bar > nameSize && line[bar] == '|';

    // In "INFO | ...", the bar belongs to the layout of the log.
    if (!hasBarAfterBlanks || hasLevel(name)) {
        return {.text = line};
    }
    const std::size_t barSize = line.substr(bar).starts_with("| ") ? 2 : 1;
    return {.text = line.substr(bar + barSize), .container = name};
}

/// Step 1.
BareLine withoutViewerPrefix(std::string_view line)
{
    constexpr std::string_view kFrameOfK9s = "│";
    if (line.starts_with(kFrameOfK9s)) {
        line.remove_prefix(kFrameOfK9s.size());
        if (line.ends_with(kFrameOfK9s)) {
            line.remove_suffix(kFrameOfK9s.size());
        }
        return {.text = line};
    }

    // kubectl --prefix writes "[pod/kafka-0/kafka] ".
    constexpr std::string_view kPodStart = "[pod/";
    constexpr std::string_view kPodEnd = "] ";
    if (line.starts_with(kPodStart)) {
        const std::size_t end = line.find(kPodEnd);
        if (end != std::string_view::npos) {
            return {.text = line.substr(end + kPodEnd.size()),
                    .container = line.substr(kPodStart.size(), end - kPodStart.size())};
        }
    }

    // A name with a digit in front is not taken, so that a layout such as "2025-03-04 | INFO" keeps its time.
    if (!line.empty() && isLetter(line.front())) {
        return withoutComposePrefix(line);
    }
    return {.text = line};
}

/// Returns the size of "Dec 26 05:51:03 host kafka-server-start.sh[812]: ", or 0. The form of the date varies, so the
/// prefix is known by the process ID in brackets behind the name of a program.
std::size_t syslogPrefixSize(std::string_view line)
{
    constexpr std::size_t kLongestPrefix = 160;
    constexpr std::string_view kAfterPid = "]: ";
    const std::size_t pidEnd = line.substr(0, kLongestPrefix).find(kAfterPid);
    if (pidEnd == std::string_view::npos) {
        return 0;
    }

    std::size_t pidStart = pidEnd;
    while (pidStart > 0 && isDecimal(line[pidStart - 1])) {
        --pidStart;
    }
    const bool hasDigits = pidStart < pidEnd;
    const bool followsProgram = pidStart > 1 && line[pidStart - 1] == '[' && isNameCharacter(line[pidStart - 2]);

    // After a level, the brackets are part of the broker's message.
    if (!hasDigits || !followsProgram || hasLevel(line.substr(0, pidStart))) {
        return 0;
    }
    return pidEnd + kAfterPid.size();
}

/// For a line that begins with a time: removes that if it is the container runtime's, and not the broker's own.
std::string_view withoutRuntimeTime(std::string_view line)
{
    // The time ends at a blank or a tab, but the blank between the date and the hour does not count.
    const std::size_t blank = line.find_first_of(" \t", kHourField.at);
    const std::size_t restAt = blank == std::string_view::npos ? line.size() : blank + 1;
    const std::string_view rest = line.substr(restAt);

    // In the files of containerd and CRI-O, the stream and a tag follow.
    // The tag P marks a part of a long line. Such parts are not joined, and are read as lines of their own.
    constexpr std::size_t kStreamAndTag = std::string_view("stdout F ").size();
    if (rest.starts_with("stdout ") || rest.starts_with("stderr ")) {
        return rest.substr(std::min(kStreamAndTag, rest.size()));
    }

    // The time is the broker's own in "2025-03-04 10:00:00 INFO ...", where a level follows without a second time, and
    // in "2025-03-04 10:00:00|INFO|...", where the level comes before the blank. Otherwise the runtime has added it, as
    // docker logs -t does, in front of the broker's time or of a line of a stack trace.
    const LineHead headOfRest = headOf(rest);
    const bool isOnlyTimeOfEntry = headOfRest.level != LogLevel::None && headOfRest.time == 0;
    if (isOnlyTimeOfEntry || hasLevel(line.substr(0, restAt))) {
        return line;
    }
    return rest;
}

/// Step 2.
std::string_view withoutCollectorPrefix(std::string_view line)
{
    if (line.empty()) {
        return line;
    }
    // Kafka's usual layout, a stack frame and a JSON record begin so. Most lines end here.
    if (line.front() == '[' || line.front() == '\t' || line.front() == '{') {
        return line;
    }

    if (const std::size_t size = syslogPrefixSize(line); size > 0) {
        constexpr std::string_view kEscapedTab = "#011"; // as rsyslog writes the indentation of a stack frame
        line.remove_prefix(size);
        return line.starts_with(kEscapedTab) ? line.substr(kEscapedTab.size()) : line;
    }
    return leadingTime(line) != 0 ? withoutRuntimeTime(line) : line;
}

} // namespace

LineHead headOf(std::string_view line)
{
    constexpr std::size_t kLongestHead = 120; // a level further right is taken for a word of the message

    std::int64_t time = 0;
    for (std::size_t at = 0; at < std::min(line.size(), kLongestHead); ++at) {
        const bool mayBeginYear = line[at] == '2';
        if (mayBeginYear && time == 0) {
            time = leadingTime(line.substr(at));
            if (time != 0) {
                at += kSecondsEnd - 1;
            }
        } else if (const LevelWord* const word = levelWordAt(line, at)) {
            return {.level = word->level, .time = time, .size = at + word->name.size()};
        }
    }
    return {};
}

std::optional<std::size_t> startOfEntryIn(std::string_view line)
{
    constexpr std::size_t kLongestPrefix = 400; // Loki's labels are long

    const std::string_view start = line.substr(0, kLongestPrefix);
    for (std::size_t at = start.find('2'); at != std::string_view::npos; at = start.find('2', at + 1)) {
        if (leadingTime(line.substr(at)) == 0) {
            continue;
        }
        const LineHead rest = headOf(line.substr(at + kSecondsEnd));
        if (rest.level == LogLevel::None || rest.time != 0) {
            continue;
        }
        // A message or an exception can quote a line of another log.
        const std::string_view prefix = line.substr(0, at);
        if (hasLevel(prefix) || prefix.find("Exception") != std::string_view::npos) {
            return std::nullopt;
        }
        return prefix.ends_with('[') ? at - 1 : at;
    }
    return std::nullopt;
}

[[gnu::flatten]] BareLine withoutPrefix(std::string_view line)
{
    BareLine bare = withoutViewerPrefix(line);
    bare.text = withoutCollectorPrefix(bare.text);
    return bare;
}

} // namespace core
