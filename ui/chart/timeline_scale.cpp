#include "ui/chart/timeline_scale.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <cmath>
#include <limits>

#include "ui/widgets/words.h"

namespace ui {

namespace {

std::int64_t plus(std::int64_t value, std::uint64_t distance)
{
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(value) + distance);
}

std::uint64_t rounded(double value, std::uint64_t most)
{
    if (!(value > 0)) {
        return 0;
    }
    return value >= static_cast<double>(most) ? most : std::min(most, static_cast<std::uint64_t>(value + 0.5));
}

double signedDistance(std::int64_t from, std::int64_t to)
{
    return to >= from ? static_cast<double>(ValueRange{from, to}.span())
                      : -static_cast<double>(ValueRange{to, from}.span());
}

/// `span` values from about `from`, moved inside `whole`.
ValueRange placed(std::int64_t from, std::uint64_t span, const ValueRange& whole)
{
    if (span >= whole.span()) {
        return whole;
    }
    const std::int64_t latest = plus(whole.to, ~span + 1);
    const std::int64_t start = std::clamp(from, whole.from, latest);
    return {start, plus(start, span)};
}

/// The smallest step that is at least `least`.
std::uint64_t stepOf(std::uint64_t least, const std::vector<std::int64_t>& steps)
{
    for (const std::int64_t step : steps) {
        if (static_cast<std::uint64_t>(step) >= least) {
            return static_cast<std::uint64_t>(step);
        }
    }
    // Beyond the given steps their largest one is the unit.
    std::uint64_t unit = steps.empty() ? 1 : static_cast<std::uint64_t>(steps.back());
    for (;;) {
        for (const std::uint64_t times : {1U, 2U, 5U}) {
            if (unit > std::numeric_limits<std::uint64_t>::max() / 10) {
                return unit;
            }
            if (unit * times >= least) {
                return unit * times;
            }
        }
        unit *= 10;
    }
}

} // namespace

TimelineScale::TimelineScale(const FineRange& range, double left, double width)
    : range_(range)
    , left_(left)
    , width_(std::max(width, 1.0))
{
    if (range_.to <= range_.from) {
        range_.to = range_.from == std::numeric_limits<std::int64_t>::max() ? range_.from : range_.from + 1;
        range_.from = range_.to - 1;
    }
}

double TimelineScale::pixelOf(std::int64_t value) const
{
    return std::clamp(exactPixel(value), left_ - width_, left_ + 2 * width_);
}

double TimelineScale::exactPixel(std::int64_t value, double fraction) const
{
    return left_ + (signedDistance(range_.from, value) + fraction - range_.head) / range_.length() * width_;
}

double TimelineScale::valuesAfter(std::int64_t origin, double pixel) const
{
    return signedDistance(origin, range_.from) + range_.head + (pixel - left_) / width_ * range_.length();
}

FineRange rangeBetween(const TimelineScale& scale, double left, double right, const ValueRange& whole)
{
    constexpr double kCoarse = 1e6;  // values, beyond which a fraction of one cannot be seen
    constexpr double kFinest = 1e-9; // and below which rounding errors must not count as one
    const double length = std::max((right - left) / scale.width() * scale.fineRange().length(), 10 * kFinest);
    const std::int64_t origin = std::clamp(scale.range().from, whole.from, whole.to);
    const double lowest = signedDistance(origin, whole.from);
    const double highest = signedDistance(origin, whole.to) - length;
    if (highest <= lowest + kFinest) {
        return whole;
    }
    const double start = std::clamp(scale.valuesAfter(origin, left), lowest, highest);
    const double first = std::floor(start + kFinest);
    const std::int64_t from = first < 0 ? plus(origin, ~rounded(-first, ValueRange{whole.from, origin}.span()) + 1)
                                        : plus(origin, rounded(first, ValueRange{origin, whole.to}.span()));
    const double head = length < kCoarse ? std::max(0.0, start - first) : 0;
    const double span = std::ceil(head + length - kFinest);
    FineRange range = placed(from, rounded(span, whole.span()), whole);
    range.head = head;
    range.tail = length < kCoarse ? std::max(0.0, span - head - length) : 0;
    return range;
}

std::int64_t TimelineScale::valueAt(double pixel) const
{
    const double fraction = std::clamp((pixel - left_) / width_, 0.0, 1.0);
    return plus(range_.from, rounded(range_.head + fraction * range_.length(), range_.span()));
}

QString formatDayTick(std::int64_t ms, std::int64_t distance)
{
    constexpr std::int64_t kWeek = 7 * 86'400'000;
    //: a day on the axis, in QDate::toString() form, as in "Mon 28 Dec"
    const QString form = QCoreApplication::translate("ui::TrafficView", "ddd d MMM");
    return distance >= kWeek ? formatTimeShort(ms) : QLocale().toString(shownDateTime(ms).date(), form);
}

QString formatTimeTick(std::int64_t ms, std::int64_t distance, std::optional<std::int64_t> previous)
{
    constexpr std::int64_t kHour = 3'600'000;
    const QString whole = formatTime(ms); // 2025-11-28 09:00:00.000
    const QString date = whole.left(11);
    if (!date.endsWith(u' ')) {
        return whole; // beyond the calendar
    }
    if (distance >= 24 * kHour || (distance >= kHour && whole.endsWith(u" 00:00:00.000"))) {
        return formatDayTick(ms, distance);
    }

    const QString time = whole.mid(date.size(), distance >= 60'000 ? 5 : distance >= 1000 ? 8 : -1);
    if (previous && formatTime(*previous).startsWith(date)) {
        return time;
    }
    return distance >= kHour ? formatDayTick(ms, distance) + u' ' + time : date + time;
}

std::vector<std::int64_t> roundTimes()
{
    constexpr std::int64_t kSecond = 1000;
    constexpr std::int64_t kMinute = 60 * kSecond;
    constexpr std::int64_t kHour = 60 * kMinute;
    constexpr std::int64_t kDay = 24 * kHour;
    return {1,         2,           5,           10,           20,           50,           100,
            200,       500,         kSecond,     2 * kSecond,  5 * kSecond,  15 * kSecond, 30 * kSecond,
            kMinute,   2 * kMinute, 5 * kMinute, 15 * kMinute, 30 * kMinute, kHour,        3 * kHour,
            6 * kHour, 12 * kHour,  kDay,        2 * kDay,     7 * kDay,     14 * kDay,    30 * kDay,
            91 * kDay, 365 * kDay};
}

std::vector<std::int64_t> roundSizes()
{
    std::vector<std::int64_t> steps(62);
    std::ranges::generate(steps, [bit = 0]() mutable { return std::int64_t{1} << bit++; });
    return steps;
}

std::vector<std::int64_t> roundValues(const TimelineScale& scale, double pixelsEach,
                                      const std::vector<std::int64_t>& steps)
{
    const ValueRange& range = scale.range();
    const double least = static_cast<double>(range.span()) * pixelsEach / scale.width();
    const std::uint64_t step = stepOf(
        std::max<std::uint64_t>(1, rounded(std::ceil(least), std::numeric_limits<std::uint64_t>::max() / 16)), steps);
    // The distance from `from` to the first multiple of the step that is not below it.
    const std::uint64_t magnitude =
        range.from >= 0 ? static_cast<std::uint64_t>(range.from) : ~static_cast<std::uint64_t>(range.from) + 1;
    const std::uint64_t rest = magnitude % step;
    std::uint64_t distance = rest == 0 ? 0 : range.from >= 0 ? step - rest : rest;
    std::vector<std::int64_t> values;
    while (distance <= range.span()) {
        values.push_back(plus(range.from, distance));
        if (step > range.span() - distance) {
            break;
        }
        distance += step;
    }
    return values;
}

} // namespace ui
