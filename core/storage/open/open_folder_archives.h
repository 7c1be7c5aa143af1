#pragma once
// The archives that lie in a folder, beside its data or in place of it.

#include "core/storage/open/open.h"
#include "core/storage/segment/nested_data.h"

namespace core {

struct FolderArchives {
    std::map<std::string, Opened> opened = {}; // by their paths in the folder, with or without data
    std::vector<Error> unread = {};
    std::vector<std::string> extracted = {}; // left out, because their data is in the folder too
};

/// Parts of a split archive count too. A rotated log such as server.log.gz.10 is none.
bool isNamedLikeArchiveOrPart(const std::string& name);

/// Whether a file is named like an archive and lies outside the partitions and log dirs. Those inside are backups.
bool isArchiveBesideData(const std::string& path, const FoundData& found);

/// `paths` are below `folder` on disk. Archives that hold nothing of Kafka's are left out.
FolderArchives openFolderArchives(const Directory& folder, const std::vector<std::string>& paths,
                                  const FoundData& found, const RunContext& context);

/// The folder, in which each opened archive is a directory.
std::shared_ptr<const Directory> withArchivesOpened(std::shared_ptr<const Directory> folder,
                                                    const FolderArchives& archives);

} // namespace core
