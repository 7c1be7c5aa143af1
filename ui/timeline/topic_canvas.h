#pragma once
// The lanes of a topic on one axis of time: zooming, panning, opening a lane that stands for several partitions, and
// what a click or a key means. It reads nothing.

#include <QWidget>

#include "ui/timeline/topic_painter.h"

namespace ui {

class TopicCanvas : public QWidget {
    Q_OBJECT
public:
    explicit TopicCanvas(QWidget* parent);

    /// Shows all of it.
    void setLog(std::shared_ptr<const TopicLog> log, bool isReading);
    void setMatches(const core::MatchTimes& matches);
    /// `describe` gives the sentence of one.
    void setFaults(std::vector<TopicFault> faults, std::function<QString(const TopicFault&)> describe);
    void setChosen(std::optional<TopicScene::Chosen> chosen);
    /// The height that the lanes share. The canvas sets its own height from it.
    void setRoom(int room);

    const TopicLog& log() const { return *log_; }
    TopicScene scene() const;
    PartitionRun shownPartitions() const { return shown_; }
    bool showsAllPartitions() const { return shown_.count == log_->partitions.size(); }
    void showPartitions(PartitionRun partitions);
    void showAllPartitions() { showPartitions({.count = log_->partitions.size()}); }

    bool isZoomed() const { return zoom_.has_value(); }
    bool canZoomIn() const;
    /// Around the selected record if it is in sight.
    void zoomIn();
    void zoomOut();
    /// All times and all partitions.
    void fit();

signals:
    void sightChanged();
    void matchChosen(std::size_t partition, std::int64_t offset);
    /// Without a partition on the ruler, and on a lane that stands for several.
    void timeChosen(std::int64_t time, std::optional<std::size_t> partition);
    void faultChosen(const ui::TopicFault& fault);
    void partitionEntered(std::size_t partition);

protected:
    void paintEvent(QPaintEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    /// What lies under the pointer.
    struct Hit {
        PartitionRun partitions = {}; // none: on the ruler
        std::optional<TopicFault> fault = {};
        std::optional<MatchMark> match = {};
        std::optional<std::int64_t> time = {}; // nothing: on the name of the lane
    };

    TopicLanes lanes() const;
    ValueRange wholeRange() const;
    TimelineScale scale() const;
    double zoomCentre() const;
    void zoomAt(double pixel, double factor);
    void pan(double pixels);
    /// Zooms to what lies between these pixels now.
    void showBetween(double left, double right);
    void fitHeight();
    std::optional<Hit> hitAt(const QPointF& point) const;
    QString toolTipAt(const QPointF& point) const;
    void enter(PartitionRun partitions);
    void moveFocus(int step);

    std::shared_ptr<const TopicLog> log_;
    bool isReading_ = false;
    std::vector<core::MatchTimes::Cell> matches_; // by time
    std::vector<TopicFault> faults_;
    std::function<QString(const TopicFault&)> describeFault_;
    std::optional<TopicScene::Chosen> chosen_;
    int room_ = 0;
    PartitionRun shown_;
    std::optional<FineRange> zoom_;
    std::optional<std::size_t> focusedLane_; // set by the keyboard only
    std::optional<double> pressedAt_;        // while dragging, where the pointer was last
    bool isDragging_ = false;
    bool clickOpenedLane_ = false; // then a double click has hit other partitions than its first click
};

} // namespace ui
