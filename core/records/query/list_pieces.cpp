#include "core/records/query/list_pieces.h"

#include <algorithm>

namespace core {

namespace {

constexpr std::size_t kMostCutPartitions = 8; // the list keeps as many open
constexpr std::uint64_t kPiecesPerPartition = 128;
// If the index is corrupt, finding the batch at a cut means walking the segment up to there.
constexpr std::uint64_t kMostPiecesPerSegment = 8;

/// Adds where the pieces of a partition begin, except the first.
void addCutsInPartition(std::vector<ListPlace>& cuts, std::size_t number, const PartitionDir& partition,
                        std::uint64_t leastPieceBytes)
{
    const std::uint64_t pieceBytes = std::max(leastPieceBytes, partition.logBytes() / kPiecesPerPartition);
    std::uint64_t bytesSinceCut = 0;
    for (const Segment& segment : partition.segments) {
        if (bytesSinceCut >= pieceBytes) {
            cuts.push_back({.partition = number, .segment = segment.base});
            bytesSinceCut = 0;
        }
        bytesSinceCut += segment.log.size;

        const bool isIndexed = segment.index && segment.index->size > 0;
        const std::uint64_t pieces = isIndexed ? std::min(segment.log.size / pieceBytes, kMostPiecesPerSegment) : 1;
        for (std::uint64_t piece = 1; piece < pieces; ++piece) {
            cuts.push_back({.partition = number, .segment = segment.base, .pos = segment.log.size / pieces * piece});
        }
    }
}

} // namespace

std::vector<ListPlace> boundsOfPieces(const RecordList& list, std::uint64_t leastPieceBytes, const RunContext& context)
{
    std::vector<ListPlace> bounds;
    for (std::size_t number = 0; number < list.names().size(); ++number) {
        bounds.push_back({.partition = number});
        if (list.names().size() > kMostCutPartitions) {
            continue;
        }
        if (const Result<RecordList::Shared> opened = list.open(number, context)) {
            addCutsInPartition(bounds, number, opened.value()->dir, leastPieceBytes);
        }
    }
    bounds.push_back(list.end());
    return bounds;
}

ListPlace startOfPiece(const RecordList& list, const ListPlace& bound, const RunContext& context)
{
    // Aligning opens the partition, which is needless at the start of a segment.
    return bound.pos == 0 ? bound : list.aligned(bound, context);
}

} // namespace core
