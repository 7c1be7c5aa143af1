#pragma once
// Replica assignments in the formats of Kafka's tools.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/records/statistics/local_replicas.h"

namespace core {

struct ReplicaAssignment {
    std::vector<std::int32_t> replicas = {};
    std::vector<std::string> logDirs = {}; // empty, or one per replica: a path or kAnyLogDir
    bool reassigning = false;              // kafka-topics.sh lists "Adding Replicas", so `replicas` is about to change
};

inline constexpr const char* kAnyLogDir = "any";

using Reassignment = std::map<PartitionKey, ReplicaAssignment>;

/// The JSON of kafka-reassign-partitions.sh, or the output of kafka-topics.sh --describe.
Result<Reassignment> readReassignment(std::string_view text);
/// The same from a file; empty for an empty path.
Result<Reassignment> loadReassignment(const std::string& path);
std::string reassignmentJson(const Reassignment& reassignment);

} // namespace core
