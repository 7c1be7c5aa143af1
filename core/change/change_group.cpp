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

/// Such as a fetched copy that was repaired with the others, and deleted since. It must not keep them from being
/// undone.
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

} // namespace

void GroupStates::add(const Journal& journal)
{
    using State = ChangeRecord::State;
    if (journal.groupSize < 2) {
        return;
    }
    Group& group = groups_.try_emplace(journal.group, Group{journal.groupSize}).first->second;
    --group.missing;
    group.started = group.started || journal.state == State::Started;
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
    if (!own.journal || own.journal.value().group.empty() || own.journal.value().groupSize == 1) {
        return {std::move(own)};
    }
    const std::string backupRoot = parentPath(parentPath(journalPath));
    const auto entries = diskDirectory(backupRoot, false)->names("");
    std::set<std::string> paths{journalPath}; // in the order of their times
    for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
        const std::string dir = joinPath(backupRoot, entry.name);
        if (dir != parentPath(journalPath) && stampOf(journalPathIn(dir)).exists) {
            paths.insert(journalPathIn(dir));
        }
    }
    const Journal& named = own.journal.value();
    const auto belongs = [&named](const Result<Journal>& other) { return other && other.value().group == named.group; };
    std::vector<GroupMember> members;
    for (auto path = paths.begin(); path != paths.end(); ++path) {
        Result<Journal> other = loadJournal(*path);
        // A change's directory may have been copied within the folder.
        const bool isCopy = *path != journalPath && other && other.value().rootPath == named.rootPath &&
                            other.value().partitionPath == named.partitionPath;
        if (other ? belongs(other) && !isCopy
                  : (path != paths.begin() && belongs(loadJournal(*std::prev(path)))) ||
                        (std::next(path) != paths.end() && belongs(loadJournal(*std::next(path))))) {
            members.push_back({*path, std::move(other)});
        }
    }
    const auto isUnreadable = [](const GroupMember& member) { return !member.journal; };
    if (std::ssize(members) - std::ranges::count_if(members, isUnreadable) == named.groupSize) {
        std::erase_if(members, isUnreadable);
    }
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
        return sentence(CORE_TEXT("core", "The change is partly undone. Undo it again to continue."));
    }
    if (record.state == ChangeRecord::State::Started && !record.resumable) {
        return sentence(CORE_TEXT("core", "The change is not prepared for all of its %1 log dirs, so it cannot be "
                                          "completed. Undo it, and run its command again."),
                        {arg::count(first->journal.value().groupSize)});
    }
    return std::nullopt;
}

Result<ChangeOutlook> outlookByFiles(const std::vector<GroupMember>& members, const RunContext& context)
{
    using State = ChangeRecord::State;
    if (std::ranges::all_of(members, [](const GroupMember& each) { return isIn(each, State::Undone); })) {
        const Text undone = sentence(CORE_TEXT("core", "The change has already been undone."));
        return ChangeOutlook{undone, undone};
    }
    const bool started =
        std::ranges::any_of(members, [](const GroupMember& each) { return isIn(each, State::Started); });
    ChangeOutlook outlook{.resume = objectionToResumeAll(members)};
    for (const GroupMember& member : members) {
        if (!member.journal) {
            const Text unreadable =
                sentence(CORE_TEXT("core", "The journal is unreadable: %1."), {arg::error(member.journal.error())});
            return ChangeOutlook{unreadable, unreadable};
        }
        const Journal& journal = member.journal.value();
        const Objection undo = outlook.undo || journal.state == State::Undone
                                   ? Objection(outlook.undo)
                                   : objectionToUndo(journal, member.path, context);
        const Objection resume = !undo || outlook.resume || (started && journal.state == State::Done)
                                     ? Objection(outlook.resume)
                                     : objectionToResume(journal, member.path, context);
        if (!undo || !resume) {
            return undo ? resume.error() : undo.error();
        }
        outlook = {undo.value(), resume.value()};
    }
    return outlook;
}

Result<ChangeRecord> changeAt(const std::string& journalPath)
{
    const std::vector<GroupMember> members = membersOf(journalPath);
    const Result<Journal>& own = std::ranges::find(members, journalPath, &GroupMember::path)->journal;
    if (!own) {
        return own.error();
    }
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
