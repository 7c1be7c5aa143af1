// Keeps the checks from reporting a file as lost when it was only left out of the copy that the user has. While a case
// is opened, noteWhatArchivesLack() records what each archive lacks. The other functions combine that with the file
// lists.
//
// The case (`subject`) is everything that the user gave, and a `logDir` number is an index into its log dirs.
// listedPartition() returns what a file list shows of a partition dir, or null if no list applies to it. Root files are
// those directly in a log dir, such as meta.properties and the checkpoints.

#include "core/case/unsent_files.h"

#include <algorithm>
#include <array>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/listed_files.h"
#include "core/io/archive_tree.h"
#include "core/io/read_failures.h"

namespace core {

namespace {

/// Besides .log files, the kinds whose absence a check takes for a problem.
constexpr std::array kKindsThatAreMissed{FileKind::OffsetIndex,       FileKind::TimeIndex,
                                         FileKind::TxnIndex,          FileKind::ProducerSnapshot,
                                         FileKind::PartitionMetadata, FileKind::LeaderEpochCheckpoint,
                                         FileKind::MetaProperties,    FileKind::ReplicationCheckpoint};

std::vector<std::string> partitionDirsAtHand(const Directory& logDir)
{
    Result<LogDirListing> listing = listLogDir(logDir);
    return listing ? std::move(listing).value().partitionDirs : std::vector<std::string>();
}

/// The kinds of files in all log dirs of one archive.
class ArchiveContents {
public:
    void add(const Directory& logDir)
    {
        addKinds(namesOrNone(logDir, ""));
        for (const std::string& dir : partitionDirsAtHand(logDir)) {
            addPartition(dir, namesOrNone(logDir, dir));
        }
    }

    std::vector<FileKind> absentKinds() const
    {
        std::vector<FileKind> absent;
        std::ranges::copy_if(kKindsThatAreMissed, std::back_inserter(absent),
                             [this](FileKind kind) { return !kinds_.contains(kind); });
        if (leavesOutSegments()) {
            absent.push_back(FileKind::Log);
        }
        return absent;
    }

private:
    void addKinds(const std::vector<DirEntry>& files)
    {
        for (const DirEntry& file : files) {
            kinds_.insert(parseFileName(file.name).kind);
        }
    }

    void addPartition(const std::string& dir, const std::vector<DirEntry>& files)
    {
        addKinds(files);
        const bool isMetadataLog = dir == kClusterMetadataDir;
        if (std::ranges::any_of(files, mayHoldSegment)) {
            (isMetadataLog ? hasMetadataSegments_ : hasDataSegments_) = true;
            return;
        }

        // Formatting leaves a metadata log without segments, and a broker has an empty directory for a moment.
        const bool hasHadSegments =
            isMetadataLog ? hasFileOfKind(files, FileKind::OffsetIndex) || hasFileOfKind(files, FileKind::QuorumState)
                          : !files.empty();
        if (hasHadSegments) {
            ++partitionsWithoutSegments_;
        }
    }

    /// People are often asked for the metadata log and for no other. Beside that one, a single partition without
    /// segments says nothing about how the copy was made.
    bool leavesOutSegments() const
    {
        const std::size_t fewestPartitions = hasMetadataSegments_ ? 2 : 1;
        return !hasDataSegments_ && partitionsWithoutSegments_ >= fewestPartitions;
    }

    std::set<FileKind> kinds_;
    bool hasDataSegments_ = false;
    bool hasMetadataSegments_ = false;
    std::size_t partitionsWithoutSegments_ = 0;
};

/// A zip with one corrupt member still lists all the others, and so lacks none.
bool mayLackMembers(const ArchiveTree& archive)
{
    const auto hidesMembers = [&archive](const ReadFailure& failure) {
        return failure.path == archive.name() && !failure.othersPresent;
    };
    return archive.damage() && std::ranges::any_of(ReadFailures().affecting(archive.name()), hidesMembers);
}

bool archiveLacks(const Case& subject, std::size_t logDir, FileKind kind)
{
    return std::ranges::count(subject.logDirs()[logDir].kindsNotInArchive, kind) > 0;
}

bool lacksEndOfListedLog(const Directory& logDir, const std::string& dir, const PartitionOnBroker& listed)
{
    if (listed.logs.empty()) {
        return false;
    }
    const auto& [base, listedSize] = *listed.logs.rbegin();
    const std::optional<DirEntry> sent = entryOrNone(logDir, joinPath(dir, segmentFileName(base, ".log")));
    return !sent || sent->size < listedSize.value_or(0);
}

/// Whether the tool that made the copy has failed on a .log file of the partition.
bool hasGapFromCopying(const Case& subject, std::size_t logDir, const std::string& dir)
{
    return isLogUncollected(subject, logDir, dir) ||
           std::ranges::count(falselyLinkedFiles(subject, logDir, dir), FileKind::Log, &FileName::kind) > 0;
}

} // namespace

void noteWhatArchivesLack(std::vector<CaseLogDir>& logDirs)
{
    // A filter applies to a whole archive. If one of its brokers has a kind of file, another that lacks it has lost it.
    std::map<const ArchiveTree*, ArchiveContents> contents;
    for (const CaseLogDir& logDir : logDirs) {
        if (const ArchiveTree* const archive = archiveTreeOf(*logDir.directory)) {
            contents[archive].add(*logDir.directory);
        }
    }

    for (CaseLogDir& logDir : logDirs) {
        if (const ArchiveTree* const archive = archiveTreeOf(*logDir.directory)) {
            logDir.isCutOff = mayLackMembers(*archive);
            // What lies behind a cut is unknown, so a cut archive shows no filter.
            logDir.kindsNotInArchive = logDir.isCutOff ? std::vector<FileKind>() : contents.at(archive).absentKinds();
        }
    }
}

/// A list is outdated if it shows these very directories, and what they lack has then gone since. That can only be told
/// from a partition that is here.
bool hasFileList(const Case& subject, std::size_t logDir)
{
    if (subject.evidence().fileLists.empty()) {
        return false;
    }
    return std::ranges::any_of(partitionDirsAtHand(*subject.logDirs()[logDir].directory), [&](const std::string& dir) {
        return listedPartition(subject, logDir, dir) != nullptr;
    });
}

bool isKindNotSent(const Case& subject, std::size_t logDir, const std::string& dir, FileKind kind)
{
    const Directory& directory = *subject.logDirs()[logDir].directory;
    const std::vector<FileName> linked = falselyLinkedFiles(subject, logDir, isRootFile(kind) ? "" : dir);
    if (std::ranges::count(linked, kind, &FileName::kind) > 0) {
        return true;
    }
    if (isRootFile(kind)) { // whoever sends a file list sends the root files too
        return archiveLacks(subject, logDir, kind) && !hasFileList(subject, logDir);
    }

    const auto isNotSentOf = [&](const std::string& partition) {
        const PartitionOnBroker* const listed = listedPartition(subject, logDir, partition);
        if (listed == nullptr) {
            return archiveLacks(subject, logDir, kind);
        }
        return listed->has(kind) && !hasFileOfKind(namesOrNone(directory, partition), kind);
    };
    return dir.empty() ? std::ranges::any_of(partitionDirsAtHand(directory), isNotSentOf) : isNotSentOf(dir);
}

bool isLogNotSent(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const bool isMetadataLog = dir == kClusterMetadataDir;
    // The segments of a topic that only a file list shows to be absent are left to partial_copy.h.
    if (!isMetadataLog && !archiveLacks(subject, logDir, FileKind::Log)) {
        return false;
    }
    const Directory& directory = *subject.logDirs()[logDir].directory;
    const Result<std::vector<DirEntry>> files = directory.names(dir);
    if (!files) {
        return false;
    }
    if (isMetadataLog && hasGapFromCopying(subject, logDir, dir)) {
        return true;
    }

    if (const PartitionOnBroker* const listed = listedPartition(subject, logDir, dir)) {
        return isMetadataLog && lacksEndOfListedLog(directory, dir, *listed);
    }
    return archiveLacks(subject, logDir, FileKind::Log) && std::ranges::none_of(files.value(), mayHoldSegment);
}

bool isPartitionDirNotSent(const Case& subject, const Broker& broker, const std::string& dir)
{
    const auto isListedIn = [&](std::size_t i) { return listedPartition(subject, i, dir) != nullptr; };
    const auto isCopy = [&](std::size_t i) { return hasFileList(subject, i); };
    const auto isCutOff = [&](std::size_t i) { return subject.logDirs()[i].isCutOff; };
    const auto isUncollected = [&](std::size_t i) { return isLogUncollected(subject, i, dir); };
    const auto hasIt = [&](std::size_t i) { return static_cast<bool>(subject.logDirs()[i].directory->names(dir)); };

    const bool brokerMayHaveIt =
        std::ranges::any_of(broker.logDirs, isCutOff) || std::ranges::any_of(broker.logDirs, isUncollected) ||
        (std::ranges::any_of(broker.logDirs, isListedIn) && std::ranges::any_of(broker.logDirs, isCopy));
    return brokerMayHaveIt && std::ranges::none_of(broker.logDirs, hasIt);
}

std::set<std::string> unsentPartitionDirs(const Case& subject, const Broker& broker)
{
    std::set<std::string> candidates;
    for (const FileList& list : subject.evidence().fileLists) {
        for (const auto& [listedPath, partitions] : list.logDirs) {
            for (const auto& [dir, files] : partitions) {
                // A log dir can be named like a partition, as /data/kafka-1 is.
                if (!list.logDirs.contains(joinPath(listedPath, dir))) {
                    candidates.insert(dir);
                }
            }
        }
    }
    if (candidates.empty()) {
        return {};
    }

    // Looking a name up in the lists is slow, so those that are here are removed first.
    candidates.erase(kClusterMetadataDir);
    for (const std::size_t logDir : broker.logDirs) {
        for (const DirEntry& entry : namesOrNone(*subject.logDirs()[logDir].directory, "")) {
            candidates.erase(entry.name);
        }
    }
    std::erase_if(candidates, [&](const std::string& dir) { return !isPartitionDirNotSent(subject, broker, dir); });
    return candidates;
}

bool isMetadataLogNotSent(const Case& subject, const Broker& broker)
{
    const auto lacksItsSegments = [&](std::size_t i) { return isLogNotSent(subject, i, kClusterMetadataDir); };
    return std::ranges::any_of(broker.logDirs, lacksItsSegments) ||
           isPartitionDirNotSent(subject, broker, kClusterMetadataDir);
}

std::vector<FileName> falselyLinkedFiles(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const Directory& directory = *subject.logDirs()[logDir].directory;
    const ArchiveTree* const archive = archiveTreeOf(directory);
    if (archive == nullptr || archive->falseLinks().empty()) {
        return {};
    }

    // A display path is the name of the archive, followed by the path in it. The placeholder leaves the final slash.
    const std::string shown = joinPath(directory.displayPath(dir), "?");
    const std::size_t start = joinPath(archive->name(), "?").size() - 1;
    const std::string prefix = shown.substr(start, shown.size() - start - 1);

    std::vector<FileName> files;
    const std::set<std::string>& links = archive->falseLinks();
    for (auto link = links.lower_bound(prefix); link != links.end() && link->starts_with(prefix); ++link) {
        const std::string name = link->substr(prefix.size());
        if (const FileName file = parseFileName(name);
            name.find('/') == std::string::npos && file.state == FileState::Live) {
            files.push_back(file);
        }
    }
    return files;
}

const CollectedLogDir* collectedLogDirOf(const Case& subject, std::size_t logDir)
{
    // The directory itself may have been replaced by an overlay since.
    const CollectorManifest* const manifest = subject.brokerOf(logDir).manifest.get();
    const std::vector<CollectedLogDir>& all = subject.evidence().collected;
    const auto found = std::ranges::find_if(all, [&](const CollectedLogDir& each) {
        return manifest != nullptr && each.manifest->folder == manifest->folder &&
               each.pathOnHost == subject.logDirs()[logDir].collectedPath;
    });
    return found == all.end() ? nullptr : &*found;
}

bool isLogUncollected(const Case& subject, std::size_t logDir, const std::string& dir)
{
    const CollectedLogDir* const collected = collectedLogDirOf(subject, logDir);
    if (collected == nullptr || collected->unread == nullptr) {
        return false;
    }
    const std::string partition = subject.logDirs()[logDir].directory->displayPath(dir);
    return std::ranges::any_of(*collected->unread, [&partition](const ReadFailure& failure) {
        return isAtOrBelow(partition, failure.path) ||
               (isAtOrBelow(failure.path, partition) && failure.path.ends_with(".log"));
    });
}

bool hasFileOfKind(const std::vector<DirEntry>& files, FileKind kind)
{
    return std::ranges::any_of(files, [kind](const DirEntry& file) { return parseFileName(file.name).kind == kind; });
}

bool mayHoldSegment(const DirEntry& file)
{
    return file.name.find(".log") != std::string::npos && !file.name.ends_with(".deleted");
}

} // namespace core
