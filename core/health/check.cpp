#include "core/health/check.h"

#include <algorithm>

#include "core/health/check_cache.h"
#include "core/health/dirs/dir_glance.h"
#include "core/health/frame/batch_places.h"
#include "core/health/frame/sequence.h"
#include "core/health/frame/walk_check.h"
#include "core/health/indexes/offset_index_glance.h"
#include "core/health/indexes/time_index_glance.h"
#include "core/health/log/leader_epoch_glance.h"
#include "core/health/log/log_glance.h"
#include "core/health/log/segment_set_glance.h"
#include "core/health/log/tiered_check.h"
#include "core/health/producers/snapshot_glance.h"
#include "core/health/producers/txn_index_glance.h"
#include "core/payload/transaction_log.h"

namespace core {

namespace {

std::optional<PlainRun> asPlainRun(std::span<const SequencedBatch> batches)
{
    constexpr int kPlainAttributes = 0x3f;
    if (batches.size() < 8) {
        return std::nullopt;
    }
    PlainRun plain{batches, batches.front().batch, batches.front().batch};
    const std::int32_t epoch = plain.first().header.partitionLeaderEpoch;
    Offset next = plain.first().header.baseOffset;
    TimestampMs oldest = plain.first().header.maxTimestamp;
    TimestampMs newest = oldest;
    std::int64_t producers = -1; // stays negative if all are
    BatchHeader flags;
    for (const auto& [batch, inSequence] : batches) { // in sequence implies a valid checksum
        const BatchHeader& header = batch->header;
        if (!inSequence || header.magic != 2 || header.baseOffset != next || header.partitionLeaderEpoch != epoch ||
            header.count != std::int64_t{header.lastOffsetDelta} + 1) {
            return std::nullopt;
        }
        next = header.nextOffset();
        producers &= header.producerId;
        flags.attributes |= header.attributes;
        if (header.maxTimestamp > newest) {
            newest = header.maxTimestamp;
            plain.newest = batch;
        } else if (header.maxTimestamp < oldest) {
            oldest = header.maxTimestamp;
            plain.oldest = batch;
        }
    }
    plain.anyProducer = producers >= 0 || flags.isTransactional() || flags.isControl();
    return oldest.value >= 0 && (flags.attributes & ~kPlainAttributes) == 0 ? std::optional(plain) : std::nullopt;
}

/// Feeds all checks that read the log from one walk.
class CheckWalk {
public:
    CheckWalk(CheckContext& context, const RunContext& run, bool recordsOnly)
        : context_(context)
    {
        if (recordsOnly) {
            checks_.push_back(makeRecordsCheck(context, run));
            return;
        }
        checks_.push_back(makeReadingCheck(context));
        checks_.push_back(makeLogDamageCheck(context));
        checks_.push_back(makeLogHeaderCheck(context));
        checks_.push_back(makeOffsetIndexCheck(context));
        checks_.push_back(makeTimeIndexCheck(context));
        checks_.push_back(makeCheckpointCheck(context));
        checks_.push_back(makeModifiedTimeCheck(context));
        checks_.push_back(makeSwapCheck(context));
        if (knowsProducers(context)) {
            checks_.push_back(makeProducersCheck(context));
        }
        if (context.depth() == Depth::Decode) {
            checks_.push_back(makeRecordsCheck(context, run));
        }
        checks_.push_back(makeOffsetLedgerCheck(context));
        checks_.push_back(makeBatchShapeCheck(context));
        checks_.push_back(makeTimestampCheck(context));
        checks_.push_back(makeSegmentSetCheck(context));
        checks_.push_back(makeLeaderEpochCheck(context));
    }

    bool block(const Segment& segment, const WalkBlock& block)
    {
        start(segment);
        auto range = block.damage.begin();
        for (const WalkedBatch& batch : block.batches) {
            for (; range != block.damage.end() && range->from < batch.header.pos; ++range) {
                damage(*range);
            }
            sequence_.add(batch);
            if (sequence_.judged().size() >= kRun) {
                handOn();
            }
        }
        for (; range != block.damage.end(); ++range) {
            damage(*range);
        }
        handOn();
        sequence_.keep();
        return true;
    }

    bool end(const Segment& segment, const Result<WalkSummary>& summary)
    {
        if (!summary) {
            context_.keepError(summary.error());
            for (const auto& check : checks_) {
                check->unreadable(segment);
            }
            segment_ = nullptr;
            return true;
        }
        start(segment);
        sequence_.flush(true);
        handOn();
        if (summary.value().fileChanged && wasTruncated(segment)) { // what is gone was read as zeros
            const auto reading = makeReadingCheck(context_);
            reading->startSegment(*segment_);
            reading->endSegment(summary.value());
            return end(segment, makeError(Errc::Io, CORE_TEXT("core", "%1 changed while it was being read"),
                                          {arg::path(joinPath(context_.partition().dir, segment.log.name))}));
        }
        for (const auto& check : checks_) {
            check->endSegment(summary.value());
        }
        scanned_.bytes += summary.value().bytes;
        scanned_.batches += summary.value().batches;
        scanned_.records += summary.value().records;
        segment_ = nullptr;
        return true;
    }

    CheckScanned finish()
    {
        for (const auto& check : checks_) {
            check->endPartition();
        }
        return scanned_;
    }

private:
    static constexpr std::size_t kRun = 128; // batches that stay in the cache while all checks look at them

    void start(const Segment& segment) // a segment without batches is heard of at its end only
    {
        if (segment_ != nullptr) {
            return;
        }
        segment_ = context_.partition().segment(segment.base);
        sequence_.start(*segment_, segment_->isActive() ? context_.knownLogEnds() : std::vector<Offset>{});
        context_.startSegment();
        for (const auto& check : checks_) {
            check->startSegment(*segment_);
        }
    }

    bool wasTruncated(const Segment& segment) const
    {
        const Result<FileContent> log = openFile(context_.partition(), segment.log.name);
        return !log || log.value().size() != segment.log.size;
    }

    void damage(const DamagedRange& range)
    {
        sequence_.flush(false);
        handOn();
        for (const auto& check : checks_) {
            check->damage(range);
        }
    }

    void handOn()
    {
        std::vector<SequencedBatch>& run = sequence_.judged();
        context_.startRun();
        const std::optional<PlainRun> plain = asPlainRun(run);
        if (plain && plain->newest->header.maxTimestamp <= context_.latestPossibleTime()) {
            context_.sawRecordTimestamp(plain->newest->header.maxTimestamp);
        } else {
            noteBatches(run);
        }
        for (const auto& check : checks_) {
            plain ? check->plainRun(*plain) : check->run(run);
        }
        run.clear();
    }

    void noteBatches(std::span<const SequencedBatch> run)
    {
        for (const SequencedBatch& each : run) {
            const BatchHeader& header = each.batch->header;
            if (each.batch->crcValid()) {
                context_.sawRecordTimestamp(header.maxTimestamp);
                scanned_.wrappers += std::uint64_t{isWrapper(header)};
                const bool thinned = !header.isLegacy() && header.count >= 0 && header.lastOffsetDelta >= header.count;
                if (thinned || header.hasDeleteHorizon()) {
                    context_.sawCompaction();
                }
            }
        }
    }

    CheckContext& context_;
    OffsetSequence sequence_;
    std::vector<std::unique_ptr<WalkCheck>> checks_;
    const Segment* segment_ = nullptr;
    CheckScanned scanned_;
};

void glanceAtFiles(CheckContext& context)
{
    glanceLogs(context);
    glanceOffsetIndexes(context);
    glanceTimeIndexes(context);
    glancePartitionMetadata(context);
    glanceDirState(context);
    glanceLeftovers(context);
    glanceAccess(context);
    glanceCheckpoints(context);
    glanceTxnIndexes(context);
    glanceSnapshots(context);
    glanceSegmentSet(context);
    glanceLeaderEpochs(context);
}

Result<CheckScanned> walkBatches(CheckContext& context, bool recordsOnly, const RunContext& runContext)
{
    const PartitionDir& partition = context.partition();
    CheckWalk walk(context, runContext, recordsOnly);
    const Status walked = walkPartition(
        partition, partition.segments, runContext,
        [&](const Segment& segment, const WalkBlock& block) {
            return walk.block(segment, block) && !runContext.stopRequested();
        },
        [&](const Segment& segment, const Result<WalkSummary>& summary) { return walk.end(segment, summary); },
        context.depth() == Depth::Decode ? recordsPreview(runContext) : WalkPreview());
    if (!walked) {
        return walked.error();
    }
    if (runContext.stopRequested()) {
        return Error{Errc::Cancelled, "check stopped"};
    }
    return walk.finish();
}

/// How deep the wanted checks have to read.
Depth deepest(const std::set<std::string>& only)
{
    Depth depth = only.empty() ? Depth::Decode : Depth::Glance;
    for (const std::string& id : only) {
        if (const CheckInfo* info = findCheck(id)) {
            depth = std::max(depth, info->depth);
        }
    }
    return depth;
}

} // namespace

Result<CheckScanned> checkPartition(const PartitionDir& partition, const CheckOptions& options,
                                    const RunContext& runContext, const FindingSink& sink)
{
    CheckOptions effective = options;
    effective.depth = std::min(options.depth, deepest(options.only));
    if (effective.transactionLog == nullptr) {
        effective.transactionLog =
            std::make_shared<TransactionLog>(std::vector{partition.directory}, options.cluster.get(), runContext);
    }
    CheckContext context(partition, effective, runContext.clock(), sink);
    const bool recordsOnly = effective.depth == Depth::Decode && options.recordsOnly;
    if (!recordsOnly) {
        glanceAtFiles(context);
    }
    if (runContext.stopRequested()) {
        return Error{Errc::Cancelled, "check stopped"};
    }
    CheckScanned scanned;
    if (effective.depth != Depth::Glance) {
        const auto read = [&] { return walkBatches(context, recordsOnly, runContext); };
        const Result<CheckScanned> walked =
            options.cache != nullptr ? options.cache->walk(context, effective, read) : read();
        if (!walked) {
            return walked.error();
        }
        scanned = walked.value();
        if (!recordsOnly) {
            checkTieredStorage(context, effective, runContext);
        }
    }
    if (context.firstError()) {
        return *context.firstError();
    }
    return scanned;
}

} // namespace core
