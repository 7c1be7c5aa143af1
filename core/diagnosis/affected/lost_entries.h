#pragma once
// The entries for the records that no replica in the case has.

#include "core/diagnosis/affected/partition_evidence.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// Some may have a count of 0. It reads no file, and leaves `bound` and `replicas` to the caller.
std::vector<AffectedEntry> lostEntriesOf(const PartitionEvidence& evidence, const Assessment& assessment,
                                         const Case& subject);

/// The records of a partition whose directory no broker in the case has. The count is 0 for any other.
AffectedEntry recordsOfVanishedPartition(const PartitionEvidence& evidence);

} // namespace core
