// What batch headers say against each other: fields that no checksum covers, formats, and the segment's name.

#include <deque>
#include <utility>

#include "core/diagnosis/check_support/batch_places.h"
#include "core/diagnosis/log/log_checks.h"
#include "core/diagnosis/log/log_damage.h"
#include "core/diagnosis/log/offset_jump.h"
#include "core/diagnosis/log/record_audit.h"
#include "core/format/batch_layout.h"
#include "core/storage/damage/misnamed.h"
#include "core/storage/damage/repeated_batches.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

constexpr std::size_t kBaseOffsetAt = at(kBatchV2, "baseOffset");
constexpr std::size_t kLeaderEpochAt = at(kBatchV2, "partitionLeaderEpoch");

/// Damaged fields of one segment's headers; the first one is told in words.
struct HeaderFaults {
    enum class Field : std::uint8_t { BaseOffset, LeaderEpoch };
    const Segment* segment = nullptr;
    PlaceList places;
    BatchHeader first;
    Field field = Field::BaseOffset;
    std::int64_t low = 0; // what the neighbours leave room for
    std::int64_t high = 0;
    std::vector<HeaderPatch> patches; // where one value alone will do
    void addPatch(const HeaderPatch& patch)
    {
        if (patches.size() < kMostPlaces) {
            patches.push_back(patch);
        }
    }
};

/// The only value that goes with the neighbours: there is room for one, or a single flipped bit makes one of the stored
/// one.
std::optional<std::int64_t> rightValue(HeaderFaults::Field field, const BatchHeader& header, std::int64_t low,
                                       std::int64_t high)
{
    if (low == high) {
        return low;
    }
    return field == HeaderFaults::Field::LeaderEpoch ? onlyFlipBetween(header.partitionLeaderEpoch, low, high)
                                                     : std::nullopt;
}

class LogHeaderCheck : public WalkCheck {
public:
    LogHeaderCheck(CheckContext& context, const RunContext& run)
        : context_(context)
        , run_(run)
    {
    }

    void startSegment(const Segment& segment) override;
    void run(std::span<const SequencedBatch> batches) override;
    void plainRun(const PlainRun& plain) override
    {
        run(plain.batches.first(3)); // an epoch is judged by both its neighbours
        run(plain.batches.last(2));
    }

    void damage(const DamagedRange& range) override;
    void endSegment(const WalkSummary& summary) override;
    void endPartition() override;

private:
    void batch(const WalkedBatch& batch, bool inSequence);

    struct Suspect { // its offsets don't go with the batches around it
        BatchHeader header;
        Offset expected = {};
        bool zeroed = false; // by the same page as the bytes before it
    };
    struct EpochPoint {
        const Segment* segment = nullptr;
        BatchHeader header;
    };
    struct MagicStep {
        const Segment* segment = nullptr;
        BatchHeader header;
        std::int8_t before = 0;
    };

    std::optional<OffsetSpan> offsetsOf(const BatchHeader& header) const;
    std::optional<Offset> storedOffsetFor(const BatchHeader& header, Offset first) const;
    bool isExactCopy(const BatchHeader& header);
    void followEpoch(const BatchHeader& header);
    void followMagic(const BatchHeader& header);
    void resolveSuspect(std::optional<Offset> nextBase);
    void resolveAtEnd(Offset end);
    std::optional<Offset> rightBase(const Suspect& suspect, std::optional<Offset> nextBase) const;
    void addFault(const Segment& segment, HeaderFaults::Field field, const BatchHeader& header, std::int64_t low,
                  std::int64_t high);
    void checkLastBatch();
    void reportWrongName();
    void reportFaults(HeaderFaults& faults);
    void reportMagic();

    CheckContext& context_;
    const RunContext& run_;
    std::optional<RepeatFinder> repeats_; // of the segment, once a batch goes backwards
    const Segment* segment_ = nullptr;
    std::optional<BatchHeader> first_; // of the segment
    std::optional<BatchHeader> last_;  // in sequence
    const BatchHeader* lastOfRun_ = nullptr;
    std::optional<Offset> beforeLast_;
    std::optional<Offset> lastOffset_; // in sequence, of the segment
    std::optional<Offset> previousLast_;
    std::optional<Suspect> suspect_;
    bool firstIsDamaged_ = false;
    bool broken_ = false;           // corrupt bytes since the last batch in sequence
    bool lastFollowsBreak_ = false; // so they may have held the offsets before it
    std::optional<EpochPoint> epochBefore_;
    std::optional<EpochPoint> epochHere_;
    std::deque<HeaderFaults> faults_; // of segments whose last epoch is still to be judged
    std::optional<std::int8_t> magic_;
    std::optional<MagicStep> firstStep_;
    std::optional<MagicStep> stepDown_;
};

void LogHeaderCheck::startSegment(const Segment& segment)
{
    segment_ = &segment;
    first_.reset();
    repeats_.reset();
    last_.reset();
    beforeLast_.reset();
    lastOffset_.reset();
    suspect_.reset();
    firstIsDamaged_ = false;
    broken_ = false;
}

void LogHeaderCheck::run(std::span<const SequencedBatch> batches)
{
    lastOfRun_ = nullptr;
    for (const SequencedBatch& each : batches) {
        batch(*each.batch, each.inSequence);
    }
    if (lastOfRun_ != nullptr) {
        last_ = *lastOfRun_;
    }
}

void LogHeaderCheck::batch(const WalkedBatch& batch, bool inSequence)
{
    if (!batch.crcValid()) {
        broken_ = true;
        return;
    }
    const BatchHeader& header = batch.header;
    if (!first_) {
        first_ = header;
    }
    if (!inSequence && isExactCopy(header)) {
        return;
    }
    if (suspect_) {
        const std::optional<OffsetSpan> offsets = offsetsOf(header);
        resolveSuspect(offsets ? offsets->from : header.baseOffset);
    }
    if (inSequence) {
        beforeLast_ = lastOffset_;
        lastOffset_ = header.lastOffset;
        lastOfRun_ = &header;
        lastFollowsBreak_ = std::exchange(broken_, false);
    } else {
        suspect_ =
            Suspect{header, lastOffset_.value_or(segment_->base + -1) + 1, broken_ && header.baseOffset == Offset{0}};
    }
    followEpoch(header);
    followMagic(header);
}

/// A compressed message of format 0 or 1 stores only its last offset, so it is unpacked. Nothing if that fails. The
/// offsets inside it are absolute in format 0, and relative in format 1.
std::optional<OffsetSpan> LogHeaderCheck::offsetsOf(const BatchHeader& header) const
{
    if (!isWrapper(header)) {
        return OffsetSpan{header.baseOffset, header.nextOffset()};
    }
    const std::optional<FileContent> log = context_.open(segment_->log.name);
    if (!log || header.end() > log->size()) {
        return std::nullopt;
    }

    BatchDecoder decoder;
    const DecodeOutcome decoded = decoder.decode(log->bytes(), header, [](const Record&) { return true; });
    const InnerOffsets inner = innerOffsets(decoder.stream());
    const bool isTooLowForContent = decoded.fault == RecordFault::InnerEntry && decoded.records == 0;
    if ((decoded.state != DecodeOutcome::State::Whole && !isTooLowForContent) || inner.count == 0 || !inner.rising) {
        return std::nullopt;
    }
    const Offset last = header.magic == 0 ? Offset{inner.last} : header.lastOffset;
    return OffsetSpan{last + (Offset{inner.first} - Offset{inner.last}), last + 1};
}

/// The offset that the header has if the batch begins at `first`. Nothing if its content rules that out.
std::optional<Offset> LogHeaderCheck::storedOffsetFor(const BatchHeader& header, Offset first) const
{
    if (!isWrapper(header)) {
        return first;
    }
    const std::optional<OffsetSpan> offsets = offsetsOf(header);
    if (!offsets || (header.magic == 0 && offsets->from != first)) {
        return std::nullopt;
    }
    return first + offsets->size() + -1;
}

/// The header of a copy is as right as that of its original. With other offsets, its records would pass for new ones.
bool LogHeaderCheck::isExactCopy(const BatchHeader& header)
{
    if (header.lastOffset > lastOffset_ || header.baseOffset < segment_->base) {
        return false;
    }
    if (!repeats_) {
        repeats_ = RepeatFinder::ofWholeLog(context_.open(segment_->log.name).value_or(FileContent()), run_);
    }
    return repeats_->isCopyOfKept(header);
}

void LogHeaderCheck::damage(const DamagedRange& range)
{
    resolveSuspect(std::nullopt);
    if (range.atEnd) { // the checks behind this one are about to take the last batch as it is
        checkLastBatch();
        last_.reset();
    }
    broken_ = true;
}

/// The base offset that the batch must have had: the only value that fills the hole, or the only one in the hole that
/// a single flipped bit makes of the stored one.
std::optional<Offset> LogHeaderCheck::rightBase(const Suspect& suspect, std::optional<Offset> nextBase) const
{
    const BatchHeader& header = suspect.header;
    if (isWrapper(header)) {
        const std::optional<Offset> last = storedOffsetFor(header, suspect.expected);
        return last && *last != header.lastOffset && *last + 1 == nextBase ? last : std::nullopt;
    }
    const std::int64_t delta = header.lastOffset - header.baseOffset;
    if (delta < 0) {
        return std::nullopt;
    }
    if (nextBase && suspect.expected + delta + 1 == *nextBase) {
        return suspect.expected;
    }
    if (suspect.zeroed) { // it ends where the next one starts, unless the cleaner has left a gap
        const bool gapless =
            context_.compacted() != Tri::Yes || context_.partition().cleanerPoint.value_or(Offset{}) <= segment_->base;
        return nextBase && gapless && *nextBase - suspect.expected > delta ? std::optional(*nextBase + (-delta - 1))
                                                                           : std::nullopt;
    }
    std::optional<Offset> only;
    for (int bit = 0; bit < 64; ++bit) {
        const Offset value{header.baseOffset.value ^ (std::int64_t{1} << bit)};
        const bool fits = nextBase ? value >= suspect.expected && value + delta < *nextBase && value + delta >= value
                                   : value == suspect.expected;
        if (fits && only) {
            return std::nullopt;
        }
        if (fits) {
            only = value;
        }
    }
    return only;
}

void LogHeaderCheck::resolveSuspect(std::optional<Offset> nextBase)
{
    if (!suspect_) {
        return;
    }
    const Suspect suspect = *suspect_;
    suspect_.reset();
    const bool wrongName = suspect.header.baseOffset < segment_->base && nextBase && *nextBase < segment_->base;
    const std::optional<Offset> right = wrongName ? std::nullopt : rightBase(suspect, nextBase);
    if (!right) {
        return;
    }
    firstIsDamaged_ = firstIsDamaged_ || (first_ && first_->pos == suspect.header.pos);
    addFault(*segment_, HeaderFaults::Field::BaseOffset, suspect.header, right->value, right->value);
}

/// A checkpoint tells where the log ends: it counts when the batch would fill the place before it exactly. After
/// corrupt bytes, only that of a clean shutdown is exact.
void LogHeaderCheck::resolveAtEnd(Offset end)
{
    if (suspect_ && isWrapper(suspect_->header) && rightBase(*suspect_, end)) {
        resolveSuspect(end);
    }
    if (suspect_ &&
        (suspect_->zeroed
             ? context_.wasClosed() && context_.partition().recoveryPoint == end
             : suspect_->expected + (suspect_->header.lastOffset - suspect_->header.baseOffset) + 1 == end)) {
        resolveSuspect(end);
    }
}

void LogHeaderCheck::followEpoch(const BatchHeader& header)
{
    if (header.isLegacy() || header.partitionLeaderEpoch == -1) {
        return;
    }
    // A batch with the offsets of a later segment, as after a misdirected write, rightly has a later epoch than the
    // batches around it.
    if (segment_->nextBase && header.baseOffset >= *segment_->nextBase) {
        return;
    }
    if (epochBefore_ && epochHere_) {
        const std::int32_t before = epochBefore_->header.partitionLeaderEpoch;
        const std::int32_t here = epochHere_->header.partitionLeaderEpoch;
        const std::int32_t after = header.partitionLeaderEpoch;
        if (before == after && here == after && epochHere_->segment == segment_ && faults_.empty()) {
            return; // nearly all batches
        }
        if (before <= after && (here < before || here > after)) {
            addFault(*epochHere_->segment, HeaderFaults::Field::LeaderEpoch, epochHere_->header, before, after);
            epochHere_ = EpochPoint{segment_, header};
            return;
        }
    }
    epochBefore_ = epochHere_;
    epochHere_ = EpochPoint{segment_, header};
    while (!faults_.empty() && faults_.front().segment != segment_) { // nothing can be added to these any more
        reportFaults(faults_.front());
        faults_.pop_front();
    }
}

void LogHeaderCheck::addFault(const Segment& segment, HeaderFaults::Field field, const BatchHeader& header,
                              std::int64_t low, std::int64_t high)
{
    if (faults_.empty() || faults_.back().segment != &segment) {
        HeaderFaults faults;
        faults.segment = &segment;
        faults.first = header;
        faults.field = field;
        faults.low = low;
        faults.high = high;
        faults_.push_back(std::move(faults));
    }
    const bool base = field == HeaderFaults::Field::BaseOffset;
    const auto pos = static_cast<std::uint64_t>(header.pos.value);
    if (base) {
        context_.sawDamagedHeader(header.pos);
    }
    if (const std::optional<std::int64_t> right = rightValue(field, header, low, high)) {
        faults_.back().addPatch({pos + (base ? kBaseOffsetAt : kLeaderEpochAt),
                                 base ? fixedSize(FieldType::Int64) : fixedSize(FieldType::Int32),
                                 base ? header.baseOffset.value : header.partitionLeaderEpoch, *right});
    }
    const std::optional<OffsetSpan> inner = base && isWrapper(header) ? offsetsOf(header) : std::nullopt;
    const Offset first = Offset{low} + (inner ? 1 - inner->size() : 0);
    faults_.back().places.add({pos + (base ? kBaseOffsetAt : kLeaderEpochAt),
                               base ? fixedSize(FieldType::Int64) : fixedSize(FieldType::Int32),
                               base ? first : header.baseOffset});
}

void LogHeaderCheck::followMagic(const BatchHeader& header)
{
    if (header.magic < 0 || header.magic > 2) {
        return;
    }
    if (magic_ && *magic_ != header.magic) {
        const MagicStep step{segment_, header, *magic_};
        if (!firstStep_) {
            firstStep_ = step;
        }
        if (!stepDown_ && header.magic < *magic_) {
            stepDown_ = step;
        }
    }
    magic_ = header.magic;
}

void LogHeaderCheck::endSegment(const WalkSummary&)
{
    if (segment_->isActive()) {
        for (const Offset end : context_.knownLogEnds()) {
            resolveAtEnd(end);
        }
    }
    resolveSuspect(segment_->nextBase);
    checkLastBatch();
    reportWrongName();
    previousLast_ = lastOffset_;
}

void LogHeaderCheck::checkLastBatch()
{
    if (!segment_->isActive() || !last_ || lastFollowsBreak_) {
        return;
    }
    const std::optional<Offset> expected = storedOffsetFor(*last_, beforeLast_.value_or(segment_->base + -1) + 1);
    if (expected && jumpsByOneBit(*last_, *expected, context_.partition(), context_.knownLogEnds(),
                                  context_.compacted() != Tri::No)) {
        addFault(*segment_, HeaderFaults::Field::BaseOffset, *last_, expected->value, expected->value);
    }
}

void LogHeaderCheck::reportWrongName()
{
    if (!first_ || firstIsDamaged_) {
        return;
    }
    const Offset base = segment_->base;
    const bool whollyBelow = first_->lastOffset < base;
    const SegmentBeginning beginning{.firstOffset = first_->baseOffset,
                                     .previousLastOffset =
                                         context_.compacted() != Tri::Yes ? previousLast_ : std::nullopt};
    const auto continuesLaterSegment = [this] {
        return first_->pos.value <= 0 && laterSegmentEndsAt(context_.partition(), *segment_, first_->baseOffset);
    };
    if (!isMisnamed(*segment_, beginning, continuesLaterSegment)) {
        return;
    }
    const Tri recovers = context_.recovers(*segment_);
    const bool aborts = whollyBelow && recovers == Tri::Yes;
    FindingDraft finding =
        context_.draft("log-wrong-segment-name", aborts ? Severity::Fatal : Severity::Loss, *segment_);
    finding.places = {{static_cast<std::uint64_t>(first_->pos.value), first_->size, first_->baseOffset}};
    finding.fact("baseOffset", base).fact("firstOffset", first_->baseOffset);
    if (previousLast_) {
        finding.fact("previousLastOffset", *previousLast_);
    }
    if (aborts) {
        finding.variant("stops-startup");
    }
    if (const Segment* const other = context_.partition().segment(first_->baseOffset); other && other->log.size > 0) {
        finding.variant("name-taken");
    }
    context_.report(std::move(finding));
}

void LogHeaderCheck::reportFaults(HeaderFaults& faults)
{
    const BatchHeader& header = faults.first;
    FindingDraft finding = context_.draft("batch-header-outside-crc-damaged", Severity::Wrong, *faults.segment);
    if (faults.field == HeaderFaults::Field::BaseOffset) {
        finding.fact("baseOffset", header.baseOffset).fact("expectedBaseOffset", faults.low);
        if (faults.segment->isActive() && header.end() == faults.segment->log.size &&
            header.baseOffset.value < faults.low) {
            finding.variant("log-end").severity = Severity::Loss;
        }
    } else {
        finding.variant("leader-epoch")
            .fact("leaderEpoch", header.partitionLeaderEpoch)
            .fact("leaderEpochBefore", faults.low)
            .fact("leaderEpochAfter", faults.high);
    }
    finding.fact("batchPosition", header.pos);
    setPatches(finding, std::move(faults.patches));
    addPlaces(finding, std::move(faults.places));
    context_.report(std::move(finding));
}

void LogHeaderCheck::reportMagic()
{
    if (!firstStep_) {
        return;
    }
    // Compaction by 4.x writes old formats anew, so that an untouched older format may follow.
    const bool down = stepDown_ && context_.compacted() != Tri::Yes;
    const MagicStep& step = down ? *stepDown_ : *firstStep_;
    FindingDraft finding = context_.draft("log-mixed-magic", down ? Severity::Degraded : Severity::Info, *step.segment);
    finding.places = {{static_cast<std::uint64_t>(step.header.pos.value), step.header.size, step.header.baseOffset}};
    finding.fact("magicBefore", step.before).fact("magic", step.header.magic).fact("offset", step.header.baseOffset);
    if (!down) {
        finding.variant("upgrade");
    }
    context_.report(std::move(finding));
}

void LogHeaderCheck::endPartition()
{
    for (HeaderFaults& faults : faults_) {
        reportFaults(faults);
    }
    faults_.clear();
    reportMagic();
}

} // namespace

std::unique_ptr<WalkCheck> makeLogHeaderCheck(CheckContext& context, const RunContext& run)
{
    return std::make_unique<LogHeaderCheck>(context, run);
}

} // namespace core
