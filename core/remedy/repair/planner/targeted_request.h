#pragma once
// A repair request together with the directories that it is for. planRepair() makes one after it has checked the
// target, and hands it to the planner of the request's verb, which is its command, such as `repair`, `truncate` or
// `rebuild`. Nothing outside this folder needs it.

#include "core/remedy/repair/planner/plan_repair.h"

namespace core {

/// The arguments of planRepair(), and what every verb derives from them.
struct TargetedRequest {
    const Case& subject;
    RepairTarget target;
    std::size_t logDir;   // the index of `target.logDir` in `subject`
    std::string rootPath; // of `target.logDir` on disk
    const RepairRequest& request;
    const RunContext& context;
    const RepairEvents& events;

    /// A target is one partition dir, a selection of several, or the whole log dir. For a selection, both are false.
    bool isForOnePartition() const { return target.dirs.size() == 1; }
    bool isForWholeLogDir() const { return target.dirs.empty(); }

    /// Returns the path of the partition dir if the target is a single one, and otherwise that of the log dir.
    std::string path() const;

    /// Returns the command line that makes the same plan.
    std::string commandLine() const;

    /// Returns the settings of the partition's topic on the target's broker.
    Settings settingsOf(const PartitionDir& partition) const;

    /// Makes the result of planRepair(). `after` is the overlay on which the plan was made, and so the log dir after
    /// the plan. It is null for the verbs Rebuild and Place, which make their plans without an overlay.
    RequestedPlan resultOf(RepairPlan plan, const std::shared_ptr<const Directory>& after) const;
};

} // namespace core
