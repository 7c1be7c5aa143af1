#include "core/evidence/log_messages.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <charconv>
#include <cstring>

#include "core/base/pieces.h"
#include "core/evidence/message_rows.h"
#include "core/format/file_name.h"

namespace core {

namespace {

struct EventRow {
    RunEvent event;
    std::initializer_list<std::string_view> patterns;
};

const EventRow kEventRows[] = {
    {RunEvent::StartFailed,
     {"Fatal error during Kafka", "Fatal error during broker startup", "Fatal error during controller startup",
      "Exiting Kafka", "Exception in thread \"main\"", "error in one of the threads during logs loading",
      "Shutting down because we were unable to register", "Error starting LogManager", "writable] FAILED"}},
    {RunEvent::Halted,
     {"Shutdown broker because", "Encountered fatal fault", "Halting because", "Halting broker because",
      "Halting due to", "Exiting because", "Terminating due to java.lang.OutOfMemoryError"}},
    {RunEvent::DirFailed, {"Stopping serving logs in dir", "Stopping serving replicas in dir", "LogDirFailureChannel"}},
    {RunEvent::CleanerFailed, {") as uncleanable", "kafka-log-cleaner-thread-*Error due to"}},
    {RunEvent::Launched, {"Registered kafka:type=kafka.Log4jController", "===> Launching kafka ..."}},
    {RunEvent::Starting, {"Registered signal handlers for"}},
    {RunEvent::StartingServer, {" starting (kafka.server.KafkaServer)", "Connecting to zookeeper on"}},
    {RunEvent::ControllerRole, {"] Starting controller"}},
    {RunEvent::StartingBroker, {"] Starting broker"}},
    {RunEvent::LoadingLogs, {"Loading logs"}},
    {RunEvent::HasLogs, {"Created log for partition", "Completed load of Log(", "Completed load of log "}},
    {RunEvent::NewLogDir, {" not found, creating it"}},
    {RunEvent::LoadedNothing, {"Loaded 0 logs in"}},
    {RunEvent::LoadedLogs, {"Loaded {n} logs in", "Logs loading complete"}},
    {RunEvent::Ready, {"Kafka Server started", "[KafkaServer id={n}] started", "[Kafka Server {n}], started"}},
    {RunEvent::Signal, {"Terminating process due to signal"}},
    {RunEvent::Stopping,
     {"[KafkaServer id={n}] shutting down", "[Kafka Server {n}], shutting down",
      "[BrokerServer id={n}] shutting down"}},
    {RunEvent::ShutDown, {"shut down completed", "App info kafka.server for"}},
    {RunEvent::NoVoters, {"Starting voters are VoterSet(voters=*}) "}},
    {RunEvent::NewMetadata,
     {"Epoch incremented to 1 ", "incremented epoch to 1 ", "list of topics in the cluster: Set()",
      "list of topics in the cluster: HashSet()", "The metadata log appears to be empty"}},
    {RunEvent::PrintsClusterId, {"Cluster ID = "}},
    {RunEvent::PrintsSettings, {"KafkaConfig values:"}},
    {RunEvent::PrintsTopic,
     {"Updating topic *with new configuration", "Creating topic *with configuration",
      "Processing override for entityPath: topics/"}},
    {RunEvent::PrintsVersion, {"Kafka version: ", "Kafka version : ", "environment:java.class.path=*kafka_2."}},
};

constexpr auto kEndsWord = [] {
    std::array<bool, 256> ends = {};
    for (const char c : std::string_view(" \t()[]{}'\",;:=")) {
        ends[static_cast<unsigned char>(c)] = true;
    }
    return ends;
}();

/// Removes the word at the start of `text`, and returns it without a full stop.
std::string_view takeWord(std::string_view& text)
{
    std::size_t size = 0;
    while (size < text.size() && !kEndsWord[static_cast<unsigned char>(text[size])]) {
        ++size;
    }
    std::string_view word = text.substr(0, size);
    text.remove_prefix(size);
    while (word.ends_with('.')) {
        word.remove_suffix(1);
    }
    return word;
}

/// Kafka 4 writes some partitions as "TOPIC_ID:orders-0".
void skipTopicId(std::string_view& text)
{
    constexpr std::size_t kIdSize = 22;
    if (text.size() > kIdSize + 1 && text[kIdSize] == ':' &&
        text.substr(0, kIdSize + 2).find(' ') == std::string_view::npos) {
        text.remove_prefix(kIdSize + 1);
    }
}

bool capture(std::string_view name, std::string_view& text, LogValues& values)
{
    if (name == "{end}") {
        return withoutBlanks(text).empty();
    }
    if (name == "{name}") {
        constexpr std::size_t kLongestName = 255;
        values.name = takeWord(text).substr(0, kLongestName);
        return true;
    }
    if (name == "{same}") {
        return takeWord(text) == values.name;
    }
    if (name == "{dir}") {
        skipTopicId(text);
        const std::string_view word = takeWord(text);
        values.place.dir = parsePartitionDirName(word) ? word : std::string_view();
        return true;
    }
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (error != std::errc{}) {
        return false;
    }
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (name == "{segment}" || name == "{offset}") {
        (name == "{segment}" ? values.place.segment : values.place.offset) = Offset{number};
    } else {
        values.numbers.push_back(number);
    }
    return name != "{count}" || number > 0;
}

/// Matches at the start of `text`. A "*" stops at the first occurrence of what follows it, so nothing backtracks.
bool matchPattern(std::string_view pattern, std::string_view text, LogValues& values)
{
    while (!pattern.empty()) {
        if (pattern[0] == '{') {
            const std::string_view name = pattern.substr(0, pattern.find('}') + 1);
            if (!capture(name, text, values)) {
                return false;
            }
            pattern.remove_prefix(name.size());
            continue;
        }
        const bool skips = pattern[0] == '*';
        pattern.remove_prefix(skips ? 1 : 0);
        const std::string_view literal = pattern.substr(0, std::min(pattern.find('*'), pattern.find('{')));
        const std::size_t start = (skips ? text : text.substr(0, literal.size())).find(literal);
        if (start == std::string_view::npos) {
            return false;
        }
        text.remove_prefix(start + literal.size());
        pattern.remove_prefix(literal.size());
    }
    return true;
}

/// Patterns are hashed by their first six bytes, so an entry is read once however many there are.
class PatternIndex {
public:
    PatternIndex()
    {
        for (const LogMessage* message : logMessages()) {
            std::ranges::for_each(message->patterns, [&](std::string_view text) { add(text, message, {}); });
        }
        for (const EventRow& row : kEventRows) {
            std::ranges::for_each(row.patterns, [&](std::string_view text) { add(text, nullptr, row.event); });
        }
    }

    EntryMatch match(std::string_view entry, bool withFallbacks) const
    {
        std::array<std::uint8_t, kMostPatterns> attempts = {};
        EntryMatch found;
        std::size_t messageRank = kMostPatterns;
        std::size_t eventRank = kMostPatterns;
        const char* const end = entry.data() + entry.size();
        if (entry.size() < kHashedBytes) {
            return found;
        }
        const char* const last = end - kHashedBytes;
        for (const char* at = nextCandidate(entry.data(), last); at <= last; at = nextCandidate(at + 1, last)) {
            for (std::size_t rank = first_[bucketOf(at)]; rank != 0; rank = patterns_[rank].next) {
                const Pattern& each = patterns_[rank];
                const std::string_view text(at, end);
                // Most candidates differ in their last byte, which is cheaper to compare than all.
                if (text.size() < each.start.size() || at[each.start.size() - 1] != each.start.back()) {
                    continue;
                }
                std::size_t& best = each.message != nullptr ? messageRank : eventRank;
                if (rank >= best || attempts[rank] == each.mostAttempts || !text.starts_with(each.start) ||
                    (!withFallbacks && each.message != nullptr && each.message->impact == Impact::Fallback)) {
                    continue;
                }
                ++attempts[rank];
                if (LogValues values; matchPattern(each.text, text, values) && each.accepts(values)) {
                    best = rank;
                    if (each.message != nullptr) {
                        found.message = each.message;
                        found.values = std::move(values);
                    } else {
                        found.event = each.event;
                    }
                }
            }
        }
        return found;
    }

private:
    static constexpr std::size_t kMostPatterns = 1024;
    static constexpr std::size_t kHashedBytes = 6;
    static constexpr unsigned kBucketBits = 16;

    struct Pattern {
        std::string_view text = {};
        std::string_view start = {}; // up to the first "*" or value
        const LogMessage* message = nullptr;
        RunEvent event = RunEvent::None;
        std::uint16_t next = 0; // in its bucket
        std::uint8_t mostAttempts = 0;

        bool accepts(const LogValues& values) const
        {
            return message == nullptr || message->holds == nullptr || message->holds(values);
        }
    };

    static std::size_t bucketOf(const char* hashedBytes)
    {
        std::uint32_t first = 0;
        std::uint16_t rest = 0;
        std::memcpy(&first, hashedBytes, sizeof first);
        std::memcpy(&rest, hashedBytes + sizeof first, sizeof rest);
        return ((first + rest * 257U) * 0x9E3779B1U) >> (32 - kBucketBits);
    }

    /// The next position at which a pattern may start; `last` + 1 if there is none.
    const char* nextCandidate(const char* at, const char* last) const
    {
        while (last - at >= 4 && (first_[bucketOf(at)] | first_[bucketOf(at + 1)] | first_[bucketOf(at + 2)] |
                                  first_[bucketOf(at + 3)]) == 0) {
            at += 4;
        }
        while (at <= last && first_[bucketOf(at)] == 0) {
            ++at;
        }
        return at;
    }

    void add(std::string_view text, const LogMessage* message, RunEvent event)
    {
        assert(patterns_.size() < kMostPatterns && text.substr(0, text.find_first_of("*{")).size() >= kHashedBytes);
        std::uint16_t& first = first_[bucketOf(text.data())];
        // A "*" reads to the end, which would take quadratic time if it were tried everywhere.
        constexpr std::uint8_t kMostAttempts = 4;
        const std::string_view start = text.substr(0, text.find_first_of("*{"));
        const bool searchesRest = text.substr(start.size()).starts_with('*');
        patterns_.push_back({text, start, message, event, first, searchesRest ? std::uint8_t{1} : kMostAttempts});
        first = static_cast<std::uint16_t>(patterns_.size() - 1);
    }

    std::vector<Pattern> patterns_ = std::vector<Pattern>(1); // by rank; 0 ends a bucket
    std::array<std::uint16_t, std::size_t{1} << kBucketBits> first_ = {};
};

} // namespace

std::span<const LogMessage* const> logMessages()
{
    static const std::vector<const LogMessage*> all = [] {
        std::vector<const LogMessage*> joined;
        for (const std::span<const LogMessage> table :
             {segmentMessages(), directoryMessages(), launchMessages(), writeMessages(), retentionMessages(),
              brokerMessages(), networkMessages(), clientMessages()}) {
            for (const LogMessage& message : table) {
                joined.push_back(&message);
            }
        }
        std::ranges::stable_sort(joined, {},
                                 [](const LogMessage* each) { return std::max(each->impact, Impact::Note); });
        joined.insert(joined.end(),
                      {&kKilledInRecovery, &kKilledInStartup, &kKilledWhileRunning, &kShutdownWithoutZooKeeper,
                       &kStoppedRepeatedly, &kStillRecovering, &kRestartedEmpty, &kStartedEmpty, &kNewBrokerId,
                       &kVotersMissing, &kMetadataLost, &kDeletedWhenNew, &kCauseMissing, &kUnknownError});
        return joined;
    }();
    return all;
}

const LogMessage& logMessage(std::string_view id)
{
    const auto found = std::ranges::find_if(logMessages(), [&](const LogMessage* each) { return each->id == id; });
    assert(found != logMessages().end());
    return **found;
}

const LogMessage* refinedByFrames(const LogMessage* message, std::string_view frames)
{
    struct Rule {
        std::string_view general;
        std::string_view frame;
        std::string_view exact;
        std::string_view caller = {};
    };
    static constexpr auto kRules = std::to_array<Rule>({
        {"out-of-memory", "SkimpyOffsetMap.<init>", "cleaner-buffer-exceeds-heap"},
        {"out-of-memory", "NetworkReceive.readFrom", "response-exhausts-memory", "NetworkClient.poll"},
        {"out-of-memory", "NetworkReceive.readFrom", "request-exhausts-memory", "kafka.network.Processor"},
        {"invalid-setting", "getLogConfigs", "topic-setting-invalid"},
        {"file-missing", "Utils.flushDir", "segment-closed"},
        {"file-missing", "Utils.loadProps", "properties-unreadable"},
    });
    const auto* const rule = std::ranges::find_if(kRules, [&](const Rule& each) {
        return each.general == message->id && frames.find(each.frame) != std::string_view::npos &&
               frames.find(each.caller) != std::string_view::npos;
    });
    return rule == kRules.end() ? message : &logMessage(rule->exact);
}

const LogMessage* messageOfFrames(std::string_view frames)
{
    static constexpr auto kParts = std::to_array<std::pair<std::string_view, std::string_view>>({
        {"kafka.server.KafkaConfig", "invalid-setting"},
        {"kafka.common.config.", "invalid-setting"},
        {"ConnectStringParser", "invalid-setting"},
        {"kafka.security.auth.ResourceType", "authorizer-failed"},
        {"Authorizer.loadCache", "authorizer-failed"},
        {"kafka.common.security.", "security-setting"},
        {"at kafka.log.", "log-loading-failed"},
        {"kafka.storage.internals.", "log-loading-failed"},
        {"kafka.raft.", "raft-failed"},
    });
    const auto* const innermost =
        std::ranges::min_element(kParts, {}, [&](const auto& each) { return frames.find(each.first); });
    const std::size_t at = frames.find(innermost->first);
    const auto isOfPlugIn = [](std::string_view word) {
        const auto has = [word](std::string_view part) { return word.find(part) < word.find('('); };
        return word.find('(') != std::string_view::npos &&
               std::ranges::none_of(std::array{"java.", "jdk.", "sun.", "scala.", "kafka.", "org.apache."}, has);
    };
    return at == std::string_view::npos || std::ranges::any_of(piecesOf(frames.substr(0, at), " \t\n"), isOfPlugIn)
               ? nullptr
               : &logMessage(innermost->second);
}

std::string_view decisiveWords(const LogMessage& message, std::string_view text)
{
    std::string_view longest;
    for (const std::string_view pattern : message.patterns) {
        for (const std::string_view part : piecesOf(pattern, "*{}")) {
            longest = part.size() > longest.size() && text.find(part) != std::string_view::npos ? part : longest;
        }
    }
    return longest;
}

EntryMatch matchEntry(std::string_view entry, bool withFallbacks)
{
    static const PatternIndex index;
    EntryMatch match = index.match(entry, withFallbacks);
    if (match.event == RunEvent::NoVoters && entry.find("(voters={})") == std::string_view::npos) {
        match.event = RunEvent::None; // a pattern cannot contain a brace
    }
    if (match.message != nullptr && match.message->course >= Course::EndsStart) {
        match.event = match.message->course == Course::EndsStart ? RunEvent::StartFailed : RunEvent::Halted;
    }
    return match;
}

void completePlace(LogPlace& place, const LogMessage& message, std::string_view entry)
{
    std::string_view previous;
    for (std::string_view rest = entry; !rest.empty() && (place.file.empty() || place.dir.empty());) {
        const bool afterPartition = previous.ends_with("artition");
        if (afterPartition) {
            skipTopicId(rest);
        }
        const std::string_view word = takeWord(rest);
        const bool mayBePath = word.find("0000") != std::string_view::npos ||
                               word.find('/') != std::string_view::npos || word.find('\\') != std::string_view::npos ||
                               word.ends_with("checkpoint");
        if (const LogPlace path = mayBePath && place.file.empty() ? placeOfPath(word) : LogPlace();
            !path.file.empty()) {
            place.file = path.file;
            place.segment = path.segment ? path.segment : place.segment;
            place.dir = path.dir.empty() ? place.dir : path.dir;
        } else if (place.dir.empty() && (afterPartition || rest.starts_with(" in dir ")) &&
                   parsePartitionDirName(word)) {
            place.dir = word;
        }
        previous = word.empty() ? previous : word;
        rest.remove_prefix(rest.empty() ? 0 : 1);
    }
    // Consumers put the offset in front of the cause.
    if (LogValues named; message.file == ".log" && matchPattern("* at offset {offset} is invalid", entry, named)) {
        place.offset = named.place.offset;
    }
    if (message.file.starts_with('.') && place.segment) {
        place.file = segmentFileName(*place.segment, message.file);
    } else if (!message.file.empty() && !message.file.starts_with('.')) {
        place.file = message.file;
    }
    if (!place.file.empty() && isRootFile(parseFileName(place.file).kind)) {
        place.dir.clear();
    }
    if (message.impact == Impact::Deletion) {
        place = {.dir = place.dir}; // its files are gone
    }
}

bool isKafkaFileName(std::string_view name)
{
    const FileName parsed = parseFileName(name);
    return parsed.kind != FileKind::Foreign && (parsed.base || parsed.kind > FileKind::ProducerSnapshot);
}

LogPlace placeOfPath(std::string_view path)
{
    auto parts = piecesOf(path, "/\\");
    std::erase(parts, std::string_view());
    if (parts.empty() || !isKafkaFileName(parts.back())) {
        return {};
    }
    const FileName name = parseFileName(parts.back());
    LogPlace place{.file = std::string(parts.back()), .segment = name.base};
    parts.pop_back();
    if (!parts.empty() && !isRootFile(name.kind) && parsePartitionDirName(parts.back())) {
        place.dir = parts.back();
    }
    return place;
}

} // namespace core
