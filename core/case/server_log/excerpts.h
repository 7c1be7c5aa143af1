#pragma once
// Users send the error that worries them, and often the server log that has it too. Such a pasted line is that line of
// the server log, with its node and time, and must not become a second error of an unknown broker.

#include <map>
#include <set>

#include "core/case/server_log/story_draft.h"

namespace core {

/// Finds the excerpts among the log files of a case. The files must outlive it.
class Excerpts {
public:
    explicit Excerpts(const std::vector<LogDigest>& files);

    /// Returns what goes into a story for this file: the file itself, or a copy with only the lines that no longer log
    /// has. Null if nothing is left of it.
    const LogDigest* remainderOf(const LogDigest& file) const;

    /// Whether a broker's log of that very time lacks the lines that remain of the file, so that they are probably not
    /// that broker's.
    bool isOfOtherProcess(const LogDigest& file) const { return ofOtherProcesses_.contains(&file); }

    /// Sets `pasted` of the matches whose lines are also in an excerpt.
    void markPastedLines(StoryDraft& draft) const;

    /// A match, and the log that has it.
    struct Original {
        const LogDigest* log = nullptr;
        const LogMatch* match = nullptr;
    };

private:
    void compareWithLongerLogs(const LogDigest& file, const std::vector<const LogDigest*>& longerLogs);

    std::map<const LogDigest*, std::optional<LogDigest>> remainders_; // by file; none for a file that stays as it is
    std::set<const LogDigest*> ofOtherProcesses_;
    std::vector<Original> pasted_;
};

} // namespace core
