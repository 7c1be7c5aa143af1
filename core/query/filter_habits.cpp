// Each row of the tables is a regular expression and its replacement. The rows are applied in their order, each to the
// result of those before it. They ignore case, and leave alone what is inside quotes.

#include "core/query/filter_habits.h"

#include <algorithm>
#include <array>
#include <deque>
#include <re2/re2.h>
#include <span>

#include "core/base/escape.h"
#include "core/query/filter_tokens.h"
#include "core/query/time_condition.h"

namespace core {

namespace {

struct FilterHabit {
    enum class Reach : std::uint8_t { Once, AlsoItsResult, AlsoInQuotes, UnlessZone };
    const char* theirs;
    const char* ours;
    Reach reach = Reach::Once;
};

/// Short forms in the regular expressions. Only START, END and ARGUMENT are groups that \N counts.
constexpr std::pair<const char*, const char*> kHabitParts[] = {
    {"VALUE", R"((?:QUOTED|[\wOTHERS*][\wOTHERS.@*-]*))"},
    {"ARGUMENT", R"((?:\(["']([^"']*)["']\)|\s+["']?(WORD)["']?))"},
    {"START", R"((^|[\s(!]))"},
    {"END", R"((\s*(?:$|\)|&&|\|\|)|\s+(?:and|or)\b))"},
    {"NAME", R"([a-z_OTHERS$@.][\wOTHERS$@.\[\]-]*)"},
    {"WORD", R"([\wOTHERS][\wOTHERS.@-]*)"},
    {"OTHERS", R"(\x{c0}-\x{10ffff})"}, // stands for letters, because \pL is slow to compile
    {"QUOTED", R"((?:"[^"]*"|'[^']*'))"},
    {"NUMBER", R"(-?\d+(?:\.\d+)?)"},
    {"EQUALS", R"(\s*(?::|={1,3})\s*)"},
    {"DATE", R"(\d{4}-\d\d?-\d\d?)"},
    {"CLOCK", R"(\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?)"},
    {"MONTH", R"((?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec))"},
};

constexpr FilterHabit kFilterHabits[] = {
    // Punctuation. The full-width forms of ASCII have been replaced already.
    {R"([\x{a0}\x{3000}])", " "},
    {R"([「『”]([^」』”]*)[」』”]|`([^`]*)`)", R"("\1\2")"},
    {R"(START\\"([^"\\]*)\\")", R"(\1"\2")"},
    {R"(\\")", R"("")", FilterHabit::Reach::AlsoInQuotes},
    {R"(、)", ", "},
    {R"(\\\\([dswb.]))", R"(\\\1)", FilterHabit::Reach::AlsoInQuotes},
    {R"(\s*[;,。]\s*$)", ""},
    {R"(\s(?:且|并且|和|&)\s|\s*;\s*)", " and "},
    {R"(,\s*((?:QUOTED|NAME)\s*[:=<>!]))", R"( and \1)"},
    {R"((\w)&(NAME=))", R"(\1 and \2)"},
    {R"((\w)\\-)", R"(\1-)"},
    {R"((QUOTED)\s+:)", R"(\1:)"},

    // What surrounds a filter in other tools.
    {R"(^\s*(?:(?:select\s.*?\s)?where|return)\s+)", ""},
    {R"(\s+(?:limit\s+\d+|order\s+by\s.*|emit\s+changes.*)$)", ""},
    {R"(^(?:[.\w]*\s*\|\s*)*select\((.*)\)$)", R"(\1)"},
    {R"(^(NAME)\s*\|\s*select\((\.\w+\s*[<>=!]+\s*VALUE)\)$)", R"(\1\2)"},
    {R"(^\$\.([\w.]+)\[\?\(@\.([^@]*)\)\]$)", R"(value.\1.\2)"},
    {R"(^\$\.*\[\?\((.*)\)\]$|^\{(.*)\}$)", R"(\1\2)"},
    {R"(^(?:grep\s+)?(?:-[iF]\s+)*-v\s+["']?(WORD)["']?$|^(?:not\s+|[-!])([a-zOTHERS][\w-]*)$)", R"(not "\1\2")"},
    {R"(^(?:grep\s+(?:-[ieF]\s+)*|(?:-[ieF]\s+)+)["']?(WORD)["']?$|^\*(WORD)\*?$|^(WORD)\*$)", R"("\1\2\3")"},
    {R"(\\\|)", "|"},
    {R"(^/(.+)/i$)", R"(re:(?i)\1)"},
    {R"(^/(.+)/$|^(?:grep\s+)?-E\s+["']?(.*?)["']?$|^([^\s:=<>"]*(?:\.\*|[|^$\\\[])[^\s:=<>"]*)$)", R"(re:\1\2\3)"},
    {R"(^re:(\S+)(\s+(?:and|or|&&|\|\|)\s))", R"(text matches "\1"\2)"},

    // The names of the JSON export, also as jq spells them.
    {R"(START\.value\s*\|\s*fromjson\s*\|?\s*\.)", R"(\1value.)"},
    {R"(START\.(key|value|headers|offset|timestamp|transaction|control|sequence|pos|producerId|(?:key|value)Size)\b)",
     R"(\1\2)"},
    {R"(START(key|value|record)_?size\b)", R"(\1\2-size)"},
    {R"(STARTproducer_?id(\s*[:=<>!]))", R"(\1producer\2)"},
    {R"(STARTpos(\s*[=<>!]))", R"(\1position\2)"},
    {R"(STARTcontrol\s*!=\s*null\b)", R"(\1control)"},
    {R"(STARTcontrolEQUALSnull\b)", R"(\1not control)"},
    {R"(STARTcontrolEQUALS["']?(commit|abort)\b["']?)", R"(\1kind = \2)"},
    {R"(START(transaction\s*[!=]?=\s*)null\b)", R"(\1\2none)"},

    // Other names.
    {R"((\w)\.keyword(\s*[:=<>!]))", R"(\1\2)"},
    {R"(START(?:record|message|msg|kafka)\.(key|value|offset|header|timestamp|partition))", R"(\1\2)"},
    {R"(START(?:value(?:AsText|AsJson)?)\b)", R"(\1value)"},
    {R"(START(?:key(?:AsText|AsJson)?)\b)", R"(\1key)"},
    {R"(START(?:\.?payload\.|/)(NAME\s*[:=<>!]))", R"(\1\2)"},
    {R"(\b(key|value)(?:->>?|/)'?(\w+)'?)", R"(\1.\2)"},
    {R"(\w*json\w*\((key|value),\s*'\$([^']*)'\))", R"(\1\2)"},
    {R"(STARTheaders?EQUALS([\w.-]+)[:=]\s*(WORD))", R"(\1header = "\2=\3")"},
    {R"(STARTheaders?(?:\.([\w.-]+)|\[["']([\w.-]+)["']\]|\s+([\w.-]+)\b)(\s*[:=!]))", R"(\1\2\3\4\5)"},
    {R"(STARTheaders\b)", R"(\1header)"},
    {R"(START(?:@?timestamp|ts|date|datetime|rowtime|createtime)(\s*(?:[:=<>!]|\sbetween\b)))", R"(\1time\2)"},
    {R"(START(?:since|after)[:\s]\s*(\d))", R"(\1time >= \2)"},
    {R"(START(?:until|before)[:\s]\s*(\d))", R"(\1time < \2)"},
    {R"(STARTcompression(EQUALS))", R"(\1codec\2)"},
    {R"(START(?:frame|payload|data)\s+(contains|matches)\b)", R"(\1text \2)"},
    {R"(START(codec|kind|transaction)(EQUALS|\s*!=\s*)["'](\w+)["'])", R"(\1\2\3\4)"},

    // Operators.
    {R"(\s*(?:=>|>\s+=|≥|\s-?(?:ge|gte)\s)\s*)", " >= "},
    {R"(\s*(?:=<|<\s+=|≤|\s-?(?:le|lte)\s)\s*)", " <= "},
    {R"(\s+(?:-?gt|(?:is\s+)?greater\s+than)\s+)", " > "},
    {R"(\s+(?:-?lt|(?:is\s+)?less\s+than)\s+)", " < "},
    {R"(\s*(?:≠|=!|\snot\s*=|\s(?:-?ne|neq|is\s+not|not\s+equals?)\s|=\s*not\s)\s*)", " != "},
    {R"(\s+(?:-?eq|equals|is)\s+)", " = "},
    {R"(\s*:\s*([<>]=?)\s*)", R"( \1 )"},
    {R"(START(NUMBER)\s*<(=?)\s*(NAME)\s*(<=?)\s*(NUMBER))", R"(\1(\4 >\3 \2 and \4 \5 \6))"},
    {R"(START(NUMBER)\s*<(=?)\s*(NAME))", R"(\1\4 >\3 \2)"},
    {R"(START(NUMBER)\s*>(=?)\s*(NAME))", R"(\1\4 <\3 \2)"},
    {R"((NAME)(\s*[<>][^<>()]*?\s(?:and|or)\s+)([<>]))", R"(\1\2\1 \3)"},
    {R"((^|[\s(])\+([a-zOTHERS]))", R"(\1\2)"},
    {R"((^|[\s(])-([a-zOTHERS]))", R"(\1not \2)"},

    // Functions.
    {R"((?:lower|upper|lcase|ucase)\((NAME)\)\s*(?:==?|like)\s*(QUOTED))", R"(\1 ilike \2)"},
    {R"((?:\.|\s+|\s*\|\s*)(?:starts?|begins)[ _]?withARGUMENT)", R"( like "\1\2%")"},
    {R"((?:\.|\s+|\s*\|\s*)ends?[ _]?withARGUMENT)", R"( like "%\1\2")"},
    {R"((?:\.|\s*\|\s*)(?:includes|contains)\((QUOTED)\))", R"( contains \1)"},
    {R"((?:\.|\s*\|\s*)(?:matches|match|test)\((QUOTED|/.+?/i?)\))", R"( matches \1)"},
    {R"(\.equals\((QUOTED)\))", R"( = \1)"},
    {R"(\s+(?:does\s+not\s+contain|!contains)\s)", " not contains "},
    {R"((NAME)\s+(?:includes|has|like)\s+(WORD)END)", R"(\1 contains \2\3)"},
    {R"(\b(?:has|exists)\((NAME)\)|_exists_:\s*(NAME)|(NAME)\s+exists\b)", R"(\1\2\3 != null)"},
    {R"((?:\bnot\s+|!)(value\.NAME)END)", R"(\1 = null\2)"},
    {R"((^|&&\s*|\sand\s+)(value\.NAME)END)", R"(\1\2 != null\3)"},
    {R"(\s*(?:!==?|<>)\s*(?:null|nil|undefined|(?-i:None))END)", R"( IS NOT NULL\1)"},
    {R"(EQUALS(?:null|nil|undefined|(?-i:None))END)", R"( IS NULL\1)"},
    {R"(\s(?:或|或者|\|)\s)", " or "}, // jq's pipes are gone by now

    // Numbers and ranges.
    {R"(([<>=:]\s*)\p{Sc}\s*(\d))", R"(\1\2)"},
    {R"(([<>=:]\s*[\d.,]+)(?:\s*(?:[\p{Sc}元%]|eur|usd|cny|rmb|gbp)|(?-i:[Lfn]))END)", R"(\1\2)"},
    {R"(([<>=:]\s*NUMBER)kEND)", R"(\1e3\2)"},
    {R"(([<>=:]\s*NUMBER)万END)", R"(\1e4\2)"},
    {R"(([<>=:]\s*NUMBER)(?-i:M)END)", R"(\1e6\2)"},
    {R"(START(offset|producer|epoch)EQUALS(\d+(?:,\d\d?)+)END)", R"(\1\2 in (\3)\4)"},
    {R"(([<>=]\s*|:\s+|[a-z]:|\.\.)([1-9]\d?\d?),(\d{3})(?:END|(\.\.)))", R"(\1\2\3\4\5)",
     FilterHabit::Reach::AlsoItsResult},
    {R"(([<>=]\s*|:\s+|[a-z]:|\.\.)(\d+),(\d\d?)(?:END|(\.\.)))", R"(\1\2.\3\4\5)", FilterHabit::Reach::AlsoItsResult},
    {R"(EQUALS\[([^\]]+) to \*[\]}])", R"( >= \1)"},
    {R"(EQUALS[\[{]\* to ([^\]]+)\])", R"( <= \1)"},
    {R"(EQUALS\[([^\]]+) to ([^\]]+)\])", R"( = \1..\2)"},
    {R"((NAME)EQUALS\{([^}]+) to ([^}]+)\})", R"((\1 > \2 and \1 < \3))"},
    {R"(START(NAME)EQUALS(NUMBER)\s*(?:[-–~]|\.{2,3}|\sto\s)\s*(NUMBER)END)", R"(\1\2 = \3..\4\5)"},
    {R"(^(\d+)(?:-|\.\.)(\d+)$)", R"(offset = \1..\2)"},

    // Patterns.
    {R"((\w)(?:~\d?|\^[\d.]+)END)", R"(\1\2)"},
    {R"(\s*!~\s*)", " not matches "},
    {R"((NAME)\s*~\*?\s*(["']))", R"(\1 matches \2(?i))"}, // Wireshark ignores case
    {R"((NAME)\s*(?:=~|~=?|\s(?:rlike|regexp|regex)\s)\s*)", R"(\1 matches )"},
    {R"((?:EQUALS|\s+matches\s+)/(.+?)/iEND)", R"( matches "(?i)\1"\2)"},
    {R"((?:EQUALS|\s+matches\s+)/(.+?)/END)", R"( matches "\1"\2)"},
    {R"(START(NAME)\s*=\s*([\w-]*\.\*[\w.*-]*)END)", R"(\1\2 matches "^\3$"\4)"},
    {R"(\s+contains\s+([\w-]+(?:(?:\||\.\*)[\w-]+)+)END)", R"( matches "(?i)\1"\2)"},
    {R"(\s+contains\s+["']?[*%]?(WORD)[*%]["']?END)", R"( contains \1\2)"},
    {R"((?:EQUALS|\s+matches\s+)["']?([\wOTHERS.@-]*%[\wOTHERS.@%-]*)["']?END)", R"( like "\1"\2)"},
    {R"((?:EQUALS|\s+like\s+)["']([\wOTHERS.@-]*\*[\wOTHERS.@*-]*)["'])", R"( = \1)"},

    // Lists.
    {R"(\s*(?:!=|<>)\s*[(\[{](VALUE(?:[\s,|]+VALUE)*)[)\]}])", R"( not in (\1))"},
    {R"((?:EQUALS|\s+in\s*)[(\[{](VALUE(?:[\s,|]+VALUE)*)[)\]}])", R"( in (\1))"},
    {R"(START(NAME)\s*(?:!=|<>)\s*(VALUE(?:(?:\s*[,|]\s*|\s+or\s+)VALUE)+)END)", R"(\1\2 not in (\3)\4)"},
    {R"(START(NAME)EQUALS(VALUE(?:(?:\s*[,|]\s*|\s+or\s+)VALUE)+)END)", R"(\1\2 in (\3)\4)"},
    {R"(\s+in\s+(VALUE(?:,\s*VALUE)+|NUMBER\.\.NUMBER)END)", R"( in (\1)\2)"},
    {R"(( in \(VALUE(?:, VALUE)*)(?:\s+or\s+|\s*\|\s*))", R"(\1, )", FilterHabit::Reach::AlsoItsResult},

    // After a colon, the names of the language are fields of the records, and a prefix takes all that follows.
    {R"(START(key|header|offset|time|position|producer|epoch|codec|kind|transaction|\w+-size)\s*:\s*)", R"(\1\2 = )"},
    {R"(STARTstate\s*:\s*(corrupt|damaged|crc-mismatch|no-batch|good)END)", R"(\1state = \2\3)"},
    {R"(START(value|text)\s*:\s*)", R"(\1\2 contains )"},
    {R"((=\s*|\scontains\s+)([a-z]+ [a-z]+)END)", R"(\1"\2"\3)"},
    {R"(^(key|offset|time|producer)\s+(VALUE|CLOCK)$)", R"(\1 = \2)"},
    {R"(^([a-zOTHERS]+) ([a-zOTHERS]+)$)", R"("\1" and "\2")"},
    {R"(START(tombstone|committed|aborted|txn|transactional|control|corrupt)EQUALStrue\b)", R"(\1\2)"},
    {R"(START(tombstone|committed|aborted|txn|transactional|control|corrupt)EQUALSfalse\b)", R"(\1not \2)"},
};

constexpr FilterHabit kTimeHabits[] = {
    {R"((\d{4})年(\d\d?)月(\d\d?)[日号]\s*)", R"(\1-\2-\3 )"},
    {R"((\d\d?)[时点](\d\d)分?)", R"(\1:\2)"},
    {R"(下午\s*(CLOCK))", R"(\1 pm)"},
    {R"(\btimestamp(?:\s+(QUOTED)|\((QUOTED)\)))", R"(\1\2)"},
    {R"(\b(\d{4})(\d\d)(\d\d)[T_ -](\d\d):?(\d\d):?(\d\d))", R"(\1-\2-\3 \4:\5:\6)"},
    {R"(\b(\d{4})(\d\d)(\d\d)[T_ -](\d\d):?(\d\d))", R"(\1-\2-\3 \4:\5)"},
    {R"(\b(\d\d?)\.(\d\d?)\.(\d{4})\b)", R"(\3-\2-\1)"}, // no country that writes dots puts the month first
    {R"((^|[<>=]\s*)@?(\d{10})\.(\d{3})\d*)", R"(\1\2\3)"},
    {R"((^|[<>=]\s*)(?:@(\d{10})|(\d{10})s)\b)", R"(\1\2\3000)"},

    // date, HTTP, Kibana and access logs.
    {R"(\b(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,?\s+(\d|MONTH))", R"(\1)"},
    {R"(\b(MONTH)\s+(\d\d?)\s+(CLOCK(?:\s\w+)?)\s+(\d{4})\b)", R"(\4-\1-\2 \3)"},
    {R"(\b(MONTH)[a-z]*\s+(\d\d?),?\s+(\d{4})(?:,|\s@|\sat)?)", R"(\3-\1-\2)"},
    {R"(\b(\d\d?)[ /-](MONTH)[a-z]*[ /-](\d{4})\b)", R"(\3-\2-\1)"},
    {R"(\[(DATE CLOCK)\]|(DATE CLOCK)\s+(?:trace|debug|info|warn|error)\b.*)", R"(\1\2)"},
    {R"(([-+]\d\d:?\d\d)(?:\[[\w/]+\]|\s+utc\b))", R"(\1)"},

    {R"((\d{4}-\w+-\d\d?)[:_-](CLOCK))", R"(\1 \2)"},
    {R"((DATE)[ _-](\d\d)[.h]?(\d\d)END)", R"(\1 \2:\3\4)"},
    {R"((\btime\s*[!=]?=\s*DATE)[ T_-](\d\d?)END)", R"(\1 \2:00..\2:59\3)"},
    {R"((DATE)[ _-](\d\d?)END)", R"(\1 \2:00\3)"},
    {R"((^|[\s<>=])(\d\d?)\s*([ap]m)\b)", R"(\1\2:00 \3)"},
    {R"((CLOCK)\s*(?:[-–~]|\sto\s)\s*(CLOCK|DATE)END)", R"(\1..\2\3)", FilterHabit::Reach::UnlessZone},
    {R"(( \d\d?:\d\d)(-\d\d:\d\d)END)", R"(\1 \2\3)"}, // a blank shows that this is a zone
    {R"((CLOCK|DATE)\s*(?:[–~]|\s-\s|\sto\s)\s*(DATE))", R"(\1..\2)"},
    {R"(\s+$)", ""},
};

bool isInFilterQuotes(std::string_view text, std::size_t pos)
{
    FilterToken token = filterTokenAt(text, 0, WordEnds::InList);
    while (token.kind != FilterToken::Kind::End && token.end() <= pos) {
        token = filterTokenAt(text, token.end(), WordEnds::InList);
    }
    return token.kind == FilterToken::Kind::Quoted && token.at < pos;
}

/// As in 11:12-05:00.
bool beginsWithZonedTime(std::string_view text, std::size_t lengthOfClock)
{
    const std::optional<TimeInText> time = readTimeAtStart(text, ShownZone::Utc);
    return time && time->length > lengthOfClock;
}

class HabitTable {
public:
    explicit HabitTable(std::span<const FilterHabit> rows)
        : rows_(rows)
    {
        for (const FilterHabit& row : rows) {
            std::string regex = std::string("(?i)") + row.theirs;
            for (const auto& [name, part] : kHabitParts) {
                for (std::size_t at = regex.find(name); at != std::string::npos; at = regex.find(name, at)) {
                    regex.replace(at, std::string_view(name).size(), part);
                }
            }
            regexes_.emplace_back(regex);
        }
    }

    void apply(std::string& text) const
    {
        // What follows re: is a regular expression, whatever it looks like.
        const bool wasRegex = text.starts_with("re:");
        for (std::size_t row = 0; row < rows_.size() && (wasRegex || !text.starts_with("re:")); ++row) {
            applyRow(rows_[row], regexes_[row], text);
        }
    }

private:
    static void applyRow(const FilterHabit& row, const re2::RE2& regex, std::string& text)
    {
        std::array<re2::StringPiece, 10> groups;
        const int count = 1 + regex.NumberOfCapturingGroups();
        std::size_t from = 0;
        while (from < text.size() && regex.Match(text, from, text.size(), re2::RE2::UNANCHORED, groups.data(), count)) {
            const auto at = static_cast<std::size_t>(groups[0].data() - text.data());
            if (row.reach == FilterHabit::Reach::UnlessZone && beginsWithZonedTime(text.substr(at), groups[1].size())) {
                from = at + groups[0].size();
                continue;
            }
            if (row.reach != FilterHabit::Reach::AlsoInQuotes && isInFilterQuotes(text, at)) {
                from = at + 1;
                continue;
            }
            std::string ours;
            regex.Rewrite(&ours, row.ours, groups.data(), count);
            text.replace(at, groups[0].size(), ours);
            from = row.reach == FilterHabit::Reach::AlsoItsResult ? at : at + ours.size();
        }
    }

    std::span<const FilterHabit> rows_;
    std::deque<re2::RE2> regexes_;
};

/// Unicode repeats the characters from ! to ~ in full width, from U+FF01 on.
std::string withoutFullWidth(std::string_view typed)
{
    std::string text;
    for (std::size_t at = 0; at < typed.size(); ++at) {
        const std::string_view character = typed.substr(at, 3);
        if (character >= "！" && character <= "～" && isUtf8(character) && !isInFilterQuotes(typed, at)) {
            const int lowBits = (character[1] & 0x03) << 6 | (character[2] & 0x3f);
            text += static_cast<char>(' ' + lowBits);
            at += character.size() - 1;
        } else {
            text += typed[at];
        }
    }
    return text;
}

/// Longer text was not typed, and each match has to look for the quotes before it.
bool mayHaveHabits(std::string_view typed)
{
    constexpr std::size_t kLongestTyped = 500;
    return typed.size() <= kLongestTyped && isUtf8(typed);
}

} // namespace

std::string withoutFilterHabits(std::string_view typed)
{
    if (!mayHaveHabits(typed)) {
        return std::string(typed);
    }
    static const HabitTable kTable(kFilterHabits);
    std::string text = withoutFullWidth(typed);
    kTable.apply(text);

    // The dates in a field of the records are compared as they are spelled there.
    static const re2::RE2 kTimeField(R"((?:^|[\s(!])time\b)");
    return re2::RE2::PartialMatch(text, kTimeField) ? withoutTimeHabits(text) : text;
}

std::string withoutTimeHabits(std::string_view typed)
{
    if (!mayHaveHabits(typed)) {
        return std::string(typed);
    }
    static const HabitTable kTable(kTimeHabits);
    std::string text = withoutFullWidth(typed);
    kTable.apply(text);

    // The rows have put the name of a month between dashes.
    int number = 0;
    for (const char* const month :
         {"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"}) {
        const std::string name = std::string("-") + month + '-';
        ++number;
        for (std::size_t at = inLowerCase(text).find(name); at != std::string::npos;
             at = inLowerCase(text).find(name)) {
            text.replace(at, name.size(), '-' + std::to_string(number) + '-');
        }
    }
    static const re2::RE2 kOneDigit(R"((\d{4}-(?:\d\d-)?)(\d)\b)");
    while (re2::RE2::Replace(&text, kOneDigit, R"(\10\2)")) {
    }
    return text;
}

} // namespace core
