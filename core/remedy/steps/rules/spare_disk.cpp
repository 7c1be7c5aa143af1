#include "core/remedy/steps/rules/spare_disk.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/broker/startup/start_loss.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/diagnosis/inventory/file_system.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/remedy/steps/procedure/wording.h"

namespace core {

namespace {

struct DiskLoad {
    std::multimap<std::uint64_t, std::string, std::greater<>> partitions; // the largest first
    std::uint64_t bytes = 0;
};

DiskLoad loadOfDisk(const CaseLogDir& logDir)
{
    DiskLoad load;
    for (const std::string& dir : userPartitionsIn(*logDir.directory)) {
        const std::uint64_t bytes = logBytesFrom(*logDir.directory, dir, Offset{0});
        load.partitions.emplace(bytes, dir);
        load.bytes += bytes;
    }
    return load;
}

/// Returns how much may move, so that both disks are about equally full afterwards.
std::uint64_t bytesToEvenOut(const Case& subject, std::size_t full, std::uint64_t bytesOnFull, std::size_t spare)
{
    // A metadata.log.dir has no checkpoints, and the broker looks for no partitions there.
    const CaseLogDir& target = subject.logDirs()[spare];
    if (spare == full || target.use.state != LogDirUse::State::InUse ||
        !logDirContains(*target.directory, kRecoveryPointFile)) {
        return 0;
    }

    const std::optional<FileSystem> from = fileSystemOf(subject, full);
    const std::optional<FileSystem> to = fileSystemOf(subject, spare);
    if (from && to) {
        return from->id == to->id ? 0 : std::min(to->freeBytes, bytesOnFull) / 2;
    }
    constexpr std::uint64_t kMuchEmptier = 4;
    const std::uint64_t bytesOnSpare = loadOfDisk(target).bytes;
    return bytesOnSpare < bytesOnFull / kMuchEmptier ? (bytesOnFull - bytesOnSpare) / 2 : 0;
}

Command moveBetweenDisks(const CaseFacts& ofCase, std::size_t full, std::size_t spare,
                         const std::set<std::string>& dirs)
{
    const std::string from = ofCase.commands().pathOfLogDir(full);
    const std::string to = ofCase.commands().pathOfLogDir(spare);
    std::vector<std::string> paths;
    std::ranges::transform(dirs, std::back_inserter(paths), [&from](const auto& dir) { return joinPath(from, dir); });

    return Command("mv %1 %2", {word::paths(paths), word::path(to + '/')})
        .andThen(Command("seglens place %1 --moved-from %2 --yes", {word::path(to), word::path(from)}));
}

} // namespace

std::optional<Action> moveToSpareDisk(const CaseFacts& ofCase, std::size_t fullLogDir)
{
    constexpr std::size_t kMostPartitions = 10;
    const Case& subject = ofCase.subject();
    const std::vector<std::size_t>& disks = subject.brokerOf(fullLogDir).logDirs;
    // The sizes in a partial copy say nothing about the disks.
    if (disks.size() == 1 || std::ranges::any_of(ofCase.assessment().findings, saysNotSent)) {
        return std::nullopt;
    }

    const DiskLoad load = loadOfDisk(subject.logDirs()[fullLogDir]);
    const auto roomOn = [&](std::size_t disk) { return bytesToEvenOut(subject, fullLogDir, load.bytes, disk); };
    const std::size_t spare = std::ranges::max(disks, {}, roomOn);
    const std::uint64_t room = roomOn(spare);

    std::set<std::string> dirs;
    std::uint64_t moved = 0;
    for (const auto& [bytes, dir] : load.partitions) {
        const bool isThere = static_cast<bool>(subject.logDirs()[spare].directory->names(dir));
        if (bytes > 0 && moved + bytes <= room && dirs.size() < kMostPartitions && !isThere) {
            dirs.insert(dir);
            moved += bytes;
        }
    }
    if (dirs.empty()) {
        return std::nullopt;
    }

    const Text text =
        sentence(TR("Kafka does not balance its disks. Move %1 (%2) with the checkpoint lines to the emptier log "
                    "directory %3."),
                 {partitionDirsPhrase(dirs), arg::fileSize(moved), arg::path(subject.logDirs()[spare].use.path)});
    Action move{.advice = text, .changesLogDir = true};
    if (!fileSystemOf(subject, spare)) {
        move.caveats = {caveat::Quoted{sentence(TR("If df shows no room there, enlarge the full volume instead."))}};
    }
    return withCommand(move, moveBetweenDisks(ofCase, fullLogDir, spare, dirs));
}

} // namespace core
