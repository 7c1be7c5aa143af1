#pragma once
// The second stage of findLostMarkers(): what one copy of the partition, or the coordinator, knows about the
// transactions that holes have cut.

#include "core/diagnosis/producers/cut_transactions.h"
#include "core/storage/internal_topics/transaction_log.h"

namespace core {

/// Reads its snapshots, its transaction indexes and its bytes in the holes. Only the replica's `own` files count for
/// offsets that the log may simply not have fetched. What cannot be read proves nothing. Throws Error if cancelled.
void consultCopy(CutTransactions& cuts, const PartitionDir& copy, bool own, const RunContext& context);

/// `history` is that of the cut's producer in this partition. Changes nothing if the cut cannot be located in it.
void consultCoordinator(CutTransaction& cut, const TransactionHistory& history);

/// The leader epoch of this offset by the copy's leader-epoch-checkpoint.
std::optional<std::int32_t> checkpointedEpoch(const PartitionDir& copy, Offset offset);

} // namespace core
