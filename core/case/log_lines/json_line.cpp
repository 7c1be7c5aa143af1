// Docker's json-file driver, log4j's JSON layouts, Logstash and ECS each write one object a line, with their own names
// for the same things. The members that matter are collected, and written as
//
//   [TIME] LEVEL MESSAGE (LOGGER)
//   STACK TRACE
//
// so that the rest of the reader needs to know only one layout. No JSON parser is used, because a record that was cut
// off must still be read. The scan only tells keys from string values, and whether it is inside the exception's object.
//
// Only string values are read. A numeric time or an array of frames is skipped, so such a record has no time or no
// stack trace. Members of nested objects other than the exception count as the record's own, as "log": {"level": ...}
// must.

#include "core/case/log_lines/json_line.h"

#include <algorithm>
#include <charconv>

namespace core {

namespace {

/// Appends what the escape sequence at `at` stands for, and moves behind it. The caller ensures that the
/// backslash is not the last character of `json`.
void appendEscaped(std::string& text, std::string_view json, std::size_t& at)
{
    const char letter = json[at + 1];
    at += 2;

    if (letter == 'u') {
        // Anything but ASCII becomes '?'. Nearly all patterns of known messages are ASCII. The few in Chinese do not
        // match if a layout escapes them, which is accepted.
        const std::string_view hex = json.substr(at, 4);
        unsigned code = 0;
        std::from_chars(hex.data(), hex.data() + hex.size(), code, 16);
        text += code < 0x80 ? static_cast<char>(code) : '?';
        at += hex.size();
    } else if (letter == 'n') {
        text += '\n';
    } else if (letter == 't') {
        text += '\t';
    } else if (letter != 'r') { // CRLF becomes a plain newline
        text += letter;
    }
}

/// Reads the string whose opening quote is at `at`, and moves behind it.
std::string takeJsonString(std::string_view json, std::size_t& at)
{
    std::string text;
    ++at;
    while (at < json.size() && json[at] != '"') {
        std::size_t end = at;
        while (end < json.size() && json[end] != '"' && json[end] != '\\') {
            ++end;
        }
        text.append(json.substr(at, end - at));
        at = end;

        const bool isAtWholeEscape = at + 1 < json.size() && json[at] == '\\';
        if (!isAtWholeEscape) {
            break;
        }
        appendEscaped(text, json, at);
    }
    ++at;
    return text;
}

bool isOneOf(std::string_view key, std::initializer_list<std::string_view> keys)
{
    return std::ranges::find(keys, key) != keys.end();
}

std::string inCapitals(std::string word)
{
    for (char& c : word) {
        if (c >= 'a' && c <= 'z') {
            c = static_cast<char>(c - 'a' + 'A');
        }
    }
    return word;
}

/// The members of one record, whichever layout has named them.
struct JsonLogRecord {
    std::string time;
    std::string level;
    std::string message;
    std::string logger;
    std::string stackTrace; // with a newline before it
    std::string exceptionClass;
    std::string exceptionMessage;

    void take(std::string_view key, std::string value, bool inException)
    {
        // "log" and "time" are Docker's names, "MESSAGE" is journald's, those with a dot are from ECS, those with an
        // underscore mostly from Logstash, and those in camel case from log4j's layouts.
        if (isOneOf(key, {"stack_trace", "stacktrace", "stackTrace", "error.stack_trace", "exception", "throwable"})) {
            stackTrace += '\n' + value;
        } else if (inException) { // its "message" must not replace that of the record
            if (isOneOf(key, {"name", "exception_class", "type"})) {
                exceptionClass = std::move(value);
            } else if (isOneOf(key, {"message", "exception_message"})) {
                exceptionMessage = std::move(value);
            }
        } else if (isOneOf(key, {"log", "message", "msg", "MESSAGE"})) {
            message = std::move(value);
        } else if (isOneOf(key, {"level", "log.level", "severity", "loglevel"})) {
            level = inCapitals(std::move(value));
        } else if (isOneOf(key, {"@timestamp", "timestamp", "time", "ts"})) {
            time = std::move(value);
        } else if (isOneOf(key, {"logger", "logger_name", "loggerName", "log.logger"})) {
            logger = std::move(value);
        }
    }

    std::string lines() &&
    {
        // A record without a level, such as Docker's, is only an envelope around a line that has its own head.
        if (level.empty()) {
            return std::move(message) + stackTrace;
        }

        std::string text = '[' + time + "] " + level + ' ' + message;
        if (!logger.empty()) {
            text += " (" + logger + ')';
        }
        // A stack trace begins with the exception, so its class and message are only needed without one.
        if (!stackTrace.empty()) {
            text += stackTrace;
        } else if (!exceptionClass.empty()) {
            text += '\n' + exceptionClass + ": " + exceptionMessage;
        }
        return text;
    }
};

/// Follows the braces of a record, to know whether a member belongs to the object that describes the exception.
class JsonNesting {
public:
    /// `key` is the last one before the brace.
    void open(std::string_view key)
    {
        ++depth_;
        if (depth_ > 1 && !inException() && isOneOf(key, {"thrown", "exception", "error"})) {
            exceptionDepth_ = depth_;
        }
    }

    void close()
    {
        if (depth_ == exceptionDepth_) {
            exceptionDepth_ = 0;
        }
        --depth_;
    }

    bool inException() const { return exceptionDepth_ > 0; }

private:
    int depth_ = 0;
    int exceptionDepth_ = 0; // 0: outside
};

JsonLogRecord recordIn(std::string_view line)
{
    JsonLogRecord record;
    JsonNesting nesting;
    std::string key;
    bool afterColon = false; // with only blanks between, so that a string is a value

    for (std::size_t at = 0; at < line.size();) {
        const char c = line[at];
        if (c == '"') {
            std::string text = takeJsonString(line, at);
            if (afterColon) {
                record.take(key, std::move(text), nesting.inException());
            } else {
                key = std::move(text);
            }
            continue;
        }

        if (c == '{') {
            nesting.open(key);
        } else if (c == '}') {
            nesting.close();
        }
        // After a value, the comma or brace that follows it clears the flag.
        afterColon = c == ':' || (afterColon && c == ' ');
        ++at;
    }
    return record;
}

} // namespace

std::optional<std::string> linesOfJsonRecord(std::string_view line)
{
    // The test for '{' is implied by the other two, and is there for speed: every line of a log comes here, and its
    // first character rules out nearly all.
    const bool startsWithKey = line.starts_with('{') && (line.starts_with("{\"") || line.starts_with("{ \""));
    if (!startsWithKey) {
        return std::nullopt;
    }

    JsonLogRecord record = recordIn(line);
    if (record.message.empty()) {
        return std::nullopt;
    }
    return std::move(record).lines();
}

} // namespace core
