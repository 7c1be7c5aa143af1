#include "core/records/compare/diff_walk.h"

#include <algorithm>

#include "core/format/inner_message.h"
#include "core/format/valid_batch.h"
#include "core/records/compare/diff_align.h"

namespace core {

namespace {

/// The cleaner keeps the offsets and the producer of a batch when it removes records or sets the delete horizon.
bool differByCompaction(const BatchHeader& a, const BatchHeader& b)
{
    const bool isSameBatch = !a.isLegacy() && !b.isLegacy() && a.baseOffset == b.baseOffset &&
                             a.lastOffset == b.lastOffset && a.producerId == b.producerId &&
                             a.baseSequence == b.baseSequence;
    const bool hasOtherHorizon =
        a.hasDeleteHorizon() != b.hasDeleteHorizon() || (a.hasDeleteHorizon() && a.baseTimestamp != b.baseTimestamp);
    return isSameBatch && (a.count != b.count || hasOtherHorizon);
}

/// Also if one of the batches is corrupt, as long as its header can be read.
bool seemWrittenByOtherLeaders(const DiffPair& pair)
{
    if (!pair.hasBoth()) {
        return false;
    }
    const std::optional<BatchHeader>& a = pair.units[kLeftSide]->batch;
    const std::optional<BatchHeader>& b = pair.units[kRightSide]->batch;
    return a && b && a->magic == b->magic && a->partitionLeaderEpoch != b->partitionLeaderEpoch && a->crc != b->crc;
}

} // namespace

std::optional<bool> isCompactedAt(const DiffSide& side, Offset offset)
{
    if (side.partition == nullptr) {
        return std::nullopt;
    }
    if (side.files.empty() || offset >= side.files.back().base) { // the active segment is never compacted
        return false;
    }
    return side.partition->root->known ? std::optional(side.partition->cleanerPoint > offset) : std::nullopt;
}

DiffWalk::DiffWalk(const DiffInput& input, const DiffCursor& from, const RunContext& context)
    : input_(input)
    , context_(context)
    , readers_{DiffReader(input.sides[kLeftSide], from.spots[kLeftSide], context),
               DiffReader(input.sides[kRightSide], from.spots[kRightSide], context)}
    , voters_(input.voters.begin(), input.voters.end())
    , pairs_(from.pairs)
    , bytes_(from.bytes)
{
}

DiffCursor DiffWalk::cursor() const
{
    return {{readers_[kLeftSide].spot(), readers_[kRightSide].spot()}, pairs_, bytes_};
}

std::uint64_t DiffWalk::passEqualBatches(std::uint64_t most)
{
    auto& [left, right] = readers_;
    if (!input_.holdsBatches() || !left.hasMore() || !right.hasMore()) {
        return 0;
    }
    const Bytes own = left.file().bytes().subspan(left.spot().pos);
    const Bytes other = right.file().bytes().subspan(right.spot().pos);

    Offset expected = left.spot().expected;
    std::uint64_t passed = 0;
    std::uint64_t batches = 0;
    BatchHeader header;
    while (passed < most && readValidBatch(own, passed, header) && header.baseOffset == expected &&
           header.end() <= other.size() &&
           isEqualBytes(own.subspan(passed, header.size), other.subspan(passed, header.size))) {
        expected = header.nextOffset();
        passed = header.end();
        ++batches;
    }

    if (batches > 0) {
        left.pass(passed, batches, expected, /*isDamage=*/false);
        right.pass(passed, batches, expected, /*isDamage=*/false);
        pairs_ += batches;
        bytes_ += 2 * passed;
    }
    return passed;
}

std::optional<DiffPair> DiffWalk::next()
{
    DiffPair pair{.number = pairs_,
                  .units = input_.holdsBatches() ? alignBatches(readers_) : alignEntries(readers_, input_.kind)};
    if (context_.stopRequested() || (!pair.units[kLeftSide] && !pair.units[kRightSide])) {
        return std::nullopt;
    }
    pair.state = pair.hasBoth() ? stateOfBoth(*pair.units[kLeftSide], *pair.units[kRightSide])
                                : reasonForAbsence(oppositeOf(pair.leadingSide()), pair.leadingUnit());
    prove(pair);
    passPair(pair);
    return pair;
}

PairState DiffWalk::stateOfBoth(const DiffUnit& left, const DiffUnit& right) const
{
    const bool areEqual = isEqualBytes(readers_[kLeftSide].bytesOf(left), readers_[kRightSide].bytesOf(right));
    if (readers_[kLeftSide].file().hasUnreadable(left.span) || readers_[kRightSide].file().hasUnreadable(right.span)) {
        return PairState::ReadError;
    }
    if (areEqual) {
        return left.isCorrupt ? PairState::EqualButCorrupt : PairState::Equal;
    }
    if (!left.isValidBatch() || !right.isValidBatch() || haveSameCheckedBytes(left, right)) {
        return PairState::OtherBytes;
    }
    if (left.batch->partitionLeaderEpoch != right.batch->partitionLeaderEpoch) {
        return PairState::Diverged;
    }
    return differByCompaction(*left.batch, *right.batch) ? PairState::Thinned : PairState::OtherBatch;
}

PairState DiffWalk::reasonForAbsence(std::size_t lacking, const DiffUnit& unit) const
{
    const DiffSide& side = input_.sides[lacking];
    const DiffSpot& spot = readers_[lacking].spot();
    const DiffReader& owner = readers_[oppositeOf(lacking)];
    if (!input_.holdsBatches()) {
        const bool isPreallocated = input_.kind == FileKind::OffsetIndex || input_.kind == FileKind::TimeIndex;
        const bool isZeros = textOf(owner.bytesOf(unit)).find_first_not_of('\0') == std::string_view::npos;
        return isPreallocated && isZeros ? PairState::Padding : PairState::Unexplained;
    }
    if (!unit.isValidBatch()) {
        return unit.isUnreadable ? PairState::ReadError : PairState::NoBatch;
    }
    if (spot.followsUnreadableFile) {
        return PairState::UnreadableFile;
    }

    const BatchHeader& batch = *unit.batch;
    const bool repeatsOffsets = batch.baseOffset < owner.spot().expected;
    if (!repeatsOffsets && batch.baseOffset < spot.expected) {
        return PairState::InOtherBatch;
    }
    if (repeatsOffsets || side.partition == nullptr) {
        return PairState::Unexplained;
    }

    const PartitionDir& replica = *side.partition;
    if (replica.logStart() > batch.lastOffset) {
        return PairState::BeforeStart;
    }
    const bool isAfterEnd =
        spot.file == side.files.size() && (side.files.empty() || batch.lastOffset >= side.files.back().base);
    const auto epochs = replica.leaderEpochs ? replica.leaderEpochs->entries : std::span<const EpochEntry>();
    const bool wasSuperseded = !epochs.empty() && !batch.isLegacy() &&
                               epochs.back().epoch > batch.partitionLeaderEpoch &&
                               epochs.back().startOffset <= batch.baseOffset;
    if (wasSuperseded) { // by a later leader, so this side will never fetch the batch
        return PairState::Unexplained;
    }
    if (isAfterEnd) {
        const bool hadMore = std::max(replica.highWatermark, replica.recoveryPoint) > batch.baseOffset;
        return hadMore || spot.followsDamage ? PairState::Missing : PairState::Lag;
    }
    if (const std::optional<bool> isCompacted = isCompactedAt(side, batch.lastOffset)) {
        return *isCompacted ? PairState::Compacted : PairState::Missing;
    }
    return PairState::Unexplained;
}

/// Diverged logs get no vote: after an unclean election, the majority is what Kafka truncates.
void DiffWalk::prove(DiffPair& pair)
{
    constexpr std::array kProvable{PairState::OtherBytes, PairState::OtherBatch, PairState::ReadError,
                                   PairState::Missing};
    if (std::ranges::count(kProvable, pair.state) == 0 || seemWrittenByOtherLeaders(pair) ||
        !haveSameTopicId(input_).value_or(true)) {
        return;
    }
    const auto isValid = [&pair](std::size_t side) { return pair.units[side] && pair.units[side]->isValidBatch(); };
    for (const std::size_t side : kBothSides) {
        if (!isValid(side)) {
            continue;
        }
        std::size_t votes = 1;
        std::optional<std::size_t> firstVoter;
        for (std::size_t voter = 0; voter < voters_.size(); ++voter) {
            if (voters_[voter].has(*pair.units[side]->batch, readers_[side].bytesOf(*pair.units[side]))) {
                firstVoter = firstVoter.value_or(voter);
                ++votes;
            }
        }
        const bool hasMajority = 2 * votes > voters_.size() + kBothSides.size();
        if (hasMajority || !isValid(oppositeOf(side))) {
            pair.provenSide = side;
            pair.confirmedBy = firstVoter;
        }
    }
}

/// Also gives the pair its offsets.
void DiffWalk::passPair(DiffPair& pair)
{
    // Of two copies of one batch, the base offset that is nearer to the preceding batch is believed.
    std::size_t believed = pair.leadingSide();
    if (pair.hasBoth() && !pair.provenSide && haveSameCheckedBytes(*pair.units[kLeftSide], *pair.units[kRightSide])) {
        const Offset expected = std::max(readers_[kLeftSide].spot().expected, readers_[kRightSide].spot().expected);
        believed = std::ranges::min(kBothSides, {}, [&](std::size_t side) {
            return static_cast<std::uint64_t>(pair.units[side]->batch->baseOffset - expected);
        });
    }

    if (const DiffUnit& unit = *pair.units[believed]; unit.isValidBatch()) {
        // A compressed message of the old formats stores only its last offset.
        const BatchHeader& batch = *unit.batch;
        const Offset expected = std::max(readers_[believed].spot().expected, readers_[believed].fileBase());
        pair.offsets = {isWrapper(batch) ? std::min(expected, batch.lastOffset) : batch.baseOffset, batch.lastOffset};
        const std::int64_t records = batch.isLegacy() ? batch.nextOffset() - pair.offsets->first : batch.count;
        pair.records = std::clamp<std::int64_t>(records, 0, INT32_MAX);
    }

    for (const std::size_t side : kBothSides) {
        const std::optional<DiffUnit>& unit = pair.units[side];
        if (!unit) {
            continue;
        }
        std::optional<Offset> expected;
        if (pair.offsets && (pair.hasBoth() || readers_[side].logFront().isInOrder)) {
            const bool hasOwnOffsets = unit->isValidBatch() && pair.state != PairState::OtherBytes;
            expected = hasOwnOffsets ? unit->batch->nextOffset() : pair.offsets->last + 1;
        }
        readers_[side].pass(unit->span.size(), 1, expected, unit->isCorrupt);
        bytes_ += unit->span.size();
    }
    ++pairs_;
}

} // namespace core
