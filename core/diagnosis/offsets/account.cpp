#include "core/diagnosis/offsets/account.h"

#include <algorithm>
#include <cmath>

#include "core/format/file_name.h"

namespace core {

namespace {

/// How many of the holes of `range` lie below `span`, which begins strictly inside it, so that the part below is never
/// empty. Only the number of holes is known. A caller cuts out a span because it lacks records, so the span takes holes
/// first, and its two sides share the rest by size. That share is an estimate, and the total stays right.
std::int64_t holesBelowSpan(const AccountRange& range, OffsetSpan span)
{
    const std::int64_t sizeInside = std::min(span.to, range.offsets.to) - span.from;
    const auto sizeBelow = static_cast<double>(OffsetSpan{range.offsets.from, span.from}.size());
    const auto sizeAbove = static_cast<double>(OffsetSpan{span.from, range.offsets.to}.size() - sizeInside);
    const auto holesOutside = static_cast<double>(std::max<std::int64_t>(range.holes - sizeInside, 0));

    const double share = holesOutside * sizeBelow / (sizeBelow + sizeAbove);
    return std::min(range.holes, static_cast<std::int64_t>(std::ceil(share)));
}

/// Makes a range begin at `cut`, which is one of the two ends of `span`.
void splitRangeAt(std::vector<AccountRange>& ranges, Offset cut, OffsetSpan span)
{
    const auto low =
        std::ranges::upper_bound(ranges, cut, {}, [](const AccountRange& each) { return each.offsets.to; });
    if (low == ranges.end() || low->offsets.from >= cut) {
        return;
    }

    // At the beginning of the span, the lower part is outside it, and gets its share of the holes. At the end of the
    // span, the lower part is the one inside it, and takes as many holes as it can hold.
    const std::int64_t lowHoles = cut == span.from ? holesBelowSpan(*low, span) : low->holes;
    AccountRange high = *low;
    low->offsets.to = cut;
    low->holes = std::min(lowHoles, low->offsets.size());
    high.offsets.from = cut;
    high.holes -= low->holes;
    ranges.insert(std::next(low), std::move(high));
}

} // namespace

bool isLessSerious(OffsetState a, OffsetState b)
{
    return std::ranges::find(kOffsetStates, a) < std::ranges::find(kOffsetStates, b);
}

bool Witness::isOrphan() const
{
    return kind == Kind::OffsetIndex || kind == Kind::TimeIndex || kind == Kind::TxnIndex || kind == Kind::Snapshot;
}

std::string Witness::fileName() const
{
    switch (kind) {
    case Kind::OffsetIndex:
        return segmentFileName(offset, ".index");
    case Kind::TimeIndex:
        return segmentFileName(offset, ".timeindex");
    case Kind::TxnIndex:
        return segmentFileName(offset, ".txnindex");
    case Kind::Snapshot:
        return segmentFileName(offset, ".snapshot");
    case Kind::EmptiedSegment:
    case Kind::CutSegment:
        return segmentFileName(offset, ".log");
    default:
        return {};
    }
}

const Witness* AccountRange::witness(Witness::Kind kind) const
{
    const auto found = std::ranges::find(witnesses, kind, &Witness::kind);
    return found == witnesses.end() ? nullptr : &*found;
}

Offset Account::logStart() const
{
    const bool hasDeleted = !ranges.empty() && ranges.front().state == OffsetState::Deleted;
    return hasDeleted ? ranges.front().offsets.to : Offset{};
}

const AccountRange* Account::at(Offset offset) const
{
    const auto found =
        std::ranges::upper_bound(ranges, offset, {}, [](const AccountRange& each) { return each.offsets.to; });
    return found == ranges.end() || offset < found->offsets.from ? nullptr : &*found;
}

std::int64_t Account::count(OffsetState state) const
{
    std::int64_t sum = 0;
    for (const AccountRange& range : ranges) {
        if (range.state == state) {
            sum += range.offsets.size() - range.holes;
        }
        if (range.holeState == state) {
            sum += range.holes;
        }
    }
    return sum;
}

std::vector<AccountRange*> Account::cutOut(OffsetSpan span)
{
    if (span.to > end()) {
        ranges.push_back(
            {.offsets = {end(), span.to}, .state = OffsetState::Missing, .location = AccountRange::Location::End});
    }
    splitRangeAt(ranges, span.from, span);
    splitRangeAt(ranges, span.to, span);

    std::vector<AccountRange*> inside;
    auto range =
        std::ranges::lower_bound(ranges, span.from, {}, [](const AccountRange& each) { return each.offsets.from; });
    for (; range != ranges.end() && range->offsets.to <= span.to; ++range) {
        inside.push_back(&*range);
    }
    return inside;
}

OffsetSet offsetsWhere(const Account& account, const std::function<bool(const AccountRange&)>& holds)
{
    std::vector<OffsetSpan> spans;
    for (const AccountRange& range : account.ranges) {
        if (holds(range)) {
            spans.push_back(range.offsets);
        }
    }
    return OffsetSet(std::move(spans));
}

OffsetSet offsetsIn(const Account& account, OffsetState state)
{
    return offsetsWhere(account, [state](const AccountRange& range) { return range.state == state; });
}

} // namespace core
