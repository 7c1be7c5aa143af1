#include "core/records/query/time_cells.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace core {

namespace {

/// Each width is a multiple of the one before it, and divides `widest`. The first ones divide a quarter of an hour, so
/// such a cell lies within one day in every time zone.
std::int64_t nextCellWidth(std::int64_t ms, std::int64_t widest)
{
    constexpr std::array<std::int64_t, 9> kWidths = {10, 100, 500, 1000, 5000, 15'000, 60'000, 300'000, 900'000};
    const auto* const wider = std::ranges::upper_bound(kWidths, ms);
    const std::int64_t next = wider != kWidths.end() ? *wider : 2 * ms;
    return widest % next == 0 ? next : widest;
}

} // namespace

void TimeCells::add(const TimeCell& cell)
{
    if (cell.first < 0) {
        return;
    }
    append(cell);
    if (cells_.size() > limit_) {
        widenCells();
    }
}

void TimeCells::add(const TimeCells& other)
{
    for (const TimeCell& cell : other.cells_) {
        add(cell);
    }
}

void TimeCells::append(const TimeCell& cell)
{
    // A silence keeps two cells apart, so that a pause can be found even if it is shorter than they are.
    constexpr std::int64_t kSilencesInCell = 16;
    const std::int64_t longestSilence = cellMs_ == borders_.widthMs ? cellMs_ : cellMs_ / kSilencesInCell;
    const bool sharesLastCell = !cells_.empty() && cells_.back().partition == cell.partition &&
                                cell.first >= startOfLastCell_ && cell.first - cellMs_ < startOfLastCell_ &&
                                cell.first - cells_.back().last <= longestSilence &&
                                cells_.back().first - cell.last <= longestSilence;
    if (!sharesLastCell) {
        cells_.push_back(cell);
        startOfLastCell_ = cellMs_ == 1 ? cell.first : TimeGrid{borders_.origin, cellMs_}.startOf(cell.first);
        return;
    }

    // Producers set the timestamps, so a later record can have an earlier one.
    TimeCell& shared = cells_.back();
    shared.records += cell.records;
    shared.bytes += cell.bytes;
    shared.last = std::max(shared.last, cell.last);
    if (cell.first < shared.first) {
        shared.first = cell.first;
        shared.offset = cell.offset;
    }
}

/// Frees half of the cells at a time, which keeps the cost of a record constant.
void TimeCells::widenCells()
{
    const auto order = [](const TimeCell& cell) { return std::tuple(cell.partition, cell.first, cell.offset); };
    if (!std::ranges::is_sorted(cells_, {}, order)) {
        std::ranges::sort(cells_, {}, order);
    }

    for (;;) {
        for (const TimeCell& narrow : std::exchange(cells_, {})) {
            append(narrow);
        }
        if (cells_.size() <= limit_ / 2) {
            return;
        }
        if (cellMs_ == borders_.widthMs) {
            limit_ = 2 * cells_.size();
            return;
        }
        cellMs_ = nextCellWidth(cellMs_, borders_.widthMs);
    }
}

} // namespace core
