#pragma once
// Reads one log of any length in constant memory, and keeps what its story needs.

#include <compare>
#include <deque>
#include <map>
#include <set>

#include "core/base/release.h"
#include "core/server_log/line_order.h"
#include "core/server_log/log_lines.h"
#include "core/server_log/messages/log_messages.h"

namespace core {

/// Orders the lines of one log, and those of different logs as far as they have times.
struct LogMoment {
    std::int64_t time = 0; // as in LineHead, but it never decreases within a log
    std::int64_t line = 0;
    std::int64_t reversedLine = 0; // its number in a file with the newest line first

    std::int64_t lineInFile() const { return reversedLine > 0 ? reversedLine : line; }
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const LogMoment&, const LogMoment&) = default;
};

/// One occurrence of a message. Its texts are safe to show once the log is read.
struct LogQuote {
    std::string source = {}; // empty for pasted text
    LogMoment at = {};
    LogLevel level = LogLevel::None;
    RunEvent event = RunEvent::None;
    std::string text = {};
    std::string cause = {}; // the innermost exception
    LogValues values = {};
    bool ofOwnRead = false; // it is about the broker's own files, not about what a follower or consumer was sent
};

/// Occurrences of a message within seconds of each other, and in one phase of a run.
struct LogBurst {
    LogMoment first = {};
    LogMoment last = {};
    std::int64_t count = 1;
};

/// What a line says about the life of a partition on this broker.
struct LogMark {
    LogMoment at = {};
    RunEvent kind = RunEvent::None;
    std::int64_t end = 0; // the log end offset, if it shows one
};

/// The part that a message plays in the story of a broker.
enum class Standing : std::uint8_t {
    EndedStart,
    DelaysStart, // the last start has not finished
    EndedRun,
    TookDirOffline,
    EndedEarlierRun, // and the run before that failed too
    Current,
    Past // see standing.h
};

/// All occurrences of one message, or of one kind of unknown error.
struct LogMatch {
    const LogMessage* message = nullptr;
    std::int64_t count = 0;
    std::int64_t firstLine = 0;
    std::vector<LogPlace> places = {};
    bool morePlaces = false; // than are kept
    bool over = false;       // later lines show that it has ended everywhere
    std::string kind = {};   // of an unknown error
    LogQuote last = {};
    std::optional<LogQuote> ending = {};    // where it last ended a run or took a log dir offline
    std::vector<LogQuote> byPartition = {}; // of a deletion or a lost log: the last one in each place
    std::vector<LogBurst> bursts = {};      // the latest
    Standing standing = Standing::Current;  // set by the story, like the next two
    bool persists = false;                  // it has recurred for minutes, up to the end of the log
    Text course = {};                       // what the runs show
};

struct LogDigest {
    struct Event {
        LogMoment at;
        RunEvent kind;
        // NOLINTNEXTLINE(modernize-use-nullptr)
        friend auto operator<=>(const Event&, const Event&) = default;
    };

    std::string source = {};
    std::string container = {};         // if the file has the output of several
    std::vector<LogDigest> others = {}; // the further containers or logs in the file
    std::vector<LogMatch> matches = {}; // in the order of their first occurrence
    std::vector<LogMatch> errors = {};  // the latest kinds of ERROR and FATAL lines that match nothing
    std::int64_t otherErrors = 0;       // lines of earlier kinds
    std::deque<Event> events = {};      // the latest
    LogMoment end = {};
    bool oldestLeftOut = false; // beyond kMostReversedBytes
    bool hasLevels = false;
    bool ofBroker = false;
    std::optional<std::int32_t> nodeId = {};
    std::optional<Release> release = {};
    LogMoment releaseAt = {};
    std::map<std::string, std::string> printed = {}; // the settings that Seglens uses, as last printed
    LogMoment printedAt = {};
    std::map<std::string, std::map<std::string, std::string>> topics = {}; // their own settings, as last logged
    std::map<std::string, std::vector<LogMark>> marks = {};                // the latest of each partition
};

/// A text of up to so many lines was probably chosen by a person.
inline constexpr std::int64_t kLongestExcerpt = 200;

/// A line and its stack trace count as one entry. A short text may have been hard-wrapped by a terminal or a mail
/// program. In a log with a name, each container and each log that was appended gets a scanner of its own.
class MessageScanner {
public:
    explicit MessageScanner(std::string source = {}) { digest_.source = std::move(source); }

    void feed(std::string_view text);
    LogDigest finish();

private:
    void scan(std::string_view text);
    LogDigest scanReversed() const;
    void finishOthers();
    LogDigest scanUnwrapped(bool insideWords) const;
    void endLine();
    void takeLine(std::string_view line, bool mayBeJson = true);
    void selectContainer(std::string_view name);
    /// False, without taking the line, if it begins another log.
    bool takeText(std::string_view line, bool mayRefuse);
    bool takeAuthor(std::string_view line, const LineHead& head, bool mayRefuse);
    bool takeSetting(std::string_view line);
    void beginEntry(std::string_view line, const LineHead& head);
    void endEntry();
    void takeEvent(RunEvent event);
    void takeRelease(std::string_view text);
    void takeTopic();
    void forgetRefusedFormat();
    RunEvent eventOfEntry(RunEvent matched) const;
    RunEvent takeClusterId();
    RunEvent takeMark(const EntryMatch& found);
    /// Nothing if the log does not show it.
    std::optional<LogMoment> creationOf(const LogMessage& message) const;
    bool trustsZerosOfIndex(const EntryMatch& found) const;
    void addToBursts(LogMatch& match) const;
    void takeRecovery(const EntryMatch& found);
    const LogMessage* inContext(const EntryMatch& found) const;
    bool deletesNewRecords(const EntryMatch& found) const;
    LogMatch& knownMessage(const EntryMatch& found);
    void keepBusiestNames();
    LogMatch& unknownError();
    void count(LogMatch& match, EntryMatch found);

    LogDigest digest_;
    std::string head_; // the first bytes of the input
    std::int64_t reversedLine_ = 0;
    std::string line_;
    bool newestFirst_ = false;    // then head_ grows on, and is scanned at the end
    bool severalBrokers_ = false; // whose lines cannot be told apart
    bool afterCr_ = false;
    bool framed_ = false; // some lines had a prefix or were JSON, so none was wrapped
    bool inSettings_ = false;
    bool inCrashDetails_ = false; // of the JVM, which list class names and options
    std::int64_t lineNumber_ = 0;
    std::string container_; // of the current line
    std::vector<MessageScanner> others_;
    std::size_t selected_ = 0;  // 0: this scanner, otherwise its place in `others_` from 1
    std::string bootContainer_; // of the last start
    LogMoment lastBoot_;
    LogMoment phaseBegan_;           // the last start, readiness, stop or failure
    std::int64_t lastNamedLine_ = 0; // with a node ID
    std::int64_t lastTime_ = 0;      // as logged
    std::string clusterId_;
    std::string servedClusterId_; // of the last run that became ready
    std::set<std::string> leaderless_;

    std::string entry_;
    std::string frames_; // the first ones of its innermost exception
    LogMoment entryAt_;
    LogLevel level_ = LogLevel::None;
    std::size_t textStart_ = 0;  // in entry_, like the next two
    std::size_t textEnd_ = 0;    // of its first line
    std::size_t causeStart_ = 0; // 0: it has no exception after its first line
    bool hasException_ = false;
    bool inBrokerMain_ = false; // its stack trace ends in the broker's main()
};

} // namespace core
