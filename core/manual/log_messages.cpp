#include "core/manual/log_messages.h"

#include <algorithm>
#include <charconv>
#include <cstring>

#include "core/format/file_name.h"
#include "core/io/disk_file.h"
#include "core/manual/message_rows.h"
#include "core/manual/pieces.h"

namespace core {

namespace {

constexpr std::size_t kMaxEntryBytes = 16'384;
constexpr std::size_t kMaxPlacesOfMessage = 50;
constexpr std::string_view kWordEnds = " \t()[]{}'\",;:=";

/// Matches at the start of `text`. A "*" stops at the first occurrence of what follows it, so nothing backtracks.
bool matchPattern(std::string_view pattern, std::string_view text, LogPlace& place)
{
    while (!pattern.empty()) {
        if (pattern[0] == '{') {
            std::string_view word = text.substr(0, text.find_first_of(kWordEnds));
            text.remove_prefix(word.size());
            word = word.substr(0, word.find_last_not_of('.') + 1);
            std::int64_t number = 0;
            if (pattern.starts_with("{dir}")) {
                place.dir = parsePartitionDirName(word) ? word : std::string_view();
            } else if (std::from_chars(word.data(), word.data() + word.size(), number).ec == std::errc{}) {
                (pattern.starts_with("{segment}") ? place.segment : place.offset) = Offset{number};
            } else {
                return false;
            }
            pattern.remove_prefix(pattern.find('}') + 1);
            continue;
        }
        const bool skips = pattern[0] == '*';
        pattern.remove_prefix(skips ? 1 : 0);
        const std::string_view literal = pattern.substr(0, pattern.find_first_of("*{"));
        const std::size_t start = (skips ? text : text.substr(0, literal.size())).find(literal);
        if (start == std::string_view::npos) {
            return false;
        }
        text.remove_prefix(start + literal.size());
        pattern.remove_prefix(literal.size());
    }
    return true;
}

struct RankedPattern {
    std::size_t rank;
    const LogMessage* message;
    std::string_view pattern;
};

constexpr std::size_t kPatternBuckets = 4093;

std::size_t patternBucket(const char* fourBytes)
{
    std::uint32_t word = 0;
    std::memcpy(&word, fourBytes, sizeof word);
    return word % kPatternBuckets;
}

/// Patterns are hashed by their first four bytes, so a line is read once however many there are.
const LogMessage* bestMessage(std::string_view entry, LogPlace& place)
{
    static const auto buckets = [] {
        std::vector<std::vector<RankedPattern>> all(kPatternBuckets);
        std::size_t rank = 0;
        for (const LogMessage* message : logMessages()) {
            for (const std::string_view pattern : message->patterns) {
                all[patternBucket(pattern.data())].push_back({rank++, message, pattern});
            }
        }
        return all;
    }();
    const RankedPattern* best = nullptr;
    for (; entry.size() >= sizeof(std::uint32_t); entry.remove_prefix(1)) {
        for (const RankedPattern& each : buckets[patternBucket(entry.data())]) {
            LogPlace captured;
            if ((best == nullptr || each.rank < best->rank) && matchPattern(each.pattern, entry, captured)) {
                best = &each;
                place = std::move(captured);
            }
        }
    }
    return best == nullptr ? nullptr : best->message;
}

/// Adds the first path and partition of the entry to what the pattern captured.
void completePlace(LogPlace& place, const LogMessage& message, std::string_view entry)
{
    std::string_view previous;
    for (std::string_view word : piecesOf(entry, kWordEnds)) {
        word = word.substr(0, word.find_last_not_of('.') + 1);
        if (const LogPlace path = placeOfPath(word); place.file.empty() && !path.file.empty()) {
            place.file = path.file;
            place.segment = path.segment ? path.segment : place.segment;
            place.dir = path.dir.empty() ? place.dir : path.dir;
        } else if (place.dir.empty() && previous.ends_with("artition") && parsePartitionDirName(word)) {
            place.dir = word;
        }
        previous = word.empty() ? previous : word;
    }
    if (message.file == ".log") {
        // Consumers put the offset in front of the cause.
        if (LogPlace named; matchPattern("* at offset {offset} is invalid", entry, named)) {
            place.offset = named.offset;
        }
    }
    if (message.file.starts_with('.') && place.segment) {
        place.file = segmentFileName(*place.segment, message.file);
    } else if (!message.file.empty() && !message.file.starts_with('.')) {
        place.file = message.file;
    }
    if (isRootFile(parseFileName(place.file).kind)) {
        place.dir.clear();
    }
}

} // namespace

std::span<const LogMessage* const> logMessages()
{
    static const std::vector<const LogMessage*> all = [] {
        std::vector<const LogMessage*> joined;
        for (const std::span<const LogMessage> table : {segmentMessages(), directoryMessages()}) {
            for (const LogMessage& message : table) {
                joined.push_back(&message);
            }
        }
        return joined;
    }();
    return all;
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

void MessageScanner::feed(std::string_view text)
{
    while (!text.empty()) {
        const std::size_t end = text.find('\n');
        line_ += text.substr(0, std::min(end, kMaxEntryBytes - line_.size()));
        if (end == std::string_view::npos) {
            return;
        }
        endLine();
        text.remove_prefix(end + 1);
    }
}

void MessageScanner::endLine()
{
    ++lineNumber_;
    const std::string_view line = withoutBlanks(line_);
    const std::string_view first = line.substr(0, line.find_first_of(": "));
    const bool exception =
        first.find('.') != std::string_view::npos && (first.ends_with("Exception") || first.ends_with("Error"));
    const bool stackFrame = first == "at" || (first == "..." && line.ends_with(" more"));
    if (!stackFrame) {
        if (entry_.empty() || !(line.starts_with("Caused by") || (exception && !hasException_))) {
            endEntry();
            entryLine_ = lineNumber_;
        }
        hasException_ = hasException_ || exception;
        if (!line.empty() && entry_.size() < kMaxEntryBytes) {
            entry_.append(line).append(" ");
        }
    }
    line_.clear();
}

void MessageScanner::endEntry()
{
    LogPlace place;
    if (const LogMessage* message = bestMessage(entry_, place)) {
        auto match = std::ranges::find(matches_, message, &LogMatch::message);
        if (match == matches_.end()) {
            match = matches_.insert(match, LogMatch{message, 0, entryLine_});
        }
        ++match->count;
        if (!match->morePlaces) {
            completePlace(place, *message, entry_);
            const bool isNew = std::ranges::count(match->places, place) == 0;
            match->morePlaces = isNew && match->places.size() == kMaxPlacesOfMessage;
            if (isNew && !match->morePlaces) {
                match->places.push_back(std::move(place));
            }
        }
    }
    entry_.clear();
    hasException_ = false;
}

std::vector<LogMatch> MessageScanner::finish()
{
    endLine();
    endEntry();
    return matches_;
}

std::vector<LogMatch> scanPastedText(std::string_view text)
{
    MessageScanner scanner;
    scanner.feed(text);
    return scanner.finish();
}

Result<std::vector<LogMatch>> scanLogFile(const std::string& path, const RunContext& context)
{
    constexpr std::uint64_t kBlockBytes = 1U << 20U;
    const Result<FileContent> opened = openDiskFile(path);
    if (!opened) {
        return opened.error();
    }
    const FileContent& content = opened.value();
    MessageScanner scanner;
    for (std::uint64_t pos = 0; pos < content.size(); pos += kBlockBytes) {
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "reading was stopped"};
        }
        const Bytes block = content.bytes(pos, kBlockBytes);
        scanner.feed({reinterpret_cast<const char*>(block.data()), block.size()});
        content.giveBack(pos, pos + block.size());
        context.report(pos + block.size(), content.size());
    }
    return scanner.finish();
}

} // namespace core
