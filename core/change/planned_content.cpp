#include "core/change/planned_content.h"

#include "core/base/escape.h"
#include "core/change/change_describe.h"
#include "core/io/content_parts.h"
#include "core/io/syscalls.h"
#include "core/io/unreadable_pages.h"
#include "core/storage/segment/walk.h"

namespace core {

namespace {

Error notThePlannedBytes(const PlanStep& step)
{
    return makeError(Errc::Refused, TR("the data for %1 has changed since the plan was made, or could not be read"),
                     {arg::path(step.path())});
}

FileContent contentWrittenBy(const PlanStep& step)
{
    return step.only ? partOf(step.content, step.only->pos, step.only->length) : step.wholeContent();
}

std::optional<FilePart> partDiscardedBy(const PlanStep& step)
{
    if (step.kind == StepKind::Truncate) {
        return FilePart{.from = step.sizeAfter, .length = step.before.size - step.sizeAfter};
    }
    if (step.only) {
        return FilePart{.from = step.only->pos, .length = step.only->length};
    }
    const bool replacesFile = step.kind == StepKind::Write && step.before.exists;
    return replacesFile || step.kind == StepKind::Unlink ? std::optional(FilePart()) : std::nullopt;
}

/// The replica may have been checked hours ago, so the CRCs are verified again in the same pass.
Result<Fingerprint> fingerprintOfCopiedBatches(const PlanStep& step, const RunContext& context)
{
    const FileContent& log = step.content;
    RunningFingerprint intact;
    const auto addIntactBatches = [&](const WalkBlock& block) {
        const std::uint64_t from = intact.result().size;
        std::uint64_t length = 0;
        for (const WalkedBatch& batch : block.batches) {
            length += batch.crcValid() ? batch.header.size : 0;
        }
        intact.add(log.bytes(from, length));
        log.giveBack(from, from + length);
        return true;
    };

    const Result<WalkSummary> walked = walkLog(log, {}, {.stop = context.stop, .threads = 1}, addIntactBatches);
    RETURN_IF_ERROR(walked);
    return intact.result().size == log.size() ? Result<Fingerprint>(intact.result()) : notThePlannedBytes(step);
}

} // namespace

void recordContents(RepairPlan& plan, const RunContext& context)
{
    for (PlanStep& step : plan.steps) {
        if (context.stopRequested()) {
            return;
        }
        if (const auto discarded = fingerprintOfDiscarded(step, plan.rootPath, context)) {
            step.discarded = discarded.value();
        }
        if (step.kind != StepKind::Write) {
            continue;
        }
        if (const Result<Fingerprint> written = fingerprintOfWritten(step, context)) {
            step.written = written.value();
        }
    }
}

Result<Fingerprint> fingerprintOfWritten(const PlanStep& step, const RunContext& context)
{
    if (step.written) {
        return *step.written;
    }
    // A patch is held in memory, and was verified when it was read.
    const bool copiesSegment = !step.copiedFrom.empty() && step.file.ends_with(".log") && !step.only;
    const Result<Fingerprint> written =
        copiesSegment ? fingerprintOfCopiedBatches(step, context) : fingerprintOf(contentWrittenBy(step));
    return step.content.changedWhileReading() ? notThePlannedBytes(step) : written;
}

Result<std::optional<Fingerprint>> fingerprintOfDiscarded(const PlanStep& step, const std::string& root,
                                                          const RunContext& context)
{
    const std::optional<FilePart> part = partDiscardedBy(step);
    if (step.discarded || !part) {
        return step.discarded;
    }
    const std::string path = joinPath(root, step.basePath);
    if (!UnreadablePages(step.before).in({0, step.before.size}).empty()) {
        return ioError("read", path, EIO);
    }
    return fingerprintOfFile(path, *part, context);
}

Status stageContent(const PlanStep& step, const Fingerprint& planned, const std::string& root,
                    const std::string& temporary, const RunContext& context)
{
    ASSIGN_OR_RETURN(const NewAttributes made, attributesOfNew(step, root));
    Status written = writeTemporary(temporary, contentWrittenBy(step), made.attributes, made.keepTime);

    // A preallocated index is a few entries from memory and megabytes of zeros. Nothing of it is copied.
    const bool isPreallocated = step.content.size() < step.sizeAfter;
    if (!written || isPreallocated) {
        return written;
    }
    ASSIGN_OR_RETURN(const std::optional<Fingerprint> staged, fingerprintOfFile(temporary, {}, context));
    return staged == planned ? Status(Done{}) : notThePlannedBytes(step);
}

} // namespace core
