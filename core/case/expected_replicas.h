#pragma once
// The replicas that a broker must have, and which of them have no directory. The witnesses, best first:
//   1. the newest cluster metadata, which since Kafka 3.7 also names the log dir of each replica,
//   2. the output of kafka-topics.sh --describe,
//   3. the broker's checkpoint files, whose entries can outlast a deleted or moved partition.

#include "core/case/case.h"

namespace core {

struct ClusterPartition;

struct ListedLogDir {
    std::shared_ptr<const RootState> root = {}; // null: it cannot be read, or is a single file
    std::vector<std::string> dirs = {};         // sorted
    bool hasUnusedMetadataDir = false;          // as formatting leaves it
    bool hasQuorumState = false;                // a KRaft node has run on it

    bool has(const std::string& dir) const;
};

using Listings = std::map<std::size_t, ListedLogDir>; // by log dir

Listings listingsOf(const Case& subject, const std::vector<std::size_t>& logDirs);
bool hasPartition(const Broker& broker, const Listings& listings, const std::string& dir);

/// What the files say about a replica without a directory.
struct Absence {
    enum class Kind : std::uint8_t {
        WithItsDisk,  // a newly formatted log dir has taken the place of its own
        Assigned,     // it belongs in a given log dir, so it was removed or not copied
        Checkpointed, // the same, but by the checkpoint files alone, so it may also have been deleted or moved
        Lingering,    // only the high watermark checkpoint names it, which counts if another broker has it
        Elsewhere     // it is assigned to the broker, and may be in a log dir that was not given
    };
    Kind kind = Kind::Assigned;
    std::size_t logDir = 0;
    std::optional<Offset> highWatermark = {};
    std::vector<std::int32_t> others = {}; // the other brokers that it is assigned to
    bool isBeingAdded = false;             // by a reassignment, so it may not exist yet
};

struct AbsentReplicas {
    std::map<std::string, Absence> all = {}; // by partition dir
    /// Those that belong in a given log dir, and where. Only these can be restored without making a duplicate.
    std::map<std::string, std::size_t> logDirs = {};
    bool unused = false; // the stopped broker's log dirs are as formatting leaves them, so it lacks every replica
};

/// `listings` has at least the broker's log dirs. `cluster` may be null.
AbsentReplicas absentReplicas(const Case& subject, const Broker& broker, const ClusterState* cluster,
                              const Listings& listings);
AbsentReplicas absentReplicas(const Case& subject, const Broker& broker, const ClusterState* cluster);

/// The log end offset of a replica as its broker last logged it. Nothing if no log of the case shows it.
std::optional<Offset> loggedEndOf(const Case& subject, const Broker& broker, const std::string& dir);

/// How many replicas each node has, by the metadata or else by the description.
std::map<std::int32_t, std::int64_t> replicaCounts(const Case& subject, const ClusterState* cluster);

/// A reassignment has chosen the node, which has not caught up yet. So it may not have created the replica.
bool isStillBeingAdded(const ClusterPartition& state, std::int32_t node);

} // namespace core
