#include "core/remedy/repair/plan_rebuild.h"

#include "core/base/escape.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/check_support/partition_view.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/remedy/repair/repair_verbs.h"

namespace core {

Result<RepairPlan> planRebuild(const PartitionDir& partition, const RebuildRequest& request, const RunContext& context)
{
    const std::optional<std::string> disk = partition.directory->diskPath();
    if (!disk) {
        return makeError(Errc::Unsupported, TR("%1 is not on disk and cannot be modified"), {arg::path(partition.dir)});
    }
    const std::string path = joinPath(*disk, partition.dir);
    ASSIGN_OR_RETURN(const RepairOutcome outcome,
                     rebuildFiles(partitionView(partition), partition.dir, request, context));
    RepairRequest whole;
    whole.rebuild = request;
    whole.start.settings = request.settings;
    Result<RepairPlan> plan = planChanges(outcome, commandName(whole.verb), commandLineOf(whole, path), context);
    if (plan) {
        plan.value().partitionPath = path;
    }
    return plan;
}

} // namespace core
