#pragma once
// The story of a broker is what all its logs say together: its runs, how the last one ended and why, and which of its
// errors are current.

#include "core/case/server_log/log_reader.h"

namespace core {

/// One run of the broker for a timeline, as far as its log has times.
struct LoggedRun {
    enum class End : std::uint8_t { ShutDown, Failed, Killed, Unknown };
    std::int64_t from = 0; // as in LogMoment
    std::int64_t to = 0;   // of a run that logged no end: the next start, or the last line
    bool started = false;  // otherwise the log begins in the middle of it
    End end = End::Unknown;
    bool ofOtherCluster = false; // see other_cluster.h
};

struct LogStory {
    std::optional<std::int32_t> nodeId = {};
    std::string container = {}; // in a file with several
    bool ofBroker = false;      // of a broker or controller, and not of a client or another program
    bool excerpt = false;       // a few lines that someone chose, in which no start finishes
    bool startedEmpty = false;  // the last start loaded no partition
    /// Known messages and unknown errors. What ended the last run comes first, then the rest in order of appearance.
    std::vector<LogMatch> matches = {};
    std::optional<Release> release = {};             // nothing if it may have changed since it was printed
    std::map<std::string, std::string> printed = {}; // the settings that the broker last printed, by name
    std::map<std::string, std::map<std::string, std::string>> topics = {}; // their own settings, by topic and name
    bool usesZooKeeper = false;
    std::vector<LoggedRun> runs = {};
    std::vector<LogMilestone> milestones = {}; // in no particular order, like the zones
    std::vector<LoggedZone> zones = {};
    std::vector<PrintedLogDirs> logDirs = {}; // oldest first

    // The moments that a line is held against. Each is that of no line if the log does not show it.
    LogMoment end = {};           // the last line
    LogMoment lastStart = {};     // of the run that the matches are judged by
    LogMoment lastGoodStart = {}; // of the last run that became ready with all its log directories
    LogMoment lastReady = {};
    LogMoment lastLoaded = {}; // where a startup last finished loading the logs, which includes log recovery
};

/// Returns one story for each node. A log that names no node belongs to the only one in its folder, unless it is that
/// of another container. The rotated logs of a broker whose ID has changed make one story.
std::vector<LogStory> storiesOf(const std::vector<LogDigest>& logs);

/// Returns the matches in the story of a text, which is read as one log even if it is from several containers. Unknown
/// errors are included only on request, and only beside a known message. An empty result thus tells the caller that
/// nothing was recognised, and it can try the text as a search of the manual.
std::vector<LogMatch> scanPastedText(std::string_view text, bool withUnknown = false);

} // namespace core
