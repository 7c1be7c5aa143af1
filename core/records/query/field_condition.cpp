#include "core/records/query/field_condition.h"

#include <algorithm>
#include <charconv>
#include <chrono>

#include "core/format/values/json_value.h"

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

/// A date with a time of day. As text, 08:00:00.000Z would differ from 08:00Z, and from 09:00+01:00.
struct FieldTime {
    std::chrono::sys_seconds onClock;
    bool hasSeconds = false;
    std::string_view fraction = {};                // the digits behind the point, without zeros at the end
    std::optional<std::chrono::minutes> zone = {}; // ahead of UTC
};

/// Takes the start of `text` if it has this shape, in which 0 stands for any digit.
std::optional<std::string_view> takeShaped(std::string_view& text, std::string_view shape)
{
    const auto fits = [](char c, char wanted) { return wanted == '0' ? c >= '0' && c <= '9' : c == wanted; };
    const std::string_view start = text.substr(0, shape.size());
    if (!std::ranges::equal(start, shape, fits)) {
        return std::nullopt;
    }
    text.remove_prefix(start.size());
    return start;
}

int twoDigitsAt(std::string_view text, std::size_t pos)
{
    return (text[pos] - '0') * 10 + (text[pos + 1] - '0');
}

/// Z, UTC, +01:00, +0100 or +01.
std::optional<std::chrono::minutes> zoneOfFieldTime(std::string_view text)
{
    if (text == "Z" || text == " UTC") {
        return std::chrono::minutes(0);
    }
    const bool isBehindUtc = takeShaped(text, "-").has_value();
    const auto hours = isBehindUtc || takeShaped(text, "+") ? takeShaped(text, "00") : std::nullopt;
    takeShaped(text, ":");
    const std::string_view minutes = takeShaped(text, "00").value_or("00");
    if (!hours || !text.empty()) {
        return std::nullopt;
    }
    const std::chrono::minutes distance(twoDigitsAt(*hours, 0) * 60 + twoDigitsAt(minutes, 0));
    return isBehindUtc ? -distance : distance;
}

/// 2025-03-04T08:00, also with a space for the T. Seconds, their fraction and a zone may follow.
std::optional<FieldTime> readFieldTime(std::string_view text)
{
    const std::optional<std::string_view> date = takeShaped(text, "0000-00-00");
    const bool hasClock = date && (takeShaped(text, "T") || takeShaped(text, " "));
    const std::optional<std::string_view> clock = hasClock ? takeShaped(text, "00:00") : std::nullopt;
    if (!date || !clock) {
        return std::nullopt;
    }
    const std::chrono::year year(twoDigitsAt(*date, 0) * 100 + twoDigitsAt(*date, 2));
    const std::chrono::year_month_day day = year / twoDigitsAt(*date, 5) / twoDigitsAt(*date, 8);
    if (!day.ok()) {
        return std::nullopt;
    }

    FieldTime time{.onClock = std::chrono::sys_days(day) + std::chrono::hours(twoDigitsAt(*clock, 0)) +
                              std::chrono::minutes(twoDigitsAt(*clock, 3))};
    if (const std::optional<std::string_view> seconds = takeShaped(text, ":00")) {
        time.onClock += std::chrono::seconds(twoDigitsAt(*seconds, 1));
        time.hasSeconds = true;
    }
    if (takeShaped(text, ".")) {
        const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
        time.fraction = digits.substr(0, digits.find_last_not_of('0') + 1);
        text.remove_prefix(digits.size());
    }
    time.zone = zoneOfFieldTime(text);
    return time.zone || text.empty() ? std::optional(time) : std::nullopt;
}

/// Two times are compared as such, and all else as text. A bound without a zone means the clock that the field shows,
/// and a field without one counts as UTC. With `isWholeMinute`, a bound without seconds equals all of its minute.
int compareTextsOrTimes(std::string_view field, std::string_view bound, bool isWholeMinute)
{
    const std::optional<FieldTime> boundTime = readFieldTime(bound);
    const std::optional<FieldTime> fieldTime = boundTime ? readFieldTime(field) : std::nullopt;
    if (!boundTime || !fieldTime) {
        return field.compare(bound);
    }

    std::chrono::seconds lead = fieldTime->onClock - boundTime->onClock;
    if (boundTime->zone) {
        lead += *boundTime->zone - fieldTime->zone.value_or(std::chrono::minutes(0));
    }
    if (isWholeMinute && !boundTime->hasSeconds && lead.count() >= 0 && lead < std::chrono::minutes(1)) {
        return 0;
    }
    if (lead.count() == 0) {
        return fieldTime->fraction.compare(boundTime->fraction);
    }
    return lead.count() < 0 ? -1 : 1;
}

} // namespace

FieldCondition FieldCondition::anyButNull()
{
    FieldCondition condition;
    condition.takesNull_ = false;
    return condition;
}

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
        takesNull_ = false;
        return;
    }

    const std::size_t dots = quoted ? std::string::npos : operand.find("..");
    low_ = boundOf(operand.substr(0, dots), quoted);
    high_ = dots == std::string::npos ? low_ : boundOf(operand.substr(dots + 2), quoted);
    // A time has many spellings, so it is the range from itself to itself.
    isRange_ = low_->text != high_->text || (!quoted && readFieldTime(operand).has_value());
    takesNull_ = !isRange_;                          // as text, it would sort between other words
    if (low_->text.empty() != high_->text.empty()) { // open on that side
        (low_->text.empty() ? low_ : high_).reset();
    }
}

FieldCondition::Bound FieldCondition::boundOf(std::string text, bool quoted)
{
    Bound bound{.text = std::move(text)};
    bound.isNumber = !quoted && isOrderedNumber(bound.text);
    std::string_view rest = bound.text;
    bound.isDate = takeShaped(rest, "0000-00-00") && rest.empty();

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
    if (!takesNull_ && text == "null") {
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
        const auto orderOfOthers = [&] {
            const bool isWholeUnit = side == kBelow && !exclusive_;
            if (isWholeUnit && bound.isDate && text.starts_with(bound.text) && readFieldTime(text)) {
                return 0;
            }
            const int order = isRange_ ? compareTextsOrTimes(text, bound.text, isWholeUnit) : text.compare(bound.text);
            return std::clamp(order, -1, 1);
        };
        const std::optional<int> found = bound.isNumber ? compareNumbers(text, bound.text) : orderOfOthers();
        return found && (*found * side > 0 || (*found == 0 && !exclusive_));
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
    if (asksOnlyForPresence()) { // the stored field is there too
        return false;
    }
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
