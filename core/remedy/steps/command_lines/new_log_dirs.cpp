#include "core/remedy/steps/command_lines/new_log_dirs.h"

#include <algorithm>

#include "core/case/log_dir_use.h"
#include "core/case/origin_commands.h"
#include "core/io/path.h"

namespace core {

ChangeOfLogDirs changeOfLogDirsIn(const Case& subject, const Strandings& strandings)
{
    ChangeOfLogDirs change;
    for (const auto& [i, stranding] : strandings) {
        if (!subject.logDirs()[i].isInView() || stranding.severity == Severity::Info) {
            continue;
        }
        if (stranding.remedy != Stranding::Remedy::Export && stranding.remedy != Stranding::Remedy::CompareBoth) {
            change.added.insert(i);
        }
        if (stranding.remedy == Stranding::Remedy::GoBack) {
            change.dropped.insert(stranding.current.begin(), stranding.current.end());
        }
    }
    return change;
}

void assumeNewLogDirs(std::vector<Origin>& origins, const Case& subject, const Strandings& strandings)
{
    const auto [added, dropped] = changeOfLogDirsIn(subject, strandings);
    for (const std::size_t i : dropped) {
        Origin& origin = origins[subject.logDirs()[i].broker];
        std::erase(origin.logDirs, logDirOnHost(origin, i));
    }

    for (const std::size_t i : added) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        const std::string path = logDirOnHost(origins[logDir.broker], i);
        const std::size_t inUse = currentLogDirFor(subject, i);
        std::vector<std::string>& paths = origins[subject.logDirs()[inUse].broker].logDirs;
        if (logDir.use.isNested) {
            std::erase(paths, parentPath(path));
        }
        if (std::ranges::count(paths, path) == 0) {
            paths.push_back(path);
        }
    }
}

} // namespace core
