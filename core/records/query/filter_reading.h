#pragma once
// The sentence that tells how a filter was understood. The parser builds it in postfix order, as it does the filter.

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/text.h"
#include "core/records/query/time_condition.h"

namespace core {

/// Text of the user's for a sentence. Backslashes stay single, because a regular expression must read as it was typed.
TextArg asTyped(std::string_view typed);

class FilterReading {
public:
    enum class Term : std::uint8_t { Batch, Record, DecodedField, AnyField, AnyFieldOrText, Text, Regex };

    /// `typed` is the condition, or for Text and Regex what is searched for.
    void add(Term term, std::string_view typed);
    void addTime(const TimeCondition& time, bool negated);
    void joinWithAnd();
    void joinWithOr();
    void negate();
    void parenthesize();

    /// Empty without a term.
    Text asSentence() const;

private:
    bool isTooLong() const;
    /// Replaces the last `count` phrases with `wording`, which has them as its arguments.
    void combine(std::size_t count, const char* wording);

    std::vector<Text> phrases_;
    std::size_t terms_ = 0;
};

} // namespace core
