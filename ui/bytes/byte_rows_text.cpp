// How ByteRowsPainter draws a field that takes several rows: the text beside its bytes, and the folds of a long one.

#include <algorithm>
#include <bit>

#include "ui/bytes/byte_rows_painter.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kTextPadding = 3;

/// The UTF-8 sequence of several bytes at the start of `bytes`. Empty unless it is whole, and a visible character that
/// leaves its neighbours alone.
QString wideCharacterAt(core::Bytes bytes)
{
    const auto length = static_cast<std::size_t>(std::countl_one(std::to_integer<std::uint8_t>(bytes.front())));
    if (length < 2 || length > 4 || length > bytes.size()) {
        return {};
    }
    const QString text = QString::fromUtf8(core::textOf(bytes).data(), static_cast<qsizetype>(length));
    const auto codes = text.toUcs4();
    const bool isVisible = codes.size() == 1 && codes.front() != QChar::ReplacementCharacter &&
                           QChar::isPrint(codes.front()) && !QChar::isMark(codes.front());
    return isVisible ? text : QString();
}

/// In binary data, some bytes form such sequences by chance.
bool hasNoControlBytes(core::Bytes bytes)
{
    return std::ranges::all_of(core::textOf(bytes), [](char each) {
        const auto byte = static_cast<std::uint8_t>(each);
        return byte >= ' ' || each == '\n' || each == '\r' || each == '\t';
    });
}

QString foldedBytesText(const core::ByteBlock& block, std::uint64_t count)
{
    if (block.batch.isOtherwiseIntact) {
        return ByteRowsPainter::tr("%1 bytes without a fault").arg(formatCount(count));
    }
    const QString words =
        block.isInFault() ? ByteRowsPainter::tr("%1 bytes, unverified") : ByteRowsPainter::tr("%1 bytes");
    return words.arg(formatCount(count));
}

} // namespace

const core::ByteField* ByteLine::longField() const
{
    const std::optional<std::size_t> number = block->fieldAt(bytes().pos);
    return number && block->fields[*number].isLong ? &block->fields[*number] : nullptr;
}

/// Below its title, a record with a long field uses the title's column too.
int ByteRowsPainter::contentLeft(const ByteLine& line) const
{
    const core::ByteBlock& block = *line.block;
    const bool isWide = block.id.kind == core::BlockKind::Record && !line.isFirst() &&
                        std::ranges::any_of(block.fields, &core::ByteField::isLong);
    return isWide ? titleLeft_ - scaled(kTextPadding) : decodedLeft_;
}

QRect ByteRowsPainter::charactersRect(const ByteLine& line, std::size_t first, std::size_t count,
                                      const QRect& row) const
{
    const int width = qRound(digitsWidth_ / 2) + 1;
    return {contentLeft(line) + scaled(kTextPadding) + width * static_cast<int>(first), row.top() + scaled(2),
            width * static_cast<int>(count), row.height() - 2 * scaled(2)};
}

bool ByteRowsPainter::isOnBytes(const ByteLine& line, int x) const
{
    const QRect text = charactersRect(line, 0, line.bytes().bytes.size(), {});
    const bool isOnText = line.bytes().kind == core::RowKind::Text && x >= text.left() && x <= text.right();
    return isOnText || (x >= bytesLeft_ && x < bytesRight_);
}

QRect ByteRowsPainter::paintText(QPainter& painter, const ByteLine& line, const QRect& row,
                                 const LineMarks& marks) const
{
    const core::ByteBlock& block = *line.block;
    const core::ByteRow& shown = line.bytes();
    const std::size_t field = block.fieldAt(shown.pos).value_or(0);
    const QRect all =
        charactersRect(line, 0, shown.bytes.size(), row).adjusted(-scaled(kTextPadding), 0, scaled(kTextPadding), 0);
    paintFieldBox(painter, all, line, field, marks, /*isTinted=*/!block.overwritten);

    painter.setFont(hexFont_);
    const int top = row.top() + (row.height() - painter.fontMetrics().height() + 1) / 2;
    const bool mayBeUtf8 = hasNoControlBytes(shown.bytes);
    for (std::size_t index = 0; index < shown.bytes.size();) {
        const QString wide = mayBeUtf8 ? wideCharacterAt(core::Bytes(shown.bytes).subspan(index)) : QString();
        const std::size_t length = wide.isEmpty() ? 1 : static_cast<std::size_t>(wide.toUtf8().size());
        const core::ByteSpan span{shown.pos + index, shown.pos + index + length};
        const QRect cell = charactersRect(line, index, length, row);

        Tint ink = marks.selected == field ? Tint::OnAccent : Tint::Text;
        if (overlapsAny(marks.matches, span)) {
            paintMatch(painter, cell, marks.dragged.overlaps(span));
            ink = Tint::Text;
        } else if (overlapsAny(block.wrong, span)) {
            painter.fillRect(cell, tints_.foreground(lookOf(core::Harm::Corrupt)));
            ink = Tint::Base;
        } else if (marks.dragged.overlaps(span)) {
            painter.fillRect(cell, tints_.color(Tint::Accent));
            ink = Tint::OnAccent;
        }

        painter.setPen(tints_.color(ink));
        if (wide.isEmpty()) {
            painter.drawStaticText(cell.left(), top, characters_[std::to_integer<std::size_t>(shown.bytes[index])]);
        } else {
            painter.drawText(cell, Qt::AlignCenter | Qt::TextDontClip, wide);
        }
        index += length;
    }

    const QRect rest(QPoint(all.right() + scaled(14), row.top()), QPoint(decodedRight_ - scaled(6), row.bottom()));
    return line.longField() != nullptr && !block.overwritten ? paintTextNotes(painter, line, rest) : rest;
}

/// Where the long field begins and ends, and where its flipped bit is.
QRect ByteRowsPainter::paintTextNotes(QPainter& painter, const ByteLine& line, QRect room) const
{
    const core::ByteField& field = *line.longField();
    const core::ByteRow& shown = line.bytes();
    if (line.showsFlip()) {
        const QColor ink = tints_.foreground(lookOf(core::Harm::Corrupt));
        const QString path = shownName(QString::fromStdString(shown.pathAt(line.block->flip->pos)));
        room = drawWords(painter, room, path, bold(textFont_), ink);
        return drawWords(painter, room, tr("flipped bit here"), bold(textFont_), ink);
    }

    QString note;
    if (shown.shows(field.field.pos)) {
        note = chipName(field);
    } else if (shown.shows(field.field.end() - 1)) {
        //: %1 is the name of a field, such as "value"
        note = tr("end of %1").arg(chipName(field));
    }
    return drawWords(painter, room, note, textFont_, tints_.color(Tint::Text2));
}

void ByteRowsPainter::paintFold(QPainter& painter, const ByteLine& line, const QRect& row) const
{
    const QRect cells = cellsRect(0, shape_.bytes, row);
    if (line.bytes().kind == core::RowKind::Unread) {
        drawFoldLine(painter, cells, {}, tints_);
        return;
    }

    const QRect words(QPoint(contentLeft(line) + scaled(kTextPadding), row.top()), QPoint(decodedRight_, row.bottom()));
    if (line.block->isForeignText()) {
        drawFoldLine(painter, cells, tr("%1 more bytes of text").arg(formatCount(line.bytes().hidden)), tints_);
        drawWords(painter, words, line.isLast() ? localized(line.block->loss) : QString(), bold(textFont_),
                  tints_.foreground(Look::Loss));
        return;
    }

    const QString label = tr("+%1 rows").arg(formatCount(line.bytes().hidden / shape_.bytes));
    QRect pill(0, 0, QFontMetrics(bold(textFont_)).horizontalAdvance(label) + scaled(20), row.height() - 2);
    pill.moveCenter(cells.center());
    drawFoldLine(painter, QRect(cells.topLeft(), QPoint(pill.left() - scaled(8), cells.bottom())), {}, tints_);
    drawFoldLine(painter, QRect(QPoint(pill.right() + scaled(8), cells.top()), cells.bottomRight()), {}, tints_);
    drawRounded(&painter, pill, Qt::NoPen, tints_.color(Tint::AccentBackground), pill.height() / 2.0);
    drawElided(&painter, pill, label, bold(textFont_), tints_.color(Tint::Accent), Qt::AlignHCenter);
    drawWords(painter, words, foldedBytesText(*line.block, line.bytes().hidden), textFont_, tints_.color(Tint::Text2));
}

} // namespace ui
