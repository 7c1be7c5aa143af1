#include "core/storage/damage/open_segments.h"

#include <algorithm>
#include <set>

#include "core/io/disk_file.h"
#include "core/io/other_process.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"
#include "core/storage/damage/log_copies.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/nfs_files.h"

namespace core {

namespace {

/// Kafka puts a UUID before its suffix, which tells orders-0.UUID-delete from someone's orders-0.to-delete.
bool hasDirSuffixOfKafka(const std::string& dir)
{
    constexpr std::size_t kShortestUuid = 8;
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    return name && name->state != PartitionDirState::Live && name->uid.size() >= kShortestUuid &&
           name->uid.find_first_not_of("0123456789abcdef") == std::string::npos;
}

bool heldFileBeginsWithBatch(const HeldFile& held)
{
    if (!isOfKind(held.descriptor, PathKind::File)) {
        return false;
    }
    const OpenFile file = sys::open(held.descriptor, sys::Open::Read);
    const Result<FileContent> content = file ? mapOpenFile(file.fd(), held.path) : FileContent();
    return content && validBatchAt(content.value().bytes(), 0);
}

/// The name counts by itself, because a segment can still be empty, or begin with corrupt bytes.
bool isHeldSegment(const HeldFile& file)
{
    if (isKafkasToDelete(file)) {
        return false;
    }
    const std::string name = lastName(file.path);
    const bool isNfsFileOfPartition = isNfsName(name) && parsePartitionDirName(lastName(parentPath(file.path)));
    return baseInSegmentName(name) || isNfsFileOfPartition ||
           (vanishesWhenClosed(file) && heldFileBeginsWithBatch(file));
}

} // namespace

std::optional<Offset> baseInSegmentName(const std::string& name)
{
    const FileName parsed = parseFileName(name);
    const std::optional<Offset> base = parsed.canonical ? liveBase(parsed, FileKind::Log) : std::nullopt;
    return base ? base : segmentNamedBy(name);
}

bool isKafkasToDelete(const HeldFile& file)
{
    const FileName name = parseFileName(lastName(file.path));
    const bool hasSuffix = name.kind == FileKind::Log && name.state != FileState::Live;
    return hasSuffix || name.kind == FileKind::KraftSnapshot || hasDirSuffixOfKafka(lastName(parentPath(file.path)));
}

bool vanishesWhenClosed(const HeldFile& file)
{
    return file.isDeleted || isNfsName(lastName(file.path));
}

std::vector<HeldFile> openSegmentsOf(int process)
{
    std::vector<HeldFile> files = filesHeldBy(process);
    std::erase_if(files, [](const HeldFile& file) { return !isHeldSegment(file); });
    return files;
}

std::optional<std::vector<DeletedLogFile>> deletedLogFilesOfBroker(const std::string& logDir)
{
    const std::optional<int> id = processThatLocks(logDir);
    const std::optional<OtherProcess> process = id ? processWithId(*id) : std::nullopt;
    if (!process) {
        return std::nullopt;
    }
    // A broker has every segment open, so a process without any only holds the lock.
    const std::vector<HeldFile> segments = openSegmentsOf(process->id);
    if (segments.empty()) {
        return std::nullopt;
    }

    std::vector<DeletedLogFile> files;
    std::set<std::pair<std::uint64_t, std::uint64_t>> inodes; // a file can have several descriptors
    for (const HeldFile& segment : segments) {
        const auto status = vanishesWhenClosed(segment) ? statusOf(segment.descriptor) : std::nullopt;
        if (status && inodes.emplace(status->device, status->inode).second) {
            files.push_back(
                {.path = process->pathTo(segment.path), .size = status->size, .isNfsFile = !segment.isDeleted});
        }
    }
    std::ranges::sort(files, {}, &DeletedLogFile::path);
    return files;
}

} // namespace core
