#include "core/server_log/line_order.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/server_log/log_lines.h"

namespace core {

namespace {

/// What a line says without what was put around it. Of a JSON record, the first line.
std::string ownWordsOf(std::string_view line)
{
    constexpr std::size_t kLookedAt = 4'096;
    const std::string plain = plainText(line.substr(0, kLookedAt));
    const std::string_view bare = withoutPrefix(plain).text;
    const std::string words = linesOfJsonRecord(bare).value_or(std::string(bare));
    return std::string(withoutBlanks(std::string_view(words).substr(0, words.find('\n'))));
}

struct LineKind {
    bool head = false;      // of an entry
    bool continued = false; // it is of a kind that further lines often follow
    bool frame = false;
};

LineKind kindOfLine(std::string_view line)
{
    const std::string words = ownWordsOf(line);
    const LineHead head = headOf(words);
    return {head.time != 0, head.level != LogLevel::Info || words.ends_with(':'),
            words.starts_with("at ") || words.starts_with("... ")};
}

/// Each block of lines without a time votes: by the end that has the exception, or else by the entries around it.
bool followsItsEntry(const std::vector<LineKind>& kinds)
{
    std::int64_t votes = 0;
    for (auto first = std::ranges::find(kinds, false, &LineKind::head); first != kinds.end();) {
        const auto end = std::ranges::find(first, kinds.end(), true, &LineKind::head);
        const bool above = first != kinds.begin() && (first - 1)->continued;
        const bool below = end != kinds.end() && end->continued;
        if (first->frame != (end - 1)->frame) {
            votes += first->frame ? -2 : 2;
        } else if (above != below) {
            votes += above ? 1 : -1;
        }
        first = std::ranges::find(end, kinds.end(), false, &LineKind::head);
    }
    return votes > 0;
}

} // namespace

bool isNewestFirst(std::string_view start)
{
    constexpr std::int64_t kAmongThreadsMs = 1'000;
    constexpr std::int64_t kEnoughRises = 50;
    std::int64_t first = 0;
    std::int64_t last = 0;
    std::int64_t rises = 0;
    std::int64_t falls = 0;
    for (const std::string_view line : piecesOf(start, "\n")) {
        if (const std::int64_t time = headOf(ownWordsOf(line)).time; time != 0) {
            first = first == 0 ? time : first;
            rises += last != 0 && time > last ? 1 : 0;
            falls += time < last ? 1 : 0;
            last = time;
        }
        if (rises > falls + kEnoughRises) {
            return false;
        }
    }
    return falls > 2 * rises && (falls > 2 || first > last + kAmongThreadsMs);
}

std::vector<NumberedLine> inLoggedOrder(std::string_view text)
{
    std::vector<NumberedLine> lines;
    std::vector<LineKind> kinds;
    for (std::int64_t number = 1; !text.empty(); ++number) {
        const std::string_view line = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(line.size() + 1, text.size()));
        // No line that says anything is so short, and the list must not outgrow the text by much.
        if (constexpr std::size_t kShortestLine = 8; withoutBlanks(line).size() >= kShortestLine) {
            lines.push_back({line, number});
            kinds.push_back(kindOfLine(line));
        }
    }
    if (followsItsEntry(kinds)) { // each entry is turned round twice
        for (auto first = kinds.begin(); first != kinds.end();) {
            const auto end = std::ranges::find(first + 1, kinds.end(), true, &LineKind::head);
            std::reverse(lines.begin() + (first - kinds.begin()), lines.begin() + (end - kinds.begin()));
            first = end;
        }
    }
    std::ranges::reverse(lines);
    return lines;
}

} // namespace core
