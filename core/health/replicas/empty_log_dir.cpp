#include "core/health/replicas/empty_log_dir.h"

#include <algorithm>

#include "core/health/catalogue/finding_draft.h"
#include "core/health/replicas/replica_findings.h"

namespace core {

namespace {

/// Then the partition waits for this node, and elects it whatever its log has.
bool isOnlyCandidate(const ClusterPartition& state, std::int32_t node)
{
    const std::vector<std::int32_t>& candidates = !state.isr.empty()   ? state.isr
                                                  : !state.elr.empty() ? state.elr
                                                                       : state.lastKnownElr;
    return state.replicas.size() > 1 && candidates == std::vector{node};
}

} // namespace

bool hasDynamicQuorum(const ClusterState& cluster)
{
    return std::ranges::any_of(cluster.quorum.voters, [](const auto& each) { return !each.second.empty(); });
}

Finding withEmptyStart(Finding finding, std::int32_t node, const ClusterState* cluster)
{
    if (cluster == nullptr || !finding.evidence.find("clusterId")) {
        return finding;
    }
    std::vector<Text> erased;
    for (const auto& [name, id] : cluster->topicIdByName) {
        const ClusterTopic* const topic = cluster->topicOfId(id);
        const auto waits = [node](const auto& each) { return isOnlyCandidate(each.second, node); };
        if (topic != nullptr && std::ranges::any_of(topic->partitions, waits)) {
            erased.insert(name.starts_with("__") ? erased.end() : erased.begin(), sentence("%1", {arg::path(name)}));
        }
    }
    FindingDraft draft(std::move(finding));
    draft.phrase("broker", nodesPhrase({node}));
    if (hasDynamicQuorum(*cluster)) {
        draft.variant("dynamic-quorum");
    }
    if (!erased.empty()) {
        draft.severity = Severity::Loss;
        draft.variant("last-in-sync").phrase("erased", listPhrase(erased));
    }
    return std::move(draft).finish();
}

} // namespace core
