// Text that ignores case and regular expressions go to RE2. Bytes, and text that is not UTF-8, go to memmem(). Before
// RE2 runs, the much quicker searches for its RegexStart and RequiredLiterals rule out most of the data.

#include "core/records/query/pattern.h"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <re2/re2.h>

#include "core/base/escape.h"
#include "core/format/java_text.h"
#include "core/records/query/ascii_search.h"

namespace core {

namespace {

constexpr std::string_view kCharactersOfNumber = "-.0123456789";

/// RE2 matches nothing across a byte that is not UTF-8, so each becomes the character with its number.
std::string withStrayBytesAsCharacters(std::string_view chars)
{
    std::string text(2 * chars.size(), '\0');
    char* to = text.data();
    while (!chars.empty()) {
        const auto byte = static_cast<unsigned char>(chars.front());
        const std::size_t length = byte < 0x80 ? 1 : utf8SequenceLength(chars);
        if (length == 0) { // U+0080 to U+00FF take two bytes in UTF-8
            *to++ = static_cast<char>(0xc0 | byte >> 6);
            *to++ = static_cast<char>(byte & 0xbf);
        }
        for (std::size_t i = 0; i < length; ++i) {
            *to++ = chars[i];
        }
        chars.remove_prefix(std::max<std::size_t>(length, 1));
    }
    text.resize(static_cast<std::size_t>(to - text.data()));
    return text;
}

/// The position in `chars` of a position in withStrayBytesAsCharacters(chars).
std::size_t originalPosition(std::string_view chars, std::size_t converted)
{
    std::size_t pos = 0;
    for (std::size_t passed = 0; passed < converted && pos < chars.size();) {
        const std::size_t length = utf8SequenceLength(chars.substr(pos));
        passed += length == 0 ? 2 : length;
        pos += std::max<std::size_t>(length, 1);
    }
    return pos;
}

std::optional<MatchedRange> firstMatch(const re2::RE2& regex, std::string_view chars)
{
    re2::StringPiece match;
    if (!regex.Match({chars.data(), chars.size()}, 0, chars.size(), re2::RE2::UNANCHORED, &match, 1)) {
        return std::nullopt;
    }
    const auto from = static_cast<std::size_t>(match.data() - chars.data());
    return MatchedRange{.from = from, .to = from + match.size()};
}

bool hasMatch(const re2::RE2& regex, std::string_view chars)
{
    return regex.Match({chars.data(), chars.size()}, 0, chars.size(), re2::RE2::UNANCHORED, nullptr, 0);
}

} // namespace

Pattern::Pattern(Kind kind, std::string text)
    : kind_(kind)
    , text_(std::move(text))
{
    if (kind == Kind::Regex || (kind == Kind::ContainsText && isUtf8(text_))) {
        re2::RE2::Options options;
        options.set_log_errors(false);
        options.set_never_capture(true);
        options.set_literal(kind != Kind::Regex);
        options.set_case_sensitive(kind == Kind::Regex);
        regex_ = std::make_shared<const re2::RE2>(text_, options);
        options.set_dot_nl(true);
        binaryRegex_ = kind == Kind::Regex ? std::make_shared<const re2::RE2>(text_, options) : nullptr;
    }

    if (kind == Kind::ContainsText) {
        required_ = RequiredLiterals::ofText(text_);
    } else if (kind == Kind::Regex && fault().empty()) {
        required_ = RequiredLiterals::ofRegex(text_);
        start_ = RegexStart(text_);
    }
    mayMatchNumber_ = kind == Kind::Regex ? required_.canBeSpelledWith(kCharactersOfNumber)
                                          : text_.find_first_not_of(kCharactersOfNumber) == std::string::npos;
}

bool Pattern::passesQuickTests(std::string_view chars) const
{
    return start_.mayOccurIn(chars) && required_.mayOccurIn(chars);
}

Text Pattern::fault() const
{
    constexpr int kMaxInstructions = 10'000; // bounds the time per byte
    if (regex_ == nullptr) {
        return {};
    }
    if (regex_->error_code() == re2::RE2::ErrorPatternTooLarge || regex_->ProgramSize() > kMaxInstructions) {
        return sentence(TR("The pattern is too long or too complex."));
    }
    return regex_->ok() ? Text{}
                        : sentence(TR("Invalid regular expression: %1"), {arg::words(escapeName(regex_->error()))});
}

std::optional<MatchedRange> Pattern::find(Bytes bytes) const
{
    // An empty span can have a null pointer, which memmem() would return for a match of the empty text.
    const std::string_view chars = bytes.empty() ? std::string_view("") : textOf(bytes);
    if (!passesQuickTests(chars)) {
        return std::nullopt;
    }

    if (binaryRegex_ != nullptr && isBinaryData(chars)) {
        const std::optional<MatchedRange> match = firstMatch(*binaryRegex_, withStrayBytesAsCharacters(chars));
        if (!match) {
            return std::nullopt;
        }
        return MatchedRange{.from = originalPosition(chars, match->from), .to = originalPosition(chars, match->to)};
    }
    if (regex_ != nullptr) {
        return firstMatch(*regex_, chars);
    }

    const auto* const found =
        static_cast<const char*>(::memmem(chars.data(), chars.size(), text_.data(), text_.size()));
    if (found == nullptr) {
        return std::nullopt;
    }
    const auto from = static_cast<std::size_t>(found - chars.data());
    return MatchedRange{.from = from, .to = from + text_.size()};
}

bool Pattern::matches(Bytes bytes) const
{
    const std::string_view chars = textOf(bytes);
    if (kind_ == Kind::Equals) {
        return chars == text_;
    }
    if (!passesQuickTests(chars)) {
        return false;
    }
    if (binaryRegex_ != nullptr && isBinaryData(chars)) {
        return hasMatch(*binaryRegex_, withStrayBytesAsCharacters(chars));
    }
    if (regex_ != nullptr) {
        return hasMatch(*regex_, chars);
    }
    return find(bytes).has_value();
}

bool Pattern::mayOccurIn(Bytes bytes) const
{
    // A regular expression may be anchored, so only its literals can be looked for.
    return kind_ == Kind::Regex ? passesQuickTests(textOf(bytes)) : find(bytes).has_value();
}

bool isBinaryData(std::string_view chars)
{
    constexpr std::size_t kCheckedOneByOne = 16;
    while (!chars.empty()) {
        chars.remove_prefix(skipPrintableAscii(chars));
        for (std::size_t count = 0; count < kCheckedOneByOne && !chars.empty(); ++count) {
            const auto c = static_cast<unsigned char>(chars.front());
            const std::size_t length = c < 0x80 ? 1 : utf8SequenceLength(chars);
            if (length == 0 || (c < ' ' && c != '\t' && c != '\n' && c != '\r')) {
                return true;
            }
            chars.remove_prefix(length);
        }
    }
    return false;
}

std::optional<std::string> parseHexBytes(std::string_view hex)
{
    if (hex.starts_with("0x") || hex.starts_with("0X")) {
        hex.remove_prefix(2);
    }
    std::string bytes;
    for (std::size_t at = hex.find_first_not_of(' '); at < hex.size(); at = hex.find_first_not_of(' ', at + 2)) {
        const char* const pair = hex.data() + at;
        unsigned value = 0;
        if (hex.size() - at < 2 || std::from_chars(pair, pair + 2, value, 16).ptr != pair + 2) {
            return std::nullopt;
        }
        bytes += static_cast<char>(value);
    }
    return bytes.empty() ? std::nullopt : std::optional(bytes);
}

} // namespace core
