#include "ui/widgets/filter_field.h"

#include <QKeyEvent>
#include <QPainter>

#include "ui/widgets/style_paint.h"

namespace ui {

FilterField::FilterField(QWidget* parent)
    : QLineEdit(parent)
{
    setFrame(false); // drawn here
    setClearButtonEnabled(true);
    setTextMargins(6, 0, 2, 0);
    QPalette clear = palette();
    clear.setColor(QPalette::Base, Qt::transparent);
    setPalette(clear);
    connect(this, &QLineEdit::cursorPositionChanged, this, qOverload<>(&QWidget::update));
}

void FilterField::setState(State state)
{
    state_ = state;
    update();
}

QString FilterField::offeredRest() const
{
    const bool isTypingAtEnd = hasFocus() && !hasSelectedText() && cursorPosition() == text().size();
    return restOf_ && isTypingAtEnd ? restOf_(text()) : QString();
}

bool FilterField::event(QEvent* event)
{
    if (event->type() == QEvent::KeyPress) {
        const auto* const key = static_cast<QKeyEvent*>(event);
        const bool accepts = (key->key() == Qt::Key_Tab || key->key() == Qt::Key_Right) && !key->modifiers();
        if (const QString rest = accepts ? offeredRest() : QString(); !rest.isEmpty()) {
            insert(rest);
            return true;
        }
    }
    // On X11 a line edit takes Ctrl+E for End, but here it exports the matches.
    if (event->type() == QEvent::ShortcutOverride &&
        static_cast<QKeyEvent*>(event)->keyCombination() == (Qt::CTRL | Qt::Key_E)) {
        return false;
    }
    return QLineEdit::event(event);
}

void FilterField::paintEvent(QPaintEvent* event)
{
    const Tints tints = Tints::current();
    QColor fill = tints.color(Tint::Base);
    QColor border = tints.color(Tint::LineStrong);
    if (state_ != State::Empty) {
        const Look look = state_ == State::Used ? Look::Ok : Look::Loss;
        fill = tints.background(look);
        border = tints.foreground(look);
    }
    QPainter painter(this);
    drawPanel(&painter, rect(), fill, border, kCornerRadius);
    if (hasFocus()) {
        drawFocus(&painter, rect(), false);
    }
    painter.end();
    QLineEdit::paintEvent(event);

    if (const QString rest = offeredRest(); !rest.isEmpty()) {
        const int buttonsWidth = 2 * height();
        const QRect room = rect().adjusted(cursorRect().center().x() + 1, 0, -buttonsWidth, 0);
        const QString key = QKeySequence(Qt::Key_Tab).toString(QKeySequence::NativeText);
        painter.begin(this);
        painter.setPen(palette().color(QPalette::PlaceholderText));
        painter.drawText(room, Qt::AlignVCenter, QStringLiteral("%1   (%2)").arg(rest, key));
    }
}

} // namespace ui
