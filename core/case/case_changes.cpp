// The changes that Seglens has made to the log dirs of a case.

#include <algorithm>

#include "core/case/case.h"
#include "core/change/plan.h"

namespace core {

namespace {

/// An overlay has the path of what it lies on. Empty for memory and archives.
std::string changedPathOf(const CaseLogDir& logDir)
{
    const std::string path = logDir.directory->displayPath("");
    return path.empty() ? path : realPath(path).value_or("");
}

std::vector<std::string> changedPathsOf(const std::vector<CaseLogDir>& logDirs)
{
    std::vector<std::string> paths;
    std::ranges::transform(logDirs, std::back_inserter(paths), changedPathOf);
    return paths;
}

void distribute(const std::vector<KnownChange>& changes, std::vector<CaseLogDir>& logDirs)
{
    for (CaseLogDir& logDir : logDirs) {
        const std::string path = changes.empty() ? std::string() : changedPathOf(logDir);
        // Without root files, the other folders beside a partition have nothing to do with it.
        const auto isInView = [&logDir](const std::string& dir) { return logDir.viewOf(dir) != nullptr; };
        logDir.changes.clear();
        std::ranges::copy_if(changes, std::back_inserter(logDir.changes), [&](const KnownChange& change) {
            return change.logDir == path &&
                   (logDir.directory->hasRootFiles() || std::ranges::any_of(change.dirs, isInView));
        });
    }
}

} // namespace

void Case::readChanges(const std::string& backupRoot, const RunContext& context)
{
    backupRoot_ = backupRoot;
    if (!backupRoot.empty()) {
        distribute(knownChanges(changedPathsOf(logDirs_), backupRoot, context.withoutProgress()), logDirs_);
    }
}

void Case::assumeChanges(const Case& before, std::span<const RepairPlan> plans)
{
    std::vector<KnownChange> changes;
    for (const CaseLogDir& logDir : before.logDirs_) {
        std::ranges::copy(logDir.changes, std::back_inserter(changes));
    }
    for (const RepairPlan& plan : plans) {
        if (!plan.isEmpty()) {
            changes.push_back(plannedChange(plan));
        }
    }
    backupRoot_ = before.backupRoot_;
    distribute(changes, logDirs_);
}

} // namespace core
