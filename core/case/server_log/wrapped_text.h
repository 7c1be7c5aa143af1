#pragma once
// Text that was pasted from a terminal or a mail, where long lines have been broken into several.

#include "core/case/server_log/log_digest.h"

namespace core {

enum class Wrapping : std::uint8_t {
    BetweenWords, // a mail program breaks before a word that does not fit, and may quote each line with ">"
    InsideWords   // a terminal breaks at exactly its width
};

/// One line as it was logged, and the lines of the text that it was joined from, counted from 1.
struct UnwrappedLine {
    std::string text = {};
    std::int64_t firstLine = 0;
    std::int64_t lastLine = 0;
};

/// Joins the lines of `text` on the assumption that it was wrapped in this way.
std::vector<UnwrappedLine> unwrapLines(std::string_view text, Wrapping wrapping);

/// Whether the matches that were found in the joined lines are more exact than those found `before`.
bool isBetterReading(const std::vector<LogMatch>& joined, const std::vector<LogMatch>& before);

} // namespace core
