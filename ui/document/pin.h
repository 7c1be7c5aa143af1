#pragma once
// A place that the user has pinned for the report, and its form in the settings.

#include <QVariantMap>

#include "core/report/ticket/report_pins.h"
#include "ui/document/selection.h"

namespace ui {

struct Pin {
    enum class Kind : std::uint8_t { Bytes, Range, Chart, Difference };

    Kind kind = Kind::Bytes;
    QString page = {}; // that shows it; empty: any
    Selection place = {};
    std::optional<core::Offset> end = {}; // of a range that begins at the place's offset; exclusive
    QString comparedWith = {};            // of a difference: a replica of the case, or a path
    QString caption = {};

    std::string home = {}; // its partition directory, as the document names it; empty: the log directory
    QString group = {};    // the setting with all pins of that directory
    QString id = {};       // in that setting
    qint64 order = 0;

    core::PinDrawing drawing = {};
    std::optional<std::int64_t> pinnedMs = {};

    bool isDrawn() const { return !drawing.figures.empty(); }
    bool showsContents() const { return drawing.showsContents; }
};

/// Without its drawing.
QVariantMap storedPin(const Pin& pin);
/// What it adds to a stored pin: nothing if it shows record contents.
QVariantMap storedDrawing(const core::PinDrawing& drawing);
/// Also reads the bookmarks of Seglens 0.1 to 0.7, which have only a place and a note.
Pin pinFromStored(const QVariantMap& stored);

core::ReportPin reportedPin(const Pin& pin);

} // namespace ui
