#pragma once
// The bound of `repair --accept-loss --only-offsets`. A loss is agreed on a copy, but the repair is planned again on
// the broker's host, where there may be more damage by then. The bound keeps the consent from extending to that.

#include <map>
#include <span>

#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

using OffsetsByPartition = std::map<std::string, OffsetSet>;

/// Parses "FROM-TO" or "repeats=N", perhaps after "PARTITION:", or "PARTITION:transactions", or several of them with
/// commas between. Returns nothing for other text.
std::optional<std::vector<LossBound>> parseLossBounds(std::string_view text);

/// Returns the offsets at which the plans lose something. Bytes without a complete batch count at the offset where
/// they lie, and a transaction whose outcome changes counts from its first record to its last. Records in batches
/// that repeat earlier offsets count as so many offsets from where they lie, unless `allowed` has a bound for them.
OffsetsByPartition offsetsLostBy(std::span<const RepairPlan> plans, std::span<const LossBound> allowed = {});

/// Returns a bound for each partition in which the plans discard batches that repeat earlier offsets.
std::vector<LossBound> boundsAllowingRepeats(std::span<const RepairPlan> plans);

/// Returns the narrowest bounds that allow these losses. They name their partitions if there are several.
std::vector<LossBound> boundsAllowing(const OffsetsByPartition& lost);

/// Refuses if `lost` exceeds the bounds, and says what else would be lost.
Status checkLossBounds(const OffsetsByPartition& lost, std::span<const LossBound> bounds);

} // namespace core
