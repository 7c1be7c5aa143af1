#include "core/remedy/repair/place.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/change/change_describe.h"
#include "core/change/plan_words.h"
#include "core/change/repair_memory.h"
#include "core/format/file_name.h"
#include "core/io/atomic_file.h"
#include "core/io/log_dir_lock.h"
#include "core/io/path_status.h"
#include "core/io/read_failures.h"
#include "core/remedy/repair/handover.h"
#include "core/remedy/repair/place_check.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/nested_data.h"
#include "core/storage/segment/partition.h"

namespace core {

namespace {

using What = Opened::What;

Result<PlacedDir> placeAt(const std::string& path)
{
    const std::optional<std::string> real = realPath(path);
    if (!real) {
        return makeError(Errc::Io, TR("cannot open %1"), {arg::path(path)});
    }
    ASSIGN_OR_RETURN(Opened opened, openPath(path));
    if (opened.what == What::File || opened.archive != nullptr) {
        return makeError(Errc::Refused, TR("%1 is not a directory"), {arg::path(path)});
    }
    return PlacedDir{*real, std::move(opened)};
}

/// The original goes into the backup as a whole, so it must not take along a log dir that the copy does not replace.
Status checkNestedLogDirs(const PlacedDir& copy, const PlacedDir& original)
{
    const auto from = diskDirectory(copy.path, false);
    const auto to = diskDirectory(original.path, false);
    ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, to->list(""));
    for (const DirEntry& entry : entries) {
        if (entry.kind == EntryKind::Directory && isLogDirContainer(*to, entry.name) &&
            !isLogDirContainer(*from, entry.name)) {
            return requireNoNestedData(*to, entry.name);
        }
    }
    return Done{};
}

Status mayTakePlace(const PlacedDir& copy, const PlacedDir& original)
{
    if (isAtOrBelow(copy.path, original.path) || isAtOrBelow(original.path, copy.path)) {
        return makeError(Errc::Refused, TR("%1 and %2 overlap: one contains the other"),
                         {arg::path(copy.path), arg::path(original.path)});
    }
    if (copy.opened.what != original.opened.what) {
        return makeError(Errc::Refused, TR("one of %1 and %2 is a log directory, the other a partition directory"),
                         {arg::path(copy.path), arg::path(original.path)});
    }
    const std::optional<PathStatus> from = statusOf(copy.path);
    const std::optional<PathStatus> to = statusOf(parentPath(original.path));
    if (!from || !to || from->device != to->device) {
        return makeError(
            Errc::Refused,
            TR("%1 is on a different file system than %2; a directory can only be moved within one file system"),
            {arg::path(copy.path), arg::path(original.path)});
    }
    const std::string logDir = copy.opened.what == What::LogDir ? copy.path : parentPath(copy.path);
    if (probeLock(logDir) == LockState::Held) {
        return makeError(Errc::Refused, TR("a broker has locked %1"), {arg::path(joinPath(logDir, kLockFile))});
    }
    return checkNestedLogDirs(copy, original);
}

/// The first segment of the copy, and that nothing of an unfinished copy stands in it.
Result<std::optional<Offset>> firstSegment(const std::string& dir)
{
    ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, diskDirectory(dir, false)->list(""));
    std::optional<Offset> first;
    for (const DirEntry& entry : entries) {
        if (entry.name.ends_with(kTemporarySuffix)) {
            return makeError(Errc::Refused, TR("%1 is left over from an incomplete copy"),
                             {arg::path(joinPath(dir, entry.name))});
        }
        const FileName name = parseFileName(entry.name);
        if (name.kind == FileKind::Log && name.state == FileState::Live && name.base) {
            first = first ? std::min(*first, *name.base) : *name.base;
        }
    }
    return first;
}

/// Gives the entries of a copy the owners and permissions of those that they replace.
class TakeOver {
public:
    TakeOver(const PlacedDir& copy, const PlacedDir& original)
        : copy_(copy.path)
        , original_(original.path)
    {
        const auto meta = readAttributes(original.opened.directory->displayPath(kMetaPropertiesFile));
        if (meta && copy.source() == original.path) {
            broker_ = meta.value().uid;
        }
    }

    Result<std::vector<TakenOver>> run()
    {
        const Result<FileAttributes> top = readAttributes(original_);
        const Status added = top ? add({}, top.value()) : top.error();
        return added ? Result<std::vector<TakenOver>>(std::move(entries_)) : added.error();
    }

private:
    bool isUsable(const FileAttributes& attributes) const
    {
        return attributes.uid == broker_ && (attributes.mode & 0600U) == 0600U;
    }

    /// `model` applies if the original has nothing of that name.
    Status add(const std::string& path, const FileAttributes& model)
    {
        const std::string inCopy = joinPath(copy_, path);
        if (isOfKind(inCopy, PathKind::Link)) {
            return isAtOrBelow(resolvedPath(inCopy).value_or(""), original_)
                       ? Status(makeError(Errc::Refused, TR("%1 is a link that points into the original directory"),
                                          {arg::path(inCopy)}))
                       : Done{};
        }
        ASSIGN_OR_RETURN(const FileAttributes before, readAttributes(inCopy));
        const Result<FileAttributes> replaced = readAttributes(joinPath(original_, path));
        if (path == kLockFile && isLockFileOfChange(before.mode)) {
            return Done{}; // it is removed with the lock
        }
        FileAttributes after = replaced ? replaced.value() : model;
        after.mtimeSeconds = before.mtimeSeconds;
        after.mtimeNanoseconds = before.mtimeNanoseconds;
        if (isUsable(before) && !isUsable(after)) {
            after = before; // returning it to the broker's user was the repair
        }
        if (after != before) {
            entries_.push_back({path, before, after});
        }
        return isOfKind(inCopy, PathKind::Directory) ? addEntries(path, after) : Done{};
    }

    Status addEntries(const std::string& dir, FileAttributes ofDir)
    {
        ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, diskDirectory(copy_, false)->names(dir));
        ofDir.extended = accessAttributesOf(ofDir.extended.value_or(ExtendedAttributes()));
        const FileAttributes ofFile = fileModelIn(dir, ofDir);
        for (const DirEntry& entry : entries) {
            RETURN_IF_ERROR(add(joinPath(dir, entry.name), entry.kind == EntryKind::Directory ? ofDir : ofFile));
        }
        return Done{};
    }

    /// A new file is like the original's first segment, or else like its directory.
    FileAttributes fileModelIn(const std::string& dir, const FileAttributes& ofDir) const
    {
        const auto files = diskDirectory(original_, false)->names(dir);
        for (const DirEntry& file : files ? files.value() : std::vector<DirEntry>()) {
            if (parseFileName(file.name).kind != FileKind::Log) {
                continue;
            }
            if (Result<FileAttributes> log = readAttributes(joinPath(original_, joinPath(dir, file.name)))) {
                log.value().extended = accessAttributesOf(log.value().extended.value_or(ExtendedAttributes()));
                return log.value();
            }
        }
        return {ofDir.mode & 0666U, ofDir.uid, ofDir.gid};
    }

    const std::string& copy_;
    const std::string& original_;
    std::optional<std::uint32_t> broker_; // its user; only for a copy that --output wrote from the original
    std::vector<TakenOver> entries_;
};

Text whyLost(const std::vector<std::string>& partitions)
{
    constexpr std::size_t kMostNamed = 10;
    std::string names;
    for (std::size_t i = 0; i < std::min(partitions.size(), kMostNamed); ++i) {
        names += (i == 0 ? "" : ", ") + partitions[i];
    }
    return sentence(TR("The copy is missing some records of %1. Those records remain only in the backup."),
                    {arg::path(partitions.size() > kMostNamed ? names + ", ..." : names)});
}

PlanStep moveStep(StepKind kind, const std::string& name, const std::string& to)
{
    PlanStep step;
    step.kind = kind;
    step.dir = name;
    step.to = to;
    step.basePath = kind == StepKind::MoveOut ? name : std::string();
    step.what = defaultWhat(step);
    step.why = defaultWhy(step);
    return step;
}

/// The gaps of the journal must not explain a later loss of the same offsets, so it gets the topic and the end of each
/// log that has some.
std::shared_ptr<const RepairMemory> memoryOfPlacing(const RepairPlan& plan, const PlacedDir& copy)
{
    std::map<std::string, Offset> endOfGaps;
    for (const LostRange& gap : gapsOf(plan)) {
        endOfGaps[gap.dir] = std::max(endOfGaps[gap.dir], gap.to);
    }

    RepairMemory memory;
    for (const auto& [dir, gapEnd] : endOfGaps) {
        const std::string& inCopy = copy.opened.partitionDir.empty() ? dir : copy.opened.partitionDir;
        const Result<PartitionDir> files =
            glancePartition(copy.opened.directory, inCopy, std::make_shared<const RootState>());
        RememberedReplica replica{.dir = dir};
        if (files && files.value().metadata && isTopicId(files.value().metadata->topicId)) {
            replica.topicId = files.value().metadata->topicId;
        }
        // The broker creates an absent partition anew.
        if (const std::optional<Offset> end = files ? glanceLogEnd(files.value()) : Offset{0}; end && *end < gapEnd) {
            replica.reusedFrom = end;
        }
        memory.replicas.push_back(std::move(replica));
    }
    return memory.replicas.empty() ? nullptr : std::make_shared<const RepairMemory>(std::move(memory));
}

} // namespace

Result<RepairPlan> planPlace(const std::string& copy, const std::string& original, const std::string& command,
                             const RunContext& context)
{
    ASSIGN_OR_RETURN(const PlacedDir from, placeAt(copy));
    if (isOfKind(copy.substr(0, copy.find_last_not_of('/') + 1), PathKind::Link)) {
        return makeError(Errc::Refused, TR("%1 is a link, not a copy, so place would remove the directory %2"),
                         {arg::path(copy), arg::path(from.path)});
    }
    ASSIGN_OR_RETURN(const PlacedDir to, placeAt(original));
    RETURN_IF_ERROR(mayTakePlace(from, to));
    ASSIGN_OR_RETURN(const std::optional<Offset> first, firstSegment(from.path));
    WatchedFiles compared;
    compared.addTree(from.path);
    compared.addTree(to.path);
    Result<PlaceLoss> loss = checkCopy(from, to, context);
    ASSIGN_OR_RETURN(std::vector<TakenOver> takenOver, loss ? TakeOver(from, to).run() : loss.error());
    const std::string name = lastName(to.path);
    const std::shared_ptr<const Directory>& logDir = to.opened.directory;
    RepairPlan plan;
    if (to.opened.what == What::PartitionDir) {
        // The target of a link is replaced where it lies, out of the reach of steps in the log dir.
        const std::string parent = parentPath(to.path);
        const bool inLogDir = logDir->hasRootFiles() && realPath(logDir->displayPath("")) == parent;
        RepairOutcome outcome{std::make_shared<Overlay>(inLogDir ? logDir : diskDirectory(parent, false, name))};
        const std::map<std::string, Offset> changed = {{name, first.value_or(Offset{})}};
        RETURN_IF_ERROR(handOver(RepairStage::inPlace(outcome.after), changed, outcome.notes, outcome.omissions));
        Result<RepairPlan> handedOver = planChanges(outcome, "place", command, context);
        if (!handedOver) {
            return handedOver;
        }
        plan = std::move(handedOver).value();
    }
    plan.logDirPath = logDir->hasRootFiles() ? realPath(logDir->displayPath("")).value_or("") : std::string();
    plan.watched.merge(compared);
    plan.verb = "place";
    plan.command = command;
    plan.rootPath = parentPath(to.path);
    plan.partitionPath = to.path;
    plan.steps.push_back(moveStep(StepKind::MoveOut, name, {}));
    plan.lost = std::move(loss.value().ranges);
    plan.givenUp = std::move(loss.value().givenUp);
    plan.memory = memoryOfPlacing(plan, from);
    if (!plan.lost.empty()) {
        plan.steps.back().why = whyLost(loss.value().partitions);
    }
    plan.steps.push_back(moveStep(StepKind::MoveIn, name, from.path));
    plan.steps.back().takenOver = std::move(takenOver);
    return plan;
}

} // namespace core
