#pragma once
// Draws the density chart of a partition: bars on a logarithmic scale, with what is wrong on top of them.

#include "core/report/indexes/index_picture.h"
#include "ui/chart/chart_canvas.h"

class QAreaSeries;

namespace ui {

class DensityPlot : public ChartCanvas {
    Q_OBJECT
public:
    using Chosen = std::pair<std::size_t, core::IndexFile>; // a row of IndexHealth::segments
    struct Content {
        core::IndexPicture picture = {};
        double left = 0; // of the axis, in this widget
        double right = 1;
        std::int64_t interval = 0;
        std::optional<double> cursor = {};
        std::optional<Chosen> chosen = {};
    };

    explicit DensityPlot(QWidget* parent);

    void setContent(Content content);
    const core::IndexPicture& picture() const { return content_.picture; }
    QString summary() const override;
    /// Where the pin's glyph is.
    QRectF placeOf(const core::IndexPicture::Pin& pin) const;

signals:
    void faultChosen(std::size_t row, core::IndexFile file);
    void placeChosen(double x, core::IndexFile file);
    void zoomed(double x, double factor); // 0: to the whole partition
    void panned(double pixels);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& rect) override;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void arrange();
    double yOf(std::int64_t bytes) const;
    double middleOf(core::IndexFile file) const;
    QString tipAt(const QPointF& point) const;
    void drawBoxes(QPainter& painter);
    void drawPins(QPainter& painter);

    Content content_;
    // By the kind of bar, and then by strip. Qt's time to fill an outline grows with the square of its edges.
    static constexpr std::size_t kStrips = 8;
    std::array<QAreaSeries*, 3 * kStrips> series_ = {};
    QRectF plot_;
    bool hasTxnLane_ = false;
    std::vector<std::pair<QRectF, Chosen>> marks_; // as last drawn
    std::optional<double> pressedX_;
    bool dragged_ = false;
};

} // namespace ui
