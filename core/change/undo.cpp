// Undo and resume: an old journal is taken up again.

#include <algorithm>

#include "core/base/escape.h"
#include "core/change/change_check.h"
#include "core/change/change_group.h"
#include "core/change/change_run.h"
#include "core/change/change_store.h"
#include "core/change/executor.h"
#include "core/change/preflight.h"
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
Result<std::vector<GroupMember>> lockedMembers(const std::string& journalPath, State ended, GroupLocks& locks)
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

} // namespace

Result<ChangeRecord> undo(const std::string& pathOrJournal, const std::string& backupRoot, const RunContext& context)
{
    const Result<std::string> path = journalFor(pathOrJournal, backupRoot, false);
    GroupLocks locks;
    Result<std::vector<GroupMember>> members = path ? lockedMembers(path.value(), State::Undone, locks) : path.error();
    if (!members) {
        return members.error();
    }
    // The one that was named goes last, so that the same command continues after an interruption.
    std::vector<GroupMember>& all = members.value();
    std::ranges::reverse(all);
    std::stable_partition(all.begin(), all.end(), [&](const GroupMember& each) { return each.path != path.value(); });
    for (const GroupMember& member : all) {
        if (member.journal.value().state != State::Undone) {
            if (Status may = refusedBy(objectionToUndo(member.journal.value(), member.path, context)); !may) {
                return may.error();
            }
        }
    }
    for (GroupMember& member : all) {
        if (member.journal.value().state != State::Undone) {
            if (const auto undone = takeBackSteps(member.path, member.journal.value(), context); !undone) {
                return undone.error();
            }
        }
    }
    return recordOf(path.value(), all.back().journal.value());
}

Result<ChangeRecord> resume(const std::string& pathOrJournal, const std::string& backupRoot, const RunContext& context)
{
    const Result<std::string> path = journalFor(pathOrJournal, backupRoot, true);
    GroupLocks locks;
    Result<std::vector<GroupMember>> members = path ? lockedMembers(path.value(), State::Done, locks) : path.error();
    if (!members) {
        return members.error();
    }
    if (const std::optional<Text> objection = objectionToResumeAll(members.value())) {
        return refusalOf(*objection);
    }
    std::vector<OpenChange> changes;
    for (GroupMember& member : members.value()) {
        if (member.journal.value().state != State::Done) {
            if (Status may = refusedBy(objectionToResume(member.journal.value(), member.path, context)); !may) {
                return may.error();
            }
        }
        changes.push_back({member.path, std::move(member.journal).value()});
    }
    if (const Status taken = takeStepsOfAll(changes, context); !taken) {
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
            const Text busy = sentence(CORE_TEXT("core", "Another Seglens process is modifying %1."),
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
    }
    return outlook;
}

} // namespace core
