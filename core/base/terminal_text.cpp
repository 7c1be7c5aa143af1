#include "core/base/terminal_text.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fmt/format.h>

#include "core/base/escape.h"

namespace core {

namespace {

constexpr auto kDirectionMarks = std::to_array<std::string_view>({"\xd8\x9c", "\xe2\x80\x8e", "\xe2\x80\x8f"});

/// All controls begin with one of three bytes, so the letters of most languages need no closer look.
bool mayBeginControl(char byte)
{
    return byte == '\xc2' || byte == '\xd8' || byte == '\xe2';
}

/// The first character of the text that acts on terminals; empty if there is none.
std::string_view firstUnicodeControl(std::string_view text)
{
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (mayBeginControl(text[at])) {
            const std::string_view character = text.substr(at, utf8SequenceLength(text.substr(at)));
            if (!character.empty() && actsOnTerminals(character)) {
                return character;
            }
        }
    }
    return {};
}

} // namespace

bool actsOnTerminals(std::string_view character)
{
    return mayBeginControl(character[0]) && escapeName(character) != character;
}

std::string unicodeEscapeOf(std::string_view character)
{
    // The mask 0x1f suits a first byte of either length, 110xxxxx or 1110xxxx.
    unsigned code = static_cast<std::uint8_t>(character[0]) & (character.size() == 1 ? 0x7fU : 0x1fU);
    for (const char c : character.substr(1)) {
        code = code << 6U | (static_cast<std::uint8_t>(c) & 0x3fU);
    }
    return fmt::format("\\u{:04x}", code);
}

std::string withUnicodeEscapes(std::string_view text)
{
    std::string escaped;
    for (auto control = firstUnicodeControl(text); !control.empty(); control = firstUnicodeControl(text)) {
        escaped.append(text.data(), control.data()).append(unicodeEscapeOf(control));
        text = {control.end(), text.end()};
    }
    escaped.append(text);
    return escaped;
}

bool hasUnicodeControls(std::string_view text)
{
    for (auto control = firstUnicodeControl(text); !control.empty(); control = firstUnicodeControl(text)) {
        if (std::ranges::find(kDirectionMarks, control) == kDirectionMarks.end()) {
            return true;
        }
        text = {control.end(), text.end()};
    }
    return false;
}

} // namespace core
