#pragma once
// A merge holds every replica of a cluster until the last result is read. As varints, one takes a fifth of the memory.

#include "core/merge/replica_state.h"

namespace core {

/// Keeps what a result says about a replica, but not what the replicas of a log dir have in common.
class PackedReplicas {
public:
    void add(const NamedReplica& replica);
    void shrinkToFit() { bytes_.shrink_to_fit(); }

    std::size_t size() const { return starts_.size(); }
    /// Valid until the next change.
    std::string_view partition(std::size_t index) const;
    /// Without its partition's name. `broker` is as in LogDirReplicas.
    NamedReplica unpack(std::size_t index, const ReplicaState& broker) const;

private:
    std::vector<std::byte> bytes_;
    std::vector<std::size_t> starts_;
};

} // namespace core
