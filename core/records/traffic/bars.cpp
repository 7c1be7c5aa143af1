#include "core/records/traffic/bars.h"

#include <algorithm>

namespace core {

BarGrid gridOfOneBar(const TimeSpan& times)
{
    return {{.origin = times.first, .widthMs = times.last - times.first + 1}, 1};
}

Bars barsOf(std::span<const TimeCell> cells, const BarGrid& grid, TrafficMeasure measure,
            std::span<const std::size_t> partitions)
{
    Bars bars{.ofAll = std::vector<double>(grid.count)};
    bars.ofPartition.assign(partitions.size(), bars.ofAll);
    std::vector<std::vector<double>*> rowOfPartition(partitions.empty() ? 0 : std::ranges::max(partitions) + 1);
    for (std::size_t row = 0; row < partitions.size(); ++row) {
        rowOfPartition[partitions[row]] = &bars.ofPartition[row];
    }

    const TimeSpan shown = grid.times();
    for (const TimeCell& cell : cells) {
        if (cell.last < shown.first || cell.first > shown.last) {
            continue;
        }
        std::vector<double>* const row =
            cell.partition < rowOfPartition.size() ? rowOfPartition[cell.partition] : nullptr;
        const auto add = [&](std::size_t bar, double amount) {
            bars.ofAll[bar] += amount;
            if (row != nullptr) {
                (*row)[bar] += amount;
            }
        };

        const auto amount = static_cast<double>(measure == TrafficMeasure::Records ? cell.records : cell.bytes);
        auto bar = static_cast<std::size_t>((std::max(cell.first, shown.first) - grid.origin) / grid.widthMs);
        if (cell.first >= shown.first && cell.last < grid.startOfBar(bar + 1)) {
            add(bar, amount);
            continue;
        }

        bars.splitsCell = true;
        const double amountPerMs = amount / (static_cast<double>(cell.last - cell.first) + 1);
        for (; bar < grid.count && grid.startOfBar(bar) <= cell.last; ++bar) {
            const std::int64_t from = std::max(cell.first, grid.startOfBar(bar));
            const std::int64_t last = std::min(cell.last, grid.startOfBar(bar + 1) - 1);
            add(bar, amountPerMs * static_cast<double>(last - from + 1));
        }
    }
    return bars;
}

} // namespace core
