#pragma once
// Searching and splitting the text of a log. These run for nearly every line, so they are inline.

#include <array>
#include <charconv>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string_view>

namespace core {

[[gnu::always_inline]] inline bool containsText(std::string_view text, std::string_view part)
{
    return text.find(part) != std::string_view::npos;
}

/// Does what starts_with() does, which costs a call of strlen and one of memcmp, too much for every line.
template <std::size_t Size>
[[gnu::always_inline]] inline bool hasLiteralStart(std::string_view text, const char (&start)[Size])
{
    return text.size() >= Size - 1 && std::memcmp(text.data(), start, Size - 1) == 0;
}

/// For each byte, whether it ends a word. Dots, dashes and slashes do not, so that a partition or a path is one word.
inline constexpr auto kEndsLogWord = [] {
    std::array<bool, 256> ends = {};
    for (const char c : std::string_view(" \t()[]{}'\",;:=")) {
        ends[static_cast<unsigned char>(c)] = true;
    }
    return ends;
}();

/// Removes the word at the start of `text`, and returns it without a full stop.
inline std::string_view takeLogWord(std::string_view& text)
{
    std::size_t size = 0;
    while (size < text.size() && !kEndsLogWord[static_cast<unsigned char>(text[size])]) {
        ++size;
    }
    std::string_view word = text.substr(0, size);
    text.remove_prefix(size);
    while (word.ends_with('.')) {
        word.remove_suffix(1);
    }
    return word;
}

/// Removes the number at the start of `text`, if there is one.
inline std::optional<std::int64_t> takeLeadingNumber(std::string_view& text)
{
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{}) {
        return std::nullopt;
    }
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    return number;
}

/// Returns the text after `lead`; empty if `text` does not have it.
inline std::string_view logTextAfter(std::string_view text, std::string_view lead)
{
    const std::size_t at = text.find(lead);
    return at == std::string_view::npos ? std::string_view() : text.substr(at + lead.size());
}

} // namespace core
