#include "ui/widgets/style_paint.h"

namespace ui {

void drawRounded(QPainter* painter, const QRectF& rect, const QPen& pen, const QBrush& fill, qreal radius)
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(pen);
    painter->setBrush(fill);
    painter->drawRoundedRect(rect, radius, radius);
    painter->restore();
}

void drawElided(QPainter* painter, const QRectF& rect, const QString& text, const QFont& font, const QColor& color,
                Qt::Alignment alignment)
{
    painter->setFont(font);
    painter->setPen(color);
    painter->drawText(rect, static_cast<int>(alignment | Qt::AlignVCenter) | Qt::TextSingleLine | Qt::TextDontClip,
                      QFontMetricsF(font).elidedText(text, Qt::ElideRight, rect.width()));
}

void drawPanel(QPainter* painter, const QRect& rect, const QColor& fill, const QColor& border, qreal radius)
{
    drawRounded(painter, QRectF(rect).adjusted(0.5, 0.5, -0.5, -0.5), border, fill, radius);
}

void drawFocus(QPainter* painter, const QRect& rect, bool onAccent)
{
    const qreal inset = onAccent ? 3 : 1;
    const QPen ring(Tints::current().color(onAccent ? Tint::OnAccent : Tint::Accent), 2);
    drawRounded(painter, QRectF(rect).adjusted(inset, inset, -inset, -inset), ring, Qt::NoBrush, kCornerRadius - 1);
}

void drawChevron(QPainter* painter, QPointF centre, Qt::ArrowType direction, const QColor& color, qreal reach)
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(color, 1.35, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter->translate(centre);
    const qreal turn = direction == Qt::RightArrow  ? -90
                       : direction == Qt::LeftArrow ? 90
                       : direction == Qt::UpArrow   ? 180
                                                    : 0;
    painter->rotate(turn);
    painter->drawPolyline(QPolygonF({{-reach, -reach / 2}, {0, reach / 2}, {reach, -reach / 2}}));
    painter->restore();
}

} // namespace ui
