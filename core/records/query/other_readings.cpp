// A reading is one way to understand the typed text. otherReadings() rewrites the text into candidates in the search
// syntax (find_query.h). The `reading` of a parsed search is a sentence that says how it was understood, so equal
// sentences mean equal searches. The Go field is the window's input for jumping to a place or searching.

#include "core/records/query/other_readings.h"

#include <re2/re2.h>

#include "core/records/query/find_query.h"

namespace core {

namespace {

constexpr const char* kAsRegexText = TR("There are matches if the query is read as a regular expression.");
constexpr const char* kAsFieldText = TR("There are matches if the name is read as a field of the value.");
constexpr const char* kAsPartText = TR("There are matches if the query is read as a substring and case is ignored.");
constexpr const char* kWithoutQuotesText = TR("There are matches without the quotes.");
constexpr const char* kAsLiteralText = TR("There are matches if the query is read as literal text.");
constexpr const char* kAnyCaseText = TR("There are matches if case is ignored.");
constexpr const char* kAsBytesText = TR("There are matches if the digits are read as bytes.");

/// A change to each condition that has this form.
struct Respelling {
    re2::RE2 typed;
    const char* other;
    const char* advice;
};

/// The first operand such as `0x477261`, `47:72:61` or `\x47\x72\x61`, also in quotes, becomes x:477261.
std::string withHexLiteral(std::string text)
{
    static const re2::RE2 kHex(
        R"((?i)(?:^|[\s=(])(["']?(?:0x((?:\w\w)+)|(\w\w(?::\w\w){2,}|(?:\\x\w\w)+))["']?)(?:$|[\s)]))");
    static const re2::RE2 kSeparator(R"(:|\\x)");
    re2::StringPiece whole;
    std::string digits;
    std::string separated;
    if (re2::RE2::PartialMatch(text, kHex, &whole, &digits, &separated)) {
        re2::RE2::GlobalReplace(&separated, kSeparator, "");
        text.replace(static_cast<std::size_t>(whole.data() - text.data()), whole.size(), "x:" + digits + separated);
    }
    return text;
}

void addRespellings(std::vector<OtherReading>& readings, const std::string& text)
{
    static const Respelling kRespellings[] = {
        {R"(([=:]\s*)["'](-?[\d.]+|x:\w+|[\w-]*\*[\w*-]*)["'])", R"(\1\2)", kWithoutQuotesText},
        {R"((?i)\blike\b)", "ilike", kAnyCaseText},
        {R"((\w)\s*(?::|==?)\s*(?:["']([^"']+)["']|([^\s\d"'()=][^\s"'():]*)($|[\s)])))", R"(\1 ilike "\2\3"\4)",
         kAnyCaseText},
        {R"((\w)\s*(?::|==?)\s*([\w-]+)\*($|[\s)]))", R"(\1 ilike "\2%"\3)", kAnyCaseText},
        {R"(^re:|\smatches\s+["'])", R"(\0(?i))", kAnyCaseText},
        {R"((^|[\s(])(value|text)\s*==?\s*(["']?[a-z]))", R"(\1\2 contains \3)", kAsPartText},
    };

    readings.push_back({withHexLiteral(text), sentence(kAsBytesText)});
    for (const Respelling& respelling : kRespellings) {
        if (std::string other = text; re2::RE2::GlobalReplace(&other, respelling.typed, respelling.other) > 0) {
            readings.push_back({std::move(other), sentence(respelling.advice)});
        }
    }
}

bool hasRegexSyntax(std::string_view text)
{
    return text.find_first_of("[*+?^$|\\{") != std::string_view::npos;
}

/// For `name: content` and `name = content`.
void addReadingsOfField(std::vector<OtherReading>& readings, const std::string& name, std::string content,
                        const std::string& text)
{
    const bool startsWithQuote = content.starts_with('"') || content.starts_with('\'');
    if (content.size() > 2 && startsWithQuote && content.back() == content.front()) {
        content = content.substr(1, content.size() - 2);
    }
    const std::string literal = quotedLiteral(content);

    // The language's own names, such as size, state and key, hide the fields that are called the same.
    readings.push_back({"value." + name + " = " + literal, sentence(kAsFieldText)});
    addRespellings(readings, text);
    if (hasRegexSyntax(content)) {
        readings.push_back({name + " matches " + literal, sentence(kAsRegexText)});
    }
    // That the key A-1 is absent is a true answer, although A-10 is there.
    readings.push_back({.search = name + " contains " + literal, .advice = sentence(kAsPartText), .isLikelier = false});
}

} // namespace

std::vector<OtherReading> otherReadings(std::string_view typed)
{
    // Matches `name: content`, `name = content` and `name == content`.
    static const re2::RE2 kOneField(R"re(\s*([^\s:=!<>()"]+)\s*(?::|==?)\s*(.*\S)\s*)re");
    const std::string text(typed);
    const std::optional<FindQuery> prefixed = parseFindQuery(typed);
    std::vector<OtherReading> readings;

    if (prefixed && prefixed->mode == FindQuery::Mode::Substring) { // the Go field puts all words in quotes
        readings.push_back({.search = prefixed->text, .advice = sentence(kWithoutQuotesText), .isLikelier = false});
    }

    std::string name;
    std::string content;
    const bool isRegex = prefixed && prefixed->mode == FindQuery::Mode::Regex;
    if (!isRegex && re2::RE2::FullMatch(text, kOneField, &name, &content)) {
        addReadingsOfField(readings, name, content, text);
    } else {
        addRespellings(readings, text);
    }
    const std::string searched = prefixed ? prefixed->text : text;
    if (!isRegex && hasRegexSyntax(searched)) {
        readings.push_back({"re:" + searched, sentence(kAsRegexText)});
    }
    // A number alone is an offset, but who knows grep means an id.
    const bool isNumber = text.find_first_not_of("0123456789") == std::string::npos;
    readings.push_back({.search = '"' + searched + '"', .advice = sentence(kAsLiteralText), .isLikelier = isNumber});

    // Drop the readings that are invalid, and those that mean the same as the search that has just found nothing.
    const std::string understood = english(parseSearch(typed).reading);
    std::erase_if(readings, [&understood](const OtherReading& reading) {
        const ParsedBatchFilter parsed = parseSearch(reading.search);
        return parsed.fault || english(parsed.reading) == understood;
    });
    return readings;
}

} // namespace core
