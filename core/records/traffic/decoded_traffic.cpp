#include "core/records/traffic/decoded_traffic.h"

#include "core/base/clock.h"
#include "core/base/parallel.h"
#include "core/records/query/match_count.h"

namespace core {

namespace {

/// A topic with fewer records stays exact at every zoom, without being decoded again.
constexpr std::size_t kMostDecodedCells = 150'000;
constexpr std::size_t kMostCellsBesideBars = 25'000; // on each side

/// The cells within the bars keep to their borders. Outside them, that could take any amount of memory. The two sides
/// are kept apart, or a cell could reach across the bars.
struct DecodedCells {
    DecodedCells(const BarGrid& bars, std::size_t shares)
        : inside(std::max<std::size_t>(kMostDecodedCells / shares, 1), bars)
        , before(std::max(kMostCellsBesideBars / shares, bars.count))
        , after(before)
    {
    }

    TimeCells inside;
    TimeCells before;
    TimeCells after;
    std::optional<Error> unreadable;
};

} // namespace

PieceChoice choosePieces(std::span<const TrafficPiece> pieces, const TimeSpan& times, PieceChoice::Reach reach)
{
    using Reach = PieceChoice::Reach;
    PieceChoice choice;
    for (std::size_t number = 0; number < pieces.size(); ++number) {
        const TrafficPiece& piece = pieces[number];
        const bool endsBefore = piece.times && piece.times->last < times.first;
        const bool isLikely = piece.times && !endsBefore && piece.times->first <= times.last;
        const bool mayHoldIt = isLikely || (piece.mayHaveOlder && !endsBefore);

        if (isLikely || reach == Reach::All || (mayHoldIt && reach == Reach::Sure)) {
            choice.pieces.push_back(number);
            choice.bytes += piece.to - piece.from;
        } else if (mayHoldIt) {
            choice.reach = Reach::Likely;
        } else if (piece.times && choice.reach == Reach::All) {
            choice.reach = Reach::Sure;
        }
    }
    return choice;
}

Result<Traffic> decodeTraffic(const RecordList& list, const ListQuery& query, const Traffic& walked,
                              const PieceChoice& choice, const BarGrid& bars, const RunContext& context)
{
    const bool isWhole = choice.reach == PieceChoice::Reach::All;
    const TimeSpan shown = bars.times();
    const RunContext quiet = context.withoutProgress();
    Traffic decoded{.source = Traffic::Source::Records, .holes = walked.holes, .pieces = walked.pieces};

    const auto decodePiece = [&](std::size_t number) {
        TrafficPiece& piece = decoded.pieces[choice.pieces[number]];
        piece.times.reset();
        piece.mayHaveOlder = false;

        DecodedCells cells(bars, choice.pieces.size());
        const auto take = [&](const ListEntry& entry) {
            if (entry.kind == ListEntry::Kind::Unreadable) {
                cells.unreadable = *entry.error;
                return false;
            }
            if (entry.kind != ListEntry::Kind::Record || entry.batch.header.isControl()) {
                return true;
            }
            const TimeCell cell = timeCellOf(entry);
            includeTime(piece.times, entry.record->timestamp);
            if (cell.first >= shown.first && cell.first <= shown.last) {
                cells.inside.add(cell);
            } else if (isWhole && cell.first < kYear10000) {
                (cell.first < shown.first ? cells.before : cells.after).add(cell);
            }
            return true;
        };
        const auto placeAt = [&piece](std::uint64_t pos) {
            return ListPlace{piece.partition, piece.segment, pos, ListPlace::kWholeBatch, pos};
        };
        std::ignore = list.read(query, placeAt(piece.from), placeAt(piece.to), quiet, take);
        return cells;
    };

    DecodedCells all(bars, 1);
    const auto addPiece = [&](std::size_t number, const DecodedCells& own) {
        all.inside.add(own.inside);
        all.before.add(own.before);
        all.after.add(own.after);
        all.unreadable = own.unreadable;
        context.report(number + 1, choice.pieces.size());
        return !all.unreadable;
    };
    const Status status = parallelOrdered<DecodedCells>(choice.pieces.size(), quiet, decodePiece, addPiece);
    if (all.unreadable) {
        return *all.unreadable;
    }
    if (!status || context.stopRequested()) {
        return Error{Errc::Cancelled, "decoding the traffic was cancelled"};
    }

    for (const TimeCells* const part : {&all.before, &all.inside, &all.after}) {
        decoded.cells.insert(decoded.cells.end(), part->cells().begin(), part->cells().end());
    }
    decoded.conclude();
    return decoded;
}

} // namespace core
