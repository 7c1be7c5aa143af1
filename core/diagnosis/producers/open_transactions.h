#pragma once
// Transactions that are still open at the log end: which of them hang, and which the coordinator ends by itself.

#include "core/case/commands/command.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/diagnosis/producers/producer_replay.h"
#include "core/storage/internal_topics/transaction_log.h"

namespace core {

/// Clients may stamp records with old event times. Markers carry the broker's clock, so a batch counts as no older than
/// the marker before it.
struct OpenTransaction {
    ProducerEntry producer;
    TimestampMs begun;
    TimestampMs lastWrite = {};
    bool mayLackMarker = false; // then it can have ended on the other replicas
};

struct OpenTransactions {
    std::vector<OpenTransaction> list = {}; // by first offset
    Offset end = {};
    TimestampMs newestRecord = {};
    std::optional<Offset> firstCorrupt = {}; // base offset of a segment
};

/// Receives each marker that ends a transaction.
using MarkerSink = std::function<void(const Segment&, const BatchHeader&, const ReplayStep&)>;

/// Walks the whole log.
OpenTransactions findOpenTransactions(const PartitionDir& partition, const RunContext& context,
                                      const MarkerSink& ended = {});

/// In JSON, and the variant of txn-open-hanging.
const char* fateName(TransactionFate fate);
/// `idleMs`: how long a broker is known to have run after the last batch of the transaction.
bool mayHang(TransactionFate fate, std::int64_t idleMs, const Settings& settings);
Command abortCommand(const PartitionDirName& name, const ProducerEntry& producer, const Release& release);

/// `replay` has reached the log end offset `end`, which is unknown after a corrupt tail.
void reportOpenTransactions(CheckContext& context, const ProducerReplay& replay, std::optional<Offset> end);

} // namespace core
