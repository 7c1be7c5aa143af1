#include "ui/bytes/diff_painter.h"

#include <QPainter>

#include <algorithm>

#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using core::DiffItemKind;

constexpr int kDiffMargin = 12;
constexpr int kDiffTitleLeft = 30;

/// A colour that blames a side needs a proof.
Look lookOfDiffItem(const core::DiffItem& item)
{
    switch (item.state) {
    case core::PairState::Missing:
    case core::PairState::ReadError:
        return Look::Loss;
    case core::PairState::EqualButCorrupt:
    case core::PairState::NoBatch:
        return Look::Wrong;
    default:
        return item.provenSide ? Look::Wrong : Look::Info;
    }
}

/// The usual width is for offsets and counts of four digits.
int widthOfDiffTitles(const LargestNumbers& largest)
{
    const QFontMetrics titles(secondaryFont());
    const int moreDigits =
        titles.horizontalAdvance(formatOffset(largest.offset)) - titles.horizontalAdvance(formatOffset(9'999));
    return scaled(168) + std::clamp(moreDigits, 0, scaled(70));
}

} // namespace

std::optional<std::uint64_t> DiffLine::firstMarked(std::size_t side) const
{
    const ByteLine& line = sides[side];
    if (line.block == nullptr) {
        return std::nullopt;
    }
    const core::ByteSpan shown{line.bytes().pos, line.bytes().pos + line.bytes().bytes.size()};
    const auto marked =
        std::ranges::find_if(line.block->wrong, [&shown](core::ByteSpan each) { return each.overlaps(shown); });
    return marked != line.block->wrong.end() ? std::optional(marked->from) : std::nullopt;
}

DiffPainter::DiffPainter(int width, const LargestNumbers& largest)
    : tints_(Tints::current())
    , width_(width)
    , titleWidth_(widthOfDiffTitles(largest))
    , columnWidth_(std::max((width - titleWidth_) / 2, 1))
    , column_(ByteRowsPainter::ofColumn(columnWidth_, core::kDiffRowShape, largest))
{
}

int DiffPainter::titlesHeight() const
{
    return scaled(27);
}

int DiffPainter::heightOf(const core::DiffItem& item) const
{
    if (item.id.kind == DiffItemKind::Blocks) {
        return rowHeight() + scaled(1);
    }
    if (item.isInBatch) {
        return scaled(28);
    }
    return scaled(item.id.kind == DiffItemKind::Range ? 39 : 30);
}

std::vector<DiffLine> DiffPainter::linesOf(std::span<const core::DiffItem> items) const
{
    std::vector<DiffLine> lines;
    for (const core::DiffItem& item : items) {
        for (std::size_t row = 0; row < item.rows(); ++row) {
            DiffLine line{
                .item = &item, .row = row, .top = lines.empty() ? 0 : lines.back().bottom(), .height = heightOf(item)};
            for (const std::size_t side : core::kBothSides) {
                const std::optional<core::ByteBlock>& block = item.blocks[side];
                if (block && row < block->rows.size() && !block->rows[row].bytes.empty()) {
                    line.sides[side] = {&*block, row};
                }
            }
            lines.push_back(std::move(line));
        }
    }
    return lines;
}

QRect DiffPainter::columnRect(std::size_t side, const QRect& row) const
{
    return {titleWidth_ + (side == core::kLeftSide ? 0 : columnWidth_), row.top(), columnWidth_, row.height()};
}

std::optional<std::size_t> DiffPainter::sideAt(int x) const
{
    if (x < titleWidth_) {
        return std::nullopt;
    }
    return x < titleWidth_ + columnWidth_ ? core::kLeftSide : core::kRightSide;
}

LineHit DiffPainter::hitAt(const DiffLine& line, int x) const
{
    const std::optional<std::size_t> side = sideAt(x);
    if (line.item->canOpen && line.row == 0 && (!side || line.item->id.kind == DiffItemKind::Fold)) {
        return {LineHit::Part::FoldMark};
    }
    if (!side || line.sides[*side].block == nullptr) {
        return {};
    }
    return column_.hitAt(line.sides[*side], x - columnRect(*side, {}).left());
}

void DiffPainter::paintTitles(QPainter& painter, const std::array<QString, 2>& names,
                              const std::array<QString, 2>& files) const
{
    const QRect area(0, 0, width_, titlesHeight());
    painter.fillRect(area, tints_.color(Tint::Window));
    painter.fillRect(QRect(0, area.bottom(), width_, 1), tints_.color(Tint::Line));
    for (const std::size_t side : core::kBothSides) {
        const QRect column = columnRect(side, area);
        painter.fillRect(QRect(column.left(), 0, 1, area.height()), tints_.color(Tint::Line));
        const QRect rest = drawWords(painter, column.adjusted(scaled(kDiffMargin), 0, -scaled(kDiffMargin), 0),
                                     names[side], bold(secondaryFont()), tints_.color(Tint::Text));
        drawWords(painter, rest, QFontMetrics(smallFont()).elidedText(files[side], Qt::ElideLeft, rest.width() - 2),
                  smallFont(), tints_.color(Tint::Text2));
    }
}

void DiffPainter::paint(QPainter& painter, const DiffLine& line, int top, bool isCurrent) const
{
    const QRect row(0, top, width_, line.height);
    paintGround(painter, line, row, isCurrent);
    paintTitle(painter, line, row);
    switch (line.item->id.kind) {
    case DiffItemKind::Fold:
        paintFold(painter, *line.item, row);
        break;
    case DiffItemKind::Range:
        paintRange(painter, *line.item, row);
        break;
    case DiffItemKind::Heading:
        paintHeading(painter, *line.item, row);
        break;
    case DiffItemKind::Blocks:
        paintSide(painter, line, core::kLeftSide, row);
        paintSide(painter, line, core::kRightSide, row);
        break;
    }
}

void DiffPainter::paintGround(QPainter& painter, const DiffLine& line, const QRect& row, bool isCurrent) const
{
    const core::DiffItem& item = *line.item;
    const DiffItemKind kind = item.id.kind;
    if (isCurrent) {
        painter.fillRect(row, tints_.color(Tint::Hover));
    } else if (kind == DiffItemKind::Heading) {
        painter.fillRect(row, tints_.background(lookOfDiffItem(item)));
    } else if (!item.isInBatch && item.canOpen && kind != DiffItemKind::Range) {
        painter.fillRect(row, tints_.color(kind == DiffItemKind::Fold ? Tint::Alternate : Tint::Window));
    }

    if (!item.isInBatch && line.row == 0 && line.top > 0 && kind != DiffItemKind::Heading) {
        painter.fillRect(QRect(0, row.top(), width_, 1), tints_.color(Tint::Line));
    }
    if (kind == DiffItemKind::Blocks || kind == DiffItemKind::Range) {
        for (const std::size_t side : core::kBothSides) {
            painter.fillRect(QRect(columnRect(side, row).left(), row.top(), 1, row.height()), tints_.color(Tint::Line));
        }
    }
    if (item.state != core::PairState::Equal) {
        painter.fillRect(QRect(0, row.top(), scaled(4), row.height()), tints_.foreground(lookOfDiffItem(item)));
    }
}

void DiffPainter::paintTitle(QPainter& painter, const DiffLine& line, const QRect& row) const
{
    const core::DiffItem& item = *line.item;
    const int left = scaled(kDiffTitleLeft + (item.isInBatch ? kDiffMargin : 0));
    const QRect area(left, row.top(), titleWidth_ - left - 2, row.height());
    if (line.row == 1) {
        drawWords(painter, area, localized(item.subtitle), secondaryFont(), tints_.color(Tint::Text2));
    }
    if (line.row > 0) {
        return;
    }

    if (item.canOpen) {
        drawChevron(&painter, QPointF(left - scaled(kDiffMargin), row.center().y() + 1),
                    item.isOpen ? Qt::DownArrow : Qt::RightArrow, tints_.color(Tint::Text), scaled(4));
    }
    const bool isStrong = !item.isInBatch && core::isDifference(item.state);
    const bool isQuiet = item.isInBatch && item.id.kind == DiffItemKind::Fold;
    drawWords(painter, area, localized(item.title), isStrong ? bold(secondaryFont()) : secondaryFont(),
              tints_.color(isQuiet ? Tint::Text2 : Tint::Text));
}

void DiffPainter::paintFold(QPainter& painter, const core::DiffItem& item, const QRect& row) const
{
    const QRect area = row.adjusted(titleWidth_ + scaled(kDiffMargin), 0, -scaled(kDiffMargin), 0);
    drawFoldLine(painter, area, localized(item.note), tints_);
}

void DiffPainter::paintRange(QPainter& painter, const core::DiffItem& item, const QRect& row) const
{
    const int inset = scaled(item.isInBatch ? 3 : 7);
    for (const std::size_t side : core::kBothSides) {
        const QRect box = columnRect(side, row).adjusted(scaled(kDiffMargin), inset, -scaled(kDiffMargin), -inset);
        QRect words = box.adjusted(scaled(10), 0, -scaled(10), 0);
        if (!item.files[side]) {
            const QColor ink =
                item.state == core::PairState::Missing ? tints_.foreground(Look::Loss) : tints_.color(Tint::Text2);
            drawRounded(&painter, QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), QPen(ink, 1, Qt::DashLine), Qt::NoBrush,
                        3);
            drawElided(&painter, words, localized(item.absence), bold(secondaryFont()), ink, Qt::AlignHCenter);
            continue;
        }

        const bool isCorrupt = item.state == core::PairState::NoBatch;
        drawPanel(&painter, box, isCorrupt ? tints_.background(Look::Wrong) : tints_.color(Tint::Segment),
                  isCorrupt ? tints_.foreground(Look::Wrong) : tints_.color(Tint::SegmentOutline), 3);
        words = drawWords(painter, words, localized(item.headline), bold(secondaryFont()), tints_.color(Tint::Text));
        words = drawWords(painter, words, localized(item.note), secondaryFont(), tints_.color(Tint::Text));
        if (const QString proof = localized(item.subtitle);
            QFontMetrics(smallFont()).horizontalAdvance(proof) < words.width()) {
            drawElided(&painter, words, proof, smallFont(),
                       item.provenSide ? tints_.foreground(Look::Ok) : tints_.color(Tint::Text), Qt::AlignRight);
        }
    }
}

void DiffPainter::paintHeading(QPainter& painter, const core::DiffItem& item, const QRect& row) const
{
    const int size = scaled(16);
    painter.drawPixmap(scaled(22), row.center().y() - size / 2 + 1,
                       glyph(lookOfDiffItem(item), size, painter.device()->devicePixelRatioF()));
    const QRect rest = drawWords(painter, row.adjusted(scaled(44), 0, -scaled(kDiffMargin), 0),
                                 localized(item.headline), bold(bodyFont()), tints_.color(Tint::Text));
    drawWords(painter, rest, localized(item.note), bodyFont(), tints_.color(Tint::Text2));
}

void DiffPainter::paintSide(QPainter& painter, const DiffLine& line, std::size_t side, const QRect& row) const
{
    const core::DiffItem& item = *line.item;
    const ByteLine& bytes = line.sides[side];
    if (bytes.block == nullptr) {
        return;
    }
    const QColor quiet = tints_.color(Tint::Text2);
    const QColor ink = item.provenSide ? tints_.foreground(item.provenSide == side ? Look::Ok : Look::Wrong) : quiet;

    painter.save();
    painter.setClipRect(columnRect(side, row), Qt::IntersectClip);
    painter.translate(columnRect(side, row).left(), 0);
    QRect rest = column_.paintColumn(painter, bytes, row.top() + scaled(1), {.wrongInk = ink});

    const core::ByteBlock& block = *bytes.block;
    const auto isCrc = [&block](std::size_t field) {
        return block.fields[field].field.spec->kind == core::FieldKind::Crc;
    };
    if (std::ranges::any_of(bytes.bytes().fields, isCrc)) {
        const bool isValid = block.state == core::BlockState::CrcValid;
        const QColor validInk = item.provenSide == side ? ink : quiet;
        const QColor stateInk = isValid ? validInk : tints_.foreground(Look::Wrong);
        rest = drawWords(painter, rest, ByteRowsPainter::stateText(block.state),
                         isValid ? smallFont() : bold(smallFont()), stateInk);
        drawWords(painter, rest, localized(item.crcNotes[side]), smallFont(), stateInk);
    } else if (line.row == 0) {
        drawWords(painter, rest, localized(block.note), secondaryFont(), quiet);
    }
    painter.restore();
}

} // namespace ui
