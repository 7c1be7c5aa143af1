#include "ui/widgets/fold_row.h"

#include <QPainter>

#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kFoldRowHeight = 33;
constexpr int kFoldChevronLeft = 12;
constexpr int kFoldChevronSide = 16;
constexpr int kFoldTextLeft = 36;

} // namespace

FoldRow::FoldRow(QWidget* parent)
    : QAbstractButton(parent)
{
    setCheckable(true);
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    clickOnEnter(this);
}

void FoldRow::setNoteCount(std::size_t count)
{
    setText(tr("%Ln note(s), nothing to do", nullptr, pluralCount(count)));
    setVisible(count > 0);
}

QSize FoldRow::sizeHint() const
{
    return {scaled(kFoldTextLeft + kFoldChevronLeft) + fontMetrics().horizontalAdvance(text()), scaled(kFoldRowHeight)};
}

QSize FoldRow::minimumSizeHint() const
{
    return {scaled(kFoldTextLeft), scaled(kFoldRowHeight)};
}

void FoldRow::paintEvent(QPaintEvent* /*event*/)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(rect(), tints.color(underMouse() ? Tint::Hover : Tint::Base));
    painter.fillRect(QRect(0, 0, width(), 1), tints.color(Tint::Line));

    const int side = scaled(kFoldChevronSide);
    const QString chevron = isChecked() ? QStringLiteral("chevron-down") : QStringLiteral("chevron-right");
    const QRect place(scaled(kFoldChevronLeft), (height() - side + 1) / 2, side, side);
    ui::icon(chevron, Tint::Text2).paint(&painter, place);
    drawElided(&painter, rect().adjusted(scaled(kFoldTextLeft), 1, 0, 0), text(), font(), tints.color(Tint::Text2));

    if (hasFocus()) {
        drawFocus(&painter, rect(), false);
    }
}

void FoldRow::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Right || event->key() == Qt::Key_Left) {
        setChecked(event->key() == Qt::Key_Right);
    } else {
        QAbstractButton::keyPressEvent(event);
    }
}

} // namespace ui
