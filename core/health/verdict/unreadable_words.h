#pragma once
// Records that a failing disk hides count as missing, but are neither called lost nor corrupt.

#include "core/base/text.h"
#include "core/health/model/loss.h"
#include "core/offsets/affected_records.h"

namespace core {

/// The records of the list in this state, as PartitionLoss::missing.
Loss sumsOfState(const AffectedRecords& list, RecordState state);

/// "The disk fails to read 82 records of orders-0." Empty if there are none.
Text unreadableRecordsSentence(const AffectedRecords& list);
Loss withoutUnreadable(Loss loss, const AffectedRecords& list);
/// lossSentences(), with a sentence of their own for those records.
std::vector<Text> affectedSentences(const Loss& loss, const AffectedRecords& list);

} // namespace core
