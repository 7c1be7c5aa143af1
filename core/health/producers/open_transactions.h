#pragma once
// Transactions that are still open at the log end: which of them hang, and which the coordinator ends by itself.

#include "core/health/frame/check_context.h"
#include "core/health/producers/producer_replay.h"

namespace core {

/// `replay` has reached the log end offset `end`, which is unknown after a corrupt tail.
void reportOpenTransactions(CheckContext& context, const ProducerReplay& replay, std::optional<Offset> end);

} // namespace core
