#pragma once
// One range of values on one stretch of pixels, and back. Values may lie anywhere in 64 bits: the arithmetic is
// unsigned, relative to the start of the range.

#include <QString>

#include <cstdint>
#include <optional>
#include <vector>

namespace ui {

struct ValueRange { // to > from
    std::int64_t from = 0;
    std::int64_t to = 1;
    std::uint64_t span() const { return static_cast<std::uint64_t>(to) - static_cast<std::uint64_t>(from); }
    bool contains(std::int64_t value) const { return value >= from && value <= to; }
    friend bool operator==(const ValueRange&, const ValueRange&) = default;
};

/// A range that leaves out a fraction of its first and of its last value, so that a zoom can go into a single value.
struct FineRange : ValueRange {
    FineRange() = default;
    FineRange(std::int64_t first, std::int64_t end)
    {
        from = first;
        to = end;
    }
    FineRange(const ValueRange& range)
        : ValueRange(range)
    {
    }
    double head = 0;
    double tail = 0;
    double length() const { return static_cast<double>(span()) - head - tail; }
    bool isSame(const FineRange& other) const { return *this == other && head == other.head && tail == other.tail; }
};

class TimelineScale {
public:
    TimelineScale() = default;
    TimelineScale(const FineRange& range, double left, double width);

    const ValueRange& range() const { return range_; }
    const FineRange& fineRange() const { return range_; }
    double left() const { return left_; }
    double right() const { return left_ + width_; }
    double width() const { return width_; }

    /// The ends of the range lie on the ends of the pixels; values outside lie outside, at most a width away.
    double pixelOf(std::int64_t value) const;
    /// Pixels outside stand for the ends of the range.
    std::int64_t valueAt(double pixel) const;
    /// Of `value + fraction`, however far outside.
    double exactPixel(std::int64_t value, double fraction = 0) const;
    /// How far `pixel` lies after `origin`, in values.
    double valuesAfter(std::int64_t origin, double pixel) const;

private:
    FineRange range_;
    double left_ = 0;
    double width_ = 1;
};

/// What lies between two pixels, which may be outside the scale, moved inside `whole`.
FineRange rangeBetween(const TimelineScale& scale, double left, double right, const ValueRange& whole);

/// "Wed 30 Dec", or with its year if the `distance` between two ticks is a week or more.
QString formatDayTick(std::int64_t ms, std::int64_t distance);
/// As precise as the `distance` between two ticks needs it, and with its date unless the `previous` label has the same.
QString formatTimeTick(std::int64_t ms, std::int64_t distance, std::optional<std::int64_t> previous);
/// Steps for an axis of milliseconds, and for one of bytes.
std::vector<std::int64_t> roundTimes();
std::vector<std::int64_t> roundSizes();
/// Round values in the range, so far apart that each has at least `pixelsEach`; steps are 1, 2 or 5 times a power of
/// ten, or the given ones (rising, for dates) where one fits.
std::vector<std::int64_t> roundValues(const TimelineScale& scale, double pixelsEach,
                                      const std::vector<std::int64_t>& steps = {});

} // namespace ui
