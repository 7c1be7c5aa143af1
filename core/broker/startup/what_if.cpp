#include "core/broker/startup/what_if.h"

#include "core/broker/startup/start_model.h"
#include "core/storage/segment/partition.h"

namespace core {

Result<std::shared_ptr<const Directory>> withoutIndexFiles(const std::shared_ptr<const Directory>& logDir,
                                                           const std::optional<std::string>& onlyDir)
{
    try {
        const auto overlay = std::make_shared<Overlay>(logDir);
        const std::vector<std::string> dirs =
            onlyDir ? std::vector{*onlyDir} : orThrow(listLogDir(*logDir)).partitionDirs;
        for (const std::string& dir : dirs) {
            for (const DirEntry& file : orThrow(logDir->list(dir))) {
                if (file.kind == EntryKind::File &&
                    (file.name.ends_with(".index") || file.name.ends_with(".timeindex"))) {
                    orThrow(overlay->unlink(joinPath(dir, file.name)));
                }
            }
        }
        return std::shared_ptr<const Directory>(overlay);
    } catch (const Error& error) {
        return error;
    }
}

} // namespace core
