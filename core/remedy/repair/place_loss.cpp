// `place` states its loss before it asks for confirmation. Two kinds of offsets are kept apart:
//   - Lost: the original has them intact, and the copy does not. They come from the comparison of the two logs.
//   - Given up: the original has only corrupt bytes for them. They come from a walk through its segments. The journal
//     keeps them, so that a later check knows why the log has a gap there.

#include "core/remedy/repair/place_loss.h"

#include <algorithm>

#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// The ways in which the original, which is side A, has intact records that the copy lacks. FewerInBoth means that the
/// original's batch and the copy's each have records that the other lacks. Records means that the same offsets hold
/// other records.
constexpr RangeState kLossesOfOriginal[] = {RangeState::OnlyInA, RangeState::FewerInB, RangeState::FewerInBoth,
                                            RangeState::Records, RangeState::DamagedInB};

bool isLossOfOriginal(RangeState state)
{
    return std::ranges::count(kLossesOfOriginal, state) > 0;
}

/// A comparison counts all batches, but lists only its first ranges. Tells whether a loss is among the others.
bool hasUnlistedLoss(const Comparison& compared)
{
    return std::ranges::any_of(kLossesOfOriginal, [&compared](RangeState state) {
        std::uint64_t listedBatches = 0;
        for (const ComparedRange& range : compared.ranges) {
            if (range.state == state) {
                listedBatches += range.batches[numberOf(kSideOfOriginal)];
            }
        }
        return listedBatches != batchesOfOriginal(compared, state);
    });
}

/// Appends `lost`, or merges it into the last range if the two touch.
void appendLostRange(std::vector<LostRange>& ranges, LostRange lost, std::optional<Offset> logStart)
{
    // The records below the log start offset are deleted already, although their segment may still be there.
    if (logStart) {
        lost.from = std::max(lost.from, *logStart);
    }

    if (!ranges.empty() && ranges.back().to >= lost.from) {
        ranges.back().to = std::max(ranges.back().to, lost.to);
        ranges.back().bytes += lost.bytes;
    } else if (lost.from < lost.to) {
        ranges.push_back(std::move(lost));
    }
}

std::vector<LostRange> offsetsThatCopyLacks(const Comparison& compared, const std::string& dir)
{
    const ComparedCopy& original = compared.copy(kSideOfOriginal);
    std::vector<LostRange> lost;
    std::uint64_t unlistedBytes = original.logBytes;

    // A ComparedRange includes its last offset, and a LostRange does not.
    for (const ComparedRange& range : compared.ranges) {
        const std::uint64_t bytes = range.bytes[numberOf(kSideOfOriginal)];
        unlistedBytes -= std::min(unlistedBytes, bytes);
        if (isLossOfOriginal(range.state)) {
            appendLostRange(lost, {.from = range.from, .to = range.to + 1, .bytes = bytes, .dir = dir},
                            original.logStart);
        }
    }

    // A loss beyond the listed ranges can be anywhere in the rest of the log, so all of that counts. Ranges are only
    // left out of a full list, so there is a last one.
    if (original.logEnd && hasUnlistedLoss(compared)) {
        const Offset firstUnlisted = compared.ranges.back().to + 1;
        appendLostRange(lost, {.from = firstUnlisted, .to = *original.logEnd, .bytes = unlistedBytes, .dir = dir},
                        original.logStart);
    }
    return lost;
}

/// Adds the offsets that are missing in `segment` where it has corrupt bytes.
/// A file that cannot be read adds nothing, and neither do ranges beyond the limit. No intact record goes unannounced
/// by that. A later check only finds no explanation in the journal, and reports those offsets as missing.
void addCorruptOffsetsOf(const Segment& segment, const PartitionDir& partition, std::vector<LostRange>& ranges,
                         const RunContext& context)
{
    constexpr std::size_t kMostRanges = 10'000; // bounds the memory for a log that is corrupt throughout

    // Where the last intact batch ends, in the file and in offsets.
    std::uint64_t intactEnd = 0;
    Offset nextOffset = segment.base;

    // Skipped offsets alone are normal in a compacted log, and skipped bytes alone lose no record.
    const auto addGapBefore = [&](std::uint64_t position, Offset offset) {
        const bool skipsBytes = position > intactEnd;
        const bool skipsOffsets = offset > nextOffset;
        if (skipsBytes && skipsOffsets && ranges.size() < kMostRanges) {
            ranges.push_back({.from = nextOffset, .to = offset, .dir = partition.dir});
        }
    };
    const auto readBlock = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (batch.crcValid()) {
                addGapBefore(static_cast<std::uint64_t>(batch.header.pos.value), batch.header.baseOffset);
                nextOffset = batch.header.nextOffset();
                intactEnd = batch.header.end();
            }
        }
        return true;
    };
    const Result<FileContent> log = openFile(partition, segment.log.name);
    if (!log || !walkLog(log.value(), {}, context.withoutProgress(), readBlock)) {
        return;
    }

    // Corrupt bytes at the end of the file reach up to the next segment. For the active segment, only the checkpoints
    // tell how far the log went.
    const std::optional<Offset> checkpointedEnd = std::max(partition.highWatermark, partition.recoveryPoint);
    const std::optional<Offset> segmentEnd = segment.nextBase ? segment.nextBase : checkpointedEnd;
    if (segmentEnd) {
        addGapBefore(log.value().size(), *segmentEnd);
    }
}

} // namespace

std::uint64_t batchesOfOriginal(const Comparison& compared, RangeState state)
{
    return compared.batches[static_cast<std::size_t>(state)][numberOf(kSideOfOriginal)];
}

void addPlaceLoss(PlaceLoss& loss, const PartitionDir& original, const Comparison& compared, const RunContext& context)
{
    std::vector<LostRange> lost = offsetsThatCopyLacks(compared, original.dir);
    if (!lost.empty()) {
        std::ranges::move(lost, std::back_inserter(loss.ranges));
        loss.partitions.push_back(original.dir);
    }

    const ComparedCopy& counts = compared.copy(kSideOfOriginal);
    // `damagedBytes` are in no batch, and `unsound` counts batches with a wrong CRC or magic. The offsets are listed
    // even if the copy has restored them, because a later check only asks the journal about gaps that it finds.
    const bool isCorrupt = counts.damagedBytes > 0 || counts.unreadableBytes > 0 || counts.unsound > 0;
    if (isCorrupt) {
        std::vector<LostRange> corrupt;
        for (const Segment& segment : original.segments) {
            addCorruptOffsetsOf(segment, original, corrupt, context);
        }
        std::ranges::move(corrupt, std::back_inserter(loss.givenUp));
    }
}

} // namespace core
