// leader-epoch-checkpoint from the batches (files 4.2), or as the broker would keep what the file says (start-up 3.0
// and 3.7).

#include "core/base/kafka_names.h"
#include "core/broker/startup/leader_epochs.h"
#include "core/remedy/repair/repair_steps.h"
#include "core/remedy/repair/tiered_epochs.h"
#include "core/storage/segment/possibly_deleted.h"
#include "core/storage/segment/walk.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

/// Nothing, and an omission, if the existing checkpoint is more credible.
std::optional<LeaderEpochs> fromBatches(RepairWork& work, const PartitionDir& partition)
{
    LeaderEpochs epochs;
    std::optional<Offset> decrease;
    const Status walked = walkPartitionOnce(
        partition, partition.segments, work.run(),
        [&](const Segment&, const WalkBlock& block) {
            for (const WalkedBatch& batch : block.batches) {
                const BatchHeader& header = batch.header;
                if (!batch.crcValid() || header.isLegacy() || header.partitionLeaderEpoch < 0) {
                    continue;
                }
                if (header.partitionLeaderEpoch > epochs.latest().value_or(-1)) {
                    epochs.assign(header.partitionLeaderEpoch, header.baseOffset);
                } else if (header.partitionLeaderEpoch < epochs.latest()) {
                    decrease = decrease.value_or(header.baseOffset);
                }
            }
            return true;
        },
        [](const Segment&, const Result<WalkSummary>&) { return true; });
    orThrow(walked);
    // No checksum covers the epoch of a batch, and one that is too high would hide all later ones.
    if (decrease && partition.leaderEpochs && !partition.leaderEpochs->fault &&
        !partition.leaderEpochs->entries.empty()) {
        work.omit({}, kLeaderEpochFile,
                  sentence(TR("The leader epoch decreases at offset %1, so the error may be in the "
                              "batches rather than in the checkpoint."),
                           {*decrease}));
        return std::nullopt;
    }
    return epochs;
}

constexpr const char* kRebuildEpochs = TR("Rebuild the leader epoch checkpoint");
constexpr const char* kEpochsDifferFromBatches =
    TR("The checkpoint's entries do not match the leader epochs in the batches.");

} // namespace

bool rebuildsEpochsFromLog(const PlanStep& step)
{
    return step.what == sentence(kRebuildEpochs) &&
           (!step.before.exists || step.why == sentence(kEpochsDifferFromBatches));
}

void leaderEpochsStep(RepairWork& work, EpochSource source)
{
    const PartitionDir partition = work.partition();
    LeaderEpochs epochs;
    if (source == EpochSource::File) {
        if (!partition.leaderEpochs || partition.leaderEpochs->fault) {
            refuse({{TR("leader-epoch-checkpoint cannot be read.")}});
        }
        for (const EpochEntry& entry : partition.leaderEpochs->entries) {
            if (entry.epoch >= 0 && entry.startOffset >= Offset{0}) {
                epochs.assign(entry.epoch, entry.startOffset);
            }
        }
    } else if (std::optional<LeaderEpochs> found = fromBatches(work, partition)) {
        epochs = *std::move(found);
    } else {
        return;
    }
    if (const std::optional<Offset> end = glanceLogEnd(partition)) {
        epochs.cutEnd(*end);
    }
    // Without the log dir, the start of the old entries is the only sign that records were deleted.
    if (const std::optional<Offset> start = possiblyDeletedBelow(partition); start && !partition.root->known) {
        epochs.cutStart(*start);
    }
    writeEpochsStep(work, epochs.entries(),
                    sentence(source == EpochSource::File
                                 ? TR("The checkpoint's entries are inconsistent with the log or with each other.")
                                 : kEpochsDifferFromBatches));
}

void writeEpochsStep(RepairWork& work, std::vector<EpochEntry> entries, const Text& why)
{
    const PartitionDir partition = work.partition();
    LeaderEpochs epochs;
    for (const EpochEntry& entry : withTieredEpochs(work, partition, std::move(entries))) {
        epochs.assign(entry.epoch, entry.startOffset);
    }
    if (partition.logStartCheckpoint) {
        epochs.cutStart(*partition.logStartCheckpoint);
    }
    const bool exists = work.exists(work.in(kLeaderEpochFile));
    work.write(work.in(kLeaderEpochFile), writeLeaderEpochCheckpoint(epochs.entries()), sentence(kRebuildEpochs),
               exists ? why : sentence(TR("The file is missing.")));
}

} // namespace core
