// Turns what was typed into a filter. readSearch() takes the first of these readings that applies:
//   1. a prefix such as `re:`, or text in quotes, unless other conditions follow,
//   2. an expression such as `size > 100 and tier = gold`, also with habits from other tools that have one meaning,
//   3. one `name: content` (named content), which looks for a field or header of that name,
//   4. plain text, unless it has an operator. Then it is taken for an expression with a mistake.
// withAdvice() then ends a fault with the filter that was probably meant, which it has seen to be valid.

#include "core/records/query/find_query.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <re2/re2.h>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/base/typed_value.h"
#include "core/records/query/filter_habits.h"
#include "core/records/query/filter_parser.h"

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

/// In quotes, wildcards would be literal.
std::string operandOfTyped(std::string_view text)
{
    return isWildcardWord(text) && !text.starts_with("x:") ? std::string(text) : quotedLiteral(text);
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
        return "key = " + operandOfTyped(query.text);
    case FindQuery::Mode::Header:
        return "header = " + operandOfTyped(query.text);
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

/// Whether `"a" or "b"` and `"a" = "b"` are conditions. A piece of JSON such as `"a":"b"` is one text.
bool hasSeveralQuotedTexts(std::string_view typed)
{
    const std::size_t end = filterTokenAt(typed, 0, WordEnds::Usual).end();
    return end < typed.size() && containsAnyOf(typed.substr(end, 1), {" ", "=", "!"}) &&
           !parseRecordFilter(typed).fault;
}

/// `customer is null` could be an expression, but exceptions in dead letters say just that.
bool isSentenceAboutNull(std::string_view typed)
{
    static const re2::RE2 kSentence(R"((\w+) is (?:not )?null)");
    std::string name;
    return re2::RE2::FullMatch(std::string(typed), kSentence, &name) && name != "key" && name != "value";
}

/// All of `text` as one `name: content`, whatever words and signs these have. Nothing unless it has that form.
std::optional<ParsedBatchFilter> readNamedContent(std::string_view text)
{
    constexpr std::string_view kFullWidthColon = "：";
    text = withoutBlanks(text);
    const std::optional<std::size_t> narrowColon = colonAfterName(text);
    const std::size_t colon = narrowColon.value_or(text.find(kFullWidthColon));
    if (colon == std::string_view::npos || !mayBeNamedContent(text)) {
        return std::nullopt;
    }
    const std::string_view name = withoutBlanks(text.substr(0, colon));
    const std::string_view content = withoutBlanks(text.substr(colon + (narrowColon ? 1 : kFullWidthColon.size())));
    if (name.empty() || content.empty() || (!narrowColon && hasFilterOperator(name))) {
        return std::nullopt;
    }

    ParsedBatchFilter parsed = BatchFilterParser(text, {.anyNames = true}).parseAsNamedContent(name, content);
    parsed.expression = quotedLiteral(pathOfTypedName(name)) + ": " + operandOfTyped(content);
    return parsed;
}

/// Lucene's total:[50 TO 60], which could also pass for a name and its content.
bool hasLuceneRange(std::string_view text)
{
    static const re2::RE2 kRange(R"(:\s*[\[{][^\]}]+ TO [^\]}]+[\]}])");
    return containsAnyOf(text, {" TO "}) && re2::RE2::PartialMatch({text.data(), text.size()}, kRange);
}

/// With `mayTranslate`, also an expression in the syntax of other tools, as far as that has only one meaning.
ParsedBatchFilter readExpression(std::string_view typed, const ShownZone& zone, bool mayTranslate)
{
    ParsedBatchFilter parsed = parseRecordFilter(typed, zone);
    if ((parsed.fault && mayTranslate) || hasLuceneRange(typed)) {
        ParsedBatchFilter translated = parseRecordFilter(withoutFilterHabits(typed, HabitCertainty::Certain), zone);
        if (!translated.fault && !translated.filter.empty()) {
            return translated;
        }
    }
    return parsed;
}

/// A prefix takes all that follows it, unless that has other conditions or quotes, as in `key:A-1 and offset > 5`.
ParsedBatchFilter readPrefixed(std::string_view typed, const FindQuery& query, const ShownZone& zone)
{
    using Mode = FindQuery::Mode;
    if (query.mode == Mode::Filter) {
        return readExpression(query.text, zone, true);
    }

    const bool isExact = query.mode == Mode::Key || query.mode == Mode::Header;
    const bool hasConjunction = containsAnyOf(inLowerCase(typed), {" and ", " or ", "&&", " || "});
    const bool mayBeExpression = isExact ? mayBeForeignSyntax(query.text) : query.mode == Mode::Regex && hasConjunction;
    if (mayBeExpression) {
        if (ParsedBatchFilter parsed = readExpression(typed, zone, hasConjunction); !parsed.fault) {
            return parsed;
        }
    }

    ParsedBatchFilter parsed = compileQuery(query, zone);
    const bool namesHeaderByColon = query.mode == Mode::Header && colonAfterName(query.text);
    if (!parsed.fault && (mayBeExpression || namesHeaderByColon)) {
        parsed.guesses = {{.kind = FilterGuess::Kind::Value,
                           .evidence = parsed.filter,
                           .fault = literalWithoutMatch(query.text),
                           .typed = std::string(typed)}};
    }
    return parsed;
}

ParsedBatchFilter readSearch(std::string_view typed, const ShownZone& zone)
{
    if (const std::optional<FindQuery> query = parseFindQuery(typed)) {
        return readPrefixed(typed, *query, zone);
    }

    // Plain words and `name: content` can be just what a row shows, so they are not translated.
    std::optional<ParsedBatchFilter> named = readNamedContent(typed);
    ParsedBatchFilter parsed = readExpression(typed, zone, hasFilterOperator(typed) && !named);
    if (!parsed.fault && !isSentenceAboutNull(typed)) {
        return parsed;
    }
    if (named) {
        return std::move(*named);
    }
    if (hasFilterOperator(typed)) {
        return parsed;
    }

    // Plain words can also be a mistyped keyword, a time, or the syntax of another tool.
    ParsedBatchFilter asText = compileQuery({.text = std::string(typed)});
    asText.guesses = {
        {.kind = FilterGuess::Kind::Text,
         .evidence = asText.filter,
         .fault = sentence(TR("No record contains the text “%1”, and it is not a filter."), {asTyped(typed)})}};
    return asText;
}

/// Puts the word at `at` in quotes if it is a whole operand of and, or or not, as both are in `refund or paid`.
bool quoteLoneWord(std::string& text, std::size_t at)
{
    static const re2::RE2 kBefore(R"((?i)(?:^|[(!]|&&|\|\||\b(?:and|or|not))\s*$)");
    static const re2::RE2 kWordAndAfter(
        R"((?i)^([^[:punct:]\s][\w\x{80}-\x{10ffff}@-]*)(?:\s*(?:$|\)|&&|\|\|)|\s+(?:and|or|offset|time|key|value)\b))");
    std::string word;
    if (!re2::RE2::PartialMatch(text.substr(0, at), kBefore) ||
        !re2::RE2::PartialMatch(text.substr(at), kWordAndAfter, &word) || word == text) {
        return false;
    }
    text.replace(at, word.size(), quotedLiteral(word));
    return true;
}

/// `candidate` as a search that is valid, and has no doubtful value that `typed` does not have. Empty if it is none.
std::string checkedSuggestion(std::string candidate, std::string_view typed, const ShownZone& zone)
{
    if (candidate.starts_with("re:")) {
        return candidate == typed || readSearch(candidate, zone).fault ? std::string() : candidate;
    }

    // The parser may find more to correct: a word that needs quotes, or a range that runs backwards.
    constexpr int kMostCorrections = 16;
    ParsedBatchFilter parsed = parseRecordFilter(candidate, zone);
    for (int count = 0; count < kMostCorrections && parsed.fault; ++count) {
        if (!parsed.meant.empty()) {
            candidate = parsed.meant;
        } else if (!quoteLoneWord(candidate, parsed.faultAt)) {
            break;
        }
        parsed = parseRecordFilter(candidate, zone);
    }

    const auto isNewDoubt = [typed](const FilterGuess& guess) {
        return guess.kind == FilterGuess::Kind::Value && typed.find(guess.typed) == std::string_view::npos;
    };
    if (parsed.fault || parsed.filter.empty() || candidate == typed ||
        std::ranges::any_of(parsed.guesses, isNewDoubt)) {
        return {};
    }

    const std::optional<FindQuery> prefixed = parseFindQuery(candidate);
    const bool isOneText = filterTokenAt(candidate, 0, WordEnds::Usual).text == candidate;
    return prefixed && !isOneText ? "filter:" + candidate : candidate;
}

std::string_view withoutFilterPrefix(std::string_view search)
{
    return withoutBlanks(search.substr(search.starts_with("filter:") ? search.find(':') + 1 : 0));
}

std::string translationOfSearch(std::string_view search, HabitCertainty upTo)
{
    const std::string_view typed = withoutFilterPrefix(search);
    const std::optional<std::string> byTime = timeFilterToOffer(plainTime(typed).value_or(""));
    return byTime ? *byTime : withoutFilterHabits(typed, upTo);
}

/// Empty if no translation is valid.
std::string suggestionFor(std::string_view search, const ShownZone& zone)
{
    return checkedSuggestion(translationOfSearch(search, HabitCertainty::Likely), withoutFilterPrefix(search), zone);
}

Text withFilterToType(const Text& fault, const std::string& meant, std::string_view example)
{
    if (!meant.empty()) {
        return sentence(TR("%1; did you mean “%2”?"), {arg::clause(fault), asTyped(meant)});
    }
    if (!example.empty()) {
        return sentence(TR("%1; a valid filter is, for example, “%2”."), {arg::clause(fault), asTyped(example)});
    }
    return fault;
}

ParsedBatchFilter withAdvice(ParsedBatchFilter parsed, std::string_view search, const ShownZone& zone)
{
    if (parsed.fault) {
        parsed.meant = suggestionFor(search, zone);
        parsed.fault = withFilterToType(*parsed.fault, parsed.meant, parsed.example);
    }
    return parsed;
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
    if (typed.size() > 2 && typed.front() == '"' && typed.back() == '"' && !hasSeveralQuotedTexts(typed)) {
        return FindQuery{Mode::Substring, std::string(typed.substr(1, typed.size() - 2))};
    }
    return std::nullopt;
}

ParsedBatchFilter compileQuery(const FindQuery& query, const ShownZone& zone)
{
    const std::optional<std::string> expression = expressionOfQuery(query);
    if (!expression) {
        return {{}, sentence(TR("Expected pairs of hexadecimal digits, such as 00 0B FF."))};
    }
    return query.mode == FindQuery::Mode::Filter ? parseRecordFilter(*expression, zone) : parseBatchFilter(*expression);
}

ParsedBatchFilter parseSearch(std::string_view typed, const ShownZone& zone)
{
    // Dates, and times with a T, are common in values, and so remain text.
    static const re2::RE2 kLetterBeforeClock(R"(\d[Tt]\d)");
    const bool isTimeOfRow = containsAnyOf(typed, {":"}) && trimTyped(typed) == withoutBlanks(typed) &&
                             parseShownTime(typed, zone) &&
                             !re2::RE2::PartialMatch({typed.data(), typed.size()}, kLetterBeforeClock);
    if (isTimeOfRow) {
        const std::string filter = "time = " + std::string(withoutBlanks(typed));
        return withAdvice(parseBatchFilter(filter, zone), filter, zone);
    }
    return withAdvice(readSearch(typed, zone), typed, zone);
}

std::optional<ParsedBatchFilter> parseAsTranslated(std::string_view search, const ShownZone& zone)
{
    const std::string translation = translationOfSearch(search, HabitCertainty::UnlessLiteral);
    ParsedBatchFilter parsed = parseRecordFilter(translation, zone);
    const bool isOtherFilter = !parsed.fault && !parsed.filter.empty() && translation != withoutFilterPrefix(search);
    return isOtherFilter ? std::optional(std::move(parsed)) : std::nullopt;
}

ParsedBatchFilter refusalOf(const FilterGuess& guess, std::string_view search, const ShownZone& zone)
{
    if (guess.kind == FilterGuess::Kind::OneSense) {
        return {.fault = guess.fault, .meant = guess.meant};
    }

    // The translation is of no help for a condition that it leaves as it is, or if it has the same unknown name.
    std::string meant = suggestionFor(search, zone);
    const bool isUnchanged = !guess.typed.empty() && containsAnyOf(meant + ' ', {guess.typed + ' ', guess.typed + ')'});
    if (isUnchanged || makesGuess(readSearch(meant, zone), guess)) {
        meant.clear();
    }
    return {.fault = withFilterToType(guess.fault, meant, guess.example), .meant = meant};
}

bool makesGuess(const ParsedBatchFilter& parsed, const FilterGuess& guess)
{
    const std::string fault = english(guess.fault); // it names what was guessed
    return std::ranges::any_of(parsed.guesses, [&](const FilterGuess& each) { return english(each.fault) == fault; });
}

ParsedBatchFilter parseSearchOfLog(std::string_view typed, const ShownZone& zone)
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
    parsed.reading = sentence(TR("Understood as bytes anywhere in a record or its batch."));
    return parsed;
}

ParsedBatchFilter parseFilterOption(std::string_view typed)
{
    const ShownZone zone = {};
    return withAdvice(typed.starts_with('"') ? readExpression(typed, zone, true) : readSearch(typed, zone), typed,
                      zone);
}

std::string searchAsOperandOfAnd(std::string_view typed)
{
    const ParsedBatchFilter parsed = parseSearch(typed);
    if (parsed.filter.empty()) {
        return {};
    }
    // "and" binds more tightly than "or", so an expression with "or" needs parentheses.
    static const Pattern kAlternative(Pattern::Kind::Regex, R"((?i)\bor\b|\|\|)");
    const std::string expression(withoutBlanks(parsed.expression));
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
