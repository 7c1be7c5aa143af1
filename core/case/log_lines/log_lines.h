#pragma once
// Takes one line of a log apart: what Docker, Kubernetes or systemd has put before it, and its level and time.

#include <cstdint>
#include <optional>
#include <string_view>

namespace core {

/// In the order of severity. None means that the text has no levels, as when only an exception was pasted. It lies
/// between Warn and Error, because such a text may well be an error. DEBUG and TRACE count as Info.
enum class LogLevel : std::uint8_t { Info, Warn, None, Error, Fatal };

/// The start of a line up to its level, such as "[2025-03-04 10:00:00,123] ERROR".
struct LineHead {
    LogLevel level = LogLevel::None;
    std::int64_t time = 0; // ms since 1970 as if the log's zone were UTC; 0: none
    std::size_t size = 0;  // up to the end of the level
};

/// Finds the level near the start of a line, and the time before it. A line without a level has no head, so its time
/// and size are 0 too.
LineHead headOf(std::string_view line);

/// Returns where the first line of an entry begins behind an unknown prefix: at the last time before its level, or at
/// the bracket in front of that. Returns nothing for any other line.
std::optional<std::size_t> startOfEntryIn(std::string_view line);

/// A line as the broker wrote it. Both members are parts of the line that was given.
struct BareLine {
    std::string_view text;
    std::string_view container = {}; // as named by docker compose or kubectl --prefix
};

/// Removes what the tools that collect and show logs have put around a line.
BareLine withoutPrefix(std::string_view line);

} // namespace core
