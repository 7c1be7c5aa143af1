#include "core/diagnosis/copies/short_reads.h"

#include <algorithm>
#include <charconv>

namespace core {

namespace {

bool mayBeOfPartition(const LogMatch& match, const std::string& dir)
{
    return match.morePlaces || std::ranges::count(match.places, dir, &LogPlace::dir) > 0;
}

/// A follower that truncates its log can overtake a read, which then fails without any harm.
bool mayHaveRacedWithTruncation(const LogMatch& read, const LogStory& story)
{
    constexpr std::int64_t kLongestReadMs = 60'000;
    return std::ranges::any_of(story.matches, [&read](const LogMatch& other) {
        return other.last.values.numbers.find(Quantity::TruncatedTo) &&
               mayBeOfPartition(other, read.last.values.place.dir) &&
               other.last.at.time >= read.last.at.time - kLongestReadMs;
    });
}

std::optional<std::uint64_t> numberAfterWords(std::string_view text, std::string_view words)
{
    const std::size_t at = text.find(words);
    if (at == std::string_view::npos) {
        return std::nullopt;
    }
    text.remove_prefix(at + words.size());
    std::uint64_t number = 0;
    const bool isNumber = std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc();
    return isNumber ? std::optional(number) : std::nullopt;
}

/// The most bytes that the file had, by "... end of file after reading 0 bytes. Started read from position 38448."
std::optional<std::uint64_t> largestSizeIn(const LogQuote& quote)
{
    const std::string text = quote.text + ' ' + quote.cause;
    const std::optional<std::uint64_t> position = numberAfterWords(text, "read from position ");
    const std::optional<std::uint64_t> bytes = numberAfterWords(text, "after reading ");
    return position && bytes ? std::optional(*position + *bytes) : std::nullopt;
}

/// The line seldom names the file, so the size must tell it from a segment that was rolled later.
bool fitsShortRead(const Segment& segment, const std::string& dir, const LogMatch& read)
{
    const LogPlace& quoted = read.last.values.place;
    const std::optional<std::uint64_t> largestSize = quoted.dir == dir ? largestSizeIn(read.last) : std::nullopt;
    if (largestSize) {
        return quoted.segment.value_or(segment.base) == segment.base && segment.log.size <= *largestSize;
    }

    // Of the other partitions in a match, only the places are kept.
    const auto mayBeSegment = [&](const LogPlace& place) {
        return place.dir == dir && place.segment.value_or(segment.base) == segment.base;
    };
    return read.role != MessageRole::Past && std::ranges::any_of(read.places, mayBeSegment);
}

} // namespace

bool isUnresolvedShortRead(const LogMatch& match, const LogStory& story)
{
    const bool isOwnShortRead = match.message->id == std::string_view("short-segment") && match.last.ofOwnRead;
    return isOwnShortRead && match.last.at > story.lastStart && !mayHaveRacedWithTruncation(match, story);
}

bool hasBrokerMetEndOf(const Segment& segment, const PartitionDir& partition, const LogStory* story)
{
    return story != nullptr && std::ranges::any_of(story->matches, [&](const LogMatch& match) {
               return isUnresolvedShortRead(match, *story) && fitsShortRead(segment, partition.dir, match);
           });
}

} // namespace core
