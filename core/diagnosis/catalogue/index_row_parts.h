#pragma once
// The texts that the rows of the offset index and the time index share.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

inline constexpr FindingText kZerosOfEmptySegment{
    .variant = "empty-segment",
    .message = {TR("Harmless: {file} is still preallocated ({indexSize}), but its segment is empty and "
                   "has no record to lose.")},
    .effect = BrokerEffect::Normal};

inline constexpr FindingText kZerosBlockWrites{
    .variant = "blocks-writes",
    .message = {TR("{file} is still preallocated ({indexSize}) after a clean shutdown, so it counts as "
                   "full. Its segment is empty and has no record to lose.")},
    .effect = BrokerEffect::LeavesIt,
    .inService = TR("Each write fails with \"Trying to roll a new log segment\". Kafka 2.1.1 and later "
                    "replace the segment instead."),
    .fix = {RepairVerb::RebuildIndexes, true, TR("Rebuild each affected index from the log.")},
    .consequence = {TR("Kafka 2.1.0 and older reject all writes to {dir}.")}};

} // namespace core
