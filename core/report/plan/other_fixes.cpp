#include "core/report/plan/other_fixes.h"

#include <algorithm>

#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/file_name.h"

namespace core {

namespace {

/// Returns the partitions in which the summary lists recovered, copied or lost records.
std::set<std::string> partitionsWithListedRecords(const PlanSummary& summary)
{
    std::set<std::string> partitions;
    for (const DamagedRecords& range : summary.recovered()) {
        partitions.insert(range.partition);
    }
    for (const DamagedRecords& range : summary.lost) {
        partitions.insert(range.partition);
    }
    for (const auto& [partition, records] : summary.repeatedRecords) {
        partitions.insert(partition);
    }
    for (const CopiedBatches& copy : summary.copies) {
        partitions.insert(copy.partition);
    }
    return partitions;
}

/// Whether the file is taken to change only because a log does, as its indexes must. The checkpoint files in the root
/// of the log dir have lines for all partitions, so they can follow any log.
/// This is coarse: it also covers meta.properties, and an unrelated fix in any replica of a changed partition. Such a
/// step is only left out of the summary, and is still among the plan's steps.
bool followsChangedLog(const PlanStep& step, const std::set<std::string>& changedPartitions)
{
    const bool isInRoot = step.dir.empty();
    return isInRoot ? !changedPartitions.empty() : changedPartitions.contains(step.dir);
}

/// Returns what a person calls all files of this kind.
const char* wordsForFilesOf(FileKind kind)
{
    switch (kind) {
    case FileKind::Log:
        return TR("the log segments");
    case FileKind::OffsetIndex:
    case FileKind::TimeIndex:
    case FileKind::TxnIndex:
        return TR("the indexes");
    case FileKind::ProducerSnapshot:
        return TR("the producer snapshots");
    case FileKind::LeaderEpochCheckpoint:
    case FileKind::RecoveryPointCheckpoint:
    case FileKind::LogStartCheckpoint:
    case FileKind::ReplicationCheckpoint:
    case FileKind::CleanerCheckpoint:
        return TR("the checkpoints");
    default:
        return nullptr;
    }
}

/// Returns "the indexes and the checkpoints", or "the files" if one of them is of no common kind.
Text kindsOfFilesPhrase(std::span<const PlanStep* const> steps)
{
    std::vector<Text> kinds;
    for (const PlanStep* const step : steps) {
        const FileName name = parseFileName(step->file);
        const char* const words = name.state == FileState::Live ? wordsForFilesOf(name.kind) : nullptr;
        if (words == nullptr) {
            return sentence(TR("the files"));
        }
        if (std::ranges::count(kinds, sentence(words)) == 0) {
            kinds.push_back(sentence(words));
        }
    }
    return listPhrase(kinds);
}

/// Returns "Repair the indexes of orders-0.", or an empty text if there are no steps.
Text describeAllFixes(std::span<const PlanStep* const> steps)
{
    if (steps.empty()) {
        return {};
    }
    std::set<std::string> dirs;
    for (const PlanStep* const step : steps) {
        dirs.insert(step->dir);
    }

    // The root of the log dir has the empty name, and contains the other dirs.
    const Text place = dirs.contains("") ? sentence(TR("the log directory")) : partitionDirsPhrase(dirs);
    return sentence(TR("Repair %1 of %2."), {kindsOfFilesPhrase(steps), place});
}

std::set<std::string> partitionsLeftToTieredStorage(const PlanSummary& summary)
{
    std::set<std::string> partitions;
    for (const PlanSummary::Replica& replica : summary.replicas) {
        if (!replica.leftToTieredStorage().empty()) {
            partitions.insert(replica.partition());
        }
    }
    return partitions;
}

} // namespace

void addOtherFixes(PlanSummary& summary, std::span<const RepairPlan> plans)
{
    const std::set<std::string> changedPartitions = partitionsWithListedRecords(summary);
    // The terminal has an action of its own for these partitions, which stands for their files.
    const std::set<std::string> tieredPartitions = partitionsLeftToTieredStorage(summary);
    std::vector<const PlanStep*> stepsOfAction;

    for (const RepairPlan& plan : plans) {
        for (const PlanStep& step : plan.steps) {
            if (!followsChangedLog(step, changedPartitions) && !followsChangedLog(step, tieredPartitions)) {
                stepsOfAction.push_back(&step);
            }
        }
    }
    summary.otherFixesAction = describeAllFixes(stepsOfAction);
}

} // namespace core
