#pragma once
// The logs of one broker, merged but not yet judged. tellStory() and the functions that it calls work on this draft.

#include "core/case/server_log/broker_run.h"
#include "core/case/server_log/log_story.h"

namespace core {

struct StoryDraft {
    std::vector<const LogDigest*> logs = {}; // by the time of their last lines
    std::vector<BrokerRun> runs = {};        // never empty
    LogMoment end = {};                      // of the newest log
    std::int64_t unlistedErrors = 0;         // unknown ERROR lines that are not among the matches
    LogStory story = {};

    /// Adds a message that no line states, and points it at the event `at`. Pointers to matches become invalid.
    void conclude(const LogMessage& message, const LogMoment& at, MessageRole role, Text conclusion = {});

    /// Gives the current matches of a message the role Past, a mere note, because another message names their cause.
    void demote(const LogMessage& message);

    /// Returns where the log of a run ends: at the next start, or at the last line.
    LogMoment endOfLog(const BrokerRun& run) const { return std::min(run.next, end); }

    /// Returns how many runs in a row are alike, counting back from the run with the index `last`.
    template <class Predicate>
    std::int64_t streakUpTo(std::size_t last, Predicate isAlike) const
    {
        std::size_t count = 0;
        while (count <= last && isAlike(runs[last - count])) {
            ++count;
        }
        return static_cast<std::int64_t>(count);
    }
};

/// Merges the logs of one broker, of which there must be at least one. The draft points into them.
StoryDraft draftOfLogs(std::vector<const LogDigest*> logs);

/// Returns a duration for a conclusion, rounded down to whole seconds.
inline TextArg durationInSeconds(std::int64_t ms)
{
    return arg::duration(ms / 1000 * 1000);
}

} // namespace core
