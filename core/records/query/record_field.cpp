// The window lets the user pick a field of a record, and filter by it or show it in the list of records.
// fieldEqualsFilter() and extendedSearch() write the search for that, and contentOfField() reads the field.
//
// A condition has one of two forms. `value.a.b = x` follows a path from the root of the value or key. `name: x` looks
// for a header of that name, or for a field at any depth. Words that the filter language would misread are quoted, and
// filterLiteral() writes bytes that are no printable text in hexadecimal.

#include "core/records/query/record_field.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/format/values/known_headers.h"
#include "core/format/values/schema_decoder.h"
#include "core/records/query/find_query.h"

namespace core {

namespace {

constexpr std::size_t kLongestComparedContent = 2000; // a filter is one line that a person reads

/// Before a colon or as an operand, these words have a meaning in a filter.
constexpr std::array<std::string_view, 11> kReservedWords = {"and",    "or", "not", "contains", "matches", "key",
                                                             "header", "re", "pid", "x",        "filter"};

/// Whether a filter takes `text` as one word without quotes.
bool isBareWord(std::string_view text)
{
    std::string lowered;
    for (const char c : text) {
        lowered += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    const bool hasOnlyWordCharacters =
        lowered.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-+.@/") == std::string::npos;
    const bool looksLikeRange = lowered.find("..") != std::string::npos;
    return !text.empty() && hasOnlyWordCharacters && !looksLikeRange &&
           std::ranges::count(kReservedWords, lowered) == 0;
}

bool fitsOnOneLine(std::string_view text)
{
    return isUtf8(text) && std::ranges::none_of(text, [](unsigned char c) { return c < ' '; });
}

std::string operandOf(std::string_view content)
{
    return isBareWord(content) ? std::string(content) : quotedLiteral(content);
}

std::string joinedPath(const RecordField& field)
{
    return fmt::format("{}", fmt::join(field.path, "."));
}

std::string headerEqualsFilter(const std::string& name, std::string_view content)
{
    // The short form does not work for a header named like "key.id", which a filter takes for a path into the key.
    if (isBareWord(name) && fitsOnOneLine(content) && !FieldTest::namesPart(name)) {
        return name + ": " + operandOf(content);
    }
    return "header = " + filterLiteral(name + '=' + std::string(content));
}

std::optional<std::string> contentOfHeader(const std::string& name, const Record& record, std::size_t maxBytes,
                                           ContentForm form)
{
    // Like Kafka's Headers.lastHeader(), this takes the last of several with one name.
    std::optional<std::string> content;
    for (const RecordHeader& header : record.headers) {
        if (textOf(header.key) != name) {
            continue;
        }
        if (const auto known = form == ContentForm::Converted ? readKnownHeader(header) : std::nullopt) {
            content = known->text();
        } else {
            content = header.value ? textOf(*header.value).substr(0, maxBytes) : "null";
        }
    }
    return content;
}

} // namespace

std::string titleOfField(const RecordField& field)
{
    if (field.part == RecordField::Part::Key) {
        return field.path.empty() ? "key" : "key." + joinedPath(field);
    }
    return field.path.empty() ? "value" : joinedPath(field);
}

std::string fieldEqualsFilter(const RecordField& field, std::string_view content)
{
    if (content.size() > kLongestComparedContent) {
        return {};
    }
    if (field.part == RecordField::Part::Header) {
        return field.path.empty() ? std::string() : headerEqualsFilter(field.path.front(), content);
    }

    const std::string part = field.part == RecordField::Part::Key ? "key" : "value";
    if (field.path.empty()) {
        return part + " = " + (isBareWord(content) ? std::string(content) : filterLiteral(content));
    }
    const std::string name = part + '.' + joinedPath(field);
    if (!fitsOnOneLine(name) || !fitsOnOneLine(content) || field.path.back().empty()) {
        return {};
    }

    // A path cannot have a step with a dot or a bracket, but the name of a single member can, at any depth.
    const auto isAmbiguousStep = [](const std::string& step) {
        return step.empty() || step.find_first_of(".[]") != std::string::npos;
    };
    if (std::ranges::any_of(field.path, isAmbiguousStep)) {
        return quotedLiteral(field.path.back()) + ": " + operandOf(content);
    }
    return (isBareWord(name) ? name + " = " : quotedLiteral(name) + ": ") + operandOf(content);
}

std::string extendedSearch(std::string_view typed, const std::string& condition, bool exclude)
{
    if (condition.empty()) {
        return std::string(typed);
    }
    const std::string before = searchAsOperandOfAnd(typed);
    const std::string added = exclude ? "not " + condition : condition;
    const std::string extended = before.empty() || before == added ? added : before + " and " + added;

    // A search that begins and ends with a quote would be read as one text.
    return parseFindQuery(extended) ? "filter:" + extended : extended;
}

std::optional<std::string> contentOfField(const RecordField& field, const SchemaDecoder& schemas, const Record& record,
                                          std::size_t maxBytes, ContentForm form)
{
    if (field.part == RecordField::Part::Header) {
        return field.path.empty() ? std::nullopt : contentOfHeader(field.path.front(), record, maxBytes, form);
    }

    std::optional<std::string> content;
    const auto appendUntilFull = [&](std::string_view text) {
        content = (content ? *content + ", " : std::string()).append(text.substr(0, maxBytes));
        const bool isWholeArray = text.starts_with('['); // its elements would be visited next
        return isWholeArray || content->size() >= maxBytes;
    };
    const auto appendConverted = [&](std::string_view text, std::string_view json) {
        const std::string_view stored = json.starts_with('"') ? json.substr(1, json.size() - 2) : json;
        return appendUntilFull(form == ContentForm::Stored ? stored : text);
    };
    const RecordPart part = field.part == RecordField::Part::Key ? RecordPart::Key : RecordPart::Value;
    // anyField() calls back for each field at the path, until the callback returns true.
    schemas.anyField(record, part, field.path, appendUntilFull, PathStart::Root, appendConverted);
    return content;
}

} // namespace core
