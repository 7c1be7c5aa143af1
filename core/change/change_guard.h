#pragma once
// Stops a change as soon as anybody else uses its files. The broker's lock alone does not rule that out:
//   - On a full disk .lock cannot be created, and an operator whose broker fails on it may delete it.
//   - A KRaft node opens and writes its metadata log before it locks the log dir.
//   - Other programs take no lock at all.

#include <functional>
#include <map>

#include "core/change/change_locks.h"
#include "core/change/journal.h"

namespace core {

class ChangeGuard {
public:
    /// Notes the stamps of the journal's files, so make it before they are verified. `locks` must outlive it.
    ChangeGuard(const Journal& journal, ChangeLocks& locks);

    /// Before any step is taken or taken back. Refused if a broker has the log dir or uses the files.
    Status mayBegin(const Journal& journal, const std::string& journalPath);

    // These two fail with Io, because the change then stays incomplete. Taking it back would write to files in use.

    /// The same question once steps may have been taken.
    Status mayGoOn(const RunContext& context);
    /// Runs `work`, which takes `step` or takes it back, unless somebody else has touched its files.
    Status run(const JournalStep& step, const std::function<Status()>& work, const RunContext& context);

    /// Takes the files of `step` as they are now for the work of the change itself.
    void noteResultOf(const JournalStep& step);

private:
    std::vector<std::string> pathsOf(const JournalStep& step) const;
    bool touchesMetadataLog(const JournalStep& step) const;
    std::vector<std::string> knownFilesIn(const std::string& dir) const;
    std::vector<std::string> metadataFiles() const;

    void noteStamps(const std::vector<std::string>& paths);
    Status requireUnchanged(const std::vector<std::string>& paths) const;
    Status requireNoBroker();
    void outlastStartingNode(const RunContext& context) const;

    ChangeLocks* locks_;
    std::string root_;
    std::string logDir_;
    std::string metadataLog_;                 // its directory; empty if no step touches it
    std::map<std::string, FileStamp> stamps_; // as the change has found or left the files
};

} // namespace core
