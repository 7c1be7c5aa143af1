#include "core/repair/tiered_epochs.h"

#include <algorithm>

#include "core/health/replicas/replica_survey.h"
#include "core/insight/remote_uploads.h"

namespace core {

namespace {

using EpochEntries = std::vector<EpochEntry>;

/// A clean shutdown checkpoints a log start below the first segment only for a tiered partition.
bool usesTieredStorage(const RepairWork& work)
{
    if (isTiered(work.settings()) || work.stage().surroundings().knowsTopicSettings) {
        return isTiered(work.settings());
    }
    const std::shared_ptr<const Directory>& logDir = work.overlay()->baseDirectory();
    const auto root = readRoot(*logDir);
    const auto before = root ? glancePartition(logDir, work.dir(), root.value()) : root.error();
    if (!before || before.value().segments.empty() || !before.value().logStartCheckpoint) {
        return false;
    }
    const Offset start = *before.value().logStartCheckpoint;
    return start < before.value().segments.front().base && (root.value()->cleanMarker || start == Offset{0});
}

std::vector<std::shared_ptr<const Directory>> allLogDirsOf(const RepairWork& work)
{
    std::vector<std::shared_ptr<const Directory>> logDirs = work.stage().surroundings().logDirs;
    logDirs.push_back(work.overlay()->baseDirectory());
    return logDirs;
}

class EarlierEpochs {
public:
    EarlierEpochs(const PartitionDir& partition, EpochEntries local)
        : partition_(partition)
        , local_(std::move(local))
        , start_(partition.logStartCheckpoint.value_or(Offset{}))
        , localStart_(local_.empty() ? partition.segments.front().base : local_.front().startOffset)
    {
    }

    Offset start() const { return start_; }
    Offset localStart() const { return localStart_; }
    bool reachesLogStart(const EpochEntries& all) const { return !all.empty() && all.front().startOffset <= start_; }

    /// Empty unless that file agrees with the first local batch.
    EpochEntries afterFileOf(const PartitionDir& replica) const
    {
        const EpochEntries file = checkpointedEpochs(replica);
        const auto next = std::ranges::upper_bound(file, localStart_, {}, &EpochEntry::startOffset);
        const bool agrees = next != file.begin() && (local_.empty() || std::prev(next)->epoch == local_.front().epoch);
        return agrees ? joined({file.begin(), next}) : EpochEntries();
    }

    EpochEntries afterReplicaIn(const std::shared_ptr<const Directory>& logDir) const
    {
        const auto replica = glancePartition(logDir, partition_.dir, std::make_shared<const RootState>());
        const auto idOf = [](const PartitionDir& each) { return each.metadata ? each.metadata->topicId : ""; };
        return replica && idOf(replica.value()) == idOf(partition_) ? afterFileOf(replica.value()) : EpochEntries();
    }

    /// Empty unless the uploads reach the local segments.
    EpochEntries afterUploads(const UploadedEpochs& uploads) const
    {
        EpochEntries earlier;
        for (const auto& [epoch, start] : uploads.starts) {
            if (start < localStart_) {
                earlier.push_back({epoch, start});
            }
        }
        return earlier.empty() || uploads.end < partition_.segments.front().base ? EpochEntries() : joined(earlier);
    }

private:
    /// Empty if the result is no history, as with uploads from both sides of an unclean election.
    EpochEntries joined(EpochEntries all) const
    {
        const bool continues = !local_.empty() && all.back().epoch == local_.front().epoch;
        all.insert(all.end(), local_.begin() + (continues ? 1 : 0), local_.end());
        const auto disorder = std::ranges::adjacent_find(all, [](const EpochEntry& a, const EpochEntry& b) {
            return a.epoch >= b.epoch || a.startOffset >= b.startOffset;
        });
        return disorder == all.end() && all.front().epoch >= 0 ? all : EpochEntries();
    }

    const PartitionDir& partition_;
    EpochEntries local_;
    Offset start_;
    Offset localStart_;
};

} // namespace

std::vector<EpochEntry> withTieredEpochs(const RepairWork& work, const PartitionDir& partition,
                                         std::vector<EpochEntry> local)
{
    if (partition.segments.empty()) {
        return local;
    }
    const EarlierEpochs earlier(partition, local);
    if (earlier.localStart() <= earlier.start() || !usesTieredStorage(work)) {
        return local;
    }
    EpochEntries best = earlier.afterFileOf(partition);
    const auto consider = [&best](EpochEntries other) {
        if (!other.empty() && (best.empty() || other.front().startOffset < best.front().startOffset)) {
            best = std::move(other);
        }
    };
    const std::vector<std::shared_ptr<const Directory>> logDirs = allLogDirsOf(work);
    for (auto each = logDirs.begin(); each != logDirs.end() && !earlier.reachesLogStart(best); ++each) {
        consider(earlier.afterReplicaIn(*each));
        consider(earlier.afterUploads(uploadedEpochs(*each, partition, work.run())));
    }
    const bool keepsFile = !best.empty() && best == earlier.afterFileOf(partition);
    if (earlier.reachesLogStart(best) || keepsFile) {
        return best;
    }
    if (earlier.start() >= partition.segments.front().base) { // only local batches are gone
        return local;
    }
    refuse(sentence(CORE_TEXT("core", "Offsets %1 to %2 of %3 are in tiered storage, and no file here has their leader "
                                      "epochs. Without those, the broker deletes the remote segments. Add a log dir "
                                      "that has another replica or __remote_log_metadata to the paths."),
                    {arg::offset(earlier.start().value), arg::offset(partition.segments.front().base.value - 1),
                     arg::path(partition.dir)}));
}

void dropUploadedStep(RepairWork& work, Offset last)
{
    const PartitionDir partition = work.partition();
    const auto kept = std::ranges::upper_bound(partition.segments, last, {}, &Segment::base);
    RemoteUploads uploads(allLogDirsOf(work));
    if (kept == partition.segments.end() || kept->base > replaceableBelow(partition, uploads, work.run())) {
        refuse(sentence(CORE_TEXT("core", "The files do not show that the broker can read the offsets up to %1 from "
                                          "tiered storage."),
                        {arg::offset(last.value)}));
    }
    const Text why = sentence(CORE_TEXT("core", "Tiered storage has the offsets below %1, and the broker reads from "
                                                "there only below its first local segment."),
                              {arg::offset(kept->base.value)});
    for (const NamedFile& file : partition.files) {
        if (file.name.base && *file.name.base < kept->base && file.name.state == FileState::Live) {
            work.unlink(work.in(file.entry.name), sentence(CORE_TEXT("core", "Move it into the backup")), why);
        }
    }
}

} // namespace core
