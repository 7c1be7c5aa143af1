// A write can fail halfway on such a disk, and each read can wear it further. So the steps
//   1. stop the broker,
//   2. copy each log dir with one command, which also copes with pages that have failed since the check,
//   3. point the broker's settings at the copy, which keeps its directory ID,
//   4. leave all repairs to a check of the copy, which restores what is missing from other replicas.
//
// They never start on an empty disk instead. That needs every partition to be intact elsewhere, and the copy does not.

#include "core/remedy/steps/disks/failing_disk_steps.h"

#include <algorithm>

#include "core/remedy/steps/procedure/failing_disk_words.h"
#include "core/remedy/steps/procedure/frame_words.h"

namespace core {

namespace {

/// A few bad sectors can stay few for years. More suggest a disk that may not survive being read file by file.
bool hasManyReadErrors(const FailingDisk& disk)
{
    constexpr std::int64_t kFewErrors = 4;
    constexpr std::int64_t kFewBytes = std::int64_t{256} << 10;
    return std::ranges::any_of(disk.dirs, [](const DirToCopy& dir) {
        return dir.readErrors > kFewErrors || dir.unreadableBytes > kFewBytes || dir.hasUnlistedDir;
    });
}

Action actionOffDisk(const FailingDisk& disk, Meaning what, Command command = {})
{
    // Otherwise the program and its backups would go beside a log dir, and so onto the failing disk.
    ClusterHost host = disk.host;
    host.origin.logDirs.clear();
    return host.action(StepSpec::Own, std::move(what), std::move(command));
}

Turn turnOffDisk(const FailingDisk& disk)
{
    Turn turn;
    const auto prepare = [&](Meaning what, Command command) {
        turn.preparations.push_back(actionOffDisk(disk, std::move(what), std::move(command)));
    };
    if (disk.isOfBroker) {
        turn.stop = actionOffDisk(disk, disk.host.isRunning ? act::kStopOnFailingDisk : act::kKeepStoppedOnFailingDisk);
        turn.stop->kind = StepSpec::Stop;
        turn.stop->caveats = {caveat::OutageOfStop{}};
    }

    // An image has zeros where the disk failed. They stay in the copy, where the check finds them.
    if (hasManyReadErrors(disk)) {
        prepare(act::kMakeImage, Command("sudo umount DEVICE").andThen(Command("ddrescue DEVICE IMAGE IMAGE.map")));
        prepare(act::kMountImage, Command("sudo mount -o loop IMAGE MOUNT_POINT"));
    }

    std::set<std::string> folders;
    for (const DirToCopy& dir : disk.dirs) {
        // A lone partition keeps its name, and so needs a folder around it.
        const std::string folder = dir.to.substr(0, dir.to.find('/'));
        if (folder != dir.to && folders.insert(folder).second) {
            prepare(act::kMakeFolder.with({arg::path(folder)}), Command("mkdir %1", {word::path(folder)}));
        }
        Command salvage("seglens salvage %1 -o %2 --keep-corrupt --yes", {word::path(dir.from), word::path(dir.to)});
        prepare(act::CopyOffDisk{dir.to}, salvage.addOptions(disk.backupWords));
        turn.preparations.back().changesLogDir = true;
        if (disk.isOfBroker) {
            turn.manualFixes.push_back(
                actionOffDisk(disk, act::kPointAtCopy.with({arg::path(dir.from), arg::path(dir.to)})));
        }
    }
    return turn;
}

Action resultOfCopiedDisk(const FailingDisk& disk, bool isOfCluster)
{
    ClusterHost host = disk.host;
    for (const DirToCopy& dir : disk.dirs) {
        std::erase(host.origin.logDirs, dir.from);
        host.origin.logDirs.push_back(dir.to);
    }
    return actionOffDisk(disk, act::kCheckWholeHost, commandOfStep(resultAction(host, isOfCluster)));
}

} // namespace

void DirToCopy::count(const Finding& finding)
{
    // A stored result can state any number.
    const auto fact = [&finding](const char* key, std::int64_t least) {
        return std::clamp<std::int64_t>(finding.evidence.find(key).value_or(TextArg()).number, least, INT32_MAX);
    };
    readErrors += fact("readErrors", 1);
    unreadableBytes += fact("bytes", 0);
    hasUnlistedDir = hasUnlistedDir || finding.file.empty();
}

std::string newDirPlaceholder(std::size_t index, std::size_t count)
{
    return count == 1 ? "NEW_DIR" : "NEW_DIR_" + std::to_string(index + 1);
}

Procedure leaveFailingDisks(std::span<const FailingDisk> disks, std::vector<StepBroker> places,
                            const std::vector<std::string>& paths, const std::string& options)
{
    Procedure procedure{.places = std::move(places)};
    Action start{.caveats = {caveat::kOtherLeadersSuffice}};
    for (const FailingDisk& disk : disks) {
        procedure.turns.push_back(turnOffDisk(disk));
        if (disk.isOfBroker) {
            start.brokers.push_back(*disk.host.broker);
        }
    }

    // These have the kind of plain advice, because that of a check stands for the case's own paths.
    const auto onCopies = [&](Meaning what, const char* pattern) {
        return withCommand({.what = std::move(what)}, Command(pattern, {word::paths(paths)}).addOptions(options));
    };
    procedure.gate = {onCopies(act::kCheckCopy, "seglens check %1")};
    if (!start.brokers.empty()) {
        procedure.starts.emplace_back(start, AwaitedPermission{{onCopies(act::Preview{}, "seglens preview %1")}});
    }
    return procedure;
}

Procedure leaveFailingDisksOnHosts(std::span<const FailingDisk> disks, std::vector<StepBroker> places, bool isOfCluster)
{
    Procedure procedure{.places = std::move(places), .isForOrigin = true};
    for (const FailingDisk& disk : disks) {
        procedure.turns.emplace_back(turnOffDisk(disk)).gate = {resultOfCopiedDisk(disk, isOfCluster)};
    }
    procedure.closing.push_back({.what = isOfCluster ? act::kFollowMerge : act::kFollowReport});
    return procedure;
}

} // namespace core
