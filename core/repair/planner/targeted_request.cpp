#include "core/repair/planner/targeted_request.h"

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

    // `partitionPath` is the directory that the plan is about, which can also be the log dir. The steps locate their
    // files from the log dir, so they do not depend on it. But it is the plan's heading, and the files in it are shown
    // without their directory.
    if (target.namesFromRoot) {
        // The caller shows more than this partition: the window a whole log dir, or planCaseRepair() several. So a file
        // must be shown as "orders-0/FILE", even if no other partition changes.
        plan.partitionPath = rootPath;
    } else if (isForOnePartition() && isFromOverlay) {
        // Such a plan has taken the path from the files that change. If the repair of orders-0 only changes a
        // checkpoint in the root, the plan is still about orders-0. Rebuild and Place have set the right path
        // themselves.
        plan.partitionPath = path();
    }

    // Rebuild and Place return the log dir as it is now, as RequestedPlan::after says. A caller that needs their result
    // gets it from directoryAfter().
    return {.plan = std::move(plan), .after = isFromOverlay ? after : target.logDir};
}

} // namespace core
