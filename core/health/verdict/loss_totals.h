#pragma once
// How many records are missing or corrupt in all partitions together. A headline states such a total before the figure
// of any one partition.

#include "core/health/assessment.h"

namespace core {

/// "45 records of payments-0 are corrupt." It counts what no replica has, with "up to" if a part is unproven. The
/// accounts tell corrupt records from missing ones. Empty if nothing is lost.
Text lostTotalSentence(const Loss& loss, std::span<const ReplicaAccount> accounts);

/// The offsets that this replica is proven to lack, and that its own files cannot correct.
OffsetSet offsetsLackedBy(const Account& account);

/// For each partition with a problem, the records that some replica lacks although they are not lost. They are
/// returned as PartitionLoss::missing.
Loss lackedByReplicas(const Assessment& assessment);
/// "4,040 records of 2 partitions are missing or corrupt on a replica." Empty if there are none.
Text lackedTotalSentence(const Loss& lacked);

/// Whether the incident's own title counts the missing or corrupt records of its partition.
bool titleCountsDamage(const Assessment& assessment, const Incident& incident);

} // namespace core
