#pragma once
// The archive that closes a ticket has the records of only the repaired partitions. That those are sound is the news,
// which "Not fully checked" would hide.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Names the partitions that were read in the title of the verdict, if its only doubt is that other segments were not
/// sent. The rating stays unknown. Call this once the assessment has its requests.
void nameSoundPartitions(Assessment& assessment);

} // namespace core
