#include "core/diagnosis/brokers/held_segments.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/brokers/node_roles.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path_status.h"
#include "core/storage/damage/log_copies.h"
#include "core/storage/damage/open_segments.h"
#include "core/storage/segment/checkpointed_partitions.h"
#include "core/storage/segment/nfs_files.h"

namespace core {

namespace {

/// Whether someone has put a whole file in its place. That does not help the active segment, because the broker goes on
/// appending to the deleted file.
bool isReplacedForGood(const DeletedLogFile& deleted)
{
    const std::optional<Offset> base = baseInSegmentName(lastName(deleted.path));
    if (!base) {
        return false;
    }
    const std::string name = segmentFileName(*base, ".log");
    const std::optional<PathStatus> successor = statusOf(joinPath(parentPath(deleted.path), name));
    if (!successor || successor->size < deleted.size) {
        return false;
    }
    const auto isLaterSegment = [&name](const DirEntry& entry) {
        const FileName parsed = parseFileName(entry.name);
        return parsed.kind == FileKind::Log && parsed.state == FileState::Live && entry.name > name;
    };
    const auto entries = diskDirectory(parentPath(deleted.path), /*hasRootFiles=*/false)->names("");
    return entries && std::ranges::any_of(entries.value(), isLaterSegment);
}

/// An index, or a segment that Kafka itself has deleted, also becomes a .nfs file.
void dropNfsFilesWithoutRecords(std::vector<DeletedLogFile>& files)
{
    std::map<std::string, std::set<std::string>> withRecords; // by the path of the partition dir
    std::erase_if(files, [&withRecords](const DeletedLogFile& file) {
        if (!file.isNfsFile) {
            return false;
        }
        const std::string dir = parentPath(file.path);
        const auto [names, isNew] = withRecords.try_emplace(dir);
        if (isNew) {
            const auto logDir = diskDirectory(parentPath(dir), /*hasRootFiles=*/false);
            const Result<PartitionDir> partition = glancePartition(logDir, lastName(dir), nullptr);
            names->second = partition ? nfsFilesWithMissingRecords(partition.value()) : std::set<std::string>();
        }
        return !names->second.contains(lastName(file.path));
    });
}

/// Gives a file in orders-0.bak the path that it had in orders-0.
void undoRenamesOfDirs(std::vector<DeletedLogFile>& files, const std::string& logDir)
{
    if (files.empty()) {
        return;
    }
    const CheckpointedPartitions checkpointed({logDir});
    for (DeletedLogFile& file : files) {
        const std::string dir = lastName(parentPath(file.path));
        if (const std::optional<std::string> partition = checkpointed.namedBy(dir); partition && *partition != dir) {
            file.path = joinPath(joinPath(logDir, *partition), lastName(file.path));
        }
    }
}

std::optional<std::vector<DeletedLogFile>> filesOnlyHeldBy(const Broker& broker, const Case& subject)
{
    for (const auto& logDir : subject.directoriesOf(broker.logDirs)) {
        const std::optional<std::string> path = logDir->diskPath();
        if (auto files = path ? deletedLogFilesOfBroker(*path) : std::nullopt) {
            dropNfsFilesWithoutRecords(*files);
            undoRenamesOfDirs(*files, *path);
            std::erase_if(*files, isReplacedForGood);
            return files;
        }
    }
    return std::nullopt;
}

/// Nothing if the partition is on a disk that the user has not named. A stop loses its files all the same.
std::optional<std::size_t> logDirOfHeldPartition(const std::string& dir, const Broker& broker, const Case& subject)
{
    for (const std::size_t logDir : broker.logDirs) {
        const std::optional<std::string> path = subject.logDirs()[logDir].directory->diskPath();
        if (path && (isSameFile(*path, parentPath(dir)) || isSameFile(joinPath(*path, lastName(dir)), dir))) {
            return logDir;
        }
    }
    return std::nullopt;
}

std::vector<Finding> findingsOfHeld(const std::vector<DeletedLogFile>& files, const Broker& broker, const Case& subject)
{
    struct Held {
        std::string firstFile;
        std::string otherName = {}; // than a segment's, if any of the files has one
        std::uint64_t segments = 0;
        std::uint64_t bytes = 0;
    };
    std::map<std::string, Held> byDir;
    std::set<std::string> partitions;
    for (const DeletedLogFile& file : files) {
        const std::string dir = parentPath(file.path);
        Held& held = byDir.try_emplace(dir, Held{.firstFile = lastName(file.path)}).first->second;
        if (!file.path.ends_with(".log")) {
            held.otherName = lastName(file.path);
        }
        ++held.segments;
        held.bytes += file.size;
        partitions.insert(lastName(dir));
    }

    const Text allPartitions = partitions.empty() ? Text() : partitionDirsPhrase(partitions);
    std::vector<Finding> findings;
    for (const auto& [dir, held] : byDir) {
        const std::optional<std::size_t> logDir = logDirOfHeldPartition(dir, broker, subject);
        FindingDraft draft(kHeldSegments.ids, Severity::Loss);
        draft.logDir = static_cast<std::uint32_t>(logDir.value_or(broker.logDirs.front()));
        draft.dir = logDir ? lastName(dir) : "";
        draft.fact("segments", held.segments).fact("bytes", held.bytes).fact("firstFile", held.firstFile);
        draft.fact("partition", escapeName(lastName(dir))).phrase("partitions", allPartitions);
        draft.plural(static_cast<std::int64_t>(held.segments));
        if (!held.otherName.empty()) {
            draft.fact("otherName", escapeName(held.otherName));
        }
        findings.push_back(std::move(draft).finish());
    }
    return findings;
}

/// Whether the finding is about a .nfs file, or about a segment that log rotation may have renamed and then deleted.
bool showsSegmentDeletedUnderOtherName(const Finding& finding)
{
    const auto nameIn = [&finding](const char* fact) { return finding.evidence.find(fact).value_or(TextArg()).text; };
    if (isAmong(finding.id, kNfsLeftover)) {
        return !nameIn("withRecords").empty();
    }
    // Log rotation renames the active segment, compresses it and deletes it, while the broker goes on writing to it.
    const bool isActive = finding.effect == BrokerEffect::MakesWorse;
    return isAmong(finding.id, kRotatedSegment) && isActive && hasCompressedName(nameIn("copy"));
}

} // namespace

HeldSegments checkHeldSegments(const Case& subject)
{
    HeldSegments result;
    for (const Broker& broker : subject.brokers()) {
        // A newly formatted disk has no clean shutdown file either.
        const bool mayBeCopyOfRunning =
            broker.source == BrokerSource::CrashedOrCopied && broker.rootFiles && hasLoadedLogs(subject, broker);
        if (!broker.inView || !(broker.wasRunning() || mayBeCopyOfRunning)) {
            continue;
        }
        if (const auto files = broker.running ? filesOnlyHeldBy(broker, subject) : std::nullopt) {
            std::ranges::move(findingsOfHeld(*files, broker, subject), std::back_inserter(result.findings));
        } else {
            result.unseenLogDirs.insert(broker.logDirs.begin(), broker.logDirs.end());
        }
    }
    return result;
}

void warnOfAbsenceWhileRunning(Finding& finding, const Case& subject)
{
    const Broker& broker = subject.brokerOf(finding.logDir);
    if (broker.running && isAmong(finding.id, kJudgedByFacts) && finding.evidence.find("absentPartitions") &&
        !filesOnlyHeldBy(broker, subject)) {
        finding.repair.how = sentence(TR("Do not stop the broker yet, because it keeps deleted segments open. To look "
                                         "for them, check all its log directories on its host, as its user."));
    }
}

bool canShowDeletedSegment(const Finding& finding)
{
    const bool lacksLogFile = isAmong(finding.id, kLogFileIsGone) || isAmong(finding.id, kLogFileIsGoneOrShort);
    return isProblem(finding) && (lacksLogFile || showsSegmentDeletedUnderOtherName(finding));
}

std::vector<std::size_t> signsOfDeletedSegments(std::span<const Finding> findings)
{
    std::set<std::pair<std::uint32_t, std::string>> withShortFile; // log dir and partition
    std::set<std::pair<std::uint32_t, std::string>> withRenamedFile;
    for (const Finding& finding : findings) {
        if (isProblem(finding) && isAmong(finding.id, kLogFileIsShort)) {
            withShortFile.emplace(finding.logDir, finding.dir);
        }
        if (isProblem(finding) && finding.repair.verb == RepairVerb::Names) {
            withRenamedFile.emplace(finding.logDir, finding.dir);
        }
    }

    std::vector<std::size_t> signs;
    for (std::size_t i = 0; i < findings.size(); ++i) {
        const Finding& finding = findings[i];
        // What copying explains is a problem only after a crash, and then no process is left.
        if (!canShowDeletedSegment(finding) || finding.assumes.crash) {
            continue;
        }
        if (showsSegmentDeletedUnderOtherName(finding)) {
            signs.push_back(i);
            continue;
        }
        if (withRenamedFile.contains({finding.logDir, finding.dir})) { // it only seems to be missing
            continue;
        }
        if (isAmong(finding.id, kLogFileIsGone) || !withShortFile.contains({finding.logDir, finding.dir})) {
            signs.push_back(i);
        }
    }
    return signs;
}

std::set<std::string> partitionsWholeOnPeers(std::span<const Finding> findings)
{
    std::set<std::string> whole;
    for (const Finding& finding : findings) {
        if (finding.repair.verb == RepairVerb::Restore || finding.has(Trait::Refetched)) {
            whole.insert(lastName(finding.partition()));
        }
    }
    for (const Finding& finding : findings) {
        if (finding.has(Trait::Replicas) && finding.evidence.find("lostOffsets")) {
            whole.erase(lastName(finding.partition()));
        }
    }
    return whole;
}

void markWhatMayBeHeld(std::span<Finding> findings, const std::set<std::size_t>& unseenLogDirs)
{
    if (unseenLogDirs.empty()) {
        return;
    }
    const std::set<std::string> whole = partitionsWholeOnPeers(findings);
    for (const std::size_t sign : signsOfDeletedSegments(findings)) {
        Finding& finding = findings[sign];
        if (unseenLogDirs.contains(finding.logDir) && !whole.contains(lastName(finding.partition()))) {
            finding.variantTraits = finding.variantTraits | Trait::MayBeHeldOpen;
        }
    }
}

} // namespace core
