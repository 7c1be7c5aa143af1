#include "ui/timeline/traffic_scene.h"

#include <QDateTime>

#include <algorithm>
#include <numeric>

#include "ui/widgets/fonts.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

// At a text size of 100 %.
constexpr int kTrafficRulerHeight = 24;
constexpr int kGapAboveLanes = 8;
constexpr int kUsualLanePitch = 17;
constexpr int kEventsHeight = 26;
constexpr int kNarrowestBar = 5;
constexpr int kEventMarkWidth = 9;

/// Bars of a round length, which begin at round times of the zone that the window shows.
core::BarGrid gridOfScale(const TimelineScale& scale)
{
    const double leastMs = scale.fineRange().length() / scale.width() * scaled(kNarrowestBar);
    const std::vector<std::int64_t> lengths = roundTimes();
    const auto round = std::ranges::lower_bound(lengths, leastMs, {}, [](auto ms) { return static_cast<double>(ms); });
    std::int64_t ms = round != lengths.end() ? *round : lengths.back();
    while (static_cast<double>(ms) < leastMs) {
        ms *= 2;
    }

    const ValueRange& range = scale.range();
    const core::TimeGrid onTheClock{.origin = std::int64_t{-1000} * shownDateTime(range.from).offsetFromUtc(),
                                    .widthMs = ms};
    const std::int64_t first = onTheClock.startOf(range.from);
    return {{.origin = first, .widthMs = ms}, static_cast<std::size_t>((range.to - 1 - first) / ms + 1)};
}

} // namespace

std::optional<std::size_t> TrafficContent::laneOf(std::size_t partition) const
{
    const auto lane = std::ranges::lower_bound(lanes, partition);
    return lane != lanes.end() && *lane == partition ? std::optional(static_cast<std::size_t>(lane - lanes.begin()))
                                                     : std::nullopt;
}

std::vector<std::size_t> partitionsWithLane(std::size_t partitions, std::span<const core::TimeCell> cells,
                                            std::span<const TopicFault> faults)
{
    std::vector<std::size_t> chosen(partitions);
    std::iota(chosen.begin(), chosen.end(), 0);
    if (partitions <= kMostTrafficLanes) {
        return chosen;
    }

    std::vector<std::int64_t> records(partitions);
    for (const core::TimeCell& cell : cells) {
        records[cell.partition] += cell.records;
    }
    std::vector<bool> hasFault(partitions);
    for (const TopicFault& fault : faults) {
        hasFault[fault.partition] = true;
    }
    std::ranges::stable_sort(chosen, std::greater(), [&](std::size_t partition) {
        return std::pair<bool, std::int64_t>(hasFault[partition], records[partition]);
    });
    chosen.resize(kMostTrafficLanes);
    std::ranges::sort(chosen);
    return chosen;
}

TrafficLayout::TrafficLayout(int barsHeight, int lanesRoom, std::size_t lanes)
    : barsTop(scaled(kTrafficRulerHeight))
    , barsBottom(barsTop + barsHeight)
    , lanesTop(barsBottom + scaled(kGapAboveLanes))
    , lanePitch(std::clamp(lanesRoom / std::max(1, static_cast<int>(lanes)), 2, scaled(kUsualLanePitch)))
    , eventsTop(laneTop(lanes))
    , height(eventsTop + scaled(kEventsHeight))
{
}

TrafficScene::TrafficScene(std::shared_ptr<const TrafficContent> shown, const TrafficLayout& parts,
                           const TimelineScale& times, core::TrafficMeasure barsMeasure)
    : content(std::move(shown))
    , layout(parts)
    , scale(times)
    , measure(barsMeasure)
    , grid(gridOfScale(scale))
    , all(content->all.sum(grid, measure, content->lanes))
{
    if (!content->hasTimes()) {
        return;
    }
    if (content->matches.whole != nullptr) {
        matches = content->matches.sum(grid, measure);
    }
    fullHeight = std::max(1.0, std::ranges::max(all.bars.ofAll));
    eventMarks = eventMarksOf(content->events, scale, scaled(kEventMarkWidth));

    // A batch's header does not show an older record in it, so the exact bars can disprove a pause.
    const auto hasRecordsInside = [this](const core::TimeSpan& pause) {
        for (std::size_t bar = 0; bar < grid.count && all.isExact; ++bar) {
            if (all.bars.ofAll[bar] > 0 && timesOfBar(bar).first > pause.first && timesOfBar(bar).last < pause.last) {
                return true;
            }
        }
        return false;
    };
    for (const core::TimeSpan& pause : content->all.whole->pauses) {
        const bool isInView = pause.last > scale.range().from && pause.first < scale.range().to;
        if (isInView && !hasRecordsInside(pause)) {
            pauses.push_back(pause);
        }
    }
}

QRectF TrafficScene::barsBox() const
{
    return {QPointF(scale.left(), layout.barsTop), QPointF(scale.right(), layout.barsBottom)};
}

QRectF TrafficScene::laneBox(std::size_t lane) const
{
    constexpr int kRoomyPitch = 12;
    const int gap = layout.lanePitch >= kRoomyPitch ? 3 : 1;
    return {scale.left(), 1.0 * layout.laneTop(lane), scale.width(), 1.0 * (layout.lanePitch - gap)};
}

std::optional<std::size_t> TrafficScene::laneAt(double y) const
{
    const bool isOnLanes = y >= layout.lanesTop && y < layout.eventsTop;
    return isOnLanes ? std::optional(static_cast<std::size_t>((y - layout.lanesTop) / layout.lanePitch)) : std::nullopt;
}

QRectF TrafficScene::during(const core::TimeSpan& times, const QRectF& box) const
{
    if (times.last < scale.range().from || times.first >= scale.range().to) {
        return {};
    }
    const double left = std::min(std::round(std::max(scale.pixelOf(times.first), scale.left())), scale.right() - 1);
    const double right = std::round(std::min(scale.pixelOf(times.last + 1), scale.right()));
    return {left, box.top(), std::max(1.0, right - left), box.height()};
}

std::size_t TrafficScene::barAt(double pixel) const
{
    const auto ms =
        static_cast<std::int64_t>(scale.valuesAfter(grid.origin, std::clamp(pixel, scale.left(), scale.right())));
    return std::min(static_cast<std::size_t>(ms / grid.widthMs), grid.count - 1);
}

core::TimeSpan TrafficScene::timesOfBar(std::size_t bar) const
{
    return {.first = grid.startOfBar(bar), .last = grid.startOfBar(bar + 1) - 1};
}

std::optional<double> TrafficScene::pixelOf(const TopicFault& fault) const
{
    if (!fault.time) {
        return scale.left();
    }
    return scale.range().contains(*fault.time) ? std::optional(scale.pixelOf(*fault.time)) : std::nullopt;
}

} // namespace ui
