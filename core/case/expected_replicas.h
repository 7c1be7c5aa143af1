#pragma once
// The replicas that a broker must have, and which of them have no directory. The sources, best first:
//   1. the newest cluster metadata, which since Kafka 3.7 also names the log dir of each replica,
//   2. the output of kafka-topics.sh --describe,
//   3. the broker's checkpoint files, whose entries can outlast a deleted or moved partition,
//   4. the broker's server log, which goes on where a log dir from a backup ends.

#include "core/case/case.h"

namespace core {

struct ClusterPartition;

/// The root files and the names of the partition dirs of one log dir.
struct ListedLogDir {
    std::shared_ptr<const RootState> root = {}; // null: it cannot be read, or is a single file
    std::vector<std::string> dirs = {};         // sorted
    bool hasUnusedMetadataDir = false;          // __cluster_metadata-0 has no segment, as after formatting
    bool hasQuorumState = false;                // a KRaft node has run on it

    bool has(const std::string& dir) const;
};

using Listings = std::map<std::size_t, ListedLogDir>; // by log dir

/// Lists these log dirs of the case.
Listings listingsOf(const Case& subject, const std::vector<std::size_t>& logDirs);
/// Tells whether any log dir of the broker has this partition dir.
bool hasPartition(const Broker& broker, const Listings& listings, const std::string& dir);

/// What the files say about a replica without a directory.
struct Absence {
    enum class Kind : std::uint8_t {
        WithItsDisk,  // a newly formatted log dir has taken the place of its own
        Assigned,     // it belongs in a given log dir, so it was removed or not copied
        Checkpointed, // the same, but by the checkpoint files alone, so it may also have been deleted or moved
        Lingering,    // only the high watermark checkpoint or the server log names it, so it may be deleted
        Elsewhere     // unlike Assigned, it may be in a log dir of the broker that was not given
    };
    Kind kind = Kind::Assigned;
    std::size_t logDir = 0;                   // in which it belongs; for Elsewhere, the broker's first
    std::optional<Offset> highWatermark = {}; // from the checkpoint of that log dir
    std::vector<std::int32_t> others = {};    // the other brokers that it is assigned to
    bool isBeingAdded = false;                // by a reassignment, so it may not exist yet
    bool isOnlyInServerLog = false;
    bool isOnlyInEarlierArchive = false; // of the replaced disk, so `others` are unknown
};

/// The replicas of one broker that have no directory.
struct AbsentReplicas {
    std::map<std::string, Absence> all = {}; // by partition dir
    /// Those that belong in a given log dir, and where. Only these can be restored without making a duplicate.
    std::map<std::string, std::size_t> logDirs = {};
    bool unused = false; // the stopped broker's log dirs are as formatting leaves them, so it lacks every replica
};

/// Finds the replicas that the broker lacks. `listings` has at least its log dirs, and `cluster` may be null.
AbsentReplicas absentReplicas(const Case& subject, const Broker& broker, const ClusterState* cluster,
                              const Listings& listings);
/// Does the same, and lists the log dirs itself.
AbsentReplicas absentReplicas(const Case& subject, const Broker& broker, const ClusterState* cluster);

/// Returns the log end offset of a replica as its broker last logged it, or nothing if no log of the case shows it.
std::optional<Offset> loggedEndOf(const Case& subject, const Broker& broker, const std::string& dir);
/// Tells whether nothing was written after those offsets. A broker logs the end of a log when it closes it, which it
/// does not do in a crash, or on a disk that has failed.
bool areLoggedEndsFinal(const Case& subject, const Broker& broker);

/// Counts the replicas of each node, by the metadata or else by the output of kafka-topics.sh --describe.
std::map<std::int32_t, std::int64_t> replicaCounts(const Case& subject, const ClusterState* cluster);

/// Tells whether a reassignment has chosen the node, which has not caught up yet and may not have created the replica.
bool isStillBeingAdded(const ClusterPartition& state, std::int32_t node);

} // namespace core
