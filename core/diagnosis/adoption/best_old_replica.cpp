// The metadata that named the leader and the ISR is gone, so the best old replica is chosen by the batches alone:
//   1. Scan each replica (ReplicaScanner).
//   2. Rank them (AdoptionRank), and take the first.
//   3. Give it the highest log start offset among the replicas that end with the same batch.
//   4. Note whether it has a gap that another replica could fill. Adoption copies one replica as it is, so the user
//      must repair the old files first.

#include "core/diagnosis/adoption/best_old_replica.h"

#include <algorithm>
#include <limits>

#include "core/base/kafka_names.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// Bounds memory. The checks only ask whether there is an open transaction, and name one.
constexpr std::size_t kMostOpenTransactions = 10'000;
/// Bounds memory, since a compacted log can have a gap after every batch.
/// Later gaps are not seen: the replica seems to have their offsets, both when it is the best and when it is compared
/// with the best.
constexpr std::size_t kMostOffsetRuns = 100;

/// Reads all segments of one replica.
class ReplicaScanner {
public:
    struct Options {
        std::optional<TimestampMs> clusterCreated = {}; // see chooseBestOldReplica()
        std::optional<BatchHeader> batchToFind = {};
    };

    ReplicaScanner(PartitionDir files, const Options& options)
        : replica_{std::move(files)}
        , options_(options)
    {
    }

    void scan(const RunContext& context)
    {
        for (const Segment& segment : replica_.files.segments) {
            const Result<FileContent> log = openFile(replica_.files, segment.log.name);
            const auto readBlock = [&](const WalkBlock& block) {
                addBlock(block, segment, log.value());
                return true;
            };
            if (!log || !walkLog(log.value(), {}, context, readBlock)) {
                replica_.intact = false;
            }
        }
    }

    const ScannedReplica& replica() const { return replica_; }
    bool foundBatch() const { return foundBatch_; }

private:
    void addBlock(const WalkBlock& block, const Segment& segment, const FileContent& log)
    {
        for (const DamagedRange& range : block.damage) {
            const bool isTail = range.kind == DamageKind::TornTail || range.kind == DamageKind::ZeroTail;
            const bool wasNeverAcknowledged = isTail && segment.isActive();
            if (!wasNeverAcknowledged) {
                replica_.intact = false;
            }
        }

        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid()) {
                addBatch(batch.header, log);
            } else {
                replica_.intact = false;
            }
        }
    }

    void addBatch(const BatchHeader& batch, const FileContent& log)
    {
        replica_.lastBatch = batch;
        replica_.newestTimestamp = std::max(replica_.newestTimestamp, batch.maxTimestamp);
        ++replica_.batchCount;
        extendOffsetRuns(batch);
        trackTransaction(batch);

        const std::optional<BatchHeader>& toFind = options_.batchToFind;
        if (toFind && toFind->lastOffset == batch.lastOffset && toFind->crc == batch.crc) {
            foundBatch_ = true;
        }

        // Producers can set the timestamp, so an old batch can pass for a new one here. That only matters for files
        // that were copied in by hand. Once those are moved out, as their steps say, every batch counts.
        const bool isFromOldCluster = !options_.clusterCreated || batch.maxTimestamp < *options_.clusterCreated;
        if (isFromOldCluster) {
            replica_.highestProducerId = std::max(replica_.highestProducerId, highestProducerIdIn(batch, log));
            replica_.highestEpoch = std::max(replica_.highestEpoch, batch.partitionLeaderEpoch);
        }
    }

    void extendOffsetRuns(const BatchHeader& batch)
    {
        std::vector<OffsetSpan>& runs = replica_.offsetRuns;
        const bool startsRun = runs.empty() || (runs.back().to < batch.baseOffset && runs.size() < kMostOffsetRuns);
        if (startsRun) {
            runs.push_back({.from = batch.baseOffset});
        }

        // The CRC does not cover the base offset, so the last offset can be any number, and adding 1 could overflow.
        constexpr std::int64_t kHighestLastOffset = std::numeric_limits<std::int64_t>::max() - 1;
        runs.back().to = Offset{std::min(batch.lastOffset.value, kHighestLastOffset) + 1};
    }

    /// A transactional batch opens its producer's transaction, and a COMMIT or ABORT marker ends it.
    void trackTransaction(const BatchHeader& batch)
    {
        std::set<std::int64_t>& open = replica_.openTransactions;
        if (batch.isControl()) {
            open.erase(batch.producerId);
        } else if (batch.isTransactional() && open.size() < kMostOpenTransactions) {
            open.insert(batch.producerId);
        }
    }

    /// The coordinator writes __transaction_state itself, so there the producer IDs are in the records' values.
    std::int64_t highestProducerIdIn(const BatchHeader& batch, const FileContent& log)
    {
        if (!isTransactionState_) {
            return batch.producerId;
        }

        std::int64_t highest = -1;
        decoder_.decode(log.bytes(), batch, [&highest](const Record& record) {
            const InternalRecord decoded = readInternalRecord(InternalTopic::Transactions, record.key, record.value);
            if (decoded.value) {
                highest = std::max(highest, decoded.value->root.at("ProducerId").number);
            }
            return true;
        });
        return highest;
    }

    ScannedReplica replica_;
    const Options options_;
    const bool isTransactionState_ = replica_.files.name && replica_.files.name->topic == kTransactionTopic;
    BatchDecoder decoder_;
    bool foundBatch_ = false;
};

/// Returns the offset below which records were deleted on purpose. Retention moves the start of the first leader epoch
/// up to the new log start offset, whereas a lost segment does not.
Offset deletedBelow(const PartitionDir& files)
{
    const Offset checkpointed = files.logStartCheckpoint.value_or(Offset{0});
    const bool hasEpochs = files.leaderEpochs && !files.leaderEpochs->entries.empty();
    const Offset firstEpochStart = hasEpochs ? files.leaderEpochs->entries.front().startOffset : Offset{0};
    return std::max(checkpointed, firstEpochStart);
}

/// Whether `other` has offsets that `replica` lacks between its log start offset and its last batch.
bool lacksOffsetsOf(const ScannedReplica& replica, const ScannedReplica& other)
{
    // Each broker compacts its replica at its own time, so gaps in a compacted log prove nothing.
    // The old settings are lost, so the policy is guessed from the cleaner checkpoint and the topic's name.
    if (cleanupPolicyOf(replica.files, Settings{}).compacts) {
        return false;
    }

    Offset gapStart = deletedBelow(replica.files);
    for (const OffsetSpan& run : replica.offsetRuns) {
        const Offset gapEnd = run.from;
        const auto overlapsGap = [&](const OffsetSpan& otherRun) {
            return std::max(otherRun.from, gapStart) < std::min(otherRun.to, gapEnd);
        };
        if (std::ranges::any_of(other.offsetRuns, overlapsGap)) {
            return true;
        }
        gapStart = std::max(gapStart, run.to);
    }
    return false;
}

/// What makes one old replica better than another. The members are compared in this order, and greater is better.
struct AdoptionRank {
    bool isOfLatestTopic = false;
    std::int32_t highestEpoch = -1; // before the length, since a longer log of an older epoch may have diverged
    std::int64_t lastOffset = -1;
    bool intact = false; // after the length, since a shorter intact replica would silently drop the newest records
    std::uint64_t batchCount = 0; // of two logs with one end, the one with more batches has lost or deleted less

    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const AdoptionRank&, const AdoptionRank&) = default;
};

} // namespace

ScannedReplica chooseBestOldReplica(const std::vector<PartitionDir>& replicas,
                                    std::optional<TimestampMs> clusterCreated, const RunContext& context)
{
    std::vector<ScannedReplica> scanned;
    scanned.reserve(replicas.size());
    for (const PartitionDir& files : replicas) {
        ReplicaScanner scanner(files, {.clusterCreated = clusterCreated});
        scanner.scan(context);
        scanned.push_back(scanner.replica());
    }

    // If the topic was deleted and created again, the later topic counts. That is the one with the newest record.
    // Replicas without a topic ID count as one more topic.
    const ScannedReplica& newest = *std::ranges::max_element(scanned, {}, &ScannedReplica::newestTimestamp);
    const std::string latestTopicId = topicIdOf(newest.files);
    const auto isOfLatestTopic = [&](const ScannedReplica& each) { return topicIdOf(each.files) == latestTopicId; };

    ScannedReplica best = *std::ranges::max_element(scanned, {}, [&](const ScannedReplica& each) {
        return AdoptionRank{.isOfLatestTopic = isOfLatestTopic(each),
                            .highestEpoch = each.highestEpoch,
                            .lastOffset = each.lastBatch ? each.lastBatch->lastOffset.value : -1,
                            .intact = each.intact,
                            .batchCount = each.batchCount};
    });

    // A follower learns the log start offset late, and a copy of a log dir may lack the checkpoint.
    // Only a replica with the same last batch is surely the same log; the offset of another could delete the wrong
    // records. That batch is recognised by its CRC, which covers its records, timestamps and producer, though not its
    // base offset or leader epoch.
    for (const ScannedReplica& each : scanned) {
        const bool endsWithSameBatch = each.lastBatch && best.lastBatch && each.lastBatch->crc == best.lastBatch->crc;
        if (endsWithSameBatch) {
            best.files.logStartCheckpoint = std::max(best.files.logStartCheckpoint, each.files.logStartCheckpoint);
        }
    }

    // The longest replica can still have lost a segment that a shorter one has.
    // The user then gets the same advice as for corruption, which is to check the old files.
    const auto fillsGapOfBest = [&](const ScannedReplica& each) {
        return isOfLatestTopic(each) && lacksOffsetsOf(best, each);
    };
    best.hasFillableGap = best.intact && std::ranges::any_of(scanned, fillsGapOfBest);
    return best;
}

bool hasReceivedRecordsOf(const PartitionDir& replica, const ScannedReplica& best, const RunContext& context)
{
    // The new cluster may have appended records since, so the last old batch can be anywhere in the log. That batch
    // alone is not enough, because somebody may have copied only the last segment.
    ReplicaScanner scanner(replica, {.batchToFind = best.lastBatch});
    scanner.scan(context);
    return scanner.foundBatch() && !lacksOffsetsOf(scanner.replica(), best);
}

} // namespace core
