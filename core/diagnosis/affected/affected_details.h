#pragma once
// What takes further reads: the content of corrupt bytes, the times of the records, and the groups that they concern.

#include "core/diagnosis/affected/partition_evidence.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// An entry has no more times than this.
inline constexpr std::size_t kMostDatedRanges = 4;

/// Nothing if the log has no record with a timestamp at these offsets.
std::optional<TimestampMs> timeOfLastRecordIn(OffsetSpan span, const PartitionDir& files, const RunContext& context);

/// The evidence for the partitions of the list. Each of them has an element.
EvidenceByPartition evidenceOfList(const AffectedRecords& list, std::span<const Finding> findings,
                                   std::span<const ReplicaAccount> accounts);

/// Tells Gone and Unverified from Corrupt. The amount that is read has a limit, and the worst partitions come first.
void examineCorruptRecords(AffectedRecords& list, const EvidenceByPartition& evidence, const Case& subject,
                           const RunContext& context);

/// Gives the entries of the worst partitions their times and groups.
void addTimesAndGroups(AffectedRecords& list, const EvidenceByPartition& evidence, const Case& subject,
                       const RunContext& context);

} // namespace core
