#pragma once
// Opens files that were saved outside their partition. One function decides how such a file is read, so it gets the
// same answer whether it is named, lies in a folder or comes in an archive.

#include "core/storage/input/log_dir_set.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/nested_data.h"

namespace core {

/// Opens a file in the root of `folder`; nothing if neither its name nor its content is Kafka's.
std::optional<Result<Opened>> openSavedFile(const std::shared_ptr<const Directory>& folder, const std::string& name);

/// Gives a directory of the tree that was searched, by its path there.
using FolderAt = std::function<std::shared_ptr<const Directory>(const std::string& dir)>;

/// Opens the saved files that a search has met, together with `packed`, the log dirs in its archives. Nothing if there
/// are none, or if there is other data: saved files are read-only, and would keep that from being repaired.
std::optional<Result<Opened>> openSavedFiles(const FolderAt& folderAt, const FoundData& found,
                                             std::vector<LogDirSet::Member> packed, const RunContext& context);

} // namespace core
