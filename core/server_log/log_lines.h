#pragma once
// One line of a log: what Docker, Kubernetes, systemd or a JSON layout has put around it, its level and time, and the
// form in which it may be shown.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace core {

/// None: the text has no levels, as when only an exception was pasted.
enum class LogLevel : std::uint8_t { Info, Warn, None, Error, Fatal };

struct LineHead {
    LogLevel level = LogLevel::None;
    std::int64_t time = 0; // ms since 1970 as if the log's zone were UTC; 0: none
    std::size_t size = 0;  // up to the end of the level
};
LineHead headOf(std::string_view line);

struct BareLine {
    std::string_view text;
    std::string_view container = {}; // as named by docker compose or kubectl --prefix
};
BareLine withoutPrefix(std::string_view line);

/// The lines that a JSON log record stands for; nothing if `line` is not one. The record may be cut off.
std::optional<std::string> linesOfJsonRecord(std::string_view line);

/// With HOST in the place of host names and IP addresses, and without the names of users.
std::string withoutHosts(std::string quote);

/// Credentials and record content are masked, control characters escaped, and a long text is shortened around the words
/// in `decisive`.
std::string safeQuote(std::string_view text, std::string_view decisive = {});

} // namespace core
