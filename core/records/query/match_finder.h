#pragma once
// Where in a record's content the things are that a filter searches for, so that they can be highlighted.

#include <cstddef>
#include <string_view>
#include <vector>

#include "core/records/query/batch_filter.h"
#include "core/records/query/record_field.h"

namespace core {

/// Conditions under a "not" highlight nothing, because a listed record lacks what they name.
class MatchFinder {
public:
    MatchFinder() = default; // finds nothing
    explicit MatchFinder(const BatchFilter& filter);

    bool empty() const { return tests_.empty(); }
    /// False if nothing can be found in this part of a record.
    bool looksIn(RecordField::Part part) const;

    /// Whether a condition on fields, such as `state: refund`, holds for this one. Strings come without quotes.
    bool matchesField(const RecordField& field, std::string_view content) const;

    /// The first few places of searched text and regular expressions in a key, a value or a header, in order.
    std::vector<MatchedRange> findText(RecordField::Part part, std::string_view text) const;

private:
    std::vector<BatchFilter::ContentTest> tests_;
};

} // namespace core
