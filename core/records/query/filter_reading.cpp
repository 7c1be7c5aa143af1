#include "core/records/query/filter_reading.h"

#include "core/base/escape.h"

namespace core {

namespace {

constexpr std::size_t kMostWordedTerms = 8;

const char* wordingOfTerm(FilterReading::Term term)
{
    using Term = FilterReading::Term;
    switch (term) {
    case Term::Batch:
        return TR("the batch condition “%1”");
    case Term::Record:
        return TR("the record condition “%1”");
    case Term::DecodedField:
        return TR("the decoded field “%1”");
    case Term::AnyField:
        return TR("the field “%1” in the value, key or headers");
    case Term::AnyFieldOrText:
        return TR("“%1” (a field of the value, key or headers, or literal text)");
    case Term::Regex:
        return TR("the regular expression “%1”");
    case Term::Text:
        break;
    }
    return TR("the text “%1” (ignoring case)");
}

} // namespace

TextArg asTyped(std::string_view typed)
{
    std::string shown;
    for (std::size_t backslash = typed.find('\\'); backslash != std::string_view::npos; backslash = typed.find('\\')) {
        shown.append(escapeName(typed.substr(0, backslash))).append("\\");
        typed.remove_prefix(backslash + 1);
    }
    return arg::words(shown + escapeName(typed));
}

bool FilterReading::isTooLong() const
{
    return terms_ > kMostWordedTerms;
}

void FilterReading::add(Term term, std::string_view typed)
{
    ++terms_;
    if (!isTooLong()) {
        phrases_.push_back(sentence(wordingOfTerm(term), {asTyped(typed)}));
    }
}

void FilterReading::addTime(const TimeCondition& time, bool negated)
{
    ++terms_;
    if (isTooLong()) {
        return;
    }
    const char* const wording = time.everyDay ? TR("the time %1, on every day") : TR("the time %1");
    phrases_.push_back(sentence(wording, {time.words()}));
    if (negated) {
        negate();
    }
}

void FilterReading::combine(std::size_t count, const char* wording)
{
    if (isTooLong() || phrases_.size() < count) { // after a fault, an operand can be missing
        return;
    }
    const std::size_t first = phrases_.size() - count;
    phrases_[first] =
        count == 1 ? sentence(wording, {phrases_[first]}) : sentence(wording, {phrases_[first], phrases_.back()});
    phrases_.resize(first + 1);
}

void FilterReading::joinWithAnd()
{
    combine(2, TR("%1 and %2"));
}

void FilterReading::joinWithOr()
{
    combine(2, TR("%1 or %2"));
}

void FilterReading::negate()
{
    combine(1, TR("not %1"));
}

void FilterReading::parenthesize()
{
    combine(1, "(%1)");
}

Text FilterReading::asSentence() const
{
    if (isTooLong()) {
        return sentence(TR("Understood as a filter with many conditions."));
    }
    return phrases_.empty() ? Text() : sentence(TR("Understood as %1."), {phrases_.back()});
}

} // namespace core
