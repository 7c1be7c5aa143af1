#include "ui/look/panel_header.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include "ui/look/fonts.h"
#include "ui/look/tints.h"

namespace ui {

namespace {

constexpr int kHeaderMargin = 10;
constexpr int kButtonHeight = 24;

/// Now, and whenever the text size changes.
void applySizes(QWidget* widget, const std::function<void()>& apply)
{
    apply();
    onEvent(widget, {QEvent::FontChange}, apply);
}

} // namespace

PanelHeader::PanelHeader(QWidget* parent, int barHeight)
    : QWidget(parent)
    , title_(new QLabel(this))
    , row_(layRow(this, {title_}, {kHeaderMargin, 0, kHeaderMargin, 1}, 8))
{
    setGround(this, Tint::Window, Qt::BottomEdge);
    applySizes(this, [this, barHeight] {
        title_->setFont(bold(secondaryFont()));
        title_->setFixedHeight(scaled(barHeight) - 1); // a dock asks its title bar only for a size hint
        setFixedHeight(scaled(barHeight));
    });
}

void PanelHeader::setTitle(const QString& title)
{
    title_->setText(title);
    setAccessibleName(title);
}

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

ChoiceButtons::ChoiceButtons(int count, QWidget* parent)
    : QWidget(parent)
{
    QBoxLayout* const row = layRow(this, {}, {}, 6);
    for (int i = 0; i < count; ++i) {
        QPushButton* const button = newButton(this, "", [this, i] {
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
