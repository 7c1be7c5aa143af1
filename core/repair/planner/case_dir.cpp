#include "core/repair/planner/case_dir.h"

#include <algorithm>

namespace core {

namespace {

/// Makes `path` relative to `logDirPath`. The path of the log dir itself becomes empty.
void stripLogDirPath(std::string& path, const std::string& logDirPath)
{
    if (!logDirPath.empty() && (path + '/').starts_with(logDirPath + '/')) {
        path.erase(0, logDirPath.size() + 1);
    }
}

} // namespace

void useNamesOfLogDirs(std::vector<Finding>& findings, const Case& assessed)
{
    for (Finding& finding : findings) {
        const std::string& logDirPath = assessed.logDirs()[finding.logDir].path;
        // A root file has no partition dir, so its own name begins with the path of the log dir.
        const bool isOfRootFile = finding.dir.empty();
        stripLogDirPath(isOfRootFile ? finding.file : finding.dir, logDirPath);
        stripLogDirPath(finding.lineOf, logDirPath); // the partition dir, if the finding is about a checkpoint line
    }
}

std::size_t replicaIndexIn(const SurveyedPartition& surveyed, std::size_t logDir)
{
    const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
    return static_cast<std::size_t>(std::ranges::find(replicas, logDir, &ReplicaState::logDir) - replicas.begin());
}

const ReplicaNeeds* needsAmongPeers(const Finding& finding, std::span<const SurveyedPartition> surveys)
{
    // The finding may be named in either form, "broker-1/orders-0" or "orders-0".
    const std::string dir = lastName(finding.partition());
    for (const SurveyedPartition& surveyed : surveys) {
        const bool hasOtherReplicas = surveyed.files.size() > 1;
        if (!hasOtherReplicas || surveyed.partition.name != dir) {
            continue;
        }

        // Another cluster of the case can have a partition of the same name, with a survey of its own.
        // The index is then out of range. So it is if nothing could be compared, which leaves `needs` empty.
        const std::size_t replica = replicaIndexIn(surveyed, finding.logDir);
        if (replica < surveyed.comparison.needs.size()) {
            return &surveyed.comparison.needs[replica];
        }
    }
    return nullptr;
}

} // namespace core
