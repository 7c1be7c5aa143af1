// A plan is made in one of two ways, which resultOf() must tell apart. Most verbs make their changes on an overlay, an
// in-memory layer over the log dir, and the plan is its difference from the disk. The verbs Rebuild (`seglens rebuild`)
// and Place, which puts a repaired copy where the original is, write the steps of their plans directly.

#include "core/remedy/repair/planner/targeted_request.h"

#include "core/io/path.h"

namespace core {

std::string TargetedRequest::path() const
{
    return isForOnePartition() ? joinPath(rootPath, target.dirs.front()) : rootPath;
}

std::string TargetedRequest::commandLine() const
{
    if (isForWholeLogDir()) {
        return commandLineOf(request, rootPath);
    }

    // A command takes one path, so a selection of partitions needs a command for each.
    std::string line;
    for (const std::string& dir : target.dirs) {
        if (!line.empty()) {
            line += " && ";
        }
        line += commandLineOf(request, joinPath(rootPath, dir));
    }
    return line;
}

Settings TargetedRequest::settingsOf(const PartitionDir& partition) const
{
    return subject.brokerOf(logDir).settingsOf(partition);
}

RequestedPlan TargetedRequest::resultOf(RepairPlan plan, const std::shared_ptr<const Directory>& after) const
{
    const bool isFromOverlay = after != nullptr;

    // `plan.partitionPath` is the directory that the plan is about: a partition dir or, despite its name, the log dir.
    // It is the plan's heading, and the plan shows its files relative to it. The steps locate their files from the log
    // dir, so changing it here does not change what they do.
    if (target.namesFromRoot) {
        // The caller deals with more than one partition: the GUI with a whole log dir, or planCaseRepair() with a case.
        // So a file must be shown as "orders-0/FILE", even if no other partition changes.
        plan.partitionPath = rootPath;
    } else if (isForOnePartition() && isFromOverlay) {
        // A plan from an overlay has derived its path from the files that change. If the repair of orders-0 only
        // changes a checkpoint in the root, that is the log dir, although the user has asked about orders-0. Rebuild
        // and Place set the right path themselves.
        plan.partitionPath = path();
    }

    // Rebuild and Place have no overlay to return, so their `after` is the unchanged log dir. A caller that needs the
    // files as such a plan leaves them passes it to directoryAfter() (plan_after.h).
    return {.plan = std::move(plan), .after = isFromOverlay ? after : target.logDir};
}

} // namespace core
