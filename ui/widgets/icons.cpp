#include "ui/widgets/icons.h"

#include <QFile>
#include <QIconEngine>
#include <QPainter>
#include <QPainterPath>
#include <QPixmapCache>
#include <QSvgRenderer>

#include <functional>

#include "core/diagnosis/incidents/problem_order.h"

namespace ui {

namespace {

/// The drawing in one colour; null when there is no such icon.
QPixmap drawIcon(const QString& name, QSize size, const QColor& color)
{
    const QString key =
        QStringLiteral("icon/%1/%2x%3/%4").arg(name).arg(size.width()).arg(size.height()).arg(color.name());
    QPixmap pixmap;
    if (QPixmapCache::find(key, &pixmap)) {
        return pixmap;
    }
    QFile file(QStringLiteral(":/icons/%1.svg").arg(name));
    if (size.isEmpty() || !file.open(QIODevice::ReadOnly)) { // a squeezed button asks for no pixels
        return {};
    }
    QSvgRenderer renderer(file.readAll().replace("currentColor", color.name().toLatin1()));
    pixmap = QPixmap(size);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    renderer.render(&painter);
    painter.end();
    QPixmapCache::insert(key, pixmap);
    return pixmap;
}

/// Draws when asked, in the colours that the palette has then: switching the theme needs no new icons.
class DrawnIconEngine final : public QIconEngine {
public:
    using Draw = std::function<QPixmap(const QSize& size, qreal dpr, QIcon::Mode mode)>;

    explicit DrawnIconEngine(Draw draw)
        : draw_(std::move(draw))
    {
    }

    void paint(QPainter* painter, const QRect& rect, QIcon::Mode mode, QIcon::State) override
    {
        const QPixmap drawn = draw_(rect.size(), painter->device()->devicePixelRatioF(), mode);
        const QSize spare = rect.size() - drawn.deviceIndependentSize().toSize();
        painter->drawPixmap(rect.x() + spare.width() / 2, rect.y() + spare.height() / 2, drawn);
    }
    QPixmap pixmap(const QSize& size, QIcon::Mode mode, QIcon::State) override { return draw_(size, 1, mode); }
    QIconEngine* clone() const override { return new DrawnIconEngine(draw_); }

private:
    Draw draw_;
};

/// Outline of a look on a 16 grid.
QPainterPath outlineOf(Look look)
{
    QPainterPath path;
    switch (look) {
    case Look::Block: { // octagon
        constexpr qreal kCut = 4.3;
        path.addPolygon(QPolygonF({{kCut, 1},
                                   {16 - kCut, 1},
                                   {15, kCut},
                                   {15, 16 - kCut},
                                   {16 - kCut, 15},
                                   {kCut, 15},
                                   {1, 16 - kCut},
                                   {1, kCut}}));
        break;
    }
    case Look::Loss: // triangle
        path.addPolygon(QPolygonF({{8, 0.6}, {15.8, 15}, {0.2, 15}}));
        break;
    case Look::Wrong: // diamond
        path.addPolygon(QPolygonF({{8, 0}, {16, 8}, {8, 16}, {0, 8}}));
        break;
    case Look::Slow: // square
        path.addRoundedRect(QRectF(1.5, 1.5, 13, 13), 2, 2);
        break;
    case Look::Ok:
    case Look::Info: // ring
        path.addEllipse(QPointF(8, 8), 6.9, 6.9);
        break;
    }
    path.closeSubpath();
    return path;
}

/// A risk has not come true yet, so its shape is hollow.
void paintSeverityShape(QPainter& painter, Look look, ProblemMark mark, const Tints& tints)
{
    const bool isRisk = mark == ProblemMark::RiskOfLoss;
    const QColor ink = tints.foreground(look);
    painter.fillPath(outlineOf(look), isRisk ? tints.color(Tint::Base) : ink);
    if (isRisk) {
        painter.setClipPath(outlineOf(look));
        painter.strokePath(outlineOf(look), QPen(ink, 3.6));
    } else if (look == Look::Block) { // a small octagon alone would pass for a dot
        painter.setPen(QPen(tints.color(Tint::OnAccent), 2, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(QPointF(8, 4.6), QPointF(8, 8.4));
        painter.drawPoint(QPointF(8, 11.6));
    }
}

void paintQuestionMark(QPainter& painter, const Tints& tints)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(tints.color(Tint::Accent));
    painter.drawEllipse(QRectF(0.5, 0.5, 15, 15));

    QPainterPath hook(QPointF(5.7, 6.1));
    hook.cubicTo(5.8, 3.3, 10.3, 3.3, 10.3, 6.1);
    hook.cubicTo(10.3, 7.6, 8, 7.6, 8, 9.3);
    painter.setPen(QPen(tints.color(Tint::OnAccent), 1.8, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPath(hook);
    painter.drawPoint(QPointF(8, 12));
}

} // namespace

QIcon icon(const QString& name, Tint tint)
{
    return QIcon(new DrawnIconEngine([name, tint](const QSize& size, qreal dpr, QIcon::Mode mode) {
        QPixmap drawn =
            drawIcon(name, size * dpr, Tints::current().color(mode == QIcon::Disabled ? Tint::Disabled : tint));
        drawn.setDevicePixelRatio(dpr);
        return drawn;
    }));
}

ProblemSign signOf(const core::ProblemLabel& label)
{
    const Look look = lookOf(label.severity);
    if (label.isQuestion) {
        return {look, ProblemMark::Question};
    }
    return {look, label.harm == core::ProblemHarm::RiskOfLoss ? ProblemMark::RiskOfLoss : ProblemMark::OfSeverity};
}

QPixmap glyph(Look look, int size, qreal dpr)
{
    return problemGlyph(look, ProblemMark::OfSeverity, size, dpr);
}

QPixmap problemGlyph(Look look, ProblemMark mark, int size, qreal dpr)
{
    const Tints tints = Tints::current();
    const QString key = QStringLiteral("glyph/%1/%2/%3/%4/%5")
                            .arg(static_cast<int>(look))
                            .arg(static_cast<int>(mark))
                            .arg(size)
                            .arg(dpr)
                            .arg(tints.isDark());
    QPixmap pixmap;
    if (QPixmapCache::find(key, &pixmap)) {
        return pixmap;
    }
    pixmap = QPixmap((QSizeF(size, size) * dpr).toSize());
    pixmap.setDevicePixelRatio(dpr);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(size / 16.0, size / 16.0);
    const QColor color = tints.foreground(look);
    if (mark == ProblemMark::Question) {
        paintQuestionMark(painter, tints);
    } else if (look < Look::Ok) {
        paintSeverityShape(painter, look, mark, tints);
    } else {
        painter.setPen(QPen(color, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.setBrush(tints.background(look));
        painter.drawPath(outlineOf(look));
        painter.setBrush(Qt::NoBrush);
        if (look == Look::Ok) {
            painter.drawPolyline(QPolygonF({{4.9, 8.3}, {7.1, 10.5}, {11.2, 5.9}}));
        } else {
            painter.drawLine(QPointF(8, 7.6), QPointF(8, 11.2));
            painter.drawPoint(QPointF(8, 4.9));
        }
    }
    painter.end();
    QPixmapCache::insert(key, pixmap);
    return pixmap;
}

QIcon glyphIcon(Look look)
{
    return QIcon(new DrawnIconEngine([look](const QSize& size, qreal dpr, QIcon::Mode) {
        return glyph(look, qMin(size.width(), size.height()), dpr);
    }));
}

} // namespace ui
