#include "core/repair/restore/spread_log_start.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/repair/repair_steps.h"

namespace core {

std::optional<SpreadLogStart> spreadLogStart(const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaState& own = surveyed.partition.replicas[replica];
    if (own.segments.empty() || surveyed.comparison.needs[replica].otherTopic) {
        return std::nullopt;
    }
    SpreadLogStart spread{own.segments.front(), own.segments.front()};
    bool checkpointed = false;
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        const PartitionDir& other = surveyed.files[i].files;
        if (i == replica || other.segments.empty() || surveyed.comparison.needs[i].otherTopic) {
            continue;
        }
        const ReplicaState& state = surveyed.partition.replicas[i];
        if (other.logStart() > spread.adopted || (other.logStartCheckpoint && state.end > own.end)) {
            return std::nullopt;
        }
        if (other.logStart() == spread.adopted) {
            spread.adopters.push_back(i);
            checkpointed = checkpointed || other.segments.front().base < spread.adopted;
        }
        spread.former = std::min(spread.former, std::max(other.segments.front().base, own.start));
    }
    std::ranges::copy_if(own.epochs, std::back_inserter(spread.epochs),
                         [&](const EpochEntry& entry) { return entry.startOffset < spread.adopted; });
    return checkpointed && spread.former < spread.adopted ? std::optional(spread) : std::nullopt;
}

Result<RepairOutcome> lowerLogStart(const RepairStage& logDir, const std::string& dir, const SpreadLogStart& spread,
                                    const Settings& settings, const RunContext& context)
{
    return makeRepair(logDir, dir, settings, context, [&](RepairWork& work) {
        const PartitionDir partition = work.partition();
        const Text why = sentence(
            CORE_TEXT("core", "This replica took the log start offset %1 from a leader whose older segments were "
                              "missing. With it, retention would delete the restored records again."),
            {arg::offset(spread.adopted.value)});
        const bool inside = spread.former > partition.segments.front().base;
        setCheckpointLine(work, kLogStartFile, inside ? std::optional(spread.former) : std::nullopt, why);
        std::vector<EpochEntry> epochs = spread.epochs;
        std::ranges::copy_if(checkpointedEpochs(partition), std::back_inserter(epochs),
                             [&](const EpochEntry& entry) { return entry.startOffset >= spread.adopted; });
        if (epochs.size() > spread.epochs.size()) {
            std::erase_if(epochs, [&](const EpochEntry& entry) {
                return std::ranges::any_of(spread.epochs, [&](const EpochEntry& later) {
                    return later.epoch > entry.epoch && later.startOffset <= spread.former;
                });
            });
            epochs.front().startOffset = std::max(epochs.front().startOffset, spread.former);
            writeEpochsStep(work, std::move(epochs), why);
        }
    });
}

Text howToLower(const SpreadLogStart& spread, const std::string& dir)
{
    return sentence(CORE_TEXT("core", "Other replicas have adopted the log start offset %1, so retention would delete "
                                      "the restored records again. Before any broker starts, remove the line for %2 "
                                      "from this file on every broker, or repair all their log dirs together."),
                    {arg::offset(spread.adopted.value), arg::path(dir)});
}

} // namespace core
