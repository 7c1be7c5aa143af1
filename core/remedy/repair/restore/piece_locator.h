#pragma once
// Turns offsets into bytes of the replicas' .log files. A survey keeps only runs of intact batches, so a position
// inside a run is found by reading the file again. Everything here throws Error, and refuses if a file no longer fits
// the survey.

#include <span>

#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// Whole, intact batches of one leader epoch that follow each other in one segment of one replica.
struct RestorePiece {
    std::size_t replica = 0; // an index in the survey
    BatchRun run = {};
};

/// The size of all these pieces in bytes.
std::uint64_t sizeOfPieces(std::span<const RestorePiece> pieces);

/// Opens the whole .log file that holds a piece.
FileContent openLogOf(const SurveyedPartition& surveyed, const RestorePiece& piece);

/// Refuses the restore because the files of `replica` are not what the survey has seen.
[[noreturn]] void refuseChangedReplica(const SurveyedPartition& surveyed, std::size_t replica);

/// Finds batches by offset. Both arguments of the constructor must outlive it.
class PieceLocator {
public:
    PieceLocator(const SurveyedPartition& surveyed, const RunContext& context)
        : surveyed_(surveyed)
        , context_(context)
    {
    }

    /// The batch of the piece that holds `offset`, or else the next one. `offset` must be below the piece's end.
    BatchHeader batchFrom(const RestorePiece& piece, Offset offset) const;

    /// The base offset of the replica's batch that holds `offset`, or `offset` itself if there is none.
    Offset batchStartOf(std::size_t replica, Offset offset) const;

    /// The source's intact batches at the offsets of the fill, in order. The offsets of a piece are those that were
    /// asked for, so in a compacted log they can begin before its first batch and end after its last.
    /// No piece crosses one of the sorted offsets `splitAt`, which are the base offsets of the target's segments. If a
    /// batch would have to be cut in two, the source is refused as not being the same log.
    std::vector<RestorePiece> piecesOf(const ReplicaFill& fill, std::span<const Offset> splitAt = {}) const;

private:
    std::uint64_t searchStartFor(const RestorePiece& piece, const FileContent& log, Offset offset) const;
    std::uint64_t positionOf(const RestorePiece& piece, Offset offset) const;

    const SurveyedPartition& surveyed_;
    const RunContext& context_;
};

} // namespace core
