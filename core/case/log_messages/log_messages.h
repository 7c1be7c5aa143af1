#pragma once
// The messages that brokers, clients and Kafka's tools print, each with what it means and how it is fixed. The rows are
// in the *_messages.cpp of this folder, and match_entry.h finds the row for a line.
//
// An entry of a log gets the first row that has a pattern in it, so a specific row must stand before a general one. The
// tables are tried in the order of message_rows.h. After them come the rows with the `impact` Fallback, then Wrapper,
// then Waiting.
//
// In a pattern, "*" skips text and braces read a value (patterns.h). A pattern may be repeated without its braces, for
// lines from which the value cannot be read. The functions in `detail` and `onlyIf` get a labelled number such as
// {n:tookMs} as a Quantity, and kLabelledNumbers in patterns.cpp says as which.

#include <initializer_list>
#include <span>
#include <string_view>

#include "core/base/text.h"
#include "core/case/log_messages/log_values.h"
#include "core/case/log_messages/logged_paths.h"
#include "core/case/log_messages/traits.h"

namespace core {

/// What a message means for the people who use the cluster, if it did not end the broker's run.
enum class Impact : std::uint8_t {
    Problem,     // something is wrong, and no more exact value fits; it can be the reason why a run ended
    Startup,     // it keeps the broker from becoming ready, and is harmless once that has happened
    Loss,        // records are gone; the gravest value, which neither time nor a restart ends
    Unavailable, // a partition or topic is not served
    Writes,      // writes are rejected
    Reads,       // a consumer or follower cannot read on
    Replication, // a follower does not keep up with its leader
    Compaction,  // log compaction has stopped, and stays so until the broker restarts
    Deletion,    // intended, but it answers where records went
    Note,        // no problem by itself

    // These match only if no other message does, and in this order. A current one is as serious as a Problem.
    Fallback, // only its exception is known; it does not match INFO and WARN lines
    Wrapper,  // its cause is another message, as with "Error while loading log dir"
    Waiting   // like Startup, but its cause may be another message, as with an unreachable quorum
};

/// Whether such a message tells that something failed, but leaves the cause to another message.
constexpr bool leavesCauseOpen(Impact impact)
{
    return impact == Impact::Wrapper || impact == Impact::Waiting;
}

/// Whether such a message matches a line only if no more specific one does.
constexpr bool isCatchAll(Impact impact)
{
    return impact == Impact::Fallback || leavesCauseOpen(impact);
}

/// Whether such a message can be the reason why a broker does not become ready.
constexpr bool delaysStart(Impact impact)
{
    return impact == Impact::Startup || impact == Impact::Waiting;
}

/// What one occurrence of a message says about the rest of the run in which it is logged.
enum class RunEffect : std::uint8_t {
    Plain,     // it counts while it is recent or recurs; if it is fatal, Kafka's own "Fatal error" shows that
    Transient, // healthy clusters log it for a moment, so it is a problem only if it persists
    Lasting,   // it is logged once, also during a startup that succeeds, and its effect stays
    EndsStart, // the process ends before it is ready, even if no line such as "Fatal error" follows
    EndsRun    // the process ends at any time, even if no such line follows
};

/// What following a message's fix does. The fix knows nothing of the rest of the case, so the steps withhold it while a
/// broker must not start (core/remedy/steps/slots/start_gate.h).
enum class FixEffect : std::uint8_t {
    Harmless,
    StartsBroker, // it asks to start or restart a broker, perhaps among other things
    ChangesLogDir // it formats a log directory, changes its identity, or moves or deletes its contents
};

/// What shows that the trouble behind a message is over (core/diagnosis/log_answers/line_outcome.h). If a line has
/// ended a run or taken a log directory offline, it takes a later startup in any case.
enum class EndedBy : std::uint8_t {
    AsUsual,    // what suits the row's other columns; see endOfMessage()
    Rebuild,    // the broker corrects the files itself while it loads its logs
    Truncation, // likewise, but it discards something to do so
    SoundBytes, // the bytes that it names were read afterwards, and are valid on every replica that could serve them
    Startup,    // a later startup succeeded, which starts every thread and opens every disk again
    Age,        // a loss, which ends only as an alarm: once it is explained, or is old and nothing can be saved
    Itself,     // it reports something intended, which was complete when it was logged
    Nothing     // no file or later line can; at most it is no longer logged
};

/// One row of the tables of messages.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the rows are written in this order
struct LogMessage {
    /// The name in JSON, in `seglens explain` and for logMessage().
    const char* id = nullptr;
    /// Kafka's own words, in the notation of patterns.h. A message without patterns is concluded from a stack trace or
    /// from other lines.
    std::initializer_list<std::string_view> patterns = {};
    /// The Kafka versions or other programs that print it. This is only shown, and does not limit the matching.
    const char* versions = nullptr;
    /// The suffix or the name of the file concerned. If empty, it is whichever file the line names.
    std::string_view file = {};
    /// The findings about the data files that confirm the message. If empty, the files cannot.
    FindingSet findings = {};

    // What the user reads, each as TR().
    const char* title = nullptr;
    const char* meaning = nullptr;
    const char* fix = nullptr;

    FixEffect fixEffect = FixEffect::Harmless;
    Impact impact = Impact::Problem;
    /// Words what follows from the values of one occurrence. The text may be empty.
    Text (*detail)(const LogValues&) = nullptr;
    RunEffect runEffect = RunEffect::Plain;
    /// If set, a line matches only if this accepts its values.
    bool (*onlyIf)(const LogValues&) = nullptr;
    EndedBy endedBy = EndedBy::AsUsual;
    /// What has happened, for someone who asks about the line when it is over. If null, `meaning` is shown.
    const char* whenOver = nullptr;
    /// The fix has the user take the partitions of the line out of the log directory
    /// (core/remedy/steps/rules/only_copy.h).
    bool fixRemovesRecords = false;
};

/// Returns the message's `endedBy`, but never AsUsual.
EndedBy endOfMessage(const LogMessage& message);

/// Returns all messages, in the order in which a line is tried against them: the most specific first.
std::span<const LogMessage* const> logMessages();

/// Returns the position of a message in logMessages().
std::ptrdiff_t rankOfMessage(const LogMessage* message);

/// Returns the message with this id, which must exist. It searches all rows, so code that runs for each line keeps the
/// result.
const LogMessage& logMessage(std::string_view id);
/// The same for an id that may be unknown, which gives null.
const LogMessage* findLogMessage(std::string_view id);

} // namespace core
