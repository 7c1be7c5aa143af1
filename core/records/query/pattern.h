#pragma once
// What a key, value or header is compared with. Matching takes linear time and constant stack.
// In binary data, `.` of a regular expression also matches line feeds and bytes that are not UTF-8.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/byte_cursor.h"
#include "core/base/text.h"
#include "core/records/query/regex_start.h"
#include "core/records/query/required_literals.h"

namespace re2 {
class RE2;
}

namespace core {

/// Bytes [from, to) of a text.
struct MatchedRange {
    std::size_t from = 0;
    std::size_t to = 0;
    friend bool operator==(const MatchedRange&, const MatchedRange&) = default;
};

class Pattern {
public:
    enum class Kind : std::uint8_t { Equals, ContainsBytes, ContainsText, Regex }; // ContainsText ignores case

    Pattern(Kind kind, std::string text);

    Kind kind() const { return kind_; }
    const std::string& text() const { return text_; }
    /// Empty if the pattern is usable.
    Text fault() const;
    /// The first match.
    std::optional<MatchedRange> find(Bytes bytes) const;
    bool matches(Bytes bytes) const;
    /// False only if no part of `bytes` can match.
    bool mayOccurIn(Bytes bytes) const;
    /// False only if no number in decimal digits can match.
    bool mayMatchNumber() const { return mayMatchNumber_; }

private:
    bool passesQuickTests(std::string_view chars) const;

    Kind kind_;
    std::string text_;
    RequiredLiterals required_; // ContainsText and Regex only
    RegexStart start_;          // Regex only
    bool mayMatchNumber_ = false;
    std::shared_ptr<const re2::RE2> regex_;
    std::shared_ptr<const re2::RE2> binaryRegex_; // Regex only
};

/// Not UTF-8, or with a control character other than a tab or a line break.
bool isBinaryData(std::string_view chars);

/// Pairs of hexadecimal digits, optionally after 0x and separated by spaces.
std::optional<std::string> parseHexBytes(std::string_view hex);

} // namespace core
