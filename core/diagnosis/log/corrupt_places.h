#pragma once
// Leads from findings to the search for the sources of misplaced data.

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/damage/copied_sectors.h"

namespace core {

/// Whether the finding is about corrupt bytes of a segment for which no correction is known.
bool mayHoldMisplacedData(const Finding& finding);

/// Adds the places of such a finding of `partition`, and nothing for any other.
void addCorruptPlaces(CopySearch& search, const PartitionDir& partition, const Finding& finding,
                      const RunContext& context);

} // namespace core
