#pragma once
// A host lists its affected records without seeing the other replicas. This keeps what holds for the cluster too: all
// about a partition that no other result has, and else what only concerns the consumers of that replica. Where the
// comparison of the replicas finds a problem, it adds the records that they lack, can discard or have differently.

#include "core/cluster/gather_replicas.h"

namespace core {

class MergedAffected {
public:
    void addHost(AffectedRecords ofHost);
    /// Call it after all hosts were added. `findings` are those of `comparison`, which may be null.
    void addPartition(const GatheredPartition& partition, const ReplicaComparison* comparison,
                      std::span<const Finding> findings);
    std::shared_ptr<const AffectedRecords> finish() &&;

private:
    std::map<std::string, std::vector<AffectedEntry>> ofHosts_; // by partition
    std::map<std::string, Offset> openEndsOfHosts_;
    std::map<std::string, AffectedPartition> kept_;
};

} // namespace core
