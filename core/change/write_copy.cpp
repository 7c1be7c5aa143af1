#include "core/change/write_copy.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/change/change_describe.h"
#include "core/change/planned_content.h"
#include "core/change/preflight.h"
#include "core/change/step_work.h"
#include "core/io/copy_tree.h"
#include "core/io/path_status.h"
#include "core/io/system.h"

namespace core {

namespace {

constexpr Sentence kCopyRefused{TR("Cannot write the copy: %1.")};
constexpr Sentence kCopyPlace{TR("The result is written to %1; %2 is not modified.")};
constexpr Sentence kCopyRoom{TR("The copy needs at most %1; free space is %2.")};
constexpr Sentence kCopyNotWritable{TR("%1 is not writable by this user.")};

std::uint64_t bytesIn(const std::string& dir)
{
    std::uint64_t bytes = 0;
    const Result<std::vector<DirEntry>> entries = diskDirectory(dir, false)->list("");
    for (const DirEntry& entry : entries ? entries.value() : std::vector<DirEntry>()) {
        bytes += entry.size;
    }
    return bytes;
}

/// The names of a plan, as they are in the copy.
class Names {
public:
    Names(const RepairPlan& plan, const std::string& original, const std::string& copy)
    {
        const std::string from = realPath(original).value_or(original);
        const std::string to = realPath(copy).value_or(copy);
        whole_ = from == realPath(plan.rootPath).value_or(plan.rootPath);
        root_ = whole_ ? to : parentPath(to);
        from_ = lastName(from);
        to_ = lastName(to);
        // The plan knows a partition dir that is a link by the link's name.
        const auto linked = std::ranges::find_if(plan.steps, [&](const PlanStep& step) {
            return !whole_ && !step.dir.empty() && realPath(joinPath(plan.rootPath, step.dir)) == from;
        });
        if (linked != plan.steps.end()) {
            from_ = linked->dir;
        }
    }

    const std::string& root() const { return root_; }

    bool has(const PlanStep& step) const
    {
        return whole_ || (step.dir == from_ && !step.file.empty() &&
                          (step.kind != StepKind::Rename || step.to.starts_with(from_ + "/")));
    }

    std::string inOriginal(const PlanStep& step) const { return whole_ ? step.path() : step.file; }

    PlanStep inCopy(PlanStep step) const
    {
        if (!whole_) {
            step.dir = to_;
            step.basePath = moved(step.basePath);
            step.to = moved(step.to);
        }
        return step;
    }

private:
    std::string moved(const std::string& path) const
    {
        return path.starts_with(from_ + "/") ? to_ + path.substr(from_.size()) : path;
    }

    bool whole_ = false;
    std::string root_;
    std::string from_;
    std::string to_;
};

} // namespace

std::vector<PreflightLine> preflightCopy(const RepairPlan& plan, const std::string& original, const std::string& copy)
{
    std::vector<PreflightLine> lines = {checkFiles(plan)};
    const std::string parent = parentPath(resolvedPath(copy).value_or(copy));
    if (const Status may = mayCopyTree(original, copy); !may) {
        lines.push_back({false, {kCopyRefused, {arg::error(may.error())}}});
        return lines;
    }
    if (!mayAccess(parent, Access::Write | Access::Search)) {
        lines.push_back({false, {kCopyNotWritable, {arg::name(escapeName(parent))}}});
        return lines;
    }
    lines.push_back({true, {kCopyPlace, {arg::name(escapeName(copy)), arg::name(escapeName(original))}}});
    const std::uint64_t needed = bytesIn(original) + plan.newBytes();
    const std::uint64_t room = freeBytesAt(parent).value_or(0);
    lines.push_back(
        {room >= needed,
         {kCopyRoom, {arg::size(static_cast<std::int64_t>(needed)), arg::size(static_cast<std::int64_t>(room))}}});
    return lines;
}

RepairPlan planForCopy(const RepairPlan& plan, const std::string& original)
{
    const Names names(plan, original, original);
    RepairPlan inside = plan;
    std::erase_if(inside.steps, [&](const PlanStep& step) { return !names.has(step); });
    return inside;
}

std::set<std::string> filesReplacedBy(const RepairPlan& plan, const std::string& original)
{
    const Names names(plan, original, original);
    std::set<std::string> files;
    for (const PlanStep& step : plan.steps) {
        const bool replaces = step.kind == StepKind::Unlink || step.kind == StepKind::Write;
        if (replaces && step.basePath == step.path() && names.has(step)) {
            files.insert(names.inOriginal(step));
        }
    }
    return files;
}

Status takeStepsInCopy(const RepairPlan& plan, const std::string& original, const std::string& copy,
                       const RunContext& context)
{
    if (const PreflightLine line = checkFiles(plan); !line.ok) {
        return refusalOf(line);
    }
    const Names names(plan, original, copy);
    std::vector<PlanStep> steps;
    for (const PlanStep& step : plan.steps) {
        if (names.has(step)) {
            steps.push_back(names.inCopy(step));
            if (sys::userId() != 0) { // the copy stays ours
                steps.back().ownerOfNew.reset();
            }
        }
    }
    Journal journal;
    journal.rootPath = names.root();
    for (const PlanStep& step : steps) {
        JournalStep out{step.kind, step.path(), step.to};
        const std::string path = joinPath(journal.rootPath, step.basePath);
        if (step.kind == StepKind::MakeDir || (step.before.exists && step.kind != StepKind::RenameDir)) {
            ASSIGN_OR_RETURN(out.attributes, step.kind == StepKind::MakeDir ? attributesOfNewDir(journal.rootPath)
                                                                            : readAttributes(path));
        }
        out.after = Fingerprint{step.sizeAfter};
        if (step.kind == StepKind::Attributes) {
            ASSIGN_OR_RETURN(const FileAttributes own, readAttributes(path));
            out.attributesAfter = attributesAfter(step, own);
            if (sys::userId() != 0) { // only root can give the copy away
                out.attributesAfter->uid = own.uid;
                out.attributesAfter->gid = own.gid;
            }
        }
        journal.steps.push_back(std::move(out));
    }
    const std::string nowhere; // no step of these kinds has a backup
    const StepWork work(journal, nowhere);
    // New contents first, as their attributes come from files that later steps move.
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (steps[i].kind != StepKind::Write) {
            continue;
        }
        if (steps[i].only) { // the copy gets the whole file, not only the patch
            steps[i].only.reset();
            steps[i].written.reset();
        }
        ASSIGN_OR_RETURN(const Fingerprint planned, fingerprintOfWritten(steps[i], context));
        RETURN_IF_ERROR(stageContent(steps[i], planned, journal.rootPath, work.temporaryOf(i), context));
    }
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (context.stopRequested()) {
            return makeError(Errc::Cancelled, TR("cancelled; the copy is incomplete"));
        }
        if (steps[i].kind == StepKind::MoveOut) { // the original has it
            if (const std::string path = work.pathOf(i); !sys::removeTree(path)) {
                return ioError("remove", path, errno);
            }
            continue;
        }
        RETURN_IF_ERROR(work.take(i));
    }
    return Done{};
}

namespace {

/// After a crash, no file says how far a log went. A journal of offsets alone would pass such a loss off as complete.
bool mayBeOpenEnd(const LostRange& gap, const std::string& copy)
{
    const std::shared_ptr<const Directory> files = diskDirectory(copy, /*hasRootFiles=*/true);
    const Result<std::shared_ptr<const RootState>> root = readRoot(*files);
    if (!root) {
        return true;
    }
    if (root.value()->cleanMarker) {
        return false;
    }

    const Result<PartitionDir> partition = glancePartition(files, gap.dir, root.value());
    const std::optional<Offset> end = partition ? glanceLogEnd(partition.value()) : std::nullopt;
    return !end || *end <= gap.to;
}

} // namespace

RepairPlan recordOfLossInCopy(std::span<const RepairPlan> plans, const std::string& copy)
{
    RepairPlan record;
    record.rootPath = record.partitionPath = record.logDirPath = realPath(copy).value_or(copy);

    // A gap in the metadata log stops the node, and cannot be accepted.
    const auto isLossOfRecords = [](const LostRange& gap) { return gap.from < gap.to && gap.dir != kClusterMetadataDir; };
    for (const RepairPlan& plan : plans) {
        record.verb = plan.verb;
        record.command = plan.command;
        std::ranges::copy_if(gapsOf(plan), std::back_inserter(record.lost), isLossOfRecords);
        std::ranges::copy(plan.formerLogs, std::back_inserter(record.formerLogs));
    }

    // The check of the copy reports those, and the repair that it names records the open end too.
    std::erase_if(record.lost, [&copy](const LostRange& gap) { return mayBeOpenEnd(gap, copy); });
    return record;
}

} // namespace core
