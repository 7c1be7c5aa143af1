#pragma once
// Where changes are kept: BACKUPROOT/ID/journal.json and the backups beside it.

#include <string>

#include "core/change/journal.h"
#include "core/io/lock.h"
#include "core/io/syscalls.h"

namespace core {

/// By its name, or by holding nothing else: a stray journal.json in a log dir must not be taken for the last change
/// there.
bool isChangeDir(const std::string& path);
std::string journalPathIn(const std::string& changeDir);
std::string backupPathIn(const std::string& changeDir, std::size_t file);

/// Makes a directory and those above it, for this user alone.
Status makeDirs(const std::string& path);
/// A new directory of its own for one change.
Result<std::string> makeChangeDir(const std::string& backupRoot, const std::string& partitionPath, std::int64_t nowMs);

/// The file that is locked while a change under `rootPath` is made, taken back or dropped.
std::string lockPathIn(const std::string& backupRoot, const std::string& rootPath);
/// A program of ours, this one or another, is making or taking back a change under `rootPath` now. Takes nothing.
bool isBeingChanged(const std::string& backupRoot, const std::string& rootPath);

} // namespace core
