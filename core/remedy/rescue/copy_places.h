#pragma once
// Decides which partition each rescued file belongs to. Its path tells that, unless it or its directory was renamed, or
// another file had the same path. Then the first of these counts:
//   1. the indexes that a partition still has of a segment confirm the file,
//   2. its directory is named after a partition, as orders-0.bak is, and no other file had its path,
//   3. the files of its directory end at the high watermark of the one partition that has vanished at that offset.
// A file without any of these stays in the folder.

#include <map>
#include <memory>
#include <set>

#include "core/remedy/rescue/rescue_folder.h"
#include "core/storage/segment/partition.h"

namespace core {

struct RescuedFile {
    std::shared_ptr<const PartitionDir> dir; // in the folder
    DirEntry entry = {};
    std::optional<Offset> base = {}; // if its name or an index tells
};

struct PartitionCopies {
    std::vector<RescuedFile> segments = {};
    /// The directories in the folder that stand for this partition, and so have its small files.
    std::set<std::shared_ptr<const PartitionDir>> ownDirs = {};
};

struct CopyPlaces {
    using ByPartition = std::map<std::string, PartitionCopies>;
    std::map<std::string, ByPartition> byLogDir = {};
    std::vector<std::string> unplaced = {}; // paths
};

/// Throws Error.
CopyPlaces placeRescuedFiles(const RescueFolder& folder, const std::vector<std::string>& logDirs);

} // namespace core
