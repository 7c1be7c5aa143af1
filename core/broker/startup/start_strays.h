#pragma once
// Whether the cluster wants a partition dir where it is (start-up 2.2f), and what a dir that it does not want is
// called.

#include <cstdint>
#include <optional>
#include <string>

#include "core/broker/startup/start.h"
#include "core/broker/startup/start_identity.h"
#include "core/format/file_name.h"

namespace core {

enum class Belonging : std::uint8_t {
    Here,
    NoTopicId,    // the dir has no partition.metadata
    UnknownTopic, // the cluster does not know its topic id
    NoReplica     // the cluster has no replica of that partition on this broker
};

/// The topic id (empty: none) and the partition number decide, the name does not.
Belonging belongingOf(const StartOptions& options, const StartIdentity& broker, const std::string& topicId,
                      std::int32_t partition);
Text strayReason(Belonging belonging, std::int32_t partition);

/// The cluster wants the replica in this log dir.
bool isAssignedHere(const StartOptions& options, const StartIdentity& broker, const std::string& topicId,
                    std::int32_t partition);

/// TOPIC-N.UNIQUE and the suffix, cut to what a file system takes.
std::string markedDirName(const PartitionDirName& name, const std::string& unique, const char* suffix);

struct DirElsewhere {
    std::size_t logDir = 0; // in StartOptions::otherLogDirs
    std::string dir;
};
/// By topic, partition and state.
using PartitionsElsewhere =
    std::map<std::tuple<std::string, std::int32_t, PartitionDirState>, std::vector<DirElsewhere>>;
PartitionsElsewhere partitionsElsewhere(const StartOptions& options);

/// Another log dir has a future log of this live partition, and the metadata already assigns the replica to it.
/// `others` are the identities of StartOptions::otherLogDirs.
bool isReplacedByFutureLog(const StartOptions& options, const std::vector<StartIdentity>& others,
                           const PartitionsElsewhere& elsewhere, const PartitionDirName& name,
                           const std::string& topicId);
inline constexpr const char* kMovedReplicaSection = "2.9";

} // namespace core
