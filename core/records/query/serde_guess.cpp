// All of these serializers write big-endian numbers. Kafka Streams appends the window to the serialized key:
//
//   key, start (8 bytes)                  a time window in an output or repartition topic
//   key, start (8), sequence number (4)   a time window in a changelog
//   key, end (8), start (8)               a session

#include "core/records/query/serde_guess.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <fmt/format.h>

#include "core/base/text.h"
#include "core/records/query/pattern.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

namespace {

/// UTF-16 of ASCII characters, in either byte order.
bool mayBeWideText(std::string_view chars)
{
    const std::size_t zeroAt = chars.front() == '\0' ? 0 : 1;
    for (std::size_t i = 0; i < chars.size(); ++i) {
        const bool fits = i % 2 == zeroAt ? chars[i] == '\0' : chars[i] >= ' ' && chars[i] <= '~';
        if (!fits) {
            return false;
        }
    }
    return true;
}

/// A word in an encoding such as Latin-1 or GBK. A small negative number begins with 0xff, which no word does.
bool mayBeLegacyText(std::string_view chars)
{
    const auto isLetter = [](unsigned char c) {
        return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c > 0xa0 && c < 0xff);
    };
    const auto isPrintable = [](unsigned char c) { return (c >= ' ' && c <= '~') || c >= 0xa0; };
    return std::ranges::all_of(chars.substr(0, 2), isLetter) && std::ranges::all_of(chars, isPrintable);
}

/// For bytes that have the size of a number.
bool mayHoldText(Bytes stored)
{
    const std::string_view chars = textOf(stored);
    const bool isProtobufString = chars[0] == '\n' && chars[1] == std::ssize(chars) - 2;
    return !isBinaryData(chars) || isProtobufString || mayBeWideText(chars) || mayBeLegacyText(chars);
}

std::optional<std::int64_t> guessedInteger(Bytes stored, RecordPart part)
{
    const std::optional<std::int64_t> number = binaryNumberOf(stored, part);
    return number && !mayHoldText(stored) ? number : std::nullopt;
}

/// The time that begins so many bytes before the end, if it lies between 2001 and 2100 and leaves room for a key.
std::optional<std::int64_t> windowTimeAt(Bytes stored, std::size_t fromEnd)
{
    constexpr std::int64_t kEarliestMs = 1'000'000'000'000;
    constexpr std::int64_t kLatestMs = 4'102'444'800'000;
    const std::int64_t ms = stored.size() > fromEnd ? loadBe<std::int64_t>(stored.last(fromEnd).data()) : 0;
    return ms >= kEarliestMs && ms < kLatestMs ? std::optional(ms) : std::nullopt;
}

/// Any binary format can end in a time, so only a key that is readable itself counts.
std::optional<WindowedKey> withKeyBefore(WindowedKey window, Bytes stored, std::size_t windowBytes)
{
    const Bytes key = stored.first(stored.size() - windowBytes);
    if (!isBinaryData(textOf(key))) {
        window.key = textOf(key);
    } else if (const std::optional<std::int64_t> number = guessedInteger(key, RecordPart::Key)) {
        window.key = std::to_string(*number);
    } else {
        return std::nullopt;
    }
    return window;
}

std::string markedWindow(const WindowedKey& window)
{
    if (!window.endMs) {
        return fmt::format("{} @ {} (window?)", window.key, englishTime(window.startMs));
    }
    const double seconds = static_cast<double>(*window.endMs - window.startMs) / 1000;
    return fmt::format("{} @ {} +{}s (session?)", window.key, englishTime(window.startMs), seconds);
}

} // namespace

std::optional<std::int64_t> binaryNumberOf(Bytes stored, RecordPart part)
{
    const bool isLong = stored.size() == sizeof(std::int64_t);
    if ((!isLong && stored.size() != sizeof(std::int32_t)) || !isBinaryData(textOf(stored))) {
        return std::nullopt;
    }
    // A value of this size is also often a double or a float. Unlike a count, those start with an exponent.
    const bool isSmall = stored[0] == std::byte{0} || (stored[0] == std::byte{0xff} && stored[1] == std::byte{0xff});
    if (part == RecordPart::Value && !isSmall) {
        return std::nullopt;
    }
    return isLong ? loadBe<std::int64_t>(stored.data()) : loadBe<std::int32_t>(stored.data());
}

std::optional<std::string> binaryDoubleOf(Bytes stored)
{
    if (stored.size() != sizeof(double)) {
        return std::nullopt;
    }
    // Measurements and amounts lie in this range, but only 3 % of all bit patterns do.
    const auto number = std::bit_cast<double>(loadBe<std::int64_t>(stored.data()));
    const bool hasUsualSize = std::abs(number) >= 1e-6 && std::abs(number) < 1e13;
    if (!hasUsualSize) {
        return std::nullopt;
    }

    // Text that is read as a double has about 16 digits.
    constexpr std::size_t kLongestRoundNumber = 9;
    std::string digits = fmt::format("{}", number);
    if (digits.size() > kLongestRoundNumber && mayHoldText(stored)) {
        return std::nullopt;
    }
    return digits;
}

std::optional<WindowedKey> windowedKeyOf(Bytes stored)
{
    constexpr std::size_t kTimeBytes = 8;
    constexpr std::size_t kSequenceBytes = 4;
    if (const std::optional<std::int64_t> start = windowTimeAt(stored, kTimeBytes)) {
        const std::optional<std::int64_t> end = windowTimeAt(stored, 2 * kTimeBytes);
        return end && *end >= *start ? withKeyBefore({.startMs = *start, .endMs = end}, stored, 2 * kTimeBytes)
                                     : withKeyBefore({.startMs = *start}, stored, kTimeBytes);
    }
    const std::optional<std::int64_t> start = windowTimeAt(stored, kTimeBytes + kSequenceBytes);
    return start ? withKeyBefore({.startMs = *start}, stored, kTimeBytes + kSequenceBytes) : std::nullopt;
}

std::optional<std::string> markedGuess(Bytes stored, RecordPart part)
{
    if (const std::optional<std::int64_t> number = guessedInteger(stored, part)) {
        return fmt::format("{} ({}?)", *number, stored.size() == sizeof(std::int64_t) ? "long" : "int");
    }
    if (part == RecordPart::Key) {
        const std::optional<WindowedKey> window = windowedKeyOf(stored);
        return window ? std::optional(markedWindow(*window)) : std::nullopt;
    }

    const std::optional<std::string> digits = binaryDoubleOf(stored);
    if (!digits) {
        return std::nullopt;
    }
    // The bytes of 20.2 are also the text "@4333333", and text is never replaced.
    return isBinaryData(textOf(stored)) ? fmt::format("{} (double?)", *digits)
                                        : fmt::format("{} (double {}?)", textOf(stored), *digits);
}

std::optional<std::string> markedGuess(const Record& record, RecordPart part, const InternalDecoder& decoder)
{
    constexpr std::size_t kLongestGuessedBytes = 1024; // a guess repeats the key that precedes its window
    const std::optional<Bytes>& stored = part == RecordPart::Key ? record.key : record.value;
    if (!stored || stored->size() > kLongestGuessedBytes) {
        return std::nullopt;
    }

    const std::optional<std::string> guess = markedGuess(*stored, part);
    if (!guess || decoder.read(record.key, record.value)) {
        return std::nullopt;
    }
    std::string json;
    return decoder.schemas().appendJson(json, record, part).state == Decoding::State::Plain ? guess : std::nullopt;
}

} // namespace core
