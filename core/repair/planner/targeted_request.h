#pragma once
// A repair request together with the directories that it is for. planRepair() makes one after it has checked the
// target, and hands it to the planner of the request's verb. Nothing outside this folder needs it.

#include "core/repair/planner/plan_repair.h"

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

    /// Otherwise the target is a selection of partitions, or the whole log dir.
    bool isForOnePartition() const { return target.dirs.size() == 1; }
    bool isForWholeLogDir() const { return target.dirs.empty(); }

    /// Returns the path of the partition dir if the target is a single one, and otherwise that of the log dir.
    std::string path() const;

    /// Returns the command line that makes the same plan.
    std::string commandLine() const;

    /// Returns the settings of the partition's topic on the target's broker.
    Settings settingsOf(const PartitionDir& partition) const;

    /// Makes the result of planRepair(). `after` is the log dir after the plan, or null if the verb has not built that.
    RequestedPlan resultOf(RepairPlan plan, const std::shared_ptr<const Directory>& after) const;
};

} // namespace core
