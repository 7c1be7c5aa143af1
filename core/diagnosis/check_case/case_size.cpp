#include "core/diagnosis/check_case/case_size.h"

#include "core/broker/startup/start_loss.h"
#include "core/case/named_partitions.h"

namespace core {

namespace {

std::vector<std::string> partitionDirsInView(const CaseLogDir& logDir)
{
    if (std::optional<std::vector<std::string>> chosen = logDir.onlyDirs()) {
        return std::move(*chosen);
    }

    std::vector<std::string> dirs;
    for (const DirEntry& entry : entriesOrNone(*logDir.directory, "")) {
        if (parsePartitionDirName(entry.name)) {
            dirs.push_back(entry.name);
        }
    }
    return dirs;
}

} // namespace

CaseSize sizeOfCase(const Case& subject, const RunContext& context, const std::set<std::string>& named)
{
    CaseSize size;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        for (std::string& dir : partitionDirsInView(logDir)) {
            if (!isReadForPartitions(dir, named)) {
                continue;
            }
            const std::uint64_t bytes = context.stopRequested() ? 0 : logBytesFrom(*logDir.directory, dir, Offset{0});
            size.partitions.push_back({.logDir = i, .dir = std::move(dir), .logBytes = bytes});
            size.logBytes += bytes;
        }
    }
    return size;
}

} // namespace core
