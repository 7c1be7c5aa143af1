// A write can fail halfway on such a disk, and each read can wear it further. So the steps
//   1. stop the broker,
//   2. copy each log dir with one command, which also copes with pages that have failed since the check,
//   3. point the broker's settings at the copy, which keeps its directory ID,
//   4. leave all repairs to a check of the copy, which restores what is missing from other replicas.
//
// They never start on an empty disk instead. That needs every partition to be intact elsewhere, and the copy does not.

#include "core/steps/failing_disk_steps.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/origin_commands.h"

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

/// Writes the steps for one broker.
class DiskMoveWriter {
public:
    DiskMoveWriter(const FailingDisk& disk, std::vector<Step>& steps)
        : disk_(disk)
        , steps_(steps)
        , place_(disk.host.origin)
    {
        // Otherwise the program and its backups would go beside a log dir, and so onto the failing disk.
        place_.logDirs.clear();
    }

    void move()
    {
        if (disk_.isOfBroker) {
            stop();
        }
        if (hasManyReadErrors(disk_)) {
            makeImage();
        }
        if (disk_.isForOrigin) {
            add(bringProgramText(place_));
        }

        std::set<std::string> folders;
        for (const DirToCopy& dir : disk_.dirs) {
            // A lone partition keeps its name, and so needs a folder around it.
            const std::string folder = dir.to.substr(0, dir.to.find('/'));
            if (folder != dir.to && folders.insert(folder).second) {
                add(sentence(CORE_TEXT("core", "Create the folder %1 on another disk."), {arg::name(folder)}),
                    Command("mkdir %1", {word::path(folder)}));
            }
            copy(dir);
            if (disk_.isOfBroker) {
                add(sentence(CORE_TEXT("core", "Replace %1 with %2 in the broker's settings (log.dirs, "
                                               "metadata.log.dir). Keep the old disk until the broker runs again."),
                             {arg::path(dir.from), arg::name(dir.to)}));
            }
        }
    }

    void checkOnHost(bool isOfCluster)
    {
        StepHost host = disk_.host;
        for (const DirToCopy& dir : disk_.dirs) {
            std::erase(host.origin.logDirs, dir.from);
            host.origin.logDirs.push_back(dir.to);
        }
        add(sentence(CORE_TEXT("core", "Check the copy. The file that this writes has no records.")),
            commandOfStep(resultStep(host, isOfCluster)));
    }

private:
    void stop()
    {
        if (!disk_.stopWarning.empty()) {
            add(disk_.stopWarning);
        }
        const Text name = disk_.node
                              ? sentence(CORE_TEXT("core", "broker %1"), {arg::name(std::to_string(*disk_.node))})
                              : sentence(CORE_TEXT("core", "the broker"));
        const char* const text =
            disk_.isRunning
                ? CORE_TEXT("core", "Stop %1, and turn off its automatic restart. Write nothing to its failing disk.")
                : CORE_TEXT("core", "Keep %1 stopped, and write nothing to its failing disk.");
        Step& step = add(sentence(text, {arg::text(name)}));
        step.kind = StepSpec::Stop;
        step.brokers = {disk_.broker};
    }

    void makeImage()
    {
        add(sentence(CORE_TEXT("core", "The disk has many read errors, and may soon fail completely. As root, unmount "
                                       "its DEVICE and rescue it into the file IMAGE on another disk.")),
            Command("sudo umount DEVICE").andThen(Command("ddrescue DEVICE IMAGE IMAGE.map")));
        add(sentence(CORE_TEXT("core", "As root, mount the image at MOUNT_POINT, where the disk was. If you could make "
                                       "none, go on with the disk itself.")),
            Command("sudo mount -o loop IMAGE MOUNT_POINT"));
    }

    /// An image has zeros where the disk failed. They stay in the copy, where the check finds them.
    void copy(const DirToCopy& dir)
    {
        const Text text =
            sentence(CORE_TEXT("core", "As the files' owner, copy all that is readable to %1, a new folder on another "
                                       "disk. This must print \"Written to\". Read errors give exit code 3."),
                     {arg::path(dir.to)});
        Step& step = add(
            text, Command("seglens salvage %1 -o %2 --keep-corrupt --yes", {word::path(dir.from), word::path(dir.to)}));
        step.changesLogDir = true;
        step.brokers = {disk_.broker};
    }

    Step& add(Text text, Command command = {})
    {
        command.place = {};
        Step step{.text = std::move(text), .host = disk_.host.label, .hostOfBroker = disk_.host.broker};
        return steps_.emplace_back(
            withCommand(std::move(step), disk_.isForOrigin ? atOrigin(place_, command) : command));
    }

    const FailingDisk& disk_;
    std::vector<Step>& steps_;
    Origin place_;
};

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

bool copiesOffFailingDisk(const Step& step)
{
    return commandOfStep(step).has("--keep-corrupt");
}

std::string newDirPlaceholder(std::size_t index, std::size_t count)
{
    return count == 1 ? "NEW_DIR" : "NEW_DIR_" + std::to_string(index + 1);
}

std::vector<Step> stepsOffFailingDisks(std::span<const FailingDisk> disks, const std::vector<std::string>& paths,
                                       const std::string& options)
{
    std::vector<Step> steps;
    std::vector<std::size_t> brokers;
    for (const FailingDisk& disk : disks) {
        DiskMoveWriter(disk, steps).move();
        if (disk.isOfBroker) {
            brokers.push_back(disk.broker);
        }
    }

    // These have the kind of plain advice, because that of a check stands for the case's own paths.
    const auto addOnCopies = [&](const char* text, const char* pattern) {
        steps.push_back(
            withCommand({.text = sentence(text)}, Command(pattern, {word::paths(paths)}).addOptions(options)));
    };
    addOnCopies(CORE_TEXT("core", "Check the copy, and follow the steps of that check. They restore what other "
                                  "replicas have."),
                "seglens check %1");
    if (!brokers.empty()) {
        addOnCopies(CORE_TEXT("core", "Preview the startup."), "seglens preview %1");
        const Text start = sentence(CORE_TEXT(
            "core", "Start the broker if the preview says that it can be started. Where its only doubt is replicas "
                    "that were not compared, it is enough that other brokers lead those partitions."));
        steps.push_back({.text = start, .kind = StepSpec::Start, .startsBroker = true, .brokers = brokers});
    }
    return steps;
}

std::vector<Step> stepsOffFailingDisksOnHosts(std::span<const FailingDisk> disks, bool isOfCluster)
{
    std::vector<Step> steps;
    for (const FailingDisk& disk : disks) {
        DiskMoveWriter writer(disk, steps);
        writer.move();
        writer.checkOnHost(isOfCluster);
    }

    const char* const ending =
        isOfCluster ? CORE_TEXT("core", "Merge that result with those of the other hosts, and follow the steps of the "
                                        "merge. Start no broker until Seglens says that it \"can be started\".")
                    : CORE_TEXT("core", "Follow the steps in that report, or send it to us. Start no broker until "
                                        "those steps start it, or Seglens says that it \"can be started\".");
    steps.push_back({.text = sentence(ending)});
    return steps;
}

} // namespace core
