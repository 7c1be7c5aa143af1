#pragma once
// Draws the density chart of a partition: a lane for the offset index and one for the time index, each below its
// verdict. The shapes come ready from core::indexPicture().
//
// Qt Charts draws the actual density as an area. The grid is painted behind it, and these in front:
// - the line of the expected density
// - wrong entries, and stalls of the time index
// - the reasons of unusual stretches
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
        std::array<core::DensityVerdict, core::kSparseIndexes.size()> verdicts = {};
        double left = 0; // of the axis, in this widget
        double right = 1;
        std::int64_t interval = 0;         // index.interval.bytes
        std::optional<double> cursor = {}; // the x of the selected offset
        std::optional<Chosen> chosen = {};
    };

    explicit DensityPlot(QWidget* parent);

    void setContent(Content content);
    void setCrosshair(std::optional<double> x);
    std::optional<double> crosshair() const { return crosshair_; }
    const core::IndexPicture& picture() const { return content_.picture; }
    QString summary() const override;
    /// Where the pin's glyph is.
    QRectF placeOf(const core::IndexPicture::Pin& pin) const;
    QRectF laneOf(core::IndexFile file) const;
    QString tipAt(const QPointF& point) const;

signals:
    void faultChosen(std::size_t row, core::IndexFile file);
    void placeChosen(double x, core::IndexFile file);
    void aimed(double x, core::IndexFile file);
    void aimEnded();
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

    void aimAt(const QPointF& point);
    void arrange();
    void fillSeries(core::IndexFile file);
    double yOf(core::IndexFile file, double height) const;
    QRectF captionOf(core::IndexFile file) const;
    const core::DensityVerdict& verdictOf(core::IndexFile file) const;
    static QColor fillOf(core::IndexFile file);
    double middleOf(core::IndexFile file) const;
    core::IndexFile fileAt(double y) const;

    // In density_painting.cpp:
    void drawTitle(QPainter& painter) const;
    void drawGrid(QPainter& painter, core::IndexFile file) const;
    void drawCaption(QPainter& painter, core::IndexFile file) const;
    double drawStallNote(QPainter& painter, const QRectF& room) const;
    void drawStalls(QPainter& painter) const;
    void drawOverBars(QPainter& painter, core::IndexFile file) const;
    void drawExpected(QPainter& painter, core::IndexFile file) const;
    void drawHoles(QPainter& painter, core::IndexFile file) const;
    void drawBox(QPainter& painter, const core::IndexPicture::Box& box) const;
    void drawBoxLabel(QPainter& painter, const core::IndexPicture::Box& box);
    void drawPins(QPainter& painter);
    void drawReasons(QPainter& painter, core::IndexFile file) const;
    QRectF placeOfReason(const core::IndexPicture::Stretch& stretch, core::IndexFile file, QSizeF size) const;
    void drawCursors(QPainter& painter, core::IndexFile file) const;

    Content content_;
    static constexpr int kTitleHeight = 22;
    static constexpr int kCaptionHeight = 22;
    static constexpr int kPinSize = 16;
    // Each area is split into strips, because Qt's time to fill an outline grows with the square of its edges.
    static constexpr std::size_t kStrips = 4;
    std::array<std::array<QAreaSeries*, kStrips>, core::kSparseIndexes.size()> series_ = {};
    QRectF plot_; // both lanes with their captions
    bool hasTxnLane_ = false;
    std::vector<Mark> marks_; // as last drawn
    std::optional<double> crosshair_;
    std::optional<double> pressedX_;
    bool dragged_ = false;
};

} // namespace ui
