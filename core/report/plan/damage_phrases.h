#pragma once
// The words for ranges of damaged records: how many they are, and when they were written. Plans and reports share
// them, so that both describe a loss alike.

#include "core/diagnosis/offsets/affected_names.h"
#include "core/report/plan/damaged_records.h"

namespace core {

/// A number of offsets, which is the number of their records or an upper bound for it.
/// Adds up the offsets of the ranges. The sum stops at INT64_MAX.
RecordCount countOf(std::span<const DamagedRecords> ranges);

/// Returns "17 records", or "the records at 17 offsets" if the count is not exact. This is for sentences in which "up
/// to" would seem to doubt the action, and not the number.
Text recordsOrOffsetsPhrase(RecordCount count);

/// Returns `phrase`, which names the records of `count`, after "at most" if that count is not exact.
Text atMostUnlessExact(Text phrase, RecordCount count);

/// Returns "101 corrupt records and 1,566 missing records". `ranges` must not be empty.
Text recordsByStatePhrase(std::span<const DamagedRecords> ranges);

/// Says what a finished repair has lost, counting the records that it discarded apart from those that were missing
/// already. `lost` must not be empty, and has each range in its state before the repair.
Text acceptedLossSentence(std::span<const DamagedRecords> lost);

/// Returns "2026-12-28 between 12:13 and 13:35 UTC", or an empty text if no time is known. The times are rounded
/// outward to whole minutes, so that the span still covers all records.
Text timeSpanPhrase(const DamagedRecords& range);

/// Returns "written on 2026-12-28 between 12:13 and 13:35 UTC", or an empty text if no time is known.
Text writtenPhrase(const DamagedRecords& range);

/// Continues writtenPhrase() for the next range: "between 15:25 and 15:31 UTC", with the date unless `previous` has it.
Text furtherTimeSpanPhrase(const DamagedRecords& range, const DamagedRecords& previous);

} // namespace core
