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
    if (typed.starts_with("pid:")) {
        return FindQuery{Mode::Filter, "producer = " + std::string(typed.substr(4))};
    }
    if (typed.size() > 2 && typed.front() == '"' && typed.back() == '"') {
        return FindQuery{Mode::Substring, std::string(typed.substr(1, typed.size() - 2))};
    }
    return std::nullopt;
}

ParsedBatchFilter compileQuery(const FindQuery& query)
{
    switch (query.mode) {
    case FindQuery::Mode::Substring:
        return parseBatchFilter("text contains " + quotedLiteral(query.text));
    case FindQuery::Mode::Regex:
        return parseBatchFilter("text matches " + quotedLiteral(query.text));
    case FindQuery::Mode::Key:
        return parseBatchFilter("key = " + quotedLiteral(query.text));
    case FindQuery::Mode::Header:
        return parseBatchFilter("header = " + quotedLiteral(query.text));
    case FindQuery::Mode::Hex:
        if (const auto bytes = parseHexBytes(query.text)) {
            return parseBatchFilter("text contains " + hexLiteral(*bytes));
        }
        return {{}, sentence(CORE_TEXT("core", "Expected pairs of hexadecimal digits, such as 00 0B FF."))};
    case FindQuery::Mode::Filter:
        break;
    }
    return parseRecordFilter(query.text);
}

ParsedBatchFilter parseSearch(std::string_view typed)
{
    if (const std::optional<FindQuery> query = parseFindQuery(typed)) {
        return compileQuery(*query);
    }
    ParsedBatchFilter parsed = parseRecordFilter(typed);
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
    asText.guesses.push_back({.evidence = asText.filter, .fault = *parsed.fault});
    return asText;
}

ParsedBatchFilter parseFilterOption(std::string_view typed)
{
    return typed.starts_with('"') ? parseRecordFilter(typed) : parseSearch(typed);
}

std::string quotedLiteral(std::string_view text)
{
    std::string literal = "\"";
    for (const char c : text) {
        literal.append(c == '"' ? 2 : 1, c);
    }
    return literal + '"';
}

std::string filterLiteral(std::string_view bytes)
{
    return escapeName(bytes) == bytes ? quotedLiteral(bytes) : hexLiteral(bytes);
}

} // namespace core
