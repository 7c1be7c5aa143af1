#pragma once
// Finds out when the records of a range were written, from the timestamps of the records on both sides of it. An
// account has these times for its damaged ranges. It has none for records that are still readable, such as those that
// a truncation will remove, and none for a replica that is absent.

#include "core/case/case.h"
#include "core/report/plan/damaged_records.h"

namespace core {

/// Reading the times of a range costs two batches, so callers read them for no more ranges than this in one list.
inline constexpr std::size_t kMostRangesWithTimes = 20;

/// Fills in the times of `range` from its partition in `logDir`. A range that already has a time stays as it is, and so
/// does one whose neighbours cannot be read.
void readWriteTimes(DamagedRecords& range, const std::shared_ptr<const Directory>& logDir);

/// Does the same with the first of these log dirs whose replica can tell.
void readWriteTimes(DamagedRecords& range, std::span<const CaseLogDir> logDirs);

} // namespace core
