#pragma once
// One frame of the traffic graph: where its parts lie, and the bars of the time in view. From the top, it has the
// ruler, the bars of all partitions together, a lane for each partition, and the events.

#include <QRectF>

#include "ui/timeline/traffic_marks.h"
#include "ui/timeline/traffic_source.h"

namespace ui {

/// What the graph shows at any zoom.
struct TrafficContent {
    std::shared_ptr<const TopicLog> log = std::make_shared<const TopicLog>();
    bool isReading = false;
    KnownTraffic all = {};
    KnownTraffic matches = {};
    std::vector<std::size_t> lanes = {}; // the partition of each
    std::vector<ShownHole> holes = {};
    std::vector<TopicFault> faults = {};
    std::vector<core::TrafficEvent> events = {}; // in the order of time

    bool hasTimes() const { return all.whole != nullptr && all.whole->times; }
    std::optional<std::size_t> laneOf(std::size_t partition) const;
};

inline constexpr std::size_t kMostTrafficLanes = 24;

/// All partitions if they are few enough. Otherwise those with a problem, and then the busiest. In their own order.
std::vector<std::size_t> partitionsWithLane(std::size_t partitions, std::span<const core::TimeCell> cells,
                                            std::span<const TopicFault> faults);

struct TrafficLayout {
    /// `lanesRoom` is shared by the lanes, once they are too many for their usual height.
    TrafficLayout(int barsHeight, int lanesRoom, std::size_t lanes);

    int laneTop(std::size_t lane) const { return lanesTop + static_cast<int>(lane) * lanePitch; }

    int barsTop = 0; // below the ruler
    int barsBottom = 0;
    int lanesTop = 0;
    int lanePitch = 0; // from the top of one lane to that of the next
    int eventsTop = 0;
    int height = 0;
};

struct TrafficScene {
    /// The selected record.
    struct Chosen {
        std::size_t partition = 0;
        std::int64_t time = 0;
    };

    /// Sums up the bars, and places the marks.
    TrafficScene(std::shared_ptr<const TrafficContent> shown, const TrafficLayout& parts, const TimelineScale& times,
                 core::TrafficMeasure barsMeasure);

    QRectF barsBox() const;
    /// Without the gap below it.
    QRectF laneBox(std::size_t lane) const;
    std::optional<std::size_t> laneAt(double y) const;
    /// `box` between these times, cut to the scale, and wide enough to be seen. Empty if they are out of sight.
    QRectF during(const core::TimeSpan& times, const QRectF& box) const;
    std::size_t barAt(double pixel) const;
    core::TimeSpan timesOfBar(std::size_t bar) const;
    /// Nothing if it is out of sight.
    std::optional<double> pixelOf(const TopicFault& fault) const;

    std::shared_ptr<const TrafficContent> content;
    TrafficLayout layout;
    TimelineScale scale;
    core::TrafficMeasure measure;
    core::BarGrid grid;
    KnownTraffic::Sum all;
    KnownTraffic::Sum matches;          // without bars unless there is a filter
    double fullHeight = 1;              // the amount that fills the graph
    std::vector<core::TimeSpan> pauses; // in view, the longest first
    std::vector<EventMark> eventMarks;

    std::optional<core::TimeSpan> selected;
    std::optional<Chosen> chosen;
    std::optional<std::size_t> focusedLane;
};

} // namespace ui
