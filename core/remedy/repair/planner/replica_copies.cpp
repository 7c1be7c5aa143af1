// caseWithCopies()
//   1. lists the partition dirs in each path, and files them under the partition that they are copies of,
//   2. works out which partitions the target may take: those that it has, and those that it should have and lacks,
//   3. drops the other copies. A copy of another broker's whole log dir also has partitions that do not belong here.

#include "core/remedy/repair/planner/replica_copies.h"

#include <algorithm>

#include "core/case/expected_replicas.h"
#include "core/diagnosis/replica_survey/comparable_log.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/storage/damage/log_copies.h"
#include "core/storage/open/open_input.h"

namespace core {

namespace {

/// A single .log file gives its segment, and any other file none. It may also end in .deleted, .cleaned or .swap, since
/// such a leftover can have the last copy of some records.
void keepOnlySegmentIn(PartitionDir& copy, const std::string& fileName)
{
    std::erase_if(copy.segments, [&](const Segment& segment) { return segment.log.name != fileName; });
    for (const NamedFile& file : copy.files) {
        const bool isLeftoverLog = file.name.kind == FileKind::Log && file.name.state != FileState::Live;
        if (file.entry.name == fileName && isLeftoverLog && file.name.base) {
            copy.segments.push_back({.base = *file.name.base, .log = file.entry});
        }
    }
    // A pending swap would keep the copy from being surveyed.
    std::erase_if(copy.files, [](const NamedFile& file) { return file.name.state == FileState::Swap; });
}

/// Appends the copies in one log dir of `input`, which was opened from `path`.
Status addCopiesInLogDir(const Opened& input, const LogDirSet::Member& logDir, const std::string& path,
                         std::vector<ReplicaCopy>& copies)
{
    ASSIGN_OR_RETURN(const auto root, readRoot(*logDir.directory));

    // A path to a partition dir or a file is opened with the log dir around it, whose other partitions do not count.
    const bool isWholeLogDir = input.what == Opened::What::LogDir;
    ASSIGN_OR_RETURN(const LogDirListing listing,
                     isWholeLogDir ? listLogDir(*logDir.directory) : LogDirListing{{input.partitionDir}, {}});

    for (const std::string& dir : listing.partitionDirs) {
        Result<PartitionDir> files = glancePartition(logDir.directory, dir, root);
        RETURN_IF_ERROR(files);
        if (input.file.empty()) {
            const bool isRunning = root->lock == LockState::Held;
            files = comparableLogOf(std::move(files).value(), Settings(), isRunning);
        } else {
            keepOnlySegmentIn(files.value(), input.file);
        }
        if (!files.value().segments.empty()) {
            const std::string shownPath = isWholeLogDir ? joinPath(joinPath(path, logDir.path), dir) : path;
            copies.push_back({std::move(files).value(), shownPath});
        }
    }
    return Done{};
}

/// An emptied segment has no batch to compare with its backup, such as ...554.log.bak. So a backup that lies beside it
/// is opened with that partition dir, whose topic ID and leader epochs prove which log it is of.
std::optional<ReplicaCopy> backupOfEmptiedSegment(const std::string& path, const RunContext& context)
{
    const std::string name = lastName(path);
    const std::optional<Offset> base = segmentNamedBy(name);
    const std::string dir = parentPath(realPath(path).value_or(path));
    if (!base || !parsePartitionDirName(lastName(dir))) {
        return std::nullopt;
    }

    const Result<Opened> opened = openInput(dir, context);
    Result<PartitionDir> files =
        opened ? glancePartition(opened.value().directory, opened.value().partitionDir) : opened.error();
    const Result<FileContent> log = files ? openFile(files.value(), name) : files.error();
    const Segment* const original = log ? files.value().segment(*base) : nullptr;
    if (original == nullptr || original->log.size > 0 || !validBatchAt(log.value().bytes(), 0)) {
        return std::nullopt;
    }

    PartitionDir& copy = files.value();
    const auto backup = std::ranges::find(copy.files, name, [](const NamedFile& file) { return file.entry.name; });
    if (backup == copy.files.end()) {
        return std::nullopt;
    }
    copy.segments = {{.base = *base, .log = backup->entry}};
    return ReplicaCopy{std::move(copy), path};
}

/// Returns the partition dirs with segments in one path of --replica.
Result<std::vector<ReplicaCopy>> copiesAt(const std::string& path, const RunContext& context)
{
    if (std::optional<ReplicaCopy> backup = backupOfEmptiedSegment(path, context)) {
        return std::vector{std::move(*backup)};
    }
    ASSIGN_OR_RETURN(const Opened input, openInput(path, context));
    if (input.archive != nullptr && input.archive->damage) { // files may be cut or missing in it
        return *input.archive->damage;
    }

    std::vector<ReplicaCopy> copies;
    for (const LogDirSet::Member& logDir : logDirsIn(input.directory)) {
        RETURN_IF_ERROR(addCopiesInLogDir(input, logDir, path, copies));
    }
    if (copies.empty()) {
        return makeError(Errc::Io, TR("%1 contains no segment"), {arg::path(path)});
    }
    return copies;
}

Result<ReplicaCopies> copiesByPartition(const RepairTarget& target, const RepairRequest& request,
                                        const RunContext& context)
{
    ReplicaCopies copies;
    for (const std::string& path : request.replicas) {
        ASSIGN_OR_RETURN(std::vector<ReplicaCopy> found, copiesAt(path, context.withoutProgress()));

        // One copy for one partition dir may have any name, such as "backup". Otherwise the names must match.
        // A copy of the wrong partition is noticed later, by the restore or by wrongCopyAmong().
        const bool isOneForOne = target.dirs.size() == 1 && found.size() == 1;
        for (ReplicaCopy& copy : found) {
            std::string partition = isOneForOne ? target.dirs.front() : copy.files.dir;
            if (found.size() == 1 && request.partitions.size() == 1 && !parsePartitionDirName(partition)) {
                partition = *request.partitions.begin();
            }
            copies[partition].push_back(std::move(copy));
        }
    }
    return copies;
}

/// Tells whether nothing speaks against creating the partition dir `dir` in the log dir with these root files. A log
/// dir that was just formatted has no checkpoints that list its partitions, and perhaps no metadata either.
bool mayBelongInLogDir(const std::string& dir, const RootState& root, const Broker& broker)
{
    // The target must be a real log dir, and the name that of a partition in use: no -delete, -future or -stray.
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    if (!root.meta || !name || name->state != PartitionDirState::Live) {
        return false;
    }

    const bool listsPartitions = !root.highWatermarks.entries.empty();
    if (listsPartitions && !root.highWatermarks.find(name->topic, name->partition)) {
        return false;
    }

    const bool knowsTopics = broker.cluster != nullptr && !broker.cluster->topics.empty();
    if (!knowsTopics) {
        return true;
    }
    const std::optional<Assignment> assignment = assignmentOf(*broker.cluster, dir, broker.settings);
    return assignment && assignment->state.hasReplica(broker.nodeId.value_or(-1));
}

/// Returns the partition dirs that the log dir lacks and that these copies may bring. `named` are those of --partition.
std::set<std::string> absentDirsToCreate(const Case& files, std::size_t logDir, const RootState& root,
                                         const ReplicaCopies& copies, std::set<std::string> named)
{
    const Broker& broker = files.brokerOf(logDir);
    std::map<std::string, std::size_t> logDirByPartition = absentReplicas(files, broker, broker.cluster.get()).logDirs;

    // By naming a partition, or the copy of just one, the user says that it belongs here. That does not overrule what
    // the broker's files say: a directory or an entry in another of its log dirs stays, or this would make a duplicate.
    if (copies.size() == 1) {
        const auto& [partition, copiesOfPartition] = *copies.begin();
        named.insert(partition);
    }
    const Listings listings = listingsOf(files, broker.logDirs);
    for (const std::string& partition : named) {
        // No checkpoint lists the metadata log, so only the user can tell that it has no metadata.log.dir of its own.
        const bool mayBelong =
            partition == kClusterMetadataDir ? broker.kraft : mayBelongInLogDir(partition, root, broker);
        if (mayBelong && !hasPartition(broker, listings, partition)) {
            logDirByPartition.emplace(partition, logDir);
        }
    }

    std::set<std::string> dirs;
    for (const auto& [partition, itsLogDir] : logDirByPartition) {
        if (itsLogDir == logDir) {
            dirs.insert(partition);
        }
    }
    return dirs;
}

} // namespace

bool hasPartitionDir(const Directory& logDir, const std::string& dir)
{
    const auto entry = logDir.find(dir);
    return entry && entry.value();
}

std::string diskPathOfPartition(const Directory& logDir, const std::string& dir)
{
    return joinPath(logDir.diskPath().value_or(""), dir);
}

RepairTarget targetOfRestore(const std::shared_ptr<const Directory>& logDir, const std::set<std::string>& dirs)
{
    if (dirs.size() == 1 && hasPartitionDir(*logDir, *dirs.begin())) {
        return {logDir, {*dirs.begin()}};
    }
    return {logDir};
}

std::set<std::string> pathsOfHelpfulPeers(const Assessment& assessment, const CaseDir& replica)
{
    std::set<std::string> paths;
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        if (surveyed.partition.name != replica.name) {
            continue;
        }
        for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
            if (surveyed.partition.replicas[i].logDir != replica.logDir) {
                continue;
            }
            for (const ReplicaFill& fill : surveyed.comparison.needs[i].fills) {
                paths.insert(diskPathOfPartition(*surveyed.files[fill.source].files.directory, replica.name));
            }
        }
    }
    return paths;
}

Result<Case> caseWithCopies(const Case& original, const RepairTarget& target, const RepairRequest& request,
                            const RunContext& context)
{
    const std::size_t logDir = original.indexOf(target.logDir.get());
    ASSIGN_OR_RETURN(const auto root, readRoot(*target.logDir));
    ASSIGN_OR_RETURN(const LogDirListing listing, listLogDir(*target.logDir));
    ASSIGN_OR_RETURN(ReplicaCopies found, copiesByPartition(target, request, context));

    std::set<std::string> dirsOfTarget(target.dirs.begin(), target.dirs.end());
    if (dirsOfTarget.empty()) { // the target is the whole log dir
        dirsOfTarget = absentDirsToCreate(original, logDir, *root, found, request.partitions);
        dirsOfTarget.insert(listing.partitionDirs.begin(), listing.partitionDirs.end());
    }

    ReplicaCopies copies;
    std::vector<std::string> dirsInView;
    for (auto& [partition, copiesOfPartition] : found) {
        // `target.dirs` comes from the paths of the command, and `request.partitions` from --partition.
        const bool isRequested = request.partitions.empty() || request.partitions.contains(partition);
        if (dirsOfTarget.contains(partition) && isRequested) {
            copies.emplace(partition, std::move(copiesOfPartition));
            dirsInView.push_back(partition);
        }
    }
    if (copies.empty()) {
        const std::string path = target.logDir->displayPath(target.dirs.size() == 1 ? target.dirs.front() : "");
        return makeError(Errc::Refused, TR("none of these replicas belongs to %1"), {arg::path(path)});
    }
    return original.viewing({{logDir, std::move(dirsInView)}}).withCopies(logDir, std::move(copies));
}

} // namespace core
