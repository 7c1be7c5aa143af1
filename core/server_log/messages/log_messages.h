#pragma once
// The messages that brokers, clients and Kafka's tools print, and how one entry of a log is matched against them.

#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id.h"
#include "core/base/text.h"
#include "core/health/catalogue/traits.h"

namespace core {

/// What a message means for the people who use the cluster, if it did not end the broker's run.
enum class Impact : std::uint8_t {
    Problem, // it can also be the reason why a run ended
    Startup, // it keeps the broker from becoming ready, and is harmless once that has happened
    Loss,
    Unavailable, // a partition or topic
    Writes,
    Reads,
    Replication,
    Compaction,
    Deletion, // intended, but it answers where records went
    Note,
    // These match only if no other message does, and in this order.
    Fallback, // only its exception is known. Does not match INFO and WARN lines
    Wrapper,  // its cause is another message
    Waiting   // like Startup, but its cause may be another message
};

/// How a message relates to the run in which it is logged.
enum class Course : std::uint8_t {
    Plain,
    Transient, // healthy clusters log it for a moment, so it is a problem only if it persists
    Lasting,   // it is logged once, also during a startup that succeeds, and its effect stays
    EndsStart, // the process ends without a word from Kafka, like the next
    EndsRun
};

/// What a message says about its location. Any part may be missing.
struct LogPlace {
    std::string dir = {};
    std::string file = {};
    std::optional<Offset> segment = {};
    std::optional<Offset> offset = {};
    friend bool operator==(const LogPlace&, const LogPlace&) = default;
};

struct LogValues {
    LogPlace place = {};
    std::vector<std::int64_t> numbers = {};
    std::string name = {};
};

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the rows are written in this order
struct LogMessage {
    const char* id;
    /// Kafka's own words, starting with literal text and having eight literal bytes in a row. "*" skips text;
    /// {segment}, {offset} and {dir} capture a base offset, an offset and a partition, {n} any number and {count} one
    /// above zero; {end} ends the text. Occurrences with different words for {name} are counted apart, and the most
    /// frequent one is told; {same} is that word again. Without patterns, it is concluded from a stack trace or the
    /// course of the log.
    std::initializer_list<std::string_view> patterns;
    const char* versions;
    std::string_view file; // the suffix or name of the file concerned; empty: whichever the message names
    FindingSet findings;   // those that confirm it; empty: the files cannot
    const char* title;     // CORE_TEXT, like the next two
    const char* meaning;
    const char* fix;
    Impact impact = Impact::Problem;
    Text (*detail)(const LogValues&) = nullptr; // what follows from the values of one occurrence; may be empty
    Course course = Course::Plain;
    bool (*holds)(const LogValues&) = nullptr; // a line matches only with these values
};

std::span<const LogMessage* const> logMessages();
const LogMessage& logMessage(std::string_view id);

/// The stages of a broker's run in their order, then what can end it.
enum class RunEvent : std::uint8_t {
    None,
    Launched,
    Starting,
    StartingServer,
    StartingBroker,
    LoadingLogs,
    LoadedLogs,
    Ready,
    Signal,
    Stopping,
    StopsWithoutZooKeeper,
    ShutDown,
    StartFailed,
    Halted,
    DirFailed,
    CleanerFailed,
    HasLogs,
    Joined,     // it has registered in ZooKeeper
    OldCluster, // which has had a controller before
    LoadedNothing,
    NewLogDir,
    ControllerRole,
    NoVoters,
    NewMetadata,
    PrintsClusterId,
    PrintsSettings,
    PrintsTopic,
    PrintsVersion,
    // What happens to one partition.
    CreatesLog,
    LoadsLog,
    ShowsLogEnd,
    FetchesFromStart,
    RemovesLog
};

struct EntryMatch {
    const LogMessage* message = nullptr;
    LogValues values = {};
    RunEvent event = RunEvent::None;
    LogValues ofEvent = {};
};

/// `entry` is a line with the exceptions of its stack trace. The first matching row of the tables wins.
EntryMatch matchEntry(std::string_view entry, bool withFallbacks);
/// The message itself, unless the place that threw its exception tells more.
const LogMessage* refinedByFrames(const LogMessage* message, std::string_view frames);
/// For an unknown exception that ends a start: the message for the part of Kafka that threw it; null if there is none.
const LogMessage* messageOfFrames(std::string_view frames);
/// The longest part of a pattern of the message that is in `text`; may be empty.
std::string_view decisiveWords(const LogMessage& message, std::string_view text);
/// Adds the first path and partition of the entry to what the pattern captured.
void completePlace(LogPlace& place, const LogMessage& message, std::string_view entry);

/// Removes the partition at the start of `text` and returns it as "orders-0", however that Kafka version writes it.
/// Empty if the word there is none.
std::string takePartition(std::string_view& text);

/// Unlike parseFileName(), this does not take "server.log" for a segment.
bool isKafkaFileName(std::string_view name);
/// The file and partition that a path names; empty if it is not a Kafka file.
LogPlace placeOfPath(std::string_view path);

} // namespace core
