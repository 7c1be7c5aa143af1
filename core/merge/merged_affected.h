#pragma once
// A host lists its affected records without seeing the other replicas. This keeps what holds for the cluster too: all
// about a partition that no other result has, and else what only concerns the consumers of that replica.

#include "core/merge/gather_replicas.h"

namespace core {

class MergedAffected {
public:
    void addHost(AffectedRecords ofHost);
    /// Call it after all hosts were added.
    void addPartition(const GatheredPartition& partition);
    std::shared_ptr<const AffectedRecords> finish() &&;

private:
    std::map<std::string, std::vector<AffectedEntry>> ofHosts_; // by partition
    std::map<std::string, AffectedPartition> kept_;
};

} // namespace core
