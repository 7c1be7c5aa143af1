#pragma once
// Characters beyond ASCII that control a terminal or the direction of text. JSON allows them as they are.

#include <string>
#include <string_view>

namespace core {

/// `character` is one character of UTF-8, beyond ASCII.
bool actsOnTerminals(std::string_view character);

/// "\u202e", for a character of at most three bytes.
std::string unicodeEscapeOf(std::string_view character);

/// Writes the characters that act on terminals as \uXXXX. If the text is JSON, its value stays the same.
std::string withUnicodeEscapes(std::string_view text);

/// Whether the text has such a character, other than the direction marks of ordinary Arabic and Hebrew prose.
bool hasUnicodeControls(std::string_view text);

} // namespace core
