#include "ui/pins/pinning.h"

#include <QApplication>

#include "core/report/pins/pinned_bytes.h"
#include "ui/document/names.h"
#include "ui/document/selected_unit.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"
#include "ui/pins/caption_bar.h"

namespace ui {

bool canPin(const Document& document)
{
    return !document.isPrediction();
}

void pinFigure(const ViewContext& context, QWidget* origin, const Pin& pin, const PinWork& draw)
{
    if (context.document.hasGlance()) {
        CaptionBar::ask(context, Pins::of(context.document).add(pin, draw), origin->window());
    }
}

void pinShares(const ViewContext& context, QWidget* origin, const core::PinnedShares& shares)
{
    if (!shares.parts.empty()) {
        pinFigure(context, origin, {.kind = Pin::Kind::Chart, .page = context.selection.page()},
                  [shares](const core::RunContext&) { return core::drawShares(shares); });
    }
}

void pinSelectedBytes(const ViewContext& context, QWidget* origin)
{
    const SelectedUnit& selected = SelectedUnit::of(context.document, context.selection);
    const Unit& unit = selected.unit();
    if (selected.isLoading()) {
        QObject::connect(
            &selected, &SelectedUnit::changed, origin, [context, origin] { pinSelectedBytes(context, origin); },
            Qt::SingleShotConnection);
        return;
    }
    if (unit.place.file.isEmpty()) {
        emit context.pages.notified(CaptionBar::tr("To pin something, first select a range, a record or bytes."));
        return;
    }

    // A whole batch is pinned as its header, which every report may show.
    Selection place = unit.place;
    if (unit.batch && unit.stream != nullptr && !place.decompressed && place.length == unit.batch->size &&
        place.batch == place.pos && unit.stream->filePos() > place.pos) {
        place.length = unit.stream->filePos() - place.pos;
        place.offset = unit.batch->baseOffset;
    }
    pinFigure(context, origin, {.place = place}, drawingOfBytes(context.document, place));
}

PinWork drawingOfBytes(const Document& document, const Selection& place)
{
    const core::PinnedBytes bytes{.dir = encodedName(place.dir),
                                  .file = encodedName(place.file),
                                  .pos = place.pos,
                                  .length = place.length,
                                  .compressedBatch = place.decompressed ? place.batch : std::nullopt,
                                  .offset = place.batch ? place.offset : std::nullopt};
    return [directory = document.glance().opened.directory, bytes](const core::RunContext& context) {
        return core::drawBytes(*directory, bytes, context);
    };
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
