#pragma once
// The host that has a group's commits is rarely the one that has lost the records. Only the merge sees that a group
// stands beyond the end of all replicas, and so would skip the new records at those offsets.

#include "core/cluster/gather_replicas.h"
#include "core/cluster/host_result.h"
#include "core/remedy/steps/rules/groups_beyond_end.h"

namespace core {

class MergedGroups {
public:
    void addHost(const HostResult& result);

    /// Call it after all hosts were added.
    void addPartition(const GatheredPartition& partition);

    /// The furthest offset that a group has reached, if that may lie beyond the partition's end. Otherwise 0.
    Offset reachedIn(const std::string& partition) const;

    /// The same, but only where a host has seen the commit and the shorter log at one time.
    Offset seenBeyondEndOf(const std::string& partition) const;

    /// Returns the partitions that no result lists, and whose only replica is on this node, as far as groups read them.
    std::set<std::string> unlistedPartitionsOf(std::int32_t node) const;

    /// Returns the steps for when the brokers run again. Call it after all partitions were added.
    Actions resets(const HostedLogDirs& logDirs) const;

private:
    struct PartitionGroups {
        std::map<std::string, ListedCommit> byGroup = {};
        Offset seenBeyondEnd = {};
        OffsetSet correctable = {};
        bool hasRecordsAside = false; // as in a -stray directory, from which the host can put them back
        bool isListed = false;
        std::optional<Offset> nextOffset = {}; // of a new record; nothing while a replica may have later ones
    };

    std::map<std::string, PartitionGroups> partitions_;
};

} // namespace core
