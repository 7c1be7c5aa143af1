#include "ui/bytes/flip_box.h"

#include <algorithm>

#include "ui/bytes/byte_rows_painter.h"
#include "ui/bytes/explanation_box.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kFlipLineHeight = 22;
constexpr int kFlipLines = 3;
constexpr int kFlipPaddingX = 16;
constexpr int kFlipPaddingY = 4;
constexpr int kFlipGap = 12;          // as drawWords() leaves it
constexpr int kFlipBitCells = 8 + 1;  // with a space in the middle
constexpr int kFlipByteCells = 2 + 2; // with the space after it

QString readingInBox(const std::string& reading)
{
    return reading.empty() ? QString()
                           : QStringLiteral("→ ") + payloadText(std::as_bytes(std::span(reading)), PayloadForm::Text);
}

int flipTextWidth(const QFont& font, const QString& text)
{
    return QFontMetrics(font).horizontalAdvance(text) + scaled(kFlipGap);
}

int flipCellWidth()
{
    return QFontMetrics(fixedFont()).horizontalAdvance(u'0') + 1;
}

} // namespace

FlipBox::FlipBox(const core::FlippedBit& flip, int width, int proofLeft)
    : bit_(flip.bit)
    , title_(tr("Byte at position %1").arg(formatCount(flip.pos)))
    , fixedCrcName_(tr("stored CRC"))
    , fixedCrc_(formatHex(flip.storedCrc, 8))
    , changedCrcName_(tr("computed CRC"))
    , width_(width)
{
    QString wrongCrc = formatHex(flip.computedCrc, 8);
    if (flip.isInCrc) {
        std::swap(fixedCrcName_, changedCrcName_);
        std::swap(fixedCrc_, wrongCrc);
    }
    const Version stored{.name = tr("is"),
                         .byte = flip.stored,
                         .reading = readingInBox(flip.reading),
                         .crc = wrongCrc,
                         .verdict = tr("does not match")};
    const Version right{.name = tr("should be"),
                        .byte = flip.right(),
                        .reading = readingInBox(flip.rightReading),
                        .crc = fixedCrc_,
                        .verdict = tr("matches, and no other single bit makes it match"),
                        .isRight = true};
    versions_ = {stored, right};

    const QFont strong = bold(bodyFont());
    nameWidth_ = std::max(flipTextWidth(strong, stored.name), flipTextWidth(strong, right.name));
    crcNameWidth_ = std::max(flipTextWidth(smallFont(), fixedCrcName_), flipTextWidth(smallFont(), changedCrcName_));
    const int bytesWidth = nameWidth_ + (kFlipByteCells + kFlipBitCells) * flipCellWidth() + scaled(kFlipGap) +
                           std::max(flipTextWidth(strong, stored.reading), flipTextWidth(strong, right.reading));
    const int beforeVerdict = crcNameWidth_ + flipTextWidth(bold(fixedFont()), fixedCrc_);
    const int room = width - 2 * scaled(kFlipPaddingX);

    const bool fitsBeside = bytesWidth + beforeVerdict + flipTextWidth(smallFont(), stored.verdict) <= room;
    const int lastLeft = room - beforeVerdict - flipTextWidth(smallFont(), right.verdict);
    const int left = std::max(bytesWidth, std::min(proofLeft - scaled(kFlipPaddingX), lastLeft));
    proof_ = fitsBeside ? QPoint(left, 0) : QPoint(0, kFlipLines * scaled(kFlipLineHeight));
    if (proof_.x() > lastLeft) {
        versions_.back().verdict = tr("matches");
    }
}

int FlipBox::height() const
{
    return proof_.y() + kFlipLines * scaled(kFlipLineHeight) + 2 * scaled(kSpaceAroundBox + kFlipPaddingY);
}

void FlipBox::paint(QPainter& painter, QPoint topLeft, int pointerX) const
{
    const Tints tints = Tints::current();
    const Look wrong = lookOf(core::Harm::Corrupt);
    drawPointingBox(painter, QRect(topLeft, QSize(width_, height())), pointerX, tints.foreground(wrong),
                    tints.background(wrong));

    QRect line(topLeft + QPoint(scaled(kFlipPaddingX), scaled(kSpaceAroundBox + kFlipPaddingY)),
               QSize(width_ - 2 * scaled(kFlipPaddingX), scaled(kFlipLineHeight)));
    const auto proofOf = [this](const QRect& row) { return row.adjusted(proof_.x(), proof_.y(), 0, proof_.y()); };
    drawWords(painter, line, title_, smallFont(), tints.color(Tint::Text2));
    drawWords(painter, proofOf(line), fixedCrcName_, smallFont(), tints.color(Tint::Text2));
    drawWords(painter, proofOf(line).adjusted(crcNameWidth_, 0, 0, 0), fixedCrc_, fixedFont(), tints.color(Tint::Text));

    for (const Version& version : versions_) {
        line.translate(0, line.height());
        const QColor ink = tints.foreground(version.isRight ? Look::Ok : wrong);
        paintByte(painter, version, line, ink);
        paintCrc(painter, version, proofOf(line), ink);
    }
}

void FlipBox::paintByte(QPainter& painter, const Version& version, QRect line, const QColor& ink) const
{
    const Tints tints = Tints::current();
    const auto byte = std::to_integer<unsigned>(version.byte);
    drawWords(painter, line, version.name, bold(bodyFont()), ink);
    line.setLeft(line.left() + nameWidth_);
    drawWords(painter, line, formatHex(byte, 2), bold(fixedFont()), ink);

    QRect cell(line.left() + kFlipByteCells * flipCellWidth(), line.top() + scaled(2), flipCellWidth(),
               line.height() - 2 * scaled(2));
    for (int bit = 7; bit >= 0; --bit) {
        if (bit == bit_) {
            painter.fillRect(cell, ink);
        }
        painter.setFont(bit == bit_ ? bold(fixedFont()) : fixedFont());
        painter.setPen(tints.color(bit == bit_ ? Tint::Base : Tint::Text2));
        painter.drawText(cell, Qt::AlignCenter, QString::number((byte >> bit) & 1U));
        cell.translate(bit == 4 ? 2 * cell.width() : cell.width(), 0);
    }

    line.setLeft(cell.left() + scaled(kFlipGap));
    drawWords(painter, line, version.reading, bold(bodyFont()), ink);
}

void FlipBox::paintCrc(QPainter& painter, const Version& version, QRect line, const QColor& ink) const
{
    drawWords(painter, line, changedCrcName_, smallFont(), Tints::current().color(Tint::Text2));
    line = drawWords(painter, line.adjusted(crcNameWidth_, 0, 0, 0), version.crc, bold(fixedFont()), ink);
    drawWords(painter, line, version.verdict, smallFont(), ink);
}

QString FlipBox::text() const
{
    QStringList parts = {title_, fixedCrcName_ + u' ' + fixedCrc_};
    for (const Version& version : versions_) {
        const QStringList words = {version.name,    formatHex(std::to_integer<unsigned>(version.byte), 2),
                                   version.reading, changedCrcName_,
                                   version.crc,     version.verdict};
        parts << words.join(u' ').simplified();
    }
    return parts.join(QStringLiteral("; "));
}

} // namespace ui
