#pragma once
// Two copies of a log, held against each other, in JSON (cli.md 5).

#include <string>
#include <vector>

#include "core/records/compare/compare.h"
#include "core/report/listings/entry_rows.h"
#include "core/report/text/json_writer.h"

namespace core {

/// "same", "behind", "compacted" ...
std::string_view outcomeName(Comparison::Outcome outcome);
/// A state in words, as a TR().
const char* differenceWords(RangeState state);
/// "equal", "same-records" ...
std::string_view rangeStateName(RangeState state);

/// Members of an object: both copies, outcome, the first difference, counts. `names`: the paths, for people.
void writeComparison(JsonWriter& json, const Comparison& comparison, const std::array<std::string, 2>& names);
void writeRange(JsonWriter& json, const ComparedRange& range);
/// Those near the place where the copies diverge, or else the last ones.
std::vector<EpochEntry> epochsAround(const std::vector<EpochEntry>& entries, const Comparison& comparison);

/// Two files that hold no batches, entry by entry.
struct EntryComparison {
    struct Difference {
        std::size_t entry = 0;
        std::string a = {}; // JSON objects; empty if the file has no such entry
        std::string b = {};
    };
    std::array<std::size_t, 2> entries = {};
    std::size_t equal = 0;
    std::optional<std::size_t> first = {};
    std::vector<Difference> listed = {};

    /// Of the entries that both have.
    std::size_t different() const { return std::min(entries[0], entries[1]) - equal; }
};
/// Lists at most `limit` differences.
Result<EntryComparison> compareEntries(const EntryTable& a, const EntryTable& b, std::uint64_t limit,
                                       const RunContext& context);

} // namespace core
