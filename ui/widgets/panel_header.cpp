#include "ui/widgets/panel_header.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QStyleOptionButton>
#include <QStylePainter>
#include <QToolButton>

#include "ui/widgets/fonts.h"
#include "ui/widgets/tints.h"

namespace ui {

namespace {

constexpr int kButtonHeight = 24;

/// Now, and whenever the text size changes.
void applySizes(QWidget* widget, const std::function<void()>& apply)
{
    apply();
    onEvent(widget, {QEvent::FontChange}, apply);
}

} // namespace

Stepper::Stepper(QWidget* parent)
    : QWidget(parent)
    , back_(new QToolButton(this))
    , name_(new QLabel(this))
    , forward_(new QToolButton(this))
{
    layRow(this, {back_, name_, forward_}, {}, 4);
    for (QToolButton* button : {back_, forward_}) {
        button->setAutoRaise(true);
        button->setFocusPolicy(Qt::TabFocus);
    }
    back_->setText(QString(QChar(0x2039)));
    forward_->setText(QString(QChar(0x203A)));
    name_->setForegroundRole(QPalette::WindowText);
    applySizes(this, [this] {
        back_->setFixedSize(scaled(kButtonHeight), scaled(kButtonHeight));
        forward_->setFixedSize(back_->size());
        name_->setFont(secondaryFont());
    });
    connect(back_, &QToolButton::clicked, this, [this] { emit stepped(-1); });
    connect(forward_, &QToolButton::clicked, this, [this] { emit stepped(1); });
}

void Stepper::setTexts(const QString& name, const QString& back, const QString& forward)
{
    name_->setText(name);
    setName(back_, back);
    setName(forward_, forward);
}

void Stepper::setAvailable(bool back, bool forward)
{
    back_->setEnabled(back);
    forward_->setEnabled(forward);
}

namespace {

/// Where it has a neighbour, its frame reaches beyond its edge, so that the row looks like one control.
class JoinedChoiceButton : public QPushButton {
public:
    JoinedChoiceButton(QWidget* parent, bool isFirst, bool isLast)
        : QPushButton(parent)
        , isFirst_(isFirst)
        , isLast_(isLast)
    {
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QStylePainter painter(this);
        QStyleOptionButton option;
        initStyleOption(&option);
        QStyleOptionButton frame = option;
        if (!hasFocus()) {
            frame.rect.adjust(isFirst_ ? 0 : -height(), 0, isLast_ ? 0 : height(), 0);
        }
        painter.drawPrimitive(QStyle::PE_PanelButtonCommand, frame);
        painter.drawControl(QStyle::CE_PushButtonLabel, option);
        if (!isFirst_) {
            painter.fillRect(0, 0, 1, height(), Tints::current().color(Tint::LineStrong));
        }
    }

private:
    bool isFirst_;
    bool isLast_;
};

} // namespace

ChoiceButtons::ChoiceButtons(int count, QWidget* parent)
    : QWidget(parent)
{
    QBoxLayout* const row = layRow(this, {});
    for (int i = 0; i < count; ++i) {
        auto* const button = new JoinedChoiceButton(this, /*isFirst=*/i == 0, /*isLast=*/i == count - 1);
        connect(button, &QPushButton::clicked, this, [this, i] {
            if (std::exchange(chosen_, i) != i) {
                emit chose(i);
            }
        });
        button->setCheckable(true);
        buttons_.addButton(button, i);
        row->addWidget(button);
        applySizes(this, [button] { button->setFixedHeight(scaled(kButtonHeight)); });
    }
    setChosen(0);
}

void ChoiceButtons::setTexts(const QStringList& texts, const QStringList& tips)
{
    for (int i = 0; i < texts.size(); ++i) {
        buttons_.button(i)->setText(texts[i]);
        buttons_.button(i)->setToolTip(tips.value(i));
    }
}

void ChoiceButtons::setChosen(int number)
{
    chosen_ = number;
    buttons_.button(number)->setChecked(true);
}

} // namespace ui
