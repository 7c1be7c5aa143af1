#include "core/change/change_describe.h"

#include <set>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/change/change_check.h"
#include "core/change/planned_content.h"
#include "core/format/file_name.h"

namespace core {

namespace {

constexpr std::uint32_t kDirMode = 0755;
constexpr std::uint32_t kSetGroupId = 02000;
constexpr std::uint32_t kWriteByGroup = 020;
constexpr std::uint32_t kWriteByAll = 02;

/// What something new in the log directory takes after: normally that directory. But if everyone may write to it, its
/// owner says nothing about the broker, so one of the broker's own files is used. Without one, all keep access.
Result<FileAttributes> modelInLogDir(const std::string& root)
{
    Result<FileAttributes> logDir = readAttributes(root);
    if (!logDir || (logDir.value().mode & kWriteByAll) == 0) {
        return logDir;
    }
    for (const char* const name : {kRecoveryPointFile, kMetaPropertiesFile}) {
        if (const Result<FileAttributes> file = readAttributes(joinPath(root, name)); file && file.value().uid != 0) {
            FileAttributes model = file.value();
            model.mode |= logDir.value().mode & kSetGroupId;
            return model;
        }
    }
    return logDir;
}

class Describing {
public:
    Describing(const RepairPlan& plan, const std::string& root, const RunContext& context)
        : plan_(plan)
        , root_(root)
        , context_(context)
    {
    }

    Result<Journal> run(std::int64_t nowMs)
    {
        Journal journal;
        journal.verb = plan_.verb;
        journal.command = plan_.command;
        journal.rootPath = root_;
        const std::string& partition = plan_.partitionPath;
        journal.partitionPath = partition.starts_with(plan_.rootPath + "/")
                                    ? joinPath(root_, partition.substr(plan_.rootPath.size() + 1))
                                    : realPath(partition).value_or(partition);
        journal.logDirPath = plan_.logDirPath.empty() ? "" : realPath(plan_.logDirPath).value_or(plan_.logDirPath);
        journal.startedMs = nowMs;
        journal.group = plan_.group;
        journal.gaps = gapsOf(plan_);
        journal.formerLogs = plan_.formerLogs;
        if (plan_.memory != nullptr) {
            journal.memory = *plan_.memory;
        }
        journal.openGaps = plan_.openGaps;
        for (const PlanStep& step : plan_.steps) {
            ASSIGN_OR_RETURN(JournalStep described, describe(step));
            journal.steps.push_back(std::move(described));
        }
        RETURN_IF_ERROR(addDirs(journal));
        journal.otherLogs = otherLogsOf(journal);
        return journal;
    }

private:
    Result<JournalStep> describe(const PlanStep& step) const
    {
        JournalStep out{step.kind, step.path(), step.to};
        const std::string path = joinPath(root_, step.basePath);
        if (step.before.exists || step.kind == StepKind::Attributes) {
            if (step.before.exists && stampOf(path) != step.before) {
                return changed(path);
            }
            ASSIGN_OR_RETURN(out.attributes, readAttributes(path));
            out.size = step.before.size;
        }
        RETURN_IF_ERROR(addPrints(step, path, out));
        if (step.before.exists && stampOf(path) != step.before) {
            return changed(path);
        }
        return out;
    }

    Status addPrints(const PlanStep& step, const std::string& path, JournalStep& out) const
    {
        ASSIGN_OR_RETURN(out.backup, fingerprintOfDiscarded(step, root_, context_));
        switch (step.kind) {
        case StepKind::Write: {
            ASSIGN_OR_RETURN(const Fingerprint written, fingerprintOfWritten(step, context_));
            out.pos = step.only ? std::optional(step.only->pos) : std::nullopt;
            out.before = out.backup;
            out.after = written;
            return Done{};
        }
        case StepKind::Unlink:
            out.before = out.backup;
            return Done{};
        case StepKind::Extend: {
            const Status done = print(path, {}, out.before);
            return done ? print(path, {0, step.before.size, step.sizeAfter - step.before.size}, out.after) : done;
        }
        case StepKind::Truncate:
            return print(path, {0, step.sizeAfter}, out.after);
        case StepKind::MakeDir:
            return newDirAttributes(out);
        case StepKind::MoveOut:
            return tree(joinPath(root_, step.path()), out);
        case StepKind::MoveIn:
            out.takenOver = step.takenOver;
            return tree(step.to, out);
        case StepKind::Attributes:
            out.attributes.extended.reset(); // the file stays, and they with it
            out.attributesAfter = attributesAfter(step, out.attributes);
            out.ofDirectory = step.file.empty();
            return Done{};
        default:
            return Done{};
        }
    }

    Status print(const std::string& path, const FilePart& part, std::optional<Fingerprint>& out) const
    {
        ASSIGN_OR_RETURN(const std::optional<Fingerprint> print, fingerprintOfFile(path, part, context_));
        if (!print) {
            return changed(path);
        }
        out = print;
        return Done{};
    }

    Status newDirAttributes(JournalStep& out) const
    {
        ASSIGN_OR_RETURN(out.attributes, attributesOfNewDir(root_));
        return Done{};
    }

    static Status tree(const std::string& dir, JournalStep& out)
    {
        ASSIGN_OR_RETURN(out.tree, treeOfDirectory(dir));
        return Done{};
    }

    /// The directories that names come and go in.
    Status addDirs(Journal& journal) const
    {
        std::set<std::string> dirs;
        std::set<std::string> made;
        for (const JournalStep& step : journal.steps) {
            dirs.insert(parentOf(step.path));
            if (step.kind == StepKind::Rename) {
                dirs.insert(parentOf(step.to));
            }
            if (step.kind == StepKind::MakeDir) {
                made.insert(step.path);
            }
        }
        if (!made.empty()) {
            dirs.insert("");
        }
        for (const std::string& dir : dirs) {
            if (made.contains(dir)) {
                continue;
            }
            ASSIGN_OR_RETURN(const FileAttributes attributes, readAttributes(joinPath(root_, dir)));
            journal.dirs.push_back({dir, attributes.mtimeSeconds, attributes.mtimeNanoseconds});
        }
        return Done{};
    }

    static std::string parentOf(const std::string& path)
    {
        const std::size_t slash = path.find('/');
        return slash == std::string::npos ? std::string() : path.substr(0, slash);
    }

    static Error changed(const std::string& path)
    {
        return makeError(Errc::Refused, TR("%1 has changed since the plan was made"), {arg::path(path)});
    }

    const RepairPlan& plan_;
    const std::string& root_;
    const RunContext& context_;
};

} // namespace

Result<Journal> describeChange(const RepairPlan& plan, const std::string& rootPath, std::int64_t nowMs,
                               const RunContext& context)
{
    return Describing(plan, rootPath, context).run(nowMs);
}

std::vector<LostRange> gapsOf(const RepairPlan& plan)
{
    std::vector<LostRange> gaps;
    for (const std::vector<LostRange>* const ranges : {&plan.lost, &plan.givenUp}) {
        for (const LostRange& range : *ranges) {
            gaps.push_back({.from = range.from,
                            .to = range.to,
                            .records = range.records,
                            .dir = range.dir.empty() ? lastName(plan.partitionPath) : range.dir});
        }
    }
    return gaps;
}

FileAttributes attributesAfter(const PlanStep& step, const FileAttributes& before)
{
    FileAttributes after = before;
    after.extended.reset();
    after.uid = step.ownerAfter.uid;
    after.gid = step.ownerAfter.gid;
    after.mode = step.ownerAfter.mode;
    if (step.mtimeMs != 0) {
        after.mtimeSeconds = step.mtimeMs / 1000;
        after.mtimeNanoseconds = step.mtimeMs % 1000 * 1'000'000;
    }
    return after;
}

Result<FileAttributes> attributesOfNewDir(const std::string& root)
{
    ASSIGN_OR_RETURN(const FileAttributes model, modelInLogDir(root));
    // A broker that does not own its log directory writes to it through these bits.
    const std::uint32_t sharing = model.mode & (kSetGroupId | kWriteByGroup | kWriteByAll);
    return FileAttributes{kDirMode | sharing, model.uid, model.gid, 0, 0};
}

Result<NewAttributes> attributesOfNew(const PlanStep& step, const std::string& root)
{
    if (step.before.exists) {
        Result<FileAttributes> own = readAttributes(joinPath(root, step.basePath));
        return own ? Result<NewAttributes>(NewAttributes{own.value(), true}) : own.error();
    }
    NewAttributes made;
    const std::string dir = joinPath(root, step.dir);
    Result<FileAttributes> log = step.segment ? readAttributes(joinPath(dir, segmentFileName(*step.segment, ".log")))
                                              : Result<FileAttributes>(Error{});
    if (log) {
        made.attributes = log.value();
        made.attributes.extended = accessAttributesOf(log.value().extended.value_or(ExtendedAttributes()));
    } else {
        Result<FileAttributes> parent = readAttributes(dir);
        const bool isInNewDir = !parent;
        if (isInNewDir || step.dir.empty()) {
            parent = modelInLogDir(root);
        }
        RETURN_IF_ERROR(parent);
        made.attributes = parent.value();
        made.attributes.mode &= 0666U;
        made.attributes.extended.reset(); // the default ACL of the directory applies
    }
    if (step.ownerOfNew) {
        made.attributes.uid = step.ownerOfNew->uid;
        made.attributes.gid = step.ownerOfNew->gid;
        made.attributes.mode = step.ownerOfNew->mode & 0666U;
    }
    if (step.mtimeMs != 0) {
        made.keepTime = true;
        made.attributes.mtimeSeconds = step.mtimeMs / 1000;
        made.attributes.mtimeNanoseconds = step.mtimeMs % 1000 * 1'000'000;
    }
    return made;
}

} // namespace core
