// Each row of the tables is a regular expression and its replacement. The rows are applied in their order, each to the
// result of those before it. They ignore case, and leave alone what is inside quotes.

#include "core/records/query/filter_habits.h"

#include <algorithm>
#include <array>
#include <deque>
#include <re2/re2.h>
#include <span>

#include "core/base/escape.h"
#include "core/base/typed_value.h"
#include "core/records/query/filter_tokens.h"
#include "core/records/query/time_condition.h"

namespace core {

namespace {

struct FilterHabit {
    enum class Reach : std::uint8_t { Once, AlsoInQuotes, UnlessZone };
    const char* theirs;
    const char* ours;
    HabitCertainty certainty = HabitCertainty::Certain;
    Reach reach = Reach::Once;
};

constexpr HabitCertainty kSure = HabitCertainty::Certain;
constexpr HabitCertainty kUnlessLiteral = HabitCertainty::UnlessLiteral;
constexpr HabitCertainty kLikely = HabitCertainty::Likely;

/// Short forms in the regular expressions. Only START, END, ARGUMENT and LIMIT are groups that \N counts.
constexpr std::pair<const char*, const char*> kHabitParts[] = {
    {"VALUE", R"((?:QUOTED|\*?[\wOTHERS][\wOTHERS.@*-]*))"},
    {"ARGUMENT", R"((?:\(["']([^"']*)["']\)|\s+["']?(WORD)["']?))"},
    {"START", R"((^|[\s(!]))"},
    {"END", R"((\s*(?:$|\)|&&|\|\|)|\s+(?:and|or)\b))"},
    {"LABEL", R"((?:QUOTED|[a-zOTHERS][\wOTHERS.@*-]*))"},
    {"UNTIL", R"(\s+(?-i:TO)\s+)"},
    {"LIMIT", R"(["']?([^\]}"']+)["']?)"},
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
    {R"(\\")", R"("")", kSure, FilterHabit::Reach::AlsoInQuotes},
    {R"(\\')", "''", kSure, FilterHabit::Reach::AlsoInQuotes},
    {R"(、)", ", "},
    {R"(\\\\([dswb.]))", R"(\\\1)", kUnlessLiteral, FilterHabit::Reach::AlsoInQuotes},
    {R"(\s*[;,。]\s*$)", ""},
    {R"(\s(?:且|并且|和|&)\s|\s*;\s+)", " and "},
    {R"(,\s*((?:QUOTED|NAME)\s*[:=<>!]))", R"( and \1)"},
    {R"((\w)[&;](NAME[=<>]))", R"(\1 and \2)"},
    {R"((\w)\\-)", R"(\1-)", kUnlessLiteral},

    // What surrounds a filter in other tools.
    {R"(^\s*(?:(?:select\s.*?\s)?where|return)\s+)", ""},
    {R"(\s+(?:limit\s+\d+|order\s+by\s.*|emit\s+changes.*)$)", "", kLikely},
    {R"(^(?:(?:\.value|\.payload|fromjson|\.)\s*\|\s*)*select\((.*)\)$)", R"(\1)"},
    {R"(^(NAME)\s*\|\s*select\((\.\w+\s*[<>=!]+\s*VALUE)\)$)", R"(\1\2)"},
    {R"(^\$\.([\w.]+)\[\?\(@\.([^@]*)\)\]$)", R"(value.\1.\2)"},
    {R"(^\$\.*\[\?\((.*)\)\]$|^\{(.*)\}$)", R"(\1\2)"},
    {R"(^(?:grep\s+)?(?:-[iF]\s+)*-v\s+["']?(WORD)["']?$|^(?:not\s+|[-!])([a-zOTHERS][\w-]*)$)", R"(not "\1\2")",
     kLikely},
    {R"(^(?:grep\s+(?:-[ieF]\s+)*|(?:-[ieF]\s+)+)["']?(WORD)["']?$|^\*(WORD)\*?$|^(WORD)\*$)", R"("\1\2\3")", kLikely},
    {R"(\\\|)", "|", kLikely},
    {R"(^/(.+)/i$)", R"(re:(?i)\1)", kLikely},
    {R"(^/(.+)/$|^(?:grep\s+)?-E\s+["']?(.*?)["']?$|^([^\s:=<>"]*(?:\.\*|[|^$\\\[])[^\s:=<>"]*)$)", R"(re:\1\2\3)",
     kLikely},
    {R"(^re:(\S+)(\s+(?:and|or|&&|\|\|)\s))", R"(text matches "\1"\2)", kUnlessLiteral},

    // The names of the JSON export, also as jq spells them.
    {R"(START\.value\s*\|\s*fromjson\s*\|?\s*\.)", R"(\1value.)"},
    {R"(START[$@]?\.(key|value|headers|offset|timestamp|transaction|control|pos|producerId|(?:key|value)Size)\b)",
     R"(\1\2)", kUnlessLiteral},
    {R"(START(key|value|record)_?size\b)", R"(\1\2-size)", kUnlessLiteral},
    {R"(STARTproducer_?id(\s*[:=<>!]))", R"(\1producer\2)", kUnlessLiteral},
    {R"(STARTpos(\s*[=<>!]))", R"(\1position\2)", kLikely},
    {R"(STARTcontrol\s*!=\s*null\b)", R"(\1control)", kUnlessLiteral},
    {R"(STARTcontrolEQUALSnull\b)", R"(\1not control)", kUnlessLiteral},
    {R"(STARTcontrolEQUALS["']?(commit|abort)\b["']?)", R"(\1kind = \2)", kUnlessLiteral},
    {R"(START(transaction\s*[!=]?=\s*)null\b)", R"(\1\2none)", kUnlessLiteral},

    // Other names.
    {R"((\w)\.keyword(\s*[:=<>!]))", R"(\1\2)", kUnlessLiteral},
    {R"(START(?:record|message|msg|kafka)\.(key|value|offset|header|timestamp|partition))", R"(\1\2)", kUnlessLiteral},
    {R"(START(key|value)As(?:Text|Json)\b)", R"(\1\2)", kUnlessLiteral},
    {R"(START(?:\.?payload\.|/)(NAME\s*[:=<>!]))", R"(\1\2)", kUnlessLiteral},
    {R"(\b(key|value)->>?'?(\w+)'?)", R"(\1.\2)"},
    {R"(START(key|value)/(\w+\s*[:=<>!]))", R"(\1\2.\3)", kUnlessLiteral},
    {R"(\w*json_?(?:value|extract|object|field)\w*\((key|value),\s*'\$([^']*)'\))", R"(\1\2)"},
    {R"(STARTheaders?EQUALS([\w.-]+)[:=]\s*(WORD))", R"(\1header = "\2=\3")"},
    {R"(STARTheaders?\s+([\w.-]+\s*[:=!]))", R"(\1header.\2)"},
    {R"(STARTheaders(\s|[:=!]))", R"(\1header\2)", kUnlessLiteral},
    {R"(START(?:@?timestamp|ts|date|datetime|rowtime|createtime)(\s*(?:[:=<>!]|\sbetween\b)))", R"(\1time\2)",
     kUnlessLiteral},
    {R"(START(?:since|after)[:\s]\s*(\d))", R"(\1time >= \2)", kLikely},
    {R"(START(?:until|before)[:\s]\s*(\d))", R"(\1time < \2)", kLikely},
    {R"(STARTcompression(EQUALS))", R"(\1codec\2)", kUnlessLiteral},
    {R"(START(?:frame|payload|data)\s+(contains|matches)\b)", R"(\1text \2)", kUnlessLiteral},
    {R"(START(codec|kind|transaction)(EQUALS|\s*!=\s*)["'](\w+)["'])", R"(\1\2\3\4)", kUnlessLiteral},
    {R"(START(value|text)(\s*[<>]))", R"(\1value.\2\3)", kLikely},
    {R"(START(size|position|records|producer|epoch|sequence)(\s*[!=]?=\s*["']?[a-z]))", R"(\1"\2"\3)", kLikely},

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
    {R"((^|[\s(])\+([a-zOTHERS]))", R"(\1\2)", kUnlessLiteral},
    {R"((^|[\s(])-([a-zOTHERS]))", R"(\1not \2)", kUnlessLiteral},

    // Functions. Ours ignore case for `contains`, and search a whole list for it.
    {R"((?:lower|upper|lcase|ucase)\((NAME)\)\s*(?:==?|like)\s*(QUOTED))", R"(\1 ilike \2)"},
    {R"((?:\.|\s+|\s*\|\s*)(?:starts?|begins)[ _]?withARGUMENT)", R"( matches "^\\Q\1\2\\E")"},
    {R"((?:\.|\s+|\s*\|\s*)ends?[ _]?withARGUMENT)", R"( matches "\\Q\1\2\\E$")"},
    {R"((?:\.|\s*\|\s*)(?:includes|contains)\((QUOTED)\))", R"( contains \1)", kLikely},
    {R"((?:\.|\s*\|\s*)test\((QUOTED)\))", R"( matches \1)"},
    {R"((?:\.|\s*\|\s*)(?:matches|match)\((QUOTED|/.+?/i?)\))", R"( matches \1)", kLikely},
    {R"(\.equals\((QUOTED)\))", R"( = \1)"},
    {R"(\s+(?:does\s+not\s+contain|!contains)\s)", " not contains "},
    {R"((NAME)\s+(?:includes|has|like)\s+(WORD)END)", R"(\1 contains \2\3)", kLikely},
    {R"(START(?:(?:has|exists)\((NAME|QUOTED)\)|_exists_:\s*(NAME)|(NAME)\s+exists\b))", R"(\1\2\3\4 != null)"},
    {R"((?:\bnot\s+|!)(value\.NAME)END)", R"(\1 = null\2)", kLikely},
    {R"((^|&&\s*|\sand\s+)(value\.NAME)END)", R"(\1\2 != null\3)", kLikely},
    {R"(([:=>]\s*)(?:nil|undefined|(?-i:None))END)", R"(\1null\2)", kUnlessLiteral},
    {R"(\s(?:或|或者)\s)", " or "},
    {R"(\s\|\s)", " or ", kLikely}, // or it is a pipe

    // Numbers and ranges. Lucene's TO is in capitals, which tells it from `[failed to connect]`.
    {R"(([<>=:]\s*)\p{Sc}\s*(\d))", R"(\1\2)", kLikely},
    {R"(([<>=:]\s*[\d.,]+)(?:\s*(?:[\p{Sc}元%]|eur|usd|cny|rmb|gbp)|(?-i:[Lfn]))END)", R"(\1\2)", kLikely},
    {R"(([<>]=?\s*NUMBER)kEND)", R"(\1e3\2)"},
    {R"(([<>]=?\s*NUMBER)万END)", R"(\1e4\2)"},
    {R"(([<>]=?\s*NUMBER)(?-i:M)END)", R"(\1e6\2)"},
    {R"(START(offset|producer|epoch)EQUALS(\d+(?:,\d\d?)+)END)", R"(\1\2 in (\3)\4)"},
    {R"((:\s*[\[{][\d*][^\s\]}]*) to ([\d*]))", R"(\1 TO \2)", kUnlessLiteral},
    {R"(EQUALS[\[{]\*UNTIL\*[\]}])", " != null"},
    {R"(EQUALS\[LIMITUNTIL\*[\]}])", R"( >= "\1")"},
    {R"(EQUALS\{LIMITUNTIL\*[\]}])", R"( > "\1")"},
    {R"(EQUALS[\[{]\*UNTILLIMIT\])", R"( <= "\1")"},
    {R"(EQUALS[\[{]\*UNTILLIMIT\})", R"( < "\1")"},
    {R"(EQUALS\[LIMITUNTILLIMIT\])", R"( between "\1" and "\2")"},
    {R"((NAME)EQUALS\[LIMITUNTILLIMIT\})", R"((\1 >= "\2" and \1 < "\3"))"},
    {R"((NAME)EQUALS\{LIMITUNTILLIMIT\])", R"((\1 > "\2" and \1 <= "\3"))"},
    {R"((NAME)EQUALS\{LIMITUNTILLIMIT\})", R"((\1 > "\2" and \1 < "\3"))"},
    {R"(START(NAME)EQUALS(NUMBER)\s*(?:[-–~]|\.{2,3}|\sto\s)\s*(NUMBER)END)", R"(\1\2 = \3..\4\5)", kUnlessLiteral},
    {R"(^(\d+)(?:-|\.\.)(\d+)$)", R"(offset = \1..\2)", kLikely},

    // Patterns. The tools disagree on whether they ignore case, and whether they match a part or the whole.
    {R"((\w)(?:~\d?|\^[\d.]+)END)", R"(\1\2)", kLikely},
    {R"(\s*!~\s*/)", " not matches /"},
    {R"(\s*=~\s*/)", " matches /"},
    {R"(\s*!~\s*)", " not matches ", kLikely},
    {R"((NAME)\s*~\*?\s*(["']))", R"(\1 matches \2(?i))", kLikely}, // Wireshark ignores case
    {R"((NAME)\s*(?:=~|~=?|\s(?:rlike|regexp|regex)\s)\s*)", R"(\1 matches )", kLikely},
    {R"(EQUALS(/.+?/i?)END)", R"( matches \1\2)", kLikely},
    {R"(\s+matches\s+/(.+?)/iEND)", R"( matches "(?i)\1"\2)"},
    {R"(\s+matches\s+/(.+?)/END)", R"( matches "\1"\2)"},
    {R"(START(NAME)\s*=\s*([\w-]*\.\*[\w.*-]*)END)", R"(\1\2 matches "^\3$"\4)", kLikely},
    {R"(\s+contains\s+([\w-]+(?:(?:\||\.\*)[\w-]+)+)END)", R"( matches "(?i)\1"\2)", kUnlessLiteral},
    {R"(\s+contains\s+["']?[*%]?(WORD)[*%]["']?END)", R"( contains \1\2)", kLikely},
    {R"((?:EQUALS|\s+matches\s+)["']?([\wOTHERS.@-]*%[\wOTHERS.@%-]*)["']?END)", R"( like "\1"\2)", kLikely},
    {R"((?:EQUALS|\s+like\s+)["']([\wOTHERS.@-]*\*[\wOTHERS.@*-]*)["'])", R"( = \1)", kLikely},

    // Lists. Brackets can also be an array, and commas between digits can be in a number.
    {R"(([=:>]\s*|\sin\s*)[\[{](VALUE(?:[\s,|]+VALUE)*)[\]}])", R"(\1(\2))", kLikely},
    {R"(\s*(?:!=|<>)\s*\((VALUE(?:[\s,|]+VALUE)*)\))", R"( not in (\1))"},
    {R"(EQUALS\((VALUE(?:[\s,|]+VALUE)*)\))", R"( in (\1))"},
    {R"(START(NAME)\s*(?:!=|<>)\s*(LABEL(?:\s*[,|]\s*LABEL)+)END)", R"(\1\2 not in (\3)\4)", kUnlessLiteral},
    {R"(START(NAME)EQUALS(LABEL(?:\s*[,|]\s*LABEL)+)END)", R"(\1\2 in (\3)\4)", kUnlessLiteral},
    {R"(START(NAME)EQUALS(NUMBER(?:,\s*NUMBER)+|VALUE(?:(?:\s*\|\s*|\s+or\s+)VALUE)+)END)", R"(\1\2 in (\3)\4)",
     kLikely},
    {R"(\s+in\s+(VALUE(?:,\s*VALUE)+|NUMBER\.\.NUMBER)END)", R"( in (\1)\2)"},

    // After a colon, the names of the language are fields of the records.
    {R"(START(key|header|offset|time|position|producer|epoch|codec|kind|transaction|\w+-size)\s*:\s*)", R"(\1\2 = )",
     kUnlessLiteral},
    {R"(STARTstate\s*:\s*(corrupt|damaged|crc-mismatch|no-batch|good)END)", R"(\1state = \2\3)", kLikely},
    {R"(START(value|text)\s*:\s*)", R"(\1\2 contains )", kUnlessLiteral},
    {R"((=\s*|\scontains\s+)([a-z]+ [a-z]+)END)", R"(\1"\2"\3)", kLikely},
    {R"(^(key|offset|time|producer)\s+(VALUE|CLOCK)$)", R"(\1 = \2)", kLikely},
    {R"(^([a-zOTHERS]+) ([a-zOTHERS]+)$)", R"("\1" and "\2")", kLikely},
    {R"(START(tombstone|committed|aborted|txn|transactional|control|corrupt)EQUALStrue\b)", R"(\1\2)", kUnlessLiteral},
    {R"(START(tombstone|committed|aborted|txn|transactional|control|corrupt)EQUALSfalse\b)", R"(\1not \2)",
     kUnlessLiteral},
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
    {R"((CLOCK)\s*(?:[-–~]|\sto\s)\s*(CLOCK|DATE)END)", R"(\1..\2\3)", kSure, FilterHabit::Reach::UnlessZone},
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
    const std::optional<TimeInText> time = readTimeAtStart(text, ShownZone());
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

    void apply(std::string& text, HabitCertainty upTo) const
    {
        // What follows re: is a regular expression, whatever it looks like.
        const bool wasRegex = text.starts_with("re:");
        for (std::size_t row = 0; row < rows_.size() && (wasRegex || !text.starts_with("re:")); ++row) {
            if (rows_[row].certainty <= upTo) {
                applyRow(rows_[row], regexes_[row], text);
            }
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
            from = at + ours.size();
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

std::string withoutTimeHabits(std::string_view typed)
{
    if (!mayHaveHabits(typed)) {
        return std::string(typed);
    }
    static const HabitTable kTable(kTimeHabits);
    std::string text = withoutFullWidth(typed);
    kTable.apply(text, HabitCertainty::Certain);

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

} // namespace

std::string withoutFilterHabits(std::string_view typed, HabitCertainty upTo)
{
    if (!mayHaveHabits(typed)) {
        return std::string(typed);
    }
    static const HabitTable kTable(kFilterHabits);
    std::string text = withoutFullWidth(typed);
    kTable.apply(text, upTo);

    // The dates in a field of the records are compared as they are spelled there.
    static const re2::RE2 kTimeField(R"((?:^|[\s(!])@?time\b)");
    return re2::RE2::PartialMatch(text, kTimeField) ? withoutTimeHabits(text) : text;
}

std::optional<std::string> plainTime(std::string_view typed)
{
    const bool isUnderstood = typed.empty() || parseShownTime(typed, ShownZone()) || parseTypedNumber(typed);
    return withoutOtherTimeUnits(isUnderstood ? std::string(typed) : withoutTimeHabits(typed));
}

} // namespace core
