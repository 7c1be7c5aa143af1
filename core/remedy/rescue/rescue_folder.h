#pragma once
// The folder in which `seglens rescue` keeps its copies:
//
//     broker-process       the identity of the process whose files these are
//     broker-node          its cluster ID and node ID
//     complete             exists once the last copy, after the end of that process, is synced
//     orders-0/log-dir     the path of the partition's log dir
//     orders-0/...         the segments, partition.metadata and leader-epoch-checkpoint
//
// Directories and segments have the names under which they were found, which may not be Kafka's.
// A running rescue has the folder locked. The functions throw Error.

#include <string>
#include <string_view>

#include "core/io/syscalls.h"

namespace core {

class RescueFolder {
public:
    static constexpr const char* kProcess = "broker-process";
    static constexpr const char* kNode = "broker-node";
    static constexpr const char* kComplete = "complete";
    static constexpr const char* kHome = "log-dir";

    /// The folder need not exist. Refused if another user than ours, root or the owner of `logDir` has made it.
    RescueFolder(std::string path, const std::string& logDir);

    const std::string& path() const { return path_; }
    std::string pathOf(const std::string& name) const;

    /// Until this object ends. False if a rescue has the lock.
    bool tryLock();

    /// Empty if the file is absent.
    std::string read(const std::string& name) const;
    void write(const std::string& name, std::string_view text) const;
    /// "" is the folder itself. It may exist.
    void makeDirectory(const std::string& name) const;

private:
    std::string path_;
    OpenFile lock_;
};

/// Returns what RescueFolder::kNode holds. Empty if meta.properties does not tell.
std::string nodeOfLogDir(const std::string& logDir);

} // namespace core
