// The grammar of a filter:
//     anyOf      allOf { or allOf }
//     allOf      one { [and] one }
//     one        not one  |  ( anyOf )  |  condition
//     condition  NAME relation operands  |  NAME: content  |  "text"  |  a bare keyword or offset

#include "core/records/query/filter_parser.h"

#include <algorithm>
#include <re2/re2.h>

#include "core/base/pieces.h"
#include "core/base/typed_value.h"
#include "core/format/values/json_value.h"

namespace core {

namespace {

constexpr std::string_view kExampleOfFilter = "state = paid and total > 99.50 and \"any text\"";

bool isAndToken(const FilterToken& token)
{
    return token.is("and") || token.is("&&");
}

bool isOrToken(const FilterToken& token)
{
    return token.is("or") || token.is("||");
}

bool isNotToken(const FilterToken& token)
{
    return token.is("not") || token.is("!");
}

/// Of what `regex` matches at the start of `text`, or of its first group if it has one. 0 without a match.
std::size_t lengthMatchedAtStart(const re2::RE2& regex, std::string_view text)
{
    re2::StringPiece matched[2];
    const int groups = regex.NumberOfCapturingGroups();
    const bool found =
        regex.Match({text.data(), text.size()}, 0, text.size(), re2::RE2::ANCHOR_START, matched, 1 + groups);
    return found ? matched[groups].size() : 0;
}

/// A lone % passes everything, so it was not meant as the whole pattern of a `like`.
bool hasPercentAndText(std::string_view word)
{
    return word.find('%') != std::string_view::npos && word.find_first_not_of('%') != std::string_view::npos;
}

/// Rows put commas between headers, and between the members of a nested object.
void dropSeparatingComma(std::string& content)
{
    if (content.size() > 1 && content.ends_with(',')) {
        content.pop_back();
    }
}

} // namespace

BatchFilterParser::BatchFilterParser(std::string_view text, Syntax syntax)
    : text_(text)
    , syntax_(syntax)
    , token_(tokenAt(0))
{
    parsed_.example = kExampleOfFilter;
}

ParsedBatchFilter BatchFilterParser::parse()
{
    if (token_.kind != FilterToken::Kind::End) {
        anyOf(0);
    }
    if (token_.kind != FilterToken::Kind::End) {
        failAtToken();
    }
    parsed_.expression = text_;
    return result();
}

ParsedBatchFilter BatchFilterParser::parseAsNamedContent(std::string_view name, std::string_view content)
{
    continueAt(text_.size());
    addNamedContent(pathOfTypedName(name), {.text = std::string(content)}, std::string(text_));
    reading_.add(FilterReading::Term::AnyFieldOrText, text_);
    for (FilterGuess& guess : parsed_.guesses) {
        guess.typed = text_;
    }
    return result();
}

ParsedBatchFilter BatchFilterParser::result()
{
    if (parsed_.fault) {
        return {.fault = parsed_.fault, .faultAt = parsed_.faultAt, .meant = parsed_.meant, .example = parsed_.example};
    }
    parsed_.filter = BatchFilter(std::move(steps_));
    parsed_.reading = reading_.asSentence();
    return std::move(parsed_);
}

void BatchFilterParser::continueAt(std::size_t pos)
{
    consumedTo_ = pos;
    token_ = tokenAt(pos);
}

void BatchFilterParser::fail(Text what, std::size_t at)
{
    if (!parsed_.fault) {
        parsed_.fault = std::move(what);
        parsed_.faultAt = at;
    }
}

/// The grammar has no place for the current token.
void BatchFilterParser::failAtToken()
{
    if (token_.kind == FilterToken::Kind::End) {
        fail(sentence(TR("Something is missing at the end of “%1”."), {asTyped(text_)}), token_.at);
    } else if (token_.kind == FilterToken::Kind::Unclosed) {
        fail(sentence(TR("The closing quote of “%1” is missing."), {asTyped(token_.text)}), token_.at);
    } else {
        fail(sentence(TR("Unexpected “%1”."), {asTyped(token_.text)}), token_.at);
    }
}

void BatchFilterParser::anyOf(int depth)
{
    allOf(depth);
    while (!parsed_.fault && isOrToken(token_)) {
        if (previous_) {
            previous_->isBeforeOr = true;
        }
        next();
        allOf(depth);
        add(Step::Kind::Or);
        reading_.joinWithOr();
    }
}

void BatchFilterParser::allOf(int depth)
{
    one(depth);
    while (!parsed_.fault && token_.kind != FilterToken::Kind::End && token_.kind != FilterToken::Kind::Close &&
           !isOrToken(token_)) {
        if (isAndToken(token_) || (syntax_.anyNames && token_.is(","))) {
            next();
        }
        one(depth);
        add(Step::Kind::And);
        reading_.joinWithAnd();
    }
}

void BatchFilterParser::one(int depth)
{
    if (depth > kDeepestFilter) {
        fail(sentence(TR("There are too many parentheses.")), token_.at);
    } else if (isNotToken(token_)) {
        next();
        one(depth + 1);
        add(Step::Kind::Not);
        reading_.negate();
    } else if (token_.kind == FilterToken::Kind::Open) {
        previous_.reset();
        next();
        anyOf(depth + 1);
        if (token_.kind != FilterToken::Kind::Close) {
            fail(sentence(TR("A closing parenthesis is missing.")), token_.at);
        }
        next();
        reading_.parenthesize();
    } else if (token_.isValue()) {
        condition();
    } else {
        failAtToken();
    }
}

void BatchFilterParser::condition()
{
    const FilterToken first = token_;
    const std::size_t firstStep = steps_.size();
    const std::size_t firstGuess = parsed_.guesses.size();
    hasGuessedName_ = false;

    // A path can have a colon too, as in value.dc:title = Faust.
    const bool quoted = first.kind == FilterToken::Kind::Quoted;
    const std::size_t colon = colonAfterName(first.text).value_or(std::string_view::npos);
    const bool hasColon = !quoted && colon != std::string_view::npos;
    const bool endsName = hasColon && (first.text.ends_with(':') || !isFollowedBySign(first));
    const std::optional<Relation> relation = relationAfter(first);
    bool negated = false;
    bool isComparison = true;

    if (const std::optional<std::size_t> behind = colonBehind(first); behind && syntax_.anyNames && !hasColon) {
        FilterToken name = first;
        name.content = quoted ? first.content : pathOfTypedName(first.text);
        namedContent(name, *behind);
    } else if (syntax_.anyNames && endsName) {
        const std::string_view name = first.text.substr(0, colon);
        namedContent({.kind = first.kind, .at = first.at, .text = name, .content = pathOfTypedName(name)},
                     first.at + colon);
    } else if (relation) {
        comparison(first, *relation);
        negated = relation->negated;
    } else {
        bareWord();
        isComparison = false;
    }
    if (parsed_.fault) {
        return;
    }

    const std::string_view typed = typedBetween(first.at, consumedTo_);
    describe(firstStep, typed, negated);
    if (negated) {
        add(Step::Kind::Not);
    }
    const std::string path = steps_[firstStep].decoded != nullptr ? steps_[firstStep].decoded->name() : std::string();
    if (negated && relation && relation->kind != Relation::Kind::IsNull) {
        requirePresence(steps_[firstStep].field, path);
    }
    if (!path.empty() && syntax_.isTyped) {
        guessKeywordAfterOr(path);
    }
    for (FilterGuess& guess : std::span(parsed_.guesses).subspan(firstGuess)) {
        guess.typed = typed;
    }
    previous_.reset();
    if (isComparison) {
        previous_ = {.field = steps_[firstStep].field, .at = first.at, .end = consumedTo_};
    }
}

void BatchFilterParser::describe(std::size_t firstStep, std::string_view typed, bool negated)
{
    using Term = FilterReading::Term;
    const Step& step = steps_[firstStep];
    const bool isOneTest = firstStep + 1 == steps_.size();

    if (step.field == Field::Decoded && step.pattern != nullptr) {
        reading_.add(Term::AnyFieldOrText, typed);
    } else if (step.field == Field::Decoded) {
        const bool namesPart = FieldTest::namesPart(pathOfTypedName(filterTokenAt(typed, 0, WordEnds::Usual).text));
        reading_.add(namesPart ? Term::DecodedField : Term::AnyField, typed);
    } else if (isOneTest && step.time != nullptr) {
        reading_.addTime(*step.time, negated);
    } else if (isOneTest && step.field == Field::Time && step.high > 0 && step.low != 0) {
        reading_.addTime({.from = step.low, .to = step.high}, negated);
    } else if (step.field == Field::AnyText && !negated && step.pattern->kind() == Pattern::Kind::ContainsText) {
        reading_.add(Term::Text, step.pattern->text());
    } else if (step.field == Field::AnyText && !negated && step.pattern->kind() == Pattern::Kind::Regex) {
        reading_.add(Term::Regex, step.pattern->text());
    } else {
        const bool ofRecord =
            step.field >= Field::KeySize || step.field == Field::LogOffset || step.field == Field::Time;
        reading_.add(ofRecord ? Term::Record : Term::Batch, typed);
    }
}

/// Quoted text, an offset, or a keyword such as `lz4`.
void BatchFilterParser::bareWord()
{
    const FilterToken word = token_;
    next();
    if (word.kind == FilterToken::Kind::Quoted) {
        addPattern(Field::AnyText, Relation::Kind::Contains, {.text = word.content, .quoted = true});
        return;
    }
    if (const std::optional<Step> step = testOfKeyword(word)) {
        steps_.push_back(*step);
        return;
    }

    // The numbers at the ends of `total > 10 or 20` and `time > 2025-03-04 16` are no offsets.
    const bool mayBeOffset = !previous_ || (previous_->field == Field::LogOffset && previous_->isBeforeOr);
    std::string digits = word.content;
    dropSeparatingComma(digits);
    if (const std::optional<std::int64_t> offset = parseTypedNumber(digits); offset && mayBeOffset) {
        steps_.push_back({.field = Field::LogOffset, .low = *offset, .high = *offset});
        return;
    }

    if (const FieldWord* const field = fieldNamed(word)) {
        parsed_.example = field->example;
    } else if (previous_ && previous_->field == Field::Time) {
        parsed_.example = fieldNamed({.text = "time"})->example;
    }
    failAtCondition(word);
}

/// The cause can be any token of the condition, as in `state ~ paid`. So the fault names all of them.
void BatchFilterParser::failAtCondition(const FilterToken& first)
{
    std::size_t end = first.end();
    int depth = 0;
    for (FilterToken token = tokenAt(end); token.kind != FilterToken::Kind::End; token = tokenAt(end)) {
        if (depth == 0 && (token.kind == FilterToken::Kind::Close || isAndToken(token) || isOrToken(token))) {
            break;
        }
        depth += token.kind == FilterToken::Kind::Open ? 1 : 0;
        depth -= token.kind == FilterToken::Kind::Close ? 1 : 0;
        end = token.end();
    }

    // Any name passes for a field of the records, so a mistyped one shows only in what it leaves over, as does the
    // time of day in `tme > 2025-03-04 16:00`.
    const bool isLeftOver = previous_ && previous_->field == Field::Decoded &&
                            (tokenAt(previous_->end).at == first.at || parseTypedNumber(first.text).has_value());
    const std::size_t from = isLeftOver ? previous_->at : first.at;
    fail(sentence(TR("“%1” is not understood."), {asTyped(typedBetween(from, end))}), first.at);
}

std::optional<BatchFilterParser::Relation> BatchFilterParser::relationAfter(const FilterToken& name) const
{
    using Kind = Relation::Kind;
    struct Spelling {
        std::string_view words;
        Kind kind;
        bool negated = false;
    };
    static constexpr Spelling kSpellings[] = {
        {"=", Kind::Equal},
        {"==", Kind::Equal},
        {"===", Kind::Equal},
        {"!=", Kind::Equal, true},
        {"!==", Kind::Equal, true},
        {"<>", Kind::Equal, true},
        {"<", Kind::Order},
        {"<=", Kind::Order},
        {">", Kind::Order},
        {">=", Kind::Order},
        {"contains", Kind::Contains},
        {"not contains", Kind::Contains, true},
        {"matches", Kind::Matches},
        {"not matches", Kind::Matches, true},
        {"like", Kind::Like},
        {"not like", Kind::Like, true},
        {"ilike", Kind::LikeInAnyCase},
        {"not ilike", Kind::LikeInAnyCase, true},
        {"in", Kind::In},
        {"not in", Kind::In, true},
        {"between", Kind::Between},
        {"not between", Kind::Between, true},
        {"is null", Kind::IsNull},
        {"is not null", Kind::IsNull, true},
    };

    const FilterToken first = tokenAt(name.end());
    for (const Spelling& spelling : kSpellings) {
        std::size_t end = name.end();
        const bool isSpelled = std::ranges::all_of(piecesOf(spelling.words, " "), [&](std::string_view word) {
            const FilterToken token = tokenAt(end);
            end = token.end();
            return token.is(word);
        });
        if (isSpelled && fitsOperand(spelling.kind, tokenAt(end))) {
            const std::string_view equality = spelling.negated ? "!=" : "=";
            return Relation{spelling.kind, spelling.kind == Kind::Order ? spelling.words : equality, spelling.negated,
                            first.at, end};
        }
    }
    return std::nullopt;
}

/// The words of SQL also occur in a text that somebody searches for, as in `error in [main]` and `looks like spam`.
bool BatchFilterParser::fitsOperand(Relation::Kind kind, const FilterToken& operand) const
{
    static const re2::RE2 kList(R"(\(|[\[{]\s*["'\d])");
    static const re2::RE2 kBound(R"(["'\d]|[-+]\d)");
    switch (kind) {
    case Relation::Kind::Like:
    case Relation::Kind::LikeInAnyCase:
        return operand.kind == FilterToken::Kind::Quoted || hasPercentAndText(operand.text);
    case Relation::Kind::In:
        return lengthMatchedAtStart(kList, text_.substr(operand.at)) > 0;
    case Relation::Kind::Between:
        return lengthMatchedAtStart(kBound, operand.text) > 0;
    default:
        return true;
    }
}

/// In `state:paid !txn`, the ! begins the next condition.
bool BatchFilterParser::isFollowedBySign(const FilterToken& word) const
{
    const FilterToken following = tokenAt(word.end());
    const bool isNegationAfterBlank = following.is("!") && following.at > word.end();
    return (following.kind == FilterToken::Kind::Sign && !isNegationAfterBlank) || following.is("contains") ||
           following.is("matches");
}

/// As in `"state": paid` and `state : paid`.
std::optional<std::size_t> BatchFilterParser::colonBehind(const FilterToken& name) const
{
    const FilterToken following = tokenAt(name.end());
    return following.text.starts_with(':') ? std::optional(following.at) : std::nullopt;
}

void BatchFilterParser::comparison(const FilterToken& name, const Relation& relation)
{
    using Kind = Relation::Kind;
    continueAt(relation.end);

    std::vector<Operand> operands;
    if (relation.kind == Kind::IsNull) {
        operands.emplace_back();
    } else if (relation.kind == Kind::In) {
        operands = takeList();
    } else if (auto operand = relation.kind == Kind::Between ? takeBounds(name) : takeOperand(name)) {
        if (!operand->quoted && relation.kind != Kind::Contains && relation.kind != Kind::Matches) {
            dropSeparatingComma(operand->text);
        }
        operands.push_back(std::move(*operand));
    }
    while (relation.kind == Kind::Equal && !operands.empty() && isAtAlternativeTo(operands.front())) {
        next();
        operands.push_back(takeOperand(name).value_or(Operand()));
    }

    for (const Operand& operand : operands) {
        compare({name, relation, operand});
        if (&operand != &operands.front()) {
            add(Step::Kind::Or);
        }
    }
}

/// That `open` in `status = closed or open` is no value of that field.
void BatchFilterParser::guessKeywordAfterOr(const std::string& path)
{
    const std::optional<FilterToken> keyword = loneWordAfterOr();
    if (keyword && testOfKeyword(*keyword)) {
        guessOneSense(*keyword, {fieldStep(path, {"=", keyword->content, true}, nullptr)},
                      path + " = " + keyword->content, '(' + keyword->content + ')');
    }
}

/// If the current token is `or`, and one word or quoted text is all of the operand behind it.
std::optional<FilterToken> BatchFilterParser::loneWordAfterOr() const
{
    const FilterToken word = tokenAt(token_.end());
    const FilterToken after = tokenAt(word.end());
    const bool endsOperand = after.kind == FilterToken::Kind::End || after.kind == FilterToken::Kind::Close ||
                             isAndToken(after) || isOrToken(after);
    return isOrToken(token_) && word.isValue() && endsOperand ? std::optional(word) : std::nullopt;
}

/// `state = paid or refunded` and `id = "1" or "2"` have two values of one field, but `key = a or "text"` has not.
bool BatchFilterParser::isAtAlternativeTo(const Operand& first) const
{
    static const re2::RE2 kPlainWord(R"([\w\x{c0}-\x{10ffff}][^:]*$)");
    const std::optional<FilterToken> word = loneWordAfterOr();
    if (!word || first.quoted != (word->kind == FilterToken::Kind::Quoted)) {
        return false;
    }
    const bool isAlike = parseTypedNumber(first.text).has_value() || !parseTypedNumber(word->text);
    return first.quoted ||
           (isAlike && lengthMatchedAtStart(kPlainWord, word->text) > 0 && !testOfKeyword(*word) && !isNotToken(*word));
}

/// One token, or a time or number that has blanks in it, such as 2025-03-04 14:32, 1 000 and 16 KiB.
std::optional<BatchFilterParser::Operand> BatchFilterParser::takeOperand(const FilterToken& name)
{
    static const re2::RE2 kNumberWithBlanks(
        R"(([-+]?\d{1,3}(?: \d{3})+(?:[.,]\d+)?|[\d.,]+ (?i:[kmg]i?b|bytes))(?:$|[\s)&|]))");
    const bool isLeftOut = token_.text == "and" && tokenAt(token_.end()).isValue(); // as in `state = and "text"`
    if (!token_.isValue() || isLeftOut) {
        failAtToken();
        return std::nullopt;
    }

    Operand operand{token_.content, token_.kind == FilterToken::Kind::Quoted, token_.at, token_.end()};
    const std::string_view rest = text_.substr(token_.at);
    const bool isTime = name.is("time") || name.is("@time");
    const std::optional<TimeInText> time = isTime ? readTimeAtStart(rest, syntax_.zone) : std::nullopt;
    if (const std::size_t length = time ? time->length : lengthMatchedAtStart(kNumberWithBlanks, rest); length > 0) {
        operand.text = rest.substr(0, length);
        operand.end = operand.at + length;
    }
    continueAt(operand.end);
    return operand;
}

/// `10 and 20`, as the range 10..20.
std::optional<BatchFilterParser::Operand> BatchFilterParser::takeBounds(const FilterToken& name)
{
    const std::optional<Operand> low = takeOperand(name);
    if (!low || !isAndToken(token_)) {
        failAtToken();
        return std::nullopt;
    }
    next();
    const std::optional<Operand> high = takeOperand(name);
    return high ? std::optional(Operand{low->text + ".." + high->text, false, low->at, high->end}) : std::nullopt;
}

/// The items between brackets of any kind. Commas, blanks, bars or the word `or` separate them.
std::vector<BatchFilterParser::Operand> BatchFilterParser::takeList()
{
    // Commas separate thousands if the items have blanks between them, as in (11,654, 11,700), or before a zero.
    static const re2::RE2 kGroupedNumber(R"((\d{1,3}(?:,\d{3})+)(?:, |\s*[)\]}]))");
    const std::string_view list = text_.substr(token_.at, text_.find_first_of(")]}", token_.at) - token_.at);
    const bool hasSpacedItems = list.find(", ") != std::string_view::npos;

    const std::string_view closing = std::string_view(")]}").substr(std::string_view("([{").find(text_[token_.at]), 1);
    std::vector<Operand> items;
    token_ = filterTokenAt(text_, token_.at + 1, WordEnds::InList);
    while (token_.text != closing || items.empty()) {
        std::size_t end = token_.end();
        // In (WA, OR, CA), the word is an item.
        const bool followsItem = !items.empty() && tokenAt(items.back().end).at == token_.at;
        if (token_.kind != FilterToken::Kind::Separator && !(followsItem && isOrToken(token_))) {
            if (!token_.isValue() || isAndToken(token_) || isNotToken(token_)) {
                failAtToken();
                return {};
            }
            const std::string_view rest = text_.substr(token_.at);
            const std::string_view grouped = rest.substr(0, lengthMatchedAtStart(kGroupedNumber, rest));
            const bool isOneNumber = !grouped.empty() && (hasSpacedItems || grouped.find(",0") != grouped.npos);
            end = isOneNumber ? token_.at + grouped.size() : end;
            items.push_back({isOneNumber ? std::string(grouped) : token_.content,
                             token_.kind == FilterToken::Kind::Quoted, token_.at, end});
        }
        token_ = filterTokenAt(text_, end, WordEnds::InList);
    }
    next();
    return items;
}

/// `name: content`, as a row shows it. The prefixes of a search keep their meaning inside an expression.
void BatchFilterParser::namedContent(const FilterToken& name, std::size_t colon)
{
    static const re2::RE2 kAlternatives(R"(\([^()]*\s(?i:or|\|\|)\s[^()]*\))");
    continueAt(colon + 1);

    if (name.text == "key" || name.text == "header") {
        comparison(name, {.at = colon, .end = colon + 1});
    } else if (name.text == "re") {
        comparison({.text = "@text"}, {.kind = Relation::Kind::Matches, .at = colon, .end = colon + 1});
    } else if (name.text == "pid") {
        comparison({.text = "@producer"}, {.at = colon, .end = colon + 1});
    } else if (lengthMatchedAtStart(kAlternatives, text_.substr(token_.at)) > 0) {
        const std::string start(typedBetween(name.at, token_.at));
        const std::vector<Operand> items = takeList();
        for (const Operand& item : items) {
            addNamedContent(name.content, item, start + item.text);
            if (&item != &items.front()) {
                add(Step::Kind::Or);
            }
        }
    } else if (isAtOrderOfNumber()) {
        namedOrder(name);
    } else if (token_.isValue()) {
        const Operand content = takeContent();
        addNamedContent(name.content, content, std::string(typedBetween(name.at, consumedTo_)));
    } else if (token_.kind == FilterToken::Kind::Open) { // the mistake can be anywhere in the list
        failAtCondition(name);
    } else {
        failAtToken();
    }
}

bool BatchFilterParser::isAtOrderOfNumber() const
{
    const bool isOrder = token_.is("<") || token_.is("<=") || token_.is(">") || token_.is(">=");
    return isOrder && compareDecimals(tokenAt(token_.end()).text, "0").has_value();
}

/// Lucene's `total:>50`. A row can show just that too, as in `age: >65`, so that content also passes.
void BatchFilterParser::namedOrder(const FilterToken& name)
{
    const Relation order{.kind = Relation::Kind::Order, .sign = token_.text, .at = token_.at, .end = token_.end()};
    next();
    const Operand number{.text = token_.content, .at = token_.at, .end = token_.end()};
    next();

    const Operand content{.text = std::string(typedBetween(order.at, number.end)), .quoted = true};
    addNamedContent(name.content, content, std::string(typedBetween(name.at, number.end)));
    orderField({name, order, number}, name.content);
    add(Step::Kind::Or);
}

/// Rows show strings without quotes, so the content is all words up to the next condition.
BatchFilterParser::Operand BatchFilterParser::takeContent()
{
    const FilterToken first = token_;
    if (first.kind == FilterToken::Kind::Quoted) {
        next();
        return {.text = first.content, .quoted = true};
    }
    const bool mayBeJson = first.text.starts_with('{') || first.text.starts_with('[');
    if (std::size_t end = first.at; mayBeJson && readJsonDocument(text_, &end)) {
        continueAt(end);
        return {.text = std::string(withoutBlanks(typedBetween(first.at, end)))};
    }

    // "not" is a part of the content in `error: user not found`, but not in `state: paid not method: card`.
    do {
        next();
    } while (token_.kind == FilterToken::Kind::Word && !isAndToken(token_) && !isOrToken(token_) &&
             !startsCondition(isNotToken(token_) ? tokenAt(token_.end()) : token_));
    Operand content{.text = std::string(typedBetween(first.at, consumedTo_))};
    dropSeparatingComma(content.text);
    return content;
}

bool BatchFilterParser::startsCondition(const FilterToken& word) const
{
    // The other words of SQL can be content, as in `error: the value is null`. Content ends at a parenthesis anyway.
    const std::optional<Relation> relation = relationAfter(word);
    const bool isBeforeList =
        relation && relation->kind == Relation::Kind::In && tokenAt(relation->end).kind == FilterToken::Kind::Open;
    return word.kind == FilterToken::Kind::Open || colonAfterName(word.text) || colonBehind(word) ||
           isFollowedBySign(word) || isBeforeList;
}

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

std::vector<std::string_view> filterFieldNames()
{
    return BatchFilterParser::fieldNames();
}

ParsedBatchFilter parseBatchFilter(std::string_view text, const ShownZone& zone)
{
    return BatchFilterParser(text, {.zone = zone}).parse();
}

ParsedBatchFilter parseRecordFilter(std::string_view text, const ShownZone& zone)
{
    // && and || end a word only if the filter is not valid otherwise, because `key = a&&b` asks for that very key.
    if (ParsedBatchFilter parsed = BatchFilterParser(text, {.isTyped = true, .zone = zone}).parse(); !parsed.fault) {
        return parsed;
    }
    const auto parseWith = [&](WordEnds ends) {
        return BatchFilterParser(text, {.isTyped = true, .anyNames = true, .wordEnds = ends, .zone = zone}).parse();
    };
    ParsedBatchFilter split = parseWith(WordEnds::AtDoubleSigns);
    if (!split.fault) {
        return split;
    }
    ParsedBatchFilter whole = parseWith(WordEnds::Usual);
    return whole.fault ? std::move(split) : std::move(whole);
}

} // namespace core
