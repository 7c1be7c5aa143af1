// The figures come from the collector's manifest, or from this host if the log dir is the broker's own and no copy. It
// is the broker's own if the broker is running in it, if log.dirs names it, or if its file times are untouched.

#include "core/diagnosis/inventory/file_system.h"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/configured_path.h"
#include "core/format/java_text.h"
#include "core/io/path_status.h"

namespace core {

namespace {

/// Between writing a file and renaming it, which includes a sync.
constexpr std::int64_t kWriteTakesMs = 5000;

/// Whether meta.properties still has the modification time that its comment states, in any time zone.
bool keepsTimeOfWriting(const Directory& logDir, const std::string& path)
{
    constexpr std::size_t kCommentBytes = 256;
    // Time zones differ from UTC by a multiple of 15 minutes, and by at most 14 hours.
    constexpr std::int64_t kZoneStepMs = 900'000;
    constexpr std::int64_t kLargestZoneMs = 50'400'000;
    const std::optional<PathStatus> status = statusOf(joinPath(path, kMetaPropertiesFile));
    if (!status) {
        return false;
    }
    const Result<FileContent> head = logDir.readPart(kMetaPropertiesFile, 0, kCommentBytes);
    if (!head) {
        return false;
    }

    const std::optional<std::int64_t> stated = timeInJavaComment(head.value().bytes());
    if (!stated || std::abs(status->modifiedMs - *stated) > kLargestZoneMs + kWriteTakesMs) {
        return false;
    }

    // The remainder is the delay without the zone's offset. The added zones only keep the dividend positive.
    return (status->modifiedMs - *stated + kLargestZoneMs + kZoneStepMs) % kZoneStepMs <= kWriteTakesMs;
}

/// A plain copy gives the files new modification times. One that preserves them cannot preserve the ctime.
bool hasUntouchedFileTimes(const Directory& logDir, const std::string& path)
{
    const std::optional<PathStatus> checkpoint = statusOf(joinPath(path, kRecoveryPointFile));
    return checkpoint && std::abs(checkpoint->changedMs - checkpoint->modifiedMs) <= kWriteTakesMs &&
           keepsTimeOfWriting(logDir, path);
}

std::optional<FileSystem> fileSystemOnThisHost(const Case& subject, const std::string& path)
{
    const std::optional<DiskSpace> space = spaceAt(path);
    const std::optional<PathStatus> status = statusOf(path);
    const std::optional<std::uint64_t> used = usedBytesAt(path);
    if (!space || !space->tellsFreeSpace || !status || !used) {
        return std::nullopt;
    }
    FileSystem fileSystem{.id = std::to_string(status->device),
                          .capacityBytes = space->capacityBytes,
                          .usedBytes = *used,
                          .freeBytes = space->freeBytes};

    // Without a server log in the case their size stays unknown, since the disk may be full of them.
    if (!subject.evidence().logs.empty()) {
        std::uint64_t bytes = 0;
        for (const ServerLogFile& log : serverLogsOn(subject.evidence(), fileSystem.id)) {
            bytes += log.bytes;
        }
        fileSystem.serverLogBytes = bytes;
    }
    return fileSystem;
}

std::optional<FileSystem> fileSystemInManifest(const CollectorManifest& manifest, const CaseLogDir& logDir)
{
    const CollectedDisk* const disk = manifest.diskOf(logDir.collectedPath);
    if (disk == nullptr) {
        return std::nullopt;
    }
    return FileSystem{.id = disk->mountPoint,
                      .capacityBytes = disk->sizeBytes,
                      .usedBytes = disk->usedBytes,
                      .freeBytes = disk->availableBytes};
}

} // namespace

std::optional<FileSystem> fileSystemOf(const Case& subject, std::size_t logDir)
{
    const Directory& directory = *subject.logDirs()[logDir].directory;
    const Broker& broker = subject.brokerOf(logDir);
    // The collector is the script that copies a broker's files. Its manifest has the broker's disks at that time.
    if (broker.manifest != nullptr) {
        return fileSystemInManifest(*broker.manifest, subject.logDirs()[logDir]);
    }
    const std::optional<std::string> path = directory.diskPath();
    if (!path) {
        return std::nullopt;
    }
    if (broker.running || isAtConfiguredPath(subject, logDir) || hasUntouchedFileTimes(directory, *path)) {
        return fileSystemOnThisHost(subject, *path);
    }

    // A check reports a full disk whoever's it is, and the figures must agree with that.
    std::optional<FileSystem> fileSystem = fileSystemForStartup(subject, logDir);
    if (fileSystem && fileSystem->freeBytes < bytesNeededToStart(*fileSystem)) {
        return fileSystem;
    }
    return std::nullopt;
}

std::optional<FileSystem> fileSystemForStartup(const Case& subject, std::size_t logDir)
{
    if (const std::shared_ptr<const CollectorManifest>& manifest = subject.brokerOf(logDir).manifest) {
        return fileSystemInManifest(*manifest, subject.logDirs()[logDir]);
    }

    const std::optional<std::string> path = subject.logDirs()[logDir].directory->diskPath();
    return path ? fileSystemOnThisHost(subject, *path) : std::nullopt;
}

std::uint64_t bytesNeededToStart(const FileSystem& fileSystem)
{
    // A startup writes checkpoints, snapshots and the first pages of the indexes. A small volume holds few partitions,
    // and might never have the full amount free.
    constexpr std::uint64_t kLeastBytes = std::uint64_t{256} << 10;
    constexpr std::uint64_t kMostBytes = std::uint64_t{16} << 20;
    return std::clamp(fileSystem.capacityBytes / 10, kLeastBytes, kMostBytes);
}

std::vector<ServerLogFile> serverLogsOn(const CaseEvidence& evidence, const std::string& fileSystemId)
{
    std::set<std::string_view> sourcesOfLogs;
    for (const LogDigest& log : evidence.logs) {
        sourcesOfLogs.insert(log.source);
    }

    std::set<std::uint64_t> inodes; // a log may have been both named and found
    std::vector<ServerLogFile> logs;
    for (const auto& [path, source] : evidence.filesOnDisk) {
        const std::optional<PathStatus> status = sourcesOfLogs.contains(source) ? statusOf(path) : std::nullopt;
        if (status && std::to_string(status->device) == fileSystemId && inodes.insert(status->inode).second) {
            logs.push_back({.path = path, .bytes = status->size});
        }
    }
    return logs;
}

} // namespace core
