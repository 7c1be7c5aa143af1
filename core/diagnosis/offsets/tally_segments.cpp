// A tally (OffsetTally) lists which offsets of a replica are in intact batches, where bytes are corrupt, and which
// segments were not read. It explains nothing: make_account.h later turns it into the offset summary that users see.
//
// tallySegmentOnce() walks a segment, which means that it reads every batch header and checks the CRC. For the other
// segments, addUnread() only notes up to which offset they reach. The glance functions find that from the last batch
// headers, and checkpointedEnd() from the checkpoints and file names.

#include "core/diagnosis/offsets/tally_segments.h"

#include <algorithm>

#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/inner_message.h"
#include "core/storage/damage/misdirected.h"
#include "core/storage/segment/walk.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

/// Whether a batch with a valid CRC can follow the offset `reached` in this segment. The CRC does not cover the base
/// offset, so a valid batch can still name wrong offsets.
bool fitsInSegment(const BatchHeader& header, const Segment& segment, Offset reached)
{
    const bool inOrder = header.baseOffset >= reached && header.lastOffset >= header.baseOffset;
    // The active segment has no next one to bound it, so only a leap that no log can make is rejected there.
    return inOrder && header.lastOffset < segment.nextBase.value_or(reached + kMostMissingOffsets);
}

/// Whether the batch leaps over offsets, and the next one goes on as if it had not. Its base offset is then wrong, and
/// would displace all batches up to there.
bool leapsAlone(const BatchHeader& header, const FileContent& log, Offset reached)
{
    if (header.baseOffset == reached || isWrapper(header)) {
        return false;
    }
    const std::optional<BatchHeader> next = readBatchHeader(log.bytes(), header.end());
    return next && next->baseOffset == reached + (header.nextOffset() - header.baseOffset);
}

bool isAmongMisdirected(const BatchHeader& header, const std::vector<MisdirectedBatches>& misdirected)
{
    return std::ranges::any_of(misdirected, [&header](const MisdirectedBatches& each) {
        return each.pos < header.end() && header.end() <= each.end;
    });
}

/// Tallies the segment, and takes the batches in `knownMisdirected` for corrupt bytes. Returns the misdirected batches
/// that it has seen: valid batches of another log that a disk has written into this file.
std::vector<MisdirectedBatches> tallySegmentOnce(const std::vector<MisdirectedBatches>& knownMisdirected,
                                                 OffsetTally& tally, const PartitionDir& partition,
                                                 const Segment& segment, const RunContext& context)
{
    tally.startSegment(segment);
    // The finder needs to know where the segment should end. For a closed segment it takes the next base offset, so
    // only the active one needs the end that the checkpoints name.
    MisdirectedFinder misdirected(partition, segment.isActive() ? checkpointedEnd(partition) : Offset{}, context);
    Offset reached = segment.base;
    std::uint64_t talliedBytes = 0; // the position after the last batch that was accepted

    FileContent log;
    const auto addBytesUpTo = [&](std::uint64_t end) {
        log.hasUnreadable({talliedBytes, end}) ? tally.addUnreadableBytes() : tally.addCorruptBytes();
    };
    const auto takeBlock = [&](const Segment&, const WalkBlock& block) {
        log = *block.log;
        misdirected.take(block);
        for (const WalkedBatch& batch : block.batches) {
            const BatchHeader& header = batch.header;
            if (!batch.crcValid() || !fitsInSegment(header, segment, reached) || leapsAlone(header, log, reached) ||
                isAmongMisdirected(header, knownMisdirected)) {
                continue;
            }
            // What lies between two accepted batches is corrupt, including the batches that were rejected above.
            if (static_cast<std::uint64_t>(header.pos.value) != talliedBytes) {
                addBytesUpTo(static_cast<std::uint64_t>(header.pos.value));
            }
            // The header of a compressed message of format 0 or 1 only names its last offset.
            tally.addBatch(header, isWrapper(header) ? std::nullopt : std::optional(header.baseOffset),
                           header.maxTimestamp);
            reached = header.nextOffset();
            talliedBytes = header.end();
        }
        return true;
    };
    const auto wasRead = [](const Segment&, const Result<WalkSummary>& summary) { return static_cast<bool>(summary); };
    // `wasRead` is called at the end of the segment, also if the file could not be read. False ends the walk.
    const Status walked =
        walkPartitionOnce(partition, std::span(&segment, 1), context.withoutProgress(), takeBlock, wasRead);

    // A file that cannot be read says nothing about its offsets, so they must not count as corrupt.
    // If no batch was accepted, opening the file once more tells an unreadable file from one that is all corrupt.
    if (!walked || (talliedBytes == 0 && !openFile(partition, segment.log.name))) {
        tally.addUnread(segment, segment.nextBase.value_or(reached));
        return {};
    }

    if (talliedBytes < segment.log.size) {
        addBytesUpTo(segment.log.size);
    }
    tally.endSegment();
    return misdirected.endSegment(segment);
}

/// Where the batches of a segment that is not empty end, by reading only the last ones.
Offset likelyEndOfSegment(const PartitionDir& partition, const Segment& segment)
{
    const std::optional<Offset> end = glanceSegmentEnd(partition, segment);
    if (end && *end > segment.base && (segment.isActive() || *end <= *segment.nextBase)) {
        return *end;
    }

    // The batches do not lead to the end of the file, or name impossible offsets. Others may follow them, so the
    // segment is taken to have all that it can have. It is not empty, so that is at least one offset, even if the
    // checkpoints are behind.
    const Offset most = expectedEndOf(partition, segment);
    return std::max(most, segment.base + 1);
}

} // namespace

void tallyBatches(OffsetTally& tally, const PartitionDir& partition, const Segment& segment, const RunContext& context)
{
    // Misdirected batches show only at the end of the segment, when their offsets have displaced the log's own. So such
    // a segment is tallied a second time.
    const std::vector<MisdirectedBatches> knownMisdirected =
        tallySegmentOnce(/*knownMisdirected=*/{}, tally, partition, segment, context);
    if (!knownMisdirected.empty()) {
        tally.dropSegment();
        tallySegmentOnce(knownMisdirected, tally, partition, segment, context);
    }
}

OffsetTally tallyOfSegmentEnds(const PartitionDir& partition, std::optional<Offset> wanted, const RunContext& context)
{
    OffsetTally tally;
    const Segment* const readInFull = wanted ? partition.segmentOf(*wanted) : nullptr;
    for (const Segment& segment : partition.segments) {
        if (&segment == readInFull) {
            tallyBatches(tally, partition, segment, context);
        } else if (segment.log.size > 0) {
            tally.addUnread(segment, likelyEndOfSegment(partition, segment));
        }
    }
    return tally;
}

OffsetTally tallyOfNames(const PartitionDir& partition)
{
    OffsetTally tally;
    for (const Segment& segment : partition.segments) {
        if (segment.log.size == 0) {
            continue;
        }
        // Only the active segment has no next base offset.
        const Offset end =
            segment.nextBase ? *segment.nextBase : glanceLogEnd(partition).value_or(checkpointedEnd(partition));
        tally.addUnread(segment, end);
    }
    return tally;
}

} // namespace core
