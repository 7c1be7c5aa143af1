#pragma once
// How many records are missing or corrupt in all partitions of a problem together.

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/loss_figures.h"

namespace core {

/// "45 records of payments-0 are corrupt." `lost` has what is gone, corrupt or suspected. The
/// accounts tell corrupt records from missing ones. Empty if nothing is lost.
Text lostTotalSentence(const FigureSum& lost, std::span<const ReplicaAccount> accounts);

/// "4,040 records of 2 partitions are missing or corrupt on a replica."
Text lackedTotalSentence(const FigureSum& lacked);

/// "In total, wrong indexes put up to 26,039 records of orders-0 at risk." Empty unless the title of the incident
/// counts skipped records, and there are more.
Text misindexedTotalSentence(const Assessment& assessment, const Incident& incident);

/// Whether the incident's own title counts the missing or corrupt records of its partition.
bool titleCountsDamage(const Assessment& assessment, const Incident& incident);

} // namespace core
