#include "core/io/other_process.h"

#include <fstream>
#include <iterator>
#include <sstream>
#include <unistd.h>
#include <vector>

#include "core/io/path_status.h"
#include "core/io/process.h"

namespace core {

namespace {

std::string textInProc(const std::string& name)
{
    std::ostringstream text;
    text << std::ifstream("/proc/" + name).rdbuf();
    return text.str();
}

/// Returns the words of /proc/ID/stat after the program's name, which can itself contain blanks and brackets.
std::vector<std::string> columnsOfProcess(int id)
{
    const std::string line = textInProc(std::to_string(id) + "/stat");
    std::istringstream afterName(line.substr(line.rfind(')') + 1));
    return {std::istream_iterator<std::string>(afterName), {}};
}

/// `label` begins a line of /proc/ID/status, such as "Uid:".
std::uint32_t numberInStatus(const std::string& status, const std::string& label)
{
    std::uint32_t number = 0;
    if (const std::size_t at = status.find('\n' + label); at != std::string::npos) {
        std::istringstream(status.substr(at + 1 + label.size())) >> number;
    }
    return number;
}

} // namespace

std::string OtherProcess::pathTo(const std::string& absolutePath) const
{
    return "/proc/" + std::to_string(id) + "/root" + absolutePath;
}

bool OtherProcess::showsOpenFiles() const
{
    return statusOf(pathTo("/")).has_value();
}

std::optional<OtherProcess> processWithId(int id)
{
    constexpr std::size_t kState = 0;
    constexpr std::size_t kParent = 1;
    constexpr std::size_t kSession = 3;
    constexpr std::size_t kThreads = 17;
    constexpr std::size_t kStartTime = 19;

    // A process stays listed until its parent has waited for it. Its other threads can outlast the first.
    const std::vector<std::string> columns = columnsOfProcess(id);
    if (columns.size() <= kStartTime || (columns[kState] == "Z" && columns[kThreads] == "1")) {
        return std::nullopt;
    }

    const std::string name = std::to_string(id);
    const std::string status = textInProc(name + "/status");
    const std::string groups = textInProc(name + "/cgroup");
    const bool isService = groups.find(".service\n") != std::string::npos;
    // Below a container's start scripts, a process is still in the session of the first. A later shell has its own.
    const bool isBelowStartScripts = columns[kSession] == "1" && ::getsid(0) != 1;
    const bool isMainProcess = id == 1 || columns[kParent] == "1" || isBelowStartScripts;
    return OtherProcess{.id = id,
                        .identity = name + ' ' + columns[kStartTime] + ' ' + textInProc("sys/kernel/random/boot_id"),
                        .uid = numberInStatus(status, "Uid:"),
                        .gid = numberInStatus(status, "Gid:"),
                        .endsThisProcess = isMainProcess && (isService || sys::isInContainer()) &&
                                           groups == textInProc("self/cgroup")};
}

bool isProcessRunning(const std::string& identity)
{
    int id = 0;
    std::istringstream(identity) >> id;
    const std::optional<OtherProcess> process = processWithId(id);
    return process && process->identity == identity;
}

} // namespace core
