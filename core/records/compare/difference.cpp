#include "core/records/compare/difference.h"

#include <algorithm>

#include "core/records/compare/diff_walk.h"

namespace core {

namespace {

constexpr std::uint64_t kMostLandmarks = 2048;
constexpr std::uint64_t kLeastLandmarkSpacing = std::uint64_t{16} << 10;

bool continuesStretch(const DiffStretch& stretch, const DiffPair& pair)
{
    if (pair.state != stretch.first.state) {
        return false;
    }
    return !isDifference(pair.state) ||
           (!pair.hasBoth() && !stretch.first.hasBoth() && pair.leadingSide() == stretch.first.leadingSide());
}

/// `previous` is null for the first stretch.
DiffStretch stretchAfter(const DiffStretch* previous, const DiffPair& pair)
{
    DiffStretch stretch{.first = pair, .offsets = pair.offsets};
    if (previous != nullptr) {
        stretch.number = previous->number + 1;
        stretch.differencesBefore = previous->differencesBefore + (isDifference(previous->first.state) ? 1 : 0);
    }
    return stretch;
}

void extendStretch(DiffStretch& stretch, const DiffPair& pair, const DiffCursor& end)
{
    stretch.end = end;
    stretch.records += pair.records;
    stretch.bytes += pair.leadingUnit().span.size();
    stretch.lastFile = pair.leadingUnit().file;
    if (stretch.offsets && pair.offsets) {
        stretch.offsets->last = pair.offsets->last;
    }
}

class DiffCounter {
public:
    DiffCounter(const DiffInput& input, const DiffWalk& walk, DiffTotals& totals)
        : input_(input)
        , walk_(walk)
        , totals_(totals)
    {
    }

    /// `before`: where the walk stood before it read the pair.
    void countPair(const DiffPair& pair, const DiffCursor& before)
    {
        for (const std::size_t side : kBothSides) {
            const std::optional<DiffUnit>& unit = pair.units[side];
            totals_.sides[side].hasDamage |= unit && (unit->isCorrupt || unit->isUnreadable);
        }
        if (pair.provenSide) {
            totals_.sides[oppositeOf(*pair.provenSide)].restorable += pair.records;
            const bool isSameVoter = !std::exchange(hasProof_, true) || totals_.confirmedBy == pair.confirmedBy;
            totals_.confirmedBy = isSameVoter ? pair.confirmedBy : std::nullopt;
        }
        if (pair.offsets && !totals_.commonGap) {
            noteCommonGap(pair.offsets->first, before);
        }
    }

    void countStretch(const DiffPair& first)
    {
        const PairState state = first.state;
        totals_.hasCommonDamage |= state == PairState::EqualButCorrupt;
        totals_.hasCompaction |= state == PairState::Compacted || state == PairState::Thinned;
        if (state == PairState::Lag) {
            totals_.laggingSide = oppositeOf(first.leadingSide());
        }
        if (state == PairState::Diverged && !totals_.divergence) {
            totals_.divergence = first.offsets->first;
        }
        if (!isDifference(state)) {
            return;
        }
        if (!isHarmlessDifference(state)) {
            totals_.firstHarmful = totals_.firstHarmful.value_or(totals_.differences);
            countHarm(first);
        }
        ++totals_.differences;
    }

private:
    void countHarm(const DiffPair& pair)
    {
        if (!pair.hasBoth()) {
            ++totals_.ranges;
            return;
        }
        const Bytes left = walk_.reader(kLeftSide).bytesOf(*pair.units[kLeftSide]);
        const Bytes right = walk_.reader(kRightSide).bytesOf(*pair.units[kRightSide]);
        if (pair.state != PairState::OtherBytes || left.size() != right.size() || !input_.holdsBatches()) {
            ++totals_.units;
            return;
        }
        for (std::size_t i = 0; i < left.size(); ++i) {
            totals_.bytes += left[i] != right[i] ? 1U : 0U;
        }
    }

    void noteCommonGap(Offset next, const DiffCursor& before)
    {
        const auto& [left, right] = before.spots;
        const Offset expected = std::max(left.expected, right.expected);
        if (left.units == 0 || right.units == 0 || left.followsDamage || right.followsDamage || next <= expected) {
            return;
        }
        const std::optional<bool> inLeft = isCompactedAt(input_.sides[kLeftSide], expected);
        const std::optional<bool> inRight = isCompactedAt(input_.sides[kRightSide], expected);
        const bool isKnown = inLeft.has_value() || inRight.has_value();
        if (isKnown && !inLeft.value_or(false) && !inRight.value_or(false)) {
            totals_.commonGap = {expected, next + -1};
        }
    }

    const DiffInput& input_;
    const DiffWalk& walk_;
    DiffTotals& totals_;
    bool hasProof_ = false;
};

std::uint64_t bytesOfBothSides(const DiffInput& input)
{
    std::uint64_t total = 0;
    for (const DiffSide& side : input.sides) {
        for (const DiffFile& file : side.files) {
            total += file.size;
        }
    }
    return total;
}

} // namespace

Result<std::shared_ptr<const Difference>> Difference::find(DiffInput input, const RunContext& context)
{
    const auto found = std::make_shared<Difference>();
    found->input_ = std::move(input);
    found->landmarks_.emplace_back();
    const std::uint64_t total = bytesOfBothSides(found->input_);
    const std::uint64_t spacing = std::max(total / kMostLandmarks, kLeastLandmarkSpacing);

    const RunContext quiet = context.withoutProgress();
    DiffWalk walk(found->input_, {}, quiet);
    DiffTotals& totals = found->totals_;
    DiffCounter counter(found->input_, walk, totals);
    std::optional<DiffStretch> stretch;
    while (const std::optional<DiffPair> pair = walk.next()) {
        counter.countPair(*pair, stretch ? stretch->end : DiffCursor());
        if (!stretch || !continuesStretch(*stretch, *pair)) {
            if (stretch && found->landmarks_.back().pairs > stretch->first.number) {
                found->kept_.push_back(*stretch);
            }
            stretch = stretchAfter(stretch ? &*stretch : nullptr, *pair);
            counter.countStretch(*pair);
        }
        extendStretch(*stretch, *pair, walk.cursor());
        if (pair->state == PairState::Equal && stretch->offsets) {
            stretch->bytes += walk.passEqualBatches(spacing / 2);
            stretch->end = walk.cursor();
            stretch->offsets->last = stretch->end.spots[kLeftSide].expected + -1;
        }

        if (stretch->end.bytes - found->landmarks_.back().bytes >= spacing) {
            found->landmarks_.push_back(stretch->end);
            context.report(stretch->end.bytes, total);
        }
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "the comparison was cancelled"};
    }

    if (stretch) {
        found->kept_.push_back(*stretch);
    }
    totals.pairs = walk.cursor().pairs;
    for (const std::size_t side : kBothSides) {
        const std::vector<DiffFile>& files = found->input_.sides[side].files;
        totals.sides[side].end =
            std::max(walk.reader(side).spot().expected, files.empty() ? Offset() : files.back().base);
        totals.failure = totals.failure ? totals.failure : walk.reader(side).failure();
    }
    return std::shared_ptr<const Difference>(found);
}

std::vector<DiffStretch> Difference::stretchesFrom(const StretchTest& isReached, std::size_t count,
                                                   const RunContext& context) const
{
    std::vector<DiffStretch> wanted;
    const auto offer = [&](const DiffStretch& stretch) {
        if (wanted.size() < count && (!wanted.empty() || isReached(stretch))) {
            wanted.push_back(stretch);
        }
    };

    // Only the short stretches between two kept ones are walked again.
    for (auto kept = std::ranges::find_if(kept_, isReached); kept != kept_.end() && wanted.size() < count; ++kept) {
        const DiffStretch* previous = kept == kept_.begin() ? nullptr : &*std::prev(kept);
        DiffWalk walk(input_, previous != nullptr ? previous->end : DiffCursor(), context);
        std::optional<DiffStretch> stretch;
        while (walk.cursor().pairs < kept->first.number && wanted.size() < count) {
            const std::optional<DiffPair> pair = walk.next();
            if (!pair) {
                return wanted;
            }
            if (!stretch) {
                stretch = stretchAfter(previous, *pair);
            } else if (!continuesStretch(*stretch, *pair)) {
                offer(*stretch);
                stretch = stretchAfter(&*stretch, *pair);
            }
            extendStretch(*stretch, *pair, walk.cursor());
        }
        if (stretch) {
            offer(*stretch);
        }
        offer(*kept);
    }
    return wanted;
}

std::optional<DiffStretch> Difference::firstStretch(const StretchTest& isReached, const RunContext& context) const
{
    const std::vector<DiffStretch> found = stretchesFrom(isReached, 1, context);
    return found.empty() ? std::nullopt : std::optional(found.front());
}

std::vector<DiffStretch> Difference::stretches(std::uint64_t first, std::size_t count, const RunContext& context) const
{
    return stretchesFrom([first](const DiffStretch& each) { return each.number >= first; }, count, context);
}

std::optional<DiffStretch> Difference::stretchOfPair(std::uint64_t pair, const RunContext& context) const
{
    return firstStretch([pair](const DiffStretch& each) { return each.end.pairs > pair; }, context);
}

std::optional<DiffStretch> Difference::stretchOfDifference(std::uint64_t number, const RunContext& context) const
{
    const auto isReached = [number](const DiffStretch& each) {
        return each.differencesBefore + (isDifference(each.first.state) ? 1 : 0) > number;
    };
    return firstStretch(isReached, context);
}

std::optional<DiffStretch> Difference::stretchOfOffset(Offset offset, const RunContext& context) const
{
    const auto isReached = [offset](const DiffStretch& each) {
        return std::max(each.end.spots[kLeftSide].expected, each.end.spots[kRightSide].expected) > offset;
    };
    return firstStretch(isReached, context);
}

std::vector<DiffPair> Difference::pairs(std::uint64_t first, std::size_t count, const RunContext& context) const
{
    DiffWalk walk(input_, *std::prev(std::ranges::upper_bound(landmarks_, first, {}, &DiffCursor::pairs)), context);
    std::vector<DiffPair> wanted;
    while (wanted.size() < count) {
        const std::optional<DiffPair> pair = walk.next();
        if (!pair) {
            break;
        }
        if (pair->number >= first) {
            wanted.push_back(*pair);
        }
    }
    return wanted;
}

} // namespace core
