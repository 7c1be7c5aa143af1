// Threads count the pieces of the list, and the results are added in its order.

#include "core/records/query/match_count.h"

#include <algorithm>

#include "core/base/parallel.h"
#include "core/storage/segment/record_scan.h"

namespace core {

namespace {

std::size_t positionsIn(const MatchCount& count)
{
    std::size_t positions = 0;
    for (const auto& [segment, inSegment] : count.positions) {
        positions += inSegment.size();
    }
    return positions;
}

/// At corrupt bytes, the base offset of their segment stands in, so that too little is claimed rather than too much.
Offset firstOffsetFrom(const RecordList& list, const ListPlace& place, const RunContext& context)
{
    Offset first = place.segment;
    const auto take = [&first](const ListEntry& entry) {
        if (entry.kind == ListEntry::Kind::Record) {
            first = entry.record->offset;
        }
        return false;
    };
    if (place.pos > 0) {
        std::ignore = list.read(ListQuery(), place, list.end(), context, take);
    }
    return first;
}

MatchCount countPiece(const RecordList& list, const ListQuery& query, const ListPlace& from, const ListPlace& to,
                      const CountOptions& options, const RunContext& context)
{
    using Kind = ListEntry::Kind;
    const Kind counted = query.rows == ListQuery::Rows::Batches ? Kind::Batch : Kind::Record;
    MatchCount count;
    const auto add = [&](const ListEntry& entry) {
        if (entry.kind == Kind::Damage || entry.kind == Kind::Unreadable || entry.kind == Kind::Undecodable) {
            count.hasGaps = true;
        }
        if (entry.kind != counted) {
            return true;
        }

        ++count.rows;
        if (entry.kind == Kind::Record) {
            count.uncommitted.add(entry.batch.header, entry.batch.transaction);
        }
        if (options.withTimes && entry.record != nullptr && !entry.batch.header.isControl()) {
            count.times.add(timeCellOf(entry));
        }
        if (options.withPlaces && entry.record != nullptr) {
            const RecordPlace place = placeOf(*entry.segment, entry.log, entry.batch.header, *entry.record);
            count.spread.add({.offset = place.offset.value, .matches = 1});
            if (std::cmp_less_equal(count.rows, MatchCount::kMostPositions)) {
                // A compressed record has no position in the file, so that of its batch stands for it.
                const bool hasOwnPosition = place.batch.codec() == CodecId::None;
                count.positions[place.segment.value].push_back(hasOwnPosition ? place.recordPos : entry.place.pos);
            }
        }
        return true;
    };

    const ListPlace start = startOfPiece(list, from, context);
    count.unread = startOfPiece(list, to, context);
    if (const Result<ListEdge> edge = list.read(query, start, count.unread, context, add)) {
        count.unsearched = edge.value().unsearched;
    }
    if (options.withPlaces && to != list.end()) {
        count.unreadOffset = firstOffsetFrom(list, count.unread, context);
    }
    return count;
}

void addPiece(MatchCount& total, const MatchCount& piece)
{
    total.unread = piece.unread;
    total.unreadOffset = piece.unreadOffset;
    total.rows += piece.rows;
    total.hasGaps = total.hasGaps || piece.hasGaps;
    total.unsearched += piece.unsearched;
    total.uncommitted.aborted += piece.uncommitted.aborted;
    total.uncommitted.open += piece.uncommitted.open;
    total.times.add(piece.times);
    for (const MatchSpread::Cell& cell : piece.spread.cells()) {
        total.spread.add(cell);
    }

    std::size_t room = MatchCount::kMostPositions - positionsIn(total);
    for (const auto& [segment, positions] : piece.positions) {
        const std::span<const std::uint64_t> taken = std::span(positions).first(std::min(room, positions.size()));
        if (!taken.empty()) {
            std::vector<std::uint64_t>& kept = total.positions[segment];
            kept.insert(kept.end(), taken.begin(), taken.end());
            room -= taken.size();
        }
    }
}

} // namespace

TimeCell timeCellOf(const ListEntry& entry)
{
    // The first record takes what the division leaves, and all of a compressed message that hides its count.
    const BatchHeader& batch = entry.batch.header;
    const auto size = static_cast<std::uint32_t>(batch.size);
    const std::uint32_t share = batch.count > 0 ? size / static_cast<std::uint32_t>(batch.count) : 0;
    const std::uint32_t rest = entry.place.index == 0 ? size - share * static_cast<std::uint32_t>(batch.count) : 0;
    return {.partition = entry.place.partition,
            .first = entry.record->timestamp.value,
            .last = entry.record->timestamp.value,
            .offset = entry.record->offset.value,
            .bytes = share + rest};
}

Text UncommittedRecords::note() const
{
    if (aborted == 0 && open == 0) {
        return {};
    }
    return sentence(TR("Not all of these records are committed: %1 aborted, %2 in an open transaction."),
                    {arg::count(aborted), arg::count(open)});
}

void MatchSpread::append(const Cell& cell)
{
    const bool sharesLastCell = !cells_.empty() && cells_.back().offset >> widthBits_ == cell.offset >> widthBits_;
    if (sharesLastCell) {
        cells_.back().matches += cell.matches;
    } else {
        cells_.push_back(cell);
    }
}

void MatchSpread::add(const Cell& cell)
{
    append(cell);
    if (cells_.size() <= kMostCells) {
        return;
    }

    // Freeing half of the cells at a time keeps the cost of a match constant.
    sort();
    while (cells_.size() > kMostCells / 2) {
        ++widthBits_;
        for (const Cell& narrow : std::exchange(cells_, {})) {
            append(narrow);
        }
    }
}

void MatchSpread::sort()
{
    if (!std::ranges::is_sorted(cells_, {}, &Cell::offset)) {
        std::ranges::sort(cells_, {}, &Cell::offset);
    }
}

Result<MatchCount> countMatches(const RecordList& list, const ListQuery& query, const CountOptions& options,
                                const RunContext& context)
{
    const std::vector<ListPlace> bounds = boundsOfPieces(list, options.leastPieceBytes, context);
    const std::size_t pieces = bounds.size() - 1;
    const RunContext quiet = context.withoutProgress();

    MatchCount total;
    const Status status = parallelOrdered<MatchCount>(
        pieces, quiet,
        [&](std::size_t piece) { return countPiece(list, query, bounds[piece], bounds[piece + 1], options, quiet); },
        [&](std::size_t piece, const MatchCount& counted) {
            if (context.stopRequested()) { // the piece may be incomplete
                return false;
            }
            addPiece(total, counted);
            context.report(piece + 1, pieces);
            if (options.advanced) {
                options.advanced(total);
            }
            return true;
        });
    if (!status || context.stopRequested()) {
        return Error{Errc::Cancelled, "counting records was cancelled"};
    }
    total.spread.sort();
    return total;
}

} // namespace core
