#include "core/records/counts/count_by.h"

#include <algorithm>

#include "core/base/clock.h"
#include "core/base/parallel.h"

namespace core {

namespace {

constexpr std::size_t kMostCellsOfShare = 4096;

/// Sums up the cells in each interval of the grid.
std::vector<TimeCell> cellOfEachInterval(std::vector<TimeCell> cells, const TimeGrid& grid)
{
    std::ranges::sort(cells, {}, &TimeCell::first);
    std::vector<TimeCell> summed;
    for (const TimeCell& cell : cells) {
        if (summed.empty() || grid.startOf(summed.back().first) != grid.startOf(cell.first)) {
            summed.push_back(cell);
            continue;
        }
        summed.back().last = std::max(summed.back().last, cell.last);
        summed.back().records += cell.records;
        summed.back().bytes += cell.bytes;
    }
    return summed;
}

} // namespace

void CountTotals::add(const CountTotals& other)
{
    records += other.records;
    withoutValue += other.withoutValue;
    undecoded += other.undecoded;
    unsearched += other.unsearched;
    unverified += other.unverified;
    uncommitted.aborted += other.uncommitted.aborted;
    uncommitted.open += other.uncommitted.open;
    corruptPartitions.insert(other.corruptPartitions.begin(), other.corruptPartitions.end());
    unreadable = unreadable ? unreadable : other.unreadable;
}

RecordCounter::RecordCounter(const RecordList& list, CountedBy by)
    : list_(list)
    , by_(std::move(by))
    , times_(noTimes())
{
}

/// With so low a limit, the cells are at once as wide as the intervals.
TimeCells RecordCounter::noTimes() const
{
    const TimeGrid* const grid = std::get_if<TimeGrid>(&by_);
    return {1, grid != nullptr ? *grid : TimeGrid()};
}

RecordCounter::Share::Share(RecordCounter& counter)
    : counter_(counter)
    , values_(counter.values_)
    , times_(counter.noTimes())
{
    if (const CountedField* const field = std::get_if<CountedField>(&counter.by_)) {
        reader_.emplace(*field, counter.list_);
    }
}

bool RecordCounter::Share::take(const ListEntry& entry)
{
    using Kind = ListEntry::Kind;
    if (entry.kind == Kind::Damage || entry.kind == Kind::Undecodable) {
        totals_.corruptPartitions.insert(entry.place.partition);
    } else if (entry.kind == Kind::Unreadable && !totals_.unreadable) {
        totals_.unreadable = *entry.error;
    }
    if (entry.kind != Kind::Record || entry.batch.header.isControl()) {
        return true;
    }

    ++totals_.records;
    totals_.unverified += entry.batch.crcValid && !entry.failsOwnCrc ? 0 : 1;
    totals_.uncommitted.add(entry.batch.header, entry.batch.transaction);
    if (reader_) {
        const std::span<const std::string_view> values = reader_->valuesOf(entry);
        totals_.withoutValue += values.empty() ? 1 : 0;
        for (const std::string_view value : values) {
            values_.add(value);
        }
        return true;
    }

    TimeCell cell = timeCellOf(entry);
    if (cell.first < 0 || cell.first >= kYear10000) {
        ++totals_.withoutValue;
        return true;
    }
    cell.partition = 0; // all partitions share an interval
    times_.add(cell);
    return times_.cells().size() < kMostCellsOfShare || flushTimes();
}

bool RecordCounter::Share::flushTimes()
{
    const TimeCells own = std::exchange(times_, counter_.noTimes());
    const std::lock_guard lock(counter_.mutex_);
    if (!counter_.hasTooManyIntervals_) {
        counter_.times_.add(own);
        // An interval can have several cells, but never are there more than twice as many cells as intervals.
        counter_.hasTooManyIntervals_ = counter_.times_.cells().size() > 2 * kMostCountedIntervals;
    }
    return !counter_.hasTooManyIntervals_;
}

void RecordCounter::Share::finish()
{
    values_.flush();
    flushTimes();
    totals_.undecoded = reader_ ? reader_->undecoded() : 0;
    const std::lock_guard lock(counter_.mutex_);
    counter_.totals_.add(totals_);
}

Status RecordCounter::countAll(const ListQuery& query, const RunContext& context)
{
    const std::vector<ListPlace> bounds = boundsOfPieces(list_, kLeastPieceBytes, context);
    const std::size_t pieces = bounds.size() - 1;
    const RunContext quiet = context.withoutProgress();

    const auto countPiece = [&](std::size_t piece) {
        Share share(*this);
        const Result<ListEdge> edge =
            list_.read(query, startOfPiece(list_, bounds[piece], quiet), startOfPiece(list_, bounds[piece + 1], quiet),
                       quiet, [&share](const ListEntry& entry) { return share.take(entry); });
        share.finish();
        return edge ? edge.value().unsearched : 0;
    };
    const auto notePiece = [&](std::size_t piece, std::int64_t unsearched) {
        context.report(piece + 1, pieces);
        const std::lock_guard lock(mutex_);
        totals_.unsearched += unsearched;
        return !hasTooManyIntervals_;
    };
    if (!parallelOrdered<std::int64_t>(pieces, quiet, countPiece, notePiece, pieces) || context.stopRequested()) {
        return Error{Errc::Cancelled, "counting records was cancelled"};
    }
    return Done{};
}

RecordCounts RecordCounter::counts() const
{
    RecordCounts counts{.totals = totals_, .byValue = values_.counts(), .hasTooManyIntervals = hasTooManyIntervals_};
    if (const TimeGrid* const grid = std::get_if<TimeGrid>(&by_); grid != nullptr && !hasTooManyIntervals_) {
        std::vector<TimeCell> intervals = cellOfEachInterval(times_.cells(), *grid);
        counts.hasTooManyIntervals = intervals.size() > kMostCountedIntervals;
        if (!counts.hasTooManyIntervals) {
            counts.byTime = std::move(intervals);
        }
    }
    return counts;
}

Text approximateCountsNote(const ValueCounts& counts)
{
    if (counts.mostOfLeftOut == 0) {
        return {};
    }
    return sentence(TR("There are more than %1 different values, so the counts are approximate. Only frequent values "
                       "are listed, and no other has more than %2 records."),
                    {arg::count(kMostExactValues), arg::count(counts.mostOfLeftOut)});
}

Text undecodedValuesNote(std::int64_t records)
{
    return {{TR_N("%n records could not be decoded, and count as having no value."),
             "%n record could not be decoded, and counts as having no value."},
            {},
            records};
}

} // namespace core
