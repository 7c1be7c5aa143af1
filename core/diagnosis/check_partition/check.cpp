#include "core/diagnosis/check_partition/check.h"

#include <algorithm>

#include "core/broker/startup/expected_indexes.h"
#include "core/broker/startup/recovery_summary.h"
#include "core/diagnosis/check_partition/check_cache.h"
#include "core/diagnosis/check_support/batch_places.h"
#include "core/diagnosis/check_support/segment_findings.h"
#include "core/diagnosis/check_support/sequence.h"
#include "core/diagnosis/check_support/walk_check.h"
#include "core/diagnosis/dirs/dir_checks.h"
#include "core/diagnosis/dirs/dir_glance.h"
#include "core/diagnosis/indexes/index_checks.h"
#include "core/diagnosis/indexes/offset_index_glance.h"
#include "core/diagnosis/indexes/time_index_glance.h"
#include "core/diagnosis/log/gap_findings.h"
#include "core/diagnosis/log/leader_epoch_glance.h"
#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/log_glance.h"
#include "core/diagnosis/log/segment_set_glance.h"
#include "core/diagnosis/log/tiered_check.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/tally_segments.h"
#include "core/diagnosis/producers/producers_check.h"
#include "core/diagnosis/producers/snapshot_glance.h"
#include "core/diagnosis/producers/txn_index_glance.h"
#include "core/records/statistics/producer_table.h"
#include "core/records/traffic/walked_times.h"
#include "core/storage/internal_topics/transaction_log.h"
#include "core/storage/segment/segment_summaries.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

/// Feeds all checks that read the log from one walk.
class CheckWalk {
public:
    CheckWalk(CheckContext& context, const RunContext& run)
        : context_(context)
        , run_(run)
    {
        checks_.push_back(makeReadingCheck(context));
        checks_.push_back(makeLogDamageCheck(context, run));
        checks_.push_back(makeLogHeaderCheck(context, run));
        checks_.push_back(makeOffsetIndexCheck(context));
        checks_.push_back(makeTimeIndexCheck(context));
        checks_.push_back(makeCheckpointCheck(context));
        checks_.push_back(makeModifiedTimeCheck(context));
        checks_.push_back(makeSwapCheck(context));
        if (knowsProducers(context)) {
            checks_.push_back(makeProducersCheck(context, run));
        }
        if (context.decodesAny()) {
            checks_.push_back(makeRecordsCheck(context, run));
        }
        checks_.push_back(makeOffsetLedgerCheck(context, run));
        checks_.push_back(makeBatchShapeCheck(context));
        checks_.push_back(makeTimestampCheck(context));
        checks_.push_back(makeSegmentSetCheck(context));
        checks_.push_back(makeLeaderEpochCheck(context));
    }

    /// Whether the outline and the earlier findings together give what reading the segment would.
    bool canReplay(const Segment& segment, const FileContent& log, const SegmentOutline& outline)
    {
        // The reference time is the newest one that is not in the future, and that batch may be among the merged.
        const bool mayHideReferenceTime = outline.maxTimestamp() > context_.latestPossibleTime();
        return !mayHideReferenceTime && findings_.emplace(context_, segment, log, *run_.summaries).cover(checks_);
    }

    bool block(const Segment& segment, const WalkBlock& block)
    {
        start(segment, *block.log, block.outline);
        if (recovery_) {
            recovery_->take(block.batches);
        }
        if (expectedIndexes_) {
            expectedIndexes_->take(block);
        }
        if (producers_) {
            producers_->take(block);
        }
        if (times_) {
            times_->take(block);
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
        start(segment, {}, nullptr);
        sequence_.flush(true);
        handOn();
        if (summary.value().fileChanged && wasTruncated(segment)) { // what is gone was read as zeros
            const auto reading = makeReadingCheck(context_);
            reading->startSegment(*segment_);
            reading->endSegment(summary.value());
            return end(segment, makeError(Errc::Io, TR("%1 changed while it was being read"),
                                          {arg::path(joinPath(context_.partition().dir, segment.log.name))}));
        }
        endChecks(summary.value());
        keepSummary();
        scanned_.bytes += summary.value().bytes;
        scanned_.batches += summary.value().batches;
        scanned_.records += summary.value().records;
        leaveSegment();
        return true;
    }

    void skip(const Segment& segment)
    {
        for (const auto& check : checks_) {
            check->unreadable(segment);
        }
        leaveSegment();
    }

    CheckScanned finish()
    {
        for (const auto& check : checks_) {
            check->endPartition();
        }
        if (!context_.hasProblem()) {
            for (const std::uint64_t source : pinned_) {
                run_.summaries->setPinned(source, false);
            }
        }
        return scanned_;
    }

private:
    static constexpr std::size_t kRun = 256; // batches that stay in the cache while all checks look at them

    /// A segment without batches is heard of at its end only.
    void start(const Segment& segment, const FileContent& log, const SegmentOutline* outline)
    {
        if (segment_ != nullptr) {
            return;
        }
        segment_ = context_.partition().segment(segment.base);
        sequence_.start(*segment_, segment_->isActive() ? context_.knownLogEnds() : std::vector<Offset>{});
        log_ = log;
        isReplayed_ = outline != nullptr;
        context_.startSegment(log_, outline);
        if (!isReplayed_ && run_.summaries != nullptr && run_.summaries->wants(log_)) {
            findings_.emplace(context_, *segment_, log_, *run_.summaries);
            if (run_.summaries->wantsExpectedIndexes()) {
                expectedIndexes_.emplace(*segment_, context_.settings());
            }
            if (run_.summaries->wantsPartsForWindow()) {
                producers_.emplace();
                times_.emplace(*segment_);
            }
            // In a log dir, damage that shows only later can make a repair or the startup recover any segment.
            if (context_.partition().root->known || isRecoveryLikely()) {
                recovery_.emplace(log_, context_.partition(), *segment_, context_.settings(), run_);
            }
        }

        running_.clear();
        for (const auto& check : checks_) {
            if (!isReplayed_ || !check->needsEveryBatch(*segment_)) {
                running_.push_back(check.get());
                check->startSegment(*segment_);
            }
        }
    }

    /// A repair can force log recovery from the damaged segment on, and of every active segment of the log dir.
    bool isRecoveryLikely() const
    {
        return context_.recovers(*segment_) == Tri::Yes || context_.hasProblem() ||
               (segment_->isActive() && context_.partition().root->known);
    }

    void endChecks(const WalkSummary& summary)
    {
        for (const auto& check : checks_) {
            if (!findings_ || !check->needsEveryBatch(*segment_)) {
                check->endSegment(summary);
            } else if (isReplayed_) {
                findings_->replay(*check);
            } else {
                findings_->record(*check, summary);
            }
        }
    }

    void keepSummary()
    {
        // After a stop, the records were no longer decoded.
        if (!findings_ || run_.stopRequested()) {
            return;
        }
        findings_->keepRecorded();
        if (expectedIndexes_) {
            expectedIndexes_->finishInto(*run_.summaries, log_);
        }
        if (producers_) {
            producers_->finishInto(*run_.summaries, log_);
        }
        if (times_) {
            times_->finish(log_, run_.summaries.get());
        }
        if (recovery_) {
            recovery_->finish(isRecoveryLikely() ? RecoverySummary::Need::Likely : RecoverySummary::Need::Unlikely);
        }
        run_.summaries->setPinned(log_.source(), true);
        pinned_.push_back(log_.source());
    }

    void leaveSegment()
    {
        segment_ = nullptr;
        log_ = {};
        findings_.reset();
        recovery_.reset();
        expectedIndexes_.reset();
        producers_.reset();
        times_.reset();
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
        for (WalkCheck* const check : running_) {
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
        for (WalkCheck* const check : running_) {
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
        for (WalkCheck* const check : running_) {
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
    const RunContext& run_;
    OffsetSequence sequence_;
    std::vector<std::unique_ptr<WalkCheck>> checks_;
    CheckScanned scanned_;
    std::vector<std::uint64_t> pinned_; // the sources of the segments that have a summary

    // Of the current segment:
    const Segment* segment_ = nullptr;
    FileContent log_;
    bool isReplayed_ = false;
    std::vector<WalkCheck*> running_; // all but those whose earlier findings stand in for them
    std::optional<SegmentFindings> findings_;
    std::optional<RecoveryFollower> recovery_;
    std::optional<ExpectedIndexesBuilder> expectedIndexes_;
    std::optional<SegmentProducersBuilder> producers_;
    std::optional<WalkedTimesBuilder> times_;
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

/// A check that skips segments has no single place up to which it has read.
void tellReach(const PartitionDir& partition, const CheckOptions& options, const std::optional<UnreadPlace>& next)
{
    if (options.reached && options.segments == nullptr) {
        options.reached(partition.dir, next);
    }
}

Result<CheckScanned> walkBatches(CheckContext& context, const CheckOptions& options, const RunContext& runContext)
{
    const PartitionDir& partition = context.partition();
    CheckWalk walk(context, runContext);
    const auto isRead = [&options](const Segment& segment) {
        return options.segments == nullptr || (segment.isActive() && options.alwaysReadsActiveSegment) ||
               options.segments->contains(segment.base);
    };
    for (auto next = partition.segments.begin(); next != partition.segments.end();) {
        if (!isRead(*next)) {
            walk.skip(*next++);
            continue;
        }

        // One walk takes all following segments that are read equally deep.
        const bool decodes = context.decodes(*next);
        const auto end = std::find_if_not(next, partition.segments.end(), [&](const Segment& segment) {
            return isRead(segment) && context.decodes(segment) == decodes;
        });
        const OutlineUse use{.suffices = std::bind_front(&CheckWalk::canReplay, &walk),
                             .preview = decodes ? recordsPreview(runContext) : WalkPreview()};
        const Status walked = walkPartitionOnce(
            partition, {std::exchange(next, end), end}, runContext,
            [&](const Segment& segment, const WalkBlock& block) {
                if (!block.batches.empty() && block.batches.back().crcValid()) {
                    const BatchHeader& last = block.batches.back().header;
                    tellReach(partition, options, UnreadPlace{segment.base, last.end(), last.nextOffset()});
                }
                return walk.block(segment, block) && !runContext.stopRequested();
            },
            [&](const Segment& segment, const Result<WalkSummary>& summary) { return walk.end(segment, summary); },
            use);
        RETURN_IF_ERROR(walked);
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
        ASSIGN_OR_RETURN(scanned, options.cache != nullptr ? options.cache->walk(context, effective, read) : read());
        tellReach(partition, options, std::nullopt);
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
