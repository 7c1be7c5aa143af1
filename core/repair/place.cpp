#include "core/repair/place.h"

#include <algorithm>
#include <sys/stat.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/change/plan_words.h"
#include "core/format/file_name.h"
#include "core/io/atomic_file.h"
#include "core/repair/handover.h"
#include "core/repair/plan_changes.h"
#include "core/segment/nested_data.h"
#include "core/segment/open.h"

namespace core {

namespace {

using What = Opened::What;

struct Location {
    std::string path; // absolute, without links
    Opened opened;
};

Result<Location> placeAt(const std::string& path)
{
    const std::optional<std::string> real = realPath(path);
    if (!real) {
        return makeError(Errc::Io, CORE_TEXT("core", "cannot open %1"), {arg::path(path)});
    }
    Result<Opened> opened = openPath(*real);
    if (!opened) {
        return opened.error();
    }
    if (opened.value().what == What::File) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 is not a directory"), {arg::path(path)});
    }
    return Location{*real, std::move(opened).value()};
}

bool liesIn(const std::string& path, const std::string& dir)
{
    return path == dir || path.starts_with(dir + "/");
}

/// The original goes into the backup as a whole, so it must not take along a log dir that the copy does not replace.
Status checkNestedLogDirs(const Location& copy, const Location& original)
{
    const auto from = diskDirectory(copy.path, false);
    const auto to = diskDirectory(original.path, false);
    const Result<std::vector<DirEntry>> entries = to->list("");
    if (!entries) {
        return entries.error();
    }
    for (const DirEntry& entry : entries.value()) {
        if (entry.kind == EntryKind::Directory && isLogDirContainer(*to, entry.name) &&
            !isLogDirContainer(*from, entry.name)) {
            return requireNoNestedData(*to, entry.name);
        }
    }
    return Done{};
}

Status mayTakePlace(const Location& copy, const Location& original)
{
    if (liesIn(copy.path, original.path) || liesIn(original.path, copy.path)) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 and %2 overlap: one contains the other"),
                         {arg::path(copy.path), arg::path(original.path)});
    }
    if (copy.opened.what != original.opened.what) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "one of %1 and %2 is a log directory, the other a partition directory"),
                         {arg::path(copy.path), arg::path(original.path)});
    }
    struct stat from = {};
    struct stat to = {};
    if (::stat(copy.path.c_str(), &from) != 0 || ::stat(parentPath(original.path).c_str(), &to) != 0 ||
        from.st_dev != to.st_dev) {
        return makeError(
            Errc::Refused,
            CORE_TEXT("core",
                      "%1 is on a different file system than %2; a directory can only be moved within one file system"),
            {arg::path(copy.path), arg::path(original.path)});
    }
    const std::string logDir = copy.opened.what == What::LogDir ? copy.path : parentPath(copy.path);
    if (probeLock(logDir) == LockState::Held) {
        return makeError(Errc::Refused, CORE_TEXT("core", "a broker has locked %1"),
                         {arg::path(joinPath(logDir, kLockFile))});
    }
    return checkNestedLogDirs(copy, original);
}

/// The first segment of the copy, and that nothing of an unfinished copy stands in it.
Result<std::optional<Offset>> firstSegment(const std::string& dir)
{
    const Result<std::vector<DirEntry>> entries = diskDirectory(dir, false)->list("");
    if (!entries) {
        return entries.error();
    }
    std::optional<Offset> first;
    for (const DirEntry& entry : entries.value()) {
        if (entry.name.ends_with(kTemporarySuffix)) {
            return makeError(Errc::Refused, CORE_TEXT("core", "%1 is left over from an incomplete copy"),
                             {arg::path(joinPath(dir, entry.name))});
        }
        const FileName name = parseFileName(entry.name);
        if (name.kind == FileKind::Log && name.state == FileState::Live && name.base) {
            first = first ? std::min(*first, *name.base) : *name.base;
        }
    }
    return first;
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

} // namespace

Result<RepairPlan> planPlace(const std::string& copy, const std::string& original, const std::string& command,
                             const RunContext& context)
{
    const Result<Location> from = placeAt(copy);
    if (!from) {
        return from.error();
    }
    const Result<Location> to = placeAt(original);
    if (!to) {
        return to.error();
    }
    if (Status may = mayTakePlace(from.value(), to.value()); !may) {
        return may.error();
    }
    const Result<std::optional<Offset>> first = firstSegment(from.value().path);
    if (!first) {
        return first.error();
    }
    const std::string name = to.value().path.substr(to.value().path.rfind('/') + 1);
    RepairPlan plan;
    if (to.value().opened.what == What::PartitionDir) {
        RepairOutcome outcome{std::make_shared<Overlay>(to.value().opened.directory)};
        const std::map<std::string, Offset> changed = {{name, first.value().value_or(Offset{})}};
        if (Status done = handOver(RepairStage::inPlace(outcome.after), changed, outcome.notes, outcome.omissions);
            !done) {
            return done.error();
        }
        Result<RepairPlan> handedOver = planChanges(outcome, "place", command, context);
        if (!handedOver) {
            return handedOver;
        }
        plan = std::move(handedOver).value();
    } else {
        plan.logDirPath = to.value().opened.directory->hasRootFiles() ? to.value().path : std::string();
    }
    plan.verb = "place";
    plan.command = command;
    plan.rootPath = parentPath(to.value().path);
    plan.partitionPath = to.value().path;
    plan.steps.push_back(moveStep(StepKind::MoveOut, name, {}));
    plan.steps.push_back(moveStep(StepKind::MoveIn, name, from.value().path));
    return plan;
}

} // namespace core
