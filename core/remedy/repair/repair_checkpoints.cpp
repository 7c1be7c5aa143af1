// Edits of root checkpoints (health checks 10).

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/diagnosis/offsets/offset_set.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/format/java_text.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/repair_steps.h"

namespace core {

namespace {

void requireReadable(const std::string& file, const OffsetCheckpoint& checkpoint)
{
    if (checkpoint.fault) {
        refuse(
            {{TR("%2 is malformed at line %1.")}, {arg::number(checkpoint.fault->line), arg::name(escapeName(file))}});
    }
}

bool rootIsKnown(const RepairWork& work)
{
    return work.overlay()->hasRootFiles();
}

Text newLogEndReason(Offset logEnd)
{
    return sentence(TR("The log end offset is now %1."), {logEnd});
}

/// A line without a line end may be cut within its offset, and zeros can join the halves of two lines.
std::vector<PartitionOffset> intactEntries(Bytes file)
{
    constexpr std::string_view kNotInTopics("/\0", 2);
    std::vector<PartitionOffset> entries;
    LineReader lines(textOf(file));
    while (const std::optional<TextLine> line = lines.next()) {
        const OffsetCheckpoint alone = readOffsetCheckpoint(bytesOf("0\n1\n" + std::string(line->text)));
        if (line->endBytes > 0 && !alone.fault && line->text.find_first_of(kNotInTopics) == std::string_view::npos) {
            entries.push_back(alone.entries.front());
        }
    }
    return entries;
}

/// The broker deletes the records below a log start offset, and cuts the leader epochs to it.
bool isConfirmedLogStart(const RepairWork& work, const PartitionOffset& entry)
{
    const Result<PartitionDir> partition =
        glancePartition(work.overlay(), entry.topic + '-' + std::to_string(entry.partition), work.stage().root());
    const std::vector<EpochEntry> epochs =
        partition ? checkpointedEpochs(partition.value()) : std::vector<EpochEntry>();
    return !epochs.empty() && epochs.front().startOffset == entry.offset &&
           entry.offset <= glanceLogEnd(partition.value());
}

/// A line that can be read may still be stale, or come from one of the other checkpoints. A wrong recovery point or
/// cleaner point would hide damage, and doing without them only costs time.
std::vector<PartitionOffset> entriesToKeep(const RepairWork& work, const std::string& file)
{
    if (file != kHighWatermarkFile && file != kLogStartFile) {
        return {};
    }
    std::vector<PartitionOffset> entries = intactEntries(work.open(file).bytes());
    if (file == kLogStartFile) {
        std::erase_if(entries, [&work](const PartitionOffset& each) { return !isConfirmedLogStart(work, each); });
    }
    return entries;
}

} // namespace

void setCheckpointLine(RepairWork& work, const std::string& file, std::optional<Offset> offset, const Text& why)
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(work.dir());
    if (!name || !rootIsKnown(work)) {
        work.omit({}, file,
                  {{TR("The log directory's top-level files are missing, so its checkpoints are not updated.")}});
        return;
    }
    if (!offset && !work.exists(file)) {
        return;
    }
    requireReadable(file, work.stage().checkpoint(file));
    if (!work.stage().setCheckpointLine(file, *name, offset)) {
        return;
    }
    const TextArg partition = arg::name(escapeName(work.dir()));
    work.note(file,
              offset ? Text{{TR("Set the entry for %1 to %2")}, {partition, *offset}}
                     : Text{{TR("Remove the entry for %1")}, {partition}},
              why);
}

void dropMovedPartitionsStep(RepairWork& work, const std::string& file, const Text& why)
{
    OffsetCheckpoint checkpoint = readOffsetCheckpoint(work.open(file).bytes());
    const auto isElsewhere = [&work](const PartitionOffset& each) {
        return !orThrow(work.overlay()->find(each.topic + '-' + std::to_string(each.partition))).has_value();
    };
    if (!checkpoint.fault && std::erase_if(checkpoint.entries, isElsewhere) > 0) {
        work.write(file, writeOffsetCheckpoint(checkpoint.entries),
                   {{TR("Remove the entries of partitions that are not in this log directory")}}, why);
    }
}

void rewriteCheckpointStep(RepairWork& work, const std::string& file)
{
    const std::vector<PartitionOffset> kept = entriesToKeep(work, file);
    if (kept.empty()) {
        work.write(file, writeOffsetCheckpoint({}), {{TR("Empty the checkpoint")}},
                   {{TR("The broker cannot read this file. It treats an empty checkpoint like a missing one.")}});
        return;
    }
    work.write(file, writeOffsetCheckpoint(kept),
               {{TR_N("Rewrite the checkpoint with its %n intact entries"),
                 "Rewrite the checkpoint with its one intact entry"},
                {},
                std::ssize(kept)},
               {{TR("The broker cannot read this file. For a partition without an entry, the broker uses offset 0.")}});
}

void nameLostEndStep(RepairWork& work)
{
    const PartitionDir partition = work.partition();
    const std::optional<Offset> reached = std::max(partition.highWatermark, partition.recoveryPoint);
    const std::optional<Offset> end = glanceLogEnd(partition);
    if (!end || reached <= end) {
        return;
    }
    OffsetSet unnamed({{*end, *reached}});
    for (const LostRange& range : work.outcome().lost) {
        unnamed = unnamed - OffsetSet({{range.from, range.to}});
    }
    for (const OffsetSpan& span : unnamed.spans()) {
        work.lose({span.from, span.to, 0});
    }
    stateTransactionsOfLostLocalLog(work, *end);
}

void clampCheckpointsStep(RepairWork& work, Offset logEnd)
{
    const PartitionDir partition = work.partition();
    if (rootIsKnown(work) && !partition.root->highWatermarks.fault && partition.highWatermark > logEnd) {
        setCheckpointLine(work, kHighWatermarkFile, logEnd, newLogEndReason(logEnd));
    }
    clampCleanerPointStep(work, logEnd);
}

void clampCleanerPointStep(RepairWork& work, Offset logEnd)
{
    const PartitionDir partition = work.partition();
    if (rootIsKnown(work) && !partition.root->cleanerPoints.fault && partition.cleanerPoint > logEnd) {
        setCheckpointLine(work, kCleanerPointFile, std::nullopt, newLogEndReason(logEnd));
    }
}

void handOverStep(RepairWork& work, Offset from)
{
    if (rootIsKnown(work) || !work.outcome().logChanged) { // else the plan tells
        work.handOver(from);
    }
}

} // namespace core
