#pragma once
// Several logs as parallel rows on one axis of offsets: the replicas of a partition, or one log before and after a
// plan. Damaged ranges are enlarged, so the ruler names where each begins and ends.
//
// The axis is therefore not linear. It has a point at each offset where a log or a damaged range begins or ends, and
// is linear only between two neighbouring points. Dragging snaps to these points, and the arrow keys step along them.

#include <QWidget>

#include <map>
#include <optional>
#include <vector>

#include "ui/timeline/timeline_data.h"
#include "ui/widgets/harm_paint.h"

namespace ui {

class RangeRows : public QWidget {
    Q_OBJECT
public:
    struct Row {
        core::TimelineRow log;
        QString caption = {}; // empty: the name of the log
        QString note = {};    // below the caption
        QString words = {};   // after the row
        std::optional<Look> look = {};
    };
    explicit RangeRows(QWidget* parent);

    void setRows(std::vector<Row> rows);
    const std::vector<Row>& rows() const { return rows_; }
    /// Adds lanes for epochs and consumer groups, and lets the user select a range by dragging, by a click or with the
    /// arrow keys.
    void setLanes(std::vector<core::EpochEntry> epochs, std::vector<TimelineMarker> groups);
    const std::vector<TimelineMarker>& groups() const { return groups_; }
    /// `to` is exclusive.
    void select(const std::optional<ValueRange>& range);
    const std::optional<ValueRange>& selected() const { return selected_; }
    /// Draws a triangle above this offset.
    void setPointer(std::optional<std::int64_t> offset);
    double pixelOf(std::int64_t offset) const;
    QRectF band(std::size_t row) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

signals:
    void selectionChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void layOut();
    void layOutAxis();
    int rowPitch() const;
    std::int64_t offsetAt(double pixel) const;
    const core::HarmedRange* harmAt(const QPointF& place) const;
    HarmLane laneOf(const QRectF& band) const;
    void paintRuler(QPainter& painter) const;
    void paintEpochs(QPainter& painter) const;
    void paintRowLabels(QPainter& painter, std::size_t row) const;
    void paintSegments(QPainter& painter, std::size_t row) const;
    void paintGroups(QPainter& painter) const;

    std::vector<Row> rows_;
    std::vector<core::EpochEntry> epochs_;
    std::vector<TimelineMarker> groups_;
    std::map<std::int64_t, double> axis_; // the pixel of each offset where something begins or ends
    double left_ = 0;
    double right_ = 0;
    std::optional<ValueRange> selected_;
    std::optional<std::int64_t> pointer_;
    std::optional<double> pressed_; // the x of the press, while the button is down
    bool selectable_ = false;
};

} // namespace ui
