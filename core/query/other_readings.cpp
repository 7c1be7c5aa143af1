// When a search finds nothing, both programs suggest a similar one that does. A reading is one way to understand the
// typed text. otherReadings() rewrites the text into candidates in the search syntax (find_query.h), and
// nearestReadingWithMatch() runs them in that order over the list of records. It first checks the guesses of the search
// (FilterGuess), since a wrong one can also make a search match too much.
//
// The `reading` of a parsed search is a sentence that says how it was understood, so equal sentences mean equal
// searches. The Go field is the window's input for jumping to a place or searching.

#include "core/query/other_readings.h"

#include <re2/re2.h>

#include "core/query/find_query.h"

namespace core {

namespace {

constexpr std::uint64_t kBytesSearchedPerReading = std::uint64_t{256} << 20;

constexpr const char* kAsRegexText =
    CORE_TEXT("core", "There are matches if the query is read as a regular expression.");
constexpr const char* kAsFieldText =
    CORE_TEXT("core", "There are matches if the name is read as a field of the value.");
constexpr const char* kAsPartText =
    CORE_TEXT("core", "There are matches if the query is read as a substring and case is ignored.");
constexpr const char* kAsFilterText =
    CORE_TEXT("core", "There are matches if the query is read as several conditions.");
constexpr const char* kWithoutQuotesText = CORE_TEXT("core", "There are matches without the quotes.");
constexpr const char* kAsLiteralText = CORE_TEXT("core", "There are matches if the query is read as literal text.");
constexpr const char* kElsewhereText = CORE_TEXT("core", "The content occurs elsewhere in the records.");
constexpr const char* kAnyCaseText = CORE_TEXT("core", "There are matches if case is ignored.");
constexpr const char* kAsBytesText = CORE_TEXT("core", "There are matches if the digits are read as bytes.");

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
        {R"((^|[\s(])(value|header|text)\s*==?\s*)", R"(\1\2 contains )", kAsPartText},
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
    readings.push_back({name + " contains " + literal, sentence(kAsPartText)});
    readings.push_back({literal, sentence(kElsewhereText)});
}

/// Nothing if the read fails or is cancelled, or gives up before the end of the list.
std::optional<bool> listHasMatch(const RecordList& list, const ListQuery& query, const RunContext& context)
{
    bool found = false;
    const auto stopAtRecord = [&found](const ListEntry& entry) {
        found = entry.record != nullptr; // corrupt parts are listed for any filter
        return !found;
    };
    const Result<ListEdge> edge = list.read(query, {}, list.end(), context, stopAtRecord, kBytesSearchedPerReading);
    const bool sawAll = edge && edge.value().last && edge.value().unsearched == 0;
    return found || sawAll ? std::optional(found) : std::nullopt;
}

/// The first guess that no record confirms, or else the first warning with a correction.
std::optional<OtherReading> doubtAboutSearch(std::string_view typed, ShownZone zone, const RecordList& list,
                                             const RunContext& context)
{
    std::optional<OtherReading> correction;
    for (const FilterGuess& guess : parseSearch(typed, zone).guesses) {
        if (guess.kind == FilterGuess::Kind::Warning) {
            if (!correction && !guess.meant.empty()) {
                correction = {.search = guess.meant, .advice = {}}; // the reading of the search has its sentence
            }
            continue;
        }

        // Of plain text, "0 matches" says all, unless there is a filter to suggest.
        const FilterGuess advised = advisedGuess(guess, typed, zone);
        const bool isWorthTelling = !guess.typed.empty() || !advised.meant.empty();
        if (isWorthTelling && listHasMatch(list, {.filter = guess.evidence}, context) == false) {
            return OtherReading{advised.meant, advised.fault};
        }
    }
    return correction;
}

} // namespace

std::vector<OtherReading> otherReadings(std::string_view typed)
{
    // Matches `name: content`, `name = content` and `name == content`.
    static const re2::RE2 kOneField(R"re(\s*([^\s:=!<>()"]+)\s*(?::|==?)\s*(.*\S)\s*)re");
    const std::string text(typed);
    const std::optional<FindQuery> prefixed = parseFindQuery(typed);
    std::vector<OtherReading> readings;

    if (prefixed) { // a prefix, or quotes at both ends, take all of the text: key:A-1 && txn, "a" or "b"
        readings.push_back({"filter:" + text, sentence(kAsFilterText)});
    }
    if (prefixed && prefixed->mode == FindQuery::Mode::Substring) { // the Go field puts all words in quotes
        readings.push_back({prefixed->text, sentence(kWithoutQuotesText)});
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
    readings.push_back({'"' + searched + '"', sentence(kAsLiteralText)});

    // Drop the readings that are invalid, and those that mean the same as the search that has just found nothing.
    const std::string understood = english(parseSearch(typed).reading);
    std::erase_if(readings, [&understood](const OtherReading& reading) {
        const ParsedBatchFilter parsed = parseSearch(reading.search);
        return parsed.fault || english(parsed.reading) == understood;
    });
    return readings;
}

std::optional<OtherReading> nearestReadingWithMatch(std::string_view typed, const RecordList& list,
                                                    ListQuery::Rows rows, const RunContext& context, ShownZone zone,
                                                    bool hasMatches)
{
    std::optional<OtherReading> doubt = doubtAboutSearch(typed, zone, list, context);
    const std::vector<OtherReading> readings = hasMatches ? std::vector<OtherReading>() : otherReadings(typed);
    if (doubt && !doubt->search.empty() && std::ranges::count(readings, doubt->search, &OtherReading::search) == 0) {
        return doubt;
    }
    for (const OtherReading& reading : readings) {
        if (listHasMatch(list, {.filter = parseSearch(reading.search, zone).filter, .rows = rows}, context) == true) {
            return reading;
        }
    }
    return doubt;
}

} // namespace core
