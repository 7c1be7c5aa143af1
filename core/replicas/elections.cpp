// Without eligible leader replicas (ELR), any member of the ISR can be elected. With ELR the controller takes, in this
// order, an active member of the ISR, an active member of the ELR, and the last known leader. And a broker that
// registers after an unclean shutdown leaves the ISR and the ELR. The files do not tell in which order the brokers will
// start, so the question is whether any order elects the replica.

#include "core/replicas/elections.h"

#include <algorithm>

namespace core {

namespace {

bool hasNode(const std::vector<std::int32_t>& nodes, std::int32_t node)
{
    return std::ranges::find(nodes, node) != nodes.end();
}

/// Whether the controller accepts the broker's last shutdown as clean: the broker epoch in its clean shutdown file is
/// that of its last registration. Unknown for a broker whose replica or registration is not at hand.
Tri wasShutDownCleanly(const PartitionReplicas& partition, std::int32_t node)
{
    const auto replica = std::ranges::find(partition.replicas, std::optional(node), &ReplicaState::node);
    const auto registration = partition.rules->brokerEpochs.find(node);
    if (replica == partition.replicas.end() || registration == partition.rules->brokerEpochs.end()) {
        return Tri::Unknown;
    }
    const std::int64_t registeredEpoch = registration->second;
    return replica->running || replica->cleanShutdown == registeredEpoch ? Tri::Yes : Tri::No;
}

/// An unknown shutdown is taken to be whatever lets `node` win: clean on that node, and unclean on the others.
bool isElectableWithElr(const PartitionReplicas& partition, std::int32_t node)
{
    const ClusterPartition& state = partition.assignment->state;
    const bool inIsr = hasNode(state.isr, node);
    if ((inIsr || hasNode(state.elr, node)) && wasShutDownCleanly(partition, node) != Tri::No) {
        return true;
    }

    const auto mayBeUnclean = [&](std::int32_t each) { return wasShutDownCleanly(partition, each) != Tri::Yes; };
    const bool noCleanElr = std::ranges::all_of(state.elr, mayBeUnclean);
    if (state.isr.empty()) {
        // Despite its name, lastKnownElr has the last leader. It is elected even if unclean election is off.
        return noCleanElr && hasNode(state.lastKnownElr, node);
    }
    if (!inIsr) {
        return false;
    }

    // An unclean member of the ISR can only win if no clean candidate need be left. Brokers that are fenced while the
    // ISR has min.insync.replicas members do not enter the ELR, so with that many unclean ones, all clean ones can drop
    // out.
    const std::int64_t minIsr = std::min<std::int64_t>(partition.assignment->minIsr, std::ssize(state.replicas));
    const std::int64_t uncleanInIsr = std::ranges::count_if(state.isr, mayBeUnclean);
    const bool allCandidatesAreUnclean = uncleanInIsr == std::ssize(state.isr) && noCleanElr;
    return uncleanInIsr >= minIsr || allCandidatesAreUnclean;
}

} // namespace

std::optional<bool> isElectable(const PartitionReplicas& partition, const ReplicaState& replica)
{
    if (partition.isMetadataLog()) {
        return false; // voters compare their logs, so a shorter one does not win against a longer one
    }
    if (!partition.assignment || !replica.node) {
        return std::nullopt;
    }

    // While the leader runs, there is no election.
    const ClusterPartition& state = partition.assignment->state;
    const bool ledByAnother = std::ranges::any_of(partition.replicas, [&](const ReplicaState& each) {
        const bool isRunningLeader = each.running && !each.absent && each.node == state.leader;
        return isRunningLeader && &each != &replica;
    });
    if (ledByAnother || !state.hasReplica(*replica.node)) {
        return false;
    }

    if (partition.assignment->uncleanElection) {
        return true;
    }
    if (partition.rules != nullptr && partition.rules->eligibleLeaders) {
        return isElectableWithElr(partition, *replica.node);
    }
    return hasNode(state.isr, *replica.node);
}

} // namespace core
