#pragma once
// The digest of a log: all that is kept of one log file once it has been read (log_reader.h). Its size is limited,
// however long the log is. log_story.h joins the digests of a broker and draws the conclusions.

#include <compare>
#include <deque>
#include <map>

#include "core/base/release.h"
#include "core/case/log_lines/log_lines.h"
#include "core/case/log_messages/log_messages.h"
#include "core/case/log_messages/run_event.h"
#include "core/case/server_log/logged_identity.h"
#include "core/storage/internal_topics/topic_history.h"

namespace core {

/// A text of up to so many lines is an excerpt, which a person has probably chosen from a longer log.
inline constexpr std::int64_t kLongestExcerpt = 200;

constexpr bool isErrorOrFatal(LogLevel level)
{
    return level == LogLevel::Error || level == LogLevel::Fatal;
}

/// A line without a level may be an error too, as when only an exception was pasted.
constexpr bool mayBeErrorLevel(LogLevel level)
{
    return level == LogLevel::None || isErrorOrFatal(level);
}

/// Orders the lines of one log, and those of different logs as far as they have times.
struct LogMoment {
    std::int64_t time = 0;         // ms since 1970 as in LineHead, but never decreasing within a log; 0: unknown
    std::int64_t line = 0;         // in the order in which the lines were logged
    std::int64_t reversedLine = 0; // its number in a file with the newest line first; otherwise 0

    std::int64_t lineInFile() const { return reversedLine > 0 ? reversedLine : line; }
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const LogMoment&, const LogMoment&) = default;
};

/// One occurrence of a message. Once the log is read, its texts are free of secrets and safe to show.
struct LogQuote {
    std::string source = {}; // the name of the file; empty for pasted text
    LogMoment at = {};
    LogLevel level = LogLevel::None;
    RunEvent event = RunEvent::None;
    std::string text = {};  // the first line, after its time and level
    std::string cause = {}; // the innermost exception
    LogValues values = {};
    bool ofOwnRead = false;   // it is about the broker's own files, not about what a follower or consumer was sent
    bool ofZooKeeper = false; // a ZooKeeper server logged it, which Kafka's scripts let write to server.log too
};

/// Occurrences of a message within seconds of each other, with no start, stop or failure of the broker between them.
struct LogBurst {
    LogMoment first = {};
    LogMoment last = {};
    std::int64_t count = 1;
};

/// One event in the life of a partition on this broker, such as its creation or deletion.
struct PartitionEvent {
    LogMoment at = {};
    RunEvent kind = RunEvent::None; // one for which isPartitionEvent() holds
    std::int64_t end = 0;           // the log end offset, if the line shows one
};

/// The part that a message plays in the story of a broker. A story lists its failures in this order.
enum class MessageRole : std::uint8_t {
    EndedStart,      // the last start failed because of it
    DelaysStart,     // the last start has not finished because of it
    EndedRun,        // the broker had been running, and stopped because of it
    TookDirOffline,  // the broker runs on without a log directory
    EndedEarlierRun, // the broker runs again, but it ended the last of several failed runs in a row
    Current,         // it is still a problem (current_or_past.h)
    Past             // it is over, or only follows from another message
};

/// Whether the message is the reason why the broker was not running when its log ended.
constexpr bool keptBrokerDown(MessageRole role)
{
    return role == MessageRole::EndedStart || role == MessageRole::DelaysStart || role == MessageRole::EndedRun;
}

/// Whether the message is the reason why the last run, or one of its log directories, failed.
constexpr bool failedLastRun(MessageRole role)
{
    return keptBrokerDown(role) || role == MessageRole::TookDirOffline;
}

/// Whether the message is the reason for a failure, in the last run or before it.
constexpr bool explainsFailure(MessageRole role)
{
    return failedLastRun(role) || role == MessageRole::EndedEarlierRun;
}

/// All occurrences of one message, or of one kind of unknown error.
struct LogMatch {
    const LogMessage* message = nullptr;
    std::int64_t count = 0;
    std::int64_t firstLine = 0;
    std::vector<LogPlace> places = {}; // the different partitions and files that its lines name
    bool morePlaces = false;           // they name more than are kept
    bool over = false;                 // later lines show that it has ended everywhere
    /// What tells two matches of one message apart: the first words of an unknown error or, only while the log is read,
    /// the word for {name}.
    std::string kind = {};
    LogQuote last = {};
    std::optional<LogQuote> ending = {};    // where it last ended a run or took a log dir offline
    std::vector<LogQuote> byPartition = {}; // only for a deletion or a loss: the last quote for each of `places`
    std::vector<LogBurst> bursts = {};      // the latest

    // The story sets these.
    bool pasted = false;     // one of its lines is in an excerpt, so the user asks about it (excerpts.h)
    bool inServerLog = true; // otherwise only excerpts have it
    MessageRole role = MessageRole::Current;
    bool persists = false; // it has recurred for minutes, up to the end of the log
    Text conclusion = {};  // what the runs or the data files add, such as "The last 3 runs all failed."
};

/// The starts in a row at which a broker printed the same log.dirs.
struct PrintedLogDirs {
    std::vector<std::string> paths = {};
    LogMoment first = {};
    LogMoment last = {};
};

/// A run that became ready, and whose log shows in which cluster and on which directories.
struct ServedCluster {
    LogMoment ready = {};
    std::string id = {};
    std::vector<std::string> logDirs = {};
};

/// The last line about a coordinator's loading of one partition.
struct CoordinatorLoad {
    LogMoment at = {};
    bool hasEnded = false;
};

/// The log cleaner's latest passes over one partition that all began at the same offset.
struct CleanerPasses {
    Offset from = {};
    Offset to = {}; // of the last pass
    LogBurst passes = {};
};

/// A line that can be marked on an axis of time (milestones.h).
struct LogMilestone {
    enum class Kind : std::uint8_t {
        Ready,
        Stop,
        Failure,
        Truncation,
        BeforeStart, // the last line before one, in the same file
        EndOfFile    // its last line
    };
    Kind kind = Kind::Ready;
    LogQuote quote = {};
};

/// From this time of a log on, its times are so far ahead of UTC.
struct LoggedZone {
    std::int64_t since = 0;
    std::int64_t aheadMs = 0;
};

struct LogDigest {
    struct Event {
        LogMoment at;
        RunEvent kind;
        // NOLINTNEXTLINE(modernize-use-nullptr)
        friend auto operator<=>(const Event&, const Event&) = default;
    };

    // The file.
    std::string source = {};
    std::string searched = {};          // the folder or archive that `source` is relative to; empty: it was named
    std::string container = {};         // if the file has the output of several
    std::vector<LogDigest> others = {}; // the further containers or logs in the file
    std::int64_t firstTime = 0;         // as in LogMoment
    LogMoment end = {};
    bool oldestLeftOut = false; // it has the newest line first, and is longer than kMostReversedBytes
    bool hasLevels = false;     // some line has a level such as INFO

    // Who wrote it.
    bool ofBroker = false; // a broker or controller, and not a client or another program
    std::optional<std::int32_t> nodeId = {};
    bool mixesBrokers = false; // several brokers did, so it has no `nodeId`, and only their failures as `events`

    // What happened.
    std::vector<LogMatch> matches = {}; // the known messages, in the order of their first occurrence
    std::vector<LogMatch> errors = {};  // the latest kinds of ERROR and FATAL lines that match nothing
    std::int64_t otherErrors = 0;       // the number of such lines of earlier kinds
    std::deque<Event> events = {};      // the latest
    std::map<std::string, std::vector<PartitionEvent>> partitionEvents = {}; // the latest of each partition
    std::vector<TopicEvent> history = {};                                    // see logged_history.h
    std::map<std::int32_t, std::int64_t> readyTimes = {}; // when each node last became ready, also if it `mixesBrokers`

    // For a graph of its time.
    std::vector<LogMilestone> milestones = {};
    std::vector<LoggedZone> zones = {};

    // Its background work, by partition.
    std::map<std::string, CoordinatorLoad> coordinatorLoads = {};
    std::map<std::string, CleanerPasses> cleanerPasses = {};

    // What the broker printed about itself.
    std::vector<ServedCluster> clusters = {}; // the first run after each of the latest changes
    std::optional<Release> release = {};
    LogMoment releaseAt = {};
    std::map<std::string, std::string> printed = {}; // the settings that Seglens uses, as last printed
    LogMoment printedAt = {};
    std::vector<PrintedLogDirs> logDirs = {}; // the latest, oldest first
    LoggedIdentity identity = {};
    std::map<std::string, std::map<std::string, std::string>> topics = {}; // their own settings, as last logged
};

} // namespace core
