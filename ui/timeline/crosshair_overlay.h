#pragma once
// Draws the crosshair over the timeline's canvas and the lane below it, where its figures stand.

#include <QWidget>

namespace ui {

class Crosshair;
class TimelineCanvas;

class CrosshairOverlay : public QWidget {
    Q_OBJECT
public:
    /// It covers the parent of `canvas`, and lets the mouse through.
    CrosshairOverlay(const Crosshair& crosshair, const TimelineCanvas& canvas);

    /// "30 Dec 11:15:45 · 87 records/s · 5.1 KiB to the next entry"
    QString figures() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void follow();

    const Crosshair& crosshair_;
    const TimelineCanvas& canvas_;
};

} // namespace ui
