#include "core/storage/segment/segment_outline.h"

#include <algorithm>
#include <map>

#include "core/format/codec/batch_writer.h"

namespace core {

namespace {

/// Hands the parts of an outline to a sink, one in each block, and adds them up as a walk does.
class OutlineDelivery {
public:
    OutlineDelivery(const FileContent& log, const SegmentOutline& outline, const WalkSink& sink)
        : log_(log)
        , outline_(outline)
        , sink_(sink)
    {
    }

    void deliver(const WalkedBatch& batch)
    {
        count(batch);
        goesOn_ = goesOn_ && sink_({{&batch, 1}, {}, &log_, &outline_});
    }

    /// Takes those that begin before `pos` off the front of `ranges`.
    void deliverDamageBefore(std::uint64_t pos, std::span<const DamagedRange>& ranges)
    {
        while (!ranges.empty() && static_cast<std::uint64_t>(ranges.front().from.value) < pos) {
            summary_.damagedBytes += ranges.front().bytes;
            goesOn_ = goesOn_ && sink_({{}, ranges.first(1), &log_, &outline_});
            ranges = ranges.subspan(1);
        }
    }

    void deliverFromFile(const WalkedBatch& merged, const RunContext& context)
    {
        count(merged);
        const WalkOptions bytes{.from = static_cast<std::uint64_t>(merged.header.pos.value), .to = merged.header.end()};
        const auto handOn = [this](const WalkBlock& block) { return goesOn_ = goesOn_ && sink_(block); };
        if (!walkLog(log_, bytes, context.withoutProgress(), handOn)) {
            goesOn_ = false;
        }
    }

    bool goesOn() const { return goesOn_; }
    const WalkSummary& summary() const { return summary_; }

private:
    void count(const WalkedBatch& batch)
    {
        summary_.batches += batch.batches();
        if (!batch.crcValid()) {
            ++summary_.badCrc;
            return;
        }
        summary_.records += static_cast<std::uint64_t>(std::max(batch.header.count, 0));
        summary_.maxTimestamp = std::max(summary_.maxTimestamp, batch.header.maxTimestamp);
        summary_.firstOffset = summary_.firstOffset.value_or(batch.header.baseOffset);
        summary_.nextOffset = batch.header.nextOffset();
    }

    const FileContent& log_;
    const SegmentOutline& outline_;
    const WalkSink& sink_;
    WalkSummary summary_;
    bool goesOn_ = true;
};

} // namespace

Result<WalkSummary> SegmentOutline::replay(const FileContent& log, std::uint64_t from, const RunContext& context,
                                           const WalkSink& sink, const NeedsBatches& needsBatches) const
{
    OutlineDelivery delivery(log, *this, sink);
    std::span<const DamagedRange> damage(std::ranges::upper_bound(damage_, from, {}, &DamagedRange::end),
                                         damage_.end());
    std::map<std::int64_t, std::uint32_t> recordsByProducer; // up to the end of its latest landmark

    const auto end = firstLandmarkFrom(log.size());
    for (auto landmark = firstLandmarkFrom(from); landmark != end && delivery.goesOn(); ++landmark) {
        const BatchHeader& header = landmark->header;
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        delivery.deliverDamageBefore(pos, damage);

        const bool followsMerged = landmark != landmarks_.begin() && pos > from &&
                                   landmark->before.batches > std::prev(landmark)->before.batches + 1;
        if (followsMerged) {
            const WalkedBatch merged = mergedBetween(*std::prev(landmark), *landmark);
            if (needsBatches && needsBatches(merged.header)) {
                delivery.deliverFromFile(merged, context);
            } else {
                delivery.deliver(merged);
            }
        }

        std::uint32_t& known = recordsByProducer[header.producerId];
        const std::uint32_t before = landmark->producerRecordsBefore;
        delivery.deliver({.header = header,
                          .computedCrc = landmark->computedCrc,
                          .mergedRecordsOfProducer = before == 0 ? 0 : before - known});
        known = before + static_cast<std::uint32_t>(header.count);
    }
    delivery.deliverDamageBefore(log.size(), damage);
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "the scan was cancelled"};
    }

    WalkSummary summary = delivery.summary();
    summary.goodPrefix = goodPrefix_;
    summary.bytes = log.size() - from;
    summary.fileChanged = log.changedWhileReading();
    return summary;
}

/// It has the time of the landmark before it. The newest and the oldest batch are landmarks, so no extreme is lost.
WalkedBatch SegmentOutline::mergedBetween(const Landmark& before, const Landmark& after)
{
    Sums first = before.before;
    first.add(before.header);
    const std::uint32_t batches = after.before.batches - first.batches;
    const bool allTransactional = after.before.transactional - first.transactional == batches;
    const auto records = static_cast<std::int32_t>(after.header.baseOffset - before.header.nextOffset());

    return {.header = {.pos = {static_cast<std::int64_t>(before.header.end())},
                       .size = static_cast<std::uint64_t>(after.header.pos.value) - before.header.end(),
                       .baseOffset = before.header.nextOffset(),
                       .lastOffset = after.header.baseOffset + -1,
                       .baseTimestamp = before.header.maxTimestamp,
                       .maxTimestamp = before.header.maxTimestamp,
                       .partitionLeaderEpoch = before.header.partitionLeaderEpoch,
                       .count = records,
                       .lastOffsetDelta = records - 1,
                       .attributes = static_cast<std::int16_t>(allTransactional ? kTransactionalAttribute : 0)},
            .mergedBatches = batches};
}

std::vector<SegmentOutline::Landmark>::const_iterator SegmentOutline::firstLandmarkFrom(std::uint64_t pos) const
{
    return std::ranges::partition_point(
        landmarks_, [pos](const Landmark& each) { return static_cast<std::uint64_t>(each.header.pos.value) < pos; });
}

bool SegmentOutline::canReplayFrom(std::uint64_t pos) const
{
    const auto next = firstLandmarkFrom(pos);
    const bool beginsOne = next != landmarks_.end() && static_cast<std::uint64_t>(next->header.pos.value) == pos;
    const bool endsOne = next != landmarks_.begin() && std::prev(next)->header.end() == pos;
    return pos == 0 || beginsOne || endsOne;
}

std::uint64_t SegmentOutline::landmarkBefore(std::uint64_t pos) const
{
    const auto next = firstLandmarkFrom(pos);
    return next == landmarks_.begin() ? 0 : static_cast<std::uint64_t>(std::prev(next)->header.pos.value);
}

bool SegmentOutline::isExactAt(Offset offset) const
{
    const auto section = std::ranges::lower_bound(sections_, offset, {}, &Section::last);
    return section == sections_.end() || offset <= section->lastOfFirstBatch;
}

bool SegmentOutline::fits(const Segment& segment) const
{
    if (sections_.empty()) {
        return true;
    }
    const Offset last = sections_.back().last;
    return sections_.front().first >= segment.base && last - segment.base <= INT32_MAX &&
           (segment.isActive() || last < *segment.nextBase);
}

TimestampMs SegmentOutline::maxTimestamp() const
{
    TimestampMs largest{-1};
    for (const Landmark& landmark : landmarks_) {
        if (landmark.computedCrc == landmark.header.crc) {
            largest = std::max(largest, landmark.header.maxTimestamp);
        }
    }
    return largest;
}

std::uint64_t SegmentOutline::digestOfMerged(const BatchHeader& merged) const
{
    const auto after = firstLandmarkFrom(merged.end());
    const Landmark& before = *std::prev(after);
    return after->before.digest - before.before.digest - digestOfBatch(before.header);
}

BatchInBytes SegmentOutline::locate(Bytes log, const BatchHeader& header) const
{
    BatchInBytes batch{log, header};
    const auto copy =
        header.isControl() ? std::ranges::lower_bound(markers_, header.pos, {}, &MarkerCopy::inLog) : markers_.end();
    if (copy != markers_.end() && copy->inLog == header.pos) {
        batch.bytes = markerBytes_;
        batch.header.pos = copy->inCopies;
    }
    return batch;
}

} // namespace core
