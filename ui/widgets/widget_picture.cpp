#include "ui/widgets/widget_picture.h"

#include <QEvent>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <cmath>

#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/tab_order.h"

namespace ui {

namespace {

constexpr qreal kSlidePictureWidth = 3000; // pixels that are sharp on a projector and in print
constexpr qreal kMostEnlargement = 4;

/// While it exists, the buttons of a widget are not painted. Hiding them would move the focus and the layout. A button
/// that is checked says what the picture shows, so its text stays.
class ButtonEraser : public QObject {
public:
    explicit ButtonEraser(const QWidget& part)
    {
        for (QAbstractButton* const button : part.findChildren<QAbstractButton*>()) {
            if (qobject_cast<QPushButton*>(button) != nullptr || qobject_cast<QToolButton*>(button) != nullptr) {
                button->installEventFilter(this);
            }
        }
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() != QEvent::Paint) {
            return false;
        }
        if (auto* const button = qobject_cast<QAbstractButton*>(watched); button->isChecked()) {
            QPainter painter(button);
            painter.setPen(Tints::current().color(Tint::Text));
            painter.drawText(button->rect(), Qt::AlignCenter | Qt::TextHideMnemonic, button->text());
        }
        return true;
    }
};

QRect placeInWindow(const QWidget& part)
{
    return {part.mapTo(part.window(), QPoint()), part.size()};
}

} // namespace

WidgetPicture::WidgetPicture(QString title, std::vector<QWidget*> parts)
    : title_(std::move(title))
    , parts_(std::move(parts))
{
    removeFocusRing(*parts_.front()->window());
    for (const QWidget* const part : parts_) {
        span_ |= placeInWindow(*part);
    }
    for (const ElidedLabel* const label : parts_.front()->findChildren<ElidedLabel*>()) {
        if (label->isVisible() && label->text() == title_) {
            title_.clear(); // the picture begins with it anyway
        }
    }
}

int WidgetPicture::titleHeight() const
{
    return title_.isEmpty() ? 0 : scaled(30);
}

QSize WidgetPicture::size() const
{
    int height = titleHeight();
    for (const QWidget* const part : parts_) {
        height += part->height();
    }
    return {span_.width(), height};
}

void WidgetPicture::paint(QPainter& painter) const
{
    const Tints tints = Tints::current();
    painter.fillRect(QRect({}, size()), tints.color(Tint::Base));
    int top = titleHeight();
    drawElided(&painter, QRect(12, 0, span_.width() - 24, top), title_, bold(bodyFont()), tints.color(Tint::Text));
    for (QWidget* const part : parts_) {
        const ButtonEraser eraser(*part);
        part->render(&painter, {placeInWindow(*part).left() - span_.left(), top}, {}, QWidget::DrawChildren);
        top += part->height();
    }
}

QImage WidgetPicture::image() const
{
    const qreal forSlide = std::min(std::ceil(kSlidePictureWidth / std::max(1, size().width())), kMostEnlargement);
    return imageAt(std::max(forSlide, parts_.front()->devicePixelRatioF()));
}

QImage WidgetPicture::imageAt(qreal pixelRatio) const
{
    QImage image(size() * pixelRatio, QImage::Format_RGB32);
    image.setDevicePixelRatio(pixelRatio);
    QPainter painter(&image);
    paint(painter);
    painter.end();
    return image;
}

} // namespace ui
