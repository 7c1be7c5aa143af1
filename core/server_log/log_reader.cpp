#include "core/server_log/log_reader.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/server_log/messages/message_rows.h"
#include "core/server_log/recurrence.h"
#include "core/settings/broker_settings.h"

namespace core {

namespace {

constexpr std::size_t kMaxLineBytes = 262'144; // a JSON record has a whole stack trace
constexpr std::size_t kMaxEntryBytes = 16'384;
constexpr std::size_t kMaxQuotedBytes = 2'048;
constexpr std::size_t kMaxFramesBytes = 2'048;
constexpr std::size_t kMaxWrappedBytes = 65'536;
constexpr std::size_t kMaxPlacesOfMessage = 50;
constexpr std::size_t kMaxErrorKinds = 20;
constexpr std::size_t kMaxEvents = 1'024;
constexpr std::size_t kMaxContainers = 64;
constexpr std::size_t kMaxTopics = 2'000;
constexpr std::size_t kMaxMarkedPartitions = 5'000;
constexpr std::size_t kMaxMarksOfPartition = 16;
constexpr std::size_t kMaxBursts = 128;
constexpr std::ptrdiff_t kMaxNamesOfMessage = 32;

[[gnu::always_inline]] inline bool containsText(std::string_view text, std::string_view part)
{
    return text.find(part) != std::string_view::npos;
}

/// starts_with() is a call of strlen and one of memcmp, too much for every line.
template <std::size_t Size>
[[gnu::always_inline]] inline bool hasLiteralStart(std::string_view text, const char (&start)[Size])
{
    return text.size() >= Size - 1 && std::memcmp(text.data(), start, Size - 1) == 0;
}

/// Without an escape sequence or a byte beyond ASCII, plainText() has nothing to do.
bool isPlainAscii(std::string_view line)
{
    using Block [[gnu::vector_size(16)]] = std::int8_t;
    if (line.size() < sizeof(Block)) {
        return false;
    }
    const auto oddAt = [line](std::size_t at) {
        Block block;
        std::memcpy(&block, line.data() + at, sizeof block);
        return block | (block == '\x1b');
    };
    Block odd = oddAt(line.size() - sizeof(Block));
    for (std::size_t at = 0; at + sizeof(Block) < line.size(); at += sizeof(Block)) {
        odd |= oddAt(at);
    }
    std::array<std::uint64_t, 2> words = {};
    std::memcpy(words.data(), &odd, sizeof odd);
    return ((words[0] | words[1]) & 0x8080808080808080ULL) == 0;
}

std::optional<std::int32_t> leadingNodeId(std::string_view text)
{
    std::int32_t id = -1;
    std::from_chars(text.data(), text.data() + text.size(), id);
    return id >= 0 ? std::optional(id) : std::nullopt;
}

/// From the context in brackets that starts most messages.
std::optional<std::int32_t> nodeIdIn(std::string_view line)
{
    static constexpr auto kContexts = std::to_array<std::string_view>(
        {"[KafkaServer id=", "[Kafka Server ", "[BrokerServer id=", "[ControllerServer id=", "[Broker id=",
         "[ReplicaManager broker=", "[ReplicaFetcher replicaId=", "[RaftManager id=", "[Controller id=",
         "[QuorumController id=", "[BrokerLifecycleManager id=", "[GroupCoordinator "});
    std::size_t at = line.find('[');
    for (int tries = 0; tries < 2 && at != std::string_view::npos; ++tries, at = line.find('[', at + 1)) {
        const char initial = at + 1 < line.size() ? line[at + 1] : ' ';
        for (const std::string_view context : kContexts) {
            if (context[1] == initial && line.substr(at).starts_with(context)) {
                return leadingNodeId(line.substr(at + context.size()));
            }
        }
    }
    return std::nullopt;
}

/// Clients, Connect and ZooKeeper use none of these loggers.
bool namesBrokerLogger(std::string_view line)
{
    static constexpr auto kPackages =
        std::to_array<std::string_view>({"server.", "log.", "utils.", "controller.", "cluster.", "coordinator.",
                                         "storage.", "raft.", "network.", "image.", "zookeeper.", "Kafka$"});
    constexpr std::string_view kRoot = "kafka.";
    for (std::size_t at = line.find(kRoot); at != std::string_view::npos; at = line.find(kRoot, at + 1)) {
        const std::string_view rest = line.substr(at + kRoot.size());
        if (std::ranges::any_of(kPackages, [&](std::string_view name) { return rest.starts_with(name); })) {
            return true;
        }
    }
    return containsText(line, "state.change.logger");
}

/// Confluent Platform numbers its builds differently.
std::optional<Release> releaseOfBuild(std::string_view build)
{
    const std::string_view number = build.substr(0, build.find_first_not_of("0123456789."));
    const std::string_view suffix = build.substr(number.size());
    Release release{0, 0, 0, 0};
    const char* at = number.data();
    const char* const end = at + number.size();
    for (int* const part : {&release.major, &release.minor, &release.patch, &release.fourth}) {
        at = std::from_chars(at, end, *part).ptr;
        at += at < end ? 1 : 0;
    }
    if (suffix.starts_with("-ccs") || suffix.starts_with("-ce")) {
        const int minor = std::min(release.minor, 99) + (release.major == 6 ? 6 : 0);
        const int major = release.major <= 6 ? 2 : release.major - 4;
        return parseRelease(std::to_string(major) + '.' + std::to_string(minor));
    }
    release.fourth = release.major == 0 ? release.fourth : 0; // a vendor's own number
    return release.major == 0 && release.minor < 8 ? std::nullopt : std::optional(release);
}

/// ZooKeeper's client prints the class path early, so it is there even if the start fails.
std::string_view printedRelease(std::string_view entry)
{
    const std::size_t words = entry.find("Kafka version");
    const std::size_t before =
        words != std::string_view::npos ? entry.find(':', words) : entry.find('-', entry.rfind("kafka_2."));
    return before == std::string_view::npos ? "" : withoutBlanks(entry.substr(before + 1));
}

bool beginsRun(RunEvent event)
{
    return event >= RunEvent::Launched && event <= RunEvent::StartingBroker;
}

bool endsRun(RunEvent event)
{
    return event == RunEvent::StartFailed || event == RunEvent::Halted || event == RunEvent::DirFailed;
}

/// The first words without the values in them, so that repeats count as one.
std::string kindOfError(std::string_view text, std::string_view cause)
{
    constexpr int kWords = 6;
    constexpr std::size_t kLongestKind = 200;
    std::string kind(cause.substr(0, std::min(cause.find(':'), kLongestKind)));
    text = text.substr(0, kLongestKind);
    for (int words = 0; words < kWords && !text.empty();) {
        const std::string_view word = text.substr(0, text.find(' '));
        text.remove_prefix(std::min(word.size() + 1, text.size()));
        if (!word.empty() && std::ranges::none_of(word, [](char c) { return c >= '0' && c <= '9'; })) {
            kind.append(" ").append(word);
            ++words;
        }
    }
    return kind;
}

void makeSafe(LogQuote& quote, const LogMessage& message, const std::string& source)
{
    std::string_view text = withoutBlanks(quote.text);
    if (const std::size_t logger = text.rfind(" (");
        logger != std::string_view::npos &&
        (containsText(text.substr(logger), "kafka.") || containsText(text.substr(logger), "zookeeper.") ||
         text.ends_with(".logger)")) &&
        text.find(' ', logger + 1) > text.find(')', logger)) {
        text = text.substr(0, logger);
    }
    text.remove_prefix(std::min(text.find_first_not_of("]:| "), text.size()));
    if (const std::size_t context = text.find("] "); text.starts_with('[') && context != std::string_view::npos &&
                                                     !containsText(text.substr(0, context), "partition=")) {
        text.remove_prefix(context + 2);
    }
    std::string_view cause = quote.cause;
    const std::size_t package = cause.substr(0, cause.find_first_of(": ")).rfind('.');
    cause.remove_prefix(package == std::string_view::npos ? 0 : package + 1);
    if (!cause.empty() && (text.empty() || (text.starts_with("(kafka.") && text.ends_with(')')))) { // only the logger
        text = std::exchange(cause, {});
    }
    quote.text = safeQuote(text, decisiveWords(message, text));
    quote.cause = safeQuote(cause, decisiveWords(message, cause));
    quote.source = source;
}

bool startsWithException(std::string_view line)
{
    if (line.empty() || line.front() < 'a' || line.front() > 'z') {
        return false;
    }
    const std::string_view word = line.substr(0, line.find(' '));
    const std::string_view first = word.substr(0, word.find(':'));
    return first.find('.') != std::string_view::npos && (containsText(first, "Exception") || first.ends_with("Error"));
}

/// "at offset 5" at the start of a wrapped line is not one.
bool isStackFrame(std::string_view line)
{
    if (hasLiteralStart(line, "at ")) {
        const std::string_view method = line.substr(0, line.find(' ', 3));
        return method.find('.') < method.size() - 1;
    }
    return hasLiteralStart(line, "... ") && (line.ends_with(" more") || line.ends_with(" omitted"));
}

/// A log level, a timestamp or a part of a stack trace never continues a wrapped line.
bool startsLogLine(std::string_view line)
{
    constexpr std::array kStarts = {"Caused by", "FATAL ", "ERROR ", "WARN ", "INFO ", "DEBUG ", "TRACE "};
    line.remove_prefix(line.starts_with('[') ? 1 : 0);
    const bool dated = line.starts_with("20") && line.size() > 7 && line[4] == '-' && line[7] == '-';
    return line.empty() || dated || isStackFrame(line) ||
           std::ranges::any_of(kStarts, [&](const char* start) { return line.starts_with(start); });
}

/// Greater for a more specific message, and then for a longer location: a line break can only cut one short.
std::vector<std::array<std::ptrdiff_t, 3>> specificity(const std::vector<LogMatch>& matches)
{
    std::vector<std::array<std::ptrdiff_t, 3>> scores;
    for (const LogMatch& match : matches) {
        std::ptrdiff_t inFiles = 0;
        std::ptrdiff_t longest = 0;
        for (const LogPlace& place : match.places) {
            std::ptrdiff_t length = std::ssize(place.dir) + std::ssize(place.file);
            for (const std::optional<Offset>& number : {place.segment, place.offset}) {
                length += number ? std::ssize(std::to_string(number->value)) : 0;
            }
            longest = std::max(longest, length);
            inFiles += place.file.empty() ? 0 : length;
        }
        scores.push_back({logMessages().end() - std::ranges::find(logMessages(), match.message), longest, inFiles});
    }
    std::ranges::sort(scores, std::greater<>());
    return scores;
}

/// On a tie, joining wins only if it removed a location that is a part of another one.
bool isBetter(const std::vector<LogMatch>& joined, const std::vector<LogMatch>& before)
{
    const auto hasFragment = [](const LogMatch& match) {
        return std::ranges::any_of(match.places, [&](const LogPlace& place) {
            return place.file.empty() && !place.offset &&
                   std::ranges::count(match.places, place.dir, &LogPlace::dir) > 1;
        });
    };
    return std::pair(specificity(joined), -std::ranges::count_if(joined, hasFragment)) >
           std::pair(specificity(before), -std::ranges::count_if(before, hasFragment));
}

} // namespace

void MessageScanner::feed(std::string_view text)
{
    std::string plain;
    if (afterCr_ || containsText(text, "\r") || text.find('\0') != std::string_view::npos) {
        plain.resize(text.size());
        std::size_t length = 0;
        for (const char c : text) {
            if (c == '\0') {
                continue; // PowerShell redirects output as UTF-16, and the messages are ASCII
            }
            if (c != '\n' || !afterCr_) {
                plain[length++] = c == '\r' ? '\n' : c;
            }
            afterCr_ = c == '\r';
        }
        text = std::string_view(plain).substr(0, length);
    }
    std::string_view rest = text;
    if (head_.size() < kMaxWrappedBytes) {
        rest.remove_prefix(std::min(kMaxWrappedBytes - head_.size(), text.size()));
        head_.append(text.substr(0, text.size() - rest.size()));
        newestFirst_ = head_.size() == kMaxWrappedBytes && isNewestFirst(head_);
    }
    if (!newestFirst_) {
        return scan(text);
    }
    digest_.oldestLeftOut = digest_.oldestLeftOut || rest.size() > kMostReversedBytes - head_.size();
    head_.append(rest.substr(0, kMostReversedBytes - head_.size()));
}

LogDigest MessageScanner::scanReversed() const
{
    MessageScanner scanner(digest_.source);
    scanner.digest_.oldestLeftOut = digest_.oldestLeftOut;
    for (const NumberedLine& line : inLoggedOrder(head_)) {
        scanner.reversedLine_ = line.number;
        scanner.scan(line.text);
        scanner.endLine();
    }
    return scanner.finish();
}

void MessageScanner::scan(std::string_view text)
{
    while (!text.empty()) {
        const std::size_t end = text.find('\n');
        if (line_.empty() && end > 0 && end < kMaxLineBytes) { // needs no copy
            ++lineNumber_;
            takeLine(text.substr(0, end));
        } else {
            line_ += text.substr(0, std::min(end, kMaxLineBytes - line_.size()));
            if (end == std::string_view::npos) {
                return;
            }
            endLine();
        }
        text.remove_prefix(end + 1);
    }
}

void MessageScanner::endLine()
{
    ++lineNumber_;
    if (!line_.empty()) {
        takeLine(line_);
        line_.clear();
    }
}

void MessageScanner::takeLine(std::string_view line, bool mayBeJson)
{
    std::string plain;
    if (!isPlainAscii(line) &&
        (containsText(line, "\x1b") || containsText(line, "\xa0") || containsText(line, "\xe2\x80"))) {
        line = plain = plainText(line);
    }
    const BareLine bare = withoutPrefix(line);
    framed_ = framed_ || bare.text.size() < line.size();
    if (!bare.container.empty() && bare.container != container_) {
        selectContainer(bare.container);
    }
    std::optional<std::string> record = mayBeJson ? linesOfJsonRecord(bare.text) : std::nullopt;
    if (!record) {
        MessageScanner& scanner = selected_ == 0 ? *this : others_[selected_ - 1];
        scanner.lineNumber_ = lineNumber_;
        scanner.reversedLine_ = reversedLine_;
        const std::string_view text = bare.text.substr(0, kMaxEntryBytes);
        if (!scanner.takeText(text,
                              !digest_.source.empty() && container_.empty() && others_.size() + 1 < kMaxContainers)) {
            MessageScanner& next = others_.emplace_back(digest_.source);
            selected_ = others_.size();
            next.lineNumber_ = lineNumber_;
            next.reversedLine_ = reversedLine_;
            next.takeText(text, false);
        }
        return;
    }
    framed_ = true;
    if (std::optional<std::string> inner = linesOfJsonRecord(*record)) { // a JSON layout in Docker's JSON file
        record = std::move(inner);
    }
    for (const std::string_view each : piecesOf(*record, "\n")) {
        takeLine(each, false);
    }
}

void MessageScanner::selectContainer(std::string_view name)
{
    constexpr std::size_t kLongestName = 200;
    container_ = name;
    name = name.substr(0, kLongestName);
    if (digest_.container.empty()) {
        digest_.container = name;
    }
    const auto known = std::ranges::find(
        others_, name, [](const MessageScanner& each) -> std::string_view { return each.digest_.container; });
    if (known != others_.end()) {
        selected_ = static_cast<std::size_t>(known - others_.begin()) + 1;
    } else if (name != digest_.container && !digest_.source.empty() && others_.size() + 1 < kMaxContainers) {
        others_.emplace_back(digest_.source).digest_.container = name;
        selected_ = others_.size();
    } else {
        selected_ = 0;
    }
    if (selected_ == 0 && (digest_.source.empty() || others_.size() + 1 == kMaxContainers)) {
        endEntry();
    }
}

bool MessageScanner::takeText(std::string_view line, bool mayRefuse)
{
    while (!line.empty() && (line.front() == ' ' || line.front() == '\t')) {
        line.remove_prefix(1);
    }
    while (!line.empty() && (line.back() == ' ' || line.back() == '\t')) {
        line.remove_suffix(1);
    }
    if (line.empty() || hasLiteralStart(line, "Suppressed: ")) {
        return true;
    }
    inCrashDetails_ = inCrashDetails_ ? headOf(line).time == 0 || headOf(line).level == LogLevel::None
                                      : hasLiteralStart(line, "---------------  ");
    if (inCrashDetails_) {
        return true;
    }
    if (isStackFrame(line)) {
        // A broker that fails to start prints no version, but log4j2 names the jars.
        if (line.ends_with(']') && (!digest_.release || digest_.releaseAt < lastBoot_)) {
            const std::size_t jar = line.rfind("[kafka_2.");
            const std::size_t dash = line.find('-', jar);
            takeRelease(dash == std::string_view::npos ? "" : line.substr(dash + 1));
        }
        inBrokerMain_ =
            inBrokerMain_ || hasLiteralStart(line, "at kafka.Kafka$.") || hasLiteralStart(line, "at kafka.Kafka.");
        if (frames_.size() < kMaxFramesBytes) {
            frames_ += line;
        }
        return true;
    }
    constexpr std::string_view kCausedBy = "Caused by: ";
    const bool causedBy = hasLiteralStart(line, "Caused by");
    const bool exception = causedBy || startsWithException(line);
    // The value of metrics.recording.level looks like the level of a message.
    if (inSettings_ && !exception && takeSetting(line)) {
        return true;
    }
    const LineHead head = exception ? LineHead() : headOf(line);
    if (head.level == LogLevel::None && !exception && takeSetting(line)) {
        return true;
    }
    const bool gapOfDump = head.level == LogLevel::None && hasLiteralStart(entry_, "Non-consecutive offsets in") &&
                           containsText(line, " is followed by ");
    if (entry_.empty() || !(causedBy || (exception && !hasException_) || gapOfDump)) {
        endEntry();
        if (head.level != LogLevel::None && !takeAuthor(line, head, mayRefuse)) {
            return false;
        }
        beginEntry(line, head);
    } else if (exception) {
        entry_.resize(std::min(entry_.size(), kMaxEntryBytes)); // the innermost cause matters most
        causeStart_ = entry_.size() + (causedBy ? std::min(kCausedBy.size(), line.size()) : 0);
        const bool ofJvm = hasLiteralStart(line, "java.lang.OutOfMemoryError"); // printed behind any line
        level_ = std::max(level_, ofJvm ? LogLevel::Error : LogLevel::Warn);
    }
    hasException_ = hasException_ || exception;
    frames_.resize(exception ? 0 : frames_.size());
    if (exception || entry_.size() < kMaxEntryBytes) {
        entry_.append(line).push_back(' ');
    }
    return true;
}

/// Logs that were joined with cat go back in time where the next one begins. Otherwise another node ID means that the
/// broker was restarted with it, or that the lines of several are mixed.
bool MessageScanner::takeAuthor(std::string_view line, const LineHead& head, bool mayRefuse)
{
    constexpr std::int64_t kDisorderMs = 5'000; // among the threads of one broker
    const std::optional<std::int32_t> id = nodeIdIn(line.substr(head.size));
    const bool foreign = id && digest_.nodeId && id != digest_.nodeId;
    const auto isBefore = [&](std::int64_t time) { return head.time != 0 && head.time + kDisorderMs < time; };
    const bool jumps = isBefore(std::exchange(lastTime_, head.time));
    if (mayRefuse && (foreign ? isBefore(digest_.end.time) : jumps && beginsRun(matchEntry(line, false).event))) {
        return false;
    }
    if (id) {
        severalBrokers_ = severalBrokers_ || (foreign && lastBoot_.line <= lastNamedLine_);
        digest_.nodeId = id;
        lastNamedLine_ = lineNumber_;
    }
    return true;
}

/// A line of the settings that a broker or client prints. Only those that Seglens uses are kept, so no secret is.
bool MessageScanner::takeSetting(std::string_view line)
{
    const std::size_t blank = line.find(' ');
    if (blank == std::string_view::npos || !hasLiteralStart(line.substr(blank), " =") || !digest_.hasLevels) {
        return false;
    }
    endEntry();
    const std::string_view name = line.substr(0, blank);
    if (inSettings_ && defaultOfSetting(name) != nullptr) {
        const std::string_view value = withoutBlanks(line.substr(blank + 2, kMaxQuotedBytes));
        digest_.printed[std::string(name)] = value;
        if (name.ends_with(".id") && leadingNodeId(value)) {
            digest_.nodeId = leadingNodeId(value);
        }
    }
    return true;
}

void MessageScanner::beginEntry(std::string_view line, const LineHead& head)
{
    digest_.end = entryAt_ = {std::max(digest_.end.time, head.time), lineNumber_, reversedLine_};
    textStart_ = head.size;
    textEnd_ = line.size();
    if (head.level == LogLevel::None) { // it continues a message of several lines, unless the JVM printed it
        level_ = hasLiteralStart(line, "Exception in thread") ? LogLevel::Error : level_;
        return;
    }
    level_ = head.level;
    inSettings_ = false;
    digest_.hasLevels = true;
    digest_.ofBroker = digest_.ofBroker || digest_.nodeId || namesBrokerLogger(line);
}

RunEvent MessageScanner::eventOfEntry(RunEvent matched) const
{
    if (textStart_ > 0) {
        if (level_ == LogLevel::Fatal && !endsRun(matched)) {
            return inBrokerMain_ ? RunEvent::StartFailed : RunEvent::Halted;
        }
        return level_ == LogLevel::Info && endsRun(matched) ? RunEvent::None : matched; // such as the name of a thread
    }
    if (inBrokerMain_ && hasException_ && !digest_.hasLevels && matched == RunEvent::None) {
        return RunEvent::StartFailed; // only the stack trace was pasted
    }
    const bool ofClient = matched == RunEvent::StartFailed && entry_.starts_with("Exception in thread") &&
                          !inBrokerMain_ &&
                          (containsText(frames_, "kafka.clients.") || containsText(frames_, "kafka.admin.") ||
                           containsText(entry_, "kafka.common.errors."));
    return ofClient ? RunEvent::None : matched;
}

/// What the entry means with its stack trace and after the lines before it; null if nothing.
const LogMessage* MessageScanner::inContext(const EntryMatch& found) const
{
    static const LogMessage* const creation = &logMessage("topic-auto-created");
    static const LogMessage* const deletion = &logMessage("partition-deleted");
    static const LogMessage* const gaveUp = &logMessage("fetcher-gave-up");
    static const LogMessage* const leaderChanged = &logMessage("leader-changed");
    if (found.message == nullptr) {
        return found.event == RunEvent::StartFailed && hasException_ ? messageOfFrames(frames_) : nullptr;
    }
    if (found.message == creation) {
        const auto deleted = std::ranges::find(digest_.matches, deletion, &LogMatch::message);
        const auto isOfTopic = [&](const LogPlace& place) {
            return std::string_view(place.dir).substr(0, place.dir.rfind('-')) == found.values.name;
        };
        return deleted != digest_.matches.end() && std::ranges::any_of(deleted->places, isOfTopic)
                   ? &logMessage("topic-came-back")
                   : creation;
    }
    // A follower also marks a partition as failed while it waits for the new leader epoch.
    if (found.message == gaveUp && level_ == LogLevel::Warn) {
        constexpr std::int64_t kAtOnceMs = 10'000; // a real failure also logs an ERROR
        const auto awaits = std::ranges::find(digest_.matches, leaderChanged, &LogMatch::message);
        return awaits != digest_.matches.end() && entryAt_.time - awaits->last.at.time <= kAtOnceMs ? leaderChanged
                                                                                                    : gaveUp;
    }
    if (deletesNewRecords(found)) {
        return &kDeletedWhenNew;
    }
    if (trustsZerosOfIndex(found)) {
        return &kDeletedForZeroTime;
    }
    return hasException_ ? refinedByFrames(found.message, frames_) : found.message;
}

void MessageScanner::endEntry()
{
    if (entry_.empty()) {
        return;
    }
    EntryMatch found = matchEntry(entry_, level_ >= LogLevel::None);
    found.event = eventOfEntry(found.event >= RunEvent::CreatesLog ? takeMark(found) : found.event);
    takeEvent(found.event);
    static const LogMessage* const noZooKeeper = &logMessage("zookeeper-unreachable");
    if (const std::deque<LogDigest::Event>& events = digest_.events;
        found.message == noZooKeeper && !events.empty() &&
        (events.back().kind == RunEvent::Signal || events.back().kind == RunEvent::Stopping)) {
        takeEvent(RunEvent::StopsWithoutZooKeeper);
    }
    found.message = inContext(found);
    const bool isError = level_ >= LogLevel::Error
                             ? textStart_ > 0 || hasException_ || endsRun(found.event)
                             : hasException_ && (level_ == LogLevel::None || lineNumber_ <= kLongestExcerpt);
    if (found.message != nullptr) {
        takeRecovery(found);
        LogMatch& match = knownMessage(found);
        count(match, std::move(found));
    } else if (isError || found.event == RunEvent::Halted) {
        count(unknownError(), std::move(found));
    }
    entry_.clear();
    causeStart_ = 0;
    hasException_ = inBrokerMain_ = false;
}

RunEvent MessageScanner::takeClusterId()
{
    constexpr std::size_t kNameAndId = 35;
    clusterId_ = entry_.substr(entry_.find("Cluster ID = "), kNameAndId);
    if (clusterId_ == servedClusterId_) { // the starts since then only had a wrong address
        std::deque<LogDigest::Event>& events = digest_.events;
        const auto ready = std::ranges::find(events.rbegin(), events.rend(), RunEvent::Ready, &LogDigest::Event::kind);
        const auto isNew = [](const LogDigest::Event& each) { return each.kind == RunEvent::NewMetadata; };
        events.erase(std::remove_if(ready.base(), events.end(), isNew), events.end());
    }
    return servedClusterId_.empty() || servedClusterId_ == clusterId_ ? RunEvent::None : RunEvent::NewMetadata;
}

/// Returns what the line means for the run.
RunEvent MessageScanner::takeMark(const EntryMatch& found)
{
    const RunEvent ofRun = found.event <= RunEvent::LoadsLog ? RunEvent::HasLogs : RunEvent::None;
    const std::string& dir = found.ofEvent.place.dir;
    const LogMark mark{entryAt_, found.event, found.ofEvent.numbers.empty() ? 0 : found.ofEvent.numbers.front()};
    const bool showsEnd = mark.kind == RunEvent::LoadsLog || mark.kind == RunEvent::ShowsLogEnd;
    // Up to Kafka 2.5 a new log is loaded too. A move between disks creates and removes a copy.
    if (dir.empty() || (showsEnd && mark.end <= 0) || (!showsEnd && containsText(entry_, "-future")) ||
        (digest_.marks.size() == kMaxMarkedPartitions && !digest_.marks.contains(dir))) {
        return ofRun;
    }
    std::vector<LogMark>& marks = digest_.marks[dir];
    if (!marks.empty() && marks.back().kind == mark.kind && marks.back().at > lastBoot_) {
        marks.pop_back();
    } else if (marks.size() == kMaxMarksOfPartition) {
        marks.erase(marks.begin());
    }
    marks.push_back(mark);
    return ofRun;
}

std::optional<LogMoment> MessageScanner::creationOf(const LogMessage& message) const
{
    LogPlace place;
    completePlace(place, message, entry_);
    const auto marks = digest_.marks.find(place.dir);
    if (marks == digest_.marks.end()) {
        return std::nullopt;
    }
    const auto created =
        std::ranges::find(marks->second.rbegin(), marks->second.rend(), RunEvent::CreatesLog, &LogMark::kind);
    return created == marks->second.rend() ? std::nullopt : std::optional(created->at);
}

void MessageScanner::takeEvent(RunEvent event)
{
    std::deque<LogDigest::Event>& events = digest_.events;
    const bool boots = beginsRun(event);
    if (boots) {
        forgetRefusedFormat();
    }
    if (event == RunEvent::PrintsClusterId) {
        event = takeClusterId();
    } else if (event == RunEvent::Ready) {
        servedClusterId_ = clusterId_;
    }
    if (event == RunEvent::PrintsSettings) {
        inSettings_ = digest_.ofBroker = true;
        digest_.printedAt = entryAt_;
    } else if (event == RunEvent::PrintsVersion) {
        takeRelease(printedRelease(entry_));
    } else if (event == RunEvent::PrintsTopic) {
        takeTopic();
    } else if (boots || (event != RunEvent::None && (events.empty() || events.back().kind != event))) {
        events.push_back({entryAt_, event});
    }
    if (event == RunEvent::HasLogs) {
        takeTopic();
    }
    if (boots || event == RunEvent::Joined || (event >= RunEvent::Ready && event <= RunEvent::Halted)) {
        phaseBegan_ = entryAt_;
    }
    if (events.size() > kMaxEvents) {
        events.pop_front();
    }
    if (boots) {
        digest_.ofBroker = true;
        severalBrokers_ = severalBrokers_ || (lastBoot_.line > 0 && container_ != bootContainer_);
        bootContainer_ = container_;
        lastBoot_ = entryAt_;
    }
}

/// The partitions that have a leader again no longer count as being without one.
void MessageScanner::takeRecovery(const EntryMatch& found)
{
    static const LogMessage* const elected = &logMessage("leader-elected");
    static const LogMessage* const offline = &logMessage("no-leader");
    constexpr std::size_t kMaxLeaderless = 20'000;
    if (found.message == offline) { // an empty name stays for good
        leaderless_.insert(leaderless_.size() < kMaxLeaderless ? found.values.place.dir : "");
    } else if (found.message == elected && leaderless_.erase(found.values.place.dir) > 0) {
        const auto outage = std::ranges::find(digest_.matches, offline, &LogMatch::message);
        std::erase(outage->places, found.values.place);
        outage->over = leaderless_.empty();
    }
}

/// Confluent's images print that refusal at every start, and carry on.
void MessageScanner::forgetRefusedFormat()
{
    static const LogMessage* const refusal = &logMessage("already-formatted");
    if (const auto match = std::ranges::find(digest_.matches, refusal, &LogMatch::message);
        match != digest_.matches.end()) {
        std::erase(digest_.events, LogDigest::Event{match->last.at, RunEvent::StartFailed});
        digest_.matches.erase(match);
    }
}

/// The partition is far younger than retention.ms.
bool MessageScanner::deletesNewRecords(const EntryMatch& found) const
{
    static const LogMessage* const byTime = &logMessage("deleted-by-time");
    constexpr std::int64_t kNewMs = 900'000; // three retention checks
    const std::optional<LogMoment> created = found.message == byTime ? creationOf(*byTime) : std::nullopt;
    return created && created->time != 0 &&
           entryAt_.time - created->time < std::min(kNewMs, found.values.numbers.front() / 2);
}

/// A segment gets its timestamp from the index only at startup. Later, a 0 comes from a producer.
bool MessageScanner::trustsZerosOfIndex(const EntryMatch& found) const
{
    static const LogMessage* const onArrival = &logMessage("deleted-on-arrival");
    constexpr std::int64_t kFirstChecksMs = 900'000;
    return found.message == onArrival && found.values.numbers[1] == 0 && !(creationOf(*onArrival) > lastBoot_) &&
           (lastBoot_.time == 0 || entryAt_.time - phaseBegan_.time < kFirstChecksMs);
}

void MessageScanner::takeTopic()
{
    std::optional<LoggedTopic> topic = level_ == LogLevel::Info ? loggedTopicOf(entry_) : std::nullopt;
    if (topic && (digest_.topics.size() < kMaxTopics || digest_.topics.contains(topic->name))) {
        digest_.topics[topic->name] = std::move(topic->settings);
    }
}

void MessageScanner::takeRelease(std::string_view text)
{
    if (const std::optional<Release> release = releaseOfBuild(text); release && isKnownRelease(*release)) {
        digest_.release = release;
        digest_.releaseAt = entryAt_;
    }
}

LogMatch& MessageScanner::knownMessage(const EntryMatch& found)
{
    std::vector<LogMatch>& matches = digest_.matches;
    const auto known = std::ranges::find_if(
        matches, [&](const LogMatch& each) { return each.message == found.message && each.kind == found.values.name; });
    if (known != matches.end()) {
        return *known;
    }
    if (std::ranges::count(matches, found.message, &LogMatch::message) == kMaxNamesOfMessage) {
        matches.erase(std::ranges::min_element(
            matches, {}, [&](const LogMatch& each) { return std::pair(each.message != found.message, each.last.at); }));
    }
    return matches.emplace_back(LogMatch{.message = found.message, .kind = found.values.name});
}

/// Of a message that is counted by name, the name with which it has lasted longest up to the end.
void MessageScanner::keepBusiestNames()
{
    constexpr std::int64_t kJustNowMs = 600'000;
    const auto weight = [this](const LogMatch& each) {
        return std::tuple(each.last.at.time + kJustNowMs >= digest_.end.time, recurrenceOf(each.bursts, {}).minutes,
                          each.count);
    };
    std::vector<LogMatch> kept;
    for (LogMatch& match : digest_.matches) {
        match.kind.clear();
        if (const auto other = std::ranges::find(kept, match.message, &LogMatch::message); other == kept.end()) {
            kept.push_back(std::move(match));
        } else if (weight(match) > weight(*other)) {
            *other = std::move(match);
        }
    }
    digest_.matches = std::move(kept);
}

LogMatch& MessageScanner::unknownError()
{
    const std::string_view entry = entry_;
    std::string kind = kindOfError(entry.substr(textStart_, textEnd_ - textStart_),
                                   causeStart_ > 0 ? entry.substr(causeStart_) : std::string_view());
    std::vector<LogMatch>& errors = digest_.errors;
    if (const auto known = std::ranges::find(errors, kind, &LogMatch::kind); known != errors.end()) {
        return *known;
    }
    if (errors.size() == kMaxErrorKinds) {
        const auto oldest = std::ranges::min_element(errors, {}, [this](const LogMatch& each) {
            return std::pair(each.ending && each.ending->at > lastBoot_, each.last.at);
        });
        digest_.otherErrors += oldest->count;
        errors.erase(oldest);
    }
    return errors.emplace_back(LogMatch{.message = &kUnknownError, .kind = std::move(kind)});
}

void MessageScanner::addToBursts(LogMatch& match) const
{
    constexpr std::int64_t kPauseMs = 5'000;
    std::vector<LogBurst>& bursts = match.bursts;
    if (!bursts.empty() && bursts.back().last >= phaseBegan_ && entryAt_.time - bursts.back().last.time < kPauseMs) {
        bursts.back().last = entryAt_;
        ++bursts.back().count;
        return;
    }
    if (bursts.size() == kMaxBursts) {
        bursts.erase(bursts.begin());
    }
    bursts.push_back({entryAt_, entryAt_});
}

void MessageScanner::count(LogMatch& match, EntryMatch found)
{
    constexpr std::int64_t kOneFailureMs = 60'000;
    match.firstLine = ++match.count == 1 ? entryAt_.lineInFile() : match.firstLine;
    match.over = false;
    addToBursts(match);
    LogQuote& quote = match.last;
    constexpr std::int64_t kEchoMs = 1'000;
    if (match.count > 1 && level_ == LogLevel::Info && quote.level >= LogLevel::Error && entryAt_.time != 0 &&
        entryAt_.time - quote.at.time < kEchoMs) {
        return; // the error says more than the line that follows from it
    }
    quote.at = entryAt_;
    quote.level = level_;
    quote.event = found.event;
    quote.text.assign(entry_, textStart_, std::min(textEnd_ - textStart_, kMaxQuotedBytes));
    quote.cause.assign(entry_, causeStart_, causeStart_ > 0 ? kMaxQuotedBytes : 0);
    quote.values = std::move(found.values);
    quote.ofOwnRead = match.message->impact == Impact::Reads &&
                      (containsText(entry_, "[ReplicaManager broker=") || containsText(entry_, "[Replica Manager on"));
    LogPlace& place = quote.values.place;
    // A log can consist of INFO lines about groups and connections, whose answers name no partition.
    const Impact impact = match.message->impact;
    if (level_ != LogLevel::Info || !match.message->findings.empty() ||
        (impact != Impact::Problem && impact < Impact::Wrapper)) {
        completePlace(place, *match.message, entry_);
    }
    if (endsRun(found.event) &&
        (!match.ending || match.ending->at < lastBoot_ || entryAt_.time > match.ending->at.time + kOneFailureMs ||
         (match.ending->cause.empty() && causeStart_ > 0))) {
        match.ending = quote;
    }
    const auto index = static_cast<std::size_t>(std::ranges::find(match.places, place) - match.places.begin());
    if (index == kMaxPlacesOfMessage) {
        match.morePlaces = true;
        return;
    }
    if (index == match.places.size()) {
        match.places.push_back(place);
    }
    if (match.message->impact == Impact::Deletion) {
        match.byPartition.resize(match.places.size());
        match.byPartition[index] = quote;
    }
}

/// A terminal breaks lines inside words, at exactly its width. A mail program breaks before a word that does not fit.
LogDigest MessageScanner::scanUnwrapped(bool insideWords) const
{
    constexpr std::size_t kNarrowestWrap = 30;
    std::vector<std::string_view> lines = piecesOf(head_, "\n");
    std::size_t width = kNarrowestWrap;
    for (std::string_view& line : lines) {
        line.remove_prefix(line.starts_with('>') && !insideWords ? std::min(line.find_first_not_of("> "), line.size())
                                                                 : 0);
        const bool breakable = insideWords || withoutBlanks(line).find(' ') != std::string_view::npos;
        width = breakable && !isStackFrame(withoutBlanks(line)) ? std::max(width, line.size()) : width;
    }
    MessageScanner scanner;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const std::string_view next = i + 1 < lines.size() ? withoutBlanks(lines[i + 1]) : "";
        const std::size_t needed = 1 + (insideWords ? 0 : std::min(next.find(' '), next.size()));
        scanner.scan(insideWords ? lines[i] : withoutBlanks(lines[i]));
        if (startsLogLine(next) || lines[i].size() + needed < width || isStackFrame(withoutBlanks(scanner.line_))) {
            scanner.endLine();
            scanner.lineNumber_ = static_cast<std::int64_t>(i) + 1;
        } else if (!insideWords || lines[i].size() < width) {
            scanner.scan(" ");
        }
    }
    scanner.endEntry();
    return std::move(scanner.digest_);
}

void MessageScanner::finishOthers()
{
    std::set<std::optional<std::int32_t>> nodes = {digest_.nodeId};
    for (MessageScanner& other : others_) {
        other.framed_ = true;
        other.severalBrokers_ = other.severalBrokers_ || (severalBrokers_ && container_.empty());
        LogDigest& log = digest_.others.emplace_back(other.finish());
        if (!log.container.empty() &&
            !nodes.insert(log.nodeId).second) { // two containers with one ID are still two brokers
            log.nodeId.reset();
        }
    }
}

LogDigest MessageScanner::finish()
{
    if (newestFirst_ || (head_.size() < kMaxWrappedBytes && isNewestFirst(head_))) {
        return scanReversed();
    }
    if (!line_.empty()) {
        endLine();
    }
    endEntry();
    if (head_.size() < kMaxWrappedBytes && lineNumber_ > 1 && !framed_ && !inCrashDetails_ && others_.empty()) {
        for (const bool insideWords : {false, true}) {
            if (LogDigest unwrapped = scanUnwrapped(insideWords); isBetter(unwrapped.matches, digest_.matches)) {
                digest_.matches = std::move(unwrapped.matches);
                digest_.errors = std::move(unwrapped.errors);
            }
        }
    }
    keepBusiestNames();
    severalBrokers_ =
        severalBrokers_ || (container_.empty() && std::ranges::any_of(others_, &MessageScanner::severalBrokers_));
    if (severalBrokers_) { // their starts would look like the restarts of one
        std::erase_if(digest_.events, [](const LogDigest::Event& each) { return !endsRun(each.kind); });
        digest_.nodeId.reset();
    }
    for (std::vector<LogMatch>* const list : {&digest_.matches, &digest_.errors}) {
        for (LogMatch& match : *list) {
            const auto makeQuoteSafe = [&](LogQuote& quote) { makeSafe(quote, *match.message, digest_.source); };
            makeQuoteSafe(match.last);
            std::ranges::for_each(match.byPartition, makeQuoteSafe);
            if (match.ending) {
                makeQuoteSafe(*match.ending);
            }
        }
    }
    digest_.end.line = lineNumber_;
    finishOthers();
    return std::move(digest_);
}

} // namespace core
