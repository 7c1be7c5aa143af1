#pragma once
// Holds a typed search against the records, for both programs. A search is right or refused: a mistyped name or a
// misread value must not pass for "not found".

#include <functional>
#include <optional>
#include <string_view>

#include "core/records/query/batch_filter.h"
#include "core/records/query/other_readings.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

struct SearchedLogs {
    using Visitor = std::function<bool(const PartitionDir&, const InternalDecoder&)>; // false: enough
    /// Calls the visitor for each partition. False if one could not be opened.
    using Source = std::function<bool(const Visitor&)>;

    Source selected;
    Source others = {}; // given too, but left out by an option. A name that they have is no typing error.
};

struct TypedSearch {
    std::string_view text;
    ShownZone zone = {};
    bool refusesAbsentText = true; // also if there is no filter to suggest in its place
};

/// `parsed` if the records confirm its guesses. Otherwise what the text means in the syntax of other tools, if that is
/// sure, or else a fault that says what to type. Usually the first record settles it, but a wrong guess takes a read of
/// all logs.
ParsedBatchFilter checkSearch(ParsedBatchFilter parsed, const TypedSearch& typed, const SearchedLogs& logs,
                              const RunContext& context);

/// For a search that has found nothing: the nearest other reading with a match at the start or the end of the logs. One
/// that `isLikelier` calls for a refusal. Nothing if `filter` has matches itself, which something else has left out.
std::optional<OtherReading> readingWithMatch(const BatchFilter& filter, const TypedSearch& typed,
                                             const SearchedLogs& logs, const RunContext& context);

/// Why the fields of the records cannot be searched, by a sample of both ends of the partition. Empty if they can.
Text missingSchemaNote(const PartitionDir& partition, const SchemaDecoder& schemas, const RunContext& context);

} // namespace core
