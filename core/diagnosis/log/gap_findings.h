#pragma once
// The findings about offsets without a batch. The account says what became of them; these only put it into words.

#include "core/diagnosis/check_support/check_context.h"

namespace core {

/// After all other checks of the partition, so that nothing stays unexplained without a problem that says so.
void reportGaps(CheckContext& context, const Account& account);

/// Adds firstMissing, lastMissing and missingOffsets.
void addMissing(FindingDraft& finding, OffsetSpan offsets);
/// Turns a problem into the note that a repair has announced it.
Finding expectedAfterRepair(Finding finding);

} // namespace core
