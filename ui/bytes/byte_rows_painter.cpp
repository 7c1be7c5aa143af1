#include "ui/bytes/byte_rows_painter.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

#include "ui/document/step_changes.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using core::BlockKind;
using core::BlockState;

constexpr int kByteRowHeight = 22;
constexpr int kSegmentHeadingHeight = 37;
constexpr int kOverwrittenHeight = 48; // two lines of text
constexpr int kFaultBarWidth = 4;
constexpr int kFoldMarkWidth = 29;
constexpr int kFullTitleWidth = 186;
constexpr int kNarrowTitleWidth = 112; // the state then stands only in the second row of a block
constexpr int kRowMargin = 12;
constexpr int kWidthForAiryColumn = 620;
constexpr int kWidthForAiryCells = 1420; // below it, the fields of a batch header need the room

/// The decoded side needs `decodedWidth` for so many fields.
struct RowChoice {
    core::ByteRowShape shape;
    int decodedWidth = 0;
};
constexpr auto kRowChoices = std::to_array<RowChoice>({{{.bytes = 32, .fields = 5}, 520},
                                                       {{.bytes = 32, .fields = 4}, 420},
                                                       {{.bytes = 24, .fields = 5}, 520},
                                                       {{.bytes = 16, .fields = 4}, 400},
                                                       {{.bytes = 16, .fields = 3}, 280},
                                                       {{.bytes = 8, .fields = 3}, 290},
                                                       {{.bytes = 8, .fields = 2}, 0}});
constexpr std::size_t kUsualMostBytes = 32;

QFont rowHexFont()
{
    QFont font = fixedFont();
    font.setPixelSize(secondaryFont().pixelSize());
    return font;
}

/// A frame has hundreds of these, and smooth corners would take most of its time.
void fillBlunted(QPainter& painter, const QRect& box, const QColor& colour)
{
    painter.fillRect(box.adjusted(0, 2, 0, -2), colour);
    painter.fillRect(box.adjusted(1, 1, -1, -1), colour);
    painter.fillRect(box.adjusted(2, 0, -2, 0), colour);
}

/// `height`: of the text, which Chinese characters make higher than its font.
void drawPrepared(QPainter& painter, double left, const QRect& row, const QStaticText& text, double height)
{
    const double top = row.top() + (row.height() - height) / 2.0;
    painter.drawStaticText(QPointF(std::round(left), std::round(top)), text);
}

Look lookOfCorruption()
{
    return lookOf(core::Harm::Corrupt);
}

Look lookOfBlock(const core::ByteBlock& block)
{
    return block.isInFault() ? lookOfFault(*block.fault) : lookOfCorruption();
}

bool isHeading(const core::ByteBlock& block)
{
    return block.id.kind == BlockKind::Notice || block.id.kind == BlockKind::Segment;
}

/// Its first row has words in place of decoded fields.
bool isOpaqueOverwritten(const core::ByteBlock& block)
{
    return block.overwritten && !(block.isForeignText() && block.isOpen);
}

bool isCopy(const core::ByteBlock& block)
{
    return block.overwritten && block.overwritten->kind == core::WrongBytes::Kind::Copy;
}

} // namespace

Look lookOfFault(const core::FaultSummary& fault)
{
    return fault.isReadError ? lookOf(core::Harm::Unreadable) : lookOfCorruption();
}

bool overlapsAny(std::span<const core::ByteSpan> spans, core::ByteSpan bytes)
{
    return std::ranges::any_of(spans, [bytes](const core::ByteSpan& each) { return each.overlaps(bytes); });
}

QRect drawWords(QPainter& painter, QRect area, const QString& text, const QFont& font, const QColor& ink)
{
    if (text.isEmpty() || area.width() <= 0) {
        return area;
    }
    drawElided(&painter, area, text, font, ink);
    return area.adjusted(QFontMetrics(font).horizontalAdvance(text) + scaled(kRowMargin), 0, 0, 0);
}

void drawFoldLine(QPainter& painter, const QRect& area, const QString& text, const Tints& tints)
{
    const int gap = text.isEmpty() ? 0 : QFontMetrics(smallFont()).horizontalAdvance(text) / 2 + scaled(kRowMargin);
    const int y = area.center().y() + 1;

    painter.setPen(QPen(tints.color(Tint::LineStrong), 1, Qt::DotLine));
    painter.drawLine(area.left(), y, area.center().x() - gap, y);
    painter.drawLine(area.center().x() + gap, y, area.right(), y);
    drawElided(&painter, area, text, smallFont(), tints.color(Tint::Text2), Qt::AlignHCenter);
}

ByteRowsPainter::ByteRowsPainter(int width, int mostBytes, const LargestNumbers& largest)
    : tints_(Tints::current())
    , hexFont_(rowHexFont())
    , smallFont_(smallFont())
    , textFont_(secondaryFont())
    , chipLayout_(smallFont_, hexFont_)
    , digitsWidth_(QFontMetricsF(hexFont_).horizontalAdvance(QStringLiteral("00")))
    , width_(width)
    , rowHeight_(scaled(kByteRowHeight))
{
    for (std::size_t value = 0; value < digits_.size(); ++value) {
        digits_[value].setTextFormat(Qt::PlainText);
        digits_[value].setText(formatHex(value, 2));
        characters_[value].setTextFormat(Qt::PlainText);
        characters_[value].setText(value >= ' ' && value <= '~' ? QChar(static_cast<char16_t>(value)) : QChar(u'·'));
    }
    fitColumns(mostBytes, largest);
}

ByteRowsPainter ByteRowsPainter::ofColumn(int width, const core::ByteRowShape& shape, const LargestNumbers& largest)
{
    ByteRowsPainter column(width, 0, largest);
    column.isColumn_ = true;
    column.shape_ = shape;
    column.cellWidth_ = std::round(column.digitsWidth_ + scaled(width < scaled(kWidthForAiryColumn) ? 4 : 5));
    column.bytesRight_ = column.bytesLeft_ + static_cast<int>(column.cellWidth_ * static_cast<double>(shape.bytes));
    column.titleLeft_ = column.bytesRight_;
    column.decodedLeft_ = column.bytesRight_ + scaled(kRowMargin);
    return column;
}

void ByteRowsPainter::fitColumns(int mostBytes, const LargestNumbers& largest)
{
    const int positions = std::max(QFontMetrics(hexFont_).horizontalAdvance(formatCount(largest.position)),
                                   QFontMetrics(bold(smallFont_)).horizontalAdvance(tr("Position")));
    cellWidth_ = std::round(digitsWidth_ + scaled(width_ < scaled(kWidthForAiryCells) ? 5 : 7));
    bytesLeft_ = positions + 2 * scaled(kRowMargin);
    decodedRight_ = width_ - scaled(kRowMargin) / 2;

    // The widths of the titles are for offsets of five digits.
    const QFontMetrics titles(bold(textFont_));
    const int moreDigits = std::max(
        titles.horizontalAdvance(formatOffset(largest.offset)) - titles.horizontalAdvance(formatOffset(99'999)), 0);

    const std::size_t most = mostBytes > 0 ? static_cast<std::size_t>(mostBytes) : kUsualMostBytes;
    for (const RowChoice& choice : kRowChoices) {
        const bool isLast = choice.decodedWidth == 0;
        shape_ = choice.shape;
        bytesRight_ = bytesLeft_ + static_cast<int>(cellWidth_ * static_cast<double>(shape_.bytes));
        titleLeft_ = bytesRight_ + scaled(kFoldMarkWidth);
        decodedLeft_ = titleLeft_ + scaled(isLast ? kNarrowTitleWidth : kFullTitleWidth) + moreDigits;
        // Long offsets also widen the fields. Their names stay whole if a row has fewer of them.
        if (shape_.bytes <= most && decodedRight_ - decodedLeft_ >= scaled(choice.decodedWidth) + 2 * moreDigits) {
            break;
        }
    }
}

int ByteRowsPainter::heightOf(const ByteLine& line) const
{
    const core::ByteBlock& block = *line.block;
    if (isHeading(block)) {
        return scaled(kSegmentHeadingHeight);
    }
    if (isOpaqueOverwritten(block) && line.isFirst() && !block.loss.empty()) {
        return scaled(kOverwrittenHeight);
    }
    return rowHeight_ + (line.hasRuleAbove ? scaled(3) : 0);
}

QString ByteRowsPainter::stateText(BlockState state)
{
    switch (state) {
    case BlockState::CrcValid:
        return tr("CRC valid");
    case BlockState::Corrupt:
        return tr("corrupt");
    case BlockState::Doubtful:
        return tr("doubtful");
    case BlockState::Unverified:
        return tr("unverified");
    case BlockState::Incomplete:
        return tr("incomplete");
    case BlockState::Misplaced:
        return tr("misplaced");
    case BlockState::None:
        break;
    }
    return {};
}

QColor ByteRowsPainter::inkOfState(BlockState state) const
{
    if (state == BlockState::CrcValid) {
        return tints_.foreground(Look::Ok);
    }
    return tints_.foreground(state == BlockState::Incomplete ? Look::Loss : lookOfCorruption());
}

std::array<ByteRowsPainter::ByteRun, 2> ByteRowsPainter::runsOf(const core::ByteRow& row) const
{
    const std::size_t tailCell = shape_.bytes - std::min(shape_.bytes, row.tail.size());
    return {ByteRun{row.pos, row.bytes, 0}, ByteRun{row.pos + row.bytes.size() + row.hidden, row.tail, tailCell}};
}

QRect ByteRowsPainter::cellsRect(std::size_t first, std::size_t count, const QRect& row) const
{
    const int left = bytesLeft_ + static_cast<int>(cellWidth_ * static_cast<double>(first));
    const int width = static_cast<int>(cellWidth_ * static_cast<double>(count)) - 1;
    return {left, row.top() + scaled(2), width, row.height() - 2 * scaled(2)};
}

const std::vector<RowChip>& ByteRowsPainter::chipsOf(const ByteLine& line) const
{
    if (line.bytes().kind != core::RowKind::Fields || line.block->overwritten) {
        line.chips.emplace();
    } else if (!line.chips) {
        // What is wrong with a block matters more than the end of its content.
        const core::ByteBlock& block = *line.block;
        const QString warning =
            line.isLast() ? localized(block.headline.empty() ? block.loss : block.headline) : QString();
        const QFont font = block.headline.empty() ? textFont_ : bold(textFont_);
        const int reserved = warning.isEmpty() ? 0 : QFontMetrics(font).horizontalAdvance(warning) + scaled(kRowMargin);
        const int room = decodedRight_ - contentLeft(line);
        const int roomOfChips = std::max(room - reserved, block.headline.empty() ? room / 4 : room / 2);

        line.chips = chipLayout_.chipsOf(block, line.bytes(), roomOfChips);
        const int limit = roomOfChips + scaled(kRowMargin) / 2;
        const auto overflows = [limit](const RowChip& chip) { return chip.left + chip.width > limit; };
        while (reserved > 0 && line.chips->size() > 1 && overflows(line.chips->back())) {
            line.chips->pop_back();
        }
    }
    return *line.chips;
}

void ByteRowsPainter::paintTitles(QPainter& painter, const QRect& area, const QString& file) const
{
    painter.fillRect(area, tints_.color(Tint::Window));
    painter.fillRect(QRect(area.left(), area.bottom(), area.width(), 1), tints_.color(Tint::Line));

    const QColor ink = tints_.color(Tint::Text2);
    const auto column = [&area](int left, int right) { return QRect(left, area.top(), right - left, area.height()); };
    drawElided(&painter, column(0, bytesLeft_ - scaled(kRowMargin)), tr("Position"), bold(smallFont_), ink,
               Qt::AlignRight);
    const QRect rest =
        drawWords(painter, column(bytesLeft_, titleLeft_ - scaled(kRowMargin)), tr("Bytes"), bold(smallFont_), ink);
    drawWords(painter, rest, QFontMetrics(smallFont_).elidedText(file, Qt::ElideLeft, rest.width() - 2), smallFont_,
              ink);
    drawWords(painter, column(titleLeft_, decodedRight_), tr("Decoded"), bold(smallFont_), ink);
}

void ByteRowsPainter::paint(QPainter& painter, const ByteLine& line, int top, const LineMarks& marks) const
{
    const core::ByteBlock& block = *line.block;
    QRect row(0, top, width_, heightOf(line));
    paintGround(painter, line, row, marks);
    if (isHeading(block)) {
        paintHeading(painter, line, row);
        return;
    }
    if (line.hasRuleAbove && !isOpaqueOverwritten(block)) {
        row.setTop(row.bottom() + 1 - rowHeight_);
    }

    paintPosition(painter, line, row);
    if (line.bytes().kind == core::RowKind::Fold || line.bytes().kind == core::RowKind::Unread) {
        paintFold(painter, line, row);
        return;
    }
    if (block.id.kind == BlockKind::Run) {
        paintFoldedRun(painter, line, row);
    } else if (block.id.kind == BlockKind::Unreadable) {
        paintHarm(painter, cellsRect(0, shape_.bytes, row), core::Harm::Unreadable);
    } else {
        paintBytes(painter, line, row, marks);
    }
    paintTitle(painter, line, row);
    paintDecoded(painter, line, row, marks);
}

QRect ByteRowsPainter::paintColumn(QPainter& painter, const ByteLine& line, int top, const LineMarks& marks) const
{
    const QRect row(0, top, width_, rowHeight_);
    paintPosition(painter, line, row);
    paintBytes(painter, line, row, marks);
    return paintChips(painter, line, row, marks);
}

void ByteRowsPainter::paintPosition(QPainter& painter, const ByteLine& line, const QRect& row) const
{
    const QString position = formatCount(line.bytes().pos);
    painter.setFont(hexFont_);
    painter.setPen(line.showsFlip() ? tints_.foreground(lookOfCorruption()) : tints_.color(Tint::Text2));
    painter.drawText(QRect(0, row.top(), bytesLeft_ - scaled(kRowMargin), row.height()),
                     Qt::AlignRight | Qt::AlignVCenter, line.block->isDecompressed() ? u'+' + position : position);
}

void ByteRowsPainter::paintGround(QPainter& painter, const ByteLine& line, const QRect& row,
                                  const LineMarks& marks) const
{
    const core::ByteBlock& block = *line.block;
    if (block.id.kind == BlockKind::Notice) {
        painter.fillRect(row, tints_.background(lookOfBlock(block)));
    } else if (block.overwritten) {
        QColor hatch = tints_.foreground(block.isInFault() ? lookOfCorruption() : Look::Info);
        hatch.setAlphaF(0.14F);
        painter.fillRect(row, block.isInFault() ? tints_.background(lookOfCorruption()) : tints_.color(Tint::Window));
        painter.fillRect(row, QBrush(hatch, Qt::BDiagPattern));
    } else if (marks.isCurrent) {
        painter.fillRect(row, tints_.color(line.longField() != nullptr ? Tint::Selected : Tint::Hover));
    } else if (block.id.kind == BlockKind::Batch || block.id.kind == BlockKind::Segment) {
        painter.fillRect(row, tints_.color(Tint::Window));
    }
    if (line.hasRuleAbove) {
        painter.fillRect(QRect(0, row.top(), width_, 1), tints_.color(Tint::Line));
    }

    if (marks.isCurrent || block.isInFault()) {
        const QColor bar = marks.isCurrent ? tints_.color(Tint::Accent) : tints_.foreground(lookOfBlock(block));
        painter.fillRect(QRect(0, row.top(), scaled(kFaultBarWidth), row.height()), bar);
    }
}

void ByteRowsPainter::paintHeading(QPainter& painter, const ByteLine& line, const QRect& row) const
{
    const core::ByteBlock& block = *line.block;
    drawWords(painter, row.adjusted(scaled(16), 0, -scaled(kRowMargin), 0),
              localized(block.title) + localized(block.headline), bold(bodyFont()), tints_.color(Tint::Text));
}

void ByteRowsPainter::paintFoldedRun(QPainter& painter, const ByteLine& line, const QRect& row) const
{
    const QString size = line.block->length > 0 ? localized(line.block->lengthText()) : QString();
    drawFoldLine(painter, cellsRect(0, shape_.bytes, row), size, tints_);
}

void ByteRowsPainter::paintBytes(QPainter& painter, const ByteLine& line, const QRect& row,
                                 const LineMarks& marks) const
{
    const core::ByteBlock& block = *line.block;
    const core::ByteRow& bytes = line.bytes();
    const std::size_t countCells = shape_.bytes - std::min(shape_.bytes, bytes.bytes.size() + bytes.tail.size());
    const QRect countBox = cellsRect(bytes.bytes.size(), countCells, row);

    if (const auto cut = block.fieldAt(bytes.pos + bytes.bytes.size()); cut && bytes.hidden > 0 && !block.overwritten) {
        // The count continues the tint of the field that it interrupts.
        const core::ByteField& field = block.fields[*cut];
        const bool isTinted = block.isOpen || field.isInSummary || block.fields.size() == 1;
        if (isTinted && field.field.pos < bytes.pos + bytes.bytes.size()) {
            fillBlunted(painter, countBox.adjusted(-4, 0, bytes.tail.empty() ? 0 : 4, 0),
                        tints_.field(field.field.spec->kind));
        }
    }

    painter.setFont(hexFont_);
    for (const ByteRun& run : runsOf(bytes)) {
        paintFieldBytes(painter, line, run, row, marks);
        for (const core::ByteSpan& changed : marks.changed) {
            const std::uint64_t from = std::max(changed.from, run.pos);
            if (const std::uint64_t to = std::min(changed.to, run.pos + run.bytes.size()); from < to) {
                const QRect cells = cellsRect(run.cell + (from - run.pos), to - from, row);
                painter.fillRect(cells.adjusted(0, cells.height() - 2, 0, 0), tints_.foreground(kChangedLook));
            }
        }
    }
    if (bytes.hidden > 0) {
        painter.setFont(smallFont_);
        painter.setPen(tints_.color(Tint::Text2));
        const Qt::Alignment atEdge = isColumn_ ? Qt::AlignLeft : Qt::AlignRight;
        const Qt::Alignment alignment = bytes.tail.empty() ? atEdge : Qt::AlignHCenter;
        painter.drawText(countBox.adjusted(isColumn_ ? scaled(4) : 0, 0, -scaled(3), 0),
                         Qt::AlignVCenter | Qt::TextDontClip | static_cast<int>(alignment.toInt()),
                         u'+' + formatCount(bytes.hidden));
    }
}

void ByteRowsPainter::paintFieldBytes(QPainter& painter, const ByteLine& line, const ByteRun& run, const QRect& row,
                                      const LineMarks& marks) const
{
    const core::ByteBlock& block = *line.block;
    const std::uint64_t end = run.pos + run.bytes.size();
    const int digitsHeight = painter.fontMetrics().height();

    for (std::uint64_t pos = run.pos; pos < end;) {
        const std::optional<std::size_t> number = block.fieldAt(pos);
        if (!number) {
            break;
        }
        const core::ByteField& field = block.fields[*number];
        const std::uint64_t to = std::min(field.field.end(), end);
        const bool isTinted = !block.overwritten && (block.isOpen || field.isInSummary || block.fields.size() == 1);
        paintFieldBox(painter, cellsRect(run.cell + (pos - run.pos), to - pos, row), line, *number, marks, isTinted);

        QColor ink = tints_.color(isTinted ? Tint::Text : Tint::Disabled);
        if (marks.selected == number) {
            ink = tints_.color(Tint::OnAccent);
        } else if (block.overwritten && block.isInFault()) {
            ink = tints_.foreground(lookOfCorruption());
        }
        painter.setPen(ink);
        for (; pos < to; ++pos) {
            const QRect cell = cellsRect(run.cell + (pos - run.pos), 1, row);
            const bool isDragged = pos >= marks.dragged.from && pos < marks.dragged.to;
            const bool isWrong = overlapsAny(block.wrong, {pos, pos + 1});
            const bool isMatch = overlapsAny(marks.matches, {pos, pos + 1});
            if (isMatch) {
                paintMatch(painter, cell.adjusted(0, 0, 1, 0), isDragged);
                painter.setPen(tints_.color(Tint::Text));
            } else if (isWrong) {
                fillBlunted(painter, cell, marks.wrongInk.value_or(tints_.foreground(lookOfCorruption())));
                painter.setPen(tints_.color(Tint::Base));
            } else if (isDragged) {
                painter.fillRect(cell.adjusted(0, 0, 1, 0), tints_.color(Tint::Accent));
                painter.setPen(tints_.color(Tint::OnAccent));
            }
            drawPrepared(painter, cell.left() + (cell.width() - digitsWidth_) / 2, row,
                         digits_[std::to_integer<std::size_t>(run.bytes[pos - run.pos])], digitsHeight);
            if (isMatch || isWrong || isDragged) {
                painter.setPen(ink);
            }
        }
    }
}

void ByteRowsPainter::paintMatch(QPainter& painter, const QRect& cell, bool isSelected) const
{
    painter.fillRect(cell, tints_.color(isSelected ? Tint::Accent : Tint::Match));
    if (isSelected) {
        painter.fillRect(cell.adjusted(0, scaled(2), 0, -scaled(2)), tints_.color(Tint::Match));
    }
}

/// The same box surrounds a field's bytes and its chip, so that both sides change together.
void ByteRowsPainter::paintFieldBox(QPainter& painter, const QRect& box, const ByteLine& line, std::size_t field,
                                    const LineMarks& marks, bool isTinted) const
{
    const core::Field& shown = line.block->fields[field].field;
    if (marks.selected == field) {
        fillBlunted(painter, box, tints_.color(Tint::Accent));
    } else if (isTinted) {
        fillBlunted(painter, box, tints_.field(shown.spec->kind));
    }

    // An outline around each row of a long field would mark nothing in particular.
    const bool isHovered = marks.hovered == field;
    if ((isHovered || shown.damaged) && !line.block->fields[field].isLong) {
        const QColor ink = isHovered ? tints_.color(Tint::Accent) : tints_.foreground(lookOfCorruption());
        drawRounded(&painter, QRectF(box).adjusted(0.75, 0.75, -0.75, -0.75), QPen(ink, 1.5), Qt::NoBrush, 2);
    }
}

void ByteRowsPainter::paintTitle(QPainter& painter, const ByteLine& line, const QRect& row) const
{
    const core::ByteBlock& block = *line.block;
    if (line.row > 1 || contentLeft(line) < decodedLeft_) {
        return;
    }
    const QRect area(titleLeft_, row.top(), decodedLeft_ - titleLeft_ - scaled(8), row.height());
    const bool isStrong = block.id.kind == BlockKind::Batch || block.overwritten ||
                          (block.isOpen && block.id.kind == BlockKind::Record && !block.isInFault());
    const QFont titleFont = isStrong ? bold(textFont_) : textFont_;
    const QString title = localized(block.title);
    const int titleWidth = QFontMetrics(titleFont).horizontalAdvance(title);

    const QString state = stateText(block.state);
    const bool isDamage = block.state == BlockState::Corrupt || block.state == BlockState::Incomplete;
    const QFont stateFont = isDamage ? bold(smallFont_) : smallFont_;
    const bool hasRoomForState =
        titleWidth + QFontMetrics(stateFont).horizontalAdvance(state) + scaled(4) <= area.width();

    if (!line.isFirst()) {
        const auto isWrongCrc = [](const core::ByteField& each) {
            return each.field.damaged && each.field.spec->kind == core::FieldKind::Crc;
        };
        if (block.isForeignText()) { // the text has taken the place of these words
            drawWords(painter, area, localized(block.headline), smallFont_, inkOfState(block.state));
        } else if (!hasRoomForState) {
            drawWords(painter, area, state, stateFont, inkOfState(block.state));
        } else if (block.id.kind == BlockKind::Batch && std::ranges::any_of(block.fields, isWrongCrc)) {
            drawWords(painter, area, tr("CRC does not match"), textFont_, tints_.color(Tint::Text2));
        }
        return;
    }

    if (block.id.kind != BlockKind::Unreadable) {
        drawChevron(&painter, QPointF(titleLeft_ - scaled(11), row.center().y() + 1),
                    block.isOpen ? Qt::DownArrow : Qt::RightArrow, tints_.color(Tint::Text2), scaled(3));
    }
    if (block.isMatch) {
        fillBlunted(painter,
                    QRect(area.left() - 3, row.top() + 3, std::min(titleWidth, area.width()) + 6, row.height() - 6),
                    tints_.color(Tint::Match));
    }

    // Without room for the state, the title carries its colour.
    QColor ink = tints_.color(block.id.kind == BlockKind::Run ? Tint::Text2 : Tint::Text);
    if (block.isInFault() && (block.overwritten || !hasRoomForState)) {
        ink = inkOfState(block.state);
    }
    drawElided(&painter, area, title, titleFont, ink);
    if (hasRoomForState && !state.isEmpty()) {
        drawElided(&painter, area, state, stateFont, inkOfState(block.state), Qt::AlignRight);
    }
}

void ByteRowsPainter::paintDecoded(QPainter& painter, const ByteLine& line, const QRect& row,
                                   const LineMarks& marks) const
{
    const core::ByteBlock& block = *line.block;
    const auto padding = static_cast<int>(chipLayout_.padding());
    QRect rest(decodedLeft_ + padding, row.top(), decodedRight_ - decodedLeft_ - padding, row.height());
    const bool isText = line.bytes().kind == core::RowKind::Text;
    if (isOpaqueOverwritten(block)) {
        if (line.isFirst()) {
            paintOverwrittenWords(painter, line, rest);
        } else if (isText && isCopy(block)) {
            paintText(painter, line, row, marks);
        }
        return;
    }

    rest = isText ? paintText(painter, line, row, marks) : paintChips(painter, line, row, marks);
    if (line.isLast()) {
        const QString headline = block.isForeignText() && !line.isFirst() ? QString() : localized(block.headline);
        rest = drawWords(painter, rest, headline, bold(textFont_), tints_.foreground(lookOfBlock(block)));
        const QString loss = localized(block.loss);
        if (headline.isEmpty() || QFontMetrics(textFont_).horizontalAdvance(loss) <= rest.width()) {
            rest = drawWords(painter, rest, loss, textFont_, tints_.foreground(Look::Loss));
        }
        drawWords(painter, rest, localized(block.note), textFont_, tints_.color(Tint::Text2));
    }
}

void ByteRowsPainter::paintOverwrittenWords(QPainter& painter, const ByteLine& line, const QRect& room) const
{
    const core::ByteBlock& block = *line.block;
    QFont font = bold(textFont_);
    font.setUnderline(isCopy(block));
    const QColor ink = isCopy(block) ? tints_.color(Tint::Accent)
                                     : tints_.foreground(block.isInFault() ? lookOfCorruption() : Look::Info);
    const int shift = block.loss.empty() ? 0 : scaled(9);
    drawWords(painter, room.translated(0, -shift), localized(block.headline), font, ink);
    drawWords(painter, room.translated(0, shift), localized(block.loss), bold(textFont_),
              tints_.foreground(Look::Loss));
}

/// Returns the room that is left after them.
QRect ByteRowsPainter::paintChips(QPainter& painter, const ByteLine& line, const QRect& row,
                                  const LineMarks& marks) const
{
    const auto padding = static_cast<int>(chipLayout_.padding());
    const int left = contentLeft(line);
    QRect rest(left + padding, row.top(), decodedRight_ - left - padding, row.height());
    for (const RowChip& chip : chipsOf(line)) {
        const QRect box(left + static_cast<int>(chip.left), row.top() + scaled(2), static_cast<int>(chip.width),
                        row.height() - 2 * scaled(2));
        const bool isSelected = marks.selected == chip.field;
        paintFieldBox(painter, box, line, chip.field, marks, !chip.isUnknown);
        if (chip.nameWidth > 0) {
            painter.setFont(smallFont_);
            painter.setPen(tints_.color(isSelected ? Tint::OnAccent : Tint::Text2));
            drawPrepared(painter, box.left() + padding, row, chip.name, chip.name.size().height());
        }
        const Tint usual = chip.isUnknown ? Tint::Text2 : Tint::Text;
        painter.setFont(hexFont_);
        painter.setPen(tints_.color(isSelected ? Tint::OnAccent : usual));
        drawPrepared(painter, box.left() + padding + chip.nameWidth, row, chip.value, chip.value.size().height());
        if (marks.wrongInk) {
            markChip(painter, line, chip, box, *marks.wrongInk);
        }
        rest.setLeft(box.right() + scaled(9));
    }
    return rest;
}

/// Marks the characters of the wrong bytes if the chip spells those bytes, and else outlines it.
void ByteRowsPainter::markChip(QPainter& painter, const ByteLine& line, const RowChip& chip, const QRect& box,
                               const QColor& ink) const
{
    const core::Field& field = line.block->fields[chip.field].field;
    const core::Bytes shown = line.bytes().bytes;
    const QString value = chip.value.text();
    const double character = digitsWidth_ / 2;
    for (const core::ByteSpan& wrong : line.block->wrong) {
        if (!wrong.overlaps({field.pos, field.end()})) {
            continue;
        }
        const auto index = static_cast<qsizetype>(wrong.from - field.pos);
        const QLatin1String spelled(core::textOf(shown.subspan(field.pos - line.bytes().pos)).data(), index + 1);
        if (!std::holds_alternative<std::string>(field.value) || !value.startsWith(spelled)) {
            drawRounded(&painter, QRectF(box).adjusted(0.75, 0.75, -0.75, -0.75), QPen(ink, 1.5), Qt::NoBrush, 2);
            return;
        }
        const double left =
            box.left() + chipLayout_.padding() + chip.nameWidth + character * static_cast<double>(index);
        const QRect cell = QRectF(left, box.top(), character, box.height()).toAlignedRect();
        painter.fillRect(cell, ink);
        painter.setPen(tints_.color(Tint::Base));
        painter.drawText(cell, Qt::AlignCenter, value.mid(index, 1));
    }
}

LineHit ByteRowsPainter::hitAt(const ByteLine& line, int x) const
{
    using Part = LineHit::Part;
    const core::ByteBlock& block = *line.block;
    if (isHeading(block)) {
        return {};
    }
    if (isCopy(block) && line.isFirst() && x >= decodedLeft_) {
        return {Part::Link};
    }
    if (x >= bytesRight_ && x < titleLeft_) {
        return {line.isFirst() ? Part::FoldMark : Part::Row};
    }

    if (x >= bytesLeft_ && x < bytesRight_) {
        const auto cell = static_cast<std::size_t>((x - bytesLeft_) / cellWidth_);
        for (const ByteRun& run : runsOf(line.bytes())) {
            if (cell >= run.cell && cell < run.cell + run.bytes.size()) {
                return {Part::Field, block.fieldAt(run.pos + (cell - run.cell))};
            }
        }
        if (block.id.kind == BlockKind::Run) {
            return {Part::FoldMark};
        }
        return {line.bytes().hidden > 0 ? Part::HiddenCount : Part::Row};
    }

    if (isOnBytes(line, x)) {
        return {Part::Field, block.fieldAt(line.bytes().pos)};
    }
    const int left = contentLeft(line);
    for (const RowChip& chip : chipsOf(line)) {
        if (x >= left + chip.left && x < left + chip.left + chip.width) {
            return {Part::Field, chip.field};
        }
    }
    return {};
}

std::uint64_t ByteRowsPainter::positionNear(const ByteLine& line, int x) const
{
    const bool isOnText = line.bytes().kind == core::RowKind::Text && x >= contentLeft(line);
    const QRect first = isOnText ? charactersRect(line, 0, 1, {}) : QRect(bytesLeft_, 0, qRound(cellWidth_), 0);
    const auto cell =
        std::min(static_cast<std::size_t>(std::max(x - first.left(), 0) / first.width()), shape_.bytes - 1);
    const auto [head, tail] = runsOf(line.bytes());
    if (cell < head.bytes.size()) {
        return head.pos + cell;
    }
    return cell >= tail.cell ? tail.pos + (cell - tail.cell) : std::max(tail.pos, head.pos + 1) - 1;
}

int ByteRowsPainter::byteX(const ByteLine& line, std::uint64_t pos) const
{
    const std::size_t cell = std::min<std::size_t>(pos - line.bytes().pos, shape_.bytes - 1);
    return cellsRect(cell, 1, QRect(0, 0, width_, rowHeight_)).center().x();
}

int ByteRowsPainter::bytesX(const ByteLine& line, std::size_t field) const
{
    return byteX(line, std::max(line.block->fields[field].field.pos, line.bytes().pos));
}

} // namespace ui
