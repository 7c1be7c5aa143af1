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
    RETURN_IF_ERROR(objection);
    return objection.value() ? Status(refusalOf(*objection.value())) : Status(Done{});
}

/// The journals of a change. Those in the state `ended` need no lock, since nothing more is done with them.
Result<std::vector<GroupMember>> lockedMembers(const std::string& journalPath, State ended, ChangeLocks& locks)
{
    std::vector<GroupMember> members = membersOf(journalPath);
    for (GroupMember& member : members) {
        RETURN_IF_ERROR(member.journal);
        if (const Journal& journal = member.journal.value(); journal.state != ended) {
            const std::string backupRoot = parentPath(parentPath(member.path));
            RETURN_IF_ERROR(locks.add(backupRoot, journal.rootPath, journal.partitionPath, journal.logDirPath));
        } else if (!journal.logDirPath.empty()) {
            LogDirLock::removeLeftover(journal.logDirPath);
        }
    }
    for (GroupMember& member : members) { // it may have gone on before the locks were ours
        member.journal = loadJournal(member.path);
        RETURN_IF_ERROR(member.journal);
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
            RETURN_IF_ERROR(verified ? guard.mayBegin(journal, member.path) : verified);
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
    ASSIGN_OR_RETURN(std::vector<GroupMember> all,
                     path ? lockedMembers(path.value(), State::Undone, locks) : path.error());
    // The one that was named goes last, so that the same command continues after an interruption.
    std::ranges::reverse(all);
    std::stable_partition(all.begin(), all.end(), [&](const GroupMember& each) { return each.path != path.value(); });
    ASSIGN_OR_RETURN(auto changes, verifiedChanges(all, State::Undone, objectionToUndo, locks, context));
    if (const std::optional<Text> noRoom = whyNoRoomForUndo(all)) {
        return refusalOf(*noRoom);
    }
    RETURN_IF_ERROR(markAllAsUnfinished(changes, State::Undone));
    for (OpenChange& change : changes) {
        if (change.journal.state != State::Undone) {
            RETURN_IF_ERROR(takeBackSteps(change, context));
        }
    }
    return recordOf(path.value(), changes.back().journal);
}

Result<ChangeRecord> resume(const std::string& pathOrJournal, const std::string& backupRoot, const RunContext& context)
{
    const Result<std::string> path = journalFor(pathOrJournal, backupRoot, true);
    ChangeLocks locks;
    ASSIGN_OR_RETURN(std::vector<GroupMember> members,
                     path ? lockedMembers(path.value(), State::Done, locks) : path.error());
    if (const std::optional<Text> objection = objectionToResumeAll(members)) {
        return refusalOf(*objection);
    }
    ASSIGN_OR_RETURN(std::vector<OpenChange> changes,
                     verifiedChanges(std::move(members), State::Done, objectionToResume, locks, context));
    const Status marked = markAllAsUnfinished(changes, State::Done);
    RETURN_IF_ERROR(marked ? takeStepsOfAll(changes, context) : marked);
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
