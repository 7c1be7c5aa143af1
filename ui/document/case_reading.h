#pragma once
// The assessment of a whole case, as a job makes it replica by replica.

#include <memory>
#include <mutex>
#include <vector>

#include "core/diagnosis/check_case/replica_part.h"
#include "ui/document/scope.h"
#include "ui/document/shown_assessment.h"
#include "ui/widgets/tints.h"

namespace ui {

struct ReplicaStatus {
    std::optional<Look> look = {}; // nothing until it is checked; Info: not all of it could be read
    core::Text note = {};          // its worst problem, or why it could not be read
    std::optional<core::Offset> end = {};
    std::uint64_t identity = 0;                           // of its files when they were read
    std::shared_ptr<const core::ReplicaShare> share = {}; // null unless all its records were read
    bool isRead = false;                                  // its check has ended

    bool hasProblem() const { return look.value_or(Look::Info) < Look::Ok; }
};
using ReplicaNews = std::vector<std::pair<std::size_t, ReplicaStatus>>; // by their index in the CaseMap

/// What a check has found since the document last looked. An event for each would keep the UI thread from its input.
struct CheckInbox {
    std::mutex mutex;
    std::vector<core::Finding> findings; // of a case, only one that is worse than all before
    ReplicaNews replicas;
    std::optional<core::UnreadPlace> unread; // of a single replica
};

struct CaseReading {
    std::shared_ptr<const core::Directory> directory;
    std::shared_ptr<const core::RootState> root;
    std::shared_ptr<const CaseMap> map;
    std::shared_ptr<const core::Case> subject;
    core::AssessOptions options;
    std::shared_ptr<CheckInbox> inbox;
};
/// Glances at every replica, then assesses them all.
core::Assessment readCase(const CaseReading& work, const core::RunContext& context);

/// A broker in view was running when the case was opened.
bool isRunning(const core::Case& subject);
/// The same case. A running broker has added to the cluster metadata meanwhile, so then that is read again. Blocks.
core::Case caughtUp(const core::Case& subject, const core::RunContext& context);

} // namespace ui
