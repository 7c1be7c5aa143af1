#pragma once
// Logs with the newest line first, as journalctl -r, tac and the exports of log viewers give them.

#include <cstdint>
#include <string_view>
#include <vector>

namespace core {

/// A log with the newest line first is held in memory to be turned round, so only this much of it is read.
/// MessageScanner keeps the start of the file, which has the newest lines, and the user is told that the rest was not
/// read.
inline constexpr std::size_t kMostReversedBytes = std::size_t{16} << 20;

/// Tells whether the times in this start of a log run backwards throughout.
bool isNewestFirst(std::string_view start);

/// A line with its number in the file, by which a finding refers to it.
struct NumberedLine {
    std::string_view text;
    std::int64_t number = 0; // from 1
};

/// Returns the lines of a log with the newest line first in the order in which they were logged. Its stack traces may
/// be reversed with the rest, or follow their lines as usual.
/// Lines of fewer than eight characters are left out.
std::vector<NumberedLine> inLoggedOrder(std::string_view text);

} // namespace core
