#include "ui/health/health_delegate.h"

#include <QPainter>
#include <QTextLayout>
#include <QTreeView>

#include <array>

#include "ui/health/health_model.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"

namespace ui {

namespace {

constexpr int kLineSpacing = 14;
constexpr int kFindingRowHeight = 32;
constexpr int kCaptionsHeight = 26;
constexpr int kTextLeft = 44;
constexpr int kFindingGlyph = 16;
constexpr int kFindingGap = 14;
constexpr int kFoldWidth = 40;
constexpr int kFindingEdge = 3; // bar in front of the current finding
constexpr int kWidthForAllColumns = 1000;

/// Problem, offsets, effect and fix. A narrow list has no room for the fix, which the detail has too.
std::array<QRect, 4> columnsOf(const QRect& row, int width)
{
    const bool narrow = width < scaled(kWidthForAllColumns);
    const std::array percents = narrow ? std::array{40, 60, 100, 100} : std::array{29, 42, 70, 100};
    std::array<QRect, 4> columns;
    int left = scaled(kTextLeft);
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const int right = (width - scaled(kFoldWidth - kFindingGap)) * percents[i] / 100;
        columns[i] = {left, row.top(), std::max(0, right - left - scaled(kFindingGap)), row.height()};
        left = right;
    }
    return columns;
}

/// What does not fit takes two lines, because half a number or sentence is useless.
void paintCell(QPainter* painter, const QRect& cell, const QString& text, const QColor& ink)
{
    if (cell.width() <= 0 || QFontMetrics(bodyFont()).horizontalAdvance(text) <= cell.width()) {
        drawElided(painter, cell, text, bodyFont(), ink);
        return;
    }
    QTextLayout layout(text, bodyFont());
    layout.beginLayout();
    QTextLine line = layout.createLine();
    line.setLineWidth(cell.width());
    const QString rest = text.mid(line.textLength());
    const QString first = text.left(line.textLength()).trimmed();
    layout.endLayout();
    const int half = rest.isEmpty() ? 0 : scaled(kLineSpacing) / 2;
    drawElided(painter, cell.translated(0, -half), first, bodyFont(), ink);
    drawElided(painter, cell.translated(0, half), rest, bodyFont(), ink);
}

} // namespace

int FindingDelegate::rowHeight()
{
    return scaled(kFindingRowHeight);
}

QRect FindingDelegate::foldRect(const QRect& row)
{
    return row.adjusted(row.width() - scaled(kFoldWidth), 0, 0, 0);
}

void FindingDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const Tints tints = Tints::current();
    const auto* const list = static_cast<const QTreeView*>(parent());
    const auto* const model = static_cast<const FindingModel*>(index.model());
    const QRect row = option.rect;
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    const bool hovered = option.state.testFlag(QStyle::State_MouseOver);
    painter->save();
    painter->fillRect(row, tints.color(selected ? Tint::Selected : hovered ? Tint::Hover : Tint::Base));
    painter->fillRect(selected ? QRect(row.left(), row.top(), kFindingEdge, row.height())
                               : QRect(scaled(kTextLeft), row.bottom(), row.width(), 1),
                      tints.color(selected ? Tint::Accent : Tint::Line));
    const auto chevron = [&](int x) {
        drawChevron(painter, QPointF(x + 0.5, row.center().y() + 0.5),
                    list->isExpanded(index) ? Qt::DownArrow : Qt::RightArrow, tints.color(Tint::Text2), scaled(4));
    };
    std::array<QRect, 4> columns = columnsOf(row, list->width());
    const int side = scaled(kFindingGlyph);
    QRect sign(scaled(kTextLeft - 11) - side, row.center().y() - side / 2 + 1, side, side);
    if (model->finding(index) == nullptr) {
        chevron(sign.center().x());
        drawElided(painter, columns.front() | columns.back(), index.data().toString(), bodyFont(),
                   tints.color(Tint::Text2));
    } else {
        const bool leads = !index.parent().isValid();
        const ProblemRow cells = model->cells(index);
        if (!leads) {
            sign.moveLeft(scaled(kTextLeft));
            columns[0].setLeft(sign.right() + scaled(9));
        }
        painter->drawPixmap(sign, glyph(static_cast<Look>(index.data(FindingModel::kLook).toInt()), side,
                                        painter->device()->devicePixelRatioF()));
        const QColor ink = tints.color(Tint::Text);
        drawElided(painter, columns[0], cells.problem, leads ? bold(bodyFont()) : bodyFont(), ink);
        paintCell(painter, columns[1], cells.offsets, ink);
        paintCell(painter, cells.fix.isEmpty() ? columns[2] | columns[3] : columns[2], cells.effect, ink);
        paintCell(painter, columns[3], cells.fix, cells.lossless ? tints.foreground(Look::Ok) : ink);
        if (model->rowCount(index) > 0) {
            chevron(foldRect(row).center().x());
        }
    }
    if (option.state.testFlag(QStyle::State_HasFocus) && option.state.testFlag(QStyle::State_KeyboardFocusChange)) {
        drawFocus(painter, row, false);
    }
    painter->restore();
}

QSize FindingDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const
{
    return {scaled(200), rowHeight()};
}

FindingCaptions::FindingCaptions(QWidget* parent)
    : QWidget(parent)
{
    setGround(this, Tint::Window, Qt::BottomEdge);
    const auto fit = [this] { setFixedHeight(scaled(kCaptionsHeight)); };
    onRestyle(this, fit);
    fit();
}

void FindingCaptions::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const std::array<QRect, 4> columns = columnsOf(rect(), width());
    const std::array captions{tr("Problem"), tr("Offsets"), tr("Effect"), tr("Fix")};
    for (std::size_t i = 0; i < columns.size(); ++i) {
        drawElided(&painter, columns[i], captions[i], bold(secondaryFont()), Tints::current().color(Tint::Text2));
    }
}

} // namespace ui
