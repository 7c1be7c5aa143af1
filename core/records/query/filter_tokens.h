#pragma once
// The words, quoted texts and signs of which a filter consists.

#include <cstdint>
#include <string>
#include <string_view>

namespace core {

struct FilterToken {
    enum class Kind : std::uint8_t {
        End,
        Word,
        Quoted,
        Unclosed, // the rest of the text, after a quote that nothing closes
        Sign,     // = != < <= > >= !
        Open,
        Close,
        Separator // between the items of a list
    };
    Kind kind = Kind::End;
    std::size_t at = 0;
    std::string_view text = {};
    std::string content = {}; // the text without its quotes

    std::size_t end() const { return at + text.size(); }
    bool isValue() const { return kind == Kind::Word || kind == Kind::Quoted; }
    /// Ignores case. `word` is in lower case.
    bool is(std::string_view word) const;
};

/// A word always ends at a blank, a parenthesis and a sign of comparison.
enum class WordEnds : std::uint8_t {
    Usual,
    AtDoubleSigns, // a&&b is three tokens
    InList         // also at commas, bars and closing brackets
};

/// The first token from `pos` on.
FilterToken filterTokenAt(std::string_view text, std::size_t pos, WordEnds ends);

/// Only changes A to Z.
std::string inLowerCase(std::string_view text);

} // namespace core
