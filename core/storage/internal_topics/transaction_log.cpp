// The coordinator writes a record to __transaction_state whenever a transaction changes its state. The key is the
// transactional ID, and the states follow each other as Ongoing, PrepareCommit or PrepareAbort, and CompleteCommit or
// CompleteAbort. The markers are sent to the partitions between Prepare and Complete.
//
// TransactionLog keeps the last record of each ID, which tells what will happen. transactionHistories() keeps all the
// decisions of a few producers, which tells what has happened.

#include "core/storage/internal_topics/transaction_log.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// Bounds memory. A partition whose current records exceed it counts as unread.
constexpr std::size_t kMaxTransactionBytes = std::size_t{16} << 20;
constexpr std::size_t kMaxDecisions = 500'000;

/// Kafka's numbers for the field TransactionStatus.
enum CoordinatorState : std::uint8_t {
    Empty,
    Ongoing,
    PrepareCommit,
    PrepareAbort,
    CompleteCommit,
    CompleteAbort,
    Dead
};

TransactionFate fateByStatus(const PayloadValue& value)
{
    switch (value.at("TransactionStatus").number) {
    case Ongoing:
        return value.at("TransactionTimeoutMs").number == std::numeric_limits<std::int32_t>::max()
                   ? TransactionFate::TwoPhase
                   : TransactionFate::TimesOut;
    case PrepareCommit:
        return TransactionFate::Commits;
    case PrepareAbort:
        return TransactionFate::Aborts;
    case Empty:
    case CompleteCommit:
    case CompleteAbort:
    case Dead:
        return TransactionFate::Untracked;
    default:
        return TransactionFate::Unknown;
    }
}

/// The partitions of __transaction_state by number. The longest replica is taken, because a lagging one has outdated
/// states.
std::map<std::int32_t, PartitionDir> coordinatorPartitions(const std::vector<std::shared_ptr<const Directory>>& logDirs)
{
    std::map<std::int32_t, PartitionDir> longest;
    for (const std::shared_ptr<const Directory>& logDir : logDirs) {
        const Result<std::vector<DirEntry>> entries = logDir->names("");
        const Result<std::shared_ptr<const RootState>> root = readRoot(*logDir);
        if (!entries || !root) {
            continue;
        }
        for (const DirEntry& entry : entries.value()) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
            if (!name || name->topic != kTransactionTopic || name->state != PartitionDirState::Live) {
                continue;
            }
            const Result<PartitionDir> partition = glancePartition(logDir, entry.name, root.value());
            const auto known = longest.find(name->partition);
            if (partition &&
                (known == longest.end() || glanceLogEnd(partition.value()) > glanceLogEnd(known->second))) {
                longest[name->partition] = partition.value();
            }
        }
    }
    return longest;
}

/// Passes every record to `accept`. Returns false unless all were read and accepted, because any unreadable record may
/// be the latest state of a transaction.
bool readCoordinatorLog(const PartitionDir& partition, const RunContext& context,
                        const std::function<bool(const Record&)>& accept)
{
    BatchDecoder decoder;
    Offset end{-1};
    for (const Segment& segment : partition.segments) {
        const Result<FileContent> log = openFile(partition, segment.log.name);
        if (!log) {
            return false;
        }

        bool intact = true;
        const auto readRecord = [&](const Record& record) { return intact = accept(record); };
        const auto readBatch = [&](const WalkedBatch& batch) {
            return batch.crcValid() &&
                   decoder.decode(log.value().bytes(), batch.header, readRecord).state == DecodeOutcome::State::Whole &&
                   intact;
        };
        const Result<WalkSummary> walked = walkLog(log.value(), {}, context, [&](const WalkBlock& block) {
            return intact = block.damage.empty() && std::ranges::all_of(block.batches, readBatch);
        });
        if (!walked || !intact) {
            return false;
        }
        end = walked.value().nextOffset.value_or(segment.base);
    }
    // A log that ends below its high watermark has lost records.
    return end >= partition.highWatermark.value_or(Offset{0});
}

bool includesPartition(const PayloadValue& state, const PartitionDirName& partition)
{
    for (const PayloadValue& topic : state.at("TransactionPartitions").of) {
        const PayloadValue& numbers = topic.at("PartitionIds");
        for (std::size_t i = 0; topic.at("Topic").text() == partition.topic && i < numbers.count; ++i) {
            if (numbers.numberAt(i) == partition.partition) {
                return true;
            }
        }
    }
    return false;
}

/// `included`: the transaction has written to the partition that the history is about.
void addToHistory(TransactionHistory& history, const PayloadValue& state, TimestampMs time, bool included)
{
    const std::int64_t status = state.at("TransactionStatus").number;
    // A decision is pending between its Prepare and its Complete record. A repeated Prepare is the same decision.
    const bool pending = !history.decisions.empty() && !history.decisions.back().completed;
    history.ongoing = status == Ongoing && included;
    if ((status == PrepareCommit || status == PrepareAbort) && included && !pending) {
        history.decisions.push_back({status == PrepareAbort, state.at("ProducerEpoch").number, time});
    } else if ((status == CompleteCommit || status == CompleteAbort) && pending) {
        history.decisions.back().completed = time;
    }
}

} // namespace

std::map<std::int64_t, TransactionHistory>
transactionHistories(const std::vector<std::shared_ptr<const Directory>>& logDirs,
                     const std::set<std::int64_t>& producerIds, const PartitionDirName& partition,
                     const RunContext& context)
{
    std::map<std::int64_t, TransactionHistory> all;
    for (const auto& [number, coordinator] : coordinatorPartitions(logDirs)) {
        std::map<std::int64_t, TransactionHistory> histories;
        Offset next{0};
        bool fromTheFirst = true;
        std::size_t kept = 0;
        const auto accept = [&](const Record& record) {
            // Compaction has removed states at a gap, so the history starts again after it. It does so too if it grows
            // too long.
            if (record.offset != next || kept > kMaxDecisions) {
                histories.clear();
                fromTheFirst = false;
                kept = 0;
            }
            next = record.offset + 1;

            // Every version of the value has the producer ID first, and decoding the rest is slow.
            constexpr std::size_t kIdAt = sizeof(std::int16_t);
            if (record.value && record.value->size() >= kIdAt + sizeof(std::int64_t) &&
                !producerIds.contains(loadBe<std::int64_t>(record.value->data() + kIdAt))) {
                return true;
            }

            const InternalRecord decoded = readInternalRecord(InternalTopic::Transactions, record.key, record.value);
            if (!decoded.value) {
                // A tombstone adds nothing to a history. A value that cannot be decoded makes the partition unusable.
                return decoded.tombstone;
            }
            const PayloadValue& state = decoded.value->root;
            if (const std::int64_t producerId = state.at("ProducerId").number; producerIds.contains(producerId)) {
                TransactionHistory& history = histories[producerId];
                history.fromTheFirst = fromTheFirst;
                addToHistory(history, state, record.timestamp, includesPartition(state, partition));
                ++kept;
            }
            return true;
        };
        if (readCoordinatorLog(coordinator, context.withoutProgress(), accept)) {
            all.merge(histories);
        }
    }
    return all;
}

TransactionLog::TransactionLog(std::vector<std::shared_ptr<const Directory>> logDirs, const ClusterState* cluster,
                               const RunContext& context)
    : logDirs_(std::move(logDirs))
    , context_(context.withoutProgress())
{
    if (const ClusterTopic* const topic = cluster != nullptr ? cluster->topicNamed(kTransactionTopic) : nullptr) {
        for (const auto& [number, partition] : topic->partitions) {
            missingPartitions_.insert(number);
        }
        // A metadata log with corrupt or missing records may not list all partitions of the topic.
        partitionCountKnown_ = !missingPartitions_.empty() && !cluster->lacksRecords();
    }
}

TransactionFate TransactionLog::fateOf(const ProducerEntry& producer, const PartitionDirName& partition)
{
    read();
    const auto found = byProducer_.find(producer.producerId);
    if (found == byProducer_.end()) {
        // The producer is known to no coordinator only if all partitions of the topic were read.
        return partitionCountKnown_ && missingPartitions_.empty() ? TransactionFate::Untracked
                                                                  : TransactionFate::Unknown;
    }

    // A lower epoch than the partition has seen means that this replica of the coordinator's log is behind. A higher
    // one is normal: fencing and transaction version 2 bump it before the markers are sent.
    const Transaction& transaction = found->second;
    if (transaction.epoch < producer.producerEpoch || transaction.fate == TransactionFate::Unknown) {
        return TransactionFate::Unknown;
    }
    const auto topic = transaction.partitions.find(partition.topic);
    const bool included = topic != transaction.partitions.end() && topic->second.contains(partition.partition);
    return included ? transaction.fate : TransactionFate::Untracked;
}

std::optional<std::string> TransactionLog::transactionalIdOf(std::int64_t producerId)
{
    read();
    const auto found = byProducer_.find(producerId);
    return found != byProducer_.end() ? std::optional(found->second.id) : std::nullopt;
}

void TransactionLog::read()
{
    if (std::exchange(read_, true)) {
        return;
    }
    for (const auto& [number, partition] : coordinatorPartitions(logDirs_)) {
        if (readPartition(partition)) {
            missingPartitions_.erase(number);
        }
    }
}

bool TransactionLog::readPartition(const PartitionDir& partition)
{
    ById transactions;
    const std::size_t keptBefore = keptBytes_;
    if (!readCoordinatorLog(partition, context_, [&](const Record& record) { return apply(record, transactions); })) {
        keptBytes_ = keptBefore; // its transactions are dropped, so they must not use up the limit of other partitions
        return false;
    }
    for (auto& [id, transaction] : transactions) {
        const std::int64_t producerId = transaction.producerId;
        transaction.id = id;
        byProducer_[producerId] = std::move(transaction);
    }
    return true;
}

/// Replaces the state of the record's transactional ID. Returns false if the record is unreadable or exceeds the limit.
bool TransactionLog::apply(const Record& record, ById& transactions)
{
    const InternalRecord decoded = readInternalRecord(InternalTopic::Transactions, record.key, record.value);
    if (!decoded.key || (!decoded.value && !decoded.tombstone)) {
        return false;
    }

    const std::string id(decoded.key->root.at("TransactionalId").text());
    if (const auto previous = transactions.extract(id)) {
        keptBytes_ -= previous.mapped().recordBytes;
    }
    if (decoded.tombstone) {
        return true;
    }

    const std::size_t recordBytes = id.size() + record.value->size();
    if (keptBytes_ + recordBytes > kMaxTransactionBytes) {
        return false;
    }
    keptBytes_ += recordBytes;

    const PayloadValue& value = decoded.value->root;
    Transaction& transaction = transactions[id];
    transaction = {.producerId = value.at("ProducerId").number,
                   .epoch = value.at("ProducerEpoch").number,
                   .fate = fateByStatus(value),
                   .recordBytes = recordBytes};
    for (const PayloadValue& topic : value.at("TransactionPartitions").of) {
        std::set<std::int64_t>& partitions = transaction.partitions[std::string(topic.at("Topic").text())];
        const PayloadValue& numbers = topic.at("PartitionIds");
        for (std::size_t i = 0; i < numbers.count; ++i) {
            partitions.insert(numbers.numberAt(i));
        }
    }
    return true;
}

} // namespace core
