#pragma once
// The files that a plan rests on, each with the identity (FileStamp) that it had in the listing from which it was read.
// A stamp that is taken when the plan is finished would miss a change during the planning.

#include <map>
#include <optional>
#include <string>

#include "core/storage/segment/partition.h"

namespace core {

struct WatchedFiles {
    std::map<std::string, std::uint64_t> identities = {}; // by path on disk
    /// By directory. A missing segment that somebody puts back changes no other file.
    std::map<std::string, std::size_t> segmentCounts = {};

    // What was seen first counts.
    void addFile(const std::string& dir, const DirEntry& file);
    void addSegmentCount(const std::string& dir, std::span<const DirEntry> entries);
    /// A partition dir or a log dir as it is now.
    void addTree(const std::string& dir);
    /// A file that is copied. It is left out if it is not on disk, or if its broker is running and may append to it.
    void addSource(const PartitionDir& replica, const DirEntry& file);
    void merge(const WatchedFiles& later);

    /// The path of a file or directory that is no longer as it was seen.
    std::optional<std::string> firstChanged() const;
};

} // namespace core
