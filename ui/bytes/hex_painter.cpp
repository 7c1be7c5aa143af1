#include "ui/bytes/hex_painter.h"

#include <QApplication>
#include <QFontMetricsF>
#include <QPolygonF>

#include <algorithm>
#include <cmath>

#include "core/storage/segment/damage_parts.h"
#include "ui/document/step_changes.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kHexRowHeight = 20; // whatever the font, so that eight rows fit below the record list
constexpr int kCompactRowHeight = 18;
constexpr int kHatchTile = 8;
constexpr std::array kDigits = {'0', '1', '2', '3', '4', '5', '6', '7', '8', '9', 'A', 'B', 'C', 'D', 'E', 'F'};

/// What of `span` lies in the row: columns from first to last; nothing when it does not touch it.
struct Columns {
    int first = 0;
    int last = 0;
};
std::optional<Columns> columnsIn(const HexRow& row, const ByteSpan& span)
{
    const std::uint64_t from = std::max(span.from, row.from);
    const std::uint64_t end = std::min(span.end(), row.from + row.length);
    if (row.kind != HexRow::Kind::Bytes || from >= end) {
        return std::nullopt;
    }
    return Columns{static_cast<int>(from - row.from), static_cast<int>(end - 1 - row.from)};
}

/// Outline of rows below each other: down their right ends, up their left ones. Steps lie inside the rows.
QPolygonF outlineOf(const std::vector<QRectF>& rows, double inset)
{
    QPolygonF right{rows.front().topRight()};
    QPolygonF left{rows.front().topLeft()};
    for (std::size_t i = 0; i + 1 < rows.size(); ++i) {
        const double border = rows[i].bottom() - inset;
        const auto step = [border, inset](QPolygonF& side, double from, double to, bool outwards) {
            const double y = outwards ? border + inset : border - inset;
            side << QPointF(from, y) << QPointF(to, y);
        };
        step(right, rows[i].right(), rows[i + 1].right(), rows[i + 1].right() > rows[i].right());
        step(left, rows[i].left(), rows[i + 1].left(), rows[i + 1].left() < rows[i].left());
    }
    right << rows.back().bottomRight();
    left << rows.back().bottomLeft();
    std::reverse(left.begin(), left.end());
    return right + left;
}

QPixmap hatchTile(QColor line, qreal dpr)
{
    const int side = static_cast<int>(std::ceil(kHatchTile * dpr));
    QPixmap tile(side, side);
    tile.setDevicePixelRatio(dpr);
    tile.fill(Qt::transparent);
    QPainter painter(&tile);
    painter.setRenderHint(QPainter::Antialiasing);
    line.setAlphaF(0.38F);
    painter.setPen(QPen(line, 1));
    for (const int shift : {-kHatchTile, 0, kHatchTile}) { // the tile repeats without a seam
        painter.drawLine(QPointF(shift, kHatchTile), QPointF(shift + kHatchTile, 0));
    }
    painter.end();
    return tile;
}

} // namespace

void HexPainter::restyle(qreal dpr, bool compact)
{
    QFont font = fixedFont();
    if (compact) {
        font.setPixelSize(smallFont().pixelSize());
    }
    tints_ = Tints::current();
    titleFont_ = bold(QApplication::font());
    const QFontMetricsF metrics(font);
    raw_ = QRawFont::fromFont(font);
    geometry_.charWidth = metrics.horizontalAdvance(QLatin1Char('0'));
    rowHeight_ =
        std::max(scaled(compact ? kCompactRowHeight : kHexRowHeight), static_cast<int>(std::ceil(metrics.height())));
    ascent_ = std::round(metrics.ascent() + (rowHeight_ - metrics.height()) / 2);
    const auto glyphOf = [this](char16_t code) { return raw_.glyphIndexesForString(QChar(code)).value(0); };
    for (std::size_t code = 0; code < glyphs_.size(); ++code) {
        glyphs_[code] = glyphOf(static_cast<char16_t>(code));
    }
    dot_ = glyphOf(u'\u00B7') != 0 ? glyphOf(u'\u00B7') : glyphs_['.'];
    hatch_ = hatchTile(tints_.foreground(lookOf(core::Harm::Corrupt)), dpr);
}

void HexPainter::fit(double width, int perRow, int digits)
{
    geometry_.addressDigits = digits;
    geometry_.fit(width, perRow);
}

void HexPainter::paint(QPainter& painter, const QRect& dirty, const HexLayout& layout,
                       const std::vector<QString>& titles, HexCache& cache, const HexMarks& marks, std::uint64_t top,
                       double left)
{
    painter.fillRect(dirty, tints_.color(Tint::Base));
    painter.translate(-left, 0);
    std::vector<Line> lines;
    const int first = std::max(0, dirty.top() / rowHeight_);
    const int last = dirty.bottom() / rowHeight_;
    for (int i = first; i <= last && top + static_cast<std::uint64_t>(i) < layout.rows(); ++i) {
        lines.push_back({layout.rowAt(top + static_cast<std::uint64_t>(i)), static_cast<double>(i) * rowHeight_});
    }
    runs_ = {};
    for (const Line& line : lines) {
        if (line.row.kind == HexRow::Kind::Bytes) {
            paintBytes(painter, line, cache, marks);
        } else {
            paintTitle(painter, line, layout, titles, marks);
        }
    }
    drawGlyphs(painter);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    const auto outline = [&](const ByteSpan& span, const QPen& pen) {
        painter.setPen(pen);
        frame(painter, lines, span, false);
        if (geometry_.text) {
            frame(painter, lines, span, true);
        }
    };
    for (const ByteSpan& parent : marks.parents) {
        outline(parent, QPen(tints_.color(Tint::LineStrong), 1));
    }
    for (const ByteSpan& span : marks.pinned) {
        outline(span, QPen(tints_.color(Tint::Accent), 2, Qt::DotLine));
    }
    outline(marks.hovered, QPen(tints_.color(Tint::Accent), 1));
    outline(marks.selected, QPen(tints_.color(Tint::Accent), 2, Qt::SolidLine, Qt::SquareCap, Qt::RoundJoin));
    for (const Line& line : lines) {
        if (const auto at = marks.caret ? columnsIn(line.row, {*marks.caret, 1}) : std::nullopt) {
            for (const bool text : {false, true}) {
                painter.fillRect(cells(line, at->first, at->first, text).adjusted(0, rowHeight_ - 2, 0, 0),
                                 tints_.color(Tint::Text));
            }
        }
    }
    painter.resetTransform();
}

QRectF HexPainter::cells(const Line& line, int first, int last, bool text) const
{
    const double char1 = geometry_.charWidth;
    if (text && geometry_.text) {
        const double x = geometry_.textX(first);
        return {x, line.y, geometry_.textX(last) + char1 - x, static_cast<double>(rowHeight_)};
    }
    const double x = geometry_.byteX(first) - geometry_.pad();
    return {x, line.y, geometry_.byteX(last) + 2 * char1 + geometry_.pad() - x, static_cast<double>(rowHeight_)};
}

void HexPainter::fillSpan(QPainter& painter, const Line& line, const ByteSpan& span, const QColor& color,
                          bool hatched) const
{
    const auto columns = columnsIn(line.row, span);
    if (!columns) {
        return;
    }
    // Neighbouring fields are a hair apart.
    const bool starts = span.from >= line.row.from;
    const bool ends = span.end() <= line.row.from + line.row.length;
    for (const bool text : {false, geometry_.text}) {
        const double gap = text ? 0 : 0.75;
        const QRectF rect =
            cells(line, columns->first, columns->last, text).adjusted(starts ? gap : 0, 0.5, ends ? -gap : 0, -0.5);
        painter.fillRect(rect, color);
        if (hatched) {
            painter.drawTiledPixmap(rect, hatch_, rect.topLeft());
        }
    }
}

void HexPainter::paintBytes(QPainter& painter, const Line& line, HexCache& cache, const HexMarks& marks)
{
    for (std::uint64_t pos = line.row.from; pos < line.row.from + line.row.length;) {
        if (cache.isUnreadable(pos)) {
            fillSpan(painter, line, {pos++, 1}, tints_.background(lookOf(core::Harm::Unreadable)), false);
            continue;
        }
        const core::FieldLeaf* const leaf = cache.leafAt(pos);
        const bool damaged = leaf != nullptr && leaf->kind() == core::FieldKind::Damaged;
        if (damaged && leaf->spec == &core::partSpec(core::DamagePart::Kind::Unreadable)) {
            ++pos; // a readable byte of such a batch is not known to be wrong
            continue;
        }
        if (leaf != nullptr && (colored_ || damaged)) {
            fillSpan(painter, line, {leaf->pos, leaf->length}, tints_.field(leaf->kind()),
                     damaged && leaf->spec->kind != core::FieldKind::Crc);
        }
        if (const auto columns = damaged && leaf->spec->kind == core::FieldKind::Crc
                                     ? columnsIn(line.row, {leaf->pos, leaf->length})
                                     : std::nullopt) {
            drawRounded(&painter,
                        cells(line, columns->first, columns->last, false)
                            .adjusted(1, 1, -1, -1), // its digits must stay legible
                        QPen(tints_.foreground(lookOf(core::Harm::Corrupt)), 1.5), Qt::NoBrush, 2);
        }
        pos = leaf != nullptr ? leaf->end() : pos + 1;
    }
    for (const ByteSpan& span : marks.matched) {
        fillSpan(painter, line, span, tints_.color(Tint::Match), false);
    }
    if (marks.filled) {
        fillSpan(painter, line, marks.selected, tints_.color(Tint::Selected), false);
    }
    std::vector<ByteSpan> wrong;
    for (const ByteSpan& span : marks.wrong) {
        if (columnsIn(line.row, span)) {
            fillSpan(painter, line, wrong.emplace_back(span), tints_.foreground(lookOf(core::Harm::Corrupt)), false);
        }
    }
    for (const ByteSpan& span : marks.changed) {
        if (const auto columns = columnsIn(line.row, span)) {
            const QRectF box = cells(line, columns->first, columns->last, false);
            painter.fillRect(box.adjusted(0, box.height() - 4, 0, -1), tints_.foreground(kChangedLook));
        }
    }
    const double y = line.y + ascent_;
    addAddress(line.row.from, y);
    for (int column = 0; column < static_cast<int>(line.row.length); ++column) {
        const auto byte = cache.byteAt(line.row.from + static_cast<std::uint64_t>(column));
        const double x = geometry_.byteX(column);
        if (!byte || cache.isUnreadable(line.row.from + static_cast<std::uint64_t>(column))) {
            const QLatin1Char sign(byte ? '?' : '.'); // a byte that is not here is on its way
            addGlyph(sign, x, y, Faint);
            addGlyph(sign, x + geometry_.charWidth, y, Faint);
            continue;
        }
        const auto value = static_cast<unsigned char>(*byte);
        const auto holds = [pos = line.row.from + static_cast<std::uint64_t>(column)](const ByteSpan& span) {
            return pos - span.from < span.length;
        };
        const Ink ink = std::ranges::any_of(wrong, holds) ? Inverse : Plain;
        if (geometry_.text || !characters_) {
            addGlyph(QLatin1Char(kDigits[value >> 4U]), x, y, ink);
            addGlyph(QLatin1Char(kDigits[value & 0xFU]), x + geometry_.charWidth, y, ink);
        }
        if (const bool printable = value >= 0x20 && value < 0x7F; geometry_.text || characters_) {
            addGlyph(printable ? QChar(char16_t{value}) : QChar(u'\u00B7'),
                     geometry_.text ? geometry_.textX(column) : x + geometry_.charWidth / 2, y,
                     printable || ink == Inverse ? ink : Faint);
        }
    }
}

void HexPainter::paintTitle(QPainter& painter, const Line& line, const HexLayout& layout,
                            const std::vector<QString>& titles, const HexMarks& marks)
{
    const std::size_t index = *line.row.range;
    const HexRange& range = layout.ranges()[index];
    const bool damaged = range.kind == HexRangeKind::Damaged;
    QColor ink = damaged ? tints_.foreground(lookOf(core::Harm::Corrupt)) : tints_.color(Tint::Text2);
    QColor ground = tints_.field(damaged ? core::FieldKind::Damaged : core::FieldKind::Unparsed);
    if (range.kind == HexRangeKind::Unreadable) {
        ink = tints_.foreground(lookOf(core::Harm::Unreadable));
        ground = tints_.background(lookOf(core::Harm::Unreadable));
    }
    const double x = geometry_.byteX(0) - geometry_.pad();
    const QRectF box(x, line.y + 0.5, geometry_.width() - geometry_.charWidth + geometry_.pad() - x, rowHeight_ - 1.0);
    painter.fillRect(box, ground);
    if (damaged) {
        painter.drawTiledPixmap(box, hatch_, box.topLeft());
    }
    const double y = line.y + ascent_;
    addAddress(line.row.from, y);
    const bool folds = layout.canFold(index);
    const QString text = index < titles.size() ? titles[index] : QString();
    painter.setFont(titleFont_);
    const double textX = geometry_.byteX(0) + (folds ? 2 : 0) * geometry_.charWidth;
    const QString shown =
        QFontMetricsF(titleFont_).elidedText(text, Qt::ElideRight, box.right() - textX - geometry_.charWidth);
    if (damaged) { // a plain ground, so that the words stand clear of the hatch
        const double width = QFontMetricsF(titleFont_).horizontalAdvance(shown) + (textX - x) + geometry_.charWidth;
        painter.fillRect(QRectF(x, box.top(), std::min(width, box.width()), box.height()),
                         tints_.field(core::FieldKind::Damaged));
    }
    painter.setPen(ink);
    painter.drawText(QPointF(textX, y), shown);
    painter.setRenderHint(QPainter::Antialiasing);
    if (folds) {
        const double side = geometry_.charWidth * 0.45;
        drawChevron(&painter, {geometry_.byteX(0) + 1.5 * side, line.y + rowHeight_ / 2.0},
                    range.folded ? Qt::RightArrow : Qt::DownArrow, ink, side);
    }
    const bool selected =
        marks.selected.length > 0 && range.from < marks.selected.end() && range.end() > marks.selected.from;
    const bool caret = marks.caret && line.row.length > 0 && *marks.caret >= line.row.from &&
                       *marks.caret < line.row.from + line.row.length;
    if (selected || caret) {
        painter.setPen(QPen(tints_.color(Tint::Accent), 2));
        painter.drawRect(box.adjusted(1, 1, -1, -1));
    } else if (damaged) {
        painter.setPen(QPen(ink, 1));
        painter.drawRect(box.adjusted(0.5, 0.5, -0.5, -0.5));
    }
    painter.setRenderHint(QPainter::Antialiasing, false);
}

/// One outline for rows that lie together. Rows that only touch at a corner, or have a title between them, get outlines
/// of their own.
void HexPainter::frame(QPainter& painter, const std::vector<Line>& lines, const ByteSpan& span, bool text) const
{
    const double inset = painter.pen().widthF() / 2;
    std::vector<QRectF> rows;
    const auto flush = [&] {
        if (!rows.empty()) {
            painter.drawPolygon(outlineOf(rows, inset));
        }
        rows.clear();
    };
    for (const Line& line : lines) {
        const auto columns = columnsIn(line.row, span);
        if (!columns) {
            flush();
            continue;
        }
        QRectF rect = cells(line, columns->first, columns->last, text).adjusted(inset, 0, -inset, 0);
        const bool starts = span.from >= line.row.from;
        const bool ends = span.end() <= line.row.from + line.row.length;
        rect.adjust(0, starts ? inset : -inset, 0, ends ? -inset : inset);
        if (!rows.empty() && (rect.left() >= rows.back().right() || rect.right() <= rows.back().left())) {
            flush();
        }
        rows.push_back(rect);
    }
    flush();
}

/// In decimal, like every position in a finding and in Kafka's messages, unless the user compares with a hex editor.
void HexPainter::addAddress(std::uint64_t pos, double y)
{
    const QString digits = hexAddresses_ ? QStringLiteral("0x") + formatHex(pos, 4) : formatCount(pos);
    const int first = geometry_.addressDigits - static_cast<int>(digits.size());
    for (int i = 0; i < digits.size(); ++i) {
        if (!digits[i].isSpace()) {
            addGlyph(digits[i], geometry_.addressX() + (first + i) * geometry_.charWidth, y, Faint);
        }
    }
}

void HexPainter::addGlyph(QChar character, double x, double y, Ink ink)
{
    Run& run = runs_[ink];
    const char16_t code = character.unicode();
    run.glyphs.push_back(code < glyphs_.size() ? glyphs_[code] : dot_);
    run.places.push_back({x, y});
}

void HexPainter::drawGlyphs(QPainter& painter)
{
    const auto draw = [&](const Run& run, Tint tint) {
        if (run.glyphs.isEmpty()) {
            return;
        }
        QGlyphRun glyphs;
        glyphs.setRawFont(raw_);
        glyphs.setGlyphIndexes(run.glyphs);
        glyphs.setPositions(run.places);
        painter.setPen(tints_.color(tint));
        painter.drawGlyphRun({0, 0}, glyphs);
    };
    draw(runs_[Faint], Tint::Text2);
    draw(runs_[Plain], Tint::Text);
    draw(runs_[Inverse], Tint::Base);
}

} // namespace ui
