#pragma once
// What a filter asks of the content of a field: = paid, > 99.50, = 2..5, contains screw.

#include "core/records/query/pattern.h"

namespace core {

class FieldCondition {
public:
    FieldCondition() = default; // accepts any content
    static FieldCondition anyButNull();
    explicit FieldCondition(std::shared_ptr<const Pattern> pattern);
    /// Numbers are compared as numbers, dates with a time of day as times, and all else as text. Without quotes, the
    /// operand of = may be a range A..B. A day or minute is whole after = and <=, and at the end of a range.
    FieldCondition(std::string_view sign, const std::string& operand, bool quoted);

    /// `text` is a scalar, or an object or array as JSON. Strings come without quotes and escapes.
    bool accepts(std::string_view text) const;
    /// For what is stored in place of a converted field, as JSON. A range applies to it only if both are numbers,
    /// because the day 20820 sorts behind the text 2027-01-05, and base64 can consist of digits.
    bool acceptsStored(std::string_view json) const;
    /// False if converting a field to a number, a time or a duration never makes it accepted.
    bool mayAcceptConverted() const;
    bool isRange() const { return isRange_; }
    bool asksOnlyForPresence() const { return pattern_ == nullptr && !low_ && !high_; }
    /// For a number whose digits were lost in rounding. Nothing if the answer depends on them.
    std::optional<bool> acceptsRounded(double number) const;
    /// False if no object or array as a whole is accepted.
    bool mayAcceptContainers() const;
    /// The only text that is accepted. Empty if there are several, as for a number, which has many spellings.
    std::string_view onlyText() const;

private:
    struct Bound {
        std::string text;
        bool isNumber = false;
        bool isDate = false;
        std::optional<double> rounded = {}; // nothing for a number outside the range of a double
    };
    static Bound boundOf(std::string text, bool quoted);
    bool hasOnlyNumericBounds() const;

    std::shared_ptr<const Pattern> pattern_;
    std::optional<Bound> low_;
    std::optional<Bound> high_;
    bool exclusive_ = false;
    bool takesNull_ = true;
    bool isRange_ = false; // the bounds differ, or one side is open
};

} // namespace core
