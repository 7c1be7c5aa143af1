#pragma once
// What the log cleaner's next pass would do to a partition, as tables of segments, tombstones and keys.

#include "core/broker/cleanup/compaction.h"
#include "core/report/analyses/sheet.h"

namespace core {

/// Also adds the bounds of the cleanable range to the facts.
void addCompactionTables(Sheet& sheet, const PartitionDir& partition, const CompactionForecast& forecast);

} // namespace core
