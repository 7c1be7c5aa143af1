#pragma once
// Words the affected records that a crash has destroyed above the checkpointed high watermark.

#include "core/base/text.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// Those that a file shows, and that no repair brings back.
OffsetSet destroyedOffsetsOf(const AffectedPartition& partition);

/// Empty if the end is not open, or if only the loss of the records before it suggests that there were more.
Text destroyedEndSentence(const AffectedPartition& partition);

} // namespace core
