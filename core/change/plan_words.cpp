#include "core/change/plan_words.h"

#include "core/base/escape.h"
#include "core/io/content_parts.h"

namespace core {

namespace {

constexpr std::uint64_t kSlowDiskBytesPerMs = 100'000; // 100 MB/s
constexpr std::int64_t kSyncsMs = 20;                  // of one step

} // namespace

const char* stepKindName(StepKind kind)
{
    switch (kind) {
    case StepKind::MakeDir:
        return "make-dir";
    case StepKind::Unlink:
        return "unlink";
    case StepKind::Rename:
        return "rename";
    case StepKind::Truncate:
        return "truncate";
    case StepKind::Extend:
        return "extend";
    case StepKind::Write:
        return "write";
    case StepKind::RenameDir:
        return "rename-dir";
    case StepKind::MoveOut:
        return "move-out";
    case StepKind::Attributes:
        return "attributes";
    case StepKind::MoveIn:
        break;
    }
    return "move-in";
}

Text defaultWhat(const PlanStep& step)
{
    switch (step.kind) {
    case StepKind::MakeDir:
        return {{TR("Create the directory")}};
    case StepKind::Unlink:
        return {{TR("Delete the file")}};
    case StepKind::Rename:
        return {{TR("Rename the file to %1")}, {arg::name(escapeName(step.to))}};
    case StepKind::Truncate:
        return {{TR("Truncate the file")}};
    case StepKind::Extend:
        return {{TR("Pad the file with zeros")}};
    case StepKind::Write:
        return step.before.exists ? Text{{TR("Rewrite the file")}} : Text{{TR("Write a new file")}};
    case StepKind::RenameDir:
        return {{TR("Rename the directory to %1")}, {arg::name(escapeName(step.to))}};
    case StepKind::MoveOut:
        return {{TR("Move the directory into the backup")}};
    case StepKind::Attributes:
        return {{TR("Set owner, permissions and modification time")}};
    case StepKind::MoveIn:
        break;
    }
    return {{TR("Replace it with %1")}, {arg::name(escapeName(step.to))}};
}

Text defaultWhy(const PlanStep& step)
{
    switch (step.kind) {
    case StepKind::Truncate:
        return {{TR("Keeps %1 of %2.")}, {arg::fileSize(step.sizeAfter), arg::fileSize(step.before.size)}};
    case StepKind::Extend:
        return {{TR("The file grows from %1 to %2.")},
                {arg::fileSize(step.before.size), arg::fileSize(step.sizeAfter)}};
    case StepKind::Write:
        return step.before.exists
                   ? Text{{TR("The content changes (size %1 before, %2 after).")},
                          {arg::fileSize(step.before.size), arg::fileSize(step.sizeAfter)}}
                   : Text{{TR("The file does not exist yet; its size will be %1.")}, {arg::fileSize(step.sizeAfter)}};
    case StepKind::Unlink:
        return {{TR("The file is not part of the repaired log directory.")}};
    case StepKind::Rename:
    case StepKind::RenameDir:
        return {{TR("The content is unchanged.")}};
    case StepKind::MakeDir:
        return {{TR("It does not exist yet.")}};
    case StepKind::MoveOut:
        return {{TR("The directory is kept intact so that undo can restore it.")}};
    case StepKind::Attributes:
        return {{TR("The content is unchanged.")}};
    case StepKind::MoveIn:
        break;
    }
    return {{TR("The replacement gets the name, owner and permissions of the original.")}};
}

std::uint64_t PlanStep::bytesChanged() const
{
    switch (kind) {
    case StepKind::Unlink:
        return before.size;
    case StepKind::Truncate:
        return before.size - sizeAfter;
    case StepKind::Extend:
        return sizeAfter - before.size;
    case StepKind::Write:
        return only ? only->length : sizeAfter;
    default:
        return 0;
    }
}

FileContent PlanStep::wholeContent() const
{
    return kind == StepKind::Write && content.size() < sizeAfter ? withZeroTail(content.bytes(), sizeAfter) : content;
}

std::uint64_t RepairPlan::backupBytes() const
{
    std::uint64_t bytes = 0;
    for (const PlanStep& step : steps) {
        bytes += step.backupBytes;
    }
    return bytes;
}

std::uint64_t RepairPlan::newBytes() const
{
    std::uint64_t bytes = 0;
    for (const PlanStep& step : steps) {
        bytes += step.kind == StepKind::Write ? step.bytesChanged() : 0;
    }
    return bytes;
}

std::int64_t RepairPlan::estimateMs() const
{
    std::uint64_t read = 0; // fingerprints before and after
    for (const PlanStep& step : steps) {
        read += step.only || step.kind == StepKind::Rename || step.kind == StepKind::Attributes
                    ? 0
                    : step.before.size + step.sizeAfter;
    }
    const std::uint64_t bytes = 2 * backupBytes() + 2 * newBytes() + read;
    return static_cast<std::int64_t>(bytes / kSlowDiskBytesPerMs) + static_cast<std::int64_t>(steps.size()) * kSyncsMs;
}

} // namespace core
