#pragma once
// Which records of a partition a start of the brokers can discard.

#include "core/diagnosis/affected/partition_evidence.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

class DiscardFinder {
public:
    /// The first two must outlive this object.
    DiscardFinder(const Assessment& assessment, const Case& subject, const RunContext& context);

    DiscardAtStart discardIn(const PartitionEvidence& evidence) const;

private:
    /// A broker with an empty disk, which is the last in-sync replica of some partition in the case.
    struct EmptyNode {
        std::int32_t id = 0;
        std::string clusterId = {};
        /// The newest copy, since a broker that stopped earlier still lists itself in the ISR. Null with ZooKeeper.
        std::shared_ptr<const ClusterState> metadata = {};
    };

    bool erases(const EmptyNode& node, const PartitionEvidence& evidence) const;

    const Case& case_;
    std::vector<EmptyNode> emptyNodes_;
    std::map<std::string, const StartupDiscard*> worstRecoveries_; // by partition
};

/// Whether the broker does not take records for its own because of this problem. It sets the replica aside as stray, or
/// deletes the remote segments whose leader epochs it has lost.
bool disownsRecords(const Finding& problem);

/// Those records. They are not part of DiscardAtStart, which is what is truncated.
AffectedEntry disownedRecordsOf(const PartitionEvidence& evidence);

} // namespace core
