#include "core/storage/segment/second_look.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/stop_scope.h"
#include "core/storage/input/frozen_dir.h"

namespace core {

namespace {

constexpr std::int64_t kSecondLookAfterMs = 2000; // from the last change of the partition directory
constexpr int kSecondLookStepMs = 100;

/// The log dir as it is once the broker has had time to finish. Null if there is no such look.
std::shared_ptr<const Directory> logDirAtSecondLook(const PartitionDir& partition)
{
    const std::optional<std::string> path = partition.directory->diskPath();
    if (partition.frozen == nullptr || !path || !partition.name) {
        return nullptr;
    }

    // A change that is dated far ahead comes from another clock, and no wait would reach it.
    std::int64_t ageMs = fileClock().now() - partition.frozen->changed();
    for (; ageMs > -kSecondLookAfterMs && ageMs < kSecondLookAfterMs; ageMs += kSecondLookStepMs) {
        if (StopScope::stopRequested()) {
            return nullptr;
        }
        fileClock().pause(kSecondLookStepMs);
    }
    return diskDirectory(*path, /*hasRootFiles=*/true);
}

/// The broker writes a checkpoint as NAME.tmp and then renames it. The fsync between can take long.
std::optional<FileContent> finishedCheckpoint(const Directory& logDir, const std::string& path)
{
    if (logDir.open(path + ".tmp")) {
        return std::nullopt;
    }
    const Result<FileContent> file = logDir.open(path);
    return file ? std::optional(file.value()) : std::nullopt;
}

std::optional<Offset> startOfEpochs(const LeaderEpochCheckpoint& epochs)
{
    return epochs.entries.empty() ? std::nullopt : std::optional(epochs.entries.front().startOffset);
}

bool showsCleanerAtWork(const PartitionDir& partition, const std::string& file)
{
    const FileName name = parseFileName(file);
    return name.kind == FileKind::Log && name.state != FileState::Live && partition.frozen->isInUse(file);
}

} // namespace

bool rulesOutRunningRetention(const PartitionDir& partition)
{
    const std::shared_ptr<const Directory> logDir = logDirAtSecondLook(partition);
    if (logDir == nullptr || !partition.leaderEpochs) {
        return false;
    }
    const std::optional<FileContent> file = finishedCheckpoint(*logDir, partition.dir + '/' + kLeaderEpochFile);
    return file && startOfEpochs(readLeaderEpochCheckpoint(file->bytes())) == startOfEpochs(*partition.leaderEpochs);
}

bool rulesOutRunningCleaner(const PartitionDir& partition)
{
    const auto isInWork = [&partition](const DirEntry& file) { return showsCleanerAtWork(partition, file.name); };
    if (partition.frozen == nullptr || std::ranges::any_of(partition.frozen->entries(), isInWork)) {
        return false;
    }
    const std::shared_ptr<const Directory> logDir = logDirAtSecondLook(partition);
    if (logDir == nullptr) {
        return false;
    }

    // The checkpoint is read last, because a pass that has no files any more has written it.
    const Result<std::vector<DirEntry>> files = logDir->names(partition.dir);
    if (!files || std::ranges::any_of(files.value(), isInWork)) {
        return false;
    }
    const std::optional<FileContent> file = finishedCheckpoint(*logDir, kCleanerPointFile);
    const PartitionDirName& name = *partition.name;
    return file && readOffsetCheckpoint(file->bytes()).find(name.topic, name.partition) == partition.cleanerPoint;
}

} // namespace core
