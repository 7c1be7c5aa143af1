// An entry of a log is a line with a time, and the lines without one that belong to it, such as a stack trace. A log
// with the newest line first comes in two forms, and the file does not say which:
//   - Every line is reversed, as by tac. A stack trace is then upside down, and above the first line of its entry.
//   - Only the entries are reversed, as by a log viewer. Each of them still reads from top to bottom.
// The runs of lines without a time vote on the form. Then the lines, or the entries, are turned round.

#include "core/case/server_log/line_order.h"

#include <algorithm>
#include <span>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/case/log_lines/json_line.h"
#include "core/case/log_lines/log_lines.h"

namespace core {

namespace {

/// Returns a line without colour codes and without the prefix that a tool such as journalctl has put before it. Of a
/// JSON record, it returns the first line.
std::string ownWordsOf(std::string_view line)
{
    constexpr std::size_t kLookedAt = 4'096;
    const std::string plain = plainText(line.substr(0, kLookedAt));
    const std::string_view bare = withoutPrefix(plain).text;
    const std::string words = linesOfJsonRecord(bare).value_or(std::string(bare));
    return std::string(withoutBlanks(std::string_view(words).substr(0, words.find('\n'))));
}

/// What a line shows about the order of the lines around it.
struct OrderClues {
    bool beginsEntry = false;
    bool invitesMoreLines = false; // any line but INFO may have a stack trace, and a colon announces a list
    bool isStackFrame = false;
};

OrderClues orderCluesOf(std::string_view line)
{
    const std::string words = ownWordsOf(line);
    const LineHead head = headOf(words);
    return {.beginsEntry = head.time != 0,
            .invitesMoreLines = head.level != LogLevel::Info || words.ends_with(':'),
            .isStackFrame = words.starts_with("at ") || words.starts_with("... ")};
}

/// Returns the first line at or after `from` that begins an entry, or the number of lines if none does.
std::size_t nextEntryLine(const std::vector<OrderClues>& lines, std::size_t from)
{
    while (from < lines.size() && !lines[from].beginsEntry) {
        ++from;
    }
    return from;
}

/// Judges the lines from `first` up to `end`, none of which has a time. The vote is positive if they seem to belong to
/// the entry above them, and negative if to the one below.
int voteOfLinesWithoutTime(const std::vector<OrderClues>& lines, std::size_t first, std::size_t end)
{
    // A stack trace begins with the exception and ends with a frame. That is the surer sign, and counts twice.
    const bool beginsWithFrame = lines[first].isStackFrame;
    const bool endsWithFrame = lines[end - 1].isStackFrame;
    if (beginsWithFrame != endsWithFrame) {
        return endsWithFrame ? 2 : -2;
    }

    const bool fitsAbove = first > 0 && lines[first - 1].invitesMoreLines;
    const bool fitsBelow = end < lines.size() && lines[end].invitesMoreLines;
    if (fitsAbove != fitsBelow) {
        return fitsAbove ? 1 : -1;
    }
    return 0;
}

bool areEntriesUpright(const std::vector<OrderClues>& lines)
{
    std::int64_t votes = 0;
    for (std::size_t first = 0; first < lines.size();) {
        const std::size_t end = nextEntryLine(lines, first);
        if (end > first) {
            votes += voteOfLinesWithoutTime(lines, first, end);
        }
        first = end + 1;
    }
    // Without evidence either way, every line is taken to be reversed, as by tac. If every line has a time, both forms
    // give the same result.
    return votes > 0;
}

void reverseEachEntry(std::vector<NumberedLine>& lines, const std::vector<OrderClues>& clues)
{
    for (std::size_t first = 0; first < lines.size();) {
        const std::size_t end = nextEntryLine(clues, first + 1);
        std::ranges::reverse(std::span(lines).subspan(first, end - first));
        first = end;
    }
}

} // namespace

bool isNewestFirst(std::string_view start)
{
    constexpr std::int64_t kEnoughRises = 50;

    std::int64_t firstTime = 0;
    std::int64_t lastTime = 0;
    std::int64_t rises = 0;
    std::int64_t falls = 0;
    for (const std::string_view line : piecesOf(start, "\n")) {
        const std::int64_t time = headOf(ownWordsOf(line)).time;
        if (time == 0) {
            continue;
        }
        if (firstTime == 0) {
            firstTime = time;
        } else if (time > lastTime) {
            ++rises;
        } else if (time < lastTime) {
            ++falls;
        }
        lastTime = time;

        if (rises > falls + kEnoughRises) { // an ordinary log need not be read any further
            return false;
        }
    }

    // The time also falls in an ordinary log: a little where threads overtake each other, and where logs were joined
    // with cat. So falls must far outnumber rises, and one or two only count if they span more than threads explain.
    constexpr std::int64_t kAmongThreadsMs = 1'000;
    const bool mostlyFalls = falls > 2 * rises;
    const bool isMoreThanThreads = falls > 2 || firstTime > lastTime + kAmongThreadsMs;
    return mostlyFalls && isMoreThanThreads;
}

std::vector<NumberedLine> inLoggedOrder(std::string_view text)
{
    // No line that says anything is shorter. Without this limit, the list for a text of very short lines would take
    // many times the memory of the text.
    constexpr std::size_t kShortestLine = 8;

    std::vector<NumberedLine> lines;
    std::vector<OrderClues> clues; // one for each of `lines`
    for (std::int64_t number = 1; !text.empty(); ++number) {
        const std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        if (withoutBlanks(line).size() >= kShortestLine) {
            lines.push_back({line, number});
            clues.push_back(orderCluesOf(line));
        }
    }

    // An upright entry is turned round twice, and so stays upright.
    if (areEntriesUpright(clues)) {
        reverseEachEntry(lines, clues);
    }
    std::ranges::reverse(lines);
    return lines;
}

} // namespace core
