#pragma once
// Exact bars, from the timestamps of the records themselves. Only the pieces of the logs that matter are decoded.

#include "core/records/traffic/bars.h"
#include "core/records/traffic/traffic.h"

namespace core {

/// Which pieces to decode for a time.
struct PieceChoice {
    enum class Reach : std::uint8_t {
        Likely, // those whose headers show that time
        Sure,   // also the later ones, if they may hide an older record
        All
    };
    Reach reach = Reach::All;
    std::vector<std::size_t> pieces = {}; // by their numbers in Traffic::pieces
    std::uint64_t bytes = 0;
};

/// The result has the widest reach that needs no further piece.
PieceChoice choosePieces(std::span<const TrafficPiece> pieces, const TimeSpan& times, PieceChoice::Reach reach);

/// Counts the records that the query lists in these pieces of `walked`. No cell lies across a border of the bars.
///
/// With all pieces, the result is the whole traffic, and otherwise it has only the cells within the bars. Its pieces
/// have the times of their listed records, which without a filter makes the next choice smaller. It fails if it is
/// cancelled, or if a piece can no longer be read.
Result<Traffic> decodeTraffic(const RecordList& list, const ListQuery& query, const Traffic& walked,
                              const PieceChoice& choice, const BarGrid& bars, const RunContext& context);

} // namespace core
