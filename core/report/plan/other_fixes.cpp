#include "core/report/plan/other_fixes.h"

#include <map>

namespace core {

namespace {

/// The changes of a plan (PlanStep) that have the same description, each to another file. The reason of the first is
/// shown for all. Descriptions that differ in a number are different kinds.
struct StepsOfOneKind {
    const PlanStep* example = nullptr; // the first of them
    std::int64_t files = 0;
};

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

/// Returns "FILE and 3 more: What is done. Why."
Text describeFix(const StepsOfOneKind& steps)
{
    const PlanStep& example = *steps.example;
    const TextArg file = arg::path(example.path());
    const Text files = steps.files == 1
                           ? sentence("%1", {file})
                           : sentence(CORE_TEXT("core", "%1 and %2 more"), {file, arg::count(steps.files - 1)});
    return sentence(CORE_TEXT("core", "%1: %2. %3"),
                    {arg::text(files), arg::text(example.what), arg::text(example.why)});
}

} // namespace

void addOtherFixes(PlanSummary& summary, std::span<const RepairPlan> plans)
{
    const std::set<std::string> changedPartitions = partitionsWithListedRecords(summary);

    // The key is the English description, so the lines have the same order in every language.
    std::map<std::string, StepsOfOneKind> stepsByKind;
    for (const RepairPlan& plan : plans) {
        for (const PlanStep& step : plan.steps) {
            if (followsChangedLog(step, changedPartitions)) {
                continue;
            }
            StepsOfOneKind& steps = stepsByKind[english(step.what)];
            if (steps.example == nullptr) {
                steps.example = &step;
            }
            ++steps.files;
            ++summary.otherFiles;
        }
    }

    for (const auto& [description, steps] : stepsByKind) {
        summary.otherFixes.push_back(describeFix(steps));
    }
}

} // namespace core
