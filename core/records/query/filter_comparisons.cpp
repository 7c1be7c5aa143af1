// Turns one comparison into tests. What it means depends on the kind of its field:
//   - A field of the language holds a whole number, a time, a word such as lz4, or the bytes of a key, value or header.
//   - A field of the records can hold anything, so the operand decides: a number, a range, a pattern or text.
// An operand that could have been meant otherwise keeps its plain meaning, and gets a guess, if the records can tell,
// as for `state = a,b`. If they cannot, as for `total > 1.000`, it is a fault.

#include <algorithm>
#include <cmath>
#include <limits>
#include <re2/re2.h>

#include "core/base/escape.h"
#include "core/base/typed_value.h"
#include "core/format/values/json_value.h"
#include "core/records/query/filter_habits.h"
#include "core/records/query/filter_parser.h"
#include "core/storage/segment/txn_outcomes.h"

namespace core {

namespace {

constexpr std::int64_t kLowest = std::numeric_limits<std::int64_t>::min();
constexpr std::int64_t kHighest = std::numeric_limits<std::int64_t>::max();

/// A pasted list can have thousands of doubtful values. Each would take a search, and the first few say it all.
constexpr std::size_t kEnoughGuesses = 32;
constexpr std::string_view kExampleOfValues = "state in (paid, refund*) and note = \"any text, literally\"";

/// All of ASCII that ids, dates, paths and wildcards do without, and the blocks of Unicode that hold punctuation.
constexpr const char* kForeignSigns =
    R"([^\w@/:=+.*?\x{c0}-\x{1fff}\x{2c00}-\x{2fff}\x{3040}-\x{feff}\x{ff66}-\x{10ffff}-])";

bool occursIn(const re2::RE2& regex, std::string_view text)
{
    return re2::RE2::PartialMatch({text.data(), text.size()}, regex);
}

/// The ends of LOW..HIGH, of which one can be empty. Without the dots, both are the whole text.
struct TypedRange {
    explicit TypedRange(std::string_view text)
        : isRange(text.find("..") != std::string_view::npos)
        , low(text.substr(0, text.find("..")))
        , high(isRange ? text.substr(low.size() + 2) : text)
    {
    }

    bool isRange;
    std::string low;
    std::string high;
};

struct Wildcards {
    char any;
    char one;
};
constexpr Wildcards kShellWildcards{'*', '?'};
constexpr Wildcards kSqlWildcards{'%', '_'};

/// A backslash makes the next character literal.
std::string regexOfWildcards(std::string_view text, Wildcards wildcards)
{
    std::string regex = "^";
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == wildcards.any) {
            regex += "(?s:.*)";
        } else if (text[at] == wildcards.one) {
            regex += "(?s:.)";
        } else {
            at += text[at] == '\\' && at + 1 < text.size() ? 1U : 0U;
            regex += re2::RE2::QuoteMeta({&text[at], 1});
        }
    }
    return regex + '$';
}

/// "1000.50" for 1,000.50, 1.000,50 and +1 000,50, in the spelling of JSON. A single point is a decimal point, and a
/// single comma is one unless three digits follow it.
std::optional<std::string> plainNumber(std::string_view text)
{
    const auto isNumber = [](std::string_view each) { return compareDecimals(each, "0").has_value(); };
    if (isNumber(text)) {
        return std::string(text);
    }
    // 1.000.000 is a number, but 192.168.100.200 is none. Nor is 5" one, whose quote plainDecimal() would drop.
    const bool isDottedId = std::ranges::count(text, '.') > 1 && text.find(',') == text.npos && !text.ends_with("000");
    if (isDottedId || trimTyped(text) != text) {
        return std::nullopt;
    }
    if (std::string whole = plainDecimal(text); isNumber(whole)) {
        return whole;
    }

    const std::size_t point = text.find_last_of(".,");
    if (point == std::string_view::npos || text.find(text[point]) != point || text.size() == 1) {
        return std::nullopt;
    }
    const std::string_view whole = text.substr(0, point);
    const std::string_view fraction = text.substr(point + 1);
    std::string number = whole.empty() || whole == "-" ? std::string(whole) + '0' : plainDecimal(whole);
    number.append(fraction.empty() ? "" : ".").append(fraction);
    return isNumber(number) ? std::optional(number) : std::nullopt;
}

/// As in 1k, $100, 50% and 1,2,3. Dates, versions and ids with leading zeros are compared as text.
bool isNumberWithExtras(std::string_view text)
{
    static const re2::RE2 kNumberAndMore(R"(^[-+]?\p{Sc}?[\d０-９][\d０-９.,_' ]*\D*$)");
    return occursIn(kNumberAndMore, text) && text.find_first_not_of("0123456789.") != std::string_view::npos;
}

/// 16k is 16,000, and 16KB and 16KiB are 16,384, as in Kafka's documentation.
std::optional<std::int64_t> numberWithUnit(std::string_view text)
{
    static const re2::RE2 kNumberAndUnit(R"((?i)([\d.]+(?:e\d+)?) ?([kmg]?)(i?b|bytes|))");
    double number = 0;
    std::string prefix;
    std::string unit;
    if (!re2::RE2::FullMatch({text.data(), text.size()}, kNumberAndUnit, &number, &prefix, &unit)) {
        return std::nullopt;
    }
    const std::size_t power = prefix.empty() ? 0 : 1 + std::string_view("kmg").find(inLowerCase(prefix));
    number *= std::pow(unit.empty() ? 1000.0 : 1024.0, static_cast<double>(power));

    constexpr double kLargestExact = 9e15;
    const bool isWhole = !prefix.empty() || number == std::floor(number);
    return isWhole && number < kLargestExact ? std::optional(std::llround(number)) : std::nullopt;
}

/// The other spelling in which the records may have an operand: 75.70 for 75,70, and true for Python's True.
std::optional<std::string> asSpelledInJson(const std::string& text)
{
    const std::string lowered = inLowerCase(text);
    const std::optional<std::string> spelled = lowered == "true" || lowered == "false" ? lowered : plainNumber(text);
    return spelled == text ? std::nullopt : spelled;
}

bool isNullWord(std::string_view text, bool quoted)
{
    return !quoted && inLowerCase(text) == "null";
}

} // namespace

bool isWildcardWord(std::string_view text)
{
    static const re2::RE2 kOtherSign(std::string(kForeignSigns) + "|=");
    return text.find_first_of("*?") != std::string_view::npos && isUtf8(text) && !occursIn(kOtherSign, text);
}

bool mayBeForeignSyntax(std::string_view text)
{
    static const re2::RE2 kSyntax(
        std::string(kForeignSigns) +
        R"(|[*?]|\.\.|^:|^\d+-\d+$|^/.+/i?$|^(?:key|value|@)?\.[a-z]|^(?i:null|nil|undefined|not)$|^(?:key|value)$|^None$)");
    // Among wildcards, only .* is in doubt: it may come from a regular expression.
    return isWildcardWord(text) ? text.find(".*") != std::string_view::npos : occursIn(kSyntax, text);
}

std::string pathOfTypedName(std::string_view name)
{
    std::string path(name);
    if (path.find_first_of("\"'`*?$@") == std::string::npos && !path.starts_with('.') &&
        path.find("..") == std::string::npos) {
        return path;
    }

    // A step cannot have a dot in it, but a name without a path can.
    static const re2::RE2 kDottedMember(R"(\[["']([^"']*\.[^"']*)["']\]$)");
    if (std::string member; re2::RE2::PartialMatch(path, kDottedMember, &member)) {
        return member;
    }

    static const re2::RE2 kQuotedStep(R"re(\.?\[["']([^"']*)["']\]|\."([^"]*)")re");
    static const re2::RE2 kWithoutEffect(R"(`([^`]*)`|\[\*\]|\.\*\B|\?(\.))");
    static const re2::RE2 kAnyDepth(R"(^(?:\$|value)\.\.)");
    static const re2::RE2 kRoot(R"(^[$@]([.\[]))");
    re2::RE2::GlobalReplace(&path, kQuotedStep, R"(.\1\2)");
    re2::RE2::GlobalReplace(&path, kWithoutEffect, R"(\1\2)");
    re2::RE2::Replace(&path, kAnyDepth, "");
    re2::RE2::Replace(&path, kRoot, R"(value\1)");

    // jq's .a.b starts at the root, which is that of the value unless the path names another part of the export.
    static const re2::RE2 kPartOfExport(R"(^\.((?:key|value|headers)[.\[]))");
    const bool namesPart = re2::RE2::Replace(&path, kPartOfExport, R"(\1)");
    return !namesPart && name.starts_with('.') && !name.starts_with("..") ? "value" + path : path;
}

std::span<const BatchFilterParser::FieldWord> BatchFilterParser::fieldWords()
{
    static constexpr FieldWord kWords[] = {
        {"offset", Field::LogOffset, "offset = 1000..2000"},
        {"position", Field::Byte, "position >= 4096"},
        {"byte", Field::Byte, "byte >= 4096"},
        {"size", Field::Size, "size > 16KiB"},
        {"records", Field::Records, "records > 100"},
        {"producer", Field::Producer, "producer = 4017"},
        {"producer-epoch", Field::ProducerEpoch, "producer-epoch = 3"},
        {"epoch", Field::Epoch, "epoch = 3"},
        {"sequence", Field::Sequence, "sequence = 0"},
        {"magic", Field::Magic, "magic < 2"},
        {"crc", Field::Crc, "crc = 9C1F04A2"},
        {"time", Field::Time, "time >= 2025-03-04 14:32 +08:00"},
        {"codec", Field::Codec, "codec = lz4"},
        {"transaction", Field::Transaction, "transaction = aborted"},
        {"kind", Field::Flag, "kind = control"},
        {"state", Field::Flag, "state = corrupt"},
        {"key-size", Field::KeySize, "key-size > 100"},
        {"value-size", Field::ValueSize, "value-size > 16KiB"},
        {"record-size", Field::RecordSize, "record-size > 16KiB"},
        {"key", Field::Key, "key = A-17*"},
        {"value", Field::Value, "value contains refund"},
        {"header", Field::Header, "header = \"source=web\""},
        {"text", Field::AnyText, "text contains refund"},
        {"stored-bytes", Field::StoredBytes, "stored-bytes contains x:00ff"},
    };
    return kWords;
}

std::vector<std::string_view> BatchFilterParser::fieldNames()
{
    std::vector<std::string_view> names;
    std::ranges::transform(fieldWords(), std::back_inserter(names), &FieldWord::word);
    return names;
}

const BatchFilterParser::FieldWord* BatchFilterParser::fieldNamed(const FilterToken& name)
{
    const std::string word = inLowerCase(name.text.substr(name.text.starts_with('@') ? 1 : 0));
    const auto found = std::ranges::find(fieldWords(), word, &FieldWord::word);
    return found == fieldWords().end() ? nullptr : &*found;
}

std::optional<BatchFilter::Step> BatchFilterParser::testOfWord(Field field, std::string_view typed)
{
    const std::string word = inLowerCase(typed);
    const auto testFor = [field](auto value) {
        return Step{.field = field, .low = static_cast<std::int64_t>(value), .high = static_cast<std::int64_t>(value)};
    };

    if (const std::optional<std::uint32_t> flag = field == Field::Flag ? batchFlagNamed(word) : std::nullopt) {
        return testFor(*flag);
    }
    for (const CodecId codec :
         {CodecId::None, CodecId::Gzip, CodecId::Snappy, CodecId::Lz4, CodecId::Zstd, CodecId::Unknown}) {
        if (field == Field::Codec && word == codecName(codec)) {
            return testFor(codec);
        }
    }
    for (const TxnOutcome outcome :
         {TxnOutcome::None, TxnOutcome::Committed, TxnOutcome::Aborted, TxnOutcome::Open, TxnOutcome::Unknown}) {
        if (field == Field::Transaction && word == (outcome == TxnOutcome::None ? "none" : outcomeName(outcome))) {
            return testFor(outcome);
        }
    }
    return std::nullopt;
}

std::optional<BatchFilter::Step> BatchFilterParser::testOfKeyword(const FilterToken& word)
{
    if (word.is("tombstone")) {
        return Step{.field = Field::ValueSize, .low = -1, .high = -1};
    }
    for (const Field field : {Field::Flag, Field::Codec, Field::Transaction}) {
        if (std::optional<Step> step = testOfWord(field, word.text)) {
            return step;
        }
    }
    return std::nullopt;
}

std::optional<std::int64_t> BatchFilterParser::wholeNumberOf(Field field, std::string_view text)
{
    if (field == Field::Time) { // also CreateTime:1741082400000
        const bool isNumber = parseTypedNumber(text.substr(text.find(':') + 1)).has_value();
        return isNumber ? valueOf(parseTypedTime(text).time) : std::nullopt;
    }
    if (field == Field::Crc) {
        return parseTypedNumber((inLowerCase(text).starts_with("0x") ? "" : "0x") + std::string(text));
    }
    const std::optional<std::int64_t> number = parseTypedNumber(text);
    return number ? number : numberWithUnit(text);
}

void BatchFilterParser::compare(const Comparison& asked)
{
    const FieldWord* const known = fieldNamed(asked.name);
    const std::size_t firstStep = steps_.size();
    const bool isEquality = asked.relation.kind == Relation::Kind::Equal || asked.relation.kind == Relation::Kind::In;
    if (known != nullptr && !takesWords(known->field)) {
        compareBuiltIn(asked, known->field);
        guessNoSuchField(asked, known->field, firstStep);
        return;
    }

    // `state = corrupt` is about batches, but no batch can have `state = refund`.
    if (known != nullptr && isEquality && !asked.operand.quoted) {
        if (const std::optional<Step> step = testOfWord(known->field, asked.operand.text)) {
            steps_.push_back(*step);
            guessNoSuchField(asked, known->field, firstStep);
            return;
        }
    }

    const bool quoted = asked.name.kind == FilterToken::Kind::Quoted;
    const std::string path = quoted ? asked.name.content : pathOfTypedName(asked.name.text);
    if (!quoted && std::ranges::count(path, '[') != std::ranges::count(path, ']')) {
        failAtCondition(asked.name);
    } else if (FieldTest::namesPart(path) || syntax_.anyNames) {
        guessName(path);
    } else {
        fail(sentence(TR("Unknown field “%1”."), {asTyped(path)}), asked.name.at);
    }
    compareField(asked, path);
}

void BatchFilterParser::compareBuiltIn(const Comparison& asked, Field field)
{
    using Kind = Relation::Kind;
    const Kind kind = asked.relation.kind;
    const bool isEquality = kind == Kind::Equal || kind == Kind::In;
    const bool asksForNull =
        kind == Kind::IsNull || (isEquality && isNullWord(asked.operand.text, asked.operand.quoted));
    if (asksForNull && (field == Field::Key || field == Field::Value)) {
        steps_.push_back({.field = field == Field::Key ? Field::KeySize : Field::ValueSize, .low = -1, .high = -1});
        return;
    }

    const bool holdsBytes = field >= Field::Key;
    const bool suitsNumbers = isEquality || kind == Kind::Order || kind == Kind::Between;
    const bool suitsBytes = kind != Kind::Order && kind != Kind::Between && kind != Kind::IsNull;
    const bool suitsField = holdsBytes ? suitsBytes : suitsNumbers;
    if (!suitsField || (field == Field::StoredBytes && kind != Kind::Contains)) {
        parsed_.example = fieldNamed(asked.name)->example;
        fail(sentence(TR("“%1” cannot be used with “%2”."),
                      {asTyped(typedBetween(asked.relation.at, asked.relation.end)), asTyped(asked.name.text)}),
             asked.relation.at);
        return;
    }

    if (holdsBytes) {
        addPattern(field, kind, asked.operand);
    } else if (kind == Kind::Order && TypedRange(asked.operand.text).isRange) {
        failAtOperand(asked);
    } else if (field == Field::Time) {
        compareTime(asked);
    } else {
        addRange(asked, field);
    }
}

void BatchFilterParser::compareTime(const Comparison& asked)
{
    // 22:00-06:00 is a time in Chicago, but can also mean a night.
    static const re2::RE2 kZoneOrEnd(R"((?:^| )\d\d?:\d\d-\d\d:\d\d$)");
    const std::string& operand = asked.operand.text;
    const bool isOrder = asked.relation.kind == Relation::Kind::Order;
    if (!isOrder && occursIn(kZoneOrEnd, operand) && parseShownTime(operand, syntax_.zone)) {
        const auto withDashAs = [&](const char* sign) {
            return std::string(operand).replace(operand.rfind('-'), 1, sign);
        };
        failBetween(asked, withDashAs(".."), withDashAs(" -"));
        return;
    }

    // The programs write only milliseconds, however few.
    const TypedRange typed(operand);
    const std::optional<std::string> low = syntax_.isTyped ? plainTime(typed.low) : typed.low;
    const std::optional<std::string> high = syntax_.isTyped ? plainTime(typed.high) : typed.high;
    if (!low || !high) {
        failAtOperand(asked);
        return;
    }

    const bool hasBothEnds = typed.isRange && !low->empty() && !high->empty();
    const std::string& onlyEnd = low->empty() ? *high : *low;
    std::optional<TimeCondition> time = parseShownTime(hasBothEnds ? *low + ".." + *high : onlyEnd, syntax_.zone);
    if (!time) {
        const bool isRespelled = low != typed.low || high != typed.high; // so one end is a date, or no time at all
        isRespelled ? failAtOperand(asked) : addRange(asked, Field::Time);
        return;
    }
    if (isOrder) {
        time = time->onSide(asked.relation.sign);
    } else if (typed.isRange && !hasBothEnds) {
        time = time->onSide(low->empty() ? "<=" : ">=");
    }
    steps_.push_back({.field = Field::Time, .time = std::make_shared<const TimeCondition>(*time)});
}

void BatchFilterParser::addRange(const Comparison& asked, Field field)
{
    const TypedRange typed(asked.operand.text);
    const std::optional<std::int64_t> first = typed.low.empty() ? kLowest : wholeNumberOf(field, typed.low);
    const std::optional<std::int64_t> last = typed.high.empty() ? kHighest : wholeNumberOf(field, typed.high);
    if (!first || !last || (typed.low.empty() && typed.high.empty())) {
        failAtOperand(asked);
        return;
    }
    const std::int64_t low = *first;
    const std::int64_t high = *last;
    if (low > high) {
        failAtEmptyRange(asked);
    }

    Step step{.field = field, .low = low, .high = high};
    const std::string_view sign = asked.relation.sign;
    if ((sign == "<" && low == kLowest) || (sign == ">" && high == kHighest)) {
        step = {.field = field, .low = 1, .high = 0}; // nothing is below the lowest number or above the highest
    } else if (sign.starts_with('<')) {
        step = {.field = field, .low = kLowest, .high = sign == "<" ? low - 1 : low};
    } else if (sign.starts_with('>')) {
        step = {.field = field, .low = sign == ">" ? high + 1 : high, .high = kHighest};
    }
    steps_.push_back(step);
}

void BatchFilterParser::compareField(const Comparison& asked, const std::string& path)
{
    using Kind = Relation::Kind;
    const Operand& operand = asked.operand;
    const std::size_t firstStep = steps_.size();

    switch (asked.relation.kind) {
    case Kind::IsNull:
        addIsNull(path, nullptr);
        break;
    case Kind::Order:
    case Kind::Between:
        orderField(asked, path);
        guessOperandIsNoField(asked, path);
        break;
    case Kind::Equal:
    case Kind::In:
        if (!operand.quoted && TypedRange(operand.text).isRange && operand.text.find("...") == std::string::npos) {
            orderField(asked, path);
        } else {
            addEquality(path, operand, nullptr);
            guessOperandIsNoField(asked, path);
        }
        break;
    default:
        addFieldTest(path, FieldCondition(patternOf(asked.relation.kind, operand)));
        guessLiteral(asked.relation.kind, operand, firstStep);
    }
}

/// As in SQL on JSON, a field that is absent is null too.
void BatchFilterParser::addIsNull(const std::string& path, const std::shared_ptr<const Pattern>& literal)
{
    addFieldTest(path, FieldCondition());
    add(Step::Kind::Not);
    addFieldTest(path, FieldCondition("=", "null", false), literal);
    add(Step::Kind::Or);
}

/// After a negated comparison. As in SQL, `method != card` does not hold for a record that has no method.
void BatchFilterParser::requirePresence(Field field, const std::string& path)
{
    if (field == Field::Decoded) {
        addFieldTest(path, FieldCondition::anyButNull());
    } else if (field == Field::Key || field == Field::Value) {
        steps_.push_back({.field = field == Field::Key ? Field::KeySize : Field::ValueSize, .high = kHighest});
    } else if (field == Field::Time) {
        steps_.push_back({.field = Field::Time, .high = kHighest});
    } else {
        return;
    }
    add(Step::Kind::And);
}

/// One end of what orderField() compares with, as FieldCondition reads it.
std::string BatchFilterParser::boundOf(const Comparison& asked, const std::string& end)
{
    // In 1.000 and 2.500, the zero at the end suggests that the point separates thousands.
    static const re2::RE2 kMayBeThousands(R"(^-?[1-9]\d{0,2}\.\d\d0$)");
    const std::optional<std::string> number = plainNumber(end);

    if (!number && (isNumberWithExtras(end) || FieldTest::namesPart(end))) {
        failAtOperand(asked);
    } else if (occursIn(kMayBeThousands, end) && syntax_.isTyped) {
        const auto withEndAs = [&](const std::string& other) {
            return std::string(asked.operand.text).replace(asked.operand.text.find(end), end.size(), other);
        };
        failBetween(asked, withEndAs(plainDecimal(end)), withEndAs(end.substr(0, end.size() - 1)));
    }
    return number.value_or(end);
}

/// For <, <=, > and >=, and for a range.
void BatchFilterParser::orderField(const Comparison& asked, const std::string& path)
{
    const Operand& operand = asked.operand;
    const TypedRange typed(operand.text);
    const std::string_view sign = asked.relation.sign;

    if (operand.quoted) { // SQL and KQL take '50' for a number
        addFieldTest(path, FieldCondition(sign, operand.text, !compareDecimals(operand.text, "0")));
    } else if (!typed.isRange) {
        addFieldTest(path, FieldCondition(sign, boundOf(asked, operand.text), false));
    } else if (asked.relation.kind == Relation::Kind::Order) {
        failAtOperand(asked);
    } else {
        const std::string low = boundOf(asked, typed.low);
        const std::string high = boundOf(asked, typed.high);
        addFieldTest(path, FieldCondition("=", low + ".." + high, false));
        if (compareDecimals(low, high) > 0) {
            failAtEmptyRange(asked);
        }
    }

    const auto isText = [&operand](const std::string& end) {
        const bool isNumber = operand.quoted ? compareDecimals(end, "0").has_value() : plainNumber(end).has_value();
        return !end.empty() && !isNumber && !end.ends_with("Infinity");
    };
    // As text, 9 comes after 100. So the field has to hold something other than numbers, such as dates or ids.
    if (isText(typed.low) || isText(typed.high)) {
        static const auto kNoNumber =
            std::make_shared<const Pattern>(Pattern::Kind::Regex, R"([^-+.\deEnul]|^0\d|\d-|\..*\.)");
        guess(FilterGuess::Kind::Value, {fieldStep(path, FieldCondition(kNoNumber), nullptr)},
              sentence(TR("“%1” is compared as text, but “%2” holds only numbers."),
                       {asTyped(operand.text), asTyped(path)}));
    }
}

/// `literal` is a text that passes too, anywhere in the record.
void BatchFilterParser::addEquality(const std::string& path, const Operand& operand,
                                    const std::shared_ptr<const Pattern>& literal)
{
    if (isNullWord(operand.text, operand.quoted)) {
        addIsNull(path, literal);
        return;
    }

    const std::size_t firstStep = steps_.size();
    if (!operand.quoted && operand.text == "*") {
        addFieldTest(path, FieldCondition::anyButNull(), literal);
    } else if (!operand.quoted && isWildcardWord(operand.text)) {
        addFieldTest(path, FieldCondition(patternOf(Relation::Kind::Equal, operand)), literal);
    } else {
        const bool isText = operand.quoted || TypedRange(operand.text).isRange;
        addFieldTest(path, FieldCondition("=", operand.text, isText), literal);
    }

    const std::optional<std::string> inJson = operand.quoted ? std::nullopt : asSpelledInJson(operand.text);
    if (inJson) {
        addFieldTest(path, FieldCondition("=", *inJson, false));
        add(Step::Kind::Or);
        guessDecimalComma(path, operand.text, *inJson);
    }
    if (!inJson || operand.text.find(',') != std::string::npos) { // 1,2 can be a list too
        guessLiteral(Relation::Kind::Equal, operand, firstStep);
    }
}

/// An object or array is compared without its spaces.
void BatchFilterParser::addNamedContent(const std::string& path, const Operand& content, const std::string& typed)
{
    const std::shared_ptr<const Pattern> literal = checkedPattern(Pattern::Kind::ContainsText, typed);
    guessName(path, literal);

    Operand compared = content;
    if (!content.quoted && (content.text.starts_with('{') || content.text.starts_with('['))) {
        if (const Result<JsonDocument> document = readJsonDocument(content.text)) {
            compared.text = document.value().json;
        }
    }
    addEquality(path, compared, literal);

    // `state: corrupt` is about a field of the records, unlike `state = corrupt`.
    if (path == "state" && testOfWord(Field::Flag, content.text)) {
        guess(FilterGuess::Kind::Value, {steps_.back()}, literalWithoutMatch(content.text));
    }
}

BatchFilter::Step BatchFilterParser::fieldStep(const std::string& path, FieldCondition condition,
                                               std::shared_ptr<const Pattern> literal)
{
    return {.field = Field::Decoded,
            .pattern = std::move(literal),
            .decoded = std::make_shared<const FieldTest>(path, std::move(condition))};
}

void BatchFilterParser::addFieldTest(const std::string& path, FieldCondition condition,
                                     std::shared_ptr<const Pattern> literal)
{
    steps_.push_back(fieldStep(path, std::move(condition), std::move(literal)));
}

void BatchFilterParser::addPattern(Field field, Relation::Kind kind, const Operand& operand)
{
    steps_.push_back({.field = field, .pattern = patternOf(kind, operand)});
    guessLiteral(kind, operand, steps_.size() - 1);
}

std::shared_ptr<const Pattern> BatchFilterParser::patternOf(Relation::Kind kind, const Operand& operand)
{
    using Kind = Relation::Kind;
    if (kind == Kind::Matches) {
        return checkedPattern(Pattern::Kind::Regex, operand.text);
    }
    if (kind == Kind::Like || kind == Kind::LikeInAnyCase) {
        const std::string flags = kind == Kind::Like ? "" : "(?i)";
        return checkedPattern(Pattern::Kind::Regex, flags + regexOfWildcards(operand.text, kSqlWildcards));
    }

    const bool isPart = kind == Kind::Contains;
    if (!operand.quoted && operand.text.starts_with("x:")) {
        const std::optional<std::string> bytes = parseHexBytes(operand.text.substr(2));
        if (!bytes) {
            fail(sentence(TR("“%1” is not a valid value for this field."), {asTyped(operand.text)}), operand.at);
        }
        return checkedPattern(isPart ? Pattern::Kind::ContainsBytes : Pattern::Kind::Equals, bytes.value_or(""));
    }
    if (!operand.quoted && !isPart && isWildcardWord(operand.text)) {
        return checkedPattern(Pattern::Kind::Regex, regexOfWildcards(operand.text, kShellWildcards));
    }
    return checkedPattern(isPart ? Pattern::Kind::ContainsText : Pattern::Kind::Equals, operand.text);
}

std::shared_ptr<const Pattern> BatchFilterParser::checkedPattern(Pattern::Kind kind, std::string text)
{
    auto pattern = std::make_shared<const Pattern>(kind, std::move(text));
    if (!pattern->fault().empty()) {
        fail(pattern->fault(), consumedTo_);
    }
    return pattern;
}

void BatchFilterParser::failAtOperand(const Comparison& asked)
{
    const FieldWord* const known = fieldNamed(asked.name);
    const bool isBuiltIn = known != nullptr && !takesWords(known->field);
    const char* what = isBuiltIn ? TR("“%1” is not a valid value for this field.") : TR("“%1” is not a plain number.");
    if (parseTypedTime(asked.operand.text).form == TypedTime::Form::Ambiguous) {
        what = TR("Day and month are ambiguous in “%1”.");
    }
    parsed_.example = isBuiltIn ? known->example : "total > 99.50 and id > \"12ab\"";
    fail(sentence(what, {asTyped(asked.operand.text)}), asked.operand.at);
}

/// For an operand that has two meanings, which these spell out.
void BatchFilterParser::failBetween(const Comparison& asked, const std::string& likelier, const std::string& other)
{
    if (!parsed_.fault) {
        parsed_.meant = withOperand(asked, likelier);
    }
    fail(sentence(TR("“%1” can mean “%2” or “%3”."), {asTyped(asked.operand.text), asTyped(likelier), asTyped(other)}),
         asked.operand.at);
}

/// The programs write such a range when they have no offset to ask for.
void BatchFilterParser::failAtEmptyRange(const Comparison& asked)
{
    if (syntax_.isTyped && !parsed_.fault) {
        const TypedRange typed(asked.operand.text);
        parsed_.meant = withOperand(asked, typed.high + ".." + typed.low);
        fail(sentence(TR("The range “%1” ends before it begins."), {asTyped(asked.operand.text)}), asked.operand.at);
    }
}

void BatchFilterParser::guess(FilterGuess::Kind kind, std::vector<Step> evidence, Text fault)
{
    if (kind == FilterGuess::Kind::Name || parsed_.guesses.size() < kEnoughGuesses) {
        parsed_.guesses.push_back({.kind = kind,
                                   .evidence = BatchFilter(std::move(evidence)),
                                   .fault = std::move(fault),
                                   .example = kind == FilterGuess::Kind::Value ? kExampleOfValues : ""});
    }
}

/// That a name of the language does not hide a field of the records. The steps from `firstStep` on test the former.
void BatchFilterParser::guessNoSuchField(const Comparison& asked, Field field, std::size_t firstStep)
{
    const Relation::Kind kind = asked.relation.kind;
    const bool searchesValue =
        field == Field::Value && (kind == Relation::Kind::Contains || kind == Relation::Kind::Matches);
    if (!syntax_.isTyped || parsed_.fault || asked.name.text.starts_with('@') || searchesValue) {
        return;
    }

    const std::string name(asked.name.text);
    const auto evidenceOf = [&](const std::string& path) -> std::vector<Step> {
        if ((field < Field::Key && !takesWords(field)) || field == Field::AnyText) {
            return {fieldStep(path, FieldCondition::anyButNull(), nullptr)};
        }
        // Many records have a `state`, or a copy of their key. It takes their content to cast doubt.
        if (kind == Relation::Kind::IsNull || isNullWord(asked.operand.text, asked.operand.quoted)) {
            return {};
        }
        std::vector<Step> steps = {fieldStep(path, FieldCondition(patternOf(kind, asked.operand)), nullptr)};
        if (field >= Field::Key) {
            steps.insert(steps.end(), {steps_[firstStep], {.kind = Step::Kind::Not}, {.kind = Step::Kind::And}});
        }
        return steps;
    };

    // Far inside a value, such names are too common to be meant in place of the record's own key, offset or time.
    guessOneSense(asked.name, evidenceOf("value." + name), "value." + name, '@' + name);
    if (field != Field::LogOffset && field != Field::Time && field < Field::Key) {
        guessOneSense(asked.name, evidenceOf(name), '"' + name + '"', '@' + name);
    }
}

/// `ofRecords` and `ofLanguage` can take the place of `word`, and have only one sense.
void BatchFilterParser::guessOneSense(const FilterToken& word, std::vector<Step> evidence, const std::string& ofRecords,
                                      const std::string& ofLanguage)
{
    if (evidence.empty() || parsed_.guesses.size() >= kEnoughGuesses) {
        return;
    }
    const auto filterWith = [&](const std::string& other) {
        return std::string(text_).replace(word.at, word.text.size(), other);
    };
    guess(FilterGuess::Kind::OneSense, std::move(evidence),
          sentence(TR("“%1” has two meanings here. Type “%2” for the content of the records, or “%3” "
                      "for what Kafka stores about them."),
                   {asTyped(word.text), asTyped(filterWith(ofRecords)), asTyped(filterWith(ofLanguage))}));
    parsed_.guesses.back().meant = filterWith(ofRecords);
}

void BatchFilterParser::guessName(const std::string& path, std::shared_ptr<const Pattern> literal)
{
    if (std::exchange(hasGuessedName_, true)) {
        return;
    }
    const bool namesPlace = path == "partition" || path == "topic";
    guess(FilterGuess::Kind::Name, {fieldStep(path, FieldCondition(), std::move(literal))},
          sentence(namesPlace ? TR("No record has the field “%1”; open the one that you want, or use --%1.")
                              : TR("No record has the field “%1”."),
                   {asTyped(path)}));
    if (const FieldWord* const known = fieldNamed({.text = path})) {
        parsed_.guesses.back().example = known->example;
    }
}

/// In SQL, `total > limit` compares two fields. A record shows that the word is a value if it has that value, or if it
/// has no field of that name.
void BatchFilterParser::guessOperandIsNoField(const Comparison& asked, const std::string& path)
{
    static const re2::RE2 kName(R"(^[A-Za-z_][\w.]*$)");
    const std::string& word = asked.operand.text;
    const bool isSingleWord =
        asked.relation.kind == Relation::Kind::Equal || asked.relation.kind == Relation::Kind::Order;
    if (!syntax_.isTyped || !isSingleWord || asked.operand.quoted || word == path || !occursIn(kName, word) ||
        mayBeForeignSyntax(word)) {
        return;
    }
    guess(FilterGuess::Kind::Name,
          {fieldStep(path, FieldCondition(), nullptr),
           fieldStep(word, FieldCondition(), nullptr),
           {.kind = Step::Kind::Not},
           {.kind = Step::Kind::And},
           fieldStep(path, FieldCondition("=", word, false), nullptr),
           {.kind = Step::Kind::Or}},
          sentence(TR("“%1” is a field, and a filter cannot compare two fields. If you mean the text, "
                      "put it in quotes."),
                   {asTyped(word)}));
}

/// 9,60 is a list too, if the field holds one of those two numbers.
void BatchFilterParser::guessDecimalComma(const std::string& path, const std::string& typed, const std::string& number)
{
    const std::size_t comma = typed.find(',');
    if (comma == std::string::npos || number != std::string(typed).replace(comma, 1, ".")) {
        return;
    }
    const std::string first = typed.substr(0, comma);
    const std::string second = typed.substr(comma + 1);
    guess(FilterGuess::Kind::OneSense,
          {fieldStep(path, FieldCondition("=", first, false), nullptr),
           fieldStep(path, FieldCondition("=", second, false), nullptr),
           {.kind = Step::Kind::Or}},
          sentence(TR("“%1” can mean “%2” or “%3”."),
                   {asTyped(typed), asTyped(number), asTyped("in (" + first + ", " + second + ')')}));
}

/// For an operand with signs that are read as they stand. The steps from `firstStep` on test it.
void BatchFilterParser::guessLiteral(Relation::Kind kind, const Operand& operand, std::size_t firstStep)
{
    static const re2::RE2 kForeignInRegex(R"(^/.+/i?$|%|\\\\[dswb.])");
    static const re2::RE2 kForeignInQuotes(R"(^[*%]|[*%]$|\\['"u])");
    const bool namesHeaderByColon = steps_.back().field == Field::Header && colonAfterName(operand.text);

    bool isInDoubt = false;
    if (kind == Relation::Kind::Matches) {
        isInDoubt = occursIn(kForeignInRegex, operand.text);
    } else if (kind == Relation::Kind::Like || kind == Relation::Kind::LikeInAnyCase) {
        isInDoubt = operand.text.find_first_of("*?[") != std::string::npos;
    } else if (operand.quoted) {
        isInDoubt = occursIn(kForeignInQuotes, operand.text);
    } else if (kind == Relation::Kind::Contains && isWildcardWord(operand.text)) {
        isInDoubt = true;
    } else {
        isInDoubt = mayBeForeignSyntax(operand.text) || (namesHeaderByColon && !operand.text.starts_with("x:"));
    }
    if (isInDoubt) {
        guess(FilterGuess::Kind::Value, {steps_.begin() + static_cast<std::ptrdiff_t>(firstStep), steps_.end()},
              literalWithoutMatch(operand.text));
    }
}

/// The whole filter with another operand in this comparison.
std::string BatchFilterParser::withOperand(const Comparison& asked, std::string_view operand) const
{
    std::string text(text_.substr(0, asked.operand.at));
    if (asked.relation.kind == Relation::Kind::Between) {
        text.replace(asked.relation.at, std::string::npos, std::string(asked.relation.sign) + ' ');
    }
    return text.append(operand).append(text_.substr(asked.operand.end));
}

Text literalWithoutMatch(std::string_view text)
{
    return sentence(TR("“%1” is read as one literal value, which no record matches."), {asTyped(text)});
}

} // namespace core
