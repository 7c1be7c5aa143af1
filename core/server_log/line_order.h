#pragma once
// Logs with the newest line first, as journalctl -r, tac and the exports of log viewers give them.

#include <cstdint>
#include <string_view>
#include <vector>

namespace core {

/// Such a log is held in memory to be turned round.
inline constexpr std::size_t kMostReversedBytes = std::size_t{16} << 20;

/// Whether the times in this start of a log run backwards. A few do in any log, and so do logs joined with cat.
bool isNewestFirst(std::string_view start);

struct NumberedLine {
    std::string_view text;
    std::int64_t number = 0; // in the file, from 1
};
/// The lines as they were logged. A stack trace may be reversed with the rest, or follow its line as usual.
std::vector<NumberedLine> inLoggedOrder(std::string_view text);

} // namespace core
