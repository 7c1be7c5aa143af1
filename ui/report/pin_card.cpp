#include "ui/report/pin_card.h"

#include <QPainter>
#include <QPlainTextEdit>
#include <QPushButton>

#include "ui/jobs/job.h"
#include "ui/pins/figure_picture.h"
#include "ui/report/pin_actions.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr QMargins kAroundCaption(6, 4, 4, 4); // for the frame that the card paints

} // namespace

PinCard::PinCard(const Pin& pin, QWidget* parent)
    : QWidget(parent)
    , pin_(pin)
    , picture_(new QWidget(this))
    , title_(new QLabel(this))
    , subject_(new ElidedLabel(this))
    , caption_(new QPlainTextEdit(pin.caption, this))
    , warning_(makeWarning())
{
    setFocusPolicy(Qt::StrongFocus);
    picture_->setFixedSize(scaled(188), scaled(84));
    title_->setFont(bold(bodyFont()));
    setQuiet(subject_, secondaryFont());
    caption_->setFrameShape(QFrame::NoFrame);
    caption_->setTabChangesFocus(true);
    caption_->setFixedHeight(scaled(48));
    caption_->setPlaceholderText(tr("Caption"));
    caption_->setAccessibleName(tr("Caption"));
    connect(caption_, &QPlainTextEdit::textChanged, this, [this] { emit captionEdited(caption_->toPlainText()); });

    QToolButton* const menu = newIconButton(this, "chevron-down", "pin.menu", [this] {
        emit menuWanted(subject_->mapToGlobal(subject_->rect().bottomRight()));
    });
    QToolButton* const remove = newIconButton(this, "close", "pin.remove", [this] { emit removeWanted(); });
    setName(menu, tr("Show, copy, save or move"));
    setName(remove, tr("Remove the pin"));
    for (QToolButton* const button : {menu, remove}) {
        button->setFixedSize(scaled(22), scaled(22));
    }

    QBoxLayout* const heading = layRow(nullptr, {title_, boxGap(10), {subject_, 1}, menu, remove});
    QBoxLayout* const words = layColumn(nullptr, {heading, layRow(nullptr, {caption_}, kAroundCaption)}, {}, 6);
    layColumn(this, {layRow(nullptr, {picture_, {words, 1}}, {}, 14), warning_}, {scaled(31), 13, 11, 14}, 10);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

QWidget* PinCard::makeWarning()
{
    auto* const warning = new QWidget(this);
    auto* const lock = new QLabel(warning);
    lock->setPixmap(icon(QStringLiteral("lock")).pixmap(scaled(16)));
    auto* const what = new QLabel(warning);
    what->setWordWrap(true);
    what->setText(tr("It can show keys, values or local paths, which this report hides."));
    what->setFont(secondaryFont());
    setInk(what, Tints::current().foreground(Look::Slow));
    QPushButton* const allow = newButton(warning, "pin.allow", [this] { emit contentsWanted(); });
    allow->setText(tr("Allow them in figures"));
    allow->setAutoDefault(false);
    layRow(warning, {lock, {what, 1}, allow}, {8, 4, 4, 4}, 8);
    return warning;
}

void PinCard::drawThumbnail(const std::string& svg)
{
    const int width = qRound((picture_->width() - 6) * devicePixelRatioF());
    auto* const job = new Job<QImage>(
        {}, [svg, width](const core::RunContext&) { return figureImage(svg, width); }, this);
    connect(job, &JobHandle::finished, this, [this, job] {
        thumbnail_ = job->outcome() ? job->outcome().value() : QImage();
        thumbnail_.setDevicePixelRatio(devicePixelRatioF());
        update();
    });
}

void PinCard::present(const Pin& pin, std::optional<int> number)
{
    pin_ = pin;
    number_ = number;
    const core::PinFigure figure = shownFigure(pin);
    if (!figure.svg.empty() && !std::exchange(isThumbnailAsked_, true)) {
        drawThumbnail(figure.svg);
    }

    title_->setText(number ? tr("Figure %1").arg(*number) : tr("Left out"));
    setInk(title_, Tints::current().color(number ? Tint::Text : Tint::Text2));
    const QString place =
        pin.place.offset ? tr("Offset %1").arg(formatOffset(pin.place.offset->value)) : shownName(pin.place.file);
    const std::string subject = figure.subject.empty() ? figure.kind : figure.kind + " · " + figure.subject;
    subject_->setText(pin.isDrawn() ? QString::fromStdString(subject) : place);
    picture_->setToolTip(pin.isDrawn() ? tr("Drag to reorder. Double-click to show it in the window.")
                                       : tr("Its picture was not stored. Double-click, and pin the place again."));
    warning_->setVisible(!number);
    setAccessibleName(title_->text() + u' ' + subject_->text());
    update();
}

void PinCard::setCurrent(bool isCurrent)
{
    isCurrent_ = isCurrent;
    update();
}

void PinCard::paintThumbnail(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const QRect frame = picture_->geometry();
    drawRounded(&painter, frame, QPen(tints.color(Tint::Line)),
                thumbnail_.isNull() ? tints.color(Tint::Base) : QColor(Qt::white), 3);
    if (thumbnail_.isNull()) {
        drawElided(&painter, frame, tr("No picture"), secondaryFont(), tints.color(Tint::Text2), Qt::AlignHCenter);
        return;
    }

    const QRect inside = frame.adjusted(3, 3, -3, -3);
    const int spare = inside.height() - qRound(thumbnail_.deviceIndependentSize().height());
    painter.save();
    painter.setClipRect(inside);
    painter.setOpacity(number_ ? 1 : 0.45);
    painter.drawImage(inside.left(), inside.top() + std::max(0, spare / 2), thumbnail_);
    painter.restore();
}

void PinCard::paintEvent(QPaintEvent* /*event*/)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    painter.fillRect(rect(), tints.color(isCurrent_ ? Tint::AccentBackground : Tint::Base));
    painter.fillRect(0, height() - 1, width(), 1, tints.color(Tint::Line));
    paintThumbnail(painter);

    const QPen frame = caption_->hasFocus() ? QPen(tints.color(Tint::Accent), 2) : QPen(tints.color(Tint::LineStrong));
    drawRounded(&painter, caption_->geometry() + kAroundCaption, frame, tints.color(Tint::Base), 5);
    if (!number_) {
        drawRounded(&painter, warning_->geometry(), QPen(Qt::NoPen), tints.background(Look::Slow), 4);
    }
    if (hasFocus()) {
        drawFocus(&painter, rect(), false);
    }

    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(tints.color(Tint::Text2));
    for (const int x : {13, 18}) {
        for (const int y : {-5, 0, 5}) {
            painter.drawEllipse(QPointF(scaled(x), picture_->geometry().center().y() + y), 1.2, 1.2);
        }
    }
}

void PinCard::mousePressEvent(QMouseEvent* /*event*/)
{
    setFocus();
}

void PinCard::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons().testFlag(Qt::LeftButton)) {
        emit dragged(mapToParent(event->pos()).y());
    }
}

void PinCard::mouseDoubleClickEvent(QMouseEvent* /*event*/)
{
    emit showWanted();
}

void PinCard::contextMenuEvent(QContextMenuEvent* event)
{
    emit menuWanted(event->globalPos());
}

} // namespace ui
