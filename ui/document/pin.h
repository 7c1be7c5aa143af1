#pragma once
// A place that the user has pinned for the report, and its stored form.

#include <QJsonObject>
#include <QVariantMap>

#include "core/io/directory.h"
#include "core/report/ticket/report_pins.h"
#include "ui/document/selection.h"

namespace ui {

struct Pin {
    enum class Kind : std::uint8_t { Bytes, Range, Chart, Difference };

    Kind kind = Kind::Bytes;
    QString page = {}; // that shows it; empty: any
    Selection place = {};
    std::optional<core::Offset> end = {}; // of a range that begins at the place's offset; exclusive
    QString comparedWith = {};            // of a difference: a replica of the case,
    QString comparedPath = {};            // or else any path
    QString caption = {};

    QString location = {}; // by locationOfPins()
    std::string home = {}; // the same as the document names it, in a list of pins
    QString id = {};
    qint64 order = 0;

    core::PinDrawing drawing = {};
    std::optional<std::int64_t> pinnedMs = {};
    QString zone = {}; // in which its picture shows times

    bool isDrawn() const { return !drawing.figures.empty(); }
    bool showsContents() const { return drawing.showsContents; }
};

/// The path of a partition directory, which stays the same when more of the case is opened. In an archive, it begins
/// with the archive's path. Empty for what lies above the partitions. `paths` are those of the document.
QString locationOfPins(const QStringList& paths, const core::Directory& directory, const std::string& dir);

/// Without its id and its home.
QJsonObject jsonOfPin(const Pin& pin);
Pin pinOfJson(const QJsonObject& json);
/// As Seglens 0.8 kept it in the settings. The bookmarks of 0.1 to 0.7 have only a place and a note.
Pin pinOfSetting(const QVariantMap& stored);

core::ReportPin reportedPin(const Pin& pin);

} // namespace ui
