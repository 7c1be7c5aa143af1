#pragma once
// Reads the state of affected records after a repair from the check of its simulated result.

#include "core/broker/startup/lost_range.h"
#include "core/diagnosis/affected/partition_evidence.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

using LossesByPartition = std::map<std::string, std::vector<LostRange>>;

/// What is known about a partition after the steps or a plan.
struct RepairedPartition {
    std::span<const LostRange> announced = {};  // what the repair says that it loses
    const PartitionEvidence* checked = nullptr; // null if its result is not at hand
    bool failsToStart = false;                  // so the check cannot tell what a start discards
    /// Whether a simulated repair serves all problems behind the records in this state.
    std::function<bool(RecordState)> isRepaired = {};
    /// What becomes of records that the repair neither saves nor removes.
    std::function<StateAfter(const AffectedEntry&)> otherwise = {};
};

/// Gives the list an element, perhaps without entries, for each partition that loses records.
void includePartitionsOf(const LossesByPartition& losses, AffectedRecords& list);
void dropUnaffectedPartitions(AffectedRecords& list);

/// Divides each entry by what becomes of its records, and adds entries for the other records that the repair removes.
void setStatesAfter(AffectedPartition& partition, const PartitionEvidence& before, const RepairedPartition& after);

} // namespace core
