#pragma once
// Where the window keeps the work on each case by itself: in a folder beside the settings that only the user can enter,
// and never beside the data.
//
// One thread writes all edits in their order. It locks the case's file, reads it, applies the edits, and replaces the
// file in one step. So a kill leaves a whole file, and two windows on one case do not overwrite each other.

#include <QString>

#include "core/base/result.h"
#include "ui/document/case_work.h"

namespace ui {

/// Other files may be put at the same path later. `identity` tells them apart.
QString workKeyOf(const QString& path, const QString& identity);
/// What all keys of one path have in common.
QString pathPartOfKey(const QString& key);

/// With all edits so far. Nothing if there is none. It blocks.
core::Result<std::optional<CaseWork>> readStoredWork(const QString& key);

/// Returns at once. `done` is called on the writing thread.
void editStoredWork(const QString& key, WorkEdit edit, std::function<void(const core::Status&)> done);

/// Of all files that have lain at one path. Returns at once. `done` is called on the writing thread, with whether all
/// of it is gone.
void forgetStoredWork(const QString& pathPart, std::function<void(bool)> done);

/// For the end of the program.
void waitForStoredWork();

} // namespace ui
