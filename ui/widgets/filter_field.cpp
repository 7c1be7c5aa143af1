#include "ui/widgets/filter_field.h"

#include <QAbstractButton>
#include <QKeyEvent>
#include <QPainter>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kFilterTextInset = 6;

class FilterChip : public QAbstractButton {
public:
    using QAbstractButton::QAbstractButton;

    QSize sizeHint() const override
    {
        const QFontMetrics metrics(secondaryFont());
        return {metrics.horizontalAdvance(words()) + scaled(10), metrics.height() + 2};
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        drawRounded(&painter, rect(), Qt::NoPen, tints.color(Tint::Selected), kCornerRadius);
        drawElided(&painter, rect(), words(), secondaryFont(), tints.color(Tint::Text), Qt::AlignHCenter);
        if (hasFocus()) {
            drawFocus(&painter, rect(), false);
        }
    }

private:
    QString words() const { return text() + QStringLiteral(" ×"); }
};

} // namespace

FilterField::FilterField(QWidget* parent)
    : QLineEdit(parent)
    , chip_(new FilterChip(this))
{
    chip_->setObjectName(QStringLiteral("filter.chip"));
    chip_->setCursor(Qt::PointingHandCursor);
    chip_->hide();
    connect(chip_, &QAbstractButton::clicked, this, &FilterField::chipRemoved);
    onEvent(this, {QEvent::Resize}, [this] { placeChip(); });

    setFrame(false); // drawn here
    setClearButtonEnabled(true);
    setTextMargins(kFilterTextInset, 0, 2, 0);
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

void FilterField::setChip(const QString& text, const QString& removal)
{
    if (text.isEmpty() && chip_->hasFocus()) {
        setFocus();
    }
    chip_->setText(text);
    chip_->setToolTip(removal);
    chip_->setAccessibleDescription(removal);
    chip_->setVisible(!text.isEmpty());
    placeChip();
}

/// It follows the icon, which is as wide as the field is high.
void FilterField::placeChip()
{
    const QSize size = chip_->sizeHint().boundedTo({width() / 2, height()});
    chip_->setGeometry({{height() + 2, (height() - size.height()) / 2}, size});
    setTextMargins(kFilterTextInset + (chip_->isHidden() ? 0 : size.width()), 0, textMargins().right(), 0);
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
        if (key->key() == Qt::Key_Backspace && !chip_->isHidden() && cursorPosition() == 0 && !hasSelectedText() &&
            !key->isAutoRepeat()) {
            emit chipRemoved();
            return true;
        }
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
