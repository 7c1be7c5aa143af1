#pragma once
// When records were written, and in which partition, in bounded memory. Each millisecond has a cell of its own until
// there are too many. Then the records of one partition that are close in time share a cell, so that none is left out.

#include <cstddef>
#include <cstdint>
#include <vector>

namespace core {

struct TimeCell {
    std::size_t partition = 0; // its number in the record list
    std::int64_t first = 0;    // the earliest timestamp, in ms
    std::int64_t last = 0;     // the latest one
    std::int64_t offset = 0;   // of the earliest record
    std::int64_t records = 1;
    std::int64_t bytes = 0; // as they are stored
    friend bool operator==(const TimeCell&, const TimeCell&) = default;
};

/// Intervals of one length, one of which begins at `origin`.
struct TimeGrid {
    std::int64_t origin = 0;
    std::int64_t widthMs = 1;

    /// The start of the interval that holds `time`, which must not be negative.
    std::int64_t startOf(std::int64_t time) const
    {
        return time - ((time % widthMs - origin % widthMs) % widthMs + widthMs) % widthMs;
    }
    friend bool operator==(const TimeGrid&, const TimeGrid&) = default;
};

class TimeCells {
public:
    static constexpr std::size_t kUsualLimit = 50'000;

    TimeCells() = default;
    explicit TimeCells(std::size_t limit)
        : limit_(limit)
    {
    }
    /// Records on two sides of a border of the grid never share a cell, even if the cells then exceed their limit.
    TimeCells(std::size_t limit, const TimeGrid& borders)
        : limit_(limit)
        , borders_(borders)
    {
    }

    /// Ignores records without a timestamp.
    void add(const TimeCell& cell);
    void add(const TimeCells& other);

    /// In no particular order.
    const std::vector<TimeCell>& cells() const { return cells_; }
    bool empty() const { return cells_.empty(); }

private:
    void append(const TimeCell& cell);
    void widenCells();

    std::size_t limit_ = kUsualLimit;
    TimeGrid borders_ = {.widthMs = std::int64_t{900'000} << 42}; // wider than any calendar
    std::vector<TimeCell> cells_;
    std::int64_t cellMs_ = 1;
    std::int64_t startOfLastCell_ = 0; // of its interval of `cellMs_`
};

} // namespace core
