// Each valid batch is compared with the one before it. Damage or skipped offsets between them make a hole, which stays
// open to correction until the next one is found.

#include "core/records/traffic/holes.h"

#include <algorithm>
#include <utility>

namespace core {

std::int64_t firstTimeOf(const BatchHeader& batch)
{
    const bool hasOwnTime = batch.timestampType() == TimestampType::CreateTime && !batch.hasDeleteHorizon() &&
                            batch.baseTimestamp.value >= 0;
    return (hasOwnTime ? std::min(batch.baseTimestamp, batch.maxTimestamp) : batch.maxTimestamp).value;
}

void JoinedHoles::add(const TrafficHole& hole)
{
    append(hole);
    while (holes_.size() > most_) {
        joinedWithinMs_ = 2 * joinedWithinMs_ + 1;
        for (const TrafficHole& each : std::exchange(holes_, {})) {
            append(each);
        }
    }
}

void JoinedHoles::append(const TrafficHole& next)
{
    const auto sameKind = std::ranges::find(holes_.rbegin(), holes_.rend(), next.isCorrupt, &TrafficHole::isCorrupt);
    const bool joins = sameKind != holes_.rend() && next.times.first - sameKind->times.last <= joinedWithinMs_ &&
                       sameKind->times.first - next.times.last <= joinedWithinMs_;
    if (joins) {
        sameKind->times.include(next.times);
    } else {
        holes_.push_back(next);
    }
}

void HoleFinder::takeBatch(const BatchHeader& batch)
{
    if (!ends_.last) {
        ends_.first = ends_.last = batch;
        ends_.endsCorrupt = false;
        return;
    }

    // Offsets that go back show that either this batch or those since the latest hole are misplaced.
    if (batch.lastOffset <= ends_.last->lastOffset) {
        ends_.endsCorrupt = true;
        if (!latest_ || batch.lastOffset <= latest_->before.lastOffset) {
            return;
        }
        ends_.last = std::exchange(latest_, std::nullopt)->before;
    }

    // A compressed message of magic 0 or 1 hides its first offset, and so whether any were skipped.
    const BatchHeader& before = *ends_.last;
    const bool skipsOffsets = batch.count >= 0 && batch.baseOffset > before.nextOffset();
    const bool lacksOwnOffsets = batch.count >= 0 && batch.count <= batch.lastOffset - batch.baseOffset;
    std::optional<TimeSpan> times;
    if (ends_.endsCorrupt || skipsOffsets || lacksOwnOffsets) {
        includeTime(times, before.maxTimestamp);
        includeTime(times, lacksOwnOffsets ? batch.maxTimestamp : TimestampMs{firstTimeOf(batch)});
    }
    if (times) {
        if (latest_) {
            settled_.add(latest_->hole);
        }
        latest_ = {{.times = *times, .isCorrupt = ends_.endsCorrupt, .from = before.nextOffset()}, before};
    }
    ends_.last = batch;
    ends_.endsCorrupt = false;
}

void HoleFinder::takeDamage()
{
    ends_.beginsCorrupt = ends_.beginsCorrupt || !ends_.first;
    ends_.endsCorrupt = true;
}

void HoleFinder::takeSegment(const SegmentEnds& segment)
{
    if (segment.beginsCorrupt) {
        takeDamage();
    }
    if (segment.first) {
        takeBatch(*segment.first);
        ends_.last = segment.last;
        ends_.endsCorrupt = segment.endsCorrupt;
    }
}

std::vector<TrafficHole> HoleFinder::holes() const
{
    JoinedHoles all = settled_;
    if (latest_) {
        all.add(latest_->hole);
    }
    return all.holes();
}

} // namespace core
