#pragma once
// The locks that a command holds from its first look at the files to its last step: against other Seglens processes,
// and against a broker in each log dir that it touches.

#include <map>
#include <string>
#include <vector>

#include "core/io/lock.h"
#include "core/io/log_dir_lock.h"

namespace core {

class ChangeLocks {
public:
    /// The paths are those of a plan or a journal; several can have the same root. Refused if a broker has the log dir,
    /// or another Seglens process is at work under `rootPath`.
    Status add(const std::string& backupRoot, const std::string& rootPath, const std::string& partitionPath,
               const std::string& logDirPath);

    /// Takes the broker's lock unless it is held already, which is cheap to find out. It also succeeds if there is no
    /// .lock and none can be created, so it must be asked again before each step.
    Status keepBrokersOut(const std::string& logDir);

private:
    struct RootLocks {
        HeldLock besideBackups;
        OpenFile directory; // for processes with another backup folder
    };
    std::map<std::string, RootLocks> roots_;
    std::vector<LogDirLock> logDirs_;
};

} // namespace core
