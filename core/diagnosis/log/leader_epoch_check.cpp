// The epoch ledger (health checks 12.4): leader epochs of the batches against each other and against
// leader-epoch-checkpoint. A single epoch that disagrees with both its neighbours is a damaged header, which has a row
// of its own.

#include <algorithm>
#include <limits>

#include "core/broker/startup/leader_epochs.h"
#include "core/diagnosis/check_support/batch_places.h"
#include "core/diagnosis/log/leader_epoch_glance.h"
#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/log_damage.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/batch_layout.h"
#include "core/storage/segment/possibly_deleted.h"

namespace core {

namespace {

constexpr std::int32_t kAbsurdStep = 1'000'000; // elections between two batches
constexpr std::int32_t kUnlikelyStep = 16;

/// A log whose start has moved up to its end loses its last epoch, and the new start is checkpointed up to a minute
/// later. The start never passes the high watermark, and the broker leaves a file that lists zero entries.
bool mayHaveJustDeletedAll(const PartitionDir& partition, Offset end)
{
    return partition.highWatermark == end && hasEpochFileWithContent(partition);
}

class LeaderEpochCheck : public BatchCheck<LeaderEpochCheck> {
public:
    explicit LeaderEpochCheck(CheckContext& context);

    void startSegment(const Segment& segment) override { segment_ = &segment; }
    void plainRun(const PlainRun& plain) override
    {
        run(goesOn(plain.first().header) && goesOn(plain.last().header) ? plain.batches.last(1) : plain.batches);
    }

    void batch(const WalkedBatch& batch, bool inSequence);
    void endSegment(const WalkSummary& summary) override;
    void endPartition() override;

private:
    struct Point {
        const Segment* segment = nullptr;
        BatchHeader header;
        bool inSequence = true;
        std::uint32_t batches = 1;
        std::int32_t epoch() const { return header.partitionLeaderEpoch; }
    };
    struct Range { // of offsets that one entry of the file covers
        Offset from = {};
        Offset to = {};
        std::optional<EpochEntry> entry; // nothing: below the first one
        bool holds(Offset offset) const { return offset >= from && offset < to; }
    };
    struct Backwards { // of one segment
        const Segment* segment = nullptr;
        BatchPlaces places;
        Point newest; // of the first place
    };
    struct Mismatch {
        Point first;
        std::optional<EpochEntry> entry;
        std::int64_t batches = 0;
    };

    bool goesOn(const BatchHeader& header) const;
    void confirm(const Point& point);
    void compare(const Point& point);
    Range rangeOf(Offset offset) const;
    Offset startOfFile() const;
    bool predatesFile(const Point& point) const;
    bool leapsAlone(const Point& last) const;
    void judgeLast();
    void reportAbsurd(const Point& point, std::int32_t neighbour);
    void reportBackwards();
    void reportFile();
    void reportLost();
    void reportOrder();
    void reportMismatch();
    void reportBeyond();

    CheckContext& context_;
    std::vector<EpochEntry> entries_; // as the broker keeps them
    Offset start_ = {};               // where the entries may begin
    std::optional<Offset> endOfLog_;  // only read if the entries begin after that
    bool ordered_ = true;             // the file has them so
    const Segment* segment_ = nullptr;
    std::optional<Point> before_;
    std::optional<Point> here_; // judged when the next one is known
    std::optional<Point> newest_;
    Range range_;
    Backwards backwards_;
    Mismatch mismatch_;
    std::optional<Offset> end_;
};

LeaderEpochCheck::LeaderEpochCheck(CheckContext& context)
    : context_(context)
{
    if (!isLeaderEpochFileUsable(context.partition())) {
        return;
    }
    const std::vector<EpochEntry>& file = context.partition().leaderEpochs->entries;
    LeaderEpochs epochs;
    for (const EpochEntry& entry : file) {
        epochs.assign(entry.epoch, entry.startOffset);
    }
    ordered_ = epochs.entries() == file;
    auto at = file.begin(); // what is kept stands in the order of the file
    for (const EpochEntry& kept : epochs.entries()) {
        at = std::find(at, file.end(), kept);
        entries_.push_back(*at++); // with its place in the file
    }
    start_ = startOfFile();
    if (entries_.front().startOffset > start_) {
        endOfLog_ = glanceLogEnd(context.partition());
    }
}

void LeaderEpochCheck::batch(const WalkedBatch& batch, bool inSequence)
{
    const BatchHeader& header = batch.header;
    if (!batch.crcValid()) {
        if (end_ == header.baseOffset && context_.recovers(*segment_) == Tri::No) {
            end_ = std::max(header.baseOffset, header.nextOffset()); // the broker keeps the corrupt batch
        }
        return;
    }
    if (inSequence) {
        end_ = header.nextOffset();
    } else {
        end_.reset(); // a wrong offset hides the end
    }
    if (header.magic != 2 || header.partitionLeaderEpoch < 0) {
        return;
    }
    if (goesOn(header)) {
        return;
    }
    if (here_) {
        const std::int32_t here = here_->epoch();
        const std::int32_t after = header.partitionLeaderEpoch;
        if (before_ && before_->epoch() <= after && (here < before_->epoch() || here > after)) {
            here_ = Point{segment_, header, inSequence, batch.batches()}; // what stood here is a damaged header
            return;
        }
        if (!before_ && std::int64_t{here} - after > kAbsurdStep) {
            reportAbsurd(*here_, after);
            here_ = Point{segment_, header, inSequence, batch.batches()};
            return;
        }
        confirm(*here_);
    }
    before_ = here_;
    here_ = Point{segment_, header, inSequence, batch.batches()};
}

/// Nearly all batches: the epoch of the two before, where the file has it too.
bool LeaderEpochCheck::goesOn(const BatchHeader& header) const
{
    const std::int32_t epoch = header.partitionLeaderEpoch;
    return here_ && before_ && here_->epoch() == epoch && before_->epoch() == epoch && here_->segment == segment_ &&
           (entries_.empty() || (range_.entry && range_.entry->epoch == epoch && range_.holds(header.baseOffset) &&
                                 header.baseOffset >= start_));
}

void LeaderEpochCheck::confirm(const Point& point)
{
    if (before_ && before_->epoch() > point.epoch()) {
        if (backwards_.segment != point.segment) {
            reportBackwards();
            backwards_.segment = point.segment;
            backwards_.newest = *newest_;
        }
        backwards_.places.add(point.header);
    }
    if (!newest_ || point.epoch() >= newest_->epoch()) {
        newest_ = point;
    }
    if (!entries_.empty() && point.inSequence) {
        compare(point);
    }
}

LeaderEpochCheck::Range LeaderEpochCheck::rangeOf(Offset offset) const
{
    const auto after = std::ranges::upper_bound(entries_, offset, {}, &EpochEntry::startOffset);
    Range range;
    range.from =
        after == entries_.begin() ? Offset{std::numeric_limits<std::int64_t>::min()} : std::prev(after)->startOffset;
    range.to = after == entries_.end() ? Offset{std::numeric_limits<std::int64_t>::max()} : after->startOffset;
    if (after != entries_.begin()) {
        range.entry = *std::prev(after);
    }
    return range;
}

/// Where the entries of the file may begin. The metadata log starts at its oldest snapshot, inside a segment, and no
/// checkpoint says so. A broker writes a new log start offset up to a minute after it has cut this file, and may be
/// running or have been killed by then. A partition dir alone does not have that checkpoint at all.
Offset LeaderEpochCheck::startOfFile() const
{
    const PartitionDir& partition = context_.partition();
    const Offset start = partition.logStart().value_or(Offset{0});
    const bool snapshots = std::ranges::any_of(
        partition.files, [](const NamedFile& file) { return file.name.kind == FileKind::KraftSnapshot; });
    const Offset first = entries_.front().startOffset;
    const bool killed = context_.start() == StartKind::Unclean;
    if (snapshots || killed || partition.frozen != nullptr) {
        return std::max(start, first);
    }
    return possiblyDeletedBelow(partition).value_or(start);
}

/// Whether a broker can have left this batch before the first entry, although nothing was deleted. It does not add the
/// older epochs when it begins a lost file anew, nor when segments are moved back before its first one.
bool LeaderEpochCheck::predatesFile(const Point& point) const
{
    // Only a tiered log is checkpointed at or below its first segment. Its leader deletes the uploads without an epoch.
    const PartitionDir& partition = context_.partition();
    const bool isTiered =
        partition.logStartCheckpoint && *partition.logStartCheckpoint <= partition.segments.front().base;
    const EpochEntry& first = entries_.front();
    if (isTiered || point.header.lastOffset >= first.startOffset || first.startOffset > endOfLog_) {
        return false;
    }
    const bool beginsWithSegment = partition.segment(first.startOffset) != nullptr;
    return point.epoch() < first.epoch || (point.epoch() == first.epoch && beginsWithSegment);
}

void LeaderEpochCheck::compare(const Point& point)
{
    if (point.header.lastOffset < start_ || predatesFile(point)) {
        return; // the file does not go back so far
    }
    const Offset offset = std::max(point.header.baseOffset, start_);
    if (!range_.holds(offset)) {
        range_ = rangeOf(offset);
    }
    if (range_.entry && range_.entry->epoch == point.epoch()) {
        return;
    }
    if (mismatch_.batches == 0) {
        mismatch_.first = point;
        mismatch_.entry = range_.entry;
    }
    mismatch_.batches += point.batches;
}

void LeaderEpochCheck::endSegment(const WalkSummary& /*summary*/)
{
    if (segment_->log.size == 0) {
        end_ = std::max(end_.value_or(segment_->base), segment_->base);
    }
}

/// With ZooKeeper no metadata can tell. The file matches every batch before this one, and lacks too many elections to
/// have merely lagged.
bool LeaderEpochCheck::leapsAlone(const Point& last) const
{
    const bool mayJudge = context_.usesKraft() != Tri::Yes && context_.partition().root->lock != LockState::Held;
    return mayJudge && mismatch_.batches == 0 && std::int64_t{last.epoch()} - entries_.back().epoch >= kUnlikelyStep;
}

/// Nothing follows the last batch, so an epoch that jumps there has one neighbour, and the file.
void LeaderEpochCheck::judgeLast()
{
    if (!here_) {
        return;
    }
    std::optional<std::int32_t> known;
    if (newest_) {
        known = newest_->epoch();
    } else if (!entries_.empty()) {
        known = entries_.back().epoch;
    }
    // The metadata alone may be older than the log, but the file lists an epoch before its first batch is written.
    if (!entries_.empty() && here_->epoch() > entries_.back().epoch &&
        (context_.isFutureEpoch(here_->epoch()) || leapsAlone(*here_))) {
        const std::optional<EpochEntry> listed = rangeOf(here_->header.baseOffset).entry;
        if (listed && onlyFlipBetween(here_->epoch(), listed->epoch, listed->epoch)) {
            reportAbsurd(*here_, listed->epoch);
            return;
        }
    }
    if (known && std::int64_t{here_->epoch()} - *known > kAbsurdStep) {
        reportAbsurd(*here_, *known);
        newest_ = newest_ ? newest_ : here_;
        return;
    }
    confirm(*here_);
}

void LeaderEpochCheck::reportAbsurd(const Point& point, std::int32_t neighbour)
{
    FindingDraft finding = context_.draft("epoch-absurd", Severity::Wrong, *point.segment);
    finding.places = {{static_cast<std::uint64_t>(point.header.pos.value) + at(kBatchV2, "partitionLeaderEpoch"),
                       fixedSize(FieldType::Int32), point.header.baseOffset}};
    finding.fact("leaderEpoch", point.epoch())
        .fact("neighbourEpoch", neighbour)
        .fact("batchPosition", point.header.pos);
    if (std::int64_t{point.epoch()} - neighbour <= kAbsurdStep) { // elections could have reached such an epoch
        finding.variant("inferred");
    }
    if (onlyFlipBetween(point.epoch(), neighbour, neighbour)) { // else it may have been a later epoch
        setPatches(finding, {{finding.places.front().filePos, fixedSize(FieldType::Int32), point.epoch(), neighbour}});
    } else {
        setPatches(finding, {});
    }
    context_.report(std::move(finding));
}

void LeaderEpochCheck::reportBackwards()
{
    if (backwards_.places.empty()) {
        return;
    }
    const BatchHeader& first = backwards_.places.first;
    const Point& newest = backwards_.newest;
    FindingDraft finding = context_.draft("epoch-backwards", Severity::Wrong, *backwards_.segment);
    addPlaces(finding, std::move(backwards_.places.list));
    finding.fact("leaderEpoch", first.partitionLeaderEpoch)
        .fact("leaderEpochBefore", newest.epoch())
        .fact("offset", first.baseOffset)
        .fact("offsetBefore", newest.header.baseOffset);
    context_.report(std::move(finding));
    backwards_ = {};
}

void LeaderEpochCheck::reportLost()
{
    const PartitionDir& partition = context_.partition();
    // Log recovery finds only the leader epochs of the local batches.
    const bool tiered = context_.startsInTieredStorage();
    context_.relyOn([tiered](const CheckContext& other) { return other.startsInTieredStorage() == tiered; });
    if (!newest_) {
        if (tiered && (context_.wasClosed() || !hasEpochFileWithContent(partition))) {
            FindingDraft finding =
                context_.draft("lepoch-missing-or-empty", Severity::Wrong, nullptr, kLeaderEpochFile);
            context_.report(std::move(finding.variant("no-batches").variant("tiered")));
        }
        return;
    }
    // If the log starts at its end, so does its only epoch, and startup removes such an entry.
    const std::optional<Offset> end = partition.leaderEpochs ? glanceLogEnd(partition) : std::nullopt;
    if (end && partition.logStartCheckpoint >= end) {
        return;
    }
    FindingDraft finding = context_.draft("lepoch-missing-or-empty", Severity::Wrong, nullptr, kLeaderEpochFile);
    finding.fact("newestEpoch", newest_->epoch());
    if (context_.partition().leaderEpochs) {
        finding.variant("empty");
    }
    // The broker creates the file with the partition and fills it in the background.
    const bool killed = partition.leaderEpochs && context_.start() == StartKind::Unclean;
    if (tiered) {
        finding.variant("tiered");
    } else if (killed && context_.recovers(partition.segments.front()) == Tri::Yes) {
        finding.variant("not-yet-written").severity = Severity::Info;
    } else if (killed && end && mayHaveJustDeletedAll(partition, *end)) {
        finding.variant("all-deleted").severity = Severity::Info;
    } else if (!partition.leaderEpochs && !partition.metadata && !partition.root->known) {
        finding.variant("not-copied").severity = Severity::Info;
    }
    context_.report(std::move(finding));
}

void LeaderEpochCheck::reportOrder()
{
    const bool wrong = mismatch_.batches > 0;
    const std::vector<EpochEntry>& file = context_.partition().leaderEpochs->entries;
    FindingDraft finding =
        context_.draft("lepoch-non-monotonic", wrong ? Severity::Wrong : Severity::Info, nullptr, kLeaderEpochFile);
    PlaceList places;
    auto kept = entries_.begin();
    for (const EpochEntry& entry : file) {
        if (kept != entries_.end() && kept->pos == entry.pos) {
            ++kept;
        } else {
            places.add({entry.pos, 0, entry.startOffset});
        }
    }
    finding.places = std::move(places.first);
    finding.fact("kept", entries_.size()).fact("entries", file.size());
    if (wrong) {
        finding.variant("contradicts-batches").fact("batches", mismatch_.batches);
    }
    context_.report(std::move(finding));
}

void LeaderEpochCheck::reportMismatch()
{
    const Point& first = mismatch_.first;
    FindingDraft finding = context_.draft("lepoch-mismatch-batches", Severity::Wrong, nullptr, kLeaderEpochFile);
    finding.count = static_cast<std::uint64_t>(mismatch_.batches);
    finding.fact("segment", first.segment->base)
        .fact("batchPosition", first.header.pos)
        .fact("leaderEpoch", first.epoch())
        .fact("offset", first.header.baseOffset);
    if (mismatch_.entry) {
        finding.fact("epoch", mismatch_.entry->epoch);
        finding.places = {{mismatch_.entry->pos, 0, mismatch_.entry->startOffset}};
    } else {
        finding.variant("no-entry");
    }
    context_.report(std::move(finding));
}

void LeaderEpochCheck::reportBeyond()
{
    if (!end_ || entries_.back().startOffset < *end_) {
        return;
    }
    const EpochEntry& entry = *std::ranges::lower_bound(entries_, *end_, {}, &EpochEntry::startOffset);
    FindingDraft finding = context_.draft("lepoch-beyond-leo", Severity::Info, nullptr, kLeaderEpochFile);
    finding.places = {{entry.pos, 0, entry.startOffset}};
    finding.fact("epoch", entry.epoch).fact("start", entry.startOffset).fact("logEnd", *end_);
    if (entry.startOffset == *end_) {
        finding.variant("at-end");
    }
    context_.report(std::move(finding));
}

void LeaderEpochCheck::reportFile()
{
    const PartitionDir& partition = context_.partition();
    if (!knowsLeaderEpochs(context_) || context_.isMarkedDelete()) {
        return; // a start drops all epochs of a directory that waits for its deletion
    }
    const bool listed =
        std::ranges::any_of(partition.files, [](const NamedFile& file) { return file.entry.name == kLeaderEpochFile; });
    const bool noEntries =
        partition.leaderEpochs && !partition.leaderEpochs->fault && partition.leaderEpochs->entries.empty();
    if (!listed || noEntries) {
        reportLost();
        return;
    }
    if (entries_.empty()) {
        return;
    }
    if (!ordered_) {
        reportOrder();
    } else if (mismatch_.batches > 0) {
        reportMismatch();
    }
    reportBeyond();
}

void LeaderEpochCheck::endPartition()
{
    judgeLast();
    reportBackwards();
    reportFile();
}

} // namespace

std::unique_ptr<WalkCheck> makeLeaderEpochCheck(CheckContext& context)
{
    return std::make_unique<LeaderEpochCheck>(context);
}

} // namespace core
