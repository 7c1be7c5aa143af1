#include "core/health/replicas/replica_survey.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/format/valid_batch.h"
#include "core/health/frame/sequence.h"
#include "core/health/log/bit_flip.h"
#include "core/health/log/offset_jump.h"
#include "core/health/producers/cut_transactions.h"
#include "core/io/pages_behind.h"
#include "core/offsets/compacted_gaps.h"
#include "core/offsets/log_beginning.h"
#include "core/payload/cluster_settings.h"
#include "core/segment/batch_finder.h"
#include "core/segment/cleanup_policy.h"
#include "core/segment/decode.h"
#include "core/segment/file_roles.h"
#include "core/segment/misdirected.h"
#include "core/segment/setting_value.h"

namespace core {

namespace {

/// Bounds the memory for one replica. Real damage and leader changes make a few runs per segment.
constexpr std::size_t kMostRuns = 200'000;

Offset formerEndOf(const PartitionDir& partition, const ReplicaState& state)
{
    return std::max({endOfCutLog(partition, state.end).value_or(state.end), checkpointedEnd(partition),
                     state.epochs.empty() ? Offset{} : state.epochs.back().startOffset});
}

std::optional<Offset> claimedStartOf(const PartitionDir& partition, Tristate tiered)
{
    if (!partition.root->known || partition.dir == kClusterMetadataDir) {
        return std::nullopt;
    }
    return beginningOf(partition, {.brokerStop = BrokerStop::StillRunning, .tiered = tiered}).claimedStart;
}

/// The corrupt batch at `pos`, as it will be if its length, its magic byte or one bit is all that is wrong. The next
/// intact one begins at `end`.
std::optional<BatchHeader> correctableBatchAt(Bytes log, std::uint64_t pos, std::uint64_t end)
{
    const Bytes corrupt = log.subspan(pos, std::min<std::uint64_t>(end, log.size()) - pos);
    if (corrupt.size() < kMinBatchBytesV2) {
        return std::nullopt;
    }
    BatchHeader header;
    readV2Fields(corrupt.data(), header);
    header.pos = {static_cast<std::int64_t>(pos)};
    header.magic = 2;
    header.size = kLogOverhead + static_cast<std::uint32_t>(load(corrupt.data(), v2::kBatchLength));
    if (computeBatchCrc(corrupt, 2) == header.crc) {
        const bool oneIsRight = header.size == corrupt.size() || load(corrupt.data(), v2::kMagic) == 2;
        header.size = corrupt.size();
        return oneIsRight ? std::optional(header) : std::nullopt;
    }
    const bool fits = header.size >= kMinBatchBytesV2 && header.size <= corrupt.size();
    const std::optional<BitFlip> flip =
        fits ? findBitFlip({header, computeBatchCrc(corrupt.first(header.size), 2)}) : std::nullopt;
    if (flip && flip->byte - pos - v2::kLastOffsetDelta.at < sizeof(std::int32_t)) {
        header.lastOffset = header.baseOffset + (std::int64_t{header.count} - 1);
    }
    return flip ? std::optional(header) : std::nullopt;
}

class ReplicaSurveyor {
public:
    ReplicaSurveyor(ReplicaFiles& replica, const SurveyOptions& options, const RunContext& context,
                    const EarlierSurvey* earlier = nullptr)
        : replica_(replica)
        , earlier_(earlier)
        , files_(replica.files)
        , runs_(replica.runs)
        , options_(options)
        , context_(context)
        , state_(glanceReplica(replica.files))
    {
        state_.facts = factsOfReplica(files_, options.facts);
        runs_.clear();
        replica_.digest = 0;
        replica_.blocks.clear();
        replica_.gaplessFrom = {};
    }

    std::optional<ReplicaState> run() &&
    {
        if (std::ranges::count(files_.files, FileState::Swap, [](const NamedFile& file) { return file.name.state; }) ||
            !walk()) {
            return std::nullopt;
        }
        std::erase_if(found_, [this](const SegmentSpan& each) { return isForeign(each.segment, each.pos); });
        if (!found_.empty()) { // they have already taken part in the sequence of offsets
            replica_.foreign.insert(replica_.foreign.end(), found_.begin(), found_.end());
            std::ranges::sort(replica_.foreign);
            return ReplicaSurveyor(replica_, options_, context_).run();
        }
        std::ranges::sort(misplaced_);
        settleEpochs();
        findHoles();
        state_.transactional = state_.transactional || !openBeforeFirstSegment(files_).empty();
        state_.formerEnd = formerEndOf(files_, state_);
        state_.indexAhead = isIndexAhead(files_, state_.end);
        return std::move(state_);
    }

private:
    /// A place in the log: segment and position.
    using Place = std::pair<Offset, std::uint64_t>;

    /// The earlier runs of a segment that has not changed, if they fill it. Otherwise empty.
    std::span<const BatchRun> knownRuns(const Segment& segment) const
    {
        if (earlier_ == nullptr || earlier_->changed.contains(segment.base)) {
            return {};
        }
        const std::vector<BatchRun>& all = earlier_->files.runs;
        const std::span runs(std::ranges::lower_bound(all, segment.base, {}, &BatchRun::segment),
                             std::ranges::upper_bound(all, segment.base, {}, &BatchRun::segment));
        std::uint64_t bytes = 0;
        for (const BatchRun& run : runs) {
            bytes += run.bytes;
        }
        return bytes == segment.log.size ? runs : std::span<const BatchRun>();
    }

    void takeKnown(const Segment& segment, std::span<const BatchRun> runs)
    {
        runs_.insert(runs_.end(), runs.begin(), runs.end());
        const std::vector<BlockDigest>& blocks = earlier_->files.blocks;
        for (auto block = std::ranges::lower_bound(blocks, segment.base, {}, &BlockDigest::segment);
             block != blocks.end() && block->segment == segment.base; ++block) {
            addDigest(*block);
        }
        state_.transactional = state_.transactional || earlier_->state.transactional;
        expected_ = runs.back().offsets.to;
        afterValid_ = {segment.base, segment.log.size};
    }

    bool walk()
    {
        for (auto next = files_.segments.begin(); next != files_.segments.end();) {
            const std::span<const BatchRun> known = knownRuns(*next);
            if (!known.empty() && (runs_.empty() || known.front().offsets.from >= runs_.back().offsets.to)) {
                takeKnown(*next++, known);
                continue;
            }
            const auto end = std::find_if(next + 1, files_.segments.end(),
                                          [this](const Segment& each) { return !knownRuns(each).empty(); });
            if (!read({std::exchange(next, end), end})) {
                return false;
            }
        }
        return true;
    }

    bool read(std::span<const Segment> segments)
    {
        bool whole = true;
        const Segment* current = nullptr;
        const Status walked = walkPartition(
            files_, segments, context_,
            [&](const Segment& segment, const WalkBlock& block) {
                if (std::exchange(current, &segment) != &segment) {
                    sequence_.start(segment, ends_);
                }
                misdirected_.take(block);
                for (const WalkedBatch& batch : block.batches) {
                    if (!isStray(segment, batch)) {
                        sequence_.add(batch);
                    }
                }
                takeJudged(segment);
                sequence_.keep();
                return whole = runs_.size() + misplaced_.size() < kMostRuns;
            },
            [&](const Segment& segment, const Result<WalkSummary>& summary) {
                sequence_.flush(true);
                takeJudged(segment);
                for (const MisdirectedBatches& each : misdirected_.endSegment(segment)) {
                    found_.push_back({segment.base, each.pos, each.end});
                }
                return whole = whole && summary && !summary.value().fileChanged;
            });
        return walked && whole;
    }

    /// The checkpoints lag, except after a clean shutdown. But no later batch has an epoch that had already ended.
    std::optional<Offset> provenEnd(const BatchHeader& header) const
    {
        const bool closed = files_.root->cleanMarker && files_.recoveryPoint;
        const bool outdated = header.baseOffset >= checkpointedEnd_ && header.partitionLeaderEpoch >= 0 &&
                              state_.epochAt(header.baseOffset) > header.partitionLeaderEpoch;
        return closed || outdated ? std::optional(checkpointedEnd_) : std::nullopt;
    }

    bool isForeign(Offset segment, std::uint64_t pos) const
    {
        const auto next = std::ranges::upper_bound(replica_.foreign, SegmentSpan{segment, pos, UINT64_MAX});
        return next != replica_.foreign.begin() && std::prev(next)->segment == segment && pos < std::prev(next)->end;
    }

    bool endsLogWithWrongBit(const Segment& segment, const BatchHeader& header, Offset expected) const
    {
        if (!segment.isActive() || header.baseOffset == expected) {
            return false;
        }
        const bool followsValid = header.pos.value == 0 || afterValid_ == Place(segment.base, header.pos.value);
        if (!followsValid || !jumpsByOneBit(header, expected, files_, ends_, isCompacted())) {
            return false;
        }
        const Result<FileContent> log = openFile(files_, segment.log.name);
        return log && !wholeEntryAt(log.value().bytes(), header.end()); // only a torn write may follow
    }

    /// Batches that must not take part in the sequence of offsets, because they would displace the log's own.
    bool isStray(const Segment& segment, const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        if (isForeign(segment.base, pos)) {
            return true;
        }
        if (!batch.crcValid()) {
            return false;
        }
        const std::optional<Offset> end = segment.nextBase ? segment.nextBase : provenEnd(header);
        const Offset expected = std::max(expected_, segment.base);
        const bool leapsOverEnd = end && header.baseOffset >= *end && header.baseOffset != expected;
        if (!header.isLegacy() && (leapsOverEnd || endsLogWithWrongBit(segment, header, expected))) {
            misplaced_.emplace_back(segment.base, pos);
            return true;
        }
        expected_ = header.nextOffset();
        afterValid_ = {segment.base, header.end()};
        return false;
    }

    void takeJudged(const Segment& segment)
    {
        for (const SequencedBatch& each : sequence_.judged()) {
            const BatchHeader& header = each.batch->header;
            const bool follows = runs_.empty() || header.baseOffset >= runs_.back().offsets.to;
            if (each.inSequence && follows && header.magic <= 2) {
                add(segment, header);
            } else if (each.batch->crcValid()) {
                misplaced_.emplace_back(segment.base, header.pos.value);
            }
        }
        sequence_.judged().clear();
    }

    void add(const Segment& segment, const BatchHeader& header)
    {
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        state_.transactional = state_.transactional || header.isTransactional();
        const Offset before = runs_.empty() ? segment.base : runs_.back().offsets.to;
        const bool adjacent =
            !runs_.empty() && runs_.back().segment == segment.base && runs_.back().pos + runs_.back().bytes == pos;
        Offset from = header.baseOffset;
        if (header.isLegacy() && header.count < 0) { // only its records tell the first offset of a compressed message
            const Result<FileContent> log = adjacent ? Error{} : openFile(files_, segment.log.name);
            const auto all = [](const Record&) { return true; };
            from = std::clamp(log ? BatchDecoder().decode(log.value().bytes(), header, all).baseOffset : before,
                              std::min(before, header.lastOffset), header.lastOffset);
        }
        const bool thinned = !header.isLegacy() && header.count != std::int64_t{header.lastOffsetDelta} + 1;
        const bool followsCleanedGap = adjacent && from != before && isCompacted();
        if (thinned || followsCleanedGap) {
            replica_.gaplessFrom = thinned ? header.nextOffset() : from;
            // The cleaner checkpoints only at the end of a pass.
            state_.facts.advanceOwnCleanerPoint(segment.nextBase.value_or(header.nextOffset()));
        }
        if (from >= options_.digested.from && header.nextOffset() <= options_.digested.to) {
            const auto content =
                header.isScrubbed() ? static_cast<std::uint32_t>(header.maxTimestamp.value) : header.crc;
            addDigest({segment.base, header.lastOffset.value / BlockDigest::kOffsets,
                       hashOf(static_cast<std::uint64_t>(header.lastOffset.value), content)});
        }
        const bool goesOn = from == before || isCompacted();
        if (adjacent && goesOn && runs_.back().epoch == header.partitionLeaderEpoch) {
            runs_.back().bytes += header.size;
            runs_.back().offsets.to = header.nextOffset();
            runs_.back().single = false;
            return;
        }
        runs_.push_back({segment.base, pos, header.size, {from, header.nextOffset()}, header.partitionLeaderEpoch});
    }

    void addDigest(const BlockDigest& part)
    {
        std::vector<BlockDigest>& blocks = replica_.blocks;
        replica_.digest += part.digest;
        if (!blocks.empty() && blocks.back().segment == part.segment && blocks.back().block == part.block) {
            blocks.back().digest += part.digest;
        } else if (blocks.size() < kMostRuns) {
            blocks.push_back(part);
        }
    }

    bool isCompacted() const { return state_.facts.compacted || state_.facts.wasCleaned(); }

    /// With the leader epoch checkpoint.
    bool disagrees(const BatchRun& run) const
    {
        const auto differsAt = [&](Offset offset) { return state_.epochAt(offset).value_or(run.epoch) != run.epoch; };
        return run.epoch >= 0 && (differsAt(run.offsets.from) || differsAt(run.offsets.to + -1));
    }

    /// A neighbour that agrees with the checkpoint has an epoch that cannot stand on that side of it.
    bool breaksOrder(const BatchRun& run) const
    {
        const auto isLower = [&](const BatchRun& next) {
            return next.epoch >= 0 && next.epoch < run.epoch && !disagrees(next);
        };
        const auto isHigher = [&](const BatchRun& previous) {
            return previous.epoch > run.epoch && !disagrees(previous) && previous.offsets.to != run.offsets.from;
        };
        if (&run != &runs_.back() && isLower(*(&run + 1))) {
            return true;
        }
        return &run != runs_.data() && isHigher(*(&run - 1));
    }

    bool isOutlier(const BatchRun& run) const
    {
        if (state_.running) {
            return false;
        }
        if (!run.single) {
            return disagrees(run) && breaksOrder(run);
        }
        const bool losesEpoch = run.epoch < 0 && &run != runs_.data() && (&run - 1)->epoch >= 0;
        return disagrees(run) || losesEpoch;
    }

    /// No checksum covers the epoch of a batch or the checkpoint. If the two agree except for single batches, or
    /// for batches that break the order of epochs, those do not belong. Otherwise the checkpoint is, and the batches
    /// alone tell the history.
    void settleEpochs()
    {
        if (!state_.epochs.empty() &&
            std::ranges::all_of(runs_, [&](const BatchRun& run) { return !disagrees(run) || isOutlier(run); })) {
            std::vector<BatchRun> kept;
            for (const BatchRun& run : runs_) {
                if (isOutlier(run)) {
                    misplaced_.emplace_back(run.segment, run.pos);
                } else {
                    kept.push_back(run);
                }
            }
            runs_ = std::move(kept);
            std::ranges::sort(misplaced_);
            return;
        }
        state_.epochs.clear();
        for (const BatchRun& run : runs_) {
            if (run.epoch > (state_.epochs.empty() ? -1 : state_.epochs.back().epoch)) {
                state_.epochs.push_back({run.epoch, run.offsets.from});
            }
        }
    }

    /// Whether the next start truncates the whole log at corrupt bytes in this segment.
    bool recoveryCutsLogIn(const Segment& segment) const
    {
        if (!files_.root->known || state_.running) {
            return false;
        }
        if (!segment.index) { // it is recovered first, and on its own: the later ones stay
            return segment.isActive();
        }
        return !files_.root->cleanMarker &&
               segment.nextBase.value_or(Offset{INT64_MAX}) > files_.recoveryPoint.value_or(Offset{});
    }

    /// What stands between two places. Sets where log recovery stops, if it reads those bytes.
    SurveyedHole holeBetween(const Place& from, const Place& to, OffsetSpan offsets)
    {
        SurveyedHole hole{offsets};
        const auto next = std::ranges::lower_bound(misplaced_, from);
        hole.bytes.hasMisplacedBatches = next != misplaced_.end() && *next < to;
        const auto foreign = std::ranges::lower_bound(replica_.foreign, SegmentSpan{from.first, from.second});
        hole.bytes.hasForeignBatches = foreign != replica_.foreign.end() && Place(foreign->segment, foreign->pos) < to;
        for (auto segment = std::ranges::lower_bound(files_.segments, from.first, {}, &Segment::base);
             segment != files_.segments.end() && segment->base <= to.first; ++segment) {
            const std::uint64_t bytes = (segment->base == to.first ? to.second : segment->log.size) -
                                        (segment->base == from.first ? from.second : 0);
            if (bytes > 0 && !state_.recoveryCut && recoveryCutsLogIn(*segment)) {
                state_.recoveryCut = std::max(offsets.from, segment->base);
            }
            hole.bytes.size += bytes;
        }
        return hole;
    }

    /// Compaction leaves gaps, but keeps the first base offset.
    bool isGapMissing(OffsetSpan gap, Offset before, Offset after) const
    {
        if (!isCompacted() || gap.from < files_.segments.front().base) {
            return true;
        }
        return !state_.running && isGapDoubtful(files_, gap, before, after, state_.facts.cleanedBelow());
    }

    /// A replica that has the earlier offsets is the second witness for a broker that has crashed.
    Offset firstOffsetItShouldHave() const
    {
        const bool mayBeTiered = state_.facts.tiered != Tristate::No;
        const std::optional<Offset> claimed = claimedStartOf(files_, mayBeTiered ? Tristate::Unknown : Tristate::No);
        return state_.running ? state_.start : claimed.value_or(state_.start);
    }

    void findHoles()
    {
        if (files_.segments.empty()) {
            return;
        }
        Place place{files_.segments.front().base, 0};
        Offset end = state_.start = firstOffsetItShouldHave();
        const auto reach = [&](const Place& next, Offset offset) {
            const OffsetSpan gap{end, std::max(end, offset)};
            if (const SurveyedHole hole = holeBetween(place, next, gap);
                hole.isCorrupt() || (gap.size() > 0 && isGapMissing(gap, place.first, next.first))) {
                state_.holes.push_back(hole);
            } else if (gap.size() > 0) {
                replica_.gaplessFrom = std::max(replica_.gaplessFrom, gap.to);
            }
            place = next;
            end = gap.to;
        };
        if (isCompacted() && end < place.first) { // the cleaner may have removed the first records of that segment
            reach(Place(place), place.first);
        }
        for (const BatchRun& run : runs_) {
            reach({run.segment, run.pos}, run.offsets.from);
            place.second += run.bytes;
            end = run.offsets.to;
        }
        const Segment& active = files_.segments.back();
        if (place.first < active.base || end < active.base) {
            reach({active.base, 0}, active.base);
        }
        const std::optional<Offset> cut = state_.recoveryCut;
        state_.end = end;
        state_.tail = holeBetween(place, {active.base, active.log.size}, {});
        state_.recoveryCut = cut;
        if (const auto log = state_.tail.isCorrupt() ? openFile(files_, active.log.name) : Error{};
            log && log.value().usedBytes() <= place.second && formerEndOf(files_, state_) == end) {
            state_.tail = {}; // log.preallocate leaves zeros
        }
    }

    ReplicaFiles& replica_;
    const EarlierSurvey* earlier_;
    const PartitionDir& files_;
    std::vector<BatchRun>& runs_;
    const SurveyOptions& options_;
    const RunContext& context_;
    ReplicaState state_;
    OffsetSequence sequence_;
    MisdirectedFinder misdirected_{files_, checkpointedEnd(files_), context_};
    std::vector<SegmentSpan> found_; // by it
    const Offset checkpointedEnd_ = checkpointedEnd(files_);
    const std::vector<Offset> ends_{files_.highWatermark.value_or(Offset{}), files_.recoveryPoint.value_or(Offset{}),
                                    checkpointedEnd_};
    Place afterValid_;
    Offset expected_ = {-1};       // after the last valid batch
    std::vector<Place> misplaced_; // batches with a valid CRC whose header does not fit
};

} // namespace

bool hasBatchIn(const ReplicaFiles& replica, OffsetSpan offsets)
{
    for (auto run = std::ranges::upper_bound(replica.runs, offsets.from, {},
                                             [](const BatchRun& each) { return each.offsets.to; });
         run != replica.runs.end() && run->offsets.from < offsets.to; ++run) {
        const Result<FileContent> log = openFile(replica.files, replica.files.segment(run->segment)->log.name);
        if (!log) {
            return true;
        }
        PagesBehind pages(log.value(), run->pos);
        std::optional<BatchHeader> header = readBatchHeader(log.value().bytes(), run->pos);
        while (header && header->lastOffset < offsets.from) {
            pages.reached(header->end());
            header = readBatchHeader(log.value().bytes(), header->end());
        }
        if (!header || header->baseOffset < offsets.to) {
            return true;
        }
    }
    return false;
}

OffsetSet correctableOffsetsOf(const ReplicaFiles& replica)
{
    constexpr std::size_t kMostTries = 100; // a search takes one step for each bit of the batch
    std::vector<OffsetSpan> spans;
    std::size_t tries = 0;
    // Whether all those bytes can be corrected.
    const auto search = [&](const Segment& segment, std::uint64_t pos, std::uint64_t end) {
        const Result<FileContent> log = pos < end ? openFile(replica.files, segment.log.name) : Error{};
        while (log && pos < std::min(end, log.value().size()) && tries++ < kMostTries) {
            const std::optional<BatchHeader> batch = correctableBatchAt(log.value().bytes(), pos, end);
            if (!batch) {
                return false;
            }
            spans.push_back({batch->baseOffset, batch->nextOffset()});
            pos = batch->end();
        }
        return log && pos == end;
    };
    auto run = replica.runs.begin();
    for (const Segment& segment : replica.files.segments) {
        std::uint64_t pos = 0;
        for (Offset from = segment.base; run != replica.runs.end() && run->segment == segment.base; ++run) {
            if (search(segment, pos, run->pos)) { // with the gaps that the cleaner has left beside them
                spans.push_back({from, run->offsets.from});
            }
            pos = run->pos + run->bytes;
            from = run->offsets.to;
        }
        search(segment, pos, segment.log.size);
    }
    return OffsetSet(std::move(spans));
}

PartitionDir absentPartition(std::shared_ptr<const Directory> logDir, const std::string& dir,
                             std::shared_ptr<const RootState> root)
{
    PartitionDir partition;
    partition.directory = std::move(logDir);
    partition.dir = dir;
    partition.name = parsePartitionDirName(dir);
    partition.root = std::move(root);
    return partition;
}

ReplicaState stateOfBroker(const RootState& root)
{
    ReplicaState state;
    state.running = root.lock == LockState::Held;
    state.node = root.meta ? nodeIdOf(*root.meta) : std::nullopt;
    if (root.cleanMarker) {
        state.cleanShutdown = root.marker ? root.marker->brokerEpoch.value_or(-1) : -1;
    }
    return state;
}

bool isIndexAhead(const PartitionDir& partition, Offset end)
{
    return std::ranges::any_of(partition.files, [&](const NamedFile& file) {
        const std::optional<Offset> base = liveBase(file.name, FileKind::OffsetIndex);
        if (!base || (!partition.segments.empty() && base < partition.segments.back().base)) {
            return false;
        }
        const Result<FileContent> content = openFile(partition, file.entry.name);
        const OffsetIndexView index = content ? OffsetIndexView(content.value(), *file.name.base) : OffsetIndexView();
        const std::size_t entries = index.entries();
        return partition.segment(*file.name.base) == nullptr || (entries > 0 && index.at(entries - 1).offset >= end);
    });
}

ReplicaState absentReplica(const PartitionDir& partition, const std::optional<Assignment>& assignment)
{
    ReplicaState state = stateOfBroker(*partition.root);
    state.absent = true;
    if (assignment && partition.name && !state.running) {
        const ClusterPartition& known = assignment->state;
        const auto inSync = std::ranges::count(known.isr, state.node) + std::ranges::count(known.elr, state.node);
        const auto mark = partition.root->highWatermarks.find(partition.name->topic, partition.name->partition);
        state.formerEnd = inSync > 0 && mark < Offset{kMostMissingOffsets} ? mark.value_or(Offset{}) : Offset{};
    }
    return state;
}

bool hasLostItsEpochs(const PartitionDir& partition)
{
    const bool hasLog = partition.root->known && !partition.segments.empty();
    return hasLog && partition.dir != kClusterMetadataDir && !hasEpochFileWithContent(partition);
}

void addBeginning(ReplicaState& state, const PartitionDir& partition, const Settings& settings, bool topicKnown,
                  TimestampMs now)
{
    const Tristate tiered = tieringOf(settings, topicKnown);
    if (state.running && !state.absent) {
        state.claimedStart = claimedStartOf(partition, tiered);
    } else if (tiered == Tristate::No && hasLostItsEpochs(partition)) {
        state.claimedStart = partition.logStartCheckpoint.value_or(Offset{});
    }
    state.keepsItsStart = topicKnown && !state.absent && keepsFirstSegment(partition, settings, now);
}

ReplicaState glanceReplica(const PartitionDir& partition)
{
    ReplicaState state = stateOfBroker(*partition.root);
    if (partition.metadata && isTopicId(partition.metadata->topicId)) {
        state.topicId = partition.metadata->topicId;
    }
    std::ranges::transform(partition.segments, std::back_inserter(state.segments), &Segment::base);
    if (!state.segments.empty()) {
        state.start = state.segments.front();
        state.end = std::max(glanceLogEnd(partition).value_or(Offset{}), state.segments.back());
    }
    state.highWatermark = partition.highWatermark;
    state.facts.ownCleanerPoint = checkpointedCleanerPoint(partition);
    state.epochs = checkpointedEpochs(partition);
    state.formerEnd = formerEndOf(partition, state);
    return state;
}

std::optional<ReplicaState> surveyReplica(ReplicaFiles& replica, const SurveyOptions& options,
                                          const RunContext& context, const EarlierSurvey* earlier)
{
    return ReplicaSurveyor(replica, options, context, earlier).run();
}

MarkerWitnesses witnessesOf(const SurveyedPartition& surveyed)
{
    MarkerWitnesses witnesses;
    for (const ReplicaFiles& replica : surveyed.files) {
        if (!replica.files.segments.empty()) {
            witnesses.replicas.push_back(replica.files);
        }
    }
    return witnesses;
}

SurveyOptions surveyOptionsFor(std::span<const ReplicaFiles> replicas, const Settings& settings, Tristate tiered)
{
    std::vector<const PartitionDir*> dirs;
    dirs.reserve(replicas.size());
    for (const ReplicaFiles& replica : replicas) {
        dirs.push_back(&replica.files);
    }

    SurveyOptions options{.facts = factsOfPartition(dirs, settings, tiered), .digested = {{}, {INT64_MAX}}};
    for (const ReplicaFiles& replica : replicas) {
        const PartitionDir& files = replica.files;
        if (files.segments.empty()) {
            continue;
        }
        const Offset end = glanceLogEnd(files).value_or(Offset{});
        const bool running = files.root->lock == LockState::Held;
        options.digested.from = std::max(options.digested.from, files.segments.front().base);
        options.digested.to =
            std::min({options.digested.to, end, running ? files.highWatermark.value_or(Offset{}) : end});
    }
    return options;
}

std::optional<Assignment> assignmentOf(const ClusterState& cluster, const std::string& dir, const Settings& settings)
{
    Assignment assignment;
    if (dir == kClusterMetadataDir) {
        for (const auto& voter : cluster.quorum.voters) {
            assignment.state.replicas.push_back(voter.first);
        }
        return assignment.state.replicas.empty() ? std::nullopt : std::optional(assignment);
    }
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    const ClusterTopic* const topic = name ? cluster.topicNamed(name->topic) : nullptr;
    const ClusterPartition* const state = topic != nullptr ? cluster.partitionOf(topic->id, name->partition) : nullptr;
    if (state == nullptr) {
        return std::nullopt;
    }
    assignment = assignmentOf(*state, settings);
    assignment.topicId = topic->id;
    return assignment;
}

Assignment assignmentOf(const ClusterPartition& state, const Settings& settings)
{
    Assignment assignment{state};
    assignment.uncleanElection = givenFlag(settings, {"unclean.leader.election.enable"}).value_or(false);
    assignment.minIsr = givenNumber(settings, {"min.insync.replicas"}).value_or(assignment.minIsr);
    return assignment;
}

} // namespace core
