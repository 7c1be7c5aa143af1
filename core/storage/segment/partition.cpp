#include "core/storage/segment/partition.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/base/kafka_names.h"
#include "core/base/parallel.h"
#include "core/format/last_indexed.h"
#include "core/io/disk_file.h"
#include "core/io/path_status.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/input/log_dir_set.h"
#include "core/storage/segment/absent_targets.h"
#include "core/storage/segment/nested_data.h"

namespace core {

namespace {

constexpr std::size_t kDirsInChunk = 512; // that one thread looks into at a time

constexpr std::uint64_t kMostHopBytes = std::uint64_t{64} << 20;
constexpr const char* kIndexCacheDir = "remote-log-index-cache"; // tiered storage; the broker skips it

std::optional<FileContent> openText(const Directory& directory, const DirEntry& entry)
{
    if (!entry.readable) {
        return std::nullopt;
    }
    Result<FileContent> content = directory.open(entry.name);
    return content ? std::optional(std::move(content).value()) : std::nullopt;
}

void readRootFile(const Directory& directory, const NamedFile& file, RootState& root)
{
    if (file.name.state != FileState::Live) {
        return; // .tmp: the broker does not read it either
    }
    if (file.name.kind == FileKind::CleanShutdown) {
        root.cleanMarker = true;
    }
    OffsetCheckpoint* const checkpoint = checkpointOf(root, file.name.kind);
    const bool wanted = checkpoint != nullptr || file.name.kind == FileKind::MetaProperties ||
                        file.name.kind == FileKind::CleanShutdown;
    const std::optional<FileContent> content = wanted ? openText(directory, file.entry) : std::nullopt;
    if (!content) {
        return;
    }
    if (checkpoint != nullptr) {
        *checkpoint = readOffsetCheckpoint(content->bytes());
    } else if (file.name.kind == FileKind::MetaProperties) {
        root.meta = readMetaProperties(content->bytes());
    } else {
        root.marker = readCleanShutdownMarker(content->bytes());
    }
}

// The broker opens the names that it would write itself, so only those are segments.
std::vector<Segment> segmentsOf(const std::vector<NamedFile>& files)
{
    std::map<std::int64_t, Segment> byBase;
    const auto isLive = [](const NamedFile& file) {
        return file.name.state == FileState::Live && file.name.base && file.name.canonical;
    };
    for (const NamedFile& file : files) {
        if (isLive(file) && file.name.kind == FileKind::Log) {
            Segment& segment = byBase[file.name.base->value];
            segment.base = *file.name.base;
            segment.log = file.entry;
        }
    }
    for (const NamedFile& file : files) {
        const auto found = isLive(file) ? byBase.find(file.name.base->value) : byBase.end();
        if (found == byBase.end()) {
            continue;
        }
        Segment& segment = found->second;
        switch (file.name.kind) {
        case FileKind::OffsetIndex:
            segment.index = file.entry;
            break;
        case FileKind::TimeIndex:
            segment.timeIndex = file.entry;
            break;
        case FileKind::TxnIndex:
            segment.txnIndex = file.entry;
            break;
        case FileKind::ProducerSnapshot:
            segment.snapshot = file.entry;
            break;
        default:
            break;
        }
    }
    std::vector<Segment> segments;
    segments.reserve(byBase.size());
    for (auto& [base, segment] : byBase) {
        if (!segments.empty()) {
            segments.back().nextBase = segment.base;
        }
        segments.push_back(std::move(segment));
    }
    return segments;
}

std::optional<FileContent> openCompanion(const PartitionDir& partition, const std::optional<DirEntry>& entry)
{
    if (!entry || !entry->readable) {
        return std::nullopt;
    }
    Result<FileContent> content = openFile(partition, entry->name);
    return content ? std::optional(std::move(content).value()) : std::nullopt;
}

/// Nothing unless the file is so large that opening it would map it.
std::optional<FileContent> partOfLargeFile(const PartitionDir& partition, const std::optional<DirEntry>& entry,
                                           std::uint64_t pos, std::size_t length)
{
    if (!entry || !entry->readable || entry->size < kSmallestMapped || partition.frozen != nullptr) {
        return std::nullopt;
    }
    Result<FileContent> part = partition.directory->readPart(joinPath(partition.dir, entry->name), pos, length);
    return part && part.value().size() == length ? std::optional(std::move(part).value()) : std::nullopt;
}

std::optional<BatchHeader> firstBatchOf(const PartitionDir& partition, const Segment& segment)
{
    if (const std::optional<FileContent> start = partOfLargeFile(partition, segment.log, 0, kMinBatchBytesV2)) {
        const std::optional<BatchHeader> header = readTornHeader(start->bytes());
        if (header && !header->isLegacy() && header->size >= kMinBatchBytesV2 && header->size <= segment.log.size) {
            return header;
        }
    }
    const std::optional<FileContent> log = openCompanion(partition, segment.log);
    return log ? readBatchHeader(log->bytes(), 0) : std::nullopt;
}

template <class Entry>
struct IndexEnd {
    std::size_t entries = 0;
    std::size_t zeroTail = 0;
    std::optional<Entry> last = {};
};

/// The last slot of a closed index holds an entry, so the rest need not be read.
template <class Entry>
IndexEnd<Entry> endOfIndex(const PartitionDir& partition, const std::optional<DirEntry>& file, Offset base,
                           std::size_t entryBytes)
{
    const std::size_t slots = file ? file->size / entryBytes : 0;
    if (const std::optional<FileContent> end = partOfLargeFile(partition, file, (slots - 1) * entryBytes, entryBytes)) {
        if (const IndexView<Entry> view(*end, base); view.entries() == 1) {
            return {slots, 0, view.at(0)};
        }
    }
    const IndexView<Entry> view(openCompanion(partition, file).value_or(FileContent()), base);
    const std::size_t entries = view.entries();
    return {entries, view.slots() - entries, entries > 0 ? std::optional(view.at(entries - 1)) : std::nullopt};
}

Result<std::vector<DirEntry>> listOrFreeze(PartitionDir& partition)
{
    if (partition.root->lock != LockState::Held || !partition.directory->diskPath()) {
        return partition.directory->list(partition.dir);
    }
    ASSIGN_OR_RETURN(partition.frozen, FrozenDir::take(*partition.directory->diskPath(), partition.dir));
    return partition.frozen->entries();
}

/// The broker has not written its recovery points since it created the partition, and has not shut down.
bool isNewlyCreated(const PartitionDir& partition)
{
    const auto isRecoveryPoints = [](const NamedFile& file) {
        return file.name.kind == FileKind::RecoveryPointCheckpoint && file.entry.size > 0;
    };
    const RootState& root = *partition.root;
    const bool readable = !root.recoveryPoints.fault && std::ranges::any_of(root.files, isRecoveryPoints);
    // A file without entries may have been emptied by a repair, so it proves nothing about a log with records.
    const bool proves = readable && (!root.recoveryPoints.entries.empty() || partition.logBytes() == 0);
    return proves && !partition.recoveryPoint && !root.cleanMarker;
}

/// A checkpoint from before the broker created the partition is about a deleted topic of the same name.
void dropOlderCheckpoints(PartitionDir& partition)
{
    const auto writtenAt = [](const std::vector<NamedFile>& files, FileKind kind) {
        const auto found = std::ranges::find(files, kind, [](const NamedFile& file) { return file.name.kind; });
        return found == files.end() ? 0 : found->entry.mtimeMs;
    };
    const std::int64_t created = writtenAt(partition.files, FileKind::PartitionMetadata);
    for (const auto& [kind, offset] : {std::pair(FileKind::RecoveryPointCheckpoint, &partition.recoveryPoint),
                                       std::pair(FileKind::LogStartCheckpoint, &partition.logStartCheckpoint),
                                       std::pair(FileKind::ReplicationCheckpoint, &partition.highWatermark),
                                       std::pair(FileKind::CleanerCheckpoint, &partition.cleanerPoint)}) {
        if (writtenAt(partition.root->files, kind) < created) {
            offset->reset();
        }
    }
}

/// Asking for a few names takes a fraction of the time of a listing, and settles nearly every partition.
bool isOrdinaryPartition(const Directory& directory, const std::string& dir)
{
    const std::optional<std::string> root = directory.diskPath();
    const auto has = [&](const std::string& file) {
        return statusOf(joinPath(*root, joinPath(dir, file))).has_value();
    };
    return root && (has(kLeaderEpochFile) || (has(segmentFileName(Offset{0}, ".log")) && !has(kRecoveryPointFile))) &&
           !has(kMetaPropertiesFile);
}

/// Databases that share a log dir number their logs too, but not with 20 digits: 000003.log.
bool holdsSegments(const Directory& directory, const std::string& dir)
{
    return std::ranges::any_of(namesOrNone(directory, dir), [&](const DirEntry& entry) {
        const FileName name = parseFileName(entry.name);
        return entry.kind == EntryKind::File && name.base && (name.canonical || !directory.hasRootFiles()) &&
               (name.kind == FileKind::Log || name.kind == FileKind::OffsetIndex);
    });
}

} // namespace

OffsetCheckpoint* checkpointOf(RootState& root, FileKind kind)
{
    switch (kind) {
    case FileKind::RecoveryPointCheckpoint:
        return &root.recoveryPoints;
    case FileKind::LogStartCheckpoint:
        return &root.logStarts;
    case FileKind::ReplicationCheckpoint:
        return &root.highWatermarks;
    case FileKind::CleanerCheckpoint:
        return &root.cleanerPoints;
    default:
        return nullptr;
    }
}

const Segment* PartitionDir::segment(Offset base) const
{
    const auto found = std::ranges::lower_bound(segments, base, {}, &Segment::base);
    return found != segments.end() && found->base == base ? &*found : nullptr;
}

const Segment* PartitionDir::segmentOf(Offset offset) const
{
    const auto after = std::ranges::upper_bound(segments, offset, {}, &Segment::base);
    return after == segments.begin() ? nullptr : &*(after - 1);
}

std::uint64_t PartitionDir::logBytes() const
{
    std::uint64_t bytes = 0;
    for (const Segment& each : segments) {
        bytes += each.log.size;
    }
    return bytes;
}

std::optional<Offset> PartitionDir::logStart() const
{
    if (segments.empty()) {
        return logStartCheckpoint;
    }
    return std::max(segments.front().base, logStartCheckpoint.value_or(segments.front().base));
}

Result<std::shared_ptr<const RootState>> readRoot(const Directory& directory)
{
    auto root = std::make_shared<RootState>();
    root->known = directory.hasRootFiles();
    if (!root->known) {
        return std::shared_ptr<const RootState>(root);
    }
    ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, directory.names(""));
    for (const DirEntry& entry : entries) {
        if (entry.kind != EntryKind::File) {
            continue;
        }
        ASSIGN_OR_RETURN(const std::optional<DirEntry> file, directory.find(entry.name));
        if (file) {
            root->files.push_back({*file, parseFileName(entry.name)});
            readRootFile(directory, root->files.back(), *root);
        }
    }
    if (const std::optional<std::string> path = directory.diskPath()) {
        root->lock = probeLock(*path);
    }
    return std::shared_ptr<const RootState>(root);
}

Result<PartitionDir> glancePartition(std::shared_ptr<const Directory> directory, const std::string& dir,
                                     std::shared_ptr<const RootState> root)
{
    PartitionDir partition;
    partition.directory = std::move(directory);
    partition.dir = dir;
    partition.root = root != nullptr ? std::move(root) : std::make_shared<const RootState>();
    ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, listOrFreeze(partition));
    partition.name = parsePartitionDirName(dir);
    partition.files.reserve(entries.size());
    for (const DirEntry& entry : entries) {
        if (entry.kind != EntryKind::File) {
            partition.oddEntries.push_back(entry);
            continue;
        }
        partition.files.push_back({entry, parseFileName(entry.name)});
        const FileName& name = partition.files.back().name;
        if (name.state != FileState::Live) {
            continue;
        }
        if (name.kind == FileKind::LeaderEpochCheckpoint) {
            if (const std::optional<FileContent> content = openCompanion(partition, entry)) {
                partition.leaderEpochs = readLeaderEpochCheckpoint(content->bytes());
            }
        } else if (name.kind == FileKind::PartitionMetadata) {
            if (const std::optional<FileContent> content = openCompanion(partition, entry)) {
                partition.metadata = readPartitionMetadata(content->bytes());
            }
        }
    }
    partition.segments = segmentsOf(partition.files);
    if (const std::vector<std::string> links = danglingLogsOf(partition); !links.empty()) {
        recordAbsentTarget(*partition.directory, joinPath(dir, links.front()));
    }
    if (partition.name &&
        (partition.name->state == PartitionDirState::Live || partition.name->state == PartitionDirState::Future)) {
        const auto& [topic, number, state, uid] = *partition.name;
        partition.recoveryPoint = partition.root->recoveryPoints.find(topic, number);
        partition.logStartCheckpoint = partition.root->logStarts.find(topic, number);
        partition.highWatermark = partition.root->highWatermarks.find(topic, number);
        partition.cleanerPoint = partition.root->cleanerPoints.find(topic, number);
    }
    // Copying changes file times, so they need a second witness unless the broker is running here.
    if (partition.frozen != nullptr || (partition.highWatermark && isNewlyCreated(partition))) {
        dropOlderCheckpoints(partition);
    }
    return partition;
}

Result<PartitionDir> glancePartition(std::shared_ptr<const Directory> directory, const std::string& dir)
{
    const Result<std::shared_ptr<const RootState>> root = readRoot(*directory);
    return root ? glancePartition(std::move(directory), dir, root.value()) : root.error();
}

SegmentGlance glanceSegment(const PartitionDir& partition, const Segment& segment)
{
    SegmentGlance glance;
    glance.firstBatch = firstBatchOf(partition, segment);
    if (glance.firstBatch && glance.firstBatch->maxTimestamp.value >= 0) {
        glance.firstTimestamp = glance.firstBatch->maxTimestamp;
    }
    const auto offsets = endOfIndex<OffsetEntry>(partition, segment.index, segment.base, kOffsetEntryBytes);
    glance.offsetEntries = offsets.entries;
    glance.offsetZeroTail = offsets.zeroTail;
    const auto times = endOfIndex<TimeEntry>(partition, segment.timeIndex, segment.base, kTimeEntryBytes);
    glance.timeEntries = times.entries;
    glance.timeZeroTail = times.zeroTail;
    if (times.last) {
        glance.lastTimestamp = times.last->timestamp;
    }
    if (segment.txnIndex) {
        glance.txnEntries = segment.txnIndex->size / kTxnEntryBytes;
    }
    return glance;
}

namespace {

struct LastBatch {
    Offset end = {};
    bool endsFile = true;
};

std::optional<LastBatch> lastBatchOf(const PartitionDir& partition, const Segment& segment)
{
    if (segment.log.size == 0) {
        return LastBatch{segment.base}; // a roll gives the new segment the log end as its number
    }
    const std::optional<FileContent> log = openCompanion(partition, segment.log);
    if (!log) {
        return std::nullopt;
    }
    const std::optional<FileContent> index = openCompanion(partition, segment.index);
    const std::uint64_t from = index ? lastIndexedPosition({*index, segment.base}, log->bytes()) : 0;
    Offset end = segment.base;
    std::uint64_t pos = from;
    while (const std::optional<BatchHeader> header = readBatchHeader(log->bytes(), pos)) {
        end = header->nextOffset();
        pos = header->end();
        if (pos - from > kMostHopBytes) {
            return std::nullopt; // no glance any more
        }
    }
    return LastBatch{end, pos == log->size()};
}

} // namespace

std::optional<Offset> glanceLogEnd(const PartitionDir& partition)
{
    const auto last = partition.segments.empty() ? std::nullopt : lastBatchOf(partition, partition.segments.back());
    return last ? std::optional(last->end) : std::nullopt;
}

std::optional<Offset> glanceSegmentEnd(const PartitionDir& partition, const Segment& segment)
{
    const std::optional<LastBatch> last = lastBatchOf(partition, segment);
    return last && last->endsFile ? std::optional(last->end) : std::nullopt;
}

Result<LogDirListing> listLogDir(const Directory& directory)
{
    return listLogDir(directory, {.threads = 1});
}

Result<LogDirListing> listLogDir(const Directory& directory, const RunContext& context)
{
    ASSIGN_OR_RETURN(std::vector<DirEntry> dirs, directory.names(""));
    std::erase_if(
        dirs, [](const DirEntry& entry) { return entry.kind != EntryKind::Directory || entry.name == kIndexCacheDir; });

    // A set lists what this function has found in its members, unless the user named single directories.
    const auto* const set = dynamic_cast<const LogDirSet*>(&directory);
    const bool known = set != nullptr && std::ranges::none_of(set->members(), &LogDirSet::Member::partial);
    const auto listChunk = [&](std::size_t chunk) {
        LogDirListing part;
        for (std::size_t i = chunk * kDirsInChunk; i < std::min(dirs.size(), (chunk + 1) * kDirsInChunk); ++i) {
            const std::string& name = dirs[i].name;
            const bool parses = parsePartitionDirName(name).has_value();
            const bool isPartition =
                known || ((parses || holdsSegments(directory, name)) &&
                          (isOrdinaryPartition(directory, name) || !isLogDirContainer(directory, name)));
            if (isPartition) {
                part.partitionDirs.push_back(name);
            }
            if (!isPartition || (!parses && directory.hasRootFiles())) {
                part.foreignDirs.push_back(name);
            }
        }
        return part;
    };

    LogDirListing listing;
    const auto append = [&listing](std::size_t, LogDirListing part) {
        std::ranges::move(part.partitionDirs, std::back_inserter(listing.partitionDirs));
        std::ranges::move(part.foreignDirs, std::back_inserter(listing.foreignDirs));
        return true;
    };
    const std::size_t chunks = (dirs.size() + kDirsInChunk - 1) / kDirsInChunk;
    const Status listed = parallelOrdered<LogDirListing>(chunks, context.withoutProgress(), listChunk, append);
    return listed ? Result<LogDirListing>(std::move(listing)) : listed.error();
}

Result<FileContent> openFile(const PartitionDir& partition, const std::string& file)
{
    return partition.frozen != nullptr ? partition.frozen->open(file)
                                       : partition.directory->open(joinPath(partition.dir, file));
}

FileContent openFileOrEmpty(const PartitionDir& partition, const std::string& file)
{
    Result<FileContent> content = openFile(partition, file);
    return content ? std::move(content).value() : FileContent();
}

FileContent openFileOrEmpty(const PartitionDir& partition, const std::optional<DirEntry>& file)
{
    return file ? openFileOrEmpty(partition, file->name) : FileContent();
}

std::uint64_t identityOfFiles(const std::vector<NamedFile>& files)
{
    std::uint64_t identity = 0;
    for (const NamedFile& file : files) {
        identity = identityWith(identity, file.entry);
    }
    return identity;
}

} // namespace core
