#include "ui/bytes/field_delegate.h"

#include <QStyle>
#include <QWidget>

#include <algorithm>

#include "core/format/values/value_tree.h"
#include "ui/bytes/field_tree_model.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"

namespace ui {

namespace {

struct ConvertedTexts {
    QString shown;
    QString stored;
    QString type;
};

/// Draws the stored value and then the type, as far as the converted value leaves room for them.
void drawConversion(QPainter& painter, QRect area, const QFont& font, const ConvertedTexts& texts)
{
    constexpr int kAlignedCharacters = 10; // of a date, so that most stored values stand in one column
    constexpr int kFewestCharacters = 3;   // fewer would say nothing
    const QFontMetrics metrics(font);
    const int character = metrics.horizontalAdvance(u'0');
    const QColor ink = Tints::current().color(Tint::Text2);
    const auto drawAndPass = [&](const QString& text, const QFont& textFont, Qt::Alignment alignment) {
        if (area.width() >= kFewestCharacters * character) {
            drawElided(&painter, area, text, textFont, ink, alignment);
        }
        area.setLeft(area.left() + QFontMetrics(textFont).horizontalAdvance(text) + character);
    };

    const int neededBehind = metrics.horizontalAdvance(texts.stored) +
                             QFontMetrics(smallFont()).horizontalAdvance(texts.type) + 4 * character;
    const int aligned = std::min(kAlignedCharacters * character, area.width() - neededBehind);
    area.setLeft(area.left() + std::max(metrics.horizontalAdvance(texts.shown), aligned) + 2 * character);
    drawAndPass(texts.stored, font, Qt::AlignLeft);
    drawAndPass(texts.type, smallFont(), Qt::AlignRight);
}

} // namespace

void FieldDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const auto* const model = qobject_cast<const FieldTreeModel*>(index.model());
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    QStyle* const style = cell.widget->style();
    cell.palette.setColor(QPalette::HighlightedText, cell.palette.color(QPalette::Text));

    // Names such as those of Spring's headers differ only at their end.
    if (index.column() == FieldTreeModel::Name) {
        cell.textElideMode = Qt::ElideMiddle;
    }

    // The preview of an object would repeat the rows below it.
    const core::ValueField* const content = model->rowAt(index)->content;
    const bool isOpenObject = content != nullptr && content->kind == core::ValueField::Kind::Object &&
                              cell.state.testFlag(QStyle::State_Open);
    if (isOpenObject && index.column() == FieldTreeModel::Value) {
        cell.text.clear();
    }

    const std::optional<MarkedText> flipped = model->flippedValue(index);
    const bool isMatch = model->isMatched(index) && !cell.text.isEmpty();
    // At the right stands the position of a field of Kafka's format, or the type of a converted one.
    const QString remark = index.column() == FieldTreeModel::Value
                               ? index.siblingAtColumn(FieldTreeModel::Bytes).data().toString()
                               : QString();
    if (!flipped && !isMatch && remark.isEmpty()) {
        style->drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
        return;
    }

    // The style draws the cell without its text, which is then drawn here.
    const int margin = style->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, cell.widget) + 1;
    QRect area = style->subElementRect(QStyle::SE_ItemViewItemText, &cell, cell.widget).adjusted(margin, 0, -margin, 0);
    const QString text = std::exchange(cell.text, QString());
    style->drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);

    const QColor ink = cell.palette.color(QPalette::Text);
    painter->save();
    const QString& stored = model->rowAt(index)->stored;
    if (!stored.isEmpty()) {
        drawConversion(*painter, area, cell.font, {.shown = text, .stored = stored, .type = remark});
    } else if (!remark.isEmpty()) {
        drawElided(painter, area, remark, smallFont(), Tints::current().color(Tint::Text2), Qt::AlignRight);
        area.setRight(area.right() - QFontMetrics(smallFont()).horizontalAdvance(remark) - margin);
    }
    if (isMatch) {
        const int width = std::min(area.width(), QFontMetrics(cell.font).horizontalAdvance(text));
        const QRectF box(area.left() - 2, area.top() + 2, width + 4, area.height() - 4);
        drawRounded(painter, box, Qt::NoPen, Tints::current().color(Tint::Match), 2);
    }
    if (flipped) {
        painter->setFont(cell.font);
        flipped->paint(*painter, area, ink);
    } else {
        drawElided(painter, area, text, cell.font, ink);
    }
    painter->restore();
}

} // namespace ui
