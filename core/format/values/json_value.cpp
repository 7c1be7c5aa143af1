// The reader descends recursively and copies the JSON into a ValueWriter, without white space and with its strings
// escaped anew. Numbers stay as they are written, so no digit is lost, and compareDecimals() works on that text.
// The dialect WithNonFinite copies NaN and Infinity too, so its output is not always valid JSON.

#include "core/format/values/json_value.h"

#include <algorithm>
#include <array>

#include "core/base/unicode.h"

namespace core {

namespace {

constexpr std::size_t kUnicodeEscapeLength = 6; // a backslash, a u and four hexadecimal digits
constexpr std::array<std::string_view, 3> kNonFiniteNumbers = {"NaN", "Infinity", "-Infinity"};

/// The UTF-16 code unit of the Unicode escape with which `text` starts.
std::optional<unsigned> codeUnitAt(std::string_view text)
{
    if (text.size() < kUnicodeEscapeLength || !text.starts_with("\\u")) {
        return std::nullopt;
    }
    unsigned code = 0;
    const char* const end = text.data() + kUnicodeEscapeLength;
    return std::from_chars(text.data() + 2, end, code, 16).ptr == end ? std::optional(code) : std::nullopt;
}

/// Takes the escape of `unit` off `text`, and that of the second half if they are a surrogate pair.
unsigned takeCodePoint(std::string_view& text, unsigned unit)
{
    text.remove_prefix(kUnicodeEscapeLength);
    const unsigned next = codeUnitAt(text).value_or(0);
    if (isHighSurrogate(unit) && isLowSurrogate(next)) {
        text.remove_prefix(kUnicodeEscapeLength);
        return codePointOfPair(unit, next);
    }
    return unit;
}

/// The content of a JSON string. False at an invalid escape.
bool appendUnescaped(std::string& out, std::string_view text)
{
    constexpr std::string_view kLetters = "\"\\/bfnrt";
    for (std::size_t slash = 0; (slash = text.find('\\')) != std::string_view::npos;) {
        out += text.substr(0, slash);
        text.remove_prefix(slash);
        if (const std::optional<unsigned> unit = codeUnitAt(text)) {
            appendUtf8(out, takeCodePoint(text, *unit));
        } else if (text.size() > 1 && kLetters.find(text[1]) != std::string_view::npos) {
            out += "\"\\/\b\f\n\r\t"[kLetters.find(text[1])];
            text.remove_prefix(2);
        } else {
            return false;
        }
    }
    out += text;
    return true;
}

std::string_view takeDigits(std::string_view& text)
{
    const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
    text.remove_prefix(digits.size());
    return digits;
}

bool takeOneOf(std::string_view& text, std::string_view characters)
{
    const bool found = !text.empty() && characters.find(text[0]) != std::string_view::npos;
    text.remove_prefix(found ? 1 : 0);
    return found;
}

struct NumberParts {
    bool negative = false;
    std::string_view whole = {};
    std::string_view fraction = {};
    std::int64_t exponent = 0;
};

/// Takes a number of JSON's grammar off the start of `text`.
std::optional<NumberParts> takeNumber(std::string_view& text)
{
    NumberParts parts{.negative = takeOneOf(text, "-")};
    parts.whole = takeDigits(text);
    if (parts.whole.empty() || (parts.whole.size() > 1 && parts.whole[0] == '0')) {
        return std::nullopt;
    }
    if (takeOneOf(text, ".") && (parts.fraction = takeDigits(text)).empty()) {
        return std::nullopt;
    }
    if (takeOneOf(text, "eE")) {
        const bool isNegative = text.starts_with('-');
        takeOneOf(text, "+-");
        const std::string_view digits = takeDigits(text);
        if (digits.empty()) {
            return std::nullopt;
        }
        std::int32_t exponent = INT32_MAX; // stays if the digits are out of range
        std::from_chars(digits.data(), digits.data() + digits.size(), exponent);
        parts.exponent = isNegative ? -exponent : exponent;
    }
    return parts;
}

/// true, false or null, by the first letter of `text`.
std::string_view expectedJsonLiteral(std::string_view text)
{
    if (text.starts_with('t')) {
        return "true";
    }
    return text.starts_with('f') ? "false" : "null";
}

/// Each function also takes the space behind what it reads. If it fails, it has told the writer why.
class JsonTextReader {
public:
    JsonTextReader(ValueWriter& writer, std::string_view text, std::size_t pos, JsonDialect dialect)
        : writer_(writer)
        , text_(text)
        , rest_(text.substr(pos))
        , dialect_(dialect)
    {
    }

    std::size_t pos() const { return text_.size() - rest_.size(); }

    bool readAll()
    {
        skipSpace();
        if (!writer_.open(pos()) || !readValue()) {
            return false;
        }
        writer_.close(pos(), "");
        return true;
    }

private:
    bool fail()
    {
        return rest_.empty() ? writer_.endsEarly(pos()) : writer_.mismatch(pos(), TR("This is not valid JSON."));
    }

    void skipSpace()
    {
        while (true) {
            rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t\r\n"), rest_.size()));
            if (dialect_ != JsonDialect::WithComments || !(rest_.starts_with("//") || rest_.starts_with("/*"))) {
                return;
            }
            const std::string_view closing = rest_[1] == '/' ? "\n" : "*/";
            const std::size_t end = rest_.find(closing, 2);
            rest_.remove_prefix(end == std::string_view::npos ? rest_.size() : end + closing.size());
        }
    }

    bool take(char c)
    {
        if (!rest_.starts_with(c)) {
            return false;
        }
        rest_.remove_prefix(1);
        skipSpace();
        return true;
    }

    /// Leaves the string in content_, without quotes and escapes.
    bool takeString()
    {
        if (!rest_.starts_with('"')) {
            return fail();
        }
        std::size_t end = 1;
        while (end < rest_.size() && rest_[end] != '"' && static_cast<std::uint8_t>(rest_[end]) >= ' ') {
            end += rest_[end] == '\\' ? 2U : 1U;
        }
        if (end >= rest_.size() || rest_[end] != '"') {
            rest_.remove_prefix(std::min(end, rest_.size()));
            return fail();
        }

        content_.clear();
        if (!appendUnescaped(content_, rest_.substr(1, end - 1))) {
            return fail();
        }
        rest_.remove_prefix(end);
        return take('"');
    }

    bool takeNonFiniteNumber()
    {
        for (const std::string_view word : kNonFiniteNumbers) {
            if (dialect_ == JsonDialect::WithNonFinite && rest_.starts_with(word)) {
                rest_.remove_prefix(word.size());
                return true;
            }
        }
        return false;
    }

    bool readValue()
    {
        const std::size_t start = pos();
        if (rest_.starts_with('{') || rest_.starts_with('[')) {
            return readChildren(rest_[0] == '{');
        }
        if (rest_.starts_with('"')) {
            return takeString() && (writer_.string(content_) || writer_.notUtf8(start));
        }

        const std::string_view word = expectedJsonLiteral(rest_);
        if (rest_.starts_with(word)) {
            rest_.remove_prefix(word.size());
        } else if (!takeNonFiniteNumber() && !takeNumber(rest_)) {
            return fail();
        }
        writer_.put(text_.substr(start, pos() - start));
        skipSpace();
        return true;
    }

    /// A child's bytes include its name and the comma behind it, so that punctuation needs no nodes.
    bool readChildren(bool isObject)
    {
        const char closing = isObject ? '}' : ']';
        writer_.put(rest_[0]);
        take(rest_[0]);
        for (bool more = !rest_.starts_with(closing); more;) {
            const std::size_t start = pos();
            const bool opened = isObject ? takeString() && (take(':') || fail()) && writer_.openNamed(start, content_)
                                         : writer_.open(start);
            if (!opened || !readValue()) {
                return false;
            }
            more = take(',');
            writer_.close(pos(), "");
        }
        writer_.put(closing);
        return take(closing) || fail();
    }

    ValueWriter& writer_;
    std::string_view text_;
    std::string_view rest_;
    JsonDialect dialect_;
    std::string content_;
};

/// 0.DIGITS times ten to the power, so that equal numbers have equal parts.
struct NormalNumber {
    int sign = 0;
    std::int64_t power = 0;
    std::string digits = {};
};

std::optional<NormalNumber> normalNumber(std::string_view text)
{
    const std::optional<NumberParts> parts = takeNumber(text);
    if (!parts || !text.empty()) {
        return std::nullopt;
    }
    const std::string digits = std::string(parts->whole).append(parts->fraction);
    const std::size_t first = digits.find_first_not_of('0');
    if (first == std::string::npos) {
        return NormalNumber{};
    }
    return NormalNumber{parts->negative ? -1 : 1,
                        parts->exponent + std::ssize(parts->whole) - static_cast<std::int64_t>(first),
                        digits.substr(first, digits.find_last_not_of('0') + 1 - first)};
}

} // namespace

std::string_view JsonValue::json() const
{
    return nodes_ == nullptr || node().textEnd == 0
               ? std::string_view()
               : std::string_view(json_ + node().textAt, node().textEnd - node().textAt);
}

std::optional<std::int32_t> JsonValue::integer() const
{
    const std::string_view digits = json();
    std::int32_t value = 0;
    const auto [end, fault] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return fault == std::errc{} && end == digits.data() + digits.size() ? std::optional(value) : std::nullopt;
}

std::string JsonValue::text() const
{
    if (!isString()) {
        return std::string(json());
    }
    std::string content;
    appendUnescaped(content, json().substr(1, json().size() - 2));
    return content;
}

std::string_view JsonValue::name() const
{
    // A name stands in the JSON as "NAME": with three characters around it.
    return isMember() ? std::string_view(json_ + node().nameAt + 1, node().textAt - node().nameAt - 3)
                      : std::string_view();
}

JsonValue JsonValue::at(std::size_t index) const
{
    JsonValue other = *this;
    other.index_ = index;
    return other;
}

JsonValue JsonValue::operator[](std::string_view name) const
{
    if (nodes_ != nullptr && isObject()) {
        for (std::size_t i = index_ + 1; i < node().next; i = nodes_[i].next) {
            if (at(i).name() == name) {
                return at(i);
            }
        }
    }
    return {};
}

std::vector<JsonValue> JsonValue::children() const
{
    std::vector<JsonValue> all;
    for (std::size_t i = index_ + 1; nodes_ != nullptr && i < node().next; i = nodes_[i].next) {
        all.push_back(at(i));
    }
    return all;
}

bool readJson(ValueWriter& writer, std::string_view text, std::size_t& pos, JsonDialect dialect)
{
    JsonTextReader reader(writer, text, pos, dialect);
    const bool read = reader.readAll();
    pos = reader.pos();
    return read;
}

bool isNonFiniteNumber(std::string_view text)
{
    return std::ranges::count(kNonFiniteNumbers, text) > 0;
}

Result<JsonDocument> readJsonDocument(std::string_view text, std::size_t* pos)
{
    JsonDocument document;
    ValueWriter writer(document.json, /*withNodes=*/true);
    std::size_t at = pos == nullptr ? 0 : *pos;
    const bool wasRead = writer.begin(text.size()) && readJson(writer, text, at, JsonDialect::WithComments);
    if (!wasRead || (pos == nullptr && at < text.size())) {
        const auto line = static_cast<std::int64_t>(std::ranges::count(text.substr(0, at), '\n') + 1);
        return writer.fault().state == Decoding::State::Unknown
                   ? makeError(Errc::Unsupported, kSchemaTooLargeText)
                   : makeError(Errc::Malformed, TR("invalid JSON in line %1"), {arg::number(line)});
    }

    if (pos != nullptr) {
        *pos = at;
    }
    writer.finish(/*keep=*/true);
    document.nodes = writer.takeNodes();
    return document;
}

std::optional<int> compareDecimals(std::string_view a, std::string_view b)
{
    const std::optional<NormalNumber> left = normalNumber(a);
    const std::optional<NormalNumber> right = left ? normalNumber(b) : std::nullopt;
    if (!left || !right) {
        return std::nullopt;
    }
    if (left->sign != right->sign) {
        return left->sign - right->sign;
    }
    if (left->power != right->power) {
        return left->power < right->power ? -left->sign : left->sign;
    }
    return left->sign * std::clamp(left->digits.compare(right->digits), -1, 1);
}

} // namespace core
