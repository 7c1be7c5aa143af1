#include "ui/widgets/link_button.h"

#include <QPainter>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kLinkGlyph = 15;
constexpr int kLinkGlyphStep = 19;
constexpr int kLinkPadding = 3; // for the focus ring

} // namespace

LinkButton::LinkButton(QWidget* parent, const QString& text)
    : QAbstractButton(parent)
{
    setText(text);
    setShortcut({}); // an ampersand in a name is no mnemonic
    setAttribute(Qt::WA_Hover);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    clickOnEnter(this);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
}

void LinkButton::setGlyphs(QList<ProblemSign> signs)
{
    signs_ = std::move(signs);
    updateGeometry();
    update();
}

QSize LinkButton::sizeHint() const
{
    return {static_cast<int>(signs_.size()) * scaled(kLinkGlyphStep) + fontMetrics().horizontalAdvance(text()) +
                2 * kLinkPadding + 1,
            std::max(scaled(24), fontMetrics().height())};
}

QSize LinkButton::minimumSizeHint() const
{
    return sizeHint().boundedTo({scaled(60), height() + sizeHint().height()});
}

void LinkButton::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    QRect rest = rect().adjusted(kLinkPadding, 0, -kLinkPadding, 0);
    const int side = scaled(kLinkGlyph);
    for (const auto& [look, mark] : signs_) {
        painter.drawPixmap(rest.left(), (height() - side) / 2, problemGlyph(look, mark, side, devicePixelRatioF()));
        rest.setLeft(rest.left() + scaled(kLinkGlyphStep));
    }
    QFont shown = font();
    shown.setUnderline(underMouse());
    painter.setFont(shown);
    painter.setPen(Tints::current().color(Tint::Accent));
    painter.drawText(rest, Qt::AlignVCenter, fontMetrics().elidedText(text(), Qt::ElideMiddle, rest.width()));
    if (hasFocus()) {
        drawFocus(&painter, rect(), false);
    }
}

} // namespace ui
