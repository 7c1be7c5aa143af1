// A change is a repair that Seglens has carried out on disk. Its journal records the steps and their progress, in a
// directory of its own below the backup folder, so that the change can be resumed or undone after an interruption. The
// journals of one change share a `group` name, and `rootPath` is the directory that one of them changes.
//
// membersOf() finds the group from any one journal, GroupStates merges the members' states, and outlookByFiles() asks
// each member whether resume and undo are still possible. An objection is the sentence that says why not. A
// ChangeRecord is the summary of a journal that the user sees.

#include "core/change/change_group.h"

#include <algorithm>
#include <set>

#include "core/change/change_check.h"
#include "core/change/change_store.h"

namespace core {

namespace {

bool isIn(const GroupMember& member, ChangeRecord::State state)
{
    return member.journal && member.journal.value().state == state;
}

/// Whether the directory of a finished change no longer exists, such as a fetched copy that was repaired with the
/// others and deleted since. It must not keep the others from being undone.
bool isGone(const Journal& journal)
{
    return journal.state == ChangeRecord::State::Done && !stampOf(journal.rootPath).exists;
}

GroupStates statesOf(const std::vector<GroupMember>& members)
{
    GroupStates states;
    for (const GroupMember& member : members) {
        if (member.journal) {
            states.add(member.journal.value());
        }
    }
    return states;
}

/// `journalPath` and the other journals in its backup folder. Their names sort them by time.
std::set<std::string> journalsBeside(const std::string& journalPath)
{
    const std::string backupRoot = parentPath(parentPath(journalPath));
    const auto entries = diskDirectory(backupRoot, false)->names("");
    std::set<std::string> paths{journalPath};
    for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
        const std::string dir = joinPath(backupRoot, entry.name);
        if (dir != parentPath(journalPath) && stampOf(journalPathIn(dir)).exists) {
            paths.insert(journalPathIn(dir));
        }
    }
    return paths;
}

/// The journals that have the group of `named`, which is the one at `journalPath`, and the unreadable ones that may.
std::vector<GroupMember> possibleMembers(const std::string& journalPath, const Journal& named)
{
    const std::set<std::string> paths = journalsBeside(journalPath);
    const auto belongs = [&named](const Result<Journal>& other) { return other && other.value().group == named.group; };
    std::vector<GroupMember> members;
    for (auto path = paths.begin(); path != paths.end(); ++path) {
        Result<Journal> other = loadJournal(*path);
        bool isMember = false;
        if (other) {
            // A change's directory may have been copied within the folder.
            const bool isCopy = *path != journalPath && other.value().rootPath == named.rootPath &&
                                other.value().partitionPath == named.partitionPath;
            isMember = belongs(other) && !isCopy;
        } else {
            // The journals of a group are written one after the other, so an unreadable one may belong to that of a
            // neighbour.
            isMember = (path != paths.begin() && belongs(loadJournal(*std::prev(path)))) ||
                       (std::next(path) != paths.end() && belongs(loadJournal(*std::next(path))));
        }
        if (isMember) {
            members.push_back({*path, std::move(other)});
        }
    }
    return members;
}

} // namespace

void GroupStates::add(const Journal& journal)
{
    using State = ChangeRecord::State;
    // groupSize is the number of journals of the change. It is 0 in a journal without a group, and in one written
    // before Seglens 0.3.0.
    if (journal.groupSize < 2) {
        return;
    }
    Group& group = groups_.try_emplace(journal.group, Group{journal.groupSize}).first->second;
    --group.missing;
    group.started = group.started || journal.state == State::Started;
    // The step is -1 while the backups and new contents are being written.
    group.preparing = group.preparing || (journal.state == State::Started && journal.step < 0);
    group.goingBack = group.goingBack || journal.state == State::Undoing || journal.state == State::Undone;
    group.inEffect = group.inEffect || (journal.state != State::Undone && !isGone(journal));
}

void GroupStates::apply(const std::string& group, ChangeRecord& record) const
{
    const auto found = groups_.find(group);
    if (found == groups_.end()) {
        return;
    }
    const Group& all = found->second;
    // An undo has reached some log dirs but not all, so the change can only be undone further.
    if (all.goingBack && all.inEffect) {
        record.state = ChangeRecord::State::Undoing;
        record.resumable = false;
    } else if (all.started) {
        record.state = ChangeRecord::State::Started;
        record.resumable = !all.preparing && all.missing <= 0;
    }
}

std::vector<GroupMember> membersOf(const std::string& journalPath)
{
    GroupMember own{journalPath, loadJournal(journalPath)};
    // A group with groupSize 0 is from before Seglens 0.3.0. Its size is unknown, so its members are searched too.
    if (!own.journal || own.journal.value().group.empty() || own.journal.value().groupSize == 1) {
        return {std::move(own)};
    }
    const Journal& named = own.journal.value();
    std::vector<GroupMember> members = possibleMembers(journalPath, named);

    // If the readable journals are the whole group, the unreadable ones belong to other changes.
    const auto isUnreadable = [](const GroupMember& member) { return !member.journal; };
    if (std::ssize(members) - std::ranges::count_if(members, isUnreadable) == named.groupSize) {
        std::erase_if(members, isUnreadable);
    }

    // A change that can still be resumed needs all its members. Otherwise those whose directory is gone are left out.
    if (std::ranges::none_of(members,
                             [](const GroupMember& each) { return isIn(each, ChangeRecord::State::Started); })) {
        std::erase_if(members, [&](const GroupMember& each) {
            return each.path != journalPath && each.journal && isGone(each.journal.value());
        });
    }
    return members;
}

std::optional<Text> objectionToResumeAll(const std::vector<GroupMember>& members)
{
    const auto first = std::ranges::find_if(members, [](const GroupMember& each) { return bool(each.journal); });
    if (first == members.end() || first->journal.value().groupSize < 2) {
        return std::nullopt;
    }

    ChangeRecord record = recordOf(first->path, first->journal.value());
    statesOf(members).apply(first->journal.value().group, record);
    if (record.state == ChangeRecord::State::Undoing) {
        return sentence(TR("The change is partly undone. Undo it again to continue."));
    }
    if (record.state == ChangeRecord::State::Started && !record.resumable) {
        return sentence(TR("The change cannot be completed, because it was not prepared in all %1 log "
                           "directories. Undo it, and run the original command again."),
                        {arg::count(first->journal.value().groupSize)});
    }
    return std::nullopt;
}

Result<ChangeOutlook> outlookByFiles(const std::vector<GroupMember>& members, const RunContext& context)
{
    using State = ChangeRecord::State;
    if (std::ranges::all_of(members, [](const GroupMember& each) { return isIn(each, State::Undone); })) {
        const Text undone = sentence(TR("The change has already been undone."));
        return ChangeOutlook{undone, undone};
    }

    // One member's objection holds for the whole change, so the files of later members are not read for it again.
    const bool started =
        std::ranges::any_of(members, [](const GroupMember& each) { return isIn(each, State::Started); });
    // `resume` and `undo` each hold the sentence that speaks against it, or nothing if it can be done.
    ChangeOutlook outlook{.resume = objectionToResumeAll(members)};
    for (const GroupMember& member : members) {
        if (!member.journal) {
            const Text unreadable =
                sentence(TR("The journal is unreadable: %1."), {arg::error(member.journal.error())});
            return ChangeOutlook{unreadable, unreadable};
        }
        const Journal& journal = member.journal.value();

        if (!outlook.undo && journal.state != State::Undone) {
            const Objection undo = objectionToUndo(journal, member.path, context);
            RETURN_IF_ERROR(undo);
            outlook.undo = undo.value();
        }

        // Resuming skips the members that were done before the interruption.
        const bool isSkipped = started && journal.state == State::Done;
        if (!outlook.resume && !isSkipped) {
            const Objection resume = objectionToResume(journal, member.path, context);
            RETURN_IF_ERROR(resume);
            outlook.resume = resume.value();
        }
    }
    return outlook;
}

Result<ChangeRecord> changeAt(const std::string& journalPath)
{
    const std::vector<GroupMember> members = membersOf(journalPath);
    const Result<Journal>& own = std::ranges::find(members, journalPath, &GroupMember::path)->journal;
    RETURN_IF_ERROR(own);
    ChangeRecord record = recordOf(journalPath, own.value());
    statesOf(members).apply(own.value().group, record);
    return record;
}

std::vector<ChangeRecord> companionsOf(const std::string& journalPath)
{
    std::vector<ChangeRecord> companions;
    for (const GroupMember& member : membersOf(journalPath)) {
        if (member.path != journalPath && !isIn(member, ChangeRecord::State::Undone)) {
            companions.push_back(member.journal
                                     ? recordOf(member.path, member.journal.value())
                                     : ChangeRecord{member.path, {}, {}, 0, ChangeRecord::State::Unreadable, {}});
        }
    }
    std::ranges::stable_sort(companions, std::ranges::greater{}, &ChangeRecord::startedMs);
    return companions;
}

} // namespace core
