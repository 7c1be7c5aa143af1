#include "core/server_log/log_lines.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <re2/re2.h>

#include "core/base/escape.h"
#include "core/base/pieces.h"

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

bool isNameCharacter(char c)
{
    return isLetter(c) || isDecimal(c) || c == '_' || c == '-' || c == '.';
}

/// Of "2025-03-04 10:00:00,123" or ISO 8601 at the start of `text`; 0 if there is none.
std::int64_t leadingTime(std::string_view text)
{
    constexpr std::size_t kSecondsEnd = 19;
    if (text.size() < kSecondsEnd || text[4] != '-' || text[7] != '-' || text[13] != ':' || text[16] != ':') {
        return 0;
    }
    bool valid = true;
    const auto number = [&](std::size_t at, std::size_t digits) __attribute__((always_inline))
    {
        int value = 0;
#pragma GCC unroll 4
        for (std::size_t i = 0; i < digits; ++i) {
            valid &= isDecimal(text[at + i]);
            value = value * 10 + (text[at + i] - '0');
        }
        return value;
    };
    using namespace std::chrono;
    const year_month_day date{year{number(0, 4)}, month{static_cast<unsigned>(number(5, 2))},
                              day{static_cast<unsigned>(number(8, 2))}};
    const milliseconds time = hours{number(11, 2)} + minutes{number(14, 2)} + seconds{number(17, 2)};
    if (!valid || !date.ok()) {
        return 0;
    }
    const bool hasFraction = text.size() >= kSecondsEnd + 4 && (text[kSecondsEnd] == ',' || text[kSecondsEnd] == '.');
    const int fraction = hasFraction ? number(kSecondsEnd + 1, 3) : 0;
    return std::max<std::int64_t>((sys_days(date).time_since_epoch() + time).count() + (valid ? fraction : 0), 0);
}

/// "Dec 26 05:51:03 host kafka-server-start.sh[812]: "
std::size_t syslogPrefixSize(std::string_view line)
{
    constexpr std::size_t kLongestPrefix = 160;
    const std::size_t close = line.substr(0, kLongestPrefix).find("]: ");
    std::size_t open = close == std::string_view::npos ? 0 : close;
    while (open > 0 && isDecimal(line[open - 1])) {
        --open;
    }
    const bool isPid = open > 1 && open < close && line[open - 1] == '[' && isNameCharacter(line[open - 2]);
    return isPid && headOf(line.substr(0, open)).level == LogLevel::None ? close + 3 : 0;
}

/// Reads the string that starts at `at`, and moves behind it.
std::string jsonString(std::string_view json, std::size_t& at)
{
    std::string text;
    for (++at; at < json.size() && json[at] != '"';) {
        std::size_t end = at;
        while (end < json.size() && json[end] != '"' && json[end] != '\\') {
            ++end;
        }
        text.append(json.substr(at, end - at));
        at = end;
        if (at + 1 >= json.size() || json[at] != '\\') {
            break;
        }
        const char escaped = json[at + 1];
        at += 2;
        if (escaped == 'u') {
            const std::string_view hex = json.substr(at, 4);
            unsigned code = 0;
            std::from_chars(hex.data(), hex.data() + hex.size(), code, 16);
            text += code < 0x80 ? static_cast<char>(code) : '?';
            at += hex.size();
        } else if (escaped != 'r') {
            text += escaped == 'n' ? '\n' : escaped == 't' ? '\t' : escaped;
        }
    }
    ++at;
    return text;
}

bool isOneOf(std::string_view key, std::initializer_list<std::string_view> keys)
{
    return std::ranges::find(keys, key) != keys.end();
}

/// The members of Docker's json-file, log4j's JSON layouts, Logstash and ECS.
struct JsonRecord {
    std::string time, level, message, logger, trace;
    std::string thrownClass, thrownMessage;

    void take(std::string_view key, std::string value, bool inThrown)
    {
        if (isOneOf(key, {"stack_trace", "stacktrace", "stackTrace", "error.stack_trace", "exception", "throwable"})) {
            trace += '\n' + value;
        } else if (inThrown) {
            if (isOneOf(key, {"name", "exception_class", "type"})) {
                thrownClass = std::move(value);
            } else if (isOneOf(key, {"message", "exception_message"})) {
                thrownMessage = std::move(value);
            }
        } else if (isOneOf(key, {"log", "message", "msg", "MESSAGE"})) {
            message = std::move(value);
        } else if (isOneOf(key, {"level", "log.level", "severity", "loglevel"})) {
            level = std::move(value);
        } else if (isOneOf(key, {"@timestamp", "timestamp", "time", "ts"})) {
            time = std::move(value);
        } else if (isOneOf(key, {"logger", "logger_name", "loggerName", "log.logger"})) {
            logger = std::move(value);
        }
    }

    std::string lines() &&
    {
        if (level.empty()) { // only an envelope
            return std::move(message) + trace;
        }
        std::ranges::transform(level, level.begin(),
                               [](char c) { return isLetter(c) ? static_cast<char>(c & ~0x20) : c; });
        const bool thrown = trace.empty() && !thrownClass.empty();
        return '[' + time + "] " + level + ' ' + message + (logger.empty() ? "" : " (" + logger + ')') +
               (thrown ? '\n' + thrownClass + ": " + thrownMessage : trace);
    }
};

void maskSecrets(std::string& text)
{
    struct Mask {
        Mask(const std::string& regex, const char* replacement)
            : pattern("(?is)" + regex, RE2::Latin1)
            , rewrite(replacement)
        {
        }
        RE2 pattern;
        const char* rewrite;
    };
    static const std::string secret =
        R"([\w.-]*(?:passw(?:or)?d|pwd|passphrase|secret|token|credentials?|jaas\.config|)"
        R"(user\.info|authorization|\bsalt\b|(?:api|access|account|private|keystore|stored|server)[._-]?key)[\w.-]*)";
    static const std::string value = R"re((?:\\?"(?:\\.|[^"])*"?|'[^']*'?|[^\n]+))re";
    static const Mask masks[] = {
        {"(name='?" + secret + R"(\b.*?\bvalue=))" + value, R"(\1***)"},
        {"(" + secret + R"((?:\\?["']?\s*(?:=|->)|\\?["']\s*:)\s*))" + value, R"(\1***)"},
        {"(--" + secret + " +)" + value, R"(\1***)"},
        {R"re((\bpassw(?:or)?d +)"[^"]*"?)re", R"(\1***)"},
        {"(Value not specified for key ').*(' in JAAS)", R"(\1***\2)"}, // a part of a badly quoted password
        // Fewer names, since a colon also follows the class of an exception.
        {R"((\b[\w.-]*(?:passw(?:or)?d|secret|token|authorization|api[._-]?key)\\?["']?\s*:\s*))" + value, R"(\1***)"},
        // A JAAS login module names its users in its options, and in the options that hold their passwords.
        {R"((\buser_)[\w.@-]+(\s*=\s*))" + value, R"(\1***\2***)"},
        {R"re((\b(?:username|principal)\s*=\s*)(?:\\?"[^"]*"?|'[^']*'?))re", R"(\1***)"},
        {R"((LoginModule\b.*?\busername\s*=\s*)[^\s;]+)", R"(\1***)"},
        {"(Invalid value ).*( for configuration " + secret + ")", R"(\1***\2)"},
        {R"((://[^/\s:@]*:)[^\s]*@)", R"(\1***@)"},
        {R"re((\w://[^\s?#"']*[?#])[^\s"')\]]+)re", R"(\1***)"}, // any parameter of a URL can grant access
        {R"((\b(?:[\w-]*signature|sig|pass|passcode|cookie|sessionkey)\s*=\s*)[^\s&;,]+)", R"(\1***)"},
        {R"((\bcookie: *)[^\n]+)", R"(\1***)"},
        {R"re((digest\b["',:= ]+[^\s:"']+:)[^\s"'][^\s,"']*)re", R"(\1***)"}, // an identity of ZooKeeper
        {R"(((?:^|\s)(?:-u|--user) +[^\s:]+:)\S+)", R"(\1***)"},
        {R"((jdbc:oracle:\w+:[^\s/@]+/)\S*@)", R"(\1***@)"},
        {"(<" + secret + ">)[^<]+", R"(\1***)"},
        {R"re((\bpassw(?:or)?d +)'[^']*'?)re", R"(\1***)"},
        // These are known by their shape: JWT, keys of AWS, tokens of GitHub, Slack and Vault, Basic authentication.
        {R"((?-i)\b(?:eyJ[\w-]{8,}\.[\w.-]+|A[KS]IA[A-Z0-9]{16}|gh[pousr]_\w{20,}|xox[a-z]-[\w-]{10,}|hv[sb]\.[\w-]{20,}))",
         "***"},
        {R"((?-i)(\bBasic +)[A-Za-z0-9+/]+[A-Z0-9+/][A-Za-z0-9+/]{6,}=*)", R"(\1***)"},
        {R"((\bbearer +)[\w.~+/=-]{8,})", R"(\1***)"},
        {"(-----BEGIN [A-Z ]*KEY-----).*", R"(\1***)"},
    };
    // The content of records, as clients, Streams, Connect and their parsers print it. A value after a quoted name is
    // that of a setting.
    static const Mask payloadMasks[] = {
        {R"re(((?:(?:^|[^\w.-])keys?|(?:^|[^']. |[^\w. -])(?:values?|payload|headers))\\?["']?\s*[=:]\s*).+)re",
         R"(\1***)"},
        {R"((\brecord \(key |\bfor key |\bwith key |deserialize data |Unrecognized token |\[Source: ).+)", R"(\1***)"},
    };
    static const RE2 requestType(R"(\b(Request|Response)Header\(apiKey=([A-Z_]+),)", RE2::Latin1); // is no secret
    RE2::GlobalReplace(&text, requestType, R"(\1Header(\2,)");
    for (const Mask& mask : masks) {
        RE2::GlobalReplace(&text, mask.pattern, mask.rewrite);
    }
    if (text.find("ConfigException") == std::string::npos) { // its keys and values are those of settings
        for (const Mask& mask : payloadMasks) {
            RE2::GlobalReplace(&text, mask.pattern, mask.rewrite);
        }
    }
}

/// Moves both ends to a blank nearby, since a word that is cut reads like another.
void leaveOut(std::string& quote, std::size_t from, std::size_t to)
{
    constexpr std::size_t kLongestWord = 20;
    for (std::size_t* const at : {&from, &to}) {
        for (int i = 0; i < 3 && (static_cast<unsigned char>(quote[*at]) & 0xC0U) == 0x80; ++i) {
            --*at;
        }
    }
    const std::size_t before = quote.rfind(' ', from);
    const std::size_t after = quote.find(' ', to - 1);
    from = before != std::string::npos && from - before < kLongestWord ? before : from;
    to = after != std::string::npos && after + 1 - to < kLongestWord ? after + 1 : to;
    quote.replace(from, to - from, to == quote.size() ? " ..." : " ... ");
}

/// Leaves out the sentences after the decisive words, then the start of all paths but the first, then the middle.
void shortenQuote(std::string& quote, std::string_view decisive)
{
    constexpr std::size_t kKeptAtEachEnd = 110;
    constexpr std::size_t kLongest = 2 * kKeptAtEachEnd + 20;
    constexpr std::size_t kNone = std::string::npos;
    const auto words = [&] { return decisive.empty() ? kNone : quote.find(decisive); };
    if (const std::size_t stop = words() == kNone ? kNone : quote.find(". ", words() + decisive.size());
        quote.size() > kLongest && stop != kNone && quote[stop - 1] != '.') {
        quote.replace(stop, kNone, ". ...");
    }
    constexpr std::size_t kKeptOfPath = 30;
    for (std::size_t at = quote.rfind(" /"); quote.size() > kLongest && at > quote.find(" /");
         at = quote.rfind(" /", at - 1)) {
        const std::size_t size = std::min(quote.find(' ', at + 1), quote.size()) - at - 1;
        if (size > 2 * kKeptOfPath && static_cast<unsigned char>(quote[at + 1 + size - kKeptOfPath]) < 0x80) {
            quote.replace(at + 1, size - kKeptOfPath, "...");
        }
    }
    if (quote.size() <= kLongest) {
        return;
    }
    const std::size_t at = words();
    if (at == kNone || at + decisive.size() <= kKeptAtEachEnd || at >= quote.size() - kKeptAtEachEnd) {
        return leaveOut(quote, kKeptAtEachEnd, quote.size() - kKeptAtEachEnd);
    }
    constexpr std::size_t kAround = 50;
    if (const std::size_t end = std::max(at + decisive.size() + kAround, kLongest - kAround);
        end + kAround < quote.size()) {
        leaveOut(quote, end, quote.size());
    }
    if (at > kKeptAtEachEnd + kAround) {
        leaveOut(quote, kKeptAtEachEnd - kAround, at - kAround);
    }
}

} // namespace

LineHead headOf(std::string_view line)
{
    constexpr std::size_t kLongestHead = 120;
    constexpr std::size_t kTimeSize = 19;
    struct Word {
        std::string_view name;
        LogLevel level;
    };
    static constexpr auto kLevels = std::to_array<Word>({{"INFO", LogLevel::Info},
                                                         {"WARNING", LogLevel::Warn},
                                                         {"WARN", LogLevel::Warn},
                                                         {"ERROR", LogLevel::Error},
                                                         {"FATAL", LogLevel::Fatal},
                                                         {"DEBUG", LogLevel::Info},
                                                         {"TRACE", LogLevel::Info}});
    LineHead head;
    for (std::size_t at = 0; at < std::min(line.size(), kLongestHead); ++at) {
        const char c = line[at];
        if (c == '2' && head.time == 0) {
            head.time = leadingTime(line.substr(at));
            at += head.time != 0 ? kTimeSize - 1 : 0;
        } else if (c >= 'D' && c <= 'W' && (at == 0 || !isNameCharacter(line[at - 1]))) {
            for (const Word& word : kLevels) {
                const std::size_t end = at + word.name.size();
                if (c == word.name[0] && line.substr(at).starts_with(word.name) &&
                    (end == line.size() || !isNameCharacter(line[end]))) {
                    return {word.level, head.time, end};
                }
            }
        }
    }
    return {};
}

[[gnu::flatten]] BareLine withoutPrefix(std::string_view line)
{
    BareLine bare{line};
    std::string_view& text = bare.text;
    if (text.starts_with("│")) { // the frame of k9s
        text.remove_prefix(std::string_view("│").size());
        text.remove_suffix(text.ends_with("│") ? std::string_view("│").size() : 0);
    } else if (constexpr std::string_view kPod = "[pod/";
               text.starts_with(kPod) && text.find("] ") != std::string_view::npos) {
        bare.container = text.substr(kPod.size(), text.find("] ") - kPod.size());
        text.remove_prefix(text.find("] ") + 2);
    } else if (!text.empty() && isLetter(text.front())) {
        const auto name = static_cast<std::size_t>(std::ranges::find_if_not(text, isNameCharacter) - text.begin());
        const std::size_t bar = text.find_first_not_of(' ', name);
        if (bar != std::string_view::npos && bar > name && text[bar] == '|' &&
            headOf(text.substr(0, name)).level == LogLevel::None) {
            bare.container = text.substr(0, name);
            text.remove_prefix(text.substr(bar).starts_with("| ") ? bar + 2 : bar + 1);
        }
    }
    if (text.empty() || text.front() == '[' || text.front() == '\t' || text.front() == '{') {
        return bare;
    }
    if (const std::size_t syslog = syslogPrefixSize(text); syslog > 0) {
        text.remove_prefix(syslog);
        text.remove_prefix(text.starts_with("#011") ? 4 : 0);
        return bare;
    }
    if (leadingTime(text) == 0) {
        return bare;
    }
    // The time of the container runtime, unless it is the line's only one.
    constexpr std::size_t kDateAndBlank = 11;
    constexpr std::size_t kStreamAndTag = std::string_view("stdout F ").size();
    const std::string_view rest = text.substr(std::min(text.find(' ', kDateAndBlank), text.size() - 1) + 1);
    if (rest.starts_with("stdout ") || rest.starts_with("stderr ")) {
        text = rest.substr(std::min(kStreamAndTag, rest.size()));
    } else if (const LineHead head = headOf(rest); (head.level == LogLevel::None || head.time != 0) &&
                                                   headOf(text.substr(0, text.size() - rest.size())).size == 0) {
        text = rest;
    }
    return bare;
}

std::optional<std::string> linesOfJsonRecord(std::string_view line)
{
    if (!line.starts_with('{')) {
        return std::nullopt;
    }
    if (!line.starts_with("{\"") && !line.starts_with("{ \"")) {
        return std::nullopt;
    }
    JsonRecord record;
    std::string key;
    bool isValue = false;
    int depth = 0;
    int thrownDepth = 0; // of the object that describes the exception; 0: outside
    for (std::size_t at = 0; at < line.size();) {
        const char c = line[at];
        if (c == '"') {
            std::string text = jsonString(line, at);
            if (isValue) {
                record.take(key, std::move(text), thrownDepth > 0);
            } else {
                key = std::move(text);
            }
            continue;
        }
        if (c == '{' && ++depth > 1 && thrownDepth == 0 && isOneOf(key, {"thrown", "exception", "error"})) {
            thrownDepth = depth;
        } else if (c == '}' && depth-- == thrownDepth) {
            thrownDepth = 0;
        }
        isValue = c == ':' || (isValue && c == ' ');
        ++at;
    }
    return record.message.empty() ? std::nullopt : std::optional(std::move(record).lines());
}

std::string withoutHosts(std::string quote)
{
    static const RE2 hosts[] = {
        RE2(R"((://(?:[^/\s@]*@)?)[\w.-]+)", RE2::Latin1),
        RE2(R"(()[\w.-]*/?(?:\b\d{1,3}(?:\.\d{1,3}){3}\b|\[[0-9a-fA-F]*:[0-9a-fA-F:%]*:[0-9a-fA-F%]*\]))", RE2::Latin1),
        RE2(R"((UnknownHostException: |No subject alternative DNS name matching |\bhost(?:name)? ?[=:] ?'?)[\w.-]+(?:: [\w.-]+:)?)",
            RE2::Latin1),
    };
    static const RE2 withPort(R"(\b(?:\d+[A-Za-z]{2}|[A-Za-z])[\w.-]*(/<unresolved>)?(:\d{2,5}\b))", RE2::Latin1);
    static const RE2 user(R"(\bUser:[^\s)\]]+)", RE2::Latin1);
    for (const RE2& host : hosts) {
        RE2::GlobalReplace(&quote, host, R"(\1HOST)");
    }
    RE2::GlobalReplace(&quote, withPort, R"(HOST\1\2)");
    RE2::GlobalReplace(&quote, user, "User:***");
    return quote;
}

std::string safeQuote(std::string_view text, std::string_view decisive)
{
    std::string quote(withoutBlanks(text));
    maskSecrets(quote);
    std::ranges::replace(quote, '\t', ' ');
    shortenQuote(quote, decisive);
    return escapeName(quote);
}

} // namespace core
