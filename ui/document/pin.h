#pragma once
// A place that the user has pinned for the report, and its form in the settings.

#include <QVariantMap>

#include "core/report/ticket/report_pins.h"
#include "ui/document/selection.h"

namespace ui {

struct Pin {
    enum class Kind : std::uint8_t { Bytes, Range, Chart, Difference };
    struct Compared {
        QString other = {};   // a replica of the case, or a path
        QString ownFile = {}; // empty: the whole log
        quint64 pair = 0;     // see core::DiffItemId
        quint64 part = 0;
    };

    Kind kind = Kind::Bytes;
    QString page = {}; // that shows it; empty: any
    Selection place = {};
    std::optional<core::Offset> end = {}; // of a range that begins at the place's offset; exclusive
    Compared compared = {};               // of a difference
    QString caption = {};

    std::string home = {}; // its partition directory, as the document names it; empty: the log directory
    QString group = {};    // the setting with all pins of that directory
    QString id = {};       // in that setting
    qint64 order = 0;

    core::PinDrawing drawing = {};
    std::optional<std::int64_t> pinnedMs = {}; // nothing if the drawing is not the one that was pinned

    bool isDrawn() const { return !drawing.figures.empty(); }
    /// Until its bytes are drawn, nothing shows that they are harmless.
    bool showsContents() const
    {
        return isDrawn() ? drawing.showsContents : kind == Kind::Bytes || kind == Kind::Difference;
    }
};

/// A drawing with record contents is not stored.
QVariantMap storedPin(const Pin& pin);
/// Also reads the bookmarks of Seglens 0.1 to 0.7, which have only a place and a note.
Pin pinFromStored(const QVariantMap& stored);

core::ReportPin reportedPin(const Pin& pin);

} // namespace ui
