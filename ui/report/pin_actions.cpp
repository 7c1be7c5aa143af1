#include "ui/report/pin_actions.h"

#include <QApplication>
#include <QBuffer>
#include <QClipboard>

#include "ui/document/export_file.h"
#include "ui/document/names.h"
#include "ui/document/selected_unit.h"
#include "ui/pins/figure_picture.h"
#include "ui/widgets/language.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

constexpr int kFigureWidthOnSlide = 3000; // pixels that are sharp on a projector and in print

/// Only a context for translations.
class PinActions {
    Q_DECLARE_TR_FUNCTIONS(ui::PinActions)
};

/// The pin's directory has another name if more or less of the case is open than when it was pinned.
Selection pinnedPlaceIn(const std::string& dir, const Pin& pin)
{
    Selection place = pin.place;
    const bool isInRootFile = place.dir.isEmpty() && !place.file.isEmpty();
    place.dir = isInRootFile ? QString() : decodedName(dir);
    return place;
}

/// Compaction and repairs move records, so the stored position may hold something else by now.
void verifyPinnedRecord(const ViewContext& context, const Selection& target, const Unit& unit)
{
    // A compressed wrapper of magic 0 or 1 has no count, and its header does not tell its base offset.
    const bool inBatch = unit.batch && unit.batch->lastOffset >= target.offset &&
                         (unit.batch->count < 0 || unit.batch->baseOffset <= target.offset);
    const bool isThere = inBatch && unit.place.batch == target.batch && unit.place.offset == target.offset;
    if (!isThere && target == context.selection.current()) {
        // A selection with only an offset is looked up anew.
        context.selection.replace({.dir = target.dir, .offset = target.offset});
        emit context.pages.notified(PinActions::tr("Offset %1 was moved or removed after it was pinned.")
                                        .arg(formatOffset(target.offset->value)));
    }
}

void showPinOfOpenPlace(const ViewContext& context, const Pin& pin)
{
    const Selection place = pinnedPlaceIn(context.document.glance().opened.partitionDir, pin);
    const SelectedUnit* const selected = &SelectedUnit::of(context.document, context.selection);
    if (place.offset || !place.file.isEmpty()) {
        context.selection.select(place);
    }
    if (!pin.page.isEmpty()) {
        context.pages.show(pin.page);
    } else if (pin.kind == Pin::Kind::Bytes) {
        context.pages.show(u"bytes"_s);
    }
    if (pin.kind == Pin::Kind::Difference) {
        emit Pins::of(context.document).comparisonWanted(pin);
    }
    if (pin.end) {
        emit context.selection.sightRequested(place.offset->value, pin.end->value);
    }

    if (place.offset && place.batch && selected->isLoading()) {
        QObject::connect(
            selected, &SelectedUnit::changed, &context.pages,
            [context, place, selected] { verifyPinnedRecord(context, place, selected->unit()); },
            Qt::SingleShotConnection);
    }
}

QByteArray figureAsPng(const std::string& svg)
{
    QBuffer png;
    png.open(QIODevice::WriteOnly);
    figureImage(svg, kFigureWidthOnSlide).save(&png, "PNG");
    return png.data();
}

} // namespace

core::PinFigure shownFigure(const Pin& pin)
{
    return pin.drawing.in(core::reportLanguage(currentLanguage().toStdString()));
}

void showPinInWindow(const ViewContext& context, const Pin& pin)
{
    if (Pins::of(context.document).isOfOpenPlace(pin)) {
        showPinOfOpenPlace(context, pin);
        return;
    }
    QObject::connect(
        &context.document, &Document::glanceReady, &context.pages, [context, pin] { showPinOfOpenPlace(context, pin); },
        static_cast<Qt::ConnectionType>(Qt::QueuedConnection | Qt::SingleShotConnection));
    context.document.openPartition(decodedName(pin.home));
}

void copyPinPicture(const Pin& pin)
{
    QApplication::clipboard()->setImage(figureImage(shownFigure(pin).svg, kFigureWidthOnSlide));
}

void askToSavePinPicture(const ViewContext& context, const Pin& pin, QWidget* parent)
{
    QFileDialog* const dialog = newFileDialog(parent, PinActions::tr("Save the picture"), QFileDialog::AnyFile,
                                              QDir::homePath(), PinActions::tr("PNG image (*.png);;SVG image (*.svg)"));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(u"png"_s);
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString& filter) {
        dialog->setDefaultSuffix(filter.contains(u"*.svg") ? u"svg"_s : u"png"_s);
    });

    const auto save = [context, svg = shownFigure(pin).svg](const QString& file) {
        const auto source = [svg, file](const FileWriter& write, const core::RunContext&) {
            const std::string content =
                file.endsWith(u".svg", Qt::CaseInsensitive) ? svg : figureAsPng(svg).toStdString();
            return write(std::as_bytes(std::span(content)));
        };
        exportFile(context, file, PinActions::tr("Saving the picture"), source);
    };
    QObject::connect(dialog, &QFileDialog::fileSelected, &context.pages, save);
    dialog->open();
}

} // namespace ui
