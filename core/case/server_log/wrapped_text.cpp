// A line break in the middle of a message hides its pattern, or cuts its path or offset short. Nothing in a text says
// whether it was wrapped, so MessageScanner reads a short text three times: as it is, and joined in each of the two
// ways. It keeps the reading with the most exact messages and the most complete locations.
//
// To join the lines, the longest line is taken for the width. A line that reaches that width goes on in the next.

#include "core/case/server_log/wrapped_text.h"

#include <algorithm>
#include <array>

#include "core/base/pieces.h"
#include "core/case/server_log/logged_entry.h"

namespace core {

namespace {

/// Whether this line cannot be the rest of a wrapped one, because it begins with a log level, a timestamp or a part of
/// a stack trace, or is empty. unwrapLines() relies on the last case: it passes an empty line after the end of the
/// text, which finishes the last joined line.
bool startsLogLine(std::string_view line)
{
    constexpr std::array kStarts = {"Caused by", "FATAL ", "ERROR ", "WARN ", "INFO ", "DEBUG ", "TRACE "};
    if (line.starts_with('[')) {
        line.remove_prefix(1);
    }
    const bool startsWithDate = line.starts_with("20") && line.size() > 7 && line[4] == '-' && line[7] == '-';
    if (line.empty() || startsWithDate || isStackFrame(line)) {
        return true;
    }
    return std::ranges::any_of(kStarts, [&](const char* start) { return line.starts_with(start); });
}

std::vector<std::string_view> linesWithoutQuoteMarks(std::string_view text, Wrapping wrapping)
{
    std::vector<std::string_view> lines = piecesOf(text, "\n");
    for (std::string_view& line : lines) {
        if (wrapping == Wrapping::BetweenWords && line.starts_with('>')) {
            line.remove_prefix(std::min(line.find_first_not_of("> "), line.size()));
        }
    }
    return lines;
}

/// Returns the length of the longest line that the wrapping can have made. A mail program cannot break a single word,
/// such as a long path, so such a line may exceed the width and is left out. Stack frames are left out too. No pattern
/// is matched against them, so they are never joined, and a long one that was left whole must not set the width.
std::size_t widthOfWrapping(const std::vector<std::string_view>& lines, Wrapping wrapping)
{
    // Without a minimum, the longest line of a text of short lines would seem to be wrapped.
    constexpr std::size_t kNarrowestWrap = 30;
    std::size_t width = kNarrowestWrap;
    for (const std::string_view line : lines) {
        const std::string_view words = withoutBlanks(line);
        const bool isBreakable = wrapping == Wrapping::InsideWords || words.find(' ') != std::string_view::npos;
        if (isBreakable && !isStackFrame(words)) {
            width = std::max(width, line.size());
        }
    }
    return width;
}

/// How exact one match is. A line break can only cut a location short, so a longer one is better.
/// The members are compared in their order. A wrong join can lengthen a location too, by gluing the next word to it.
/// That is accepted, since only lines that fill the width are joined.
struct Exactness {
    std::ptrdiff_t ofMessage = 0; // greater for a more specific message, which has a lower rank in the tables
    std::ptrdiff_t longestPlace = 0;
    std::ptrdiff_t placesWithFile = 0; // their lengths together, which shows a gain in any but the longest
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const Exactness&, const Exactness&) = default;
};

/// Returns the number of characters that the place had in the line.
std::ptrdiff_t lengthOfPlace(const LogPlace& place)
{
    std::ptrdiff_t length = std::ssize(place.dir) + std::ssize(place.file);
    for (const std::optional<Offset>& number : {place.segment, place.offset}) {
        if (number) {
            length += std::ssize(std::to_string(number->value));
        }
    }
    return length;
}

/// Returns the exactness of each match, the best first.
std::vector<Exactness> exactnessOf(const std::vector<LogMatch>& matches)
{
    std::vector<Exactness> all;
    for (const LogMatch& match : matches) {
        Exactness exactness{.ofMessage = -rankOfMessage(match.message)};
        for (const LogPlace& place : match.places) {
            const std::ptrdiff_t length = lengthOfPlace(place);
            exactness.longestPlace = std::max(exactness.longestPlace, length);
            if (!place.file.empty()) {
                exactness.placesWithFile += length;
            }
        }
        all.push_back(exactness);
    }
    std::ranges::sort(all, std::greater<>());
    return all;
}

/// Whether the match names a partition both with a file or offset and without, as when a break has cut those off.
bool hasPlaceCutShort(const LogMatch& match)
{
    return std::ranges::any_of(match.places, [&](const LogPlace& place) {
        return place.file.empty() && !place.offset && std::ranges::count(match.places, place.dir, &LogPlace::dir) > 1;
    });
}

} // namespace

std::vector<UnwrappedLine> unwrapLines(std::string_view text, Wrapping wrapping)
{
    const std::vector<std::string_view> lines = linesWithoutQuoteMarks(text, wrapping);
    const std::size_t width = widthOfWrapping(lines, wrapping);
    const bool insideWords = wrapping == Wrapping::InsideWords;

    std::vector<UnwrappedLine> unwrapped;
    UnwrappedLine joined{.firstLine = 1};
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const std::string_view line = lines[i];
        joined.text += insideWords ? line : withoutBlanks(line);

        // If the start of the next line would still have fitted into this one, the break is a real one. In a mail, that
        // start is a space and the next word. A terminal breaks anywhere, so no word has to fit, and the 1 allows for a
        // line that was full but ended in a space, which copying has trimmed.
        const std::string_view next = i + 1 < lines.size() ? withoutBlanks(lines[i + 1]) : "";
        const std::size_t nextWord = insideWords ? 0 : std::min(next.find(' '), next.size());
        const bool hasRoomLeft = line.size() + 1 + nextWord < width;
        if (startsLogLine(next) || hasRoomLeft || isStackFrame(withoutBlanks(joined.text))) {
            const std::int64_t number = static_cast<std::int64_t>(i) + 1;
            joined.lastLine = number;
            unwrapped.push_back(std::move(joined));
            joined = {.firstLine = number + 1};
            continue;
        }

        // A break between words took the place of a space. A terminal's line that is one short has lost one too.
        if (!insideWords || line.size() < width) {
            joined.text += ' ';
        }
    }
    return unwrapped;
}

bool isBetterReading(const std::vector<LogMatch>& joined, const std::vector<LogMatch>& before)
{
    const std::vector<Exactness> ofJoined = exactnessOf(joined);
    const std::vector<Exactness> ofBefore = exactnessOf(before);
    // The lists are compared from their best matches on. If those are all equal, the reading with more matches wins.
    if (ofJoined != ofBefore) {
        return ofJoined > ofBefore;
    }
    return std::ranges::count_if(joined, hasPlaceCutShort) < std::ranges::count_if(before, hasPlaceCutShort);
}

} // namespace core
