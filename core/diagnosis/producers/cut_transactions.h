#pragma once
// The first stage of findLostMarkers(): the holes of a log, and the transactions that are open when one begins.

#include <optional>
#include <vector>

#include "core/diagnosis/producers/lost_markers.h"
#include "core/format/producer_snapshot.h"

namespace core {

inline constexpr Offset kNoEnd{INT64_MAX};

/// Consecutive offsets for which the log has no valid batch.
struct LogHole {
    Offset from = {};
    Offset to = {};       // exclusive
    bool certain = false; // these offsets were there; otherwise compaction may have left the gap
    bool atEnd = false;
    std::int32_t epochBefore = -1; // leader epochs of the batches around it
    std::int32_t epochAfter = INT32_MAX;
    std::int64_t dataOffsets = 0; // that sequence numbers or corrupt batches show to be no markers
    bool hasBytes = false;        // in the replica's own files

    bool holds(Offset offset) const { return from <= offset && offset < to; }
    bool mayHoldMarker() const { return dataOffsets != to - from; }
};

/// The records of a transaction up to a hole. The question is whether it ended before its producer's next batch.
struct CutTransaction {
    std::int64_t producerId = -1;
    std::int16_t producerEpoch = -1;
    Offset first = {};
    Offset last = {};
    std::uint64_t records = 0; // in the local segments
    TimestampMs timestamp = {-1};
    std::int32_t leaderEpoch = -1; // of the last batch
    std::int32_t coordinatorEpoch = 0;
    std::size_t firstHole = 0; // the holes between `last` and `next`, as indexes into CutTransactions::holes
    std::size_t endHole = 0;   // exclusive
    Offset next = kNoEnd;      // of the producer's next batch
    bool nextIsMarker = false;
    std::optional<std::size_t> successor = {}; // the records from `next` on, if a hole cuts them too
    // The producer's markers on both sides, in log order, as far as no other hole lies between.
    std::vector<TxnMarker> markersBefore = {};
    std::vector<TxnMarker> markersAfter = {};
    bool isProducersFirst = false; // the log starts at offset 0, and has no earlier transaction of the producer

    // What the evidence has shown so far.
    bool wentOn = false;   // it continued after the holes, so they had no marker of it
    bool ended = false;    // its marker was in the holes
    Offset notBefore = {}; // the marker's bounds
    Offset before = kNoEnd;
    TxnEnd outcome = TxnEnd::Unknown;
    MarkerProof proof = MarkerProof::None;
    std::optional<Offset> markerOffset = {};
    std::optional<TxnMarker> original = {}; // the marker itself, from a copy or restored by its CRC
    bool neverAborted = false;              // a reliable transaction index has no entry for it in the holes

    /// It ended before `offset`, which is at most `next`.
    void endedBefore(Offset offset)
    {
        ended = true;
        before = std::min(before, offset);
    }
};

struct CutTransactions {
    std::vector<LogHole> holes = {};       // by offset
    std::vector<CutTransaction> list = {}; // those of one producer are in log order

    /// Null if the offset is in none.
    const LogHole* holeAt(Offset offset) const;
    std::span<const LogHole> holesOf(const CutTransaction& cut) const
    {
        return std::span(holes).subspan(cut.firstHole, cut.endHole - cut.firstHole);
    }
};

/// The producers whose open transaction has records before the first local segment that are not deleted, as in tiered
/// storage.
std::vector<ProducerEntry> openBeforeFirstSegment(const PartitionDir& log);

/// Throws Error.
CutTransactions findCutTransactions(const PartitionDir& log, const MarkerSearch& search, const RunContext& context);

} // namespace core
