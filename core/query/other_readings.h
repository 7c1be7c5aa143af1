#pragma once
// What somebody may have meant by a search that has no match, such as a regular expression or a part of a key.

#include "core/query/record_list.h"

namespace core {

struct OtherReading {
    std::string search; // for parseSearch()
    Text advice;        // a sentence that says that this search has matches
};

/// The nearest first. All of them are valid searches.
std::vector<OtherReading> otherReadings(std::string_view typed);

/// The first of those that matches a record. Of a large list, only the start is searched.
std::optional<OtherReading> nearestReadingWithMatch(std::string_view typed, const RecordList& list,
                                                    ListQuery::Rows rows, const RunContext& context,
                                                    ShownZone zone = ShownZone::Utc);

} // namespace core
