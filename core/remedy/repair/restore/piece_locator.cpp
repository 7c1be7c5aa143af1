// An offset is looked up as a broker does it: the offset index gives a position nearby, and the batch headers are read
// from there. The index may be as damaged as the log, so its entry counts only if a valid batch confirms it.

#include "core/remedy/repair/restore/piece_locator.h"

#include <algorithm>

#include "core/io/pages_behind.h"
#include "core/remedy/repair/repair_work.h"

namespace core {

namespace {

/// The run that holds `offset`, or else the next one.
std::vector<BatchRun>::const_iterator firstRunEndingAfter(const std::vector<BatchRun>& runs, Offset offset)
{
    return std::ranges::upper_bound(runs, offset, {}, [](const BatchRun& run) { return run.offsets.to; });
}

/// The position in the last entry whose offset is below `offset`, by binary search. 0 if there is no such entry.
std::uint64_t indexedPositionBelow(const OffsetIndexView& index, Offset offset)
{
    std::size_t low = 0;
    std::size_t high = index.entries();
    while (low < high) {
        const std::size_t middle = low + (high - low) / 2;
        if (index.at(middle).offset < offset) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return static_cast<std::uint64_t>(low > 0 ? index.at(low - 1).position : 0);
}

} // namespace

std::uint64_t sizeOfPieces(std::span<const RestorePiece> pieces)
{
    std::uint64_t bytes = 0;
    for (const RestorePiece& piece : pieces) {
        bytes += piece.run.bytes;
    }
    return bytes;
}

FileContent openLogOf(const SurveyedPartition& surveyed, const RestorePiece& piece)
{
    const PartitionDir& files = surveyed.files[piece.replica].files;
    FileContent log = orThrow(openFile(files, files.segment(piece.run.segment)->log.name));
    if (log.size() < piece.run.pos + piece.run.bytes) {
        refuseChangedReplica(surveyed, piece.replica);
    }
    return log;
}

void refuseChangedReplica(const SurveyedPartition& surveyed, std::size_t replica)
{
    refuse(sentence(TR("%1 has changed since it was checked."), {arg::path(surveyed.files[replica].shown)}));
}

/// The position from which the headers must be read to find `offset`. Without a usable index entry, that is the start
/// of the piece.
std::uint64_t PieceLocator::searchStartFor(const RestorePiece& piece, const FileContent& log, Offset offset) const
{
    const PartitionDir& files = surveyed_.files[piece.replica].files;
    const std::optional<DirEntry>& indexFile = files.segment(piece.run.segment)->index;
    const Result<FileContent> content = indexFile ? openFile(files, indexFile->name) : Error{};
    if (!content) {
        return piece.run.pos;
    }

    const std::uint64_t pos = indexedPositionBelow(OffsetIndexView(content.value(), piece.run.segment), offset);
    const bool isInsidePiece = pos > piece.run.pos && pos < piece.run.pos + piece.run.bytes;
    if (!isInsidePiece) {
        return piece.run.pos;
    }

    const std::optional<BatchHeader> header = validBatchAt(log.bytes(), pos);
    const bool isEarlierBatch = header && header->lastOffset < offset && header->lastOffset >= piece.run.offsets.from;
    return isEarlierBatch ? pos : piece.run.pos;
}

BatchHeader PieceLocator::batchFrom(const RestorePiece& piece, Offset offset) const
{
    const FileContent log = openLogOf(surveyed_, piece);
    std::uint64_t pos = searchStartFor(piece, log, offset);
    PagesBehind pages(log, pos); // releases the mapped memory that the search has passed
    while (const std::optional<BatchHeader> header = readBatchHeader(log.bytes(), pos)) {
        if (header->lastOffset >= offset) {
            return *header;
        }
        if (context_.stopRequested()) {
            throw Error{Errc::Cancelled, "stopped"};
        }
        pos = header->end();
        pages.reached(pos);
    }
    refuseChangedReplica(surveyed_, piece.replica); // the survey has seen such a batch here
}

Offset PieceLocator::batchStartOf(std::size_t replica, Offset offset) const
{
    const std::vector<BatchRun>& runs = surveyed_.files[replica].runs;
    const auto run = firstRunEndingAfter(runs, offset);
    if (run == runs.end() || run->offsets.from >= offset) {
        return offset;
    }
    // In a gap that compaction has left, the batch that is found begins after `offset`.
    return std::min(offset, batchFrom({replica, *run}, offset).baseOffset);
}

/// The position at which the piece's batches from `offset` on begin.
std::uint64_t PieceLocator::positionOf(const RestorePiece& piece, Offset offset) const
{
    if (offset <= piece.run.offsets.from) {
        return piece.run.pos;
    }
    if (offset >= piece.run.offsets.to) {
        return piece.run.pos + piece.run.bytes;
    }

    // Followers copy whole batches, so the replicas of one log have their batch boundaries at the same offsets.
    const BatchHeader header = batchFrom(piece, offset);
    if (header.baseOffset < offset) {
        refuse(sentence(TR("Offset %1 is in the middle of a batch in %2, so that copy is not the same log."),
                        {offset, arg::path(surveyed_.files[piece.replica].shown)}));
    }
    return static_cast<std::uint64_t>(header.pos.value);
}

std::vector<RestorePiece> PieceLocator::piecesOf(const ReplicaFill& fill, std::span<const Offset> splitAt) const
{
    const std::vector<BatchRun>& runs = surveyed_.files[fill.source].runs;
    std::vector<RestorePiece> pieces;
    for (auto run = firstRunEndingAfter(runs, fill.offsets.from);
         run != runs.end() && run->offsets.from < fill.offsets.to; ++run) {
        const RestorePiece wholeRun{fill.source, *run};
        const Offset end = std::min(run->offsets.to, fill.offsets.to);

        Offset from = std::max(run->offsets.from, fill.offsets.from);
        while (from < end) {
            const auto nextSplit = std::ranges::upper_bound(splitAt, from);
            const Offset to = nextSplit == splitAt.end() ? end : std::min(end, *nextSplit);

            RestorePiece piece = wholeRun;
            piece.run.pos = positionOf(wholeRun, from);
            piece.run.bytes = positionOf(wholeRun, to) - piece.run.pos;
            piece.run.offsets = {from, to};
            if (piece.run.bytes > 0) { // a run also spans the gaps that compaction leaves
                pieces.push_back(piece);
            }
            from = to;
        }
    }
    return pieces;
}

} // namespace core
