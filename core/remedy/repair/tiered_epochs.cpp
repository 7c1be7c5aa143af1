// Before leader-epoch-checkpoint is written for a tiered partition, the entries below its local log are looked for:
//   1. in the file that is about to be replaced,
//   2. in each log dir at hand: in its replica of the partition, and in the uploads that __remote_log_metadata records.
// A candidate counts only if it joins the local entries to one history. The one that begins earliest wins, and the
// search ends when that reaches the log start offset.
//
// The functions from dropUploadedStep() on serve the other repairs that rely on uploads. Those remove damaged local
// batches whose records tiered storage has.

#include "core/remedy/repair/tiered_epochs.h"

#include <algorithm>

#include "core/broker/cleanup/remote_uploads.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

using EpochEntries = std::vector<EpochEntry>;

/// Whether the partition is tiered, by its settings or else by its log start offset. Without settings, a partition
/// whose files cannot be read or that has no checkpoint entry shows no sign of tiering, and counts as local.
///
/// The usual test for tiering, offsetsBeforeLocalSegments(), cannot be used. Without the settings, it trusts
/// leader-epoch-checkpoint first, which is the file under repair here. If that had lost its first entries, a tiered log
/// would pass for a local one.
bool usesTieredStorage(const RepairWork& work)
{
    if (isTiered(work.settings())) {
        return true;
    }
    if (work.stage().surroundings().knowsTopicSettings) {
        return false;
    }

    // The files on disk are asked, because the repair may have changed the segments and checkpoints in its overlay.
    const std::shared_ptr<const Directory>& logDir = work.overlay()->baseDirectory();
    const auto onDisk = glancePartition(logDir, work.dir());
    if (!onDisk || onDisk.value().segments.empty() || !onDisk.value().logStartCheckpoint) {
        return false;
    }

    // A tiered log starts before its first local segment. A local log can seem to do so too, if retention has deleted
    // segments since the checkpoint was written. Two things rule that out. A clean shutdown brings the checkpoint up to
    // date. And a local log never has the entry 0, because the broker only writes one above its first base offset.
    const Offset logStart = *onDisk.value().logStartCheckpoint;
    const bool startsBeforeLocalSegments = logStart < onDisk.value().segments.front().base;
    return startsBeforeLocalSegments && (onDisk.value().root->cleanMarker || logStart == Offset{0});
}

/// The log dirs of the other brokers and disks at hand, and last the one under repair.
std::vector<std::shared_ptr<const Directory>> allLogDirsOf(const RepairWork& work)
{
    std::vector<std::shared_ptr<const Directory>> logDirs = work.stage().surroundings().logDirs;
    logDirs.push_back(work.overlay()->baseDirectory());
    return logDirs;
}

/// Makes candidates for the whole file: earlier entries from somewhere, followed by the local ones. An empty result
/// means that this place has no usable entries.
class EpochCandidates {
public:
    EpochCandidates(const PartitionDir& partition, EpochEntries local)
        : partition_(partition)
        , local_(std::move(local))
        , logStart_(partition.logStartCheckpoint.value_or(Offset{}))
        , localStart_(local_.empty() ? partition.segments.front().base : local_.front().startOffset)
    {
    }

    Offset logStart() const { return logStart_; }
    /// The first offset that the local entries cover.
    Offset localStart() const { return localStart_; }
    bool reachesLogStart(const EpochEntries& candidate) const
    {
        return !candidate.empty() && candidate.front().startOffset <= logStart_;
    }

    /// From the leader-epoch-checkpoint of `replica`, which must have the epoch of the first local batch at its offset.
    EpochEntries fromFileOf(const PartitionDir& replica) const
    {
        const EpochEntries file = checkpointedEpochs(replica);
        const auto firstLater = std::ranges::upper_bound(file, localStart_, {}, &EpochEntry::startOffset);
        const EpochEntries earlier(file.begin(), firstLater);
        if (earlier.empty()) {
            return {};
        }
        const bool agreesWithLocalLog = local_.empty() || earlier.back().epoch == local_.front().epoch;
        return agreesWithLocalLog ? joinedWithLocal(earlier) : EpochEntries();
    }

    /// From the partition dir of the same name in `logDir`, unless that has another topic ID.
    EpochEntries fromReplicaIn(const std::shared_ptr<const Directory>& logDir) const
    {
        const auto withoutRootFiles = std::make_shared<const RootState>();
        const auto replica = glancePartition(logDir, partition_.dir, withoutRootFiles);
        const bool isSameTopic = replica && topicIdOf(replica.value()) == topicIdOf(partition_);
        return isSameTopic ? fromFileOf(replica.value()) : EpochEntries();
    }

    /// From the uploaded segments. They must reach the local ones, or an epoch could have begun in between.
    EpochEntries fromUploads(const UploadedEpochs& uploads) const
    {
        EpochEntries earlier;
        for (const auto& [epoch, start] : uploads.starts) {
            if (start < localStart_) {
                earlier.push_back({epoch, start});
            }
        }
        const bool leavesGap = uploads.end < partition_.segments.front().base;
        return earlier.empty() || leavesGap ? EpochEntries() : joinedWithLocal(earlier);
    }

private:
    /// Appends the local entries to `entries`, which must not be empty. Returns none unless epochs and offsets both
    /// rise throughout, which they do not with uploads from both sides of an unclean election.
    EpochEntries joinedWithLocal(EpochEntries entries) const
    {
        // An epoch that began in tiered storage and goes on locally keeps its earlier start.
        const bool lastEpochGoesOn = !local_.empty() && entries.back().epoch == local_.front().epoch;
        entries.insert(entries.end(), local_.begin() + (lastEpochGoesOn ? 1 : 0), local_.end());

        const auto isOutOfOrder = [](const EpochEntry& entry, const EpochEntry& next) {
            return entry.epoch >= next.epoch || entry.startOffset >= next.startOffset;
        };
        const bool isHistory =
            std::ranges::adjacent_find(entries, isOutOfOrder) == entries.end() && entries.front().epoch >= 0;
        return isHistory ? entries : EpochEntries();
    }

    const PartitionDir& partition_;
    EpochEntries local_;
    Offset logStart_;
    Offset localStart_;
};

/// The candidate that begins earliest. Empty if there is none.
EpochEntries earliestCandidate(const RepairWork& work, const PartitionDir& partition, const EpochCandidates& candidates)
{
    EpochEntries best = candidates.fromFileOf(partition);
    const auto consider = [&best](EpochEntries other) {
        if (!other.empty() && (best.empty() || other.front().startOffset < best.front().startOffset)) {
            best = std::move(other);
        }
    };
    for (const std::shared_ptr<const Directory>& logDir : allLogDirsOf(work)) {
        if (candidates.reachesLogStart(best)) {
            break;
        }
        consider(candidates.fromReplicaIn(logDir));
        consider(candidates.fromUploads(uploadedEpochs(logDir, partition, work.run())));
    }
    return best;
}

[[noreturn]] void refuseUnprovenUploads(Offset last)
{
    refuse(sentence(TR("The files do not show that the broker can read the offsets up to %1 from "
                       "tiered storage."),
                    {last}));
}

Text whyLocalLogBeginsAt(Offset localStart)
{
    return sentence(TR("The offsets below %1 are in tiered storage. The broker reads from tiered "
                       "storage only for offsets before its first local segment."),
                    {localStart});
}

} // namespace

std::vector<EpochEntry> withTieredEpochs(const RepairWork& work, const PartitionDir& partition,
                                         std::vector<EpochEntry> local)
{
    if (partition.segments.empty()) {
        return local;
    }
    const EpochCandidates candidates(partition, local);
    const bool localEntriesCoverLog = candidates.localStart() <= candidates.logStart();
    if (localEntriesCoverLog || !usesTieredStorage(work)) {
        return local;
    }

    // The existing file will do even if it does not reach the log start offset, because the broker then deletes nothing
    // that it would have kept without the repair.
    EpochEntries best = earliestCandidate(work, partition, candidates);
    const bool isFromExistingFile = !best.empty() && best == candidates.fromFileOf(partition);
    if (candidates.reachesLogStart(best) || isFromExistingFile) {
        return best;
    }

    // The local entries begin with the first valid batch, which can be after the first base offset if batches are
    // corrupt or compacted away. Say that the log and its first segment start at 500, and the first valid batch at 520.
    // Only 500 to 519 then lack an epoch. They are local offsets, so no remote segment is at risk.
    if (candidates.logStart() >= partition.segments.front().base) {
        return local;
    }
    refuse(sentence(
        TR("Offsets %1 to %2 of %3 are in tiered storage, and no file here has their leader "
           "epochs. Without the epochs, the broker deletes the remote segments. Also pass a "
           "log directory that contains another replica or __remote_log_metadata."),
        {candidates.logStart(), arg::offset(partition.segments.front().base.value - 1), arg::path(partition.dir)}));
}

void dropUploadedStep(RepairWork& work, Offset last)
{
    const PartitionDir partition = work.partition();
    const auto firstKept = std::ranges::upper_bound(partition.segments, last, {}, &Segment::base);
    RemoteUploads uploads(allLogDirsOf(work));

    // The active segment must stay. Whole segments are removed, so the uploads must reach the first one that is kept.
    if (firstKept == partition.segments.end() || firstKept->base > replaceableBelow(partition, uploads, work.run())) {
        refuseUnprovenUploads(last);
    }

    const Text why = whyLocalLogBeginsAt(firstKept->base);
    for (const NamedFile& file : partition.files) {
        if (file.name.base && *file.name.base < firstKept->base && file.name.state == FileState::Live) {
            work.unlink(work.in(file.entry.name), sentence(TR("Move the file into the backup")), why);
        }
    }
}

void relyOnTieredStorageStep(RepairWork& work, Offset localStart)
{
    RemoteUploads uploads(allLogDirsOf(work));
    if (tieredEndOf(work.partition(), uploads, work.run()) < localStart) {
        refuseUnprovenUploads(localStart + -1);
    }
    work.omit(
        /*segment=*/{}, /*file=*/{},
        sentence(TR("%1 %2"), {whyLocalLogBeginsAt(localStart), remoteSegmentsWereNotRead()}));
}

Text remoteSegmentsWereNotRead()
{
    return sentence(TR("Seglens has not read the remote segments. Undo works only until the broker writes to the "
                       "partition, so keep a copy of the partition until a consumer has read these offsets."));
}

Text whyTieredOffsetsStay(const std::string& dir, const OffsetSet& offsets)
{
    return sentence(
        TR("Tiered storage has %2 of %1, so the repair does not accept their loss. The files provided are not "
           "enough for a repair. Pass another replica or the downloaded remote segment with --replica."),
        {arg::path(dir), offsetsPhrase(offsets)});
}

} // namespace core
