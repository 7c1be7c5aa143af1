#pragma once
// A writable copy of a fixture directory.

#include <QTemporaryDir>

#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

namespace test {

inline std::string littleLog(const std::string& step)
{
    return fixture("little-log/steps") + "/" + step;
}

inline bool mentions(const std::string& text, std::string_view part)
{
    return text.find(part) != std::string::npos;
}

struct ScratchCopy {
    explicit ScratchCopy(const std::string& original) { copyTree(original, path); }

    /// Writes a file relative to the copy and returns its path.
    std::string write(const std::string& name, std::string_view text) const
    {
        writeFile(path + "/" + name, ofText(text));
        return path + "/" + name;
    }

    CliRun change(const std::string& command, std::vector<std::string> args = {}) const
    {
        args.insert(args.begin(), {command, path, "--yes", "--backup", temporary.path().toStdString() + "/backup"});
        return runCli(args);
    }

    QTemporaryDir temporary;
    std::string path = temporary.path().toStdString() + "/logs";
};

} // namespace test
