#include "core/diagnosis/headlines/loss_if_running.h"

#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replicas/diverged_replica.h"

namespace core {

Text lossIfRunning(PartitionReplicas partition, const ReplicaComparison& asCrashed,
                   const std::set<std::size_t>& runningLogDirs)
{
    for (ReplicaState& replica : partition.replicas) {
        replica.running = replica.running || runningLogDirs.contains(replica.logDir);
    }
    const ReplicaComparison asRunning = compareReplicas(partition);
    const ReplicaDetails details{.path = [](std::size_t) { return std::string(); }}; // a title names no path
    const ComparedPartition compared(partition, asRunning, details);

    for (std::size_t i = 0; i < std::min(asRunning.needs.size(), asCrashed.needs.size()); ++i) {
        const bool divergesOnlyThen = asRunning.needs[i].divergedAt && !asCrashed.needs[i].divergedAt;
        std::optional<FindingDraft> draft = divergesOnlyThen ? divergedReplicaFinding(compared, i) : std::nullopt;
        if (!draft) {
            continue;
        }
        if (const Finding finding = std::move(*draft).finish(); isProblem(finding)) {
            return titleOfSoleFinding(finding);
        }
    }
    return {};
}

} // namespace core
