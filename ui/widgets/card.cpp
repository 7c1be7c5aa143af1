#include "ui/widgets/card.h"

#include <QPainter>

#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kCardHeight = 64;
constexpr int kIconAt = 18;
constexpr int kIconSize = 22;
constexpr int kTextAt = 55;
constexpr int kCardMargin = 18;

} // namespace

Card::Card(const QString& iconName, QWidget* parent)
    : QAbstractButton(parent)
    , iconName_(iconName)
{
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setCursor(Qt::PointingHandCursor);
    clickOnEnter(this);
}

void Card::setTexts(const QString& title, const QString& line, const QString& shortcut)
{
    setText(title);
    line_ = line;
    shortcut_ = shortcut;
    setAccessibleName(title);
    setAccessibleDescription(line);
    updateGeometry();
    update();
}

QSize Card::sizeHint() const
{
    const int wide = qMax(QFontMetrics(bold(bodyFont())).horizontalAdvance(text()),
                          QFontMetrics(secondaryFont()).horizontalAdvance(line_));
    return {scaled(kTextAt) + wide + scaled(kCardMargin), scaled(kCardHeight)};
}

QSize Card::minimumSizeHint() const
{
    return {scaled(160), scaled(kCardHeight)};
}

void Card::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    const QColor fill = tints.color(isDown() ? Tint::AccentBackground : underMouse() ? Tint::Hover : Tint::Raised);
    drawPanel(&painter, rect(), fill, tints.color(underMouse() ? Tint::Accent : Tint::Line), kCornerRadius);
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        drawFocus(&painter, rect(), false);
    }
    const int side = scaled(kIconSize);
    ui::icon(iconName_, Tint::Accent).paint(&painter, QRect(scaled(kIconAt), (height() - side) / 2, side, side));
    QRect room = rect().adjusted(scaled(kTextAt), 0, -scaled(kCardMargin), 0);
    const QFontMetrics lineMetrics(secondaryFont());
    if (!shortcut_.isEmpty()) {
        drawElided(&painter, room, shortcut_, secondaryFont(), tints.color(Tint::Text2), Qt::AlignRight);
        room.adjust(0, 0, -lineMetrics.horizontalAdvance(shortcut_) - scaled(12), 0);
    }
    const QFont title = bold(proseFont());
    const int titleHeight = QFontMetrics(title).height();
    const int y = (height() - titleHeight - lineMetrics.height() - 2) / 2;
    drawElided(&painter, QRect(room.left(), y, room.width(), titleHeight), text(), title,
               tints.color(isEnabled() ? Tint::Text : Tint::Disabled));
    drawElided(&painter, QRect(room.left(), y + titleHeight + 2, room.width(), lineMetrics.height()), line_,
               secondaryFont(), tints.color(Tint::Text2));
}

} // namespace ui
