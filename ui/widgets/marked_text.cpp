#include "ui/widgets/marked_text.h"

#include <algorithm>

#include "ui/widgets/harm_paint.h"
#include "ui/widgets/style_paint.h"

namespace ui {

namespace {

/// 0 if the mark is in sight from the start of the text. Otherwise the mark comes to lie in the middle.
qsizetype firstShownCharacter(const QString& text, const MarkedText::Stretch& mark, const QFontMetrics& metrics,
                              int width)
{
    const int ellipsis = metrics.horizontalAdvance(QChar(u'…'));
    const auto [from, to] = mark;
    if (to == 0 || metrics.horizontalAdvance(text.left(to)) + ellipsis <= width) {
        return 0;
    }
    const int markWidth = metrics.horizontalAdvance(text.mid(from, to - from));
    const int roomBefore = std::max(0, (width - markWidth) / 2 - ellipsis);
    return std::max<qsizetype>(0, from - roomBefore / std::max(1, metrics.averageCharWidth()));
}

} // namespace

void MarkedText::markAgainst(const QString& restored)
{
    if (text == restored) {
        flipped = {};
        return;
    }

    // Leave out what both texts begin and end with, but mark at least one character.
    const auto [own, other] = std::ranges::mismatch(std::as_const(text), restored);
    const auto commonEnd = std::mismatch(text.crbegin(), std::make_reverse_iterator(own), restored.crbegin(),
                                         std::make_reverse_iterator(other))
                               .first;
    const qsizetype from = own - text.cbegin();
    const qsizetype to = std::max<qsizetype>(from + 1, commonEnd.base() - text.cbegin());
    flipped = {from, std::min(text.size(), to)};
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
    const auto fillBehind = [&](const QString& part, const QColor& colour) {
        const QRectF box(area.left() - 0.5, area.center().y() + 1 - metrics.height() / 2.0,
                         std::min(area.width(), metrics.horizontalAdvance(part)) + 1, metrics.height());
        drawRounded(&painter, box, Qt::NoPen, colour, 2);
    };

    const bool showsFlip = flipped.second > 0 || matches.empty();
    qsizetype done = firstShownCharacter(text, showsFlip ? flipped : matches.front(), metrics, area.width());
    draw(done > 0 ? QStringLiteral("…") : QString(), ink);

    // The text is drawn in parts, each of which lies wholly inside or outside each stretch.
    std::vector<qsizetype> ends = {flipped.first, flipped.second, text.size()};
    for (const Stretch& name : names) {
        ends.insert(ends.end(), {name.first, name.second});
    }
    for (const Stretch& match : matches) {
        ends.insert(ends.end(), {match.first, match.second});
    }
    std::ranges::sort(ends);

    for (const qsizetype end : ends) {
        if (end <= done || area.width() <= 0) {
            continue;
        }
        const auto holds = [done](const Stretch& stretch) { return stretch.first <= done && done < stretch.second; };
        const QString part = text.mid(done, end - done);
        if (holds(flipped)) {
            fillBehind(part, tints.foreground(lookOf(core::Harm::Corrupt)));
            draw(part, tints.color(Tint::Base));
        } else if (std::ranges::any_of(matches, holds)) {
            fillBehind(part, tints.color(Tint::Match));
            draw(part, tints.color(Tint::Text));
        } else {
            draw(part, std::ranges::any_of(names, holds) ? tints.color(Tint::Disabled) : ink);
        }
        done = end;
    }
}

} // namespace ui
