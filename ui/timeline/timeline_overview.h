#pragma once
// The whole partition in one strip, with its damage and a frame around what the timeline shows. A click or a drag
// moves the frame.

#include "ui/timeline/timeline_canvas.h"

namespace ui {

class TimelineOverview : public QWidget {
    Q_OBJECT
public:
    TimelineOverview(TimelineCanvas& canvas, QWidget* parent);

    TimelineScale scale() const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override { mouseMoveEvent(event); }
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    /// The labels to the left and to the right of the strip. Both are empty in a narrow widget.
    QString title() const;
    QString endLabel() const;

    TimelineCanvas& canvas_;
};

} // namespace ui
