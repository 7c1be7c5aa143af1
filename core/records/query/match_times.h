#pragma once
// When the matches of a filter were written, and in which partition. Each match has a cell of its own until there are
// too many. Then the matches of one partition that are close in time share a cell, so that none is left out.

#include <cstddef>
#include <cstdint>
#include <vector>

namespace core {

class MatchTimes {
public:
    static constexpr std::size_t kMostCells = 50'000;

    struct Cell {
        std::size_t partition = 0; // its number in the record list
        std::int64_t time = 0;     // of its earliest match, in ms
        std::int64_t offset = 0;   // of that match
        std::int64_t matches = 1;
        friend bool operator==(const Cell&, const Cell&) = default;
    };

    /// Ignores a match without a timestamp.
    void add(const Cell& cell);
    void add(const MatchTimes& other);

    /// In no particular order.
    const std::vector<Cell>& cells() const { return cells_; }
    bool empty() const { return cells_.empty(); }
    /// These two are exact, however many matches share a cell. They mean nothing without a match.
    std::int64_t earliest() const { return earliest_; }
    std::int64_t latest() const { return latest_; }

private:
    void append(const Cell& cell);
    void widenCells();

    std::vector<Cell> cells_;
    std::int64_t cellMs_ = 1;
    std::int64_t earliest_ = INT64_MAX;
    std::int64_t latest_ = 0;
};

} // namespace core
