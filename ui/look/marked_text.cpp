#include "ui/look/marked_text.h"

#include <algorithm>

#include "ui/look/harm_paint.h"
#include "ui/look/style_paint.h"

namespace ui {

void MarkedText::markAgainst(const QString& restored)
{
    const auto [own, other] = std::ranges::mismatch(std::as_const(text), restored);
    const auto end = std::mismatch(text.crbegin(), std::make_reverse_iterator(own), restored.crbegin(),
                                   std::make_reverse_iterator(other));
    const qsizetype from = own - text.cbegin();
    flipped =
        text == restored
            ? Stretch()
            : Stretch(from, std::min(text.size(), std::max<qsizetype>(from + 1, end.first.base() - text.cbegin())));
}

void MarkedText::paint(QPainter& painter, QRect area, const QColor& ink) const
{
    const QFontMetrics metrics = painter.fontMetrics();
    const Tints tints = Tints::current();
    const auto draw = [&](const QString& part, const QColor& colour) {
        const int width = metrics.horizontalAdvance(part);
        painter.setPen(colour);
        painter.drawText(area, Qt::AlignAbsolute | Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                         width > area.width() ? metrics.elidedText(part, Qt::ElideRight, area.width()) : part);
        area.setLeft(area.left() + width);
    };
    const qsizetype room = area.width() / std::max(1, metrics.averageCharWidth());
    qsizetype done = flipped.second + 2 > room ? std::max<qsizetype>(0, flipped.first - room / 2) : 0;
    draw(done > 0 ? QStringLiteral("…") : QString(), ink);
    std::vector<qsizetype> ends = {flipped.first, flipped.second, text.size()};
    for (const Stretch& name : names) {
        ends.insert(ends.end(), {name.first, name.second});
    }
    std::ranges::sort(ends);
    for (const qsizetype end : ends) {
        if (end <= done || area.width() <= 0) {
            continue;
        }
        const auto holds = [done](const Stretch& stretch) { return stretch.first <= done && done < stretch.second; };
        const QString part = text.mid(done, end - done);
        if (holds(flipped)) {
            const QRectF box(area.left() - 0.5, area.center().y() + 1 - metrics.height() / 2.0,
                             std::min(area.width(), metrics.horizontalAdvance(part)) + 1, metrics.height());
            drawRounded(&painter, box, Qt::NoPen, tints.foreground(lookOf(core::Harm::Corrupt)), 2);
        }
        draw(part, holds(flipped)                      ? tints.color(Tint::Base)
                   : std::ranges::any_of(names, holds) ? tints.color(Tint::Disabled)
                                                       : ink);
        done = end;
    }
}

} // namespace ui
