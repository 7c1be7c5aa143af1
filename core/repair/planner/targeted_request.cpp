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
    // A plan names its files relative to `partitionPath`. One that was made from an overlay takes that path from the
    // files that change, but it is about the requested partition even if only a checkpoint in the root changes.
    if (target.namesFromRoot) {
        plan.partitionPath = rootPath;
    } else if (isForOnePartition() && after != nullptr) {
        plan.partitionPath = path();
    }
    return {.plan = std::move(plan), .after = after != nullptr ? after : target.logDir};
}

} // namespace core
