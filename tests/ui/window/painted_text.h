#pragma once
// Records the text that a widget paints, whether it comes from a style, a delegate or its own code.

#include <QAbstractScrollArea>
#include <QApplication>
#include <QHelpEvent>
#include <QPaintEngine>
#include <QPainter>
#include <QToolTip>

#include <vector>

namespace test {

struct PaintedText {
    QString text = {};
    QRect box = {};
    bool cut = false; // at the left or right, by the painter's clip
};

class TextRecorder : public QPaintEngine {
public:
    TextRecorder()
        : QPaintEngine(AllFeatures)
    {
    }

    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState&) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawPath(const QPainterPath&) override {}
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawPolygon(const QPoint*, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF& at, const QTextItem& item) override
    {
        const QRectF box(at.x(), at.y() - item.ascent(), item.width(), item.ascent() + item.descent());
        const QRectF clip = painter()->hasClipping() ? painter()->clipBoundingRect() : box;
        texts.push_back({item.text(), painter()->combinedTransform().mapRect(box).toRect(),
                         box.intersects(clip) && (box.left() < clip.left() - 1 || box.right() > clip.right() + 1)});
    }

    std::vector<PaintedText> texts;
};

class RecordingImage : public QImage {
public:
    using QImage::QImage;
    QPaintEngine* paintEngine() const override { return &recorder; }

    mutable TextRecorder recorder;
};

/// Without its children.
inline std::vector<PaintedText> paintedTexts(QWidget& widget)
{
    if (widget.visibleRegion().isEmpty()) {
        return {};
    }
    RecordingImage image(widget.size(), QImage::Format_ARGB32_Premultiplied);
    widget.render(&image, {}, {}, {});
    return image.recorder.texts;
}

inline QString toolTipAt(QWidget& widget, const QPoint& point)
{
    const QString none = QStringLiteral("-"); // hiding the previous tip would take time
    QToolTip::showText({}, none);
    QHelpEvent hover(QEvent::ToolTip, point, widget.mapToGlobal(point));
    QApplication::sendEvent(&widget, &hover);
    return QToolTip::text() == none ? QString() : QToolTip::text();
}

} // namespace test
