// Corrects one match, which is all occurrences of a known message in a server log, with what the data files show.
// heldAgainstFiles() applies at most one of its rules. A rule may change the match's `role` from Current (usually a
// problem) to Past (a note), replace its `message` with a better diagnosis, or add a `conclusion` for the user.
//
// The case (`subject`) is everything that the user gave. A match's `places` are the partitions and files that its lines
// name, and `last` is its latest line. `morePlaces` means that the lines name more places than were kept.

#include "core/diagnosis/log_answers/files_on_log.h"

#include <algorithm>
#include <array>

#include "core/case/log_dir_use.h"
#include "core/case/log_messages/message_rows.h"
#include "core/diagnosis/copies/files_read.h"
#include "core/diagnosis/replicas/stranded_records.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

std::optional<PartitionDir> replicaOn(const Broker& broker, const std::string& dir, const Case& subject)
{
    for (const std::size_t logDir : broker.logDirs) {
        const std::shared_ptr<const Directory>& directory = subject.logDirs()[logDir].directory;
        const auto root = readRoot(*directory);
        if (!root || dir.empty() || subject.logDirs()[logDir].isUnused()) {
            continue;
        }
        if (Result<PartitionDir> partition = glancePartition(directory, dir, root.value());
            partition && !partition.value().segments.empty()) {
            return std::move(partition).value();
        }
    }
    return std::nullopt;
}

/// Whether the partition is in a log dir that the broker did not open when it created that partition anew.
bool isInLogDirThatCameBack(const LogQuote& creation, const Case& subject, const Broker& broker)
{
    return std::ranges::any_of(broker.logDirs, [&](std::size_t logDir) {
        const LogStory* const story = storyOfLogDir(subject, logDir);
        return story != nullptr && listsPartitionDir(subject.logDirs()[logDir], creation.values.place.dir) &&
               isBackInUseSince(subject, logDir, *story, creation.at);
    });
}

/// The server log shows partitions that came back empty. Those that have reached their old log end offset again are
/// taken out of the match.
void dropLogsThatCameBack(LogMatch& match, const Case& subject, const Broker& broker)
{
    std::vector<LogQuote> lost = match.byPartition;
    std::erase_if(lost, [&](const LogQuote& quote) {
        // Producers may have written new records at the same offsets.
        const LostLog& log = *quote.values.lostLog;
        const bool hasOnlyOldRecords = log.oldEndProvesReturn || isInLogDirThatCameBack(quote, subject, broker);
        const std::optional<PartitionDir> replica =
            hasOnlyOldRecords ? replicaOn(broker, quote.values.place.dir, subject) : std::nullopt;
        return replica && glanceLogEnd(*replica) >= log.endOffset;
    });
    if (lost.empty()) {
        match.role = MessageRole::Past;
        match.conclusion = sentence(TR("Those offsets are now back in the files."));
        return;
    }
    match.places.clear();
    for (const LogQuote& quote : lost) {
        match.places.push_back(quote.values.place);
    }
    match.last = lost.front();
    match.byPartition = std::move(lost);
}

/// Whether the replica has the batch that the reader named, with the CRC that it was sent and bytes that match it.
bool hasIntactBatch(const PartitionDir& replica, Offset offset, std::int64_t crc)
{
    const Result<LookupResult> found = findOffset(replica, offset, {}, {.withTruth = false});
    if (!found || !found.value().broker) {
        return false;
    }
    const RecordPlace& place = *found.value().broker;
    const Result<FileContent> log = openFile(replica, replica.segment(place.segment)->log.name);
    return log && place.batch.crc == crc &&
           validBatchAt(log.value().bytes(), static_cast<std::uint64_t>(place.batch.pos.value));
}

/// A line has no time zone, and a client's error often has no time at all, which counts as 0.
bool mayBeRepairedSince(const LogQuote& line, const Case& subject)
{
    constexpr std::int64_t kMostAheadOfUtcMs = std::int64_t{14} * 60 * 60 * 1000;
    const auto mayHaveRepaired = [&line](const KnownChange& change) {
        return std::ranges::count(change.dirs, line.values.place.dir) > 0 &&
               line.at.time - kMostAheadOfUtcMs <= change.startedMs;
    };
    return std::ranges::any_of(subject.logDirs(), [&](const CaseLogDir& logDir) {
        return std::ranges::any_of(logDir.changes, mayHaveRepaired);
    });
}

/// A CRC error about a batch that is intact on disk means that the bytes changed on their way to the reader. The reader
/// may have been served by any replica, so all that are here must have the batch.
void blameTransmission(LogMatch& match, const Case& subject)
{
    const LogValues& values = match.last.values;
    const std::optional<std::int64_t> storedCrc = values.numbers.find(Quantity::StoredCrc);
    // Files that were left out of the user's copy could have the corrupt batch.
    if (!values.place.offset || !storedCrc || !unsentAt(subject, values.place).empty()) {
        return;
    }
    bool seen = false;
    for (const Broker& broker : subject.brokers()) {
        if (const std::optional<PartitionDir> replica = replicaOn(broker, values.place.dir, subject)) {
            if (!hasIntactBatch(*replica, *values.place.offset, *storedCrc)) {
                return;
            }
            seen = true;
        }
    }
    if (seen && !mayBeRepairedSince(match.last, subject)) {
        match.message = &kChangedOnTheWay;
        match.conclusion = sentence(TR("On disk, the batch with offset %1 is valid, and its CRC matches "
                                       "the stored CRC in this server log line."),
                                    {*values.place.offset});
    }
}

std::int64_t segmentsOn(const Broker& broker, const Case& subject)
{
    std::int64_t segments = 0;
    for (const auto& directory : subject.directoriesOf(broker.logDirs)) {
        const Result<LogDirListing> listing = listLogDir(*directory);
        for (const std::string& dir : listing ? listing.value().partitionDirs : std::vector<std::string>()) {
            if (const Result<std::vector<DirEntry>> files = directory->names(dir)) {
                segments += std::ranges::count_if(files.value(),
                                                  [](const DirEntry& file) { return file.name.ends_with(".log"); });
            }
        }
    }
    return segments;
}

/// Each segment maps two indexes into memory. At vm.max_map_count, whichever mapping comes next fails, and the JVM
/// calls that a lack of memory.
void blameMappings(LogMatch& match, const Case& subject, const Broker& broker)
{
    constexpr std::int64_t kDefaultMappings = 65'530;
    constexpr std::int64_t kMostOtherMappings = 5'000; // jars, libraries and the stacks of threads
    const std::int64_t segments = segmentsOn(broker, subject);
    if (2 * segments + kMostOtherMappings >= kDefaultMappings) {
        match.message = &logMessage("map-failed");
        match.conclusion = sentence(TR("The broker has %1 segments, whose indexes need up to %2 memory "
                                       "mappings. The default value of vm.max_map_count is %3."),
                                    {arg::count(segments), arg::count(2 * segments), arg::count(kDefaultMappings)});
    }
}

/// An old coordinator reads until it reaches the log end offset, which it never does without a batch.
void blameEmptySegments(LogMatch& match, const Case& subject, const Broker& broker)
{
    const LogPlace& place = match.last.values.place;
    const std::optional<PartitionDir> replica = replicaOn(broker, place.dir, subject);
    const auto isEmpty = [](const Segment& segment) { return segment.log.size == 0; };
    if (!replica || broker.settings.release >= Release{2, 4, 0, 0} || !unsentAt(subject, place).empty() ||
        !std::ranges::all_of(replica->segments, isEmpty)) {
        return;
    }
    match.message = &kCoordinatorLoops;
    if (replica->segments.size() == 1) { // the others have been moved away since
        match.role = MessageRole::Past;
    }
}

} // namespace

LogMatch heldAgainstFiles(LogMatch match, const Case& subject, const Broker* broker)
{
    static constexpr auto kOfMappings =
        std::to_array<std::string_view>({"map-failed", "host-out-of-memory", "thread-limit"});
    const LogMessage* const message = match.message;
    // The JVM's crash file names no node.
    const Broker* const host = broker == nullptr && subject.brokers().size() == 1 ? subject.brokers().data() : broker;
    if (!subject.hasData()) {
        return match;
    }
    if (broker != nullptr && (message == &kRestartedEmpty || message == &kCreatedAnew) && !match.byPartition.empty()) {
        dropLogsThatCameBack(match, subject, *broker);
    } else if (broker != nullptr && message == &kCoordinatorStuck) {
        blameEmptySegments(match, subject, *broker);
    } else if (host != nullptr && std::ranges::count(kOfMappings, message->id) > 0) {
        blameMappings(match, subject, *host);
    } else if (message == &logMessage("crc-mismatch") && match.role == MessageRole::Current) {
        blameTransmission(match, subject);
    }
    return match;
}

} // namespace core
