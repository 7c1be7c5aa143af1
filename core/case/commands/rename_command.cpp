#include "core/case/commands/rename_command.h"

#include "core/io/path.h"

namespace core {

Command renameBackCommand(const std::string& mv, const std::string& folder, const std::string& ending,
                          const std::vector<std::string>& names)
{
    // Nobody reads more than these. And on a host the whole chain is one argument, which Linux limits to 128 KiB.
    constexpr std::size_t kMostNamed = 20;
    if (names.size() > kMostNamed) {
        // With the slash, find follows a folder that is a symlink.
        return Command("find %1/ -mindepth 1 -maxdepth 1 -name %2 -exec sh -c '" + mv + R"( "$1" "${1%.*}"' sh {} \;)",
                       {word::path(folder), word::value('*' + ending)});
    }

    Command chain;
    for (const std::string& name : names) {
        const std::string path = joinPath(folder, name);
        chain.andThen(Command(mv + " %1 %2", {word::path(path), word::path(path.substr(0, path.rfind('.')))}));
    }
    return chain;
}

} // namespace core
