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
    /// `record` is that of one journal with this group.
    void apply(const std::string& group, ChangeRecord& record) const;

private:
    struct Group {
        std::int64_t missing = 0; // journals
        bool started = false;
        bool preparing = false;
        bool goingBack = false;
        bool inEffect = false;
    };
    std::map<std::string, Group> groups_;
};

struct GroupMember {
    std::string path;
    Result<Journal> journal;
};
/// The journals of one change, oldest first. An unreadable one among them may belong to it, and is included.
std::vector<GroupMember> membersOf(const std::string& journalPath);

/// What speaks against resuming apart from the files: the journals do not have all that is still to be done.
std::optional<Text> objectionToResumeAll(const std::vector<GroupMember>& members);

/// As outlookOf(), whoever holds the locks.
Result<ChangeOutlook> outlookByFiles(const std::vector<GroupMember>& members, const RunContext& context);

} // namespace core
