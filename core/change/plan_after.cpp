#include "core/change/plan_after.h"

#include "core/io/path.h"

namespace core {

namespace {

Status moveIn(Overlay& overlay, const std::string& from, const std::string& dir)
{
    RETURN_IF_ERROR(overlay.makeDirectory(dir));
    const std::shared_ptr<const Directory> copy = diskDirectory(from, false);
    ASSIGN_OR_RETURN(const std::vector<DirEntry> entries, copy->list({}));
    for (const DirEntry& entry : entries) {
        if (entry.kind != EntryKind::File) {
            continue; // the files in further directories are not a broker's
        }
        ASSIGN_OR_RETURN(FileContent content, copy->open(entry.name));
        RETURN_IF_ERROR(overlay.write(joinPath(dir, entry.name), std::move(content)));
    }
    return Done{};
}

Status take(Overlay& overlay, const PlanStep& step)
{
    switch (step.kind) {
    case StepKind::MakeDir:
        return overlay.makeDirectory(step.dir);
    case StepKind::Unlink:
        return overlay.unlink(step.path());
    case StepKind::Rename:
        return overlay.rename(step.path(), step.to);
    case StepKind::Truncate:
    case StepKind::Extend:
        return overlay.resize(step.path(), step.sizeAfter);
    case StepKind::Write:
        return overlay.write(step.path(), step.wholeContent());
    case StepKind::RenameDir:
        return overlay.rename(step.dir, step.to);
    case StepKind::MoveOut:
        return overlay.removeDirectory(step.dir);
    case StepKind::MoveIn:
        return moveIn(overlay, step.to, step.dir);
    case StepKind::Attributes:
        return overlay.setOwner(step.path(), step.ownerAfter.uid, step.ownerAfter.gid, step.ownerAfter.mode);
    default: // no other kind changes bytes or names
        return Done{};
    }
}

} // namespace

Result<std::shared_ptr<const Overlay>> directoryAfter(const RepairPlan& plan,
                                                      const std::shared_ptr<const Directory>& logDir)
{
    auto overlay = std::make_shared<Overlay>(logDir);
    for (const PlanStep& step : plan.steps) {
        RETURN_IF_ERROR(take(*overlay, step));
    }
    return std::shared_ptr<const Overlay>(std::move(overlay));
}

std::string dirAfter(const RepairPlan& plan, const std::string& dir)
{
    std::string name = dir;
    for (const PlanStep& step : plan.steps) {
        if (step.kind == StepKind::RenameDir && step.dir == name) {
            name = step.to;
        }
    }
    return name;
}

} // namespace core
