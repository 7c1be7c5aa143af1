// A source can stay out of a comparison in three ways:
//   - Its broker is not in the case, or only as a scrubbed copy (unseenReplicasOf()).
//   - Its broker is in the case, and its segments were not sent.
//   - Its file is here, but is no part of a compared log. Such a file counts if it has a valid batch at a lacking
//     offset. It may still be of another history, which a restore from it finds out.
//
// Such files are looked for, whatever their names and packed or not, in the partition dirs of the replica and its
// peers, in their subfolders, and in the partition's -stray and -delete directories on all disks of their brokers.

#include "core/diagnosis/replicas/uncompared_sources.h"

#include <algorithm>

#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replica_survey/comparable_log.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/stray_records.h"
#include "core/io/archive_signature.h"
#include "core/io/path.h"
#include "core/storage/damage/log_copies.h"
#include "core/storage/segment/scrubbed.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

/// The index of the log dir's replica in the survey, if it is there.
std::optional<std::size_t> indexAmongSurveyed(const SurveyedPartition& surveyed, std::size_t logDir)
{
    const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
    const auto found = std::ranges::find(replicas, logDir, &ReplicaState::logDir);
    const auto index = static_cast<std::size_t>(found - replicas.begin());
    return index < surveyed.comparison.needs.size() ? std::optional(index) : std::nullopt;
}

/// The lacking offsets that a segment with this base offset can have. It ended where a later one begins, or before.
OffsetSet lackingInSegment(const PartitionDir& log, Offset base, const OffsetSet& lacking)
{
    const auto next = std::ranges::upper_bound(log.segments, base, {}, &Segment::base);
    return next == log.segments.end() ? lacking.from(base) : lacking.from(base).below(next->base);
}

/// Whether the file begins with a batch, perhaps behind the zeros that log rotation leaves.
bool beginsLikeSegment(const FileContent& content)
{
    constexpr std::size_t kOffsetAndLengthBytes = 12;
    const auto isZero = [](std::byte each) { return each == std::byte{0}; };
    return validBatchAt(content.bytes(), 0) || std::ranges::all_of(content.bytes(0, kOffsetAndLengthBytes), isZero);
}

std::optional<Offset> firstLackingOffsetIn(const FileContent& content, const OffsetSet& lacking)
{
    std::optional<Offset> found;
    const auto searchOn = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            const auto span = std::ranges::upper_bound(lacking.spans(), batch.header.baseOffset, {}, &OffsetSpan::to);
            if (batch.crcValid() && span != lacking.spans().end() && span->from <= batch.header.lastOffset) {
                found = std::max(span->from, batch.header.baseOffset);
                return false;
            }
        }
        return true;
    };
    const Result<WalkSummary> walked = walkLog(content, /*options=*/{}, {.threads = 1}, searchOn);
    return walked ? found : std::nullopt;
}

/// Returns the file, without its place, if it has a lacking offset or may have one.
std::optional<UncomparedFile> searchFile(const PartitionDir& log, const DirEntry& file, const OffsetSet& lacking,
                                         CopyOpener& opener)
{
    // Retention and log rotation can leave gigabytes, of which the names rule out most.
    const FileName name = parseFileName(file.name);
    const bool isDeletedOrAbsent = name.state == FileState::Deleted || file.kind == EntryKind::DanglingLink;
    const std::optional<Offset> base =
        name.kind == FileKind::Log && isDeletedOrAbsent ? name.base : segmentNamedBy(lastName(file.name));
    const OffsetSet ofItsSegment = base ? lackingInSegment(log, *base, lacking) : OffsetSet();
    if (base && ofItsSegment.empty()) {
        return std::nullopt;
    }

    const Result<FileContent> content = opener.open(file.name);
    const bool isOpen = content && archiveKind(content.value().bytes(0, kArchiveHeadBytes)) == ArchiveKind::None;
    if (!isOpen && base) {
        return UncomparedFile{.kind = UncomparedFile::Kind::Unread, .firstOffset = ofItsSegment.spans().front().from};
    }
    if (!content && content.error().code == Errc::Refused) {
        return UncomparedFile{.kind = UncomparedFile::Kind::Unread, .firstOffset = lacking.spans().front().from};
    }
    if (!isOpen || (name.kind == FileKind::Foreign && !base && !beginsLikeSegment(content.value()))) {
        return std::nullopt;
    }
    if (const std::optional<Offset> first = firstLackingOffsetIn(content.value(), lacking)) {
        return UncomparedFile{.firstOffset = *first};
    }
    if (base && opener.hasLeftUnread(file.name)) {
        return UncomparedFile{.kind = UncomparedFile::Kind::Unread, .firstOffset = ofItsSegment.spans().front().from};
    }
    return std::nullopt;
}

/// The real paths of the files that --replica has given for this replica. A copy is one file, or a directory.
std::set<std::string> filesGivenAsCopies(const Case& subject, const ReplicaKey& replica)
{
    std::set<std::string> paths;
    const std::shared_ptr<const ReplicaCopies>& copies = subject.logDirs()[replica.logDir].copies;
    if (copies == nullptr || !copies->contains(replica.partitionDir)) {
        return paths;
    }
    for (const ReplicaCopy& copy : copies->at(replica.partitionDir)) {
        const std::string given = realPath(copy.shown).value_or(copy.shown);
        paths.insert(given);
        for (const Segment& segment : copy.files.segments) {
            paths.insert(joinPath(given, segment.log.name));
        }
    }
    return paths;
}

/// Whether no file but the segments can have batches. This is asked for each finding, so only the names are read.
bool hasOnlyPlainSegments(const Directory& logDir, const std::string& dir)
{
    const Result<std::vector<DirEntry>> entries = logDir.names(dir);
    return entries && std::ranges::none_of(entries.value(), [](const DirEntry& entry) {
               const FileName name = parseFileName(entry.name);
               const bool isSegment =
                   name.kind == FileKind::Log && name.base && entry.name == segmentFileName(*name.base, ".log");
               return name.kind == FileKind::Foreign || entry.kind == EntryKind::DanglingLink ||
                      (name.kind == FileKind::Log && !isSegment);
           });
}

/// With the option `olddir`, logrotate puts its copies there. The names are relative to the partition dir.
std::vector<DirEntry> filesInSubfoldersOf(const PartitionDir& partition)
{
    std::vector<DirEntry> files;
    for (const DirEntry& folder : partition.oddEntries) {
        if (folder.kind != EntryKind::Directory) {
            continue;
        }
        const Result<std::vector<DirEntry>> entries = partition.directory->list(joinPath(partition.dir, folder.name));
        for (const DirEntry& entry : entries ? entries.value() : std::span<const DirEntry>()) {
            if (entry.kind == EntryKind::File && segmentNamedBy(entry.name)) {
                files.push_back(entry);
                files.back().name = joinPath(folder.name, entry.name);
            }
        }
    }
    return files;
}

/// Searches the partition dir of one log dir. With `isLogCompared`, its segments are skipped. So are the `copies`.
std::optional<UncomparedFile> uncomparedFileIn(const Case& subject, const ReplicaKey& place, bool isLogCompared,
                                               const std::set<std::string>& copies, const OffsetSet& lacking)
{
    const std::shared_ptr<const Directory>& directory = subject.logDirs()[place.logDir].directory;
    if (isLogCompared && hasOnlyPlainSegments(*directory, place.partitionDir)) {
        return std::nullopt;
    }
    const Result<PartitionDir> files =
        glancePartition(directory, place.partitionDir, std::make_shared<const RootState>());
    if (!files || isScrubbedLogDir(*directory)) {
        return std::nullopt;
    }

    const Broker& broker = subject.brokerOf(place.logDir);
    const PartitionDir log = comparableLogOf(files.value(), broker.settingsOf(files.value()), broker.wasRunning());
    std::set<std::string> compared;
    for (const Segment& segment : isLogCompared ? std::span(log.segments) : std::span<const Segment>()) {
        compared.insert(segment.log.name);
    }

    std::vector<DirEntry> entries;
    std::ranges::transform(files.value().files, std::back_inserter(entries), &NamedFile::entry);
    std::ranges::copy_if(files.value().oddEntries, std::back_inserter(entries),
                         [](const DirEntry& each) { return each.kind == EntryKind::DanglingLink; });
    std::ranges::move(filesInSubfoldersOf(files.value()), std::back_inserter(entries));

    CopyOpener opener(log);
    for (const DirEntry& file : entries) {
        const FileKind kind = parseFileName(file.name).kind;
        if ((kind != FileKind::Log && kind != FileKind::Foreign) || compared.contains(file.name)) {
            continue;
        }
        const std::string entry = joinPath(place.partitionDir, file.name);
        const std::string path = directory->displayPath(entry);
        if (!copies.empty() && copies.contains(realPath(path).value_or(path))) {
            continue;
        }
        if (std::optional<UncomparedFile> found = searchFile(log, file, lacking, opener)) {
            found->logDir = place.logDir;
            found->entry = entry;
            found->path = path;
            return found;
        }
    }
    return std::nullopt;
}

/// Searches the partition's -stray and -delete directories on the broker of this log dir.
std::optional<UncomparedFile> uncomparedDirBeside(const Case& subject, const ReplicaKey& place,
                                                  const std::set<std::string>& copies, const OffsetSet& lacking)
{
    for (const SetAsideDir& dir : setAsideDirsOf(subject, place.logDir, place.partitionDir)) {
        const std::string path = dir.files.directory->displayPath(dir.files.dir);
        if (copies.contains(realPath(path).value_or(path))) {
            continue;
        }
        CopyOpener opener(dir.files);
        for (const Segment& segment : dir.files.segments) {
            if (lackingInSegment(dir.files, segment.base, lacking).empty()) {
                continue;
            }
            if (const std::optional<UncomparedFile> found = searchFile(dir.files, segment.log, lacking, opener)) {
                return UncomparedFile{.kind = UncomparedFile::Kind::SetAsideDir,
                                      .logDir = dir.logDir,
                                      .entry = dir.files.dir,
                                      .path = path,
                                      .firstOffset = found->firstOffset};
            }
        }
    }
    return std::nullopt;
}

std::optional<UncomparedFile> firstUncomparedFile(const Case& subject, const ReplicaKey& replica,
                                                  const OffsetSet& lacking, const SurveyedPartition* surveyed)
{
    if (lacking.empty()) {
        return std::nullopt;
    }
    std::vector<std::size_t> logDirs{replica.logDir};
    std::ranges::copy(subject.brokerOf(replica.logDir).peerLogDirs, std::back_inserter(logDirs));
    const std::set<std::string> copies = filesGivenAsCopies(subject, replica);

    for (const std::size_t logDir : logDirs) {
        // Without a survey, the replicas were found to be alike, or this one is the only one.
        const bool isLogCompared =
            logDir == replica.logDir || surveyed == nullptr || indexAmongSurveyed(*surveyed, logDir);
        if (auto file = uncomparedFileIn(subject, {logDir, replica.partitionDir}, isLogCompared, copies, lacking)) {
            return file;
        }
    }

    std::set<std::size_t> brokers;
    for (const std::size_t logDir : logDirs) {
        if (!brokers.insert(subject.logDirs()[logDir].broker).second) {
            continue;
        }
        if (auto dir = uncomparedDirBeside(subject, {logDir, replica.partitionDir}, copies, lacking)) {
            return dir;
        }
    }
    return std::nullopt;
}

} // namespace

bool UncomparedSources::isNone() const
{
    return brokers && brokers->empty() && !hasOwnUnsentSegments && !file;
}

Text UncomparedSources::whyLossIsUnproven(const std::string& partition) const
{
    if (hasOwnUnsentSegments) {
        return sentence(TR("Some segments of %1 were not sent, so it is not repaired here, and its "
                           "records may be recoverable. Ask for the whole partition: sh seglens-collect "
                           "SETTINGS LOGS %1"),
                        {arg::path(partition)});
    }
    if (!brokersWithUnsentSegments.empty()) {
        return sentence(TR("The records of %1 may be intact on %2, whose segments were not sent. Ask "
                           "for those segments first: sh seglens-collect SETTINGS LOGS %1"),
                        {arg::path(partition), nodesPhrase(brokersWithUnsentSegments)});
    }
    if (file && file->kind == UncomparedFile::Kind::Unread) {
        return sentence(TR("%1 may have the records from offset %2 on, and cannot be read. Make it "
                           "readable or unpack it before you accept a loss. If it is of no use, move it "
                           "out of the log directory."),
                        {arg::path(file->path), file->firstOffset});
    }
    if (file) {
        return sentence(TR("%1 has a valid batch at offset %2, and was not compared with the log. Pass "
                           "that file with --replica before you accept a loss. If it is of no use, move "
                           "it out of the log directory."),
                        {arg::path(file->path), file->firstOffset});
    }
    return {};
}

OffsetSet offsetsWithoutSource(std::size_t logDir, const Account* account, const SurveyedPartition* surveyed)
{
    OffsetSet lacking;
    if (account != nullptr) {
        lacking = offsetsWhere(*account, [](const AccountRange& range) {
            return isDamage(range.state) && !range.hasCopy() && !range.correctable;
        });
    }
    if (const auto index = surveyed != nullptr ? indexAmongSurveyed(*surveyed, logDir) : std::nullopt) {
        lacking = lacking | OffsetSet(surveyed->comparison.needs[*index].lost);
    }
    return lacking;
}

UncomparedSources uncomparedSourcesOf(const Case& subject, const ReplicaKey& replica, const OffsetSet& lacking,
                                      const SurveyedPartition* surveyed)
{
    const std::string& dir = replica.partitionDir;
    UncomparedSources sources{.brokers = unseenReplicasOf(subject, replica.logDir, dir),
                              .hasOwnUnsentSegments = lacksSegments(subject, replica.logDir, dir)};

    for (const std::size_t peer : subject.brokerOf(replica.logDir).peerLogDirs) {
        const std::optional<std::int32_t> node = subject.brokerOf(peer).nodeId;
        if (node && lacksSegments(subject, peer, dir)) {
            sources.brokersWithUnsentSegments.push_back(*node);
        }
    }

    sources.file = firstUncomparedFile(subject, replica, lacking, surveyed);
    return sources;
}

} // namespace core
