#pragma once
// A change to several log dirs has a journal for each. All of them are written, with their backups and new contents,
// before the first step of any. They are resumed and undone together, and have one state.

#include <map>

#include "core/change/journal.h"

namespace core {

/// Collects the journals of a backup folder, and then tells the state of the whole change that one belongs to.
class GroupStates {
public:
    void add(const Journal& journal);
    /// Gives `record`, which is that of one journal of this group, the state of the whole change.
    void apply(const std::string& group, ChangeRecord& record) const;

private:
    struct Group {
        std::int64_t missing = 0; // journals that have not been added
        // Each of these holds if it is true of any journal:
        bool started = false;   // it is not done yet
        bool preparing = false; // its backups and new contents are not complete
        bool goingBack = false; // its undo has begun, or is done
        bool inEffect = false;  // it is not undone, and its log dir still exists
    };
    std::map<std::string, Group> groups_;
};

struct GroupMember {
    std::string path;
    Result<Journal> journal;
};
/// The journals of one change, oldest first. An unreadable one among them may belong to it, and is included.
std::vector<GroupMember> membersOf(const std::string& journalPath);

/// Why the change cannot be resumed, judged by the journals alone: it is partly undone, or was not fully prepared.
std::optional<Text> objectionToResumeAll(const std::vector<GroupMember>& members);

/// Like outlookOf(), but without asking whether another process holds the locks.
Result<ChangeOutlook> outlookByFiles(const std::vector<GroupMember>& members, const RunContext& context);

} // namespace core
