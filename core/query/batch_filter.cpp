#include "core/query/batch_filter.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <string>

#include "core/base/escape.h"
#include "core/base/typed_value.h"
#include "core/format/control_layout.h"
#include "core/format/record.h"
#include "core/query/filter_reading.h"
#include "core/query/stored_bytes.h"
#include "core/schema/json_value.h"
#include "core/segment/txn_outcomes.h"
#include "core/segment/unverified_records.h"

namespace core {

namespace {

constexpr std::int64_t kLowest = std::numeric_limits<std::int64_t>::min();
constexpr std::int64_t kHighest = std::numeric_limits<std::int64_t>::max();
constexpr int kDeepest = 64; // of parentheses and nots

// Bits of Facts::flags. Control types follow from kFirstControl on.
constexpr std::uint32_t kData = 1U << 0;
constexpr std::uint32_t kTxn = 1U << 1;
constexpr std::uint32_t kControl = 1U << 2;
constexpr std::uint32_t kEmpty = 1U << 3;
constexpr std::uint32_t kGood = 1U << 4;
constexpr std::uint32_t kDamaged = 1U << 5;
constexpr std::uint32_t kBadCrc = 1U << 6;
constexpr std::uint32_t kGap = 1U << 7;
constexpr int kFirstControl = 8;
constexpr std::int16_t kControlTypes = static_cast<std::int16_t>(kControlRecords.size());

struct FlagWord {
    std::string_view word;
    std::uint32_t flag;
};
constexpr std::array<FlagWord, 10> kFlagWords = {{
    {"data", kData},
    {"txn", kTxn},
    {"transactional", kTxn},
    {"control", kControl},
    {"empty", kEmpty},
    {"good", kGood},
    {"corrupt", kDamaged},
    {"damaged", kDamaged},
    {"crc-mismatch", kBadCrc},
    {"no-batch", kGap},
}};

constexpr std::array kCodecs = {CodecId::None, CodecId::Gzip, CodecId::Snappy,
                                CodecId::Lz4,  CodecId::Zstd, CodecId::Unknown};

std::string lower(std::string_view text)
{
    std::string result(text);
    std::ranges::transform(result, result.begin(),
                           [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
    return result;
}

/// "leader-change" for LEADER_CHANGE.
std::string controlWord(std::int16_t type)
{
    std::string word = lower(controlTypeName(type));
    std::ranges::replace(word, '_', '-');
    return word;
}

std::optional<std::uint32_t> flagOf(const std::string& word)
{
    const auto* const found = std::ranges::find(kFlagWords, word, &FlagWord::word);
    if (found != kFlagWords.end()) {
        return found->flag;
    }
    for (std::int16_t type = 0; type < kControlTypes; ++type) {
        if (word == controlWord(type)) {
            return 1U << (kFirstControl + type);
        }
    }
    return std::nullopt;
}

std::optional<std::int64_t> codecOf(const std::string& word)
{
    for (const CodecId codec : kCodecs) {
        if (word == codecName(codec)) {
            return static_cast<std::int64_t>(codec);
        }
    }
    return std::nullopt;
}

std::optional<std::int64_t> outcomeOfWord(const std::string& word)
{
    for (const TxnOutcome outcome :
         {TxnOutcome::None, TxnOutcome::Committed, TxnOutcome::Aborted, TxnOutcome::Open, TxnOutcome::Unknown}) {
        if (word == (outcome == TxnOutcome::None ? "none" : outcomeName(outcome))) {
            return static_cast<std::int64_t>(outcome);
        }
    }
    return std::nullopt;
}

std::optional<std::int64_t> wholeNumber(std::string_view text, int base)
{
    std::int64_t value = 0;
    const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    return fault == std::errc{} && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

/// The filter ignores commas wherever they are, so that a number stays valid while it is edited.
std::optional<std::int64_t> numberOf(std::string_view text)
{
    std::string digits(text);
    std::erase(digits, ',');
    return parseTypedNumber(digits);
}

std::string_view withoutOuterBlanks(std::string_view text)
{
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    return text.substr(0, text.find_last_not_of(" \t") + 1);
}

/// The position of the colon in `name: content`. A time of day and a URL have no name.
std::optional<std::size_t> colonAfterName(std::string_view text)
{
    const std::size_t colon = text.find(':');
    if (colon == std::string_view::npos || colon == 0 || text.substr(colon).starts_with("://")) {
        return std::nullopt;
    }
    const bool startsWithDigit = text[0] >= '0' && text[0] <= '9';
    const bool endsWord = colon + 1 == text.size() || text[colon + 1] == ' ';
    return startsWithDigit && !endsWord ? std::nullopt : std::optional(colon);
}

/// The content of `name: content` is never a range. An object or array is compared without its spaces.
FieldCondition equalsContent(const std::string& content, bool quoted)
{
    if (!quoted && (content.starts_with('{') || content.starts_with('['))) {
        if (const Result<JsonDocument> document = readJsonDocument(content)) {
            return {"=", document.value().json, true};
        }
    }
    return {"=", content, quoted || !compareDecimals(content, "0").has_value()};
}

} // namespace

/// What of a row the tests look at. Fields of a batch that a damaged range does not have never match.
struct BatchFilter::Facts {
    const BatchHeader* header = nullptr;
    std::uint64_t from = 0;
    std::uint64_t bytes = 0;
    std::uint32_t flags = 0;
    TxnOutcome transaction = TxnOutcome::None;
    const Record* record = nullptr;
    Bytes log = {}; // given when asking whether any record may match
    std::optional<std::int16_t> control = {};
    Outcome ofUnreadableFields = Outcome::Maybe;
    Bytes logOfRecord = {};
};

BatchFilter::Facts BatchFilter::factsOf(const BatchRow& row)
{
    const BatchHeader& header = row.header;
    std::uint32_t flags = header.isControl() ? kControl : kData;
    flags |= header.isTransactional() ? kTxn : 0;
    flags |= header.count == 0 ? kEmpty : 0;
    flags |= row.crcValid ? kGood : kDamaged | kBadCrc;
    if (row.control && *row.control >= 0 && *row.control < kControlTypes) {
        flags |= 1U << (kFirstControl + *row.control);
    }
    return {&header, static_cast<std::uint64_t>(header.pos.value), header.size, flags, row.transaction, nullptr, {}, row.control};
}

BatchFilter BatchFilter::ofTimes(TimestampMs from, TimestampMs to)
{
    BatchFilter filter;
    filter.steps_.push_back({.field = Field::Time, .low = from.value, .high = to.value});
    return filter;
}

BatchFilter BatchFilter::narrowedBy(const BatchFilter& other) const
{
    BatchFilter both = *this;
    both.steps_.insert(both.steps_.end(), other.steps_.begin(), other.steps_.end());
    if (!empty() && !other.empty()) {
        both.steps_.push_back({.kind = Step::Kind::And});
    }
    return both;
}

bool BatchFilter::needsOutcome() const
{
    return std::ranges::any_of(steps_, [](const Step& step) { return step.field == Field::Transaction; });
}

bool BatchFilter::matches(const BatchRow& row) const
{
    return evaluate(factsOf(row)) != Outcome::No;
}

bool BatchFilter::mayMatch(Bytes log, const BatchRow& row) const
{
    Facts facts = factsOf(row);
    facts.log = log;
    return evaluate(facts) != Outcome::No;
}

BatchFilter::Verdict BatchFilter::judge(const BatchRow& row, const Record& record, Bytes log) const
{
    Facts facts = factsOf(row);
    facts.logOfRecord = log;
    facts.record = &record;
    if (const Outcome outcome = evaluate(facts); outcome != Outcome::Maybe) {
        return {.matches = outcome == Outcome::Yes};
    }
    facts.ofUnreadableFields = Outcome::No;
    return {.matches = evaluate(facts) == Outcome::Yes, .unsearched = true};
}

bool BatchFilter::matches(const DamagedRange& range) const
{
    return evaluate({nullptr, static_cast<std::uint64_t>(range.from.value), range.bytes, kDamaged | kGap}) != Outcome::No;
}

BatchFilter::Outcome BatchFilter::evaluate(const Facts& facts) const
{
    if (steps_.size() <= 1) {
        return steps_.empty() ? Outcome::Yes : decide(steps_.front(), facts);
    }

    // At each depth one outcome of "or" and one of "and" wait for their second half.
    std::array<Outcome, 4 * kDeepest> outcomes{};
    std::size_t count = 0;
    for (const Step& step : steps_) {
        if (step.kind == Step::Kind::Test) {
            outcomes[count++] = decide(step, facts);
        } else if (step.kind == Step::Kind::Not) {
            Outcome& last = outcomes[count - 1];
            last = static_cast<Outcome>(static_cast<int>(Outcome::Yes) - static_cast<int>(last));
        } else {
            const Outcome last = outcomes[--count];
            Outcome& first = outcomes[count - 1];
            first = step.kind == Step::Kind::And ? std::min(first, last) : std::max(first, last);
        }
    }
    return outcomes[count - 1];
}

BatchFilter::Outcome BatchFilter::decide(const Step& step, const Facts& facts) const
{
    // Of a record whose batch header is gone, only the offset, the content and the corruption are known.
    if (facts.header != nullptr && isStandIn(*facts.header)) {
        const bool isKnown = step.field == Field::LogOffset || step.field == Field::Transaction ||
                             step.field == Field::Flag || step.field >= Field::KeySize;
        if (!isKnown) {
            return Outcome::No;
        }
    }

    if (step.field == Field::StoredBytes && facts.header != nullptr) {
        if (facts.record == nullptr) {
            return beginsInBatch(*step.pattern, facts.log, *facts.header) ? Outcome::Maybe : Outcome::No;
        }
        return beginsInRecord(*step.pattern, facts.logOfRecord, *facts.header, *facts.record) ? Outcome::Yes : Outcome::No;
    }

    const bool ofRecord = step.field == Field::LogOffset || step.field == Field::Time ||
                          (step.field >= Field::KeySize && (facts.flags & kData) != 0);
    if (ofRecord && facts.header != nullptr && !facts.log.empty()) {
        return mayHoldMatch(step, facts.log, *facts.header) ? Outcome::Maybe : Outcome::No;
    }
    if (ofRecord && facts.record != nullptr && step.field == Field::Decoded) {
        const Outcome outcome = testDecodedField(step, *facts.record);
        return outcome == Outcome::Maybe ? facts.ofUnreadableFields : outcome;
    }
    const bool passed = ofRecord && facts.record != nullptr ? testRecord(step, *facts.record) : test(step, facts);
    return passed ? Outcome::Yes : Outcome::No;
}

bool BatchFilter::test(const Step& step, const Facts& facts)
{
    const auto overlaps = [&step](std::int64_t first, std::int64_t last) {
        return step.low <= step.high && first <= step.high && last >= step.low;
    };
    const auto is = [&overlaps](std::int64_t value) { return overlaps(value, value); };
    switch (step.field) {
    case Field::Flag:
        return (facts.flags & static_cast<std::uint32_t>(step.low)) != 0;
    case Field::Byte:
        return overlaps(static_cast<std::int64_t>(facts.from),
                        static_cast<std::int64_t>(facts.from + facts.bytes - (facts.bytes == 0 ? 0 : 1)));
    case Field::Size:
        return is(static_cast<std::int64_t>(facts.bytes));
    default:
        break;
    }
    if (facts.header == nullptr) {
        return false;
    }
    const BatchHeader& header = *facts.header;
    switch (step.field) {
    case Field::LogOffset:
        return overlaps(header.baseOffset.value, header.lastOffset.value);
    case Field::Records:
        return is(header.count);
    case Field::Producer:
        return is(header.producerId);
    case Field::ProducerEpoch:
        return is(header.producerEpoch);
    case Field::Epoch:
        return is(header.partitionLeaderEpoch);
    case Field::Sequence:
        return is(header.baseSequence);
    case Field::Magic:
        return is(header.magic);
    case Field::Crc:
        return is(header.crc);
    case Field::Time:
        return step.time != nullptr ? step.time->holdsAt(header.maxTimestamp) : is(header.maxTimestamp.value);
    case Field::AnyText: // rows of the metadata log show the names of its control records, such as LEADER_CHANGE
        return facts.control && !header.isTransactional() && step.pattern->kind() != Pattern::Kind::ContainsBytes &&
               step.pattern->matches(std::as_bytes(std::span(controlTypeName(*facts.control))));
    case Field::Codec:
        return is(static_cast<std::int64_t>(header.codec()));
    case Field::Transaction:
        return is(static_cast<std::int64_t>(facts.transaction));
    default:
        return false;
    }
}

/// Recursive descent over the text; steps are appended in postfix order.
class BatchFilterParser {
public:
    struct Syntax {
        bool anyNames = false;      // a name that the language does not have is a field of the records
        bool signsEndWords = false; // a&&b is three tokens
        ShownZone zone = ShownZone::Utc;
    };

    BatchFilterParser(std::string_view text, Syntax syntax)
        : text_(text)
        , syntax_(syntax)
    {
        next();
    }

    ParsedBatchFilter parse()
    {
        if (token_.kind != Token::Kind::End) {
            anyOf(0);
            if (!fault_ && token_.kind != Token::Kind::End) {
                fail({{CORE_TEXT("core", "Unexpected “%1”.")}, {arg::words(shown())}});
            }
        }
        return result();
    }

    ParsedBatchFilter parseAsNamedContent(std::size_t colon)
    {
        const std::string content(withoutOuterBlanks(text_.substr(colon + 1)));
        fault_.reset(); // of the first token, which means nothing here
        addNamedContent(withoutOuterBlanks(text_.substr(0, colon)), equalsContent(content, false), text_);
        reading_.add(Term::AnyFieldOrText, text_);
        return result();
    }

private:
    ParsedBatchFilter result()
    {
        ParsedBatchFilter parsed;
        if (fault_) {
            parsed.fault = fault_;
            parsed.faultAt = faultAt_;
        } else {
            parsed.filter.steps_ = std::move(steps_);
            parsed.reading = reading_.asSentence();
            parsed.guesses = std::move(guesses_);
        }
        return parsed;
    }

    using Term = FilterReading::Term;
    using Field = BatchFilter::Field;
    using Step = BatchFilter::Step;
    struct Token {
        enum class Kind : std::uint8_t { End, Word, Quoted, Operator, Open, Close };
        Kind kind = Kind::End;
        std::size_t at = 0;
        std::string_view text = {};
    };

    friend std::vector<std::string_view> filterFieldNames();
    struct FieldWord {
        std::string_view word;
        Field field;
    };
    static constexpr std::array<FieldWord, 24> kFieldWords = {{
        {"offset", Field::LogOffset},
        {"position", Field::Byte},
        {"byte", Field::Byte},
        {"size", Field::Size},
        {"records", Field::Records},
        {"producer", Field::Producer},
        {"producer-epoch", Field::ProducerEpoch},
        {"epoch", Field::Epoch},
        {"sequence", Field::Sequence},
        {"magic", Field::Magic},
        {"crc", Field::Crc},
        {"time", Field::Time},
        {"codec", Field::Codec},
        {"transaction", Field::Transaction},
        {"kind", Field::Flag},
        {"state", Field::Flag},
        {"key-size", Field::KeySize},
        {"value-size", Field::ValueSize},
        {"record-size", Field::RecordSize},
        {"key", Field::Key},
        {"value", Field::Value},
        {"header", Field::Header},
        {"text", Field::AnyText},
        {"stored-bytes", Field::StoredBytes},
    }};

    void next()
    {
        consumedTo_ = at_;
        while (at_ < text_.size() && (text_[at_] == ' ' || text_[at_] == '\t')) {
            ++at_;
        }
        const std::size_t from = at_;
        Token::Kind kind = Token::Kind::End;
        if (at_ < text_.size()) {
            const char c = text_[at_++];
            if (c == '(' || c == ')') {
                kind = c == '(' ? Token::Kind::Open : Token::Kind::Close;
            } else if (c == '"' || c == '\'') {
                kind = Token::Kind::Quoted;
                readQuoted(text_.substr(from, 1));
            } else if (const std::string_view quote = text_.substr(from, 3); quote == "“" || quote == "‘") {
                kind = Token::Kind::Quoted;
                at_ = from + quote.size();
                readQuoted(quote == "“" ? "”" : "’");
            } else if (isOperator(c)) {
                kind = Token::Kind::Operator;
                while (at_ < text_.size() && text_[at_] == '=') {
                    ++at_;
                }
            } else if (isSeparateSignAt(from)) {
                kind = Token::Kind::Word;
                ++at_;
            } else {
                kind = Token::Kind::Word;
                while (at_ < text_.size() && !endsWord(text_[at_]) && !isSeparateSignAt(at_)) {
                    ++at_;
                }
            }
        }
        token_ = {kind, from, text_.substr(from, at_ - from)};
    }

    /// A quote is escaped by doubling it, which leaves backslashes to regular expressions.
    void readQuoted(std::string_view closing)
    {
        quoted_.clear();
        while (at_ < text_.size()) {
            if (text_.substr(at_).starts_with(closing)) {
                at_ += closing.size();
                if (!text_.substr(at_).starts_with(closing)) {
                    return;
                }
            }
            quoted_ += text_[at_++];
        }
        fail(sentence(CORE_TEXT("core", "A closing quote is missing.")));
    }

    static bool takesWords(Field field) { return field >= Field::Codec && field <= Field::Flag; }
    static bool isOperator(char c) { return c == '=' || c == '!' || c == '<' || c == '>'; }
    static bool endsWord(char c) { return c == ' ' || c == '\t' || c == '(' || c == ')' || isOperator(c); }
    std::string shown() const { return escapeName(token_.text); }
    bool isWord(std::string_view word) const { return token_.kind == Token::Kind::Word && lower(token_.text) == word; }

    bool isAnd() const { return isWord("and") || isWord("&&"); }
    bool isOr() const { return isWord("or") || isWord("||"); }
    bool isNot() const { return isWord("not") || token_.text == "!"; }
    bool isComparing() const { return token_.kind == Token::Kind::Operator || isWord("contains") || isWord("matches"); }
    std::string_view consumedFrom(std::size_t from) const { return text_.substr(from, consumedTo_ - from); }

    bool isSeparateSignAt(std::size_t pos) const
    {
        return syntax_.signsEndWords && (text_.substr(pos, 2) == "&&" || text_.substr(pos, 2) == "||");
    }

    /// Reads the next token from `pos` on.
    void continueAt(std::size_t pos)
    {
        at_ = pos;
        next();
    }

    /// A parser that is one token ahead.
    BatchFilterParser lookAhead() const { return {text_.substr(at_), syntax_}; }

    /// Whether the current word is the name in a comparison. In `state:paid !txn`, the ! begins the next condition.
    bool isFollowedByComparison() const
    {
        const BatchFilterParser ahead = lookAhead();
        const bool isNegationAfterBlank = ahead.token_.text == "!" && ahead.token_.at > 0;
        return ahead.isComparing() && !isNegationAfterBlank;
    }

    void fail(Text what)
    {
        if (!fault_) {
            fault_ = std::move(what);
            faultAt_ = token_.at;
        }
    }

    void add(Step::Kind kind) { steps_.push_back({kind, Field::LogOffset, 0, 0}); }

    void anyOf(int depth)
    {
        allOf(depth);
        while (!fault_ && isOr()) {
            next();
            allOf(depth);
            add(Step::Kind::Or);
            reading_.joinWithOr();
        }
    }

    void allOf(int depth)
    {
        one(depth);
        while (!fault_ && token_.kind != Token::Kind::End && token_.kind != Token::Kind::Close && !isOr()) {
            if (isAnd() || (syntax_.anyNames && isWord(","))) {
                next();
            }
            one(depth);
            add(Step::Kind::And);
            reading_.joinWithAnd();
        }
    }

    void one(int depth)
    {
        if (depth > kDeepest) {
            fail({{CORE_TEXT("core", "There are too many parentheses.")}, {}});
        } else if (isNot()) {
            next();
            one(depth + 1);
            add(Step::Kind::Not);
            reading_.negate();
        } else if (token_.kind == Token::Kind::Open) {
            next();
            anyOf(depth + 1);
            if (token_.kind != Token::Kind::Close) {
                fail({{CORE_TEXT("core", "A closing parenthesis is missing.")}, {}});
            }
            next();
            reading_.parenthesize();
        } else if (token_.kind == Token::Kind::Word || token_.kind == Token::Kind::Quoted) {
            condition();
        } else if (token_.kind == Token::Kind::End) {
            fail({{CORE_TEXT("core", "The expression is incomplete.")}, {}});
        } else {
            fail({{CORE_TEXT("core", "Unexpected “%1”.")}, {arg::words(shown())}});
        }
    }

    void condition()
    {
        const std::size_t from = token_.at;
        const std::size_t firstStep = steps_.size();
        const std::size_t guesses = guesses_.size();
        const bool quoted = token_.kind == Token::Kind::Quoted;
        const std::optional<std::size_t> colon = colonAfterName(token_.text);
        if (syntax_.anyNames && quoted && text_.substr(at_).starts_with(':')) {
            namedContent(std::string(quoted_), at_);
        } else if (quoted) {
            patternTest(Field::AnyText, Pattern::Kind::ContainsText);
        } else if (syntax_.anyNames && colon && !isNameOfComparison()) {
            namedContent(token_.text.substr(0, *colon), from + *colon);
        } else {
            term();
        }
        if (!fault_) {
            describe(steps_[firstStep], consumedFrom(from), guesses_.size() > guesses);
        }
    }

    /// A path can have a colon, as in value.dc:title = Faust.
    bool isNameOfComparison() const { return !token_.text.ends_with(':') && isFollowedByComparison(); }

    void describe(const Step& step, std::string_view typed, bool guessed)
    {
        if (step.field == Field::Decoded && step.pattern != nullptr) {
            reading_.add(Term::AnyFieldOrText, typed);
        } else if (step.field == Field::Decoded) {
            reading_.add(guessed ? Term::AnyField : Term::DecodedField, typed);
        } else if (step.time != nullptr) {
            reading_.addTime(*step.time, steps_.back().kind == Step::Kind::Not);
        } else if (step.field == Field::AnyText && step.pattern->kind() == Pattern::Kind::ContainsText) {
            reading_.add(Term::Text, step.pattern->text());
        } else if (step.field == Field::AnyText && step.pattern->kind() == Pattern::Kind::Regex) {
            reading_.add(Term::Regex, step.pattern->text());
        } else {
            const bool ofRecord =
                step.field >= Field::KeySize || step.field == Field::LogOffset || step.field == Field::Time;
            reading_.add(ofRecord ? Term::Record : Term::Batch, typed);
        }
    }

    /// `name: content`, as a row shows it. The prefixes of a search keep their meaning inside an expression.
    void namedContent(std::string_view name, std::size_t colon)
    {
        const Token left = token_;
        continueAt(colon + 1);
        if (token_.kind != Token::Kind::Word && token_.kind != Token::Kind::Quoted) {
            fail(sentence(CORE_TEXT("core", "A value is missing.")));
            return;
        }

        const std::string_view prefix = left.kind == Token::Kind::Word ? name : std::string_view();
        if (prefix == "key" || prefix == "header") {
            patternTest(prefix == "key" ? Field::Key : Field::Header, Pattern::Kind::Equals);
        } else if (prefix == "re") {
            patternTest(Field::AnyText, Pattern::Kind::Regex);
        } else if (prefix == "pid") {
            valueTest(Field::Producer, "=", false);
        } else {
            const bool quoted = token_.kind == Token::Kind::Quoted;
            const std::string content = quoted ? takeOperand() : takeUnquotedContent();
            addNamedContent(name, equalsContent(content, quoted), consumedFrom(left.at));
        }
    }

    std::string takeOperand()
    {
        std::string operand(token_.kind == Token::Kind::Quoted ? quoted_ : token_.text);
        next();
        return operand;
    }

    /// Rows show strings without quotes, so the content is all words up to the next condition.
    std::string takeUnquotedContent()
    {
        const std::size_t from = token_.at;
        if (std::size_t end = from; (text_[from] == '{' || text_[from] == '[') && readJsonDocument(text_, &end)) {
            continueAt(end);
            return std::string(withoutOuterBlanks(consumedFrom(from)));
        }

        do {
            next();
        } while (token_.kind == Token::Kind::Word && !isAnd() && !isOr() && !colonAfterName(token_.text) &&
                 !isFollowedByComparison());
        std::string content(consumedFrom(from));
        dropSeparatingComma(content);
        return content;
    }

    /// Rows put commas between headers, and between the members of a nested object.
    static void dropSeparatingComma(std::string& content)
    {
        if (content.size() > 1 && content.ends_with(',')) {
            content.pop_back();
        }
    }

    void addNamedContent(std::string_view name, FieldCondition condition, std::string_view typed)
    {
        const auto literal = std::make_shared<const Pattern>(Pattern::Kind::ContainsText, std::string(typed));
        if (!literal->fault().empty()) {
            fail(literal->fault());
        }
        steps_.push_back(fieldStep(name, std::move(condition), literal));
        guessField(name, literal, unknownField(name));
    }

    static Step fieldStep(std::string_view name, FieldCondition condition, std::shared_ptr<const Pattern> literal)
    {
        return {.field = Field::Decoded,
                .pattern = std::move(literal),
                .decoded = std::make_shared<const FieldTest>(name, std::move(condition))};
    }

    static Text unknownField(std::string_view name)
    {
        return sentence(CORE_TEXT("core", "Unknown field “%1”."), {arg::words(escapeName(name))});
    }

    void guessField(std::string_view name, std::shared_ptr<const Pattern> literal, Text fault)
    {
        BatchFilter evidence;
        evidence.steps_ = {fieldStep(name, FieldCondition(), std::move(literal))};
        guesses_.push_back({.evidence = std::move(evidence), .fault = std::move(fault)});
    }

    /// `state = corrupt` is about batches, but no batch can have `state = refund`.
    bool comparesWithWordOf(Field field) const
    {
        const bool equality = token_.text == "=" || token_.text == "==" || token_.text == "!=";
        const BatchFilterParser ahead = lookAhead();
        return equality && (ahead.token_.kind == Token::Kind::End || ahead.wordTest(field));
    }

    void term()
    {
        const Token left = token_;
        const std::string word = lower(left.text);
        next();
        const auto* const field = std::ranges::find(kFieldWords, word, &FieldWord::word);
        const bool known = field != kFieldWords.end();
        if (isComparing() && (known || !isNot())) { // in `lz4 !txn`, the sign begins the next term
            if (FieldTest::namesPart(left.text)) {
                decodedComparison(left.text);
            } else if (known && (!syntax_.anyNames || !takesWords(field->field) || comparesWithWordOf(field->field))) {
                comparison(field->field);
            } else if (syntax_.anyNames) {
                const Text fault = known ? sentence(CORE_TEXT("core", "“%1” is not a valid value for this field."),
                                                    {arg::words(lookAhead().shown())})
                                         : unknownField(left.text);
                guessField(left.text, nullptr, fault);
                decodedComparison(left.text);
            } else {
                token_ = left;
                fail(unknownField(left.text));
            }
            return;
        }
        if (const auto number = numberOf(word)) {
            steps_.push_back({Step::Kind::Test, Field::LogOffset, *number, *number});
        } else if (word == "tombstone") {
            steps_.push_back({Step::Kind::Test, Field::ValueSize, -1, -1});
        } else if (const auto flag = flagOf(word)) {
            steps_.push_back({Step::Kind::Test, Field::Flag, *flag, 0});
        } else if (const auto codec = codecOf(word)) {
            steps_.push_back({Step::Kind::Test, Field::Codec, *codec, *codec});
        } else if (const auto outcome = outcomeOfWord(word)) {
            steps_.push_back({Step::Kind::Test, Field::Transaction, *outcome, *outcome});
        } else {
            token_ = left;
            fail({{CORE_TEXT("core", "“%1” is not a keyword. Put text in quotes.")}, {arg::words(shown())}});
        }
    }

    void comparison(Field field)
    {
        const std::string_view sign = token_.text;
        const bool equal = sign == "=" || sign == "==";
        const bool unequal = sign == "!=";
        const bool order = sign == "<" || sign == "<=" || sign == ">" || sign == ">=";
        const bool words = takesWords(field);
        const bool regex = isWord("matches");
        const bool partial = regex || isWord("contains");
        const bool isAllowed = equal || unequal || (field >= Field::Key ? partial : order && !words);
        if (field == Field::StoredBytes ? !isWord("contains") : !isAllowed) {
            fail({{CORE_TEXT("core", "“%1” cannot be used with this field.")}, {arg::words(shown())}});
            return;
        }
        next();
        if (token_.kind != Token::Kind::Word && token_.kind != Token::Kind::Quoted) {
            fail({{CORE_TEXT("core", "A value is missing.")}, {}});
            return;
        }
        if (field < Field::Key) {
            valueTest(field, sign, order);
        } else if (regex) {
            patternTest(field, Pattern::Kind::Regex);
        } else {
            patternTest(field, partial ? Pattern::Kind::ContainsText : Pattern::Kind::Equals);
        }
        if (unequal) {
            add(Step::Kind::Not);
        }
    }

    void decodedComparison(std::string_view name)
    {
        const std::string_view sign = token_.text;
        const bool regex = isWord("matches");
        const bool partial = regex || isWord("contains");
        if (sign == "!" || (!partial && sign.size() > 2)) {
            fail({{CORE_TEXT("core", "“%1” cannot be used with this field.")}, {arg::words(shown())}});
        }
        next();
        const bool quoted = token_.kind == Token::Kind::Quoted;
        if (token_.kind != Token::Kind::Word && !quoted) {
            fail({{CORE_TEXT("core", "A value is missing.")}, {}});
            return;
        }
        if (partial) {
            patternTest(Field::Decoded, regex ? Pattern::Kind::Regex : Pattern::Kind::ContainsText);
            steps_.back() = fieldStep(name, FieldCondition(steps_.back().pattern), nullptr);
        } else {
            std::string operand = takeOperand();
            if (!quoted && !FieldTest::namesPart(name)) {
                dropSeparatingComma(operand);
            }
            steps_.push_back(fieldStep(name, FieldCondition(sign, operand, quoted), nullptr));
        }
        if (sign == "!=") {
            add(Step::Kind::Not);
        }
    }

    void patternTest(Field field, Pattern::Kind kind)
    {
        std::string text(token_.kind == Token::Kind::Quoted ? quoted_ : token_.text);
        const bool hex = kind != Pattern::Kind::Regex && token_.text.starts_with("x:");
        if (const auto bytes = hex ? parseHexBytes(token_.text.substr(2)) : std::nullopt) {
            text = *bytes;
            kind = kind == Pattern::Kind::Equals ? kind : Pattern::Kind::ContainsBytes;
        } else if (hex) {
            fail(sentence(CORE_TEXT("core", "“%1” is not a valid value for this field."), {arg::words(shown())}));
        }
        const auto pattern = std::make_shared<const Pattern>(kind, std::move(text));
        if (!pattern->fault().empty()) {
            fail(pattern->fault());
        }
        steps_.push_back({Step::Kind::Test, field, 0, 0, pattern});
        next();
    }

    /// False unless the operand is a time as rows show it. In quotes, a date with a time is one millisecond in UTC.
    bool shownTimeTest(std::string_view sign, bool order)
    {
        const bool quoted = token_.kind == Token::Kind::Quoted;
        const std::optional<TimeInText> time = readTimeAtStart(quoted ? quoted_ : text_.substr(token_.at), syntax_.zone);
        if (!time || !time->isAsInRows || (order && time->isRange) ||
            (quoted && (time->length < quoted_.size() || rangeTest(Field::Time, order)))) {
            return false;
        }
        const TimeCondition condition = order ? time->condition.onSide(sign) : time->condition;
        steps_.push_back({.field = Field::Time, .time = std::make_shared<const TimeCondition>(condition)});
        continueAt(quoted ? at_ : token_.at + time->length);
        return true;
    }

    void valueTest(Field field, std::string_view sign, bool order)
    {
        if (field == Field::Time && shownTimeTest(sign, order)) {
            return;
        }
        std::optional<Step> step = takesWords(field) ? wordTest(field) : rangeTest(field, order);
        if (!step) {
            fail({{CORE_TEXT("core", "“%1” is not a valid value for this field.")}, {arg::words(shown())}});
            return;
        }
        next();
        if (order && !narrow(*step, sign)) {
            step->low = 1; // nothing is below the lowest number or above the highest
            step->high = 0;
        }
        steps_.push_back(*step);
    }

    std::optional<Step> wordTest(Field field) const
    {
        const std::string word = lower(token_.text);
        if (field != Field::Flag) {
            const auto value = field == Field::Codec ? codecOf(word) : outcomeOfWord(word);
            return value ? std::optional(Step{Step::Kind::Test, field, *value, *value}) : std::nullopt;
        }
        const auto flag = flagOf(word);
        return flag ? std::optional(Step{Step::Kind::Test, field, *flag, 0}) : std::nullopt;
    }

    std::optional<Step> rangeTest(Field field, bool single) const
    {
        const auto read = [field](std::string_view text) {
            if (field == Field::Crc) {
                return wholeNumber(text, 16);
            }
            return field == Field::Time ? core::valueOf(parseTypedTime(text).time) : numberOf(text);
        };
        const std::size_t dots = token_.text.find("..");
        if (dots == std::string_view::npos || single) {
            const auto value = read(token_.text);
            return value ? std::optional(Step{Step::Kind::Test, field, *value, *value}) : std::nullopt;
        }
        const auto low = read(token_.text.substr(0, dots));
        const auto high = read(token_.text.substr(dots + 2));
        return low && high ? std::optional(Step{Step::Kind::Test, field, *low, *high}) : std::nullopt;
    }

    /// From one value to all those on one side of it.
    static bool narrow(Step& step, std::string_view sign)
    {
        if (sign == "<") {
            step.high = step.low == kLowest ? kLowest : step.low - 1;
            return std::exchange(step.low, kLowest) != kLowest;
        }
        if (sign == ">") {
            step.low = step.high == kHighest ? kHighest : step.high + 1;
            return std::exchange(step.high, kHighest) != kHighest;
        }
        (sign == "<=" ? step.low : step.high) = sign == "<=" ? kLowest : kHighest;
        return true;
    }

    std::string_view text_;
    Syntax syntax_;
    std::size_t at_ = 0;
    std::size_t consumedTo_ = 0; // the end of the token before token_
    Token token_;
    std::string quoted_; // the content of a quoted token
    std::vector<Step> steps_;
    FilterReading reading_;
    std::vector<FilterGuess> guesses_;
    std::optional<Text> fault_;
    std::size_t faultAt_ = 0;
};

std::vector<std::string_view> filterFieldNames()
{
    std::vector<std::string_view> names;
    names.reserve(BatchFilterParser::kFieldWords.size());
    for (const auto& field : BatchFilterParser::kFieldWords) {
        names.push_back(field.word);
    }
    return names;
}

ParsedBatchFilter parseBatchFilter(std::string_view text, ShownZone zone)
{
    return BatchFilterParser(text, {.zone = zone}).parse();
}

ParsedBatchFilter parseRecordFilter(std::string_view text, ShownZone zone)
{
    // && and || end a word only if the filter is not valid otherwise, because `key = a&&b` asks for that very key.
    if (ParsedBatchFilter parsed = parseBatchFilter(text, zone); !parsed.fault) {
        return parsed;
    }
    ParsedBatchFilter split = BatchFilterParser(text, {.anyNames = true, .signsEndWords = true, .zone = zone}).parse();
    if (!split.fault) {
        return split;
    }
    ParsedBatchFilter whole = BatchFilterParser(text, {.anyNames = true, .zone = zone}).parse();
    return whole.fault ? std::move(split) : std::move(whole);
}

std::optional<ParsedBatchFilter> parseNamedContent(std::string_view text)
{
    text = withoutOuterBlanks(text);
    const std::optional<std::size_t> colon = colonAfterName(text);
    if (!colon || *colon + 1 == text.size()) {
        return std::nullopt;
    }
    return BatchFilterParser(text, {.anyNames = true}).parseAsNamedContent(*colon);
}

} // namespace core
