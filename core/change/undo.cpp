// Undo and resume: an old journal is taken up again.

#include <algorithm>

#include "core/base/escape.h"
#include "core/change/change_check.h"
#include "core/change/change_group.h"
#include "core/change/change_run.h"
#include "core/change/change_store.h"
#include "core/change/executor.h"
#include "core/change/preflight.h"
#include "core/change/undo_room.h"
#include "core/io/path.h"

namespace core {

namespace {

using State = ChangeRecord::State;

Status refusedBy(const Objection& objection)
{
    if (!objection) {
        return objection.error();
    }
    return objection.value() ? Status(refusalOf(*objection.value())) : Status(Done{});
}

/// The journals of a change. Those in the state `ended` need no lock, since nothing more is done with them.
Result<std::vector<GroupMember>> lockedMembers(const std::string& journalPath, State ended, ChangeLocks& locks)
{
    std::vector<GroupMember> members = membersOf(journalPath);
    for (GroupMember& member : members) {
        if (!member.journal) {
            return member.journal.error();
        }
        if (const Journal& journal = member.journal.value(); journal.state != ended) {
            const std::string backupRoot = parentPath(parentPath(member.path));
            if (Status locked = locks.add(backupRoot, journal.rootPath, journal.partitionPath, journal.logDirPath);
                !locked) {
                return locked.error();
            }
        } else if (!journal.logDirPath.empty()) {
            LogDirLock::removeLeftover(journal.logDirPath);
        }
    }
    for (GroupMember& member : members) { // it may have gone on before the locks were ours
        member.journal = loadJournal(member.path);
        if (!member.journal) {
            return member.journal.error();
        }
    }
    return members;
}

using ObjectionTo = Objection (*)(const Journal&, const std::string&, const RunContext&);

/// Verifies the files of each member that is not in the state `ended`, and guards them from before that on.
Result<std::vector<OpenChange>> verifiedChanges(std::vector<GroupMember> members, State ended, ObjectionTo objectionTo,
                                                ChangeLocks& locks, const RunContext& context)
{
    std::vector<OpenChange> changes;
    for (GroupMember& member : members) {
        Journal& journal = member.journal.value();
        ChangeGuard guard(journal, locks);
        if (journal.state != ended) {
            const Status verified = refusedBy(objectionTo(journal, member.path, context));
            if (const Status may = verified ? guard.mayBegin(journal, member.path) : verified; !may) {
                return may.error();
            }
        }
        changes.push_back({member.path, std::move(journal), std::move(guard)});
    }
    return changes;
}

} // namespace

Result<ChangeRecord> undo(const std::string& pathOrJournal, const std::string& backupRoot, const RunContext& context)
{
    const Result<std::string> path = journalFor(pathOrJournal, backupRoot, false);
    ChangeLocks locks;
    Result<std::vector<GroupMember>> members = path ? lockedMembers(path.value(), State::Undone, locks) : path.error();
    if (!members) {
        return members.error();
    }
    // The one that was named goes last, so that the same command continues after an interruption.
    std::vector<GroupMember>& all = members.value();
    std::ranges::reverse(all);
    std::stable_partition(all.begin(), all.end(), [&](const GroupMember& each) { return each.path != path.value(); });
    auto changes = verifiedChanges(all, State::Undone, objectionToUndo, locks, context);
    if (!changes) {
        return changes.error();
    }
    if (const std::optional<Text> noRoom = whyNoRoomForUndo(all)) {
        return refusalOf(*noRoom);
    }
    if (const Status marked = markAllAsUnfinished(changes.value(), State::Undone); !marked) {
        return marked.error();
    }
    for (OpenChange& change : changes.value()) {
        if (change.journal.state != State::Undone) {
            if (const auto undone = takeBackSteps(change, context); !undone) {
                return undone.error();
            }
        }
    }
    return recordOf(path.value(), changes.value().back().journal);
}

Result<ChangeRecord> resume(const std::string& pathOrJournal, const std::string& backupRoot, const RunContext& context)
{
    const Result<std::string> path = journalFor(pathOrJournal, backupRoot, true);
    ChangeLocks locks;
    Result<std::vector<GroupMember>> members = path ? lockedMembers(path.value(), State::Done, locks) : path.error();
    if (!members) {
        return members.error();
    }
    if (const std::optional<Text> objection = objectionToResumeAll(members.value())) {
        return refusalOf(*objection);
    }
    auto verified = verifiedChanges(std::move(members).value(), State::Done, objectionToResume, locks, context);
    if (!verified) {
        return verified.error();
    }
    std::vector<OpenChange>& changes = verified.value();
    const Status marked = markAllAsUnfinished(changes, State::Done);
    if (const Status taken = marked ? takeStepsOfAll(changes, context) : marked; !taken) {
        return taken.error();
    }
    return recordOf(path.value(), std::ranges::find(changes, path.value(), &OpenChange::path)->journal);
}

Result<ChangeOutlook> outlookOf(const std::string& journalPath, const RunContext& context)
{
    const std::vector<GroupMember> members = membersOf(realPath(journalPath).value_or(journalPath));
    std::optional<Text> locked; // of a log dir that is done, which only undo needs
    const bool started = std::ranges::any_of(
        members, [](const GroupMember& each) { return each.journal && each.journal.value().state == State::Started; });
    for (const GroupMember& member : members) {
        if (!member.journal || member.journal.value().state == State::Undone) {
            continue;
        }
        const Journal& journal = member.journal.value();
        if (isBeingChanged(parentPath(parentPath(member.path)), journal.rootPath)) {
            const Text busy = sentence(TR("Another Seglens process is modifying %1."),
                                       {arg::name(escapeName(journal.partitionPath))});
            return ChangeOutlook{busy, busy, true};
        }
        if (const PreflightLine line = checkLock(journal.logDirPath, journal.partitionPath); !line.ok) {
            if (!started || journal.state != State::Done) {
                return ChangeOutlook{line.text, line.text};
            }
            locked = line.text;
        }
    }
    Result<ChangeOutlook> outlook = outlookByFiles(members, context);
    if (outlook && locked) {
        outlook.value().undo = locked;
    } else if (outlook && !outlook.value().undo) {
        outlook.value().undo = whyNoRoomForUndo(members);
    }
    return outlook;
}

} // namespace core
