// The truncate verb (indexes 6, files 4.2, start-up 9), and cutting off a tail that is no batch.

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/broker/startup/leader_epochs.h"
#include "core/format/file_name.h"
#include "core/remedy/repair/repair_markers.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/file_roles.h"
#include "core/storage/segment/metadata_snapshots.h"
#include "core/storage/segment/walk.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

struct Cut {
    std::uint64_t pos = 0;
    Offset end = {}; // after the last batch that stays
};

/// The first batch that reaches `to`, in file order; where the log ends when none does.
Cut findCut(const RepairWork& work, const Segment& segment, Offset to)
{
    const FileContent log = work.open(work.in(segment.log.name));
    Cut cut{log.size(), segment.base};
    bool found = false;
    std::uint64_t kept = 0;
    const Result<WalkSummary> walked = walkLog(log, {}, work.run(), [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            if (batch.header.lastOffset >= to) {
                cut.pos = kept; // corrupt bytes before this batch would be left as the end of the log
                found = true;
                return false;
            }
            kept = batch.header.end();
            cut.end = batch.header.nextOffset();
        }
        return true;
    });
    if (!found) {
        orThrow(Result<WalkSummary>(walked));
    }
    return cut;
}

void dropLaterSegments(RepairWork& work, const PartitionDir& partition, Offset to)
{
    const Text what = sentence(TR("Remove the file"));
    const Text why{{TR("All data at or after offset %1 is removed.")}, {to}};
    for (const Segment& segment : partition.segments) {
        if (segment.base <= to) {
            continue;
        }
        for (const char* suffix : {".log", ".index", ".timeindex", ".txnindex"}) {
            work.unlinkIfThere(work.in(segmentFileName(segment.base, suffix)), what, why);
        }
    }
    for (const NamedFile& file : partition.files) {
        if (liveBase(file.name, FileKind::ProducerSnapshot) > to) {
            work.unlink(work.in(file.entry.name), what, why);
        }
    }
}

void cutTxnIndex(RepairWork& work, Offset segment, Offset to)
{
    const std::string path = work.in(segmentFileName(segment, ".txnindex"));
    if (!work.exists(path)) {
        return;
    }
    const FileContent content = work.open(path);
    const TxnIndexView index(content.bytes(), segment);
    std::size_t kept = 0;
    while (kept < index.slots() && index.at(kept).lastOffset < to) {
        ++kept;
    }
    work.resize(path, kept * kTxnEntryBytes, {{TR("Truncate the transaction index")}},
                {{TR("Entries at or after offset %1 belong to transactions that end in the truncated range.")}, {to}});
}

void cutEpochs(RepairWork& work, Offset end)
{
    const std::string path = work.in(kLeaderEpochFile);
    if (!work.exists(path)) {
        return;
    }
    const FileContent content = work.open(path);
    const LeaderEpochCheckpoint checkpoint = readLeaderEpochCheckpoint(content.bytes());
    if (checkpoint.fault) {
        work.omit({}, kLeaderEpochFile,
                  {{TR("leader-epoch-checkpoint is malformed at line %1.")}, {arg::number(checkpoint.fault->line)}});
        return;
    }
    LeaderEpochs epochs;
    for (const EpochEntry& entry : checkpoint.entries) {
        epochs.assign(entry.epoch, entry.startOffset);
    }
    if (epochs.cutEnd(end)) {
        work.write(path, writeLeaderEpochCheckpoint(epochs.entries()), {{TR("Remove leader epochs")}},
                   {{TR("The log end offset is now %1, and these epochs start at or after it.")}, {end}});
    }
}

/// Producer snapshots of the shortened log, for the next start not to have to make them. Where that is not possible,
/// the ones that are left are right all the same.
void rebuildSnapshots(RepairWork& work, Offset from)
{
    RebuildRequest request;
    request.kinds = {IndexKind::Snapshot};
    request.settings = work.settings();
    if (rulesOf(request.settings.release).producerStates) {
        rebuildStep(work, request, from);
    }
}

/// Returns the offset at which the segment now ends.
Offset cutTail(RepairWork& work, const Segment& at, std::uint64_t pos)
{
    const std::uint64_t size = at.log.size;
    const bool zeros = zeroRunAround(work.open(work.in(at.log.name)), pos, pos, size, work.run()).to == size;
    work.resize(work.in(at.log.name), pos,
                {{TR("Truncate the log to %1")}, {arg::size(static_cast<std::int64_t>(pos))}},
                {{TR("No batch can be read at or after position %1.")}, {arg::byte(static_cast<std::int64_t>(pos))}});
    const FileContent log = work.open(work.in(at.log.name));
    Offset end = at.base;
    const Result<WalkSummary> walked = walkLogOnce(log, work.run(), [](const WalkBlock&) { return true; });
    if (walked && walked.value().nextOffset) {
        end = *walked.value().nextOffset;
    }
    if (const Offset next = std::max(end, at.nextBase.value_or(end)); !zeros || next > end) {
        work.lose({end, next, size - pos});
    }
    if (at.isActive()) { // the entries of a closed segment stay, as the proof of markers that its end held
        stateCutOffTransactionsStep(work);
        cutTxnIndex(work, at.base, end);
    }
    return end;
}

/// Leaves a metadata log as a node does after it has fetched a snapshot: with one empty segment at that offset.
void truncateToMetadataSnapshot(RepairWork& work, const PartitionDir& partition, Offset snapshot)
{
    if (partition.logBytes() > 0) {
        work.lose({snapshot, std::max(snapshot, glanceLogEnd(partition).value_or(snapshot)), partition.logBytes()});
    }
    dropLaterSegments(work, partition, snapshot);
    for (const char* suffix : {".log", ".index", ".timeindex"}) {
        work.write(work.in(segmentFileName(snapshot, suffix)), std::vector<std::byte>(), {{TR("Create an empty file")}},
                   {{TR("The log continues after its snapshot.")}});
    }
    cutEpochs(work, snapshot);
    work.changedLog();
}

} // namespace

void truncateStep(RepairWork& work, Offset to)
{
    const PartitionDir partition = work.partition();
    requireNoSwap(partition);
    const std::optional<Offset> start = partition.logStart();
    if (partition.segments.empty() || !start) {
        refuse({{TR("There is no segment to truncate.")}});
    }
    if (to > Offset{0} && to < partition.segments.front().base && to == coveredBySnapshot(partition)) {
        truncateToMetadataSnapshot(work, partition, to);
        return;
    }
    if (to < *start) {
        refuse({{TR("The log start offset is %1, so the log cannot be truncated to %2.")}, {*start, to}});
    }
    const Segment& segment = *partition.segmentOf(to);
    const std::optional<Offset> endBefore = glanceLogEnd(partition);
    if (endBefore && to >= *endBefore) {
        refuse({{TR("The log end offset is %1, so truncating to %2 has no effect.")}, {*endBefore, to}});
    }
    const Cut cut = findCut(work, segment, to);
    std::uint64_t bytes = segment.log.size - cut.pos;
    for (const Segment& later : partition.segments) {
        bytes += later.base > to ? later.log.size : 0;
    }
    dropLaterSegments(work, partition, to);
    Text why{{TR("All records at or after offset %1 are removed.")}, {to}};
    if (cut.end < to && cut.pos < segment.log.size) {
        why = {{TR("All records at or after offset %1 are removed, along with the whole batch that "
                   "contains this offset. The log end offset becomes %2.")},
               {to, cut.end}};
    }
    work.resize(work.in(segment.log.name), cut.pos,
                {{TR("Truncate the log to %1")}, {arg::size(static_cast<std::int64_t>(cut.pos))}}, std::move(why));
    const Offset end = std::min(to, cut.end);
    work.lose({end, std::max(end, endBefore.value_or(end)), bytes});
    stateCutOffTransactionsStep(work);
    cutTxnIndex(work, segment.base, to);
    rebuildStep(work, {.segments = {segment.base}, .settings = work.settings()});
    cutEpochs(work, end);
    rebuildSnapshots(work, segment.base);
    clampCheckpointsStep(work, end);
    work.changedLog();
    handOverStep(work, segment.base);
}

void cutTailsStep(RepairWork& work, const std::map<Offset, std::uint64_t>& cuts)
{
    const PartitionDir partition = work.partition();
    std::set<Offset> shortened;
    Offset end = {};
    for (const auto& [segment, pos] : cuts) {
        work.stopIfAsked();
        if (const Segment* const at = partition.segment(segment); at != nullptr && at->log.size > pos) {
            end = cutTail(work, *at, pos);
            shortened.insert(segment);
        }
    }
    if (shortened.empty()) {
        return; // a step before has cut them already
    }
    rebuildStep(work, {.segments = shortened, .settings = work.settings()});
    if (const Offset active = partition.segments.back().base; shortened.contains(active)) {
        cutEpochs(work, end);
        rebuildSnapshots(work, active);
        // The high watermark stays: it is the only remaining proof that acknowledged records are missing.
        clampCleanerPointStep(work, end);
    }
    work.changedLog();
    handOverStep(work, *shortened.begin());
}

Result<RepairOutcome> truncateLog(const RepairStage& logDir, const std::string& dir, const TruncateRequest& request,
                                  const RunContext& context)
{
    return makeRepair(logDir, dir, request.settings, context,
                      [&](RepairWork& work) { truncateStep(work, request.to); });
}

} // namespace core
