#include "core/storage/input/byte_literals.h"

#include <charconv>
#include <cstdint>
#include <optional>
#include <string>

#include "core/base/pieces.h"

namespace core {

namespace {

/// Java's bytes have a sign.
std::optional<std::byte> byteOfDigits(std::string_view digits, int base)
{
    int number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
    const bool isByte =
        error == std::errc{} && end == digits.data() + digits.size() && number >= INT8_MIN && number <= UINT8_MAX;
    return isByte ? std::optional(static_cast<std::byte>(static_cast<std::uint8_t>(number))) : std::nullopt;
}

/// Takes one character or escape from the front of `rest`. Nothing if the escape is unknown or cut off.
std::optional<std::byte> takeLiteralByte(std::string_view& rest)
{
    const auto take = [&rest](std::size_t count) {
        const std::string_view taken = rest.substr(0, count);
        rest.remove_prefix(taken.size());
        return taken;
    };
    if (!rest.starts_with('\\')) {
        return static_cast<std::byte>(take(1).front());
    }
    if (rest.starts_with("\\x")) {
        const std::string_view digits = take(4).substr(2);
        return digits.size() == 2 ? byteOfDigits(digits, 16) : std::nullopt;
    }

    constexpr std::string_view kLetters = "nrt\\'\"";
    constexpr std::string_view kMeanings = "\n\r\t\\'\"";
    const std::string_view letter = take(2).substr(1);
    const std::size_t at = kLetters.find_first_of(letter);
    return at == std::string_view::npos ? std::nullopt : std::optional(static_cast<std::byte>(kMeanings[at]));
}

} // namespace

std::vector<std::byte> bytesOfDecimalList(std::string_view text)
{
    constexpr std::string_view kSeparators = ", \t\n]};";
    if (!text.starts_with('[') && !text.starts_with('{')) {
        return {};
    }
    text.remove_prefix(1);

    std::vector<std::byte> bytes;
    for (const std::string_view number : piecesOf(text.substr(0, text.find_last_of(kSeparators) + 1), kSeparators)) {
        if (number.empty()) {
            continue;
        }
        const std::optional<std::byte> byte = byteOfDigits(number, 10);
        const bool isPaddedLikeHex = number.size() > 1 && number.front() == '0';
        if (!byte || isPaddedLikeHex) {
            return {};
        }
        bytes.push_back(*byte);
    }
    return bytes;
}

std::vector<std::byte> bytesOfPythonLiteral(std::string_view text)
{
    // The literal of a batch begins with the zeros of its base offset. Only a prompt, a name or a fence comes before
    // it.
    constexpr std::size_t kLongestLead = 200;
    const std::string_view lead = text.substr(0, kLongestLead);
    const std::size_t start = std::min(lead.find("b'\\x00"), lead.find("b\"\\x00"));
    if (start == std::string_view::npos) {
        return {};
    }

    // Line breaks are escaped in a literal, so any others come from wrapping.
    std::string unwrapped(text.substr(start));
    std::erase_if(unwrapped, [](char c) { return c == '\n' || c == '\r'; });

    std::vector<std::byte> bytes;
    for (std::string_view rest = unwrapped; rest.starts_with("b'") || rest.starts_with("b\"");) {
        const char quote = rest[1];
        rest.remove_prefix(2);
        while (!rest.empty() && rest.front() != quote) {
            if (const std::optional<std::byte> byte = takeLiteralByte(rest)) {
                bytes.push_back(*byte);
            } else if (!rest.empty()) {
                return {};
            }
        }
        rest.remove_prefix(std::min(rest.find_first_not_of(" \t", 1), rest.size()));
    }
    return bytes;
}

} // namespace core
