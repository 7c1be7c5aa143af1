#pragma once
// What the user has added to a case, and would miss the next day. None of it is read from the case's files.

#include <QMap>
#include <QStringList>

#include <functional>
#include <optional>
#include <string>

#include "core/broker/startup/start.h"
#include "core/storage/settings/settings.h"
#include "ui/document/pin.h"

namespace ui {

/// What changes the answer about the files.
struct CaseChoices {
    core::Settings settings = {};
    std::optional<core::TimestampMs> now = {};
    std::optional<std::size_t> releaseLine = {}; // in core::releaseLines(); nothing: the files choose it
    core::StartOptions::Kind startKind = core::StartOptions::Kind::Auto;
    std::string pastedLog = {};

    bool isEmpty() const;
};

/// All paths are absolute.
struct CaseWork {
    QStringList paths = {};                 // what was opened, and then what was added; may be empty if nothing was
    QMap<QString, QStringList> copies = {}; // that a plan restores from, by the name of the partition
    CaseChoices choices = {};

    /// The user's word on whether the files are a live copy. It holds only while the root files are the same.
    core::StartOptions::Source source = core::StartOptions::Source::Auto;
    std::uint64_t rootsOfSource = 0;

    QMap<QString, Pin> pins = {};      // by id
    QStringList movedPinSettings = {}; // of Seglens 0.8 and earlier, whose pins are among these now
    QString ticket = {};
    QString note = {};
    QString zone = {};                    // its name in the IANA database; empty: as in the settings
    bool allowsContentsInFigures = false; // a report may have the pins that show keys, values or headers

    /// Replaces each path, also those inside pins and settings.
    void mapPaths(const std::function<QString(const QString&)>& map);
};

/// One change. It runs on the window's copy of the work, and on another thread on the stored one, which another
/// window may have changed too. So it owns what it uses, and touches no more than it must.
using WorkEdit = std::function<void(CaseWork&)>;

} // namespace ui
