#pragma once
// What becomes of a partition's records when its brokers are started again. Records can be lost in three ways:
//   - They existed, and no replica has them intact: lost().
//   - A replica has them, but a shorter one can be elected, and the others then truncate: discardable().
//   - A repair removes or endangers them: lossBetween().

#include "core/diagnosis/replica_states/replica_model.h"

namespace core {

struct PartitionOutcome {
    /// What happens if this replica is elected: the others truncate to its log end.
    struct Lead {
        std::size_t replica = 0;
        std::optional<Offset> cut = {}; // where they truncate; nothing if they lose no intact offset
    };

    OffsetSet existed = {};       // by the files of any replica, without the gaps that their accounts explain
    OffsetSet intact = {};        // on at least one replica
    OffsetSet uploaded = {};      // in tiered storage, after the end of a replica that lacksOnlyUploads()
    Offset acknowledged = {};     // the offsets below it were acknowledged to producers; later ones may have been
    Offset retainedFrom = {};     // retention has deleted the earlier offsets from some replica
    std::vector<Lead> leads = {}; // one for each stopped replica that can be elected

    /// The offsets that existed and that no broker's replica has intact. Copies from --replica count in neither set.
    OffsetSet lost() const { return existed - intact; }
    /// What the replicas discard if they truncate to this offset.
    OffsetSet discardedFrom(Offset cut) const { return (intact | uploaded).from(cut); }
    /// The intact offsets that at least one order of starting discards.
    OffsetSet discardable() const;
    /// Where the others truncate if this replica is elected; nothing if they lose nothing, or it cannot be.
    std::optional<Offset> cutIfElected(std::size_t replica) const;
};

PartitionOutcome outcomeOf(const PartitionReplicas& partition, const ReplicaComparison& comparison);

/// What a repair costs: the offsets that were intact and no longer are, or that a start can discard only now.
OffsetSet lossBetween(const PartitionOutcome& before, const PartitionOutcome& after);

/// The offsets of the partition's history that this replica has intact.
OffsetSet intactOffsetsOf(const ReplicaState& replica, const ReplicaNeeds& needs);

} // namespace core
