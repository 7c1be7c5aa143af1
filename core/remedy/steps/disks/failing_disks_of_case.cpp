#include "core/remedy/steps/disks/failing_disks_of_case.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/case/known_copies.h"
#include "core/case/option_words.h"
#include "core/case/origin_commands.h"
#include "core/io/existing_part.h"
#include "core/io/path_status.h"
#include "core/remedy/steps/disks/failing_disk_steps.h"

namespace core {

namespace {

/// By log dir, and then by partition dir. That name is empty if the whole log dir is copied.
using DirsToCopy = std::map<std::size_t, std::map<std::string, DirToCopy>>;

std::string diskPathOfLogDir(const Case& subject, std::size_t logDir)
{
    return subject.logDirs()[logDir].directory->diskPath().value_or("");
}

bool areOnOneDevice(const std::string& one, const std::string& other)
{
    const std::optional<PathStatus> first = statusOf(one);
    const std::optional<PathStatus> second = statusOf(other);
    return first && second && first->device == second->device;
}

DirsToCopy dirsOnFailingDisks(const Case& subject, std::span<const Finding> findings)
{
    DirsToCopy dirs;
    for (const Finding& finding : findings) {
        if (!finding.has(Trait::ReadError)) {
            continue;
        }

        // The folder around a lone partition can hold anything.
        const Broker& broker = subject.brokerOf(finding.logDir);
        if (!broker.rootFiles) {
            if (const std::string dir = lastName(finding.dir); parsePartitionDirName(dir)) {
                dirs[finding.logDir][dir].count(finding);
            }
            continue;
        }

        dirs[finding.logDir][""].count(finding);
        for (const std::size_t other : broker.logDirs) {
            if (areOnOneDevice(diskPathOfLogDir(subject, other), diskPathOfLogDir(subject, finding.logDir))) {
                dirs[other].try_emplace("");
            }
        }
    }
    return dirs;
}

/// Returns the paths of the case after the copies. One that would lead to an original gives way to the rest in it.
std::vector<std::string> pathsWithCopies(const CaseCommands& commands, const DirsToCopy& dirs)
{
    const Case& subject = commands.subject();
    std::vector<std::string> paths;
    std::vector<std::string> originals;
    for (const auto& [logDir, parts] : dirs) {
        for (const auto& [name, dir] : parts) {
            paths.push_back(dir.to);
            originals.push_back(joinPath(diskPathOfLogDir(subject, logDir), name));
        }
    }

    const auto isIn = [](const std::string& path, const std::string& dir) {
        return !path.empty() && (isSameFile(path, dir) || liesBelow(path, dir));
    };
    for (const std::string& given : subject.paths()) {
        if (std::ranges::none_of(originals, [&](const auto& each) { return isIn(each, given) || isIn(given, each); })) {
            paths.push_back(given);
            continue;
        }
        for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
            if (!dirs.contains(i) && isIn(diskPathOfLogDir(subject, i), given)) {
                paths.push_back(commands.pathOfLogDir(i));
            }
        }
        for (const auto& [file, source] : subject.evidence().filesOnDisk) {
            if (isIn(file, given)) {
                paths.push_back(file);
            }
        }
    }
    std::erase(paths, "-"); // standard input cannot be read again
    return paths;
}

std::string backupWordsOffDisk(const CaseCommands& commands, const DirsToCopy& dirs)
{
    const Case& subject = commands.subject();
    const bool areBackupsOnFailingDisk = std::ranges::any_of(dirs, [&subject](const auto& each) {
        const auto& [logDir, parts] = each;
        return areOnOneDevice(existingPart(subject.backupRoot()), diskPathOfLogDir(subject, logDir));
    });

    return areBackupsOnFailingDisk ? "" : commands.backupWords();
}

std::string optionsWithCopies(const CaseCommands& commands, const DirsToCopy& dirs)
{
    const StartOptions& given = commands.subject().given();
    return optionWords("now", given.now ? std::to_string(given.now->value) : "") + settingWords(given.settings) +
           backupWordsOffDisk(commands, dirs);
}

} // namespace

std::optional<Procedure> procedureForFailingDisks(const CaseCommands& commands, std::span<const Finding> findings,
                                                  const std::vector<StepBroker>& brokers)
{
    const Case& subject = commands.subject();
    DirsToCopy dirs = dirsOnFailingDisks(subject, findings);
    if (dirs.empty()) {
        return std::nullopt;
    }

    std::vector<FailingDisk> disks;
    std::size_t copies = 0;
    for (auto& [logDir, parts] : dirs) {
        const std::size_t broker = subject.logDirs()[logDir].broker;
        auto disk = std::ranges::find_if(disks, [broker](const auto& each) { return each.host.broker == broker; });
        if (disk == disks.end()) {
            const bool isCopy = isKnownCopy(subject.logDirs()[logDir]);
            const ClusterHost atHand{.broker = broker, .isRunning = brokers[broker].running, .hasOrigin = false};
            disk = disks.insert(disk, {.host = commands.isForOrigin() ? hostOfCase(commands, broker) : atHand,
                                       .isOfBroker = subject.brokers()[broker].rootFiles && !isCopy});
            disk->backupWords = commands.isForOrigin() ? "" : backupWordsOffDisk(commands, dirs);
        }

        const std::string from =
            disk->host.hasOrigin ? logDirOnHost(disk->host.origin, logDir) : commands.pathOfLogDir(logDir);
        const std::string to = newDirPlaceholder(copies++, dirs.size());
        for (auto& [name, dir] : parts) {
            dir.from = joinPath(from, name);
            dir.to = joinPath(to, name);
            disk->dirs.push_back(dir);
        }
    }

    return commands.isForOrigin()
               ? leaveFailingDisksOnHosts(disks, brokers, /*isOfCluster=*/false)
               : leaveFailingDisks(disks, brokers, pathsWithCopies(commands, dirs), optionsWithCopies(commands, dirs));
}

} // namespace core
