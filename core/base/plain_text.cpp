#include "core/base/plain_text.h"

#include <algorithm>

namespace core {

namespace {

/// The size of the terminal's escape sequence that starts `text`; 0 if there is none.
std::size_t escapeSequenceSize(std::string_view text)
{
    constexpr std::size_t kLongestSequence = 512;
    text = text.substr(0, kLongestSequence);

    // A control sequence, such as a colour: ESC [, parameters, and one final character.
    if (text.starts_with("\x1b[")) {
        const std::size_t end = text.find_first_not_of("0123456789;:?", 2);
        return end != std::string_view::npos && text[end] >= '@' && text[end] <= '~' ? end + 1 : 0;
    }

    // A hyperlink or a window title: ESC ], and text up to BEL or to ESC and a backslash.
    if (text.starts_with("\x1b]")) {
        const std::size_t end = text.find_first_of("\a\x1b\n", 2);
        if (end == std::string_view::npos || text[end] == '\n') {
            return 0;
        }
        return end + (text[end] == '\a' ? 1 : 2);
    }

    // The choice of the ASCII character set, which terminals get when the colours are reset.
    return text.starts_with("\x1b(B") ? 3 : 0;
}

/// Bytes that are replaced by a blank if they are a space, and else dropped.
struct OddCharacter {
    std::size_t size = 0; // 0: the text starts with an ordinary character
    bool isSpace = false;
};

/// `afterAscii`: the previous byte is ASCII, so a byte 0xA0 cannot be the continuation of a UTF-8 character.
OddCharacter oddCharacterAt(std::string_view text, bool afterAscii)
{
    // The no-break space, in UTF-8 and in Latin-1.
    if (text.starts_with("\u00a0")) {
        return {.size = 2, .isSpace = true};
    }
    if (afterAscii && text.starts_with('\xa0')) {
        return {.size = 1, .isSpace = true};
    }

    // The typographic spaces, the narrow no-break space and the ideographic space.
    const std::string_view three = text.substr(0, 3);
    if (three.size() == 3 && ((three >= "\u2000" && three <= "\u200a") || three == "\u202f" || three == "\u3000")) {
        return {.size = 3, .isSpace = true};
    }
    // The zero-width space, the word joiner and the byte order mark.
    if (three == "\u200b" || three == "\u2060" || three == "\ufeff") {
        return {.size = 3};
    }
    return {.size = escapeSequenceSize(text)};
}

} // namespace

std::string plainText(std::string_view text)
{
    std::string plain;
    plain.reserve(text.size());
    const auto isAscii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
    const auto mayBeOdd = [&isAscii](char c) { return !isAscii(c) || c == '\x1b'; };
    while (!text.empty()) {
        if (const auto usual = static_cast<std::size_t>(std::ranges::find_if(text, mayBeOdd) - text.begin())) {
            plain += text.substr(0, usual);
            text.remove_prefix(usual);
            continue;
        }

        const OddCharacter odd = oddCharacterAt(text, plain.empty() || isAscii(plain.back()));
        if (odd.size == 0) {
            plain += text.front();
        } else if (odd.isSpace) {
            plain += ' ';
        }
        text.remove_prefix(std::clamp<std::size_t>(odd.size, 1, text.size()));
    }
    return plain;
}

} // namespace core
