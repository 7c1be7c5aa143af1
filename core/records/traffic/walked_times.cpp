#include "core/records/traffic/walked_times.h"

#include <algorithm>

#include "core/base/clock.h"
#include "core/storage/segment/segment_summaries.h"
#include "core/storage/segment/tail_of_zeros.h"
#include "core/storage/segment/walk_order.h"

namespace core {

namespace {

constexpr std::uint64_t kTrafficPiecesOfSegment = 64;
constexpr std::uint64_t kLeastTrafficPieceBytes = std::uint64_t{1} << 20;

/// A check keeps the summaries of thousands of small segments.
std::size_t mostWalkedCellsOf(const Segment& segment)
{
    constexpr std::uint64_t kLogBytesPerCell = 16'384;
    return static_cast<std::size_t>(std::clamp<std::uint64_t>(segment.log.size / kLogBytesPerCell, 48, 512));
}

} // namespace

WalkedTimesBuilder::WalkedTimesBuilder(const Segment& segment)
    : pieceBytes_(std::max(segment.log.size / kTrafficPiecesOfSegment, kLeastTrafficPieceBytes))
    , nextOffset_(segment.base)
    , cells_(mostWalkedCellsOf(segment))
{
}

void WalkedTimesBuilder::take(const WalkBlock& block)
{
    visitInOrder(
        block,
        [this](const WalkedBatch& batch) {
            batch.crcValid() ? takeBatch(batch.header) : takeDamage();
            return true;
        },
        [this](const DamagedRange& range) {
            if (!isTailOfZeros(range)) {
                takeDamage();
            }
            return true;
        });
}

/// Corrupt bytes can hold readable records of any time.
void WalkedTimesBuilder::takeDamage()
{
    holes_.takeDamage();
    pieces_.back().mayHaveOlder = true;
}

void WalkedTimesBuilder::takeBatch(const BatchHeader& batch)
{
    holes_.takeBatch(batch);
    const auto pos = static_cast<std::uint64_t>(batch.pos.value);
    if (pos - pieces_.back().from >= pieceBytes_) {
        pieces_.back().to = pos;
        pieces_.push_back({.from = pos});
    }

    const Offset firstOffset = batch.count < 0 ? nextOffset_ : batch.baseOffset;
    nextOffset_ = batch.nextOffset();
    const std::int64_t records =
        batch.count < 0 ? std::clamp<std::int64_t>(nextOffset_ - firstOffset, 1, INT32_MAX) : batch.count;
    if (batch.isControl() || records == 0) {
        return;
    }

    const std::int64_t first = firstTimeOf(batch);
    const std::int64_t last = batch.maxTimestamp.value;
    TrafficPiece& piece = pieces_.back();
    includeTime(piece.times, TimestampMs{first});
    includeTime(piece.times, batch.maxTimestamp);
    piece.mayHaveOlder = piece.mayHaveOlder || (records > 1 && batch.timestampType() == TimestampType::CreateTime);

    // One record has the largest timestamp. It may be dated far ahead, so the others count as of the first one's time.
    const auto bytes = static_cast<std::int64_t>(batch.size);
    const std::int64_t atLast = first == last || records == 1 ? records : 1;
    const std::int64_t bytesAtLast = atLast == records ? bytes : bytes / records;
    const auto addAt = [&](std::int64_t time, Offset offset, std::int64_t count, std::int64_t size) {
        if (count > 0 && time < kYear10000) {
            cells_.add({.first = time, .last = time, .offset = offset.value, .records = count, .bytes = size});
        }
    };
    addAt(first, firstOffset, records - atLast, bytes - bytesAtLast);
    addAt(last, atLast == records ? firstOffset : batch.lastOffset, atLast, bytesAtLast);
}

std::shared_ptr<const WalkedTimes> WalkedTimesBuilder::finish(const FileContent& log, SegmentSummaries* summaries) const
{
    WalkedTimes walked{.cells = cells_.cells(), .pieces = pieces_, .holes = holes_.holes(), .ends = holes_.ends()};
    walked.pieces.back().to = log.size();

    const std::size_t bytes = sizeof(WalkedTimes) + walked.cells.size() * sizeof(TimeCell) +
                              walked.pieces.size() * sizeof(TrafficPiece) + walked.holes.size() * sizeof(TrafficHole);
    auto part = std::make_shared<const WalkedTimes>(std::move(walked));
    if (summaries != nullptr && summaries->wants(log)) {
        summaries->keepBulky(log, part, bytes, /*inputs=*/0);
    }
    return part;
}

std::shared_ptr<const WalkedTimes> findWalkedTimes(const FileContent& log, const RunContext& context)
{
    return context.summaries != nullptr ? context.summaries->find<WalkedTimes>(log) : nullptr;
}

} // namespace core
