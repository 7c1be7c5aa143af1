#include "core/health/pack_away.h"

#include <fmt/format.h>

#include "core/health/adoption/old_replicas.h"
#include "core/io/path.h"

namespace core {

Command packAwayCommand(const Directory* logDir, const std::string& path, const std::vector<std::string>& entries)
{
    // The name is not that of an archive, which a check would open. An earlier backup must not be overwritten.
    std::string backup = "old-metadata.backup";
    for (int number = 2; logDir != nullptr && logDirContains(*logDir, backup); ++number) {
        backup = fmt::format("old-metadata-{}.backup", number);
    }

    // If the command is run again, tar would replace the backup, although the entries are gone or are new ones.
    Command pack("test ! -e %1 && tar -czf %1 -C %2 %3",
                 {word::path(joinPath(path, backup)), word::path(path), word::values(entries)});
    Command remove("rm -r");
    for (const std::string& entry : entries) {
        remove.add("%1", {word::path(joinPath(path, entry))});
    }
    return pack.andThen(remove);
}

} // namespace core
