#pragma once
// A merge holds every replica of a cluster until the last result is read. As varints, one takes a fifth of the memory.
// This form exists only in memory, so it may change freely.

#include "core/cluster/result_log_dir.h"

namespace core {

/// The replicas of one log dir. What they have in common (LogDirInfo::broker) is not kept.
class PackedReplicas {
public:
    void add(const ResultReplica& replica);
    void shrinkToFit() { bytes_.shrink_to_fit(); }

    std::size_t size() const { return starts_.size(); }
    /// Returns the name of a replica's partition, without unpacking the rest. It is valid until the next change.
    std::string_view partition(std::size_t index) const;
    /// Returns a replica without the name of its partition. `broker` is LogDirInfo::broker, which supplies `node`,
    /// `running` and `cleanShutdown`. A caller that needs none of the three can omit it.
    ResultReplica unpack(std::size_t index, const ReplicaState& broker = {}) const;
    /// Searches all replicas for that of a partition, which may be absent.
    std::optional<ResultReplica> find(std::string_view name) const;
    /// Returns the partitions that are not absent. It unpacks all replicas.
    std::vector<std::string_view> presentPartitions() const;

private:
    std::vector<std::byte> bytes_;
    std::vector<std::size_t> starts_; // the position of each replica in bytes_
};

/// A ResultLogDir as the merge holds it.
struct PackedLogDir {
    LogDirInfo info = {};
    PackedReplicas replicas = {};
};

} // namespace core
