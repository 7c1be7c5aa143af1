#pragma once
// What somebody may have meant by a search that has no match, such as a regular expression or a part of a key.

#include "core/query/record_list.h"

namespace core {

struct OtherReading {
    std::string search; // for parseSearch(); empty if there is only advice
    Text advice;        // says that this search has matches, or what is wrong with the one that was typed
};

/// The nearest first. All of them are valid searches.
std::vector<OtherReading> otherReadings(std::string_view typed);

/// The correction of a guess that no record confirms, or else the first of those that matches a record. For a search
/// that `hasMatches`, only the former. Of a large list, only the start is searched.
std::optional<OtherReading> nearestReadingWithMatch(std::string_view typed, const RecordList& list,
                                                    ListQuery::Rows rows, const RunContext& context,
                                                    ShownZone zone = ShownZone::Utc, bool hasMatches = false);

} // namespace core
