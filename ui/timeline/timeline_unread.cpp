// Veils the part of the log that a check or a search has not read yet, or never will because it was stopped.

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_painter.h"
#include "ui/widgets/style_paint.h"

namespace ui {

void TimelinePainter::unread(const UnreadPart& part)
{
    const TimelineBand band = scene_.boxes();
    const QRectF box = between(std::round(scene_.pixelOf(part.from)), scene_.pixelOf(scene_.data.to), band);
    if (box.width() <= 0) {
        return;
    }

    QColor veil = tints_.color(Tint::Base);
    veil.setAlphaF(part.isStopped ? 0.55F : 0.4F);
    painter_.fillRect(box, veil);
    painter_.fillRect(QRectF(box.left(), box.top(), 2, box.height()),
                      tints_.color(part.isStopped ? Tint::Text2 : Tint::Accent));
    if (!part.isStopped) {
        return;
    }

    QColor hatch = tints_.color(Tint::LineStrong);
    hatch.setAlphaF(0.4F);
    painter_.fillRect(box, QBrush(hatch, Qt::FDiagPattern));
    const QString words = timelineWords::unread(part);
    QRectF label(0, box.bottom() - scaled(18), QFontMetricsF(boldFont_).horizontalAdvance(words) + 12, scaled(16));
    label.moveLeft(std::min(box.left() + 6, scene_.scale.right() - label.width() - 2));
    drawRounded(&painter_, label, Qt::NoPen, tints_.color(Tint::Text2), 3);
    write(label, words, boldFont_, tints_.color(Tint::Base), Qt::AlignHCenter);
}

} // namespace ui
