#pragma once
// How many records are missing or corrupt in all partitions together. A headline states such a total before the figure
// of any one partition.

#include "core/health/assessment.h"

namespace core {

/// "45 records of payments-0 are corrupt." It counts what no replica has, with "up to" if a part is unproven. The
/// accounts tell corrupt records from missing ones. Empty if nothing is lost.
Text lostTotalSentence(const Loss& loss, std::span<const ReplicaAccount> accounts);

/// For each partition with a problem, the records that some replica lacks although they are not lost. They are
/// returned as PartitionLoss::missing.
Loss lackedByReplicas(const Assessment& assessment);
/// "4,040 records of 2 partitions are missing or corrupt on a replica." Empty if there are none.
Text lackedTotalSentence(const Loss& lacked);

/// "In total, wrong indexes put up to 26,039 records of orders-0 at risk." Empty unless the title of the incident
/// counts skipped records, and there are more.
Text misindexedTotalSentence(const Assessment& assessment, const Incident& incident);

/// The one figure for what a start discards. `loss` counts only what is truncated. If that is something, the replicas
/// that startup sets aside as stray count too.
Text totalDiscardSentence(const Assessment& assessment, const Loss& loss);

/// Whether the incident's own title would only count a discard of records that a crash has destroyed.
bool titleCountsDestroyed(const Assessment& assessment, const Incident& incident);
/// Whether the incident's own title counts the missing or corrupt records of its partition.
bool titleCountsDamage(const Assessment& assessment, const Incident& incident);

} // namespace core
