// Kafka's cause is often in the last "Caused by" of a stack trace, so lines are not matched one by one.
//
// 1. readLine() sorts each line. It is a stack frame, a printed setting, an exception that belongs to the current entry
//    (logged_entry.h), or the first line of the next entry.
// 2. When an entry is complete, endEntry() matches it against the tables (match_entry.h). Its event goes to the
//    RunTracker, its message is corrected by the context (message_in_context.h), and the MatchCounter counts it.
// 3. finish() reduces the counts to what is reported, and masks the secrets in the quotes that are left.
//
// Along the way the reader watches the node IDs and the times, to notice lines of another broker or another log.
//
// The reader sets `ofBroker` of the digest at any sign that a broker or controller wrote the log: a node ID, a broker's
// logger, its settings or a start. Without that, the log is taken for a client's, and is not joined with a broker's
// logs.

#include "core/case/server_log/entry_reader.h"

#include <algorithm>
#include <utility>

#include "core/base/pieces.h"
#include "core/case/server_log/endless_work.h"
#include "core/case/server_log/log_author.h"
#include "core/case/server_log/message_in_context.h"
#include "core/case/server_log/other_cluster.h"
#include "core/case/server_log/quote_text.h"
#include "core/case/settings/broker_settings.h"
#include "core/case/settings/logged_topic.h"

namespace core {

namespace {

constexpr std::size_t kMaxEntryBytes = 16'384;
constexpr std::size_t kMaxFramesBytes = 2'048;
constexpr std::size_t kMaxSettingBytes = 2'048;
constexpr std::size_t kMaxTopics = 2'000;
constexpr std::size_t kMaxReadyNodes = 100;

/// Does less than withoutBlanks(), and is fast enough for every line.
std::string_view withoutSpacesAndTabs(std::string_view line)
{
    while (!line.empty() && (line.front() == ' ' || line.front() == '\t')) {
        line.remove_prefix(1);
    }
    while (!line.empty() && (line.back() == ' ' || line.back() == '\t')) {
        line.remove_suffix(1);
    }
    return line;
}

/// kafka-dump-log prints "Non-consecutive offsets in FILE", and then each gap on a line of its own.
bool isGapOfDumpLog(std::string_view line, const LineHead& head, const LoggedEntry& entry)
{
    return head.level == LogLevel::None && hasLiteralStart(entry.text, "Non-consecutive offsets in") &&
           containsText(line, " is followed by ");
}

bool isShuttingDown(const LogDigest& digest)
{
    if (digest.events.empty()) {
        return false;
    }
    const RunEvent latest = digest.events.back().kind;
    return latest == RunEvent::Signal || latest == RunEvent::Stopping;
}

/// Adds the list of settings that was printed last, once it is complete.
void notePrintedLogDirs(LogDigest& digest)
{
    constexpr std::size_t kMostChanges = 8;
    std::vector<std::string> paths = configuredDirsIn(digest.printed);
    if (paths.empty()) {
        return;
    }

    if (digest.logDirs.empty() || digest.logDirs.back().paths != paths) {
        digest.logDirs.push_back({.paths = std::move(paths), .first = digest.printedAt});
    }
    digest.logDirs.back().last = digest.printedAt;
    if (digest.logDirs.size() > kMostChanges) {
        digest.logDirs.erase(digest.logDirs.begin());
    }
}

/// People paste a line about a file, and right below it an exception from elsewhere in the log. As one entry, they
/// would get one answer.
bool isPastedAfterOtherLine(std::string_view exception, const LoggedEntry& entry)
{
    if (entry.text.empty() || entry.hasException) {
        return false;
    }
    const LogMessage* const first = matchEntry(entry.text, Fallbacks::Skip).message;
    const LogMessage* const second = matchEntry(exception, Fallbacks::Skip).message;
    if (first == nullptr || second == nullptr || isCatchAll(first->impact) || isCatchAll(second->impact)) {
        return false;
    }

    // Work on a file can also fail for want of memory or the like. Such a cause is listed before its error.
    const bool mayBeCause = isErrorOrFatal(entry.level) && rankOfMessage(second) < rankOfMessage(first);
    return !first->file.empty() && second->file.empty() && second->findings.empty() && !mayBeCause;
}

} // namespace

void LogEntryReader::takeLine(std::string_view line)
{
    readLine(line, AppendedLog::Accept);
}

bool LogEntryReader::takeLineOfSameLog(std::string_view line)
{
    return readLine(line, AppendedLog::Refuse);
}

/// Returns false if it refuses the line as the beginning of another log.
bool LogEntryReader::readLine(std::string_view line, AppendedLog appended)
{
    line = withoutSpacesAndTabs(line.substr(0, kMaxEntryBytes));
    // A suppressed exception was thrown while cleaning up after the real one, and is not its cause.
    if (line.empty() || hasLiteralStart(line, "Suppressed: ") || skipsCrashDetails(line)) {
        return true;
    }
    if (isStackFrame(line)) {
        takeStackFrame(line);
        return true;
    }

    // A broker prints its settings like this:
    //
    //   [2025-03-04 10:00:00,123] INFO KafkaConfig values:
    //       advertised.listeners = null
    //       metrics.recording.level = INFO
    //
    // The first setting is taken by the second call below, as a line without a level. That ends the entry above it,
    // which sets inSettings_. From then on the first call takes the settings before a level is searched for, so that
    // the value INFO is not mistaken for one. A client's settings always take the second call, and are dropped.
    const bool isCausedBy = hasLiteralStart(line, "Caused by");
    const bool isException = isCausedBy || startsWithException(line);
    if (!isException && inSettings_ && takeSetting(line)) {
        return true;
    }
    const LineHead head = isException ? LineHead() : headOf(line);
    if (!isException && head.level == LogLevel::None && takeSetting(line)) {
        return true;
    }

    if (isException && !isCausedBy && line_ <= kLongestExcerpt && isPastedAfterOtherLine(line, entry_)) {
        endEntry();
        entry_.level = LogLevel::None;
    }

    // An entry has one exception, with any number of causes. A second exception is an entry of its own.
    const bool extendsStackTrace = isCausedBy || (isException && !entry_.hasException);
    const bool continuesEntry = !entry_.text.empty() && (extendsStackTrace || isGapOfDumpLog(line, head, entry_));
    if (!continuesEntry) {
        endEntry();
        if (head.level != LogLevel::None && !takeAuthor(line, head, appended)) {
            return false;
        }
        beginEntry(line, head);
    } else if (isException) {
        beginCause(line);
    }

    if (isException) {
        entry_.hasException = true;
        entry_.frames.clear();
    }
    // Even a full entry takes an exception, for which beginCause() has made room.
    if (isException || entry_.text.size() < kMaxEntryBytes) {
        entry_.text.append(line).push_back(' ');
    }
    return true;
}

/// After its summary, the JVM's crash file lists class names and options, which would match messages by chance. They
/// begin at a line of dashes, and end only where an ordinary log goes on.
bool LogEntryReader::skipsCrashDetails(std::string_view line)
{
    if (inCrashDetails_) {
        const LineHead head = headOf(line);
        inCrashDetails_ = head.time == 0 || head.level == LogLevel::None;
    } else {
        inCrashDetails_ = hasLiteralStart(line, "---------------  ");
    }
    return inCrashDetails_;
}

void LogEntryReader::takeStackFrame(std::string_view line)
{
    // A broker that fails to start prints no version, but log4j2 names the jar of each frame in brackets.
    const bool runHasShownRelease = digest_.release && digest_.releaseAt >= runs_.lastStart();
    if (!runHasShownRelease && line.ends_with(']')) {
        takeRelease(releaseInFrame(line));
    }

    if (hasLiteralStart(line, "at kafka.Kafka$.") || hasLiteralStart(line, "at kafka.Kafka.")) {
        entry_.inBrokerMain = true;
    }
    if (entry_.frames.size() < kMaxFramesBytes) {
        entry_.frames += line;
    }
}

/// Returns whether the line is a "name = value" of the settings that a broker or client prints. Only the broker's
/// settings that Seglens uses are kept, so no secret is.
bool LogEntryReader::takeSetting(std::string_view line)
{
    // A list of settings follows a line with a level. Before the first such line, as in a pasted exception, "a = b" is
    // ordinary text that may belong to a message.
    const std::size_t blank = line.find(' ');
    const bool isAssignment = blank != std::string_view::npos && hasLiteralStart(line.substr(blank), " =");
    if (!isAssignment || !digest_.hasLevels) {
        return false;
    }
    endEntry(); // if that is "KafkaConfig values:", it sets inSettings_

    const std::string_view name = line.substr(0, blank);
    if (inSettings_ && isUsedSetting(name)) {
        const std::string_view value = withoutBlanks(line.substr(blank + 2, kMaxSettingBytes));
        digest_.printed[std::string(name)] = value;
        if (name.ends_with(".id") && leadingNodeId(value)) { // broker.id or node.id
            digest_.nodeId = leadingNodeId(value);
        }
    }
    return true;
}

/// Takes the node ID of the first line of an entry. Returns false if it refuses the line as the beginning of another
/// log.
bool LogEntryReader::takeAuthor(std::string_view line, const LineHead& head, AppendedLog appended)
{
    constexpr std::int64_t kDisorderMs = 5'000; // the threads of one broker log slightly out of order
    const auto liesBefore = [&](std::int64_t time) { return head.time != 0 && head.time + kDisorderMs < time; };
    const std::int64_t previousTime = std::exchange(lastLoggedTime_, head.time);
    const std::optional<std::int32_t> id = nodeIdIn(line.substr(head.size));
    const bool isOtherNode = id && digest_.nodeId && id != digest_.nodeId;

    // Logs that were joined with cat go back in time where the next one begins. That is not enough, because a clock is
    // also set back, as at the end of daylight saving time. So the line must also name another node, or start a broker.
    // - The first lines of a log may name no node. The time has then gone back some lines ago, so a line of another
    //   node is compared with the latest time of the whole log.
    // - A start is itself the first line of a log, so the time must go back right here. Otherwise a restart within the
    //   hour after the clock was set back would split the log.
    if (appended == AppendedLog::Refuse) {
        const bool beginsOtherLog =
            isOtherNode ? liesBefore(digest_.end.time)
                        : liesBefore(previousTime) && beginsRun(matchEntry(line, Fallbacks::Skip).event);
        if (beginsOtherLog) {
            return false;
        }
    }

    // Otherwise another node ID means that the broker was restarted with it, or that the lines of several are mixed.
    if (id) {
        const bool hasRestarted = runs_.lastStart().line > lastLineWithNodeId_;
        if (isOtherNode && !hasRestarted) {
            mixesBrokers_ = true;
        }
        digest_.nodeId = id;
        lastLineWithNodeId_ = line_;
    }
    return true;
}

void LogEntryReader::beginEntry(std::string_view line, const LineHead& head)
{
    entry_.at = {.time = std::max(digest_.end.time, head.time), .line = line_, .reversedLine = reversedLine_};
    entry_.messageStart = head.size;
    entry_.messageEnd = line.size();
    digest_.end = entry_.at;
    if (digest_.firstTime == 0) {
        digest_.firstTime = head.time;
    }

    // A line without a level continues a message of several lines and keeps its level, unless the JVM printed it.
    if (head.level == LogLevel::None) {
        if (hasLiteralStart(line, "Exception in thread")) {
            entry_.level = LogLevel::Error;
        }
        return;
    }

    entry_.level = head.level;
    inSettings_ = false;
    digest_.hasLevels = true;
    digest_.ofBroker = digest_.ofBroker || digest_.nodeId || namesBrokerLogger(line);
}

/// Prepares the entry for `line`, which is an exception that will be appended to it.
void LogEntryReader::beginCause(std::string_view line)
{
    // The innermost cause matters most, so a full entry makes room for it.
    entry_.text.resize(std::min(entry_.text.size(), kMaxEntryBytes));
    entry_.causeStart = entry_.text.size();
    if (hasLiteralStart(line, "Caused by")) {
        constexpr std::string_view kCausedBy = "Caused by: ";
        entry_.causeStart += std::min(kCausedBy.size(), line.size());
    }

    // An exception after an INFO line makes the entry a warning. An OutOfMemoryError makes any entry an error, because
    // the JVM prints it after whichever line happens to be the last.
    const bool isOfJvm = hasLiteralStart(line, "java.lang.OutOfMemoryError");
    if (isOfJvm && !isErrorOrFatal(entry_.level)) {
        entry_.level = LogLevel::Error;
    } else if (entry_.level == LogLevel::Info) {
        entry_.level = LogLevel::Warn;
    }
}

void LogEntryReader::endEntry()
{
    static const LogMessage* const noZooKeeper = &logMessage("zookeeper-unreachable");
    if (entry_.text.empty()) {
        return;
    }
    EntryMatch found = matchEntry(entry_.text, mayBeErrorLevel(entry_.level) ? Fallbacks::Try : Fallbacks::Skip);

    // What the entry means for the run. An event of one partition, such as the loading of its log, is stored under that
    // partition. The run then only learns that the broker has logs (RunEvent::HasLogs), or nothing. Next, the level and
    // the stack trace may overrule the words: a FATAL line ends the run, and an INFO line never does.
    const bool truncates = found.event == RunEvent::TruncatesLog;
    if (isPartitionEvent(found.event)) {
        found.event = runs_.takePartitionEvent(found, entry_, digest_);
    } else if (isBackgroundWork(found.event)) {
        noteBackgroundWork(found, entry_.at, digest_);
        found.event = RunEvent::None;
    }
    found.event = eventInContext(found.event, entry_, digest_);
    milestones_.takeEntry(entry_, found, truncates);
    if (found.event != RunEvent::None) {
        takeEvent(found.event);
    }
    // A broker that cannot reach ZooKeeper while it shuts down may hang until it is killed, and this event lets the
    // story say so. It follows from the matched message, which eventInContext() is not given.
    if (found.message == noZooKeeper && isShuttingDown(digest_)) {
        takeEvent(RunEvent::StopsWithoutZooKeeper);
    }

    // What it means for the user.
    const RunEvent event = found.event;
    found.message = messageInContext(found, entry_, digest_, runs_);
    if (found.message != nullptr) {
        counter_.countKnown(std::move(found), entry_, runs_, digest_);
    } else if (isErrorEntry(event)) {
        MatchCounter::countUnknown(std::move(found), entry_, runs_, digest_);
    }

    // `level` stays for lines without one. `frames` stays too, but is only read for an entry with an exception, and
    // readLine() clears it at each exception.
    milestones_.keepAsLast(entry_, event, /*hasNamedNode=*/lastLineWithNodeId_ > 0);
    entry_.text.clear();
    entry_.causeStart = 0;
    entry_.hasException = false;
    entry_.inBrokerMain = false;
}

/// Whether the entry is worth reporting although it is no known message.
bool LogEntryReader::isErrorEntry(RunEvent event) const
{
    // The line with which a broker halts is its last word, whatever its level.
    if (event == RunEvent::Halted) {
        return true;
    }
    // People paste only the words of such a line, without its time and level.
    if (event == RunEvent::StartFailed && !digest_.hasLevels) {
        return true;
    }
    // The further lines of an ERROR of several lines have its level, but are no errors of their own, unless they have
    // an exception or say that the run has failed.
    if (isErrorOrFatal(entry_.level)) {
        return entry_.hasOwnLevel() || entry_.hasException || failsRun(event);
    }
    // An exception that was pasted without any line before it has no level, and counts. Healthy brokers log warnings
    // with exceptions, so those count only in what may be an excerpt. The length of the log is not known yet, so that
    // is the first 200 lines of any log.
    return entry_.hasException && (entry_.level == LogLevel::None || line_ <= kLongestExcerpt);
}

void LogEntryReader::takeEvent(RunEvent event)
{
    // What the broker prints about itself is stored as a fact, and not as an event.
    switch (event) {
    case RunEvent::PrintsSettings:
        notePrintedLogDirs(digest_);
        inSettings_ = true;
        digest_.ofBroker = true;
        digest_.printedAt = entry_.at;
        return;
    case RunEvent::PrintsVersion:
        takeRelease(releaseInEntry(entry_.text));
        return;
    case RunEvent::PrintsClock: // only the milestones need it
        return;
    case RunEvent::PrintsIdentity:
        digest_.identity.takeEntry(entry_.text);
        return;
    case RunEvent::Registered:      // with its broker epoch
    case RunEvent::PrintsClusterId: // the run needs it too, to notice another cluster
        digest_.identity.takeEntry(entry_.text);
        break;
    case RunEvent::PrintsTopic:
        takeTopicSettings();
        return;
    case RunEvent::PrintsHistory:
        if (entry_.level == LogLevel::Info) {
            history_.takeEntry(entry_);
            digest_.identity.takeEntry(entry_.text); // a controller names its cluster when it starts
        }
        return;
    case RunEvent::HasLogs: // "Created log for partition" lists the settings of the topic too
        takeTopicSettings();
        break;
    case RunEvent::Ready:
        takeReadiness();
        digest_.identity.takeReadiness();
        noteServedCluster(entry_.at, digest_);
        break;
    default:
        break;
    }

    // Starts in two containers are those of two brokers, and no restart.
    if (beginsRun(event)) {
        const bool hasStartedBefore = runs_.lastStart().line > 0;
        if (hasStartedBefore && container_ != containerOfLastStart_) {
            mixesBrokers_ = true;
        }
        containerOfLastStart_ = container_;
        digest_.ofBroker = true;
    }
    history_.takeRunEvent(event);
    runs_.takeEvent(event, entry_, digest_);
}

void LogEntryReader::takeReadiness()
{
    // In ZooKeeper mode, the line has just set the digest's node ID. KRaft names the node in a way of its own.
    constexpr std::string_view kKraftContext = "[KafkaRaftServer nodeId=";
    const std::string_view text = entry_.text;
    const std::size_t context = text.find(kKraftContext);
    const std::optional<std::int32_t> node =
        context == std::string_view::npos ? digest_.nodeId : leadingNodeId(text.substr(context + kKraftContext.size()));
    if (node && (digest_.readyTimes.size() < kMaxReadyNodes || digest_.readyTimes.contains(*node))) {
        digest_.readyTimes[*node] = entry_.at.time;
    }
}

void LogEntryReader::takeRelease(const std::optional<Release>& release)
{
    if (release) {
        digest_.release = release;
        digest_.releaseAt = entry_.at;
    }
}

void LogEntryReader::takeTopicSettings()
{
    // A broker announces a topic's settings as INFO. At another level, such words report a change that failed, as in
    // "Error updating topic ... with new configuration".
    if (entry_.level != LogLevel::Info) {
        return;
    }
    std::optional<LoggedTopic> topic = loggedTopicOf(entry_.text);
    history_.takeSettings(entry_, topic);
    // The limit bounds memory. Further topics are simply treated like those whose settings are not in the log.
    if (topic && (digest_.topics.size() < kMaxTopics || digest_.topics.contains(topic->name))) {
        digest_.topics[topic->name] = std::move(topic->settings);
    }
}

LogDigest LogEntryReader::finish()
{
    endEntry();
    notePrintedLogDirs(digest_);
    MatchCounter::keepOneNamePerMessage(digest_);
    milestones_.finishInto(digest_);

    // The starts of several brokers would look like the restarts of one, so only their failures are kept.
    if (mixesBrokers_) {
        std::erase_if(digest_.events, [](const LogDigest::Event& each) { return !failsRun(each.kind); });
        digest_.nodeId.reset();
        digest_.mixesBrokers = true;
    }

    for (LogMatch& match : digest_.matches) {
        makeQuotesSafe(match, digest_.source);
    }
    for (LogMatch& error : digest_.errors) {
        makeQuotesSafe(error, digest_.source);
    }
    digest_.history = history_.finish();
    digest_.end.line = line_;
    return std::move(digest_);
}

} // namespace core
