// Goes through the steps backwards, as the undo does, and notes for each file system the most that is needed at once.
// A backup is copied beside the file that it replaces, so that file's room is free only afterwards.

#include "core/change/undo_room.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/change/change_check.h"
#include "core/change/step_work.h"
#include "core/change/unfinished_mark.h"
#include "core/io/path_status.h"

namespace core {

namespace {

/// What an undo has taken of a resource so far. It is negative if more was given back.
struct UndoDemand {
    std::int64_t now = 0;
    std::int64_t peak = 0;

    void takeThenFree(std::int64_t taken, std::int64_t freed)
    {
        peak = std::max(peak, now + taken);
        now += taken - freed;
    }
};

struct DiskOfUndo {
    std::string path = {};
    UndoDemand bytes = {};
    UndoDemand inodes = {};
};

/// A copy keeps the holes of a preallocated file, so its size would say too much.
std::int64_t bytesAllocatedAt(const std::string& path)
{
    return static_cast<std::int64_t>(statusOf(path).value_or(PathStatus()).allocated);
}

void addUndoOfSteps(DiskOfUndo& disk, const Journal& journal, const std::string& journalPath)
{
    const StepWork work(journal, journalPath);
    const std::size_t touched = touchedSteps(journal);
    for (std::size_t i = touched; i-- > 0;) {
        const JournalStep& step = journal.steps[i];
        const std::int64_t backup = bytesAllocatedAt(work.backupOf(i));
        const std::int64_t present = bytesAllocatedAt(work.pathOf(i));

        // An interruption can have left this step untaken, or partly taken back.
        const bool isInterrupted = i + 1 == touched && journal.state != ChangeRecord::State::Done;
        const std::int64_t staged = isInterrupted ? bytesAllocatedAt(work.temporaryOf(i)) : 0;

        if (step.kind == StepKind::Write && !step.pos) {
            disk.bytes.takeThenFree(backup - staged, present);
            disk.inodes.takeThenFree(step.before ? 1 : 0, 1);
        } else if (step.kind == StepKind::Unlink && !(isInterrupted && statusOf(work.pathOf(i)))) {
            disk.bytes.takeThenFree(backup - staged, 0);
            disk.inodes.takeThenFree(1, 0);
        } else if (step.kind == StepKind::Truncate) {
            const std::int64_t tail = isInterrupted ? present - static_cast<std::int64_t>(step.after->size) : 0;
            disk.bytes.takeThenFree(backup - std::clamp<std::int64_t>(tail, 0, backup), 0);
        }
    }
}

std::optional<Text> whyDiskRefusesUndo(const DiskOfUndo& disk)
{
    const std::optional<DiskSpace> space = spaceAt(disk.path);
    if (space && space->readOnly) {
        return sentence(TR("%1 is on a read-only file system."), {arg::path(disk.path)});
    }
    if (!space || !space->tellsFreeSpace) {
        return std::nullopt;
    }

    if (const auto needed = static_cast<std::uint64_t>(disk.bytes.peak); needed > space->freeBytes) {
        return sentence(TR("%1 has %2 free, and the undo needs %3. Make room there first."),
                        {arg::path(disk.path), arg::fileSize(space->freeBytes), arg::fileSize(needed)});
    }
    if (space->freeInodes && static_cast<std::uint64_t>(disk.inodes.peak) > *space->freeInodes) {
        return sentence(TR("%1 has too few free inodes for the undo. Make room there first."), {arg::path(disk.path)});
    }
    return std::nullopt;
}

} // namespace

std::optional<Text> whyNoRoomForUndo(std::span<const GroupMember> members)
{
    std::map<std::uint64_t, DiskOfUndo> byDevice;
    const auto diskAt = [&byDevice](const std::string& path) -> DiskOfUndo& {
        const std::uint64_t device = statusOf(path).value_or(PathStatus()).device;
        return byDevice.try_emplace(device, DiskOfUndo{.path = path}).first->second;
    };

    for (const GroupMember& member : members) {
        if (!member.journal || member.journal.value().state == ChangeRecord::State::Undone) {
            continue;
        }
        const Journal& journal = member.journal.value();

        // The journal is written anew beside itself, and neither its progress file nor the record of a mark is larger.
        const bool hasStepsToUndo = touchedSteps(journal) > 0;
        const bool recordsMark = hasStepsToUndo && !journal.isMarked && needsUnfinishedMark(journal);
        const int journalFiles = 1 + (hasStepsToUndo ? 1 : 0) + (recordsMark ? 1 : 0);
        DiskOfUndo& ofJournal = diskAt(parentPath(member.path));
        ofJournal.bytes.takeThenFree(journalFiles * bytesAllocatedAt(member.path), 0);
        ofJournal.inodes.takeThenFree(journalFiles, 0);

        if (hasStepsToUndo) {
            addUndoOfSteps(diskAt(journal.rootPath), journal, member.path);
        }
    }

    for (const auto& [device, disk] : byDevice) {
        if (std::optional<Text> why = whyDiskRefusesUndo(disk)) {
            return why;
        }
    }
    return std::nullopt;
}

} // namespace core
