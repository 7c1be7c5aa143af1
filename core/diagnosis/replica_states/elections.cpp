// Without eligible leader replicas (ELR), any member of the ISR can be elected. With ELR the controller takes, in this
// order, an active member of the ISR, an active member of the ELR, and the last known leader. And a broker that
// registers after an unclean shutdown leaves the ISR and the ELR. The files do not tell in which order the brokers will
// start, so the question is whether any order elects the replica.

#include "core/diagnosis/replica_states/elections.h"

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
    if (replica->running) { // it does not register again, so nothing removes it from the ISR or the ELR
        return Tri::Yes;
    }
    const std::int64_t registeredEpoch = registration->second;
    const std::optional<std::int64_t> epochInShutdownFile = replica->cleanShutdown; // nothing without that file
    return epochInShutdownFile == registeredEpoch ? Tri::Yes : Tri::No;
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
    // The ISR is not empty, so the member that leaves it last will become the last known leader. A node outside the ISR
    // is not that member, and if it is an unclean member of the ELR, it leaves the ELR when it registers.
    if (!inIsr) {
        return false;
    }

    // The node is an unclean member of the ISR. It can only win as the last known leader, once the ISR and the ELR are
    // both empty. That can happen if all their members are unclean. It can also happen if at least min.insync.replicas
    // members of the ISR are unclean. Take the ISR {1, 2, 3} with a minimum of 2, where only 3 is clean:
    //   - The controller fences 3 first. The ISR still has two members, so 3 does not enter the ELR.
    //   - It fences 2 and then 1. Both enter the ELR, and 1 is the last known leader.
    //   - 1 and 2 register as unclean and leave the ELR. No candidate is left, so 1 is elected.
    // That case needs no test of the ELR, which Kafka keeps empty while the ISR has its minimum size. Kafka also caps
    // that minimum at the number of replicas.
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

    // While the leader runs, there is no election. But a broker that runs without the partition's directory, as after a
    // disk has failed, does not lead the partition, whatever the metadata last said.
    const ClusterPartition& state = partition.assignment->state;
    const bool ledByAnother = std::ranges::any_of(partition.replicas, [&](const ReplicaState& each) {
        const bool isRunningLeader = each.running && !each.absent && each.node == state.leader;
        return isRunningLeader && &each != &replica;
    });
    // Nor does a broker that was restarted and still waits for a quorum. It is fenced once there is one, and a member
    // of the ELR can then win.
    const bool mayReplaceLeader = partition.assignment->isQuorumDown && hasNode(state.elr, *replica.node);
    if ((ledByAnother && !mayReplaceLeader) || !state.hasReplica(*replica.node)) {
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

bool hasLostLastInSyncLog(const PartitionReplicas& partition)
{
    if (!partition.assignment || partition.isMetadataLog()) {
        return false;
    }

    const ClusterPartition& state = partition.assignment->state;
    std::vector<std::int32_t> inSync = state.isr;
    inSync.insert(inSync.end(), state.elr.begin(), state.elr.end());
    if (inSync.empty()) { // a broker leaves both when it registers as unclean, but stays the last known leader
        inSync = state.lastKnownElr;
    }

    // A running broker may be about to create the directory of a new partition.
    const auto hasLostItsLog = [&partition](std::int32_t node) {
        const auto replica = std::ranges::find(partition.replicas, std::optional(node), &ReplicaState::node);
        return replica != partition.replicas.end() && replica->absent && !replica->running;
    };
    return !inSync.empty() && std::ranges::all_of(inSync, hasLostItsLog);
}

} // namespace core
