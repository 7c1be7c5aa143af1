#include "core/manual/log_messages.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>

#include "core/format/file_name.h"
#include "core/io/disk_file.h"
#include "core/manual/message_rows.h"
#include "core/manual/pieces.h"

namespace core {

namespace {

constexpr std::size_t kMaxEntryBytes = 16'384;
constexpr std::size_t kMaxWrappedBytes = 65'536;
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

bool startsWithException(std::string_view line)
{
    const std::string_view first = line.substr(0, line.find_first_of(": "));
    return first.find('.') != std::string_view::npos && (first.ends_with("Exception") || first.ends_with("Error"));
}

/// "at offset 5" at the start of a wrapped line is not one.
bool isStackFrame(std::string_view line)
{
    const std::string_view method = line.substr(0, line.find(' ', 3));
    return (line.starts_with("at ") && method.find('.') < method.size() - 1) ||
           (line.starts_with("... ") && line.ends_with(" more"));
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
    std::string plain(text);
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
    plain.resize(length);
    head_.append(plain, 0, kMaxWrappedBytes - head_.size());
    scan(plain);
}

void MessageScanner::scan(std::string_view text)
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
    if (line_.empty() && entry_.empty()) {
        return;
    }
    line_ = withPlainSpaces(line_);
    const std::string_view line = withoutBlanks(line_);
    const bool exception = startsWithException(line);
    if (!isStackFrame(line)) {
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

/// A terminal breaks lines inside words, at exactly its width. A mail program breaks before a word that does not fit.
std::vector<LogMatch> MessageScanner::scanUnwrapped(bool insideWords) const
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
    return scanner.matches_;
}

std::vector<LogMatch> MessageScanner::finish()
{
    endLine();
    endEntry();
    if (head_.size() < kMaxWrappedBytes && lineNumber_ > 1) {
        for (const bool insideWords : {false, true}) {
            if (auto unwrapped = scanUnwrapped(insideWords); isBetter(unwrapped, matches_)) {
                matches_ = std::move(unwrapped);
            }
        }
    }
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
    for (std::uint64_t pos = 0; pos < content.size();
         pos = content.skipHole(std::min(pos + kBlockBytes, content.size()))) {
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
