#pragma once
// Reads the text of a filter by recursive descent, and appends the steps of a BatchFilter in postfix order.
// filter_parser.cpp has the grammar, which finds the name, the relation and the operands of each condition.
// filter_comparisons.cpp turns those into tests.
//
// Nothing that was typed may be lost in silence. Each token becomes part of a test, or the filter has a fault that
// names it. Where only the records can tell what a token means, the filter has a guess (FilterGuess).

#include "core/records/query/batch_filter.h"
#include "core/records/query/filter_reading.h"
#include "core/records/query/filter_tokens.h"

namespace core {

class BatchFilterParser {
public:
    struct Syntax {
        bool isTyped = false;  // by a person, who can have meant something else
        bool anyNames = false; // a name that the language does not have is a field of the records
        WordEnds wordEnds = WordEnds::Usual;
        ShownZone zone = {};
    };

    BatchFilterParser(std::string_view text, Syntax syntax);

    ParsedBatchFilter parse();
    /// All of the text as `name: content`. Both are parts of the text.
    ParsedBatchFilter parseAsNamedContent(std::string_view name, std::string_view content);

    static std::vector<std::string_view> fieldNames();

private:
    using Field = BatchFilter::Field;
    using Step = BatchFilter::Step;

    /// What stands between a name and its operands.
    struct Relation {
        enum class Kind : std::uint8_t { Equal, Order, Contains, Matches, Like, LikeInAnyCase, In, Between, IsNull };
        Kind kind = Kind::Equal;
        std::string_view sign = "="; // for Order: <, <=, > or >=
        bool negated = false;
        std::size_t at = 0;
        std::size_t end = 0;
    };

    struct Operand {
        std::string text = {}; // for Between: LOW..HIGH
        bool quoted = false;
        std::size_t at = 0;
        std::size_t end = 0;
    };

    struct Comparison {
        FilterToken name;
        Relation relation;
        Operand operand;
    };

    struct FieldWord {
        std::string_view word;
        Field field;
        std::string_view example;
    };
    static std::span<const FieldWord> fieldWords();
    /// Null unless the language has that field. @size is its `size` even if the records have one too.
    static const FieldWord* fieldNamed(const FilterToken& name);
    static bool takesWords(Field field) { return field >= Field::Codec && field <= Field::Flag; }

    // The grammar.
    FilterToken tokenAt(std::size_t pos) const { return filterTokenAt(text_, pos, syntax_.wordEnds); }
    void continueAt(std::size_t pos);
    void next() { continueAt(token_.end()); }
    std::string_view typedBetween(std::size_t from, std::size_t to) const { return text_.substr(from, to - from); }
    void anyOf(int depth);
    void allOf(int depth);
    void one(int depth);
    void condition();
    void bareWord();
    std::optional<Relation> relationAfter(const FilterToken& name) const;
    bool fitsOperand(Relation::Kind kind, const FilterToken& operand) const;
    bool isFollowedBySign(const FilterToken& word) const;
    std::optional<std::size_t> colonBehind(const FilterToken& name) const;
    void comparison(const FilterToken& name, const Relation& relation);
    std::optional<Operand> takeOperand(const FilterToken& name);
    std::optional<FilterToken> loneWordAfterOr() const;
    bool isAtAlternativeTo(const Operand& first) const;
    std::optional<Operand> takeBounds(const FilterToken& name);
    std::vector<Operand> takeList();
    void namedContent(const FilterToken& name, std::size_t colon);
    bool isAtOrderOfNumber() const;
    void namedOrder(const FilterToken& name);
    Operand takeContent();
    bool startsCondition(const FilterToken& word) const;
    void describe(std::size_t firstStep, std::string_view typed, bool negated);
    ParsedBatchFilter result();

    // The tests.
    void add(Step::Kind kind) { steps_.push_back({.kind = kind}); }
    void compare(const Comparison& asked);
    void compareBuiltIn(const Comparison& asked, Field field);
    void compareTime(const Comparison& asked);
    void compareField(const Comparison& asked, const std::string& path);
    void orderField(const Comparison& asked, const std::string& path);
    std::string boundOf(const Comparison& asked, const std::string& end);
    void addRange(const Comparison& asked, Field field);
    void addIsNull(const std::string& path, const std::shared_ptr<const Pattern>& literal);
    void requirePresence(Field field, const std::string& path);
    void addPattern(Field field, Relation::Kind kind, const Operand& operand);
    void addEquality(const std::string& path, const Operand& operand, const std::shared_ptr<const Pattern>& literal);
    void addFieldTest(const std::string& path, FieldCondition condition, std::shared_ptr<const Pattern> literal = {});
    void addNamedContent(const std::string& path, const Operand& content, const std::string& typed);
    std::shared_ptr<const Pattern> patternOf(Relation::Kind kind, const Operand& operand);
    std::shared_ptr<const Pattern> checkedPattern(Pattern::Kind kind, std::string text);
    static Step fieldStep(const std::string& path, FieldCondition condition, std::shared_ptr<const Pattern> literal);
    static std::optional<Step> testOfWord(Field field, std::string_view typed);
    /// For a word that is a condition by itself, such as `lz4`.
    static std::optional<Step> testOfKeyword(const FilterToken& word);
    static std::optional<std::int64_t> wholeNumberOf(Field field, std::string_view text);

    // Faults and guesses.
    void fail(Text what, std::size_t at);
    void failAtToken();
    void failAtCondition(const FilterToken& first);
    void failAtOperand(const Comparison& asked);
    void failBetween(const Comparison& asked, const std::string& likelier, const std::string& other);
    void failAtEmptyRange(const Comparison& asked);
    void guess(FilterGuess::Kind kind, std::vector<Step> evidence, Text fault);
    void guessName(const std::string& path, std::shared_ptr<const Pattern> literal = {});
    void guessLiteral(Relation::Kind kind, const Operand& operand, std::size_t firstStep);
    void guessNoSuchField(const Comparison& asked, Field field, std::size_t firstStep);
    void guessOperandIsNoField(const Comparison& asked, const std::string& path);
    void guessDecimalComma(const std::string& path, const std::string& typed, const std::string& number);
    void guessKeywordAfterOr(const std::string& path);
    void guessOneSense(const FilterToken& word, std::vector<Step> evidence, const std::string& ofRecords,
                       const std::string& ofLanguage);
    std::string withOperand(const Comparison& asked, std::string_view operand) const;

    std::string_view text_;
    Syntax syntax_;
    FilterToken token_;
    std::size_t consumedTo_ = 0; // the end of the token before token_

    /// The comparison before the current condition. A bare word that follows it may have been meant as a part of it.
    struct Previous {
        Field field;
        std::size_t at;
        std::size_t end;
        bool isBeforeOr = false;
    };
    std::optional<Previous> previous_;
    bool hasGuessedName_ = false; // of the current condition, which can have many operands

    std::vector<Step> steps_;
    FilterReading reading_;
    ParsedBatchFilter parsed_; // its fault and its guesses so far
};

/// The position of the colon in `name: content`. A time of day and a URL have no name.
std::optional<std::size_t> colonAfterName(std::string_view text);
/// value.a.b for value["a"].b, $.a[*].b and the like.
std::string pathOfTypedName(std::string_view name);
/// A word with * or ? that has no other signs.
bool isWildcardWord(std::string_view text);
/// Whether text without quotes has signs that mean something in other query languages, such as a,b or ~a.
bool mayBeForeignSyntax(std::string_view text);
/// What to say of such a text if no record matches it.
Text literalWithoutMatch(std::string_view text);

} // namespace core
