#pragma once
// What the transaction coordinator will do about a transaction that is open in a partition, according to the replicas
// of __transaction_state in a broker's log dirs.

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "core/format/producer_snapshot.h"
#include "core/storage/segment/partition.h"

namespace core {

struct ClusterState;
struct Record;

enum class TransactionFate : std::uint8_t {
    Unknown,  // the coordinator's partition is elsewhere, corrupt or behind
    TimesOut, // Ongoing
    TwoPhase, // Ongoing without a timeout (KIP-939)
    Commits,  // PrepareCommit
    Aborts,   // PrepareAbort
    Untracked // no marker will be sent to this partition
};

/// One end of a transaction, as the coordinator logged it. Its markers were written between the two times.
struct TransactionDecision {
    bool abort = false;
    std::int64_t producerEpoch = -1;
    TimestampMs prepared = {};
    std::optional<TimestampMs> completed = {};
};

/// The transactions of one producer in one partition, back to the last gap that compaction left in the coordinator's
/// log.
struct TransactionHistory {
    std::vector<TransactionDecision> decisions = {};
    bool fromTheFirst = false; // there is no such gap, so these are all of the producer's transactions
    bool ongoing = false;      // a further transaction is open
};

/// By producer ID. A coordinator partition that is corrupt or behind its high watermark contributes nothing.
std::map<std::int64_t, TransactionHistory>
transactionHistories(const std::vector<std::shared_ptr<const Directory>>& logDirs,
                     const std::set<std::int64_t>& producerIds, const PartitionDirName& partition,
                     const RunContext& context);

/// Reads the topic once, on first use. Not thread-safe.
class TransactionLog {
public:
    /// `cluster` may be null. It has the topic's partition count, without which a missing producer proves nothing.
    TransactionLog(std::vector<std::shared_ptr<const Directory>> logDirs, const ClusterState* cluster,
                   const RunContext& context);

    TransactionFate fateOf(const ProducerEntry& producer, const PartitionDirName& partition);
    std::optional<std::string> transactionalIdOf(std::int64_t producerId);
    const std::vector<std::shared_ptr<const Directory>>& logDirs() const { return logDirs_; }

private:
    struct Transaction {
        std::int64_t producerId = -1;
        std::int64_t epoch = -1;
        TransactionFate fate = TransactionFate::Untracked;
        std::map<std::string, std::set<std::int64_t>> partitions = {}; // by topic
        std::size_t recordBytes = 0;
        std::string id = {};
    };
    using ById = std::map<std::string, Transaction>;

    void read();
    bool readPartition(const PartitionDir& partition);
    bool apply(const Record& record, ById& transactions);

    std::vector<std::shared_ptr<const Directory>> logDirs_;
    bool read_ = false;
    RunContext context_;
    std::set<std::int32_t> missingPartitions_; // of __transaction_state, that have not been read completely
    bool partitionCountKnown_ = false;
    std::map<std::int64_t, Transaction> byProducer_;
    std::size_t keptBytes_ = 0; // the sum of Transaction::recordBytes
};

} // namespace core
