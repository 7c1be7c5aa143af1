#pragma once
// What /proc tells about another process, such as a broker.

#include <cstdint>
#include <optional>
#include <string>

namespace core {

struct OtherProcess {
    int id = 0;
    std::string identity = {}; // no other process ever has it, unlike the ID
    std::uint32_t uid = 0;
    std::uint32_t gid = 0;
    /// It is the main process of the container or service that this process is in, which then ends both.
    bool endsThisProcess = false;

    /// Leads to what that process knows as `absolutePath`, even if it has its own mounts, as in a container.
    std::string pathTo(const std::string& absolutePath) const;
    /// That needs both its user and its group, or root.
    bool showsOpenFiles() const;
};

/// Nothing if it has ended, or is hidden from this user.
std::optional<OtherProcess> processWithId(int id);

bool isProcessRunning(const std::string& identity);

} // namespace core
