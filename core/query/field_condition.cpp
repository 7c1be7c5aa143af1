#include "core/query/field_condition.h"

#include <algorithm>
#include <charconv>

#include "core/schema/json_value.h"

namespace core {

namespace {

/// 1 for Infinity, -1 for -Infinity, and otherwise 0.
int signOfInfinity(std::string_view text)
{
    if (text == "Infinity") {
        return 1;
    }
    return text == "-Infinity" ? -1 : 0;
}

bool isOrderedNumber(std::string_view text)
{
    return signOfInfinity(text) != 0 || compareDecimals(text, "0").has_value();
}

/// As compareDecimals(), with the infinities at both ends. NaN is neither above nor below any number.
std::optional<int> compareNumbers(std::string_view a, std::string_view b)
{
    if (signOfInfinity(a) == 0 && signOfInfinity(b) == 0) {
        return compareDecimals(a, b);
    }
    if (!isOrderedNumber(a) || !isOrderedNumber(b)) {
        return std::nullopt;
    }
    return signOfInfinity(a) - signOfInfinity(b);
}

} // namespace

FieldCondition::FieldCondition(std::shared_ptr<const Pattern> pattern)
    : pattern_(std::move(pattern))
{
}

FieldCondition::FieldCondition(std::string_view sign, const std::string& operand, bool quoted)
{
    if (sign[0] == '<' || sign[0] == '>') {
        (sign[0] == '<' ? high_ : low_) = boundOf(operand, quoted);
        exclusive_ = sign.size() == 1; // < and >, but not <= and >=
        isRange_ = true;
        return;
    }

    const std::size_t dots = quoted ? std::string::npos : operand.find("..");
    low_ = boundOf(operand.substr(0, dots), quoted);
    high_ = dots == std::string::npos ? low_ : boundOf(operand.substr(dots + 2), quoted);
    isRange_ = low_->text != high_->text;
    if (low_->text.empty() != high_->text.empty()) { // open on that side
        (low_->text.empty() ? low_ : high_).reset();
    }
}

FieldCondition::Bound FieldCondition::boundOf(std::string text, bool quoted)
{
    Bound bound{.text = std::move(text)};
    bound.isNumber = !quoted && isOrderedNumber(bound.text);
    double rounded = 0;
    const char* const digits = bound.text.data();
    if (bound.isNumber && std::from_chars(digits, digits + bound.text.size(), rounded).ec == std::errc{}) {
        bound.rounded = rounded;
    }
    return bound;
}

bool FieldCondition::accepts(std::string_view text) const
{
    if (pattern_ != nullptr) {
        return pattern_->matches(std::as_bytes(std::span(text)));
    }
    if (text == "null" && isRange_) { // as text, it would sort between other words
        return false;
    }

    // Comparing doubles is much quicker than comparing digits, and is enough to reject nearly every number.
    if (double rounded = 0; hasOnlyNumericBounds()) {
        const bool wasRead = std::from_chars(text.data(), text.data() + text.size(), rounded).ec == std::errc{};
        if (wasRead && !acceptsRounded(rounded).value_or(true)) {
            return false;
        }
    }

    constexpr int kAbove = 1;
    constexpr int kBelow = -1;
    const auto isOn = [&](int side, const Bound& bound) {
        const std::optional<int> order =
            bound.isNumber ? compareNumbers(text, bound.text) : std::clamp(text.compare(bound.text), -1, 1);
        return order && (*order * side > 0 || (*order == 0 && !exclusive_));
    };
    return (!low_ || isOn(kAbove, *low_)) && (!high_ || isOn(kBelow, *high_));
}

bool FieldCondition::acceptsStored(std::string_view json) const
{
    if (isRange_) {
        return hasOnlyNumericBounds() && accepts(json);
    }
    return accepts(json.starts_with('"') ? json.substr(1, json.size() - 2) : json);
}

bool FieldCondition::mayAcceptConverted() const
{
    return mayAcceptContainers() || onlyText().find_first_not_of("0123456789+-.:EPSTZ") == std::string_view::npos;
}

std::optional<bool> FieldCondition::acceptsRounded(double number) const
{
    // Rounding never reverses the order of two numbers, but it can make them equal.
    const auto isDistinct = [number](const std::optional<Bound>& bound) {
        return !bound || (bound->rounded && *bound->rounded != number);
    };
    if (pattern_ != nullptr || !isDistinct(low_) || !isDistinct(high_)) {
        return std::nullopt;
    }
    return (!low_ || *low_->rounded < number) && (!high_ || number < *high_->rounded);
}

bool FieldCondition::hasOnlyNumericBounds() const
{
    return (low_ || high_) && (!low_ || low_->isNumber) && (!high_ || high_->isNumber);
}

bool FieldCondition::mayAcceptContainers() const
{
    const std::string_view only = onlyText();
    return only.empty() ? !hasOnlyNumericBounds() : only.starts_with('{') || only.starts_with('[');
}

std::string_view FieldCondition::onlyText() const
{
    return low_ && !isRange_ && !low_->isNumber ? std::string_view(low_->text) : std::string_view();
}

} // namespace core
