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
    QString title() const;
    QString end() const;

    TimelineCanvas& canvas_;
};

} // namespace ui
