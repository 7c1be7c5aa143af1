#pragma once
// Shapes that the style and custom widgets share.

#include <QPainter>

#include "ui/widgets/tints.h"

namespace ui {

inline constexpr qreal kCornerRadius = 4;

/// Smooth, and leaves the painter as it was.
void drawRounded(QPainter* painter, const QRectF& rect, const QPen& pen, const QBrush& fill, qreal radius);
/// One line in the middle of the height of `rect`. The painter keeps the font and the colour.
void drawElided(QPainter* painter, const QRectF& rect, const QString& text, const QFont& font, const QColor& color,
                Qt::Alignment alignment = Qt::AlignLeft);
/// A filled rectangle with a border of 1 px inside `rect`, sharp at every scale.
void drawPanel(QPainter* painter, const QRect& rect, const QColor& fill, const QColor& border, qreal radius);
/// The focus ring: 2 px inside `rect`. On an accent fill it is set off by a gap.
void drawFocus(QPainter* painter, const QRect& rect, bool onAccent);
void drawChevron(QPainter* painter, QPointF centre, Qt::ArrowType direction, const QColor& color, qreal reach);

} // namespace ui
