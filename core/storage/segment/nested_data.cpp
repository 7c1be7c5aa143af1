// findKafkaData() goes through a tree breadth first, and judges each directory by its files, not by its name:
//   - One with segment files is a partition, and its parent is a log dir.
//   - One with only root files (meta.properties, checkpoints) may be an empty disk or a saved copy of those files.
//   - One with numbered files that Kafka would not write may be another program's.
// The last two are decided after the search, when it is known what else the tree has.

#include "core/storage/segment/nested_data.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/io/path.h"
#include "core/storage/input/empty_disk.h"
#include "core/storage/input/saved_folder.h"

namespace core {

namespace {

constexpr std::size_t kMaxSearchedDirs = 2000;    // links are followed, and may form cycles
constexpr std::size_t kMaxUnrelatedDirs = 50'000; // enough for the file systems of a few containers
constexpr std::size_t kMostReportedDirs = 20;     // directories that are reported as not searched

/// Notes in `found` if the files are of a foreign layout, and returns whether the directory has root files.
/// Many programs have a .lock, so that alone does not count. Neither does what remains on an emptied disk.
bool inspectFiles(const std::string& dir, const std::vector<DirEntry>& entries, FoundData& found)
{
    bool rootFiles = false;
    for (const DirEntry& entry : entries) {
        if (entry.kind != EntryKind::File) {
            continue;
        }
        const FileName name = parseFileName(entry.name);
        rootFiles |= isRootFile(name.kind) && name.kind != FileKind::Lock && name.state == FileState::Live;
        const ForeignLayout layout = foreignLayoutOf(entry.name);
        if (layout == ForeignLayout::RenamedFile) {
            found.withSavedFiles.insert(dir);
        }
        if (layout > found.layout) {
            found.layout = layout;
            found.layoutExample = joinPath(dir, entry.name);
        }
    }
    return rootFiles && !looksLikeEmptiedDisk(entries);
}

/// A directory with root files and no partitions.
struct BareRoot {
    std::string dir;
    bool isNewlyFormatted = false;
};

/// kafka-storage.sh format writes meta.properties and bootstrap.checkpoint. The offset checkpoints come with a start.
bool isNewlyFormatted(const std::vector<DirEntry>& entries)
{
    const auto has = [&entries](const char* name) { return std::ranges::count(entries, name, &DirEntry::name) > 0; };
    return has(kMetaPropertiesFile) && has(kBootstrapFile) && !has(kRecoveryPointFile);
}

/// Whether a root lies where another disk of a broker would, although it is not as deep as `logDir`: one of the two is
/// a mount point, and the other a folder on one, as with d1 and d2/kafka-logs.
bool liesLikeAnotherDisk(const std::string& root, const std::string& logDir)
{
    return withoutDigits(parentPath(root)) == withoutDigits(logDir) ||
           withoutDigits(root) == withoutDigits(parentPath(logDir)) || lastName(root) == "kafka-logs";
}

/// Root files without partitions are an empty disk if they are as deep as another log dir, lie like another disk, or
/// were just formatted. Elsewhere they are a saved copy. Above a log dir, they remain from a broker that was once
/// started on the mount point.
void addEmptyLogDirs(const std::vector<BareRoot>& roots, FoundData& found)
{
    // The top ("") lies one level above its children, whose paths have no slash either.
    const auto depthOf = [](const std::string& dir) { return dir.empty() ? -1 : std::ranges::count(dir, '/'); };
    std::set<std::ptrdiff_t> depths;
    std::vector<std::string> usedLogDirs;
    for (const auto& [dir, rootFiles] : found.logDirs) {
        if (rootFiles) {
            depths.insert(depthOf(dir));
            usedLogDirs.push_back(dir);
        }
    }

    const auto isEmptyDisk = [&usedLogDirs](const BareRoot& root) {
        const auto isNested = [&root](const std::string& logDir) {
            return root.dir.empty() || logDir.empty() || logDir.starts_with(root.dir + '/') ||
                   root.dir.starts_with(logDir + '/');
        };
        const auto liesAlike = [&root](const std::string& logDir) { return liesLikeAnotherDisk(root.dir, logDir); };
        return std::ranges::none_of(usedLogDirs, isNested) &&
               (root.isNewlyFormatted || std::ranges::any_of(usedLogDirs, liesAlike));
    };

    for (const BareRoot& root : roots) {
        const bool isAsDeepAsLogDir = depths.contains(depthOf(root.dir));
        const bool isTopAndOnlyRoot = depths.empty() && root.dir.empty();
        if (found.partitions.empty() || isAsDeepAsLogDir || isTopAndOnlyRoot || isEmptyDisk(root)) {
            found.logDirs[root.dir] = true;
        }
    }
}

/// Other programs number their files too, as RocksDB does with 000003.log. Kafka writes 20 digits.
bool mayBeOfAnotherProgram(const std::string& dir, const std::vector<DirEntry>& entries)
{
    const auto isNamedByKafka = [](const DirEntry& entry) {
        return entry.name.find_first_not_of("0123456789") == kOffsetDigits;
    };
    return !parsePartitionDirName(lastName(dir)) && !evidenceOf(entries).partitionFiles &&
           std::ranges::none_of(entries, isNamedByKafka);
}

/// Indexes that someone has saved in a folder of any name are no partition that has lost its .log files.
bool hasOnlySavedIndexes(const std::string& dir, const std::vector<DirEntry>& entries)
{
    const auto isLog = [](const DirEntry& entry) { return parseFileName(entry.name).kind == FileKind::Log; };
    return !parsePartitionDirName(lastName(dir)) && std::ranges::none_of(entries, isLog) &&
           kindOfFolder(entries, /*isNamedLikePartition=*/false) == FolderKind::SavedFiles;
}

/// "kafka-3" beside "kafka-1" and "kafka-2" may point to a volume that is not mounted.
void addDanglingLogDirs(const std::vector<std::string>& links, FoundData& found)
{
    std::set<std::string> patterns;
    for (const auto& [dir, rootFiles] : found.logDirs) {
        for (std::string above = dir; rootFiles && !above.empty(); above = folderAbove(above)) {
            patterns.insert(withoutDigits(above));
        }
    }

    for (const std::string& link : links) {
        if (patterns.contains(withoutDigits(link)) && found.unsearched.size() < kMostReportedDirs) {
            found.unsearched.push_back(
                makeError(Errc::Io, TR("%1 is a link whose target is missing"), {arg::path(link)}));
        }
    }
}

} // namespace

bool isSegmentFile(const FileName& name)
{
    switch (name.kind) {
    case FileKind::Log:
    case FileKind::OffsetIndex:
    case FileKind::TimeIndex:
    case FileKind::TxnIndex:
    case FileKind::ProducerSnapshot:
        return name.base.has_value(); // "dpkg.log" is none
    case FileKind::KraftSnapshot:
        return name.base.has_value() && name.epoch.has_value(); // bootstrap.checkpoint lies in the root
    default:
        return false;
    }
}

bool isPartitionKind(FileKind kind)
{
    return kind == FileKind::LeaderEpochCheckpoint || kind == FileKind::PartitionMetadata ||
           kind == FileKind::QuorumState;
}

DirEvidence evidenceOf(const std::vector<DirEntry>& entries)
{
    DirEvidence evidence;
    for (const DirEntry& entry : entries) {
        if (entry.kind != EntryKind::File) {
            continue;
        }
        const FileName name = parseFileName(entry.name);
        evidence.segmentFiles |= isSegmentFile(name);
        evidence.partitionFiles |= isPartitionKind(name.kind);
        evidence.rootFiles |= isRootFile(name.kind) && name.state == FileState::Live;
    }
    return evidence;
}

bool isPartitionEvidence(const DirEvidence& evidence)
{
    return evidence.segmentFiles || (evidence.partitionFiles && !evidence.rootFiles);
}

FoundData findKafkaData(const ListOnce& list, const RunContext& context)
{
    struct Pending {
        std::string dir;
        std::size_t parent = 0; // in `queue`
        bool rootFiles = false;
    };
    FoundData found;
    std::vector<BareRoot> roots;
    std::map<std::string, std::string> doubtful; // what may be a partition or another program's, with its parent
    std::vector<std::string> links;

    std::vector<Pending> queue(1); // the top, which is its own parent
    for (std::size_t i = 0; i < queue.size() && !context.stopRequested(); ++i) {
        // Partitions don't count towards the limit, so a large broker is searched to its end.
        if (i - found.partitions.size() > kMaxUnrelatedDirs) {
            found.unsearched.push_back(makeError(Errc::Unsupported, TR("too many subdirectories to search")));
            break;
        }

        const std::string dir = queue[i].dir;
        const Pending parent = queue[queue[i].parent];
        const Result<std::vector<DirEntry>> entries = list(dir);
        if (!entries) {
            // The check of a log dir reports its own unreadable partitions.
            if (!parent.rootFiles && found.unsearched.size() < kMostReportedDirs) {
                found.unsearched.push_back(entries.error());
            }
            continue;
        }

        const DirEvidence evidence = evidenceOf(entries.value());
        queue[i].rootFiles = evidence.rootFiles;
        const bool isTop = i == 0;
        // The top was chosen by the user, and a parent with root files is a log dir. Only elsewhere is there doubt.
        const bool isInDoubt = isPartitionEvidence(evidence) && !isTop && !parent.rootFiles;
        if (isInDoubt && mayBeOfAnotherProgram(dir, entries.value())) {
            doubtful[dir] = parent.dir;
        } else if (isInDoubt && hasOnlySavedIndexes(dir, entries.value())) {
            found.withSavedFiles.insert(dir);
        } else if (isPartitionEvidence(evidence)) {
            found.partitions.insert(dir);
            if (!isTop) {
                found.logDirs[parent.dir] = parent.rootFiles;
            }
        } else if (inspectFiles(dir, entries.value(), found)) {
            roots.push_back({dir, isNewlyFormatted(entries.value())});
        }

        for (const DirEntry& entry : entries.value()) {
            if (entry.kind == EntryKind::Directory && !isSystemDir(entry.name)) {
                queue.push_back({joinPath(dir, entry.name), i});
            } else if (entry.kind == EntryKind::DanglingLink && !evidence.rootFiles &&
                       links.size() < kMaxSearchedDirs) {
                links.push_back(joinPath(dir, entry.name));
            }
        }
    }

    // If the tree has nothing else of Kafka's, the user can only have meant the doubtful directories.
    if (found.partitions.empty() && roots.empty()) {
        for (const auto& [dir, parent] : doubtful) {
            found.partitions.insert(dir);
            found.logDirs[parent] = false;
        }
    }
    addEmptyLogDirs(roots, found);
    addDanglingLogDirs(links, found);
    return found;
}

Result<std::optional<std::string>> findNestedLogDir(const Directory& directory, const std::string& dir)
{
    std::vector<std::string> queue = {dir};
    std::optional<Error> incomplete;
    for (std::size_t i = 0; i < queue.size(); ++i) {
        const std::string path = queue[i];
        const Result<std::vector<DirEntry>> entries = directory.names(path);
        if (!entries) {
            incomplete = entries.error();
            continue;
        }

        const DirEvidence evidence = evidenceOf(entries.value());
        const bool looksLikePartition = evidence.segmentFiles || evidence.partitionFiles;
        if (evidence.rootFiles && !looksLikePartition) {
            return std::optional(path);
        }
        if (i > 0 && looksLikePartition) { // its parent is the log dir
            return std::optional(path.substr(0, path.rfind('/')));
        }

        for (const DirEntry& entry : entries.value()) {
            if (entry.kind != EntryKind::Directory) {
                continue;
            }
            if (queue.size() == kMaxSearchedDirs) {
                incomplete = makeError(Errc::Unsupported, TR("too many subdirectories to search"));
                break;
            }
            queue.push_back(joinPath(path, entry.name));
        }
    }

    if (incomplete) {
        return *incomplete;
    }
    return std::optional<std::string>();
}

bool isLogDirContainer(const Directory& directory, const std::string& dir)
{
    const Result<std::vector<DirEntry>> entries = directory.names(dir);
    if (!entries) {
        return false;
    }
    const DirEvidence own = evidenceOf(entries.value());
    // The directory is a partition itself.
    if (!own.rootFiles && (own.segmentFiles || own.partitionFiles)) {
        return false;
    }
    const auto nested = findNestedLogDir(directory, dir);
    return nested && nested.value().has_value();
}

Status requireNoNestedData(const Directory& directory, const std::string& dir)
{
    const auto nested = findNestedLogDir(directory, dir);
    if (!nested) {
        return makeError(Errc::Refused, TR("%1 is left unchanged because it may contain partitions: %2"),
                         {arg::path(dir), arg::error(nested.error())});
    }
    if (const std::optional<std::string>& found = nested.value()) {
        return makeError(Errc::Refused,
                         TR("%1 is left unchanged because it contains Kafka data of its own; open %2 instead"),
                         {arg::path(dir), arg::path(directory.displayPath(*found))});
    }
    return Done{};
}

} // namespace core
