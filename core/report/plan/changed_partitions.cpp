#include "core/report/plan/changed_partitions.h"

#include "core/report/plan/plan_summary.h"

namespace core {

Case viewingChangedPartitions(const Case& subject, std::span<const RepairPlan> plans, std::set<std::string> others)
{
    std::set<std::string> wantedDirs = std::move(others);
    std::map<std::size_t, std::set<std::string>> changedByLogDir;
    for (const RepairPlan& plan : plans) {
        const std::set<std::string> dirs = dirsWithChangedRecords(plan);
        wantedDirs.insert(dirs.begin(), dirs.end());
        const std::size_t logDir = subject.indexOf(diskDirectory(plan.rootPath, /*hasRootFiles=*/false).get());
        changedByLogDir[logDir].insert(dirs.begin(), dirs.end());
    }

    std::map<std::size_t, std::optional<std::vector<std::string>>> dirsByLogDir;
    for (std::size_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        std::vector<std::string> dirsInView;
        for (const std::string& dir : wantedDirs) {
            // Not every log dir has a replica of each partition, and the check of a directory that does not exist
            // fails. A directory that the plan of this log dir creates exists by then.
            const auto entry = subject.logDirs()[logDir].directory->find(dir);
            const bool hasReplica = (entry && entry.value()) || changedByLogDir[logDir].contains(dir);
            if (hasReplica && subject.logDirs()[logDir].viewOf(dir) != nullptr) {
                dirsInView.push_back(dir);
            }
        }
        if (!dirsInView.empty()) {
            dirsByLogDir[logDir] = std::move(dirsInView);
        }
    }
    return subject.viewing(dirsByLogDir);
}

} // namespace core
