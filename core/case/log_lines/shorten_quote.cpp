// A quote that is too long loses what matters least, until it fits:
//   1. the sentences after the one with the decisive words,
//   2. the start of each long path but the first, from the last path backwards,
//   3. its middle. If the decisive words are there, it loses what is before and after them instead.

#include "core/case/log_lines/shorten_quote.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::size_t kKeptAtEachEnd = 110;
constexpr std::size_t kLongestQuote = 2 * kKeptAtEachEnd + 20;
constexpr std::size_t kNotFound = std::string::npos;

bool isTooLong(const std::string& quote)
{
    return quote.size() > kLongestQuote;
}

std::size_t positionOfDecisive(const std::string& quote, std::string_view decisive)
{
    return decisive.empty() ? kNotFound : quote.find(decisive);
}

/// Moves a position back to the first byte of its UTF-8 character.
std::size_t startOfCharacter(const std::string& text, std::size_t at)
{
    constexpr int kMostContinuationBytes = 3;
    const auto isContinuation = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) == 0x80; };
    for (int i = 0; i < kMostContinuationBytes && isContinuation(text[at]); ++i) {
        --at;
    }
    return at;
}

/// Replaces the bytes from `from` up to `to` by dots. Both ends move outwards to a blank nearby, since a word that is
/// cut reads like another.
void leaveOut(std::string& quote, std::size_t from, std::size_t to)
{
    constexpr std::size_t kLongestWord = 20;
    from = startOfCharacter(quote, from);
    to = startOfCharacter(quote, to);

    const std::size_t blankBefore = quote.rfind(' ', from);
    if (blankBefore != kNotFound && from - blankBefore < kLongestWord) {
        from = blankBefore;
    }
    const std::size_t blankAfter = quote.find(' ', to - 1);
    if (blankAfter != kNotFound && blankAfter + 1 - to < kLongestWord) {
        to = blankAfter + 1;
    }
    quote.replace(from, to - from, to == quote.size() ? " ..." : " ... ");
}

/// Step 1.
void dropLaterSentences(std::string& quote, std::string_view decisive)
{
    const std::size_t words = positionOfDecisive(quote, decisive);
    if (words == kNotFound) {
        return;
    }
    const std::size_t fullStop = quote.find(". ", words + decisive.size());
    const bool endsSentence = fullStop != kNotFound && quote[fullStop - 1] != '.'; // and not an ellipsis
    if (endsSentence) {
        quote.resize(fullStop);
        quote += ". ...";
    }
}

/// Step 2. The end of a path has the file's name, and the first path still shows the folder.
void shortenLaterPaths(std::string& quote)
{
    constexpr std::size_t kKeptOfPath = 30;
    constexpr std::string_view kBeforePath = " /";

    const std::size_t firstPath = quote.find(kBeforePath);
    if (firstPath == kNotFound) {
        return;
    }
    for (std::size_t blank = quote.rfind(kBeforePath); isTooLong(quote) && blank > firstPath;
         blank = quote.rfind(kBeforePath, blank - 1)) {
        const std::size_t start = blank + 1;
        const std::size_t end = std::min(quote.find(' ', start), quote.size());
        if (end - start <= 2 * kKeptOfPath) {
            continue;
        }
        const std::size_t keptFrom = end - kKeptOfPath;
        const bool isAscii = static_cast<unsigned char>(quote[keptFrom]) < 0x80; // so no UTF-8 character is cut
        if (isAscii) {
            quote.replace(start, keptFrom - start, "...");
        }
    }
}

/// Step 3.
void dropMiddle(std::string& quote, std::string_view decisive)
{
    const std::size_t lastPartAt = quote.size() - kKeptAtEachEnd;
    const std::size_t words = positionOfDecisive(quote, decisive);
    const bool wouldCutWords = words != kNotFound && words + decisive.size() > kKeptAtEachEnd && words < lastPartAt;
    if (!wouldCutWords) {
        leaveOut(quote, kKeptAtEachEnd, lastPartAt);
        return;
    }

    // The result is "[the first 60 bytes] ... [50 bytes][the words][50 bytes] ...".
    //
    // kAround is the context on each side of the words, and the least that a cut must save. It is also taken off the
    // usual limits, to make room for that context: the start keeps 110 - 50 bytes, and the cut at the end begins at
    // byte 240 - 50 or later.
    //
    // The end is cut first, so that the position of the words still holds for the cut at the start.
    constexpr std::size_t kAround = 50;
    const std::size_t keptEnd = std::max(words + decisive.size() + kAround, kLongestQuote - kAround);
    if (keptEnd + kAround < quote.size()) {
        leaveOut(quote, keptEnd, quote.size());
    }
    if (words > kKeptAtEachEnd + kAround) {
        leaveOut(quote, kKeptAtEachEnd - kAround, words - kAround);
    }
}

} // namespace

void shortenQuote(std::string& quote, std::string_view decisive)
{
    if (isTooLong(quote)) {
        dropLaterSentences(quote, decisive);
    }
    if (isTooLong(quote)) {
        shortenLaterPaths(quote);
    }
    if (isTooLong(quote)) {
        dropMiddle(quote, decisive);
    }
}

} // namespace core
