#include "core/health/check.h"

#include <algorithm>

#include "core/health/check_cache.h"
#include "core/health/dirs/dir_glance.h"
#include "core/health/frame/batch_places.h"
#include "core/health/frame/sequence.h"
#include "core/health/frame/walk_check.h"
#include "core/health/indexes/offset_index_glance.h"
#include "core/health/indexes/time_index_glance.h"
#include "core/health/log/gap_findings.h"
#include "core/health/log/leader_epoch_glance.h"
#include "core/health/log/log_glance.h"
#include "core/health/log/segment_set_glance.h"
#include "core/health/log/tiered_check.h"
#include "core/health/producers/snapshot_glance.h"
#include "core/health/producers/txn_index_glance.h"
#include "core/offsets/make_account.h"
#include "core/offsets/tally_segments.h"
#include "core/payload/transaction_log.h"
#include "core/start/walked_recovery.h"

namespace core {

namespace {

/// Feeds all checks that read the log from one walk.
class CheckWalk {
public:
    CheckWalk(CheckContext& context, WalkedRecoveries* recoveries, const RunContext& run)
        : context_(context)
        , recoveries_(recoveries)
    {
        checks_.push_back(makeReadingCheck(context));
        checks_.push_back(makeLogDamageCheck(context, run));
        checks_.push_back(makeLogHeaderCheck(context));
        checks_.push_back(makeOffsetIndexCheck(context));
        checks_.push_back(makeTimeIndexCheck(context));
        checks_.push_back(makeCheckpointCheck(context));
        checks_.push_back(makeModifiedTimeCheck(context));
        checks_.push_back(makeSwapCheck(context));
        if (knowsProducers(context)) {
            checks_.push_back(makeProducersCheck(context, run));
        }
        if (context.depth() == Depth::Decode) {
            checks_.push_back(makeRecordsCheck(context, run));
        }
        checks_.push_back(makeOffsetLedgerCheck(context, run));
        checks_.push_back(makeBatchShapeCheck(context));
        checks_.push_back(makeTimestampCheck(context));
        checks_.push_back(makeSegmentSetCheck(context));
        checks_.push_back(makeLeaderEpochCheck(context));
    }

    bool block(const Segment& segment, const WalkBlock& block)
    {
        start(segment);
        if (recovery_) {
            recovery_->take(block.batches);
        }
        std::span<const WalkedBatch> rest = block.batches;
        for (const DamagedRange& range : block.damage) {
            const auto after = std::ranges::partition_point(
                rest, [&](const WalkedBatch& batch) { return batch.header.pos < range.from; });
            take({rest.begin(), after});
            rest = {after, rest.end()};
            damage(range);
        }
        take(rest);
        sequence_.keep();
        return true;
    }

    bool end(const Segment& segment, const Result<WalkSummary>& summary)
    {
        if (!summary) {
            context_.keepError(summary.error());
            skip(segment);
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
        if (std::optional<WalkedRecovery> walked = recovery_ ? recovery_->finish() : std::nullopt;
            walked && !summary.value().fileChanged) {
            recoveries_->keep(segment.log, context_.settings(), std::move(*walked));
        }
        recovery_.reset();
        scanned_.bytes += summary.value().bytes;
        scanned_.batches += summary.value().batches;
        scanned_.records += summary.value().records;
        segment_ = nullptr;
        return true;
    }

    void skip(const Segment& segment)
    {
        for (const auto& check : checks_) {
            check->unreadable(segment);
        }
        segment_ = nullptr;
    }

    CheckScanned finish()
    {
        for (const auto& check : checks_) {
            check->endPartition();
        }
        return scanned_;
    }

private:
    static constexpr std::size_t kRun = 256; // batches that stay in the cache while all checks look at them
    static constexpr std::uint64_t kLeastFollowedBytes = std::uint64_t{64} << 10;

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
        followRecovery();
    }

    /// Reading a small segment again costs less than opening it once more.
    void followRecovery()
    {
        recovery_.reset();
        if (recoveries_ == nullptr || recoveries_->isFull() || segment_->log.size < kLeastFollowedBytes ||
            context_.recovers(*segment_) != Tri::Yes) {
            return;
        }
        if (Result<FileContent> log = openFile(context_.partition(), segment_->log.name)) {
            recovery_.emplace(std::move(log).value(), segment_->base, context_.settings());
        }
    }

    bool wasTruncated(const Segment& segment) const
    {
        const Result<FileContent> log = openFile(context_.partition(), segment.log.name);
        return !log || log.value().size() != segment.log.size;
    }

    void take(std::span<const WalkedBatch> batches)
    {
        while (!batches.empty()) {
            const std::size_t count = sequence_.holdsBatch() ? std::min(kRun, batches.size()) : 1;
            if (const std::optional<PlainRun> plain = sequence_.addPlain(batches.first(count))) {
                handOn(*plain);
            } else {
                std::ranges::for_each(batches.first(count), [this](const WalkedBatch& batch) { sequence_.add(batch); });
                handOn();
            }
            batches = batches.subspan(count);
        }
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
        if (run.empty()) {
            return;
        }
        context_.startRun();
        noteBatches(run);
        for (const auto& check : checks_) {
            check->run(run);
        }
        run.clear();
    }

    void handOn(const PlainRun& plain)
    {
        context_.startRun();
        if (plain.newest->header.maxTimestamp <= context_.latestPossibleTime()) {
            context_.sawRecordTimestamp(plain.newest->header.maxTimestamp);
        } else {
            noteBatches(plain.batches);
        }
        for (const auto& check : checks_) {
            check->plainRun(plain);
        }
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
    WalkedRecoveries* recoveries_;
    std::optional<RecoveryFollower> recovery_;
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

Result<CheckScanned> walkBatches(CheckContext& context, const CheckOptions& options, const RunContext& runContext)
{
    const PartitionDir& partition = context.partition();
    CheckWalk walk(context, options.recoveries.get(), runContext);
    const auto isRead = [&options](const Segment& segment) {
        return options.segments == nullptr || segment.isActive() || options.segments->contains(segment.base);
    };
    for (auto next = partition.segments.begin(); next != partition.segments.end();) {
        if (!isRead(*next)) {
            walk.skip(*next++);
            continue;
        }
        const auto end = std::find_if_not(next, partition.segments.end(), isRead);
        const Status walked = walkPartition(
            partition, {std::exchange(next, end), end}, runContext,
            [&](const Segment& segment, const WalkBlock& block) {
                return walk.block(segment, block) && !runContext.stopRequested();
            },
            [&](const Segment& segment, const Result<WalkSummary>& summary) { return walk.end(segment, summary); },
            context.depth() == Depth::Decode ? recordsPreview(runContext) : WalkPreview());
        if (!walked) {
            return walked.error();
        }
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
                                    const RunContext& runContext, const FindingSink& sink, Account* account)
{
    CheckOptions effective = options;
    effective.depth = std::min(options.depth, deepest(options.only));
    if (effective.transactionLog == nullptr) {
        effective.transactionLog =
            std::make_shared<TransactionLog>(std::vector{partition.directory}, options.cluster.get(), runContext);
    }
    CheckContext context(partition, effective, runContext.clock(), sink);
    if (effective.depth != Depth::Glance) {
        context.readUploads(runContext);
    }
    glanceAtFiles(context);
    if (runContext.stopRequested()) {
        return Error{Errc::Cancelled, "check stopped"};
    }
    CheckScanned scanned;
    if (effective.depth != Depth::Glance) {
        const auto read = [&] { return walkBatches(context, options, runContext); };
        const Result<CheckScanned> walked =
            options.cache != nullptr ? options.cache->walk(context, effective, read) : read();
        if (!walked) {
            return walked.error();
        }
        scanned = walked.value();
        checkTieredStorage(context, effective, runContext);
    } else {
        context.tally() = tallyOfNames(partition);
    }
    Account explained = accountOf(partition, context.tally(), context.gapCauses(), runContext);
    if (effective.depth != Depth::Glance) {
        reportGaps(context, explained);
    }
    if (scanned.wrappers > 0) { // their headers have no count, but the account knows their offsets
        scanned.records = std::max(scanned.records, static_cast<std::uint64_t>(explained.count(OffsetState::Readable)));
    }
    if (account != nullptr) {
        *account = std::move(explained);
    }
    if (context.firstError()) {
        return *context.firstError();
    }
    return scanned;
}

} // namespace core
