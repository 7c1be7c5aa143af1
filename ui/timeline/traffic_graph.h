#pragma once
// The traffic of a topic or a partition on a linear axis of time: zooming, panning, selecting a time, and what a click
// or a key means. It reads nothing.

#include "ui/chart/chart_canvas.h"
#include "ui/timeline/traffic_scene.h"

class QAreaSeries;

namespace ui {

class TrafficGraph : public ChartCanvas {
    Q_OBJECT
public:
    explicit TrafficGraph(QWidget* parent);

    /// The zoom stays, unless the content has no times.
    void setContent(TrafficContent content);
    /// Gives the sentence of a fault.
    void setDescriber(std::function<QString(const TopicFault&)> describe) { describeFault_ = std::move(describe); }
    void setMeasure(core::TrafficMeasure measure);
    void setChosen(const std::optional<TrafficScene::Chosen>& chosen);
    void setSelected(const std::optional<core::TimeSpan>& times);
    /// The graph sets its own height from these.
    void setRoom(int barsHeight, int lanesRoom);

    const TrafficScene& scene() const { return scene_; }
    const TopicLog& log() const { return *scene_.content->log; }
    QString summary() const override;

    /// All records, and the events near them.
    ValueRange wholeRange() const;
    /// The same without records that are dated far from all others. The graph opens with it.
    ValueRange usualRange() const;
    bool isZoomed() const { return scene_.scale.range() != wholeRange(); }
    bool canZoomIn() const;
    /// Around the selected time or record if it is in sight.
    void zoomIn();
    void zoomOut();
    void fit() { show(wholeRange()); }
    void show(const FineRange& range);
    /// With what lies before and after these times.
    void showAround(const core::TimeSpan& times);

signals:
    void sightChanged();
    void timesSelected(const std::optional<core::TimeSpan>& times);
    void matchChosen(std::size_t partition, std::int64_t offset);
    /// Without a partition above the lanes.
    void timeChosen(std::int64_t time, std::optional<std::size_t> partition);
    void pauseChosen(const core::TimeSpan& pause);
    void faultChosen(const ui::TopicFault& fault);
    void eventsChosen(const std::vector<core::TrafficEvent>& events);
    void partitionEntered(std::size_t partition);

protected:
    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// What lies under the pointer.
    struct Hit {
        std::optional<std::size_t> lane = {};
        std::optional<std::size_t> bar = {}; // nothing: left of the scale, or on the events
        const TopicFault* fault = nullptr;
        const EventMark* mark = nullptr;
        const ShownHole* hole = nullptr;
        std::optional<core::TimeSpan> pause = {};
    };
    struct Drag {
        double from = 0; // where it began, or while panning where the pointer was last
        bool pans = false;
        bool hasMoved = false;
    };

    std::vector<QAreaSeries*> newBarSeries();
    void refresh();
    void refreshSeries();
    ValueRange withNearEvents(const core::TimeSpan& times) const;
    double zoomCentre() const;
    void zoomAt(double pixel, double factor);
    void pan(double pixels);
    Hit hitAt(const QPointF& point) const;
    QString toolTipAt(const QPointF& point) const;
    void click(const QPointF& point);
    void moveFocus(int step);
    void extendSelection(int direction);

    std::vector<QAreaSeries*> allSeries_; // each has a part of the bars
    std::vector<QAreaSeries*> matchSeries_;
    TrafficScene scene_;
    std::function<QString(const TopicFault&)> describeFault_;
    int barsHeight_ = 0;
    int lanesRoom_ = 0;
    std::optional<FineRange> zoom_; // nothing: the usual range
    bool showsWhole_ = false;       // also once that has grown
    std::optional<Drag> drag_;
};

} // namespace ui
