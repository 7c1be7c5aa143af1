#include "core/query/find_query.h"

#include <array>
#include <fmt/format.h>

#include "core/base/escape.h"

namespace core {

namespace {

std::string quotedLiteral(std::string_view text)
{
    std::string literal = "\"";
    for (const char c : text) {
        literal.append(c == '"' ? 2 : 1, c);
    }
    return literal + '"';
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
    return parseBatchFilter(query.text);
}

ParsedBatchFilter parseSearch(std::string_view typed)
{
    if (const std::optional<FindQuery> query = parseFindQuery(typed)) {
        return compileQuery(*query);
    }
    ParsedBatchFilter parsed = parseBatchFilter(typed);
    const bool hasOperator = typed.find_first_of("=<>()\"") != std::string_view::npos ||
                             typed.find(" contains") != std::string_view::npos ||
                             typed.find(" matches") != std::string_view::npos;
    return parsed.fault && !hasOperator ? compileQuery({.text = std::string(typed)}) : std::move(parsed);
}

std::string filterLiteral(std::string_view bytes)
{
    return escapeName(bytes) == bytes ? quotedLiteral(bytes) : hexLiteral(bytes);
}

} // namespace core
