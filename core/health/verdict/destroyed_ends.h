#pragma once
// Finds and words the records that a crash has destroyed above the checkpointed high watermark.

#include "core/health/assessment.h"

namespace core {

/// The accounts of the assessment must be complete.
std::vector<DestroyedEnd> destroyedEndsOf(const Assessment& assessment, const Case& subject, const RunContext& context);

/// Returns the destroyed end of the replica if the finding is of a kind that shows one, or else null.
const DestroyedEnd* destroyedEndShownBy(const Finding& finding, const Loss& loss);

Text destroyedEndSentence(const DestroyedEnd& end);

} // namespace core
