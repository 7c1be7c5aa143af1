#pragma once
// A .seglens file: the work on a case for a colleague, with paths relative to it and none of the case's files.
//
// It comes from someone else, so it is checked whole before anything of it is used. It holds no permission, and no
// command. A figure reaches a report only as one PNG, because any other SVG could have a script or name a local file.

#include <QByteArray>

#include "ui/document/work_json.h"

namespace ui {

inline constexpr QLatin1StringView kSavedCaseSuffix(".seglens");

bool isSavedCase(const QString& path);

/// The content of `file`. It refuses what could not be opened again. It blocks.
core::Result<QByteArray> savedCaseOf(WorkFile saved, const QString& file, bool withRecordContents);

struct SavedWork {
    WorkFile content = {}; // with absolute paths
    /// The case's files and copies that do not lie in the saved case's folder, or below it. A forged case could name
    /// any file of the user, so these are opened only if the user agrees.
    QStringList outside = {};
    QStringList missing = {};
};

/// It blocks.
core::Result<SavedWork> readSavedCase(const QString& file);

/// The user has found `missing` at `found`. What lay beside it is then expected beside that. It blocks.
SavedWork withFoundPath(SavedWork saved, const QString& missing, const QString& found);
SavedWork withoutPath(SavedWork saved, const QString& path);

} // namespace ui
