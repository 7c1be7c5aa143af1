#include "core/records/query/match_times.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

namespace core {

namespace {

/// The first widths divide a quarter of an hour, so such a cell lies within one day in every time zone.
std::int64_t nextCellWidth(std::int64_t ms)
{
    constexpr std::array<std::int64_t, 9> kWidths = {10, 100, 500, 1000, 5000, 15'000, 60'000, 300'000, 900'000};
    const auto* const wider = std::ranges::upper_bound(kWidths, ms);
    return wider != kWidths.end() ? *wider : 2 * ms;
}

} // namespace

void MatchTimes::add(const Cell& cell)
{
    if (cell.time < 0) {
        return;
    }
    earliest_ = std::min(earliest_, cell.time);
    latest_ = std::max(latest_, cell.time);

    append(cell);
    if (cells_.size() > kMostCells) {
        widenCells();
    }
}

void MatchTimes::add(const MatchTimes& other)
{
    for (const Cell& cell : other.cells_) {
        add(cell);
    }
    latest_ = std::max(latest_, other.latest_);
}

void MatchTimes::append(const Cell& cell)
{
    const bool sharesLastCell = !cells_.empty() && cells_.back().partition == cell.partition &&
                                cells_.back().time / cellMs_ == cell.time / cellMs_;
    if (!sharesLastCell) {
        cells_.push_back(cell);
        return;
    }

    // Producers set the timestamps, so a later record can have an earlier one.
    Cell& shared = cells_.back();
    shared.matches += cell.matches;
    if (cell.time < shared.time) {
        shared.time = cell.time;
        shared.offset = cell.offset;
    }
}

/// Frees half of the cells at a time, which keeps the cost of a match constant.
void MatchTimes::widenCells()
{
    constexpr std::int64_t kWidest = INT64_MAX / 2;
    if (cellMs_ > kWidest) { // there are more partitions than cells, and each has only one or two by now
        return;
    }

    std::ranges::sort(cells_, {}, [](const Cell& cell) { return std::tuple(cell.partition, cell.time, cell.offset); });
    while (cellMs_ <= kWidest) {
        for (const Cell& narrow : std::exchange(cells_, {})) {
            append(narrow);
        }
        if (cells_.size() <= kMostCells / 2) {
            return;
        }
        cellMs_ = nextCellWidth(cellMs_);
    }
}

} // namespace core
