#pragma once
// Counts the records of a list by the values of a field, or by their time. Transaction markers and other control
// records are left out, since no producer has sent them.

#include <variant>

#include "core/records/counts/counted_field.h"
#include "core/records/counts/value_table.h"
#include "core/records/query/match_count.h"

namespace core {

/// Counting by time stops at more intervals with records than this.
inline constexpr std::size_t kMostCountedIntervals = 500'000;

using CountedBy = std::variant<CountedField, TimeGrid>;

/// What was counted, and what the counts lack.
struct CountTotals {
    std::int64_t records = 0;
    std::int64_t withoutValue = 0; // or without a timestamp
    std::int64_t undecoded = 0;    // among those, because their key or value could not be decoded
    std::int64_t unsearched = 0;   // by the filter, for the same reason
    std::int64_t unverified = 0;   // records in corrupt data
    UncommittedRecords uncommitted = {};
    std::set<std::size_t> corruptPartitions = {}; // in which corrupt data may hide records
    std::optional<Error> unreadable = {};         // of the first such segment or partition

    void add(const CountTotals& other);
};

struct RecordCounts {
    CountTotals totals = {};
    ValueCounts byValue = {};
    std::vector<TimeCell> byTime = {}; // one for each interval with records, the earliest first
    bool hasTooManyIntervals = false;  // then `byTime` is empty
};

class RecordCounter {
public:
    /// `list` must outlive it.
    RecordCounter(const RecordList& list, CountedBy by);

    /// Takes entries of the list, on one thread.
    class Share {
    public:
        explicit Share(RecordCounter& counter);

        /// Returns false if it is useless to go on.
        bool take(const ListEntry& entry);
        /// Must follow the last entry.
        void finish();

    private:
        bool flushTimes();

        RecordCounter& counter_;
        std::optional<FieldValueReader> reader_; // nothing when counting by time
        ValueBuffer values_;
        TimeCells times_;
        CountTotals totals_;
    };

    /// Counts all that the query lists, on all threads. The only error is Cancelled.
    Status countAll(const ListQuery& query, const RunContext& context);
    RecordCounts counts() const;

private:
    TimeCells noTimes() const;

    const RecordList& list_;
    const CountedBy by_;
    ValueTable values_;
    std::mutex mutex_; // of the members below
    TimeCells times_;
    bool hasTooManyIntervals_ = false;
    CountTotals totals_;
};

/// Says that the counts are approximate, and how far. Empty if they are exact.
Text approximateCountsNote(const ValueCounts& counts);
Text undecodedValuesNote(std::int64_t records);

} // namespace core
