#pragma once
// Measures the range that is selected on a canvas, and widens a dragged one to whole batches.

#include <QObject>

#include "core/report/indexes/range_figures.h"
#include "ui/chart/timeline_scale.h"

namespace ui {

class Document;
class TimelineCanvas;

class RangeGauge : public QObject {
    Q_OBJECT
public:
    RangeGauge(Document& document, TimelineCanvas& canvas);

    /// "592,469 records · 224 MiB · 30 Dec 11:15:45 to 13:09:02 · 1 h 53 min"
    QString figures() const;
    bool isLoaded() const { return !isReading_; }

signals:
    void measured();

private:
    void follow();

    Document& document_;
    TimelineCanvas& canvas_;
    std::optional<ValueRange> range_; // that is measured, or was
    std::optional<core::RangeFigures> figures_;
    bool wasDragged_ = false;
    bool isReading_ = false;
};

} // namespace ui
