#pragma once
// Draws the histogram of the gaps of an index file. Outliers get a bar of their own, after a break in the axis.

#include "core/report/indexes/gap_histogram.h"
#include "ui/chart/chart_canvas.h"

class QAreaSeries;

namespace ui {

class GapPlot : public ChartCanvas {
    Q_OBJECT
public:
    explicit GapPlot(QWidget* parent);

    void setHistogram(core::GapHistogram histogram);
    const core::GapHistogram& histogram() const { return histogram_; }
    QString summary() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;

private:
    void arrange();
    double xOf(std::int64_t size) const;
    double heightOf(std::uint64_t gaps) const;
    QString sizeText(std::int64_t size) const;
    QString outlierText() const;
    QString tipAt(const QPointF& point) const;
    void drawOutliers(QPainter& painter) const;

    core::GapHistogram histogram_;
    QAreaSeries* bars_;
    QRectF plot_;
    std::int64_t axisEnd_ = 1;
    std::uint64_t mostGaps_ = 1; // in one bar
};

/// "4 KiB" instead of "4.0 KiB".
QString formatRoundBytes(std::int64_t bytes);

} // namespace ui
