// Writes the shell completions and the man page below a directory: seglens_docs DIRECTORY

#include <cstdio>
#include <string>

#include "app/cli/cli_docs.h"
#include "core/io/file_writer.h"

namespace {

bool writeText(const std::string& path, const std::string& text)
{
    const core::Status written = core::writeTextFile(path, text);
    if (!written) {
        std::fprintf(stderr, "%s\n", written.error().detail.c_str());
    }
    return static_cast<bool>(written);
}

} // namespace

int main(int argc, char** argv)
{
    if (argc != 2) {
        std::fputs("usage: seglens_docs DIRECTORY\n", stderr);
        return 2;
    }
    const std::string dir = argv[1];
    const bool written = writeText(dir + "/completions/seglens.bash", app::bashCompletion()) &&
                         writeText(dir + "/completions/seglens.zsh", app::zshCompletion()) &&
                         writeText(dir + "/completions/seglens.fish", app::fishCompletion()) &&
                         writeText(dir + "/man/seglens.1", app::manPage());
    return written ? 0 : 1;
}
