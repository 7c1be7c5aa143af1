#include "core/change/watched_files.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/io/atomic_file.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

bool isNameOfSegmentFile(const std::string& name)
{
    const FileName parsed = parseFileName(name);
    return parsed.kind == FileKind::Log && parsed.base && !name.ends_with(kTemporarySuffix);
}

/// Returns the entries of the directory.
std::vector<DirEntry> watchFilesIn(const std::string& dir, WatchedFiles& watched)
{
    Result<std::vector<DirEntry>> entries = diskDirectory(dir, /*hasRootFiles=*/false)->list("");
    if (!entries) {
        return {};
    }
    watched.addSegmentCount(dir, entries.value());
    for (const DirEntry& entry : entries.value()) {
        watched.addFile(dir, entry);
    }
    return std::move(entries).value();
}

} // namespace

void WatchedFiles::addFile(const std::string& dir, const DirEntry& file)
{
    const bool hasIdentity = file.identity != 0; // not in a directory that may be listed, but not searched
    const bool isWrittenByChange = file.name == kLockFile || file.name.ends_with(kTemporarySuffix);
    if (file.kind == EntryKind::File && hasIdentity && !isWrittenByChange) {
        identities.emplace(joinPath(dir, file.name), file.identity);
    }
}

void WatchedFiles::addSegmentCount(const std::string& dir, std::span<const DirEntry> entries)
{
    segmentCounts.emplace(dir, std::ranges::count_if(entries, isNameOfSegmentFile, &DirEntry::name));
}

void WatchedFiles::addTree(const std::string& dir)
{
    for (const DirEntry& entry : watchFilesIn(dir, *this)) {
        if (entry.kind == EntryKind::Directory) {
            watchFilesIn(joinPath(dir, entry.name), *this);
        }
    }
}

void WatchedFiles::addSource(const PartitionDir& replica, const DirEntry& file)
{
    const std::string dir = replica.directory->displayPath(replica.dir);
    const bool isOnDisk = replica.directory->diskPath() && isOfKind(dir, PathKind::Directory);
    if (isOnDisk && replica.root->lock != LockState::Held) {
        addFile(dir, file);
    }
}

void WatchedFiles::merge(const WatchedFiles& later)
{
    identities.insert(later.identities.begin(), later.identities.end());
    segmentCounts.insert(later.segmentCounts.begin(), later.segmentCounts.end());
}

std::optional<std::string> WatchedFiles::firstChanged() const
{
    for (const auto& [path, identity] : identities) {
        if (stampOf(path).identity() != identity) {
            return path;
        }
    }
    for (const auto& [dir, count] : segmentCounts) {
        const std::vector<std::string> names = sys::namesIn(dir).value_or(std::vector<std::string>());
        if (static_cast<std::size_t>(std::ranges::count_if(names, isNameOfSegmentFile)) != count) {
            return dir;
        }
    }
    return std::nullopt;
}

} // namespace core
