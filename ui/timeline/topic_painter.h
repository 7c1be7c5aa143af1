#pragma once
// Draws the timeline of a topic. The work of a frame depends on its pixels, and on one step for each segment.

#include <QCoreApplication>
#include <QPainter>

#include "core/records/statistics/segment_times.h"
#include "ui/timeline/topic_lanes.h"
#include "ui/widgets/fonts.h"

namespace ui {

struct TopicScene {
    /// The selected record.
    struct Chosen {
        std::size_t partition = 0;
        std::int64_t time = 0;
    };

    const TopicLog& log;
    bool isReading = false;
    TopicLanes lanes;
    TimelineScale scale;
    TopicMatchMarks matches = {};
    std::span<const TopicFault> faults = {};
    std::optional<Chosen> chosen = {};
    std::optional<std::size_t> focusedLane = {};

    /// Nothing if it is out of sight.
    std::optional<double> pixelOf(const TopicFault& fault) const;
    /// "Partition 3" or "Partitions 0 to 8"
    QString titleOf(PartitionRun partitions) const;
};

class TopicPainter {
    Q_DECLARE_TR_FUNCTIONS(ui::TopicTimeline)

public:
    static constexpr int kRulerHeight = 20; // at a text size of 100 %
    static constexpr int kMarkWidth = 6;    // of a match

    TopicPainter(QPainter& painter, const TopicScene& scene)
        : painter_(painter)
        , scene_(scene)
    {
    }

    void paint();

private:
    void laneNames();
    void lane(std::size_t number);
    void segmentsAsOne(std::size_t number);
    void separateSegments(std::size_t number, const TopicPartition& partition);
    void segmentLabel(std::size_t number, const core::TimedSegment& segment, QRectF box);
    void matchMarks();
    void cursor();
    void faults();
    void matchLabels();
    void ruler();
    /// Reserves a stretch of the ruler for a label, unless a part of it is taken.
    bool take(double left, double right);
    bool lanesHoldText() const;

    QPainter& painter_;
    const TopicScene& scene_;
    Tints tints_ = Tints::current();
    QFont font_ = smallFont();
    QFont boldFont_ = bold(font_);
    QFontMetricsF metrics_{font_};
    QFontMetricsF boldMetrics_{boldFont_};
    std::vector<std::pair<double, double>> taken_;
};

} // namespace ui
