// An example: the segments 0 and 100 of the leader are deleted by hand, and segment 200 remains. Its log now starts at
// 200, but its leader-epoch-checkpoint still begins at 0. The followers adopt 200 as their log start offset and drop
// their earlier epochs, while their segments 0 and 100 are still on disk. Then `adopted` is 200, `former` is 0, and the
// followers are the adopters. Each gets its log start offset lowered, and the leader's early epochs back.
//
// A replica's `earlyDeletion` is set if it lacks unexpired records before its first segment that another replica, the
// `holder`, still has. It is proven if they cannot have been deleted rightly, for example because they had expired only
// by that broker's wrong clock. A replica with `otherTopic` has another topic ID, so its offsets say nothing here.

#include "core/remedy/repair/restore/spread_log_start.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/remedy/repair/repair_steps.h"

namespace core {

namespace {

/// The entries of an adopter's leader-epoch-checkpoint once its log starts at `spread.former` again. Empty if the file
/// is to be left alone, because it has no entries from `spread.adopted` on. The old entries alone would give all later
/// batches the last of the old epochs.
std::vector<EpochEntry> epochsFromFormerStart(const PartitionDir& adopter, const SpreadLogStart& spread)
{
    std::vector<EpochEntry> epochs = spread.epochs;
    std::ranges::copy_if(checkpointedEpochs(adopter), std::back_inserter(epochs),
                         [&](const EpochEntry& entry) { return entry.startOffset >= spread.adopted; });
    if (epochs.size() == spread.epochs.size()) {
        return {};
    }

    // As a broker does, drop the epochs that ended before the log start offset, and let the first one begin there.
    const auto endedBeforeLogStart = [&](const EpochEntry& entry) {
        return std::ranges::any_of(spread.epochs, [&](const EpochEntry& later) {
            return later.epoch > entry.epoch && later.startOffset <= spread.former;
        });
    };
    std::erase_if(epochs, endedBeforeLogStart);
    epochs.front().startOffset = std::max(epochs.front().startOffset, spread.former);
    return epochs;
}

/// Whether the replica may have been down while DeleteRecords moved the other's log start offset. A replica that is
/// shorter only because the brokers were stopped one after the other was not.
bool mayHaveBeenDown(const ReplicaState& own, const ReplicaState& other)
{
    constexpr std::int64_t kMostMsBetweenStops = 600'000;
    // `lastRun` is when the broker last wrote its checkpoint files, which stands for the time at which it stopped.
    const bool knowsStops = own.retention && own.retention->lastRun && other.retention && other.retention->lastRun;
    const bool stoppedTogether =
        knowsStops && own.cleanShutdown && *other.retention->lastRun - *own.retention->lastRun < kMostMsBetweenStops;
    const bool isLossProven = own.earlyDeletion && own.earlyDeletion->isProven();
    return other.end > own.end && !stoppedTogether && !isLossProven;
}

/// The leader epochs of the batches that a replica has below `end`.
std::vector<EpochEntry> epochsOfBatchesBelow(const ReplicaFiles& replica, Offset end)
{
    std::vector<EpochEntry> epochs;
    for (const BatchRun& run : replica.runs) {
        const std::int32_t latestEpoch = epochs.empty() ? -1 : epochs.back().epoch;
        if (run.offsets.from < end && run.epoch > latestEpoch) {
            epochs.push_back({run.epoch, run.offsets.from});
        }
    }
    return epochs;
}

} // namespace

std::optional<SpreadLogStart> spreadLogStart(const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaState& own = surveyed.partition.replicas[replica];
    if (own.segments.empty() || surveyed.comparison.needs[replica].otherTopic) {
        return std::nullopt;
    }

    SpreadLogStart spread{.adopted = own.segments.front(), .former = own.segments.front()};
    bool adopterHasOlderSegments = false;
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        const PartitionDir& other = surveyed.files[i].files;
        if (i == replica || other.segments.empty() || surveyed.comparison.needs[i].otherTopic) {
            continue;
        }

        // Lowering the offset must not bring back records that were deleted on purpose. Two signs of that end the
        // search:
        //   - The other replica starts above `adopted`, say at 250. That offset cannot have come from this replica.
        //   - This replica ends at 300 and the other at 400, so this one may have been down while DeleteRecords moved
        //     the other's start to 200. That leaves the same line in log-start-offset-checkpoint as adopting 200 does.
        //     Without such a line, the other log starts at its first segment and hides no records, so lag is harmless.
        const bool startsLater = other.logStart() > spread.adopted;
        const bool mayHaveMissedDeletion =
            other.logStartCheckpoint && mayHaveBeenDown(own, surveyed.partition.replicas[i]);
        if (startsLater || mayHaveMissedDeletion) {
            return std::nullopt;
        }

        const Offset firstSegment = other.segments.front().base;
        if (other.logStart() == spread.adopted) {
            spread.adopters.push_back(i);
            adopterHasOlderSegments = adopterHasOlderSegments || firstSegment < spread.adopted;
        }
        // `own.start` is not this replica's present log start offset, but where its leader epochs begin: 0 in the
        // example. If they began at 50, the records below 50 were deleted before the segments were lost, and must not
        // return. After a proven early deletion, `own.start` is the first of the wrongly deleted offsets instead.
        spread.former = std::min(spread.former, std::max(firstSegment, own.start));
    }

    // If this replica's epochs begin at `adopted` too, it has taken part in a real deletion. `former` has then stayed
    // at `adopted`.
    if (!adopterHasOlderSegments || spread.former >= spread.adopted) {
        return std::nullopt;
    }

    std::ranges::copy_if(own.epochs, std::back_inserter(spread.epochs),
                         [&](const EpochEntry& entry) { return entry.startOffset < spread.adopted; });

    // If retention has deleted the records too early, it has trimmed this replica's epochs as well. They are
    // then rebuilt from the batches of the replica that still has the records.
    if (spread.epochs.empty() && own.earlyDeletion) {
        spread.epochs = epochsOfBatchesBelow(surveyed.files[own.earlyDeletion->holder], spread.adopted);
    }
    return spread;
}

Result<RepairOutcome> lowerLogStart(const RepairStage& logDir, const std::string& dir, const SpreadLogStart& spread,
                                    const Settings& settings, const RunContext& context)
{
    return makeRepair(logDir, dir, settings, context, [&](RepairWork& work) {
        const PartitionDir partition = work.partition();
        const Text why =
            sentence(TR("With the adopted log start offset %1, retention would delete the restored records again."),
                     {spread.adopted});

        // Without an entry in the checkpoint, a log starts at its first segment.
        const bool needsEntry = spread.former > partition.segments.front().base;
        setCheckpointLine(work, kLogStartFile, needsEntry ? std::optional(spread.former) : std::nullopt, why);

        std::vector<EpochEntry> epochs = epochsFromFormerStart(partition, spread);
        if (!epochs.empty()) {
            writeEpochsStep(work, std::move(epochs), why);
        }
    });
}

/// "This file" is log-start-offset-checkpoint, which the plan names before the sentence. The line is changed and never
/// removed: the file counts its lines, and without one the log would start at its first segment, which can have deleted
/// records.
Text howToLower(const SpreadLogStart& spread, const std::string& dir)
{
    const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
    const auto lineWith = [&name](Offset start) {
        return arg::path(name.topic + ' ' + std::to_string(name.partition) + ' ' + std::to_string(start.value));
    };
    return sentence(TR("Other replicas have adopted the log start offset %1, so retention would delete "
                       "the restored records again. Before any broker starts, change the line \"%2\" in "
                       "this file to \"%3\" on every broker that has it, or repair all their log "
                       "directories together."),
                    {spread.adopted, lineWith(spread.adopted), lineWith(spread.former)});
}

} // namespace core
