#pragma once
// The checks of batches, records, offsets and leader epochs that take part in the walk of a partition.

#include "core/diagnosis/check_support/walk_check.h"

namespace core {

std::unique_ptr<WalkCheck> makeLogDamageCheck(CheckContext& context, const RunContext& run);
std::unique_ptr<WalkCheck> makeLogHeaderCheck(CheckContext& context, const RunContext& run);
std::unique_ptr<WalkCheck> makeReadingCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeRecordsCheck(CheckContext& context, const RunContext& run);
/// Decodes ahead of that check. The preview of a batch whose records are in order is its number of tombstones.
WalkPreview recordsPreview(const RunContext& run);
/// Runs behind the checks that judge bytes, headers and records.
std::unique_ptr<WalkCheck> makeOffsetLedgerCheck(CheckContext& context, const RunContext& run);
std::unique_ptr<WalkCheck> makeBatchShapeCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeTimestampCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeSegmentSetCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeLeaderEpochCheck(CheckContext& context);

} // namespace core
