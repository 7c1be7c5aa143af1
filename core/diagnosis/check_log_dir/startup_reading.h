#pragma once
// Settles the startup of a broker of any size: by a glance, a simulation, and the partitions that these show at risk.

#include "core/diagnosis/check_partition/check.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Whether the simulated startup loads the partition, and neither cuts it nor sets it aside.
bool loadsUnharmed(const PartitionStart& start);

/// Whether a partition that loads without harm may still lose records after the start: the glance finds a problem, the
/// log does not end with a whole batch, or retention is about to delete a segment by a time index that is wrong.
bool mayLoseRecordsAfterLoading(const PartitionDir& partition, CheckOptions options, TimestampMs now,
                                const RunContext& context);

} // namespace core
