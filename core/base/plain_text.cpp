#include "core/base/plain_text.h"

#include <algorithm>

namespace core {

namespace {

/// Of the control sequence or the hyperlink that starts `text`; 0 if there is none.
std::size_t escapeSequenceSize(std::string_view text)
{
    constexpr std::size_t kLongestSequence = 512;
    text = text.substr(0, kLongestSequence);
    if (text.starts_with("\x1b[")) {
        const std::size_t end = text.find_first_not_of("0123456789;:?", 2);
        return end != std::string_view::npos && text[end] >= '@' && text[end] <= '~' ? end + 1 : 0;
    }
    if (text.starts_with("\x1b]")) {
        const std::size_t end = text.find_first_of("\a\x1b\n", 2);
        return end == std::string_view::npos || text[end] == '\n' ? 0 : end + (text[end] == '\a' ? 1 : 2);
    }
    return text.starts_with("\x1b(B") ? 3 : 0;
}

struct OddCharacter {
    std::size_t size = 0; // 0: it is none
    bool isSpace = false;
};

OddCharacter oddCharacterAt(std::string_view text, bool afterAscii)
{
    const std::string_view three = text.substr(0, 3);
    if (text.starts_with("\u00a0") || (afterAscii && text.starts_with('\xa0'))) {
        return {text.starts_with('\xa0') ? 1U : 2U, true};
    }
    if (three.size() == 3 && ((three >= "\u2000" && three <= "\u200a") || three == "\u202f" || three == "\u3000")) {
        return {3, true};
    }
    return {three == "\u200b" || three == "\u2060" || three == "\ufeff" ? 3 : escapeSequenceSize(text), false};
}

} // namespace

std::string plainText(std::string_view text)
{
    std::string plain;
    plain.reserve(text.size());
    const auto isAscii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
    while (!text.empty()) {
        const OddCharacter odd = isAscii(text.front()) && text.front() != '\x1b'
                                     ? OddCharacter()
                                     : oddCharacterAt(text, plain.empty() || isAscii(plain.back()));
        if (odd.size == 0 || odd.isSpace) {
            plain += odd.isSpace ? ' ' : text.front();
        }
        text.remove_prefix(std::clamp<std::size_t>(odd.size, 1, text.size()));
    }
    return plain;
}

} // namespace core
