#include "core/diagnosis/answer_types/move_out.h"

#include "core/io/path.h"

namespace core {

Command moveOutCommand(const std::string& path, const std::vector<std::string>& entries)
{
    std::vector<std::string> paths = entries;
    for (std::string& each : paths) {
        each = joinPath(path, each);
    }

    // Each run gets a folder of its own, so nothing is overwritten. Often only root may write beside a log dir.
    return Command(R"sh(sudo mv -v %1 "$(mktemp -d %2)")sh",
                   {word::paths(paths), word::path(path + "-old.seglens.XXXXXX")});
}

} // namespace core
