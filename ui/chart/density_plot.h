#pragma once
// Draws the density chart of a partition: bars on a logarithmic scale, with what is wrong on top of them.
//
// A bar is the number of bytes between two entries of the offset index, which a fetch may have to scan. The shapes
// come ready from core::indexPicture(). Qt Charts fills the bars. The grid and the lanes of the time index and the
// transaction index are painted behind them, and these in front:
// - boxes, where a faulty index leaves offsets without entries
// - holes, where the log has no bytes
// - pins, for index files with a finding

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
        std::int64_t interval = 0;         // index.interval.bytes
        std::optional<double> cursor = {}; // the x of the selected offset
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
    void zoomed(double x, double factor); // the factor 0 asks for the whole partition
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
    /// A glyph or label that can be clicked.
    struct Mark {
        QRectF area;
        Chosen file;
    };

    void arrange();
    double yOf(std::int64_t bytes) const;
    double middleOf(core::IndexFile file) const;
    QString tipAt(const QPointF& point) const;
    core::IndexFile fileAt(double y) const;
    void drawTitle(QPainter& painter) const;
    void drawGrid(QPainter& painter) const;
    void drawLanes(QPainter& painter) const;
    void drawHoles(QPainter& painter);
    void drawBoxes(QPainter& painter);
    void drawPins(QPainter& painter);

    Content content_;
    // Each kind of bar is split into strips, because Qt's time to fill an outline grows with the square of its edges.
    static constexpr std::size_t kBarKinds = 3; // of IndexPicture::Bar::Kind
    static constexpr std::size_t kStrips = 8;
    std::array<QAreaSeries*, (kBarKinds * kStrips)> series_ = {}; // by kind, and then by strip
    QRectF plot_;
    bool hasTxnLane_ = false;
    std::vector<Mark> marks_; // as last drawn
    std::optional<double> pressedX_;
    bool dragged_ = false;
};

} // namespace ui
