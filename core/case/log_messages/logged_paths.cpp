// Most patterns read no location, because each Kafka version puts it elsewhere in the line. So completePlace() goes
// through the words of the entry, and takes the first path of a Kafka file and the first partition that it finds. It
// then corrects the result by what the row of the message knows. Logs may come from Windows, so a path has either kind
// of slash.

#include "core/case/log_messages/logged_paths.h"

#include "core/case/log_messages/client_places.h"
#include "core/case/log_messages/log_messages.h"
#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/patterns.h"
#include "core/format/file_name.h"

namespace core {

namespace {

/// Kafka 4 writes some partitions as "TOPIC_ID:orders-0".
void skipTopicId(std::string_view& text)
{
    constexpr std::size_t kIdSize = 22;
    // The ID has no blank, and none follows its colon. That rules out words which happen to have a colon there.
    if (text.size() > kIdSize + 1 && text[kIdSize] == ':' &&
        text.substr(0, kIdSize + 2).find(' ') == std::string_view::npos) {
        text.remove_prefix(kIdSize + 1);
    }
}

/// Up to Kafka 0.11 a partition is written "[orders,0]". Returns "orders-0", or leaves `text` as it is and returns
/// nothing if it has another form.
std::optional<std::string> takeBracketedPartition(std::string_view& text)
{
    std::string_view rest = text.substr(1);
    std::string name(takeLogWord(rest));
    if (!rest.starts_with(',')) {
        return std::nullopt;
    }
    rest.remove_prefix(1);
    name.append("-").append(takeLogWord(rest));
    if (!rest.starts_with(']')) {
        return std::nullopt;
    }
    text = rest.substr(1);
    return name;
}

/// A quick test that spares parsing most words: the name of a Kafka file stands in a path, has the leading zeros of a
/// base offset, or is that of a checkpoint.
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

/// The same test for a whole entry.
bool mayHavePath(std::string_view entry)
{
    const bool hasSlash = entry.find('/') != std::string_view::npos || entry.find('\\') != std::string_view::npos;
    return hasSlash || containsText(entry, "0000") || containsText(entry, "checkpoint");
}

/// Adds what a path names to `place`. Returns false if it is not a file of Kafka.
bool takePath(LogPlace& place, std::string_view word)
{
    const LogPlace path = placeOfPath(word);
    if (path.file.empty()) {
        return false;
    }
    // A path is the surest source, so what it names replaces what the pattern has read.
    place.file = path.file;
    if (path.segment) {
        place.segment = path.segment;
    }
    if (!path.dir.empty()) {
        place.dir = path.dir;
    }
    return true;
}

/// Reads the words of the entry until `place` has both a file and a partition.
void searchWords(LogPlace& place, std::string_view entry)
{
    const bool hasPaths = mayHavePath(entry);
    const auto needsFile = [&] { return hasPaths && place.file.empty(); };

    std::string_view previous;
    std::string_view rest = entry;
    while (!rest.empty() && (needsFile() || place.dir.empty())) {
        const bool afterPartition = previous.ends_with("artition"); // with either case of P, as in "topicPartition="
        if (afterPartition) {
            skipTopicId(rest);
        }
        if (afterPartition && place.dir.empty() && rest.starts_with('[')) {
            // "[orders,0]" is not one word. It is read from a copy, so that the walk through the words goes on as
            // usual.
            std::string_view bracketed = rest;
            place.dir = takePartition(bracketed);
        }

        // A host such as "kafka-1" looks like a partition too, so the words around it must say that it is one.
        const std::string_view word = takeLogWord(rest);
        const bool isPath = needsFile() && looksLikePath(word) && takePath(place, word);
        if (!isPath && place.dir.empty()) {
            const bool isCalledPartition = afterPartition || rest.starts_with(" in dir ");
            if (isCalledPartition && parsePartitionDirName(word)) {
                place.dir = word;
            }
        }

        if (!word.empty()) {
            previous = word;
        }
        if (!rest.empty()) {
            rest.remove_prefix(1); // the character that ended the word
        }
    }
}

/// Spares the search for the lines about groups and connections, of which a log can have millions.
bool mayBeAboutClientsPartition(const LogMessage& message)
{
    const bool isAboutRecords = message.impact == Impact::Reads || message.impact == Impact::Writes ||
                                message.impact == Impact::Loss || message.impact == Impact::Note ||
                                message.impact == Impact::Wrapper;
    return isAboutRecords && message.runEffect != RunEffect::Transient;
}

/// The row of a message may know the file better than the line, which can name the .log file of a missing index.
void takeFileOfMessage(LogPlace& place, const LogMessage& message)
{
    if (message.file.empty()) {
        return;
    }
    const bool isSuffix = message.file.starts_with('.');
    if (!isSuffix) {
        place.file = message.file;
    } else if (place.segment) {
        place.file = segmentFileName(*place.segment, message.file);
    }
}

/// Whether files of this kind are named after a base offset.
bool needsBaseOffset(FileKind kind)
{
    switch (kind) {
    case FileKind::Log:
    case FileKind::OffsetIndex:
    case FileKind::TimeIndex:
    case FileKind::TxnIndex:
    case FileKind::ProducerSnapshot:
        return true;
    default:
        return false;
    }
}

/// Removes the last name of a path, with any slashes behind it, and returns that name.
std::string_view takeLastName(std::string_view& path)
{
    const auto isSlash = [](char c) { return c == '/' || c == '\\'; };
    std::size_t end = path.size();
    while (end > 0 && isSlash(path[end - 1])) {
        --end;
    }
    std::size_t start = end;
    while (start > 0 && !isSlash(path[start - 1])) {
        --start;
    }
    const std::string_view name = path.substr(start, end - start);
    path = path.substr(0, start);
    return name;
}

} // namespace

/// This can run for every line of a log, so its helpers are inlined.
[[gnu::flatten]] void completePlace(LogPlace& place, const LogMessage& message, std::string_view entry)
{
    searchWords(place, entry);
    if (place.dir.empty() && mayBeAboutClientsPartition(message)) {
        takeClientPlace(place, entry);
    }

    // The messages about corrupt batches have the file ".log". A consumer logs "Record batch for partition orders-0 at
    // offset 5 is invalid, cause: ...", where the pattern matches only the cause. This offset is that of the batch.
    if (LogValues named; message.file == ".log" && matchPattern("* at offset {offset} is invalid", entry, named)) {
        place.offset = named.place.offset;
    }
    takeFileOfMessage(place, message);

    // The checkpoints and meta.properties in the root of a log directory belong to no partition.
    if (!place.file.empty() && isRootFile(parseFileName(place.file).kind)) {
        place.dir.clear();
    }
    // The files that a deletion names are gone, so the user is not pointed at them. All deletions in a partition are
    // then one place.
    if (message.impact == Impact::Deletion) {
        place = {.dir = place.dir};
    }
}

std::string takePartition(std::string_view& text)
{
    skipTopicId(text);
    std::string name;
    if (text.starts_with('[')) {
        std::optional<std::string> bracketed = takeBracketedPartition(text);
        if (!bracketed) {
            return {};
        }
        name = *std::move(bracketed);
    } else { // the word may be the path of the partition's directory
        const std::string_view word = takeLogWord(text);
        name = word.substr(word.find_last_of("/\\") + 1);
    }
    return parsePartitionDirName(name) ? name : std::string();
}

bool isKafkaFileName(std::string_view name)
{
    const FileName parsed = parseFileName(name);
    return parsed.kind != FileKind::Foreign && (parsed.base || !needsBaseOffset(parsed.kind));
}

LogPlace placeOfPath(std::string_view path)
{
    const std::string_view file = takeLastName(path);
    if (file.empty() || !isKafkaFileName(file)) {
        return {};
    }
    const FileName name = parseFileName(file);
    LogPlace place{.file = std::string(file), .segment = name.base};
    if (const std::string_view dir = takeLastName(path); !isRootFile(name.kind) && parsePartitionDirName(dir)) {
        place.dir = dir;
    }
    return place;
}

} // namespace core
