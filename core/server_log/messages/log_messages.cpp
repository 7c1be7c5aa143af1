#include "core/server_log/messages/log_messages.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <charconv>
#include <cstring>
#include <utility>

#include "core/base/pieces.h"
#include "core/format/file_name.h"
#include "core/server_log/messages/message_rows.h"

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
    {RunEvent::CreatesLog, {"Created log for partition {dir}"}},
    {RunEvent::LoadsLog,
     {"Completed load of Log(dir={dir}*logEndOffset={n}", "partition={dir}*Completed load of log *log end offset {n}",
      "Completed load of log {dir}*log end offset {n}"}},
    {RunEvent::HasLogs, {"Completed load of Log(", "Completed load of log "}},
    {RunEvent::ShowsLogEnd,
     {"partition={dir}] Writing producer snapshot at offset {n}",
      "partition={dir}] Wrote producer snapshot at offset {n}",
      "partition={dir}*Rolled new log segment at offset {n}"}},
    {RunEvent::FetchesFromStart,
     {"partition={dir}*Truncating to 0 has no effect", "Truncating log {dir} to offset 0",
      "Truncating {dir} to 0 has no"}},
    {RunEvent::RemovesLog,
     {"Log for partition {dir} is renamed to", "Log for partition {dir} is marked stray",
      "Deleted log for partition {dir} in "}},
    {RunEvent::Joined, {"Registered broker {n} at path"}},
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
    {RunEvent::OldCluster, {"Epoch incremented to {n} ", "incremented epoch to {n} "}},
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
        values.place.dir = takePartition(text);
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

bool looksLikePath(std::string_view word)
{
    int zeros = 0;
    for (const char c : word) {
        zeros = c == '0' ? zeros + 1 : 0;
        if (c == '/' || c == '\\' || zeros == 4) {
            return true;
        }
    }
    return word.ends_with("checkpoint");
}

/// False if it is not a file of Kafka.
bool takePath(LogPlace& place, std::string_view word)
{
    const LogPlace path = placeOfPath(word);
    if (path.file.empty()) {
        return false;
    }
    place.file = path.file;
    place.segment = path.segment ? path.segment : place.segment;
    place.dir = path.dir.empty() ? place.dir : path.dir;
    return true;
}

/// The longest run of a pattern that stands for itself.
std::string_view longestLiteralOf(std::string_view pattern)
{
    std::string_view longest;
    while (!pattern.empty()) {
        const std::string_view literal = pattern.substr(0, std::min(pattern.find('*'), pattern.find('{')));
        longest = literal.size() > longest.size() ? literal : longest;
        pattern.remove_prefix(literal.size());
        pattern.remove_prefix(pattern.starts_with('{') ? pattern.find('}') + 1 : pattern.empty() ? 0 : 1);
    }
    return longest;
}

/// Finds which of many literals a text contains, by a look at every fourth position. Each literal has four pieces in
/// the table, so that one of them starts at such a position wherever the literal stands.
class LiteralIndex {
public:
    static constexpr std::size_t kStride = 4;

    explicit LiteralIndex(std::size_t pieceBytes)
        : pieceBytes_(pieceBytes)
        , mask_(padded(std::string(pieceBytes, '\xff')))
    {
    }

    bool takes(std::string_view literal) const { return literal.size() >= pieceBytes_ + kStride - 1; }
    void add(std::string_view literal, std::uint16_t id) { literals_.push_back({literal, id}); }

    /// Pieces that many literals have are probably common in logs too, so it chooses the rarest.
    void finish()
    {
        std::vector<std::uint16_t> counts(kBuckets);
        const auto countAt = [&](std::string_view literal, std::size_t at) -> std::uint16_t& {
            return counts[hashOfPiece(pieceAt(literal, at)) % kBuckets];
        };
        for (const Piece& each : literals_) {
            for (std::size_t at = 0; at + pieceBytes_ <= each.literal.size(); ++at) {
                ++countAt(each.literal, at);
            }
        }
        for (const Piece& each : literals_) {
            for (std::size_t first = 0; first < kStride; ++first) {
                std::size_t best = first;
                for (std::size_t at = first; at + pieceBytes_ <= each.literal.size(); at += kStride) {
                    best = countAt(each.literal, at) <= countAt(each.literal, best) ? at : best;
                }
                const std::uint64_t bytes = pieceAt(each.literal, best);
                const std::size_t hash = hashOfPiece(bytes);
                present_[hash / 64] |= std::uint64_t{1} << hash % 64;
                pieces_.push_back(
                    {each.literal, each.id, static_cast<std::uint16_t>(best), first_[hash % kBuckets], bytes});
                first_[hash % kBuckets] = static_cast<std::uint16_t>(pieces_.size() - 1);
            }
        }
    }

    using Found = std::vector<std::pair<std::uint16_t, std::size_t>>; // ids and positions

    void find(std::string_view text, Found& found) const
    {
        const auto look = [&](std::size_t at, std::uint64_t bytes) {
            if (const std::size_t hash = hashOfPiece(bytes); (present_[hash / 64] >> hash % 64 & 1U) != 0)
                [[unlikely]] {
                confirm(text, at, bytes, found);
            }
        };
        const std::uint64_t mask = mask_;
        std::size_t at = 0;
#pragma GCC unroll 4
        for (std::uint64_t word = 0; at + sizeof word <= text.size(); at += kStride) {
            std::memcpy(&word, text.data() + at, sizeof word);
            look(at, word & mask);
        }
        if (at + pieceBytes_ <= text.size()) {
            look(at, pieceAt(text, at));
        }
    }

private:
    static constexpr unsigned kHashBits = 18;
    static constexpr std::size_t kBuckets = std::size_t{1} << 15;

    struct Piece {
        std::string_view literal = {};
        std::uint16_t id = 0;
        std::uint16_t at = 0;   // in the literal
        std::uint16_t next = 0; // in its bucket
        std::uint64_t bytes = 0;
    };

    static std::uint64_t padded(std::string_view text)
    {
        std::uint64_t word = 0;
        std::memcpy(&word, text.data(), std::min(text.size(), sizeof word));
        return word;
    }
    std::uint64_t pieceAt(std::string_view text, std::size_t at) const
    {
        return padded(text.substr(at)) & mask_;
    }
    static std::size_t hashOfPiece(std::uint64_t bytes)
    {
        return bytes * 0x9e3779b97f4a7c15ULL >> (64 - kHashBits);
    }

    [[gnu::noinline]] void confirm(std::string_view text, std::size_t at, std::uint64_t bytes, Found& found) const
    {
        for (std::size_t i = first_[hashOfPiece(bytes) % kBuckets]; i != 0; i = pieces_[i].next) {
            const Piece& piece = pieces_[i];
            if (piece.bytes == bytes && piece.at <= at && text.substr(at - piece.at).starts_with(piece.literal)) {
                found.emplace_back(piece.id, at - piece.at);
            }
        }
    }

    std::size_t pieceBytes_;
    std::uint64_t mask_;
    std::vector<Piece> literals_;
    std::vector<Piece> pieces_ = std::vector<Piece>(1); // 0 ends a bucket
    std::array<std::uint64_t, (std::size_t{1} << kHashBits) / 64> present_ = {};
    std::array<std::uint16_t, kBuckets> first_ = {};
};

/// Only the patterns whose longest literal is in an entry are tried, so it is read once however many there are.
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
        long_.finish();
        short_.finish();
    }

    EntryMatch match(std::string_view entry, bool withFallbacks) const
    {
        thread_local LiteralIndex::Found literals;
        literals.clear();
        long_.find(entry, literals);
        short_.find(entry, literals);
        std::ranges::sort(literals);
        EntryMatch found;
        std::size_t tried = patterns_.size();
        for (const auto& [rank, at] : literals) {
            if (std::exchange(tried, rank) == rank) {
                continue;
            }
            const Pattern& each = patterns_[rank];
            const std::string_view rest = entry.substr(each.startIsLongest ? at : 0);
            if (each.message == nullptr) {
                if (each.matches(rest, found.ofEvent)) {
                    found.event = each.event;
                    break; // the events come last
                }
            } else if (found.message == nullptr && (withFallbacks || each.message->impact != Impact::Fallback)) {
                found.message = each.matches(rest, found.values) ? each.message : nullptr;
            }
        }
        return found;
    }

private:
    struct Pattern {
        std::string_view text = {};
        std::string_view start = {}; // up to the first "*" or value
        const LogMessage* message = nullptr;
        RunEvent event = RunEvent::None;
        bool startIsLongest = false;

        bool matches(std::string_view entry, LogValues& values) const
        {
            // A "*" reads to the end, which would take quadratic time if it were tried everywhere.
            int attempts = text.substr(start.size()).starts_with('*') ? 1 : 4;
            for (std::size_t at = 0; attempts-- > 0 && (at = entry.find(start, at)) != std::string_view::npos; ++at) {
                if (matchPattern(text, entry.substr(at), values) &&
                    (message == nullptr || message->holds == nullptr || message->holds(values))) {
                    return true;
                }
                values = {};
            }
            return false;
        }
    };

    void add(std::string_view text, const LogMessage* message, RunEvent event)
    {
        const std::string_view literal = longestLiteralOf(text);
        assert(short_.takes(literal));
        (long_.takes(literal) ? long_ : short_).add(literal, static_cast<std::uint16_t>(patterns_.size()));
        patterns_.push_back(
            {text, text.substr(0, text.find_first_of("*{")), message, event, literal.data() == text.data()});
    }

    std::vector<Pattern> patterns_; // by rank
    LiteralIndex long_{8};
    LiteralIndex short_{5}; // few, since so short pieces are often found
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
                       &kStoppedRepeatedly, &kStillRecovering, &kRestartedEmpty, &kCreatedAnew, &kCreatedAtStart,
                       &kStartedEmpty, &kNewBrokerId, &kVotersMissing, &kMetadataLost, &kDeletedWhenNew,
                       &kDeletedForZeroTime, &kChangedOnTheWay, &kCauseMissing, &kUnknownError});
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

std::string takePartition(std::string_view& text)
{
    skipTopicId(text);
    std::string name;
    if (text.starts_with('[')) { // up to Kafka 0.11: [orders,0]
        std::string_view rest = text.substr(1);
        name = takeWord(rest);
        if (!rest.starts_with(',')) {
            return {};
        }
        rest.remove_prefix(1);
        name.append("-").append(takeWord(rest));
        if (!rest.starts_with(']')) {
            return {};
        }
        text = rest.substr(1);
    } else {
        const std::string_view word = takeWord(text);
        name = word.substr(word.find_last_of("/\\") + 1);
    }
    return parsePartitionDirName(name) ? name : std::string();
}

[[gnu::flatten]] void completePlace(LogPlace& place, const LogMessage& message, std::string_view entry)
{
    const auto mayHavePath = [](std::string_view text) {
        return text.find('/') != std::string_view::npos || text.find('\\') != std::string_view::npos ||
               text.find("0000") != std::string_view::npos || text.find("checkpoint") != std::string_view::npos;
    };
    const bool hasPaths = mayHavePath(entry);
    std::string_view previous;
    for (std::string_view rest = entry; !rest.empty() && ((hasPaths && place.file.empty()) || place.dir.empty());) {
        const bool afterPartition = previous.ends_with("artition");
        if (afterPartition) {
            skipTopicId(rest);
        }
        if (afterPartition && place.dir.empty() && rest.starts_with('[')) {
            std::string_view named = rest;
            place.dir = takePartition(named);
        }
        const std::string_view word = takeWord(rest);
        const bool mayBePath = hasPaths && looksLikePath(word);
        if (!(mayBePath && place.file.empty() && takePath(place, word)) && place.dir.empty() &&
            (afterPartition || rest.starts_with(" in dir ")) && parsePartitionDirName(word)) {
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
    const auto takeLast = [&path] {
        const auto isSlash = [](char c) { return c == '/' || c == '\\'; };
        const auto end = std::find_if_not(path.rbegin(), path.rend(), isSlash);
        const std::string_view last(std::find_if(end, path.rend(), isSlash).base(), end.base());
        path = {path.data(), last.data()};
        return last;
    };
    const std::string_view file = takeLast();
    if (file.empty() || !isKafkaFileName(file)) {
        return {};
    }
    const FileName name = parseFileName(file);
    LogPlace place{.file = std::string(file), .segment = name.base};
    if (const std::string_view dir = takeLast(); !isRootFile(name.kind) && parsePartitionDirName(dir)) {
        place.dir = dir;
    }
    return place;
}

} // namespace core
