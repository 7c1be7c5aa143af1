#pragma once
// Keeps the traffic of a canvas's segments up to date. It reads a few points of each time index as soon as the
// partition is listed, more of those that are zoomed to, and all again once the check has left its summaries.

#include <QObject>
#include <QTimer>

#include "ui/timeline/timeline_data.h"

namespace ui {

class Document;
class TimelineCanvas;

class RateFeed : public QObject {
    Q_OBJECT
public:
    RateFeed(Document& document, TimelineCanvas& canvas);

    /// The canvas has got other files.
    void restart();
    bool isLoaded() const { return !isReading_ && !soon_.isActive(); }

signals:
    void loadedChanged();

private:
    /// Those that differ from what was last asked of their segments.
    std::vector<core::TrafficRequest> newRequests();
    void read();

    Document& document_;
    TimelineCanvas& canvas_;
    QTimer soon_;
    std::map<core::Offset, core::TrafficRequest> asked_; // also if it was stopped, so that it stays so
    bool isReading_ = false;
};

} // namespace ui
