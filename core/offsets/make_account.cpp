#include "core/offsets/make_account.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/format/producer_snapshot.h"
#include "core/offsets/partial_copy.h"
#include "core/offsets/witnesses.h"
#include "core/segment/emptied_log.h"
#include "core/segment/misdirected.h"
#include "core/segment/walk.h"

namespace core {

namespace {

/// A fault takes batches away in a few places. This many clean cuts are the work of the cleaner.
constexpr std::uint64_t kGapsOfCleaner = 10;
constexpr std::size_t kMostWitnesses = 100;

bool isValidSnapshot(const PartitionDir& partition, const Witness& witness)
{
    const Result<FileContent> content = openFile(partition, witness.fileName());
    const Result<ProducerSnapshot> snapshot = content ? readProducerSnapshot(content.value().bytes()) : Error{};
    return snapshot && snapshot.value().crcValid();
}

class Accountant {
public:
    Accountant(const PartitionDir& partition, const OffsetTally& tally, const Circumstances& known,
               const RunContext& context)
        : partition_(partition)
        , tally_(tally)
        , known_(known)
        , context_(context)
    {
        for (const Stretch& stretch : tally.stretches()) {
            stretches_.push_back(&stretch);
            gapCount_ += stretch.gapCount;
            allRead_ = allRead_ && stretch.kind != Stretch::Kind::Unread;
            cleanerSeen_ = cleanerSeen_ || stretch.thinned > 0;
        }
        // Only a segment with a wrong name is out of order.
        std::ranges::stable_sort(stretches_, {}, [](const Stretch* each) { return each->offsets.from; });
    }

    Account run() &&
    {
        addBeginning();
        for (const Stretch* const stretch : stretches_) {
            if (stretch->offsets.size() > 0 && stretch->offsets.to > end()) {
                explainUpTo(stretch->offsets.from, stretch);
                addStretch(*stretch);
            }
        }
        if (!partition_.segments.empty() && !isMisnamed(partition_.segments.back()) &&
            isPlausible(partition_.segments.back().base)) {
            explainUpTo(partition_.segments.back().base, nullptr);
        }
        addEnd();
        return std::move(account_);
    }

private:
    using Kind = Witness::Kind;
    using Site = AccountRange::Site;

    Offset end() const { return account_.end(); }
    bool isPlausible(Offset witness) const { return witness > end() && witness - end() < kMostMissingOffsets; }

    /// Its batches begin below its name, or go on where those of a later segment end. The name is then no witness.
    bool isMisnamed(const Segment& segment) const
    {
        const std::vector<Stretch>& all = tally_.stretches();
        const auto own = std::ranges::find(all, segment.base, &Stretch::segment);
        if (own == all.end() || own->kind != Stretch::Kind::Intact) {
            return false;
        }
        return own->offsets.from < segment.base || std::any_of(own, all.end(), [&](const Stretch& later) {
                   return later.segment > segment.base && later.offsets.to == own->offsets.from;
               });
    }

    /// Takes the part of `range` that is not explained yet, which begins at end().
    void add(AccountRange range)
    {
        range.offsets.from = end();
        range.holes = std::clamp<std::int64_t>(range.holes, 0, range.offsets.size());
        if (range.offsets.size() == 0) {
            return;
        }
        if (range.state >= OffsetState::Corrupt) {
            range.uploaded = known_.uploadedTo >= range.offsets.to;
        }
        AccountRange* const last = account_.ranges.empty() ? nullptr : &account_.ranges.back();
        // The gaps of a compacted log are one count, also those between its segments.
        if (last != nullptr && last->state == OffsetState::Readable && range.state == OffsetState::Compacted) {
            range = {.offsets = range.offsets,
                     .state = OffsetState::Readable,
                     .inferred = range.inferred,
                     .holes = range.offsets.size()};
        }
        if (last != nullptr && last->state == range.state && range.state < OffsetState::Tiered &&
            !last->isUnexplained() && !range.isUnexplained()) {
            last->offsets.to = range.offsets.to;
            last->holes += range.holes;
            last->inferred = last->inferred || range.inferred;
            last->writtenBefore = range.writtenBefore ? range.writtenBefore : last->writtenBefore;
            return;
        }
        account_.ranges.push_back(std::move(range));
    }

    /// For a range between the last batch and one with this time.
    void addWithTimes(AccountRange range, TimestampMs next)
    {
        if (next.value < 0 || lastTime_ <= next) {
            range.writtenAfter = lastTime_.value >= 0 ? std::optional(lastTime_) : std::nullopt;
            range.writtenBefore = next.value >= 0 ? std::optional(next) : std::nullopt;
        }
        add(std::move(range));
    }

    Beginning beginningByNames() const
    {
        const bool hasLowerBatches = !stretches_.empty() && stretches_.front() != tally_.stretches().data();
        if (!hasLowerBatches || !isMisnamed(partition_.segments.front())) {
            return beginningOf(partition_, known_);
        }
        PartitionDir rest = partition_;
        rest.segments.erase(rest.segments.begin());
        return beginningOf(rest, known_);
    }

    void addBeginning()
    {
        Beginning beginning = beginningByNames();
        const std::vector<EpochEntry> epochs = checkpointedEpochs(partition_);
        if (partition_.segments.empty() && !epochs.empty() &&
            epochs.front().startOffset <= checkpointedEnd(partition_)) {
            beginning.logStart = std::max(beginning.logStart, epochs.front().startOffset);
        }
        // A segment with a wrong name has offsets below the first base offset.
        if (!stretches_.empty() && stretches_.front()->offsets.from < partition_.segments.front().base) {
            const Offset first = stretches_.front()->offsets.from;
            beginning = {beginning.logStart == partition_.logStartCheckpoint ? beginning.logStart : first};
        }
        add({.offsets = {{}, beginning.logStart}, .state = OffsetState::Deleted, .site = Site::Beginning});
        // A request can end anywhere, and one for all records also leaves an empty segment.
        const Segment* const first = partition_.segment(beginning.logStart);
        const bool attested = partition_.root->known || !epochs.empty(); // or else it may be a few copied segments
        const bool uncontested = attested && beginning.claimedStart.value_or(beginning.logStart) == beginning.logStart;
        const bool expires = known_.policy.deletes && partition_.dir != kClusterMetadataDir;
        account_.byRetention = expires && uncontested && first != nullptr && first->log.size > 0;
        for (AccountRange& range : beginning.ranges) {
            if (range.state == OffsetState::Missing && known_.givenUp.covers(range.offsets)) {
                range = givenUp(range.offsets, Site::Beginning);
            }
            addWithTimes(std::move(range), stretches_.empty() ? TimestampMs{-1} : stretches_.front()->firstTime);
        }
    }

    static AccountRange givenUp(OffsetSpan offsets, Site site)
    {
        return {.offsets = offsets,
                .state = OffsetState::GivenUp,
                .site = site,
                .witnesses = {{Kind::Journal, offsets.from}}};
    }

    void addStretch(const Stretch& stretch)
    {
        if (stretch.kind == Stretch::Kind::Unread) {
            add({.offsets = stretch.offsets, .state = OffsetState::Present});
        } else if (stretch.kind == Stretch::Kind::Corrupt) {
            addCorrupt(stretch);
        } else {
            addIntact(stretch);
        }
    }

    void addCorrupt(const Stretch& stretch)
    {
        // A corrupt end reaches to the next segment, unless that one is missing too.
        const auto lost = std::ranges::upper_bound(orphans(), end(), {}, &Witness::offset);
        const bool hidesSegment = lost != orphans().end() && lost->kind != Kind::Snapshot &&
                                  lost->offset < stretch.offsets.to && partition_.segment(stretch.offsets.to);
        const bool isFollowed = &stretch != &tally_.stretches().back() && !hidesSegment;
        addWithTimes(
            {.offsets = {end(), hidesSegment ? lost->offset : stretch.offsets.to}, .state = OffsetState::Corrupt},
            isFollowed ? (&stretch + 1)->firstTime : TimestampMs{-1});
    }

    void addIntact(const Stretch& stretch)
    {
        std::int64_t unlisted = stretch.gapOffsets;
        OffsetState unlistedState = OffsetState::Compacted;
        bool inferred = false;
        for (const InnerGap& gap : stretch.gaps) {
            if (gap.offsets.to <= end()) {
                unlisted -= gap.offsets.size();
                continue;
            }
            AccountRange range = stretch.gapsHoldBytes
                                     ? AccountRange{.offsets = gap.offsets, .state = OffsetState::Corrupt}
                                     : explained(gap.offsets, Site::InSegment);
            if (range.state == OffsetState::Compacted) {
                inferred = inferred || range.inferred;
                continue;
            }
            unlisted -= gap.offsets.size();
            unlistedState = range.state >= OffsetState::Corrupt ? range.state : unlistedState;
            add({.offsets = {end(), gap.offsets.from}, .state = OffsetState::Readable});
            range.witnesses.push_back({Kind::NextBatch, gap.offsets.to});
            lastTime_ = gap.before;
            addWithTimes(std::move(range), gap.after);
        }
        add({.offsets = stretch.offsets,
             .state = OffsetState::Readable,
             .inferred = inferred,
             .holes = (Offset{unlisted} + stretch.thinned).value,
             .holeState = unlisted > 0 ? unlistedState : OffsetState::Compacted});
        lastTime_ = stretch.lastTime;
    }

    /// The offsets from end() to `to`, which no segment has. `next` follows them, unless the log ends there.
    void explainUpTo(Offset to, const Stretch* next)
    {
        const OffsetSpan gap{end(), to};
        const Segment* const before = partition_.segmentOf(gap.from);
        if (gap.size() == 0 || before == nullptr) {
            add({.offsets = gap, .site = Site::Beginning});
            return;
        }
        const Segment* const after = next != nullptr ? partition_.segment(next->segment) : &partition_.segments.back();
        const TimestampMs time = next != nullptr ? next->firstTime : TimestampMs{-1};
        if (awaitsSwap(gap)) {
            add({.offsets = gap, .state = OffsetState::Present});
            return;
        }
        if (known_.uploadedTo > gap.from) {
            addWithTimes({.offsets = {gap.from, std::min(*known_.uploadedTo, to)},
                          .state = OffsetState::Tiered,
                          .site = Site::BetweenSegments,
                          .uploaded = true},
                         time);
        }
        AccountRange rest = explained({end(), to}, Site::BetweenSegments);
        if (rest.state == OffsetState::Compacted) {
            addLossesOfCompacted(*before, *after, next);
        } else {
            rest.witnesses.push_back(next != nullptr ? Witness{Kind::NextBatch, to} : Witness{Kind::SegmentName, to});
        }
        addWithTimes(std::move(rest), time);
    }

    /// The next start puts a .log.swap file in the place of the segments from its base offset on.
    bool awaitsSwap(OffsetSpan gap)
    {
        const Segment* const before = partition_.segmentOf(gap.from + -1);
        const Offset from = before != nullptr ? before->base : gap.from;
        return std::ranges::any_of(swaps(), [&](Offset base) { return base >= from && base < gap.to; });
    }

    /// By what holds for any gap of this log.
    AccountRange explained(OffsetSpan gap, Site site)
    {
        if (known_.givenUp.covers(gap)) {
            return givenUp(gap, site);
        }
        AccountRange range{.offsets = gap, .site = site};
        if (known_.compacted() == Tri::Yes || cleanerSeen_) {
            range.state = OffsetState::Compacted;
            return range;
        }
        // The cleaner takes the other files of a segment away with it.
        for (auto orphan = std::ranges::lower_bound(orphans(), gap.from, {}, &Witness::offset);
             site == Site::BetweenSegments && orphan != orphans().end() && orphan->offset < gap.to &&
             range.witnesses.size() < kMostWitnesses;
             ++orphan) {
            range.witnesses.push_back(*orphan);
        }
        // But a clean shutdown also leaves snapshots at offsets where no segment starts.
        const auto isIndex = [](const Witness& each) { return each.kind != Kind::Snapshot; };
        const bool looksCleaned = gapCount_ >= kGapsOfCleaner && std::ranges::none_of(range.witnesses, isIndex);
        if (looksCleaned && !againstCleaner(gap.from)) {
            return {.offsets = gap, .state = OffsetState::Compacted, .site = site, .inferred = true};
        }
        if (!range.witnesses.empty()) {
            return range;
        }
        if (const std::optional<Witness> against = againstCleaner(gap.from)) {
            range.witnesses = {*against};
            range.inferred = against->kind != Kind::CleanupPolicy && against->kind != Kind::NullKey;
        } else {
            range.unless = AccountRange::Unless::Compacted;
        }
        return range;
    }

    std::optional<Witness> againstCleaner(Offset gap)
    {
        if (known_.againstCleaner == Kind::CleanupPolicy) {
            return Witness{Kind::CleanupPolicy};
        }
        if (!uncleaned_) {
            uncleaned_ = uncleanedRecord(partition_, context_);
        }
        const std::optional<Witness> record = *uncleaned_ && (*uncleaned_)->offset < gap ? *uncleaned_ : std::nullopt;
        if (known_.againstCleaner && !(record && record->kind == Kind::NullKey)) {
            return Witness{*known_.againstCleaner};
        }
        return record;
    }

    /// The cleaner empties and joins segments, so a loss shows only in indexes, or in the part that was never cleaned.
    void addLossesOfCompacted(const Segment& before, const Segment& after, const Stretch* next)
    {
        const OffsetSpan gap{end(), next != nullptr ? next->offsets.from : after.base};
        const TimestampMs time = next != nullptr ? next->firstTime : TimestampMs{-1};
        const Segment* const last =
            &before > partition_.segments.data() && before.base == gap.from ? &before - 1 : &before;
        for (const Segment* segment = &before; segment < &after; ++segment) {
            if (std::optional<AccountRange> lost = indexedLoss(partition_, *segment, std::max(end(), segment->base))) {
                add({.offsets = {end(), lost->offsets.from}, .state = OffsetState::Compacted});
                addWithTimes(known_.givenUp.covers(lost->offsets) ? givenUp(lost->offsets, lost->site) : *lost, time);
            }
        }
        // A follower also copies the gaps of its leader, but hardly one that is exactly a segment, and no other.
        const bool isOneSegment = &after - last <= 2 && gap.size() < INT32_MAX;
        const bool isHead = &before == partition_.segments.data() && before.log.size == 0;
        const bool isTrailing = next == nullptr && before.log.size == 0;
        if (end() == gap.from && isUncleaned(gap.from) && (isHead ? hasCleanerFile() : isOneSegment && !isTrailing)) {
            addWithTimes({.offsets = {gap.from, next != nullptr || isHead ? gap.to : *before.nextBase},
                          .site = Site::BetweenSegments,
                          .unless = allRead_ ? AccountRange::Unless::Nothing : AccountRange::Unless::Compacted,
                          .inferred = allRead_,
                          .witnesses = {{Kind::NotCleaned, partition_.cleanerPoint.value_or(Offset{})}}},
                         time);
        }
    }

    bool isUncleaned(Offset offset)
    {
        const Offset cleanedTo = partition_.cleanerPoint.value_or(Offset{});
        return partition_.root->known && known_.run != Circumstances::Run::Running && offset >= cleanedTo &&
               tally_.marksEnd() <= cleanedTo && swaps().empty();
    }

    bool hasCleanerFile() const
    {
        const auto entry = partition_.directory->find(kCleanerPointFile);
        return entry && entry.value() && !partition_.root->cleanerPoints.fault;
    }

    void addEnd()
    {
        // A running broker may be truncating there.
        AccountRange range{
            .offsets = {end(), end()}, .site = Site::End, .inferred = known_.run == Circumstances::Run::Running};
        std::vector<Witness> witnesses = endWitnessesOf(partition_);
        if (const NamedFile* const index = indexOfLostSegment(partition_, end(), Offset{INT64_MAX})) {
            const Result<FileContent> file = openFile(partition_, index->entry.name);
            const TimeIndexView view = file ? TimeIndexView(file.value(), *index->name.base) : TimeIndexView();
            const Offset reached = view.entries() > 0 ? view.at(view.entries() - 1).offset + 1 : end();
            range.offsets.to = isPlausible(reached) ? reached : end();
            range.witnesses.push_back({Kind::TimeIndex, *index->name.base});
        }
        if (const std::optional<Offset> indexed = endOfCutLog(partition_, end())) {
            range.offsets.to = std::max(range.offsets.to, *indexed);
            range.witnesses.push_back({Kind::CutSegment, partition_.segments.back().base});
            range.inferred = true;
        }
        for (const Witness& witness : witnesses) {
            if (isPlausible(witness.offset) && range.witnesses.size() < kMostWitnesses &&
                (witness.kind != Kind::Snapshot || isValidSnapshot(partition_, witness))) {
                range.offsets.to = std::max(range.offsets.to, witness.offset);
                range.witnesses.push_back(witness);
            }
        }
        range.offsets.to = std::max(range.offsets.to, journaledEnd());
        if (known_.notSent) {
            range.state = OffsetState::NotSent;
        } else if (tally_.endsInCorruption()) {
            range.state = OffsetState::Corrupt;
        } else if (known_.givenUp.fresh && known_.givenUp.covers(range.offsets)) {
            range = givenUp(range.offsets, Site::End); // new records will take these offsets again
        } else if (awaitsSwap(range.offsets)) {
            range.state = OffsetState::Present;
        }
        addWithTimes(std::move(range), TimestampMs{-1});
    }

    /// Without a recovery point, only the indexes show that a log has lost its end. Once a change has replaced them,
    /// its journal does, until the broker runs and gives these offsets to new records.
    Offset journaledEnd() const
    {
        if (partition_.recoveryPoint || !known_.givenUp.fresh) {
            return end();
        }
        const OffsetSet behindEnd = known_.givenUp.offsets.from(end());
        return !behindEnd.empty() && behindEnd.first() == end() ? behindEnd.spans().front().to : end();
    }

    const std::vector<Witness>& orphans()
    {
        if (!orphans_) {
            orphans_ = orphansOf(partition_);
        }
        return *orphans_;
    }

    const std::vector<Offset>& swaps()
    {
        if (!swaps_) {
            swaps_.emplace();
            for (const NamedFile& file : partition_.files) {
                if (file.name.kind == FileKind::Log && file.name.state == FileState::Swap && file.name.base) {
                    swaps_->push_back(*file.name.base);
                }
            }
        }
        return *swaps_;
    }

    const PartitionDir& partition_;
    const OffsetTally& tally_;
    const Circumstances& known_;
    const RunContext& context_;
    std::vector<const Stretch*> stretches_;
    std::uint64_t gapCount_ = 0;
    bool cleanerSeen_ = false;
    bool allRead_ = true; // otherwise marks of the cleaner can have been missed
    TimestampMs lastTime_ = {-1};
    // These are only looked for once there is a gap.
    std::optional<std::vector<Witness>> orphans_;
    std::optional<std::vector<Offset>> swaps_;
    std::optional<std::optional<Witness>> uncleaned_;
    Account account_;
};

/// Takes the batches in `foreign` for corrupt bytes. Returns the misdirected batches that it has seen.
std::vector<MisdirectedBatches> tallyWithout(const std::vector<MisdirectedBatches>& foreign, OffsetTally& tally,
                                             const PartitionDir& partition, const Segment& segment,
                                             const RunContext& context)
{
    tally.startSegment(segment);
    MisdirectedFinder misdirected(partition, segment.isActive() ? checkpointedEnd(partition) : Offset{}, context);
    Offset reached = segment.base;
    std::uint64_t pos = 0;
    const auto belongsHere = [&](const BatchHeader& header) {
        const auto holdsIt = [&header](const MisdirectedBatches& each) {
            return each.pos < header.end() && header.end() <= each.end;
        };
        const bool inOrder = header.baseOffset >= reached && header.lastOffset >= header.baseOffset;
        return inOrder && header.lastOffset < segment.nextBase.value_or(reached + kMostMissingOffsets) &&
               std::ranges::none_of(foreign, holdsIt);
    };
    const Status walked = walkPartition(
        partition, std::span(&segment, 1), context.withoutProgress(),
        [&](const Segment&, const WalkBlock& block) {
            misdirected.take(block);
            for (const WalkedBatch& batch : block.batches) {
                const BatchHeader& header = batch.header;
                const bool wraps = header.isLegacy() && header.codec() != CodecId::None;
                if (!batch.crcValid() || !belongsHere(header)) {
                    continue;
                }
                if (std::exchange(pos, header.end()) != static_cast<std::uint64_t>(header.pos.value)) {
                    tally.addCorruptBytes();
                }
                tally.addBatch(header, wraps ? std::nullopt : std::optional(header.baseOffset), header.maxTimestamp);
                reached = header.nextOffset();
            }
            return true;
        },
        [](const Segment&, const Result<WalkSummary>& summary) { return static_cast<bool>(summary); });
    if (!walked || (pos == 0 && !openFile(partition, segment.log.name))) {
        tally.addUnread(segment, segment.nextBase.value_or(reached));
        return {};
    }
    if (pos < segment.log.size) {
        tally.addCorruptBytes();
    }
    tally.endSegment();
    return misdirected.endSegment(segment);
}

} // namespace

void tallyBatches(OffsetTally& tally, const PartitionDir& partition, const Segment& segment, const RunContext& context)
{
    // Misdirected batches show only at the end of the segment, when their offsets have displaced the log's own.
    if (const auto foreign = tallyWithout({}, tally, partition, segment, context); !foreign.empty()) {
        tally.dropSegment();
        tallyWithout(foreign, tally, partition, segment, context);
    }
}

Account accountOf(const PartitionDir& partition, const OffsetTally& tally, const Circumstances& known,
                  const RunContext& context)
{
    Account account = Accountant(partition, tally, known, context).run();
    const bool gapless = known.compacted() != Tri::Yes && account.count(OffsetState::Compacted) == 0;
    account.onlyRecords = gapless && !tally.hasTransactions() && account.count(OffsetState::Readable) > 0;
    return account;
}

OffsetTally tallyOfNames(const PartitionDir& partition)
{
    OffsetTally tally;
    for (const Segment& segment : partition.segments) {
        if (segment.log.size > 0) {
            tally.addUnread(segment, segment.nextBase ? *segment.nextBase
                                                      : glanceLogEnd(partition).value_or(checkpointedEnd(partition)));
        }
    }
    return tally;
}

Account glanceAccount(const PartitionDir& partition, const Circumstances& known, const RunContext& context,
                      std::optional<Offset> wanted)
{
    if (!known.unsent.empty()) {
        return accountOfPartialCopy(partition, known, wanted.has_value(), context);
    }
    OffsetTally tally;
    const Segment* const read = wanted ? partition.segmentOf(*wanted) : nullptr;
    for (const Segment& segment : partition.segments) {
        if (&segment == read) {
            tallyBatches(tally, partition, segment, context);
        } else if (segment.log.size > 0) {
            // Batches that do not lead to the end of the file may be followed by others.
            const Offset most = segment.nextBase ? *segment.nextBase : checkpointedEnd(partition);
            const std::optional<Offset> end = glanceSegmentEnd(partition, segment);
            const bool fits = end > segment.base && (!segment.nextBase || end <= most);
            tally.addUnread(segment, fits ? *end : std::max(most, segment.base + 1));
        }
    }
    return accountOf(partition, tally, known, context);
}

} // namespace core
