#include "core/records/query/filter_tokens.h"

#include <algorithm>

namespace core {

namespace {

using TokenKind = FilterToken::Kind;

constexpr std::string_view kFilterBlanks = " \t\r\n";

struct QuotePair {
    std::string_view opening;
    std::string_view closing;
};
constexpr QuotePair kQuotePairs[] = {{"\"", "\""}, {"'", "'"}, {"“", "”"}, {"‘", "’"}};

/// A quote is escaped by doubling it, which leaves backslashes to regular expressions.
FilterToken quotedTokenAt(std::string_view text, std::size_t from, const QuotePair& quotes)
{
    FilterToken token{.kind = TokenKind::Unclosed, .at = from};
    std::size_t pos = from + quotes.opening.size();
    while (pos < text.size()) {
        if (text.substr(pos).starts_with(quotes.closing)) {
            pos += quotes.closing.size();
            if (!text.substr(pos).starts_with(quotes.closing)) {
                token.kind = TokenKind::Quoted;
                break;
            }
        }
        token.content += text[pos++];
    }
    token.text = text.substr(from, pos - from);
    return token;
}

/// Word if the character is no token of its own.
TokenKind tokenKindOf(char c, WordEnds ends)
{
    const bool inList = ends == WordEnds::InList;
    if (c == '(') {
        return TokenKind::Open;
    }
    if (c == ')' || (inList && (c == ']' || c == '}'))) {
        return TokenKind::Close;
    }
    if (inList && (c == ',' || c == '|')) {
        return TokenKind::Separator;
    }
    return c == '=' || c == '!' || c == '<' || c == '>' ? TokenKind::Sign : TokenKind::Word;
}

/// Of the ["first name"] with which `rest` begins, or 0.
std::size_t lengthOfQuotedStep(std::string_view rest)
{
    constexpr std::size_t kLongestStep = 256;
    if (!rest.starts_with("[\"") && !rest.starts_with("['")) {
        return 0;
    }
    const std::size_t closing = rest.substr(0, kLongestStep).find(rest[1], 2);
    return closing != std::string_view::npos && rest.substr(closing + 1).starts_with(']') ? closing + 2 : 0;
}

std::size_t lengthOfFilterWord(std::string_view rest, WordEnds ends)
{
    const auto isDoubleSignAt = [&](std::size_t pos) {
        return ends == WordEnds::AtDoubleSigns && (rest.substr(pos, 2) == "&&" || rest.substr(pos, 2) == "||");
    };
    if (isDoubleSignAt(0)) {
        return 2;
    }

    std::size_t length = 0;
    while (length < rest.size() && kFilterBlanks.find(rest[length]) == std::string_view::npos &&
           tokenKindOf(rest[length], ends) == TokenKind::Word && !isDoubleSignAt(length)) {
        length += std::max<std::size_t>(lengthOfQuotedStep(rest.substr(length)), 1);
    }
    return length;
}

} // namespace

bool FilterToken::is(std::string_view word) const
{
    return text.size() == word.size() && inLowerCase(text) == word;
}

FilterToken filterTokenAt(std::string_view text, std::size_t pos, WordEnds ends)
{
    const std::size_t from = std::min(text.find_first_not_of(kFilterBlanks, pos), text.size());
    const std::string_view rest = text.substr(from);
    if (rest.empty()) {
        return {.at = from};
    }
    for (const QuotePair& quotes : kQuotePairs) {
        if (rest.starts_with(quotes.opening)) {
            return quotedTokenAt(text, from, quotes);
        }
    }

    const TokenKind kind = tokenKindOf(rest.front(), ends);
    std::size_t length = 1;
    if (kind == TokenKind::Word) {
        length = lengthOfFilterWord(rest, ends);
    } else if (kind == TokenKind::Sign) {
        length = rest.starts_with("<>") ? 2 : rest.find_first_not_of('=', 1);
    }
    const std::string_view typed = rest.substr(0, length);
    return {.kind = kind, .at = from, .text = typed, .content = std::string(typed)};
}

std::string inLowerCase(std::string_view text)
{
    std::string result(text);
    std::ranges::transform(result, result.begin(),
                           [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
    return result;
}

} // namespace core
