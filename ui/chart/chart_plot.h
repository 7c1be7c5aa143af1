#pragma once
// A chart of steps: axes with round values, and a crosshair for pointer and keys.

#include "ui/chart/chart_canvas.h"
#include "ui/chart/chart_data.h"

class QLineSeries;

namespace ui {

class ChartPlot : public ChartCanvas {
    Q_OBJECT
public:
    explicit ChartPlot(QWidget* parent);

    void setData(ChartData data);
    const ChartData& data() const { return data_; }
    QString summary() const override { return data_.summary; }

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void arrange();
    double xOf(std::int64_t value) const { return xScale().pixelOf(value); } // in the scene
    double yOf(std::int64_t value) const { return plot_.bottom() - yScale().pixelOf(value); }
    TimelineScale xScale() const { return {data_.x, plot_.left(), plot_.width()}; }
    TimelineScale yScale() const { return {data_.y, 0, std::max(1.0, plot_.height())}; }
    std::vector<std::int64_t> yTicks() const;
    QString spokenValue() const;
    void setCurrent(std::optional<std::size_t> column);
    void drawCrosshair(QPainter& painter);

    ChartData data_;
    QLineSeries* line_;
    QRectF plot_;
    std::optional<std::size_t> current_; // the column under the crosshair
};

} // namespace ui
