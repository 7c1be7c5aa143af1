// Turns what was typed into a filter. parseSearch() takes the first of these readings that applies:
//   1. a prefix such as `re:`, or text in quotes,
//   2. an expression such as `size > 100 and tier = gold`,
//   3. one `name: content` (named content), which looks for a field or header of that name,
//   4. plain text, unless it has an operator. Then it is taken for an expression with a mistake.
// A parsed filter has a `fault` if the text could not be read. parseBatchFilter() knows only the names of the filter
// language, while parseRecordFilter() takes any other name for a field of the records.

#include "core/query/find_query.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/base/escape.h"

namespace core {

namespace {

bool containsAnyOf(std::string_view text, std::initializer_list<std::string_view> parts)
{
    return std::ranges::any_of(parts, [text](std::string_view part) { return text.find(part) != text.npos; });
}

std::string_view withoutSpacesAround(std::string_view text)
{
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    return text.substr(0, text.find_last_not_of(' ') + 1);
}

bool hasFilterOperator(std::string_view text)
{
    return containsAnyOf(text, {"=", "<", ">", "(", ")", "\"", " contains", " matches"});
}

/// The content of a field can have any sign, as in `url: /a?b=c`. Beside "and" or "or" a sign more likely belongs to a
/// condition with a mistake, which must be reported.
bool mayBeNamedContent(std::string_view text)
{
    if (hasFilterOperator(text.substr(0, text.find(':'))) || containsAnyOf(text, {"&&", "||"})) {
        return false;
    }
    return !hasFilterOperator(text) || !containsAnyOf(text, {" and ", " or "});
}

std::string hexLiteral(std::string_view bytes)
{
    std::string literal = "x:";
    for (const char c : bytes) {
        literal += fmt::format("{:02x}", static_cast<unsigned char>(c));
    }
    return literal;
}

/// Nothing for invalid hexadecimal digits.
std::optional<std::string> expressionOfQuery(const FindQuery& query)
{
    switch (query.mode) {
    case FindQuery::Mode::Substring:
        return "text contains " + quotedLiteral(query.text);
    case FindQuery::Mode::Regex:
        return "text matches " + quotedLiteral(query.text);
    case FindQuery::Mode::Key:
        return "key = " + quotedLiteral(query.text);
    case FindQuery::Mode::Header:
        return "header = " + quotedLiteral(query.text);
    case FindQuery::Mode::Hex:
        if (const auto bytes = parseHexBytes(query.text)) {
            return "text contains " + hexLiteral(*bytes);
        }
        return std::nullopt;
    case FindQuery::Mode::Filter:
        break;
    }
    return query.text;
}

/// Tries the readings in the same order as parseSearch(). The search must have no fault.
std::string expressionOfSearch(std::string_view typed)
{
    if (const std::optional<FindQuery> query = parseFindQuery(typed)) {
        return expressionOfQuery(*query).value_or(std::string());
    }
    if (!parseRecordFilter(typed).fault) {
        return std::string(typed);
    }
    if (mayBeNamedContent(typed) && parseNamedContent(typed)) {
        const std::size_t colon = typed.find(':');
        return quotedLiteral(withoutSpacesAround(typed.substr(0, colon))) + ": " +
               quotedLiteral(withoutSpacesAround(typed.substr(colon + 1)));
    }
    return "text contains " + quotedLiteral(typed);
}

} // namespace

std::optional<FindQuery> parseFindQuery(std::string_view typed)
{
    using Mode = FindQuery::Mode;
    constexpr std::array<std::pair<std::string_view, Mode>, 5> kPrefixes = {{{"re:", Mode::Regex},
                                                                             {"x:", Mode::Hex},
                                                                             {"key:", Mode::Key},
                                                                             {"header:", Mode::Header},
                                                                             {"filter:", Mode::Filter}}};
    for (const auto& [prefix, mode] : kPrefixes) {
        const std::size_t start = typed.find_first_not_of(' ', prefix.size());
        if (typed.starts_with(prefix) && start < typed.size()) {
            return FindQuery{mode, std::string(typed.substr(start))};
        }
    }

    constexpr std::string_view kProducerPrefix = "pid:";
    if (typed.starts_with(kProducerPrefix)) {
        return FindQuery{Mode::Filter, "producer = " + std::string(typed.substr(kProducerPrefix.size()))};
    }
    if (typed.size() > 2 && typed.front() == '"' && typed.back() == '"') {
        return FindQuery{Mode::Substring, std::string(typed.substr(1, typed.size() - 2))};
    }
    return std::nullopt;
}

ParsedBatchFilter compileQuery(const FindQuery& query, ShownZone zone)
{
    const std::optional<std::string> expression = expressionOfQuery(query);
    if (!expression) {
        return {{}, sentence(CORE_TEXT("core", "Expected pairs of hexadecimal digits, such as 00 0B FF."))};
    }
    return query.mode == FindQuery::Mode::Filter ? parseRecordFilter(*expression, zone) : parseBatchFilter(*expression);
}

ParsedBatchFilter parseSearch(std::string_view typed, ShownZone zone)
{
    if (const std::optional<FindQuery> query = parseFindQuery(typed)) {
        return compileQuery(*query, zone);
    }
    ParsedBatchFilter parsed = parseRecordFilter(typed, zone);
    if (!parsed.fault) {
        return parsed;
    }

    if (std::optional<ParsedBatchFilter> named = mayBeNamedContent(typed) ? parseNamedContent(typed) : std::nullopt) {
        return std::move(*named);
    }
    if (hasFilterOperator(typed)) {
        return parsed;
    }

    // Plain words can also be a mistyped keyword. The command line reports that fault if no record contains them.
    ParsedBatchFilter asText = compileQuery({.text = std::string(typed)});
    Text fault = *parsed.fault;
    if (const std::optional<std::string> byTime = timeFilterToOffer(typed)) {
        fault = sentence(CORE_TEXT("core", "No record contains this text. To search by time, use “%1”."),
                         {arg::words(*byTime)});
    }
    asText.guesses.push_back({.evidence = asText.filter, .fault = fault});
    return asText;
}

ParsedBatchFilter parseSearchOfLog(std::string_view typed, ShownZone zone)
{
    const std::optional<FindQuery> query = parseFindQuery(typed);
    const auto bytes = query && query->mode == FindQuery::Mode::Hex ? parseHexBytes(query->text) : std::nullopt;
    if (!bytes) {
        return parseSearch(typed, zone);
    }
    ParsedBatchFilter parsed =
        parseBatchFilter(fmt::format("text contains {0} or stored-bytes contains {0}", hexLiteral(*bytes)));
    if (parsed.fault) { // twice the digits can be too long for a filter
        return parseSearch(typed, zone);
    }
    parsed.reading = sentence(CORE_TEXT("core", "Understood as bytes anywhere in a record or its batch."));
    return parsed;
}

ParsedBatchFilter parseFilterOption(std::string_view typed)
{
    return typed.starts_with('"') ? parseRecordFilter(typed) : parseSearch(typed);
}

std::string searchAsOperandOfAnd(std::string_view typed)
{
    if (parseSearch(typed).filter.empty()) {
        return {};
    }
    // "and" binds more tightly than "or", so an expression with "or" needs parentheses.
    static const Pattern kAlternative(Pattern::Kind::Regex, R"((?i)\bor\b|\|\|)");
    const std::string expression(withoutSpacesAround(expressionOfSearch(typed)));
    return kAlternative.matches(std::as_bytes(std::span(expression))) ? '(' + expression + ')' : expression;
}

std::string quotedLiteral(std::string_view text)
{
    std::string literal = "\"";
    for (const char c : text) {
        // A filter escapes a quote by doubling it.
        literal.append(c == '"' ? 2 : 1, c);
    }
    return literal + '"';
}

std::string filterLiteral(std::string_view bytes)
{
    // escapeName() changes backslashes, control characters and bytes that are not UTF-8.
    return escapeName(bytes) == bytes ? quotedLiteral(bytes) : hexLiteral(bytes);
}

} // namespace core
