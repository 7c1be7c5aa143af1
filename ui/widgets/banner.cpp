#include "ui/widgets/banner.h"

#include <QLabel>
#include <QPainter>
#include <QTimer>

#include <algorithm>

#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

Banner::Message wordedBy(const std::function<Banner::Message()>& word)
{
    Banner::Message message = word();
    message.word = word;
    return message;
}

constexpr int kBannerGap = 8;

/// Raises `box` until it covers no button and no other banner. Where there is no such place, it stays.
QRect clearOfControls(const Banner& banner, const QRect& box)
{
    std::vector<QRect> taken;
    for (const QWidget* const other : banner.window()->findChildren<QWidget*>()) {
        // A drawer's handle is as high as the page, and can be pressed anywhere.
        const bool isButton = qobject_cast<const QAbstractButton*>(other) != nullptr && other->height() < 2 * other->width();
        const bool counts = isButton || qobject_cast<const Banner*>(other) != nullptr;
        if (counts && other->isVisible() && other->window() == banner.window() && !banner.isAncestorOf(other)) {
            const QPoint corner = banner.parentWidget()->mapFromGlobal(other->mapToGlobal(QPoint()));
            taken.push_back(other->visibleRegion().boundingRect().translated(corner));
        }
    }

    std::ranges::sort(taken, std::greater(), &QRect::bottom);
    QRect raised = box;
    for (const QRect& control : taken) {
        if (control.intersects(raised)) {
            raised.moveBottom(control.top() - scaled(kBannerGap));
        }
    }
    return raised.top() >= 0 ? raised : box;
}

} // namespace

Banner::Banner(QWidget* parent)
    : QWidget(parent)
    , glyph_(new QLabel(this))
    , text_(new ElidedLabel(this))
    , more_(new QLabel(this))
    , button_(newButton(this, "banner.button", [this] { press(&Message::press); }))
    , other_(newButton(this, "banner.other", [this] { press(&Message::pressOther); }))
    , close_(newIconButton(this, "close", "", [this] { dismiss(); }))
{
    setObjectName(QStringLiteral("banner"));
    hide();
    text_->setWrapping();
    layRow(this, {glyph_, {text_, 1}, more_, button_, other_, close_}, {15, 4, 8, 5}, kUsualSpacing);
    onEvent(this, {QEvent::LanguageChange}, [this] { reword(); });
    onEvent(this, {QEvent::FontChange, QEvent::PaletteChange}, [this] { refresh(); });
}

void Banner::overlayParent(const QWidget* footer)
{
    overlays_ = true;
    footer_ = footer;
    setAttribute(Qt::WA_NoMousePropagation);
    layout()->setSizeConstraint(QLayout::SetNoConstraint);
    onEvent(parentWidget(), {QEvent::Resize, QEvent::Show}, [this] { place(); });
}

void Banner::place()
{
    if (!overlays_ || isHidden()) {
        return;
    }
    constexpr int kButtonRowHeight = 48; // many pages end with one
    const int gap = scaled(kBannerGap);
    const int footerHeight = footer_ != nullptr && !footer_->isHidden() ? footer_->height() : 0;
    const QRect area = parentWidget()->rect().adjusted(gap, 0, -gap, -scaled(kButtonRowHeight) - footerHeight);

    // A long text wraps, so its height is known once it has its width.
    constexpr int kWidest = 760;
    layout()->invalidate();
    QRect box(0, 0, std::min({sizeHint().width(), scaled(kWidest), area.width()}), height());
    layout()->setGeometry(box);
    text_->updateGeometry();
    layout()->invalidate();
    box.setHeight(sizeHint().height());
    box.moveCenter(area.center());
    box.moveBottom(area.bottom());
    setGeometry(clearOfControls(*this, box));
    raise();
}

void Banner::press(std::function<void()> Message::*what)
{
    if (messages_.empty()) {
        return;
    }
    const Message pressed = messages_.front();
    if (what == nullptr || !pressed.stays) {
        remove(pressed.id);
    }
    if (what != nullptr) {
        (pressed.*what)();
    }
}

void Banner::tell(const std::function<Message()>& word)
{
    show(wordedBy(word));
}

void Banner::reword()
{
    for (Message& message : messages_) {
        if (message.word) {
            message = wordedBy(message.word);
        }
    }
    std::erase_if(messages_, [](const Message& message) { return message.text.isEmpty(); });
    refresh();
}

void Banner::show(Message message)
{
    const auto same = std::ranges::find(messages_, message.id, &Message::id);
    if (same != messages_.end()) {
        *same = std::move(message);
    } else {
        messages_.insert(messages_.begin(), std::move(message));
    }
    refresh();
}

void Banner::replace(Message message)
{
    messages_ = message.text.isEmpty() ? std::vector<Message>() : std::vector{std::move(message)};
    refresh();
}

void Banner::remove(const QString& id)
{
    std::erase_if(messages_, [&](const Message& one) { return one.id == id; });
    refresh();
}

void Banner::clear(const QString& exceptId)
{
    std::erase_if(messages_, [&exceptId](const Message& message) { return exceptId.isEmpty() || message.id != exceptId; });
    refresh();
}

QString Banner::text() const
{
    return messages_.empty() ? QString() : messages_.front().text;
}

void Banner::refresh()
{
    setVisible(!messages_.empty());
    if (messages_.empty()) {
        emit changed();
        return;
    }
    const Message& shown = messages_.front();
    text_->setText(shown.text);
    text_->setFont(bodyFont());
    update();
    offerButton(button_, shown.button);
    offerButton(other_, shown.other);
    more_->setVisible(messages_.size() > 1);
    //: so many more messages wait behind this one
    more_->setText(tr("+%1").arg(messages_.size() - 1));
    glyph_->setPixmap(glyph(Look::Info, scaled(16), devicePixelRatioF()));
    setName(close_, tr("Close this message"));
    setAccessibleName(shown.text);
    place();
    emit changed();
}

void Banner::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    const bool warns = messages_.empty() || messages_.front().warning;
    const QColor ground = warns ? tints.background(Look::Slow) : tints.color(Tint::AccentBackground);
    if (overlays_) {
        // A button can come later, as Rebuild does when the check has ended. It makes Qt paint what lies over it.
        QTimer::singleShot(0, this, [this] { setGeometry(clearOfControls(*this, geometry())); });
        drawPanel(&painter, rect(), ground, warns ? tints.foreground(Look::Slow) : tints.color(Tint::Accent),
                  kCornerRadius);
        return;
    }
    painter.fillRect(rect(), ground);
    painter.fillRect(QRect(0, height() - 1, width(), 1), tints.color(Tint::Line));
}

} // namespace ui
