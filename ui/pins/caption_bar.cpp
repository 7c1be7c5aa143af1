#include "ui/pins/caption_bar.h"

#include <QApplication>
#include <QLineEdit>
#include <QPainter>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

void CaptionBar::ask(const ViewContext& context, const Pin& pin, QWidget* window)
{
    for (CaptionBar* const earlier : window->findChildren<CaptionBar*>(Qt::FindDirectChildrenOnly)) {
        earlier->finish();
    }
    if (QApplication::activeModalWidget() != nullptr) { // the report dialog has a field for the caption
        return;
    }
    auto* const bar = new CaptionBar(context, pin, window);
    bar->place();
    bar->show();
    bar->findChild<QLineEdit*>()->setFocus();
}

CaptionBar::CaptionBar(const ViewContext& context, const Pin& pin, QWidget* window)
    : QWidget(window)
    , focusBefore_(window->focusWidget())
{
    Pins* const pins = &Pins::of(context.document);
    auto* const title = new QLabel(tr("Pinned"), this);
    title->setFont(bold(bodyFont()));
    auto* const caption = new QLineEdit(pin.caption, this);
    caption->setObjectName(QStringLiteral("pin.caption"));
    caption->setPlaceholderText(tr("Caption: what should the reader see?"));
    caption->setAccessibleName(tr("Caption"));
    QPushButton* const done = newButton(this, "pin.done", [this] { finish(); });
    done->setText(tr("Done"));
    QPushButton* const report = newButton(this, "pin.report", [this] { finish(); });
    report->setText(tr("Report…"));
    layRow(this, {title, {caption, 1}, done, report}, {14, 9, 10, 9}, 8);

    // Queued, because the dialog runs an event loop in which this bar is deleted.
    connect(report, &QPushButton::clicked, context.actions.action(QStringLiteral("file.report")), &QAction::trigger,
            Qt::QueuedConnection);
    connect(caption, &QLineEdit::textChanged, pins, [pins, pin](const QString& text) { pins->setCaption(pin, text); });
    onEvent(this, {QEvent::LanguageChange}, [this] { finish(); }); // the user has turned to something else
    keepEscape(caption);
    onKey(caption, [this](const QKeyEvent& key) {
        const bool ends = key.key() == Qt::Key_Escape || key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter;
        if (ends) {
            finish();
        }
        return ends;
    });

    connect(qApp, &QApplication::focusChanged, this, [this](const QWidget*, const QWidget* now) {
        if (now != nullptr && now->window() == parentWidget() && !isAncestorOf(now)) {
            finish();
        }
    });
    connect(pins, &QObject::destroyed, this, &QObject::deleteLater);
    window->installEventFilter(this);
}

void CaptionBar::place()
{
    const QSize room = parentWidget()->size();
    resize(std::min(scaled(760), room.width() - 24), sizeHint().height());
    move((room.width() - width()) / 2, room.height() - height() - scaled(72));
}

void CaptionBar::finish()
{
    if (std::exchange(isFinished_, true)) {
        return;
    }
    if (focusBefore_ != nullptr && isAncestorOf(parentWidget()->focusWidget())) {
        focusBefore_->setFocus();
    }
    hide();
    deleteLater();
}

bool CaptionBar::eventFilter(QObject* /*watched*/, QEvent* event)
{
    if (event->type() == QEvent::Resize) {
        place();
    }
    return false;
}

void CaptionBar::paintEvent(QPaintEvent* /*event*/)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    drawRounded(&painter, rect().adjusted(1, 1, -1, -1), QPen(tints.color(Tint::Accent), 1.5),
                tints.color(Tint::AccentBackground), 6);
}

} // namespace ui
