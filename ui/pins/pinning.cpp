#include "ui/pins/pinning.h"

#include <QApplication>

#include <algorithm>

#include "ui/document/selected_unit.h"
#include "ui/pins/caption_bar.h"
#include "ui/pins/figure_picture.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/language.h"
#include "ui/widgets/widget_picture.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kPinnedPixelsPerPoint = 2; // sharp in print

/// A chart can show record contents only at times, as the timeline does inside one batch. It then says so by a
/// property.
bool showsContentsNow(const QWidget* part)
{
    const auto says = [](const QWidget* each) { return each->property("showsRecordContents").toBool(); };
    return says(part) || std::ranges::any_of(part->findChildren<QWidget*>(), says);
}

QImage pictureWithoutFocusRing(const std::vector<QWidget*>& parts)
{
    QWidget* const window = parts.front()->window();
    const bool showedRing = window->testAttribute(Qt::WA_KeyboardFocusChange);
    window->setAttribute(Qt::WA_KeyboardFocusChange, false);
    QImage picture = WidgetPicture({}, parts).imageAt(kPinnedPixelsPerPoint);
    window->setAttribute(Qt::WA_KeyboardFocusChange, showedRing);
    return picture;
}

} // namespace

bool canPin(const Document& document)
{
    return !document.isPrediction();
}

void pinView(const ViewContext& context, const Pin& pin, const PinnedView& view)
{
    if (!context.document.hasGlance()) {
        return;
    }

    core::PinFigure figure{.kind = view.title.toStdString(), .subject = view.subject.toStdString()};
    if (!view.description.isEmpty()) {
        figure.table = {{figure.kind}, {view.description.toStdString()}};
    }
    const bool showsContents = !view.isFreeOfContents || std::ranges::any_of(view.parts, showsContentsNow);
    const auto encode = [figure, showsContents, picture = pictureWithoutFocusRing(view.parts),
                         language = currentLanguage().toStdString()](const core::RunContext&) {
        core::PinDrawing drawing{.figures = {{language, figure}}, .showsContents = showsContents};
        drawing.figures.at(language).svg = figureOfPicture(picture);
        return drawing;
    };

    Pin added = pin;
    added.zone = zoneName();
    added.drawing.showsContents = showsContents;
    CaptionBar::ask(context, Pins::of(context.document).add(added, encode), view.parts.front()->window());
}

void pinChart(const ViewContext& context, QWidget* chart, const QString& title)
{
    pinView(context, {.kind = Pin::Kind::Chart, .page = context.selection.page()},
            {.parts = {chart}, .title = title, .isFreeOfContents = true});
}

void pinSelection(const ViewContext& context, const QString& page, PinnedView view)
{
    const SelectedUnit& selected = SelectedUnit::of(context.document, context.selection);
    const Selection place = selected.isLoading() ? context.selection.current() : selected.unit().place;

    QStringList words;
    if (place.offset) {
        words << CaptionBar::tr("offset %1").arg(formatOffset(place.offset->value));
    }
    if (!place.file.isEmpty()) {
        words << shownName(place.file);
    }
    view.subject = words.join(QStringLiteral(" · "));
    pinView(context, {.page = page, .place = place}, view);
}

QToolButton* newPinButton(const ViewContext& context, QWidget* parent, const char* name,
                          const std::function<void()>& pin)
{
    QToolButton* const button = newIconButton(parent, "pin", name, pin);
    const auto restyle = [button] {
        setName(button, CaptionBar::tr("Pin to the report (Ctrl+B)"));
        button->setFixedSize(scaled(24), scaled(24));
    };
    restyle();
    onRestyle(button, restyle);
    if (!canPin(context.document)) {
        button->hide();
    }
    return button;
}

void pinOnShortcut(const ViewContext& context, QWidget* area, QAbstractButton* button)
{
    context.actions.handle(
        QStringLiteral("edit.pin"), area, [button] { button->click(); },
        [area, button] { return area->isAncestorOf(QApplication::focusWidget()) && button->isVisible(); });
}

} // namespace ui
