// An adoption gives the partitions of a cluster whose metadata is gone to a new KRaft cluster. The user moves the old
// files aside, creates the new cluster, checks it with --adopt, and lets `seglens place` bring the old records in. This
// file only writes the text of those commands for the steps of a finding, and changes nothing.
//
// The case is everything that the user gave to the present check, and a CaseInput is one opened input, here one with
// old files. A target of an adopted partition is its replica in one of the new log dirs.

#include "core/diagnosis/adoption/adoption_paths.h"

#include <fmt/format.h>

#include "core/case/option_words.h"
#include "core/change/plan.h"
#include "core/diagnosis/adoption/log_dir_names.h"
#include "core/diagnosis/adoption/old_replicas.h"

namespace core {

namespace {

bool isMountPoint(const std::string& path)
{
    return stampOf(path).device != stampOf(path + "/..").device;
}

} // namespace

std::string pathInCommand(const Directory& logDir, const std::string& workingDir, const std::string& entry)
{
    const std::optional<std::string> path = logDir.diskPath();
    if (!path) {
        return joinPath("LOG_DIR", entry); // only the user knows where the files of an archive belong
    }
    const bool isBelowWorkingDir = !workingDir.empty() && path->starts_with(workingDir + '/');
    return joinPath(isBelowWorkingDir ? path->substr(workingDir.size() + 1) : *path, entry);
}

std::string asidePathOf(const Case& kafkaCase, std::size_t logDir, const std::string& workingDir)
{
    const Directory& directory = *kafkaCase.logDirs()[logDir].directory;
    const std::optional<std::string> path = directory.diskPath();

    // Beside a mount point is another disk, or the layer of a container that its restart discards. So the user must
    // choose the directory.
    if (path && isMountPoint(*path)) {
        return fmt::format("PERSISTENT_DIR/old-{}", logDir + 1);
    }

    // An earlier attempt may have taken the name, and mv would then put the files inside that directory.
    std::string suffix = "-old";
    while (path && stampOf(*path + suffix).exists) {
        suffix += "-old";
    }
    return distinctPathInCommand(kafkaCase, directory, workingDir) + suffix;
}

AdoptionPaths::AdoptionPaths(const Case& kafkaCase, std::vector<std::size_t> newLogDirs, std::string workingDir)
    : case_(kafkaCase)
    , newLogDirs_(std::move(newLogDirs))
    , workingDir_(std::move(workingDir))
{
}

Command AdoptionPaths::checkCommand(const std::vector<CaseInput>& oldInputs) const
{
    // Without the user's settings, the next check could overlook that retention would delete the old records.
    // The other two commands do not get them: `place` follows a check that found no obstacle, and the old files are
    // only checked for damage.
    return withArguments(Command("seglens check"), oldInputs).addOptions(settingWords(case_.given().settings));
}

Command AdoptionPaths::placeCommand(const std::vector<CaseInput>& oldInputs) const
{
    return withArguments(Command("seglens place"), oldInputs);
}

Command AdoptionPaths::checkOldFilesCommand(const std::vector<CaseInput>& oldInputs) const
{
    Command command("seglens check");
    for (const CaseInput& input : oldInputs) {
        command.add("%1", {word::path(pathOf(input))});
    }
    return command;
}

AdoptionPaths::Move AdoptionPaths::moveLogDirs() const
{
    Command commands;
    Command nextCheck = checkCommand(); // this is the first step of an adoption, so there are no old inputs yet
    for (const std::size_t logDir : newLogDirs_) {
        const CommandWords aside = word::path(asidePathOf(case_, logDir, workingDir_));
        const std::string path = pathOf(*case_.logDirs()[logDir].directory);
        // The directory itself stays. It may be a mount point, even of the same device as its parent, or a link to
        // another disk. Unlike a shell pattern, find also sees hidden files such as .kafka_cleanshutdown.
        commands.andThen(Command("mkdir %1", {aside}));
        commands.andThen(Command("find %1/ -mindepth 1 -maxdepth 1 -exec mv -t %2 {} +", {word::path(path), aside}));
        nextCheck.add("--adopt %1", {aside});
    }
    return {.command = commands, .nextCheck = std::move(nextCheck)};
}

AdoptionPaths::Move AdoptionPaths::moveOldPartitions(const Adoption& adoption) const
{
    std::map<std::size_t, std::vector<std::string>> pathsByLogDir;
    for (const AdoptedPartition& partition : adoption.partitions) {
        for (const AdoptedPartition::Target& target : partition.targets) {
            if (target.holds == AdoptedPartition::Target::Holds::OldRecords) {
                pathsByLogDir[target.logDir].push_back(pathOf(*target.files->directory, target.files->dir));
            }
        }
    }

    Command commands;
    Command nextCheck = checkCommand(adoption.oldInputs);
    for (const auto& [logDir, paths] : pathsByLogDir) {
        const CommandWords aside = word::path(asidePathOf(case_, logDir, workingDir_));
        commands.andThen(Command("mkdir %1", {aside}));
        commands.andThen(Command("mv %1 %2", {word::paths(paths), aside}));

        // The broker forgets the log start offset of a partition that it does not find, so the checkpoint goes along.
        const Directory& directory = *case_.logDirs()[logDir].directory;
        if (logDirContains(directory, kLogStartFile)) {
            commands.andThen(Command("cp %1 %2", {word::path(pathOf(directory, kLogStartFile)), aside}));
        }
        nextCheck.add("--adopt %1", {aside});
    }
    return {.command = commands, .nextCheck = std::move(nextCheck)};
}

Command AdoptionPaths::withArguments(Command command, const std::vector<CaseInput>& oldInputs) const
{
    for (const std::shared_ptr<const Directory>& logDir : case_.directoriesOf(newLogDirs_)) {
        command.add("%1", {word::path(pathOf(*logDir))});
    }
    for (const CaseInput& input : oldInputs) {
        command.add("--adopt %1", {word::path(pathOf(input))});
    }
    return command;
}

std::string AdoptionPaths::pathOf(const CaseInput& input) const
{
    // An input has no path if the check itself has found the old log dir among those of the case (adoption.cpp).
    // Otherwise it has exactly one, since each path of --adopt is an input of its own.
    const bool wasNamedByUser = !input.paths.empty();
    return wasNamedByUser ? input.paths.front() : pathOf(*input.opened.directory);
}

std::string AdoptionPaths::pathOf(const Directory& logDir, const std::string& entry) const
{
    return distinctPathInCommand(case_, logDir, workingDir_, entry);
}

} // namespace core
