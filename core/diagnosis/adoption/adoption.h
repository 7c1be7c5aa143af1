#pragma once
// An adoption gives the partitions of a cluster whose metadata is gone to a new KRaft cluster (the manual's page
// adoption.md). This file finds out which old partitions there are, and what the new cluster has of each.
// adoption_check.h turns that into findings and steps, and core/remedy/repair/adopt copies the files.

#include "core/case/case.h"
#include "core/diagnosis/adoption/best_old_replica.h"
#include "core/records/statistics/local_replicas.h"

namespace core {

/// One partition of the old cluster.
struct AdoptedPartition {
    /// A log dir of the new cluster that has a replica of the partition, or is to get one.
    struct Target {
        enum class Holds : std::uint8_t {
            Nothing,     // the partition dir is empty or absent
            OldRecords,  // placed by Seglens, or copied by hand
            OtherRecords // such as those of a client that connected too early, or only a part of the old ones
        };
        std::size_t logDir = 0; // an index into Case::logDirs()
        Holds holds = Holds::Nothing;
        std::optional<PartitionDir> files = {}; // nothing if the partition dir is absent
    };

    PartitionKey key;
    ScannedReplica best; // the old replica to adopt
    std::size_t oldReplicaCount = 0;
    std::vector<Target> targets = {};

    // These point into Adoption::metadata, and are null until the topic or the partition is created in the new cluster.
    const ClusterTopic* newTopic = nullptr;
    const ClusterPartition* newPartition = nullptr;

    // These paths are empty if there is no such directory.
    std::string leftOutStrayPath = {}; // a -stray directory with records of this name under another topic ID
    std::string scrubbedPath = {};     // an old replica whose records `seglens scrub` has replaced with filler

    std::string dir() const { return key.topic + '-' + std::to_string(key.partition); }
    bool hasOldRecords() const { return best.lastBatch.has_value(); }
    bool anyTargetHolds(Target::Holds what) const;
};

struct Adoption {
    std::shared_ptr<const ClusterState> metadata; // the newest copy of the new cluster's; never null
    std::vector<std::size_t> logDirs = {};        // of the new cluster, as indexes into Case::logDirs()
    std::vector<CaseInput> oldInputs = {};        // what --adopt names, or would have to name
    std::vector<AdoptedPartition> partitions = {};
    std::optional<Error> unreadOldFiles = {}; // why `partitions` may lack a whole old log dir
    bool awaitsOldStrays = false; // the new cluster has renamed old partitions to -stray, and has those topics again

    /// Whether the only old files are live partitions that somebody has copied into the new cluster's log dirs.
    /// It also holds if no old files were found at all, and `partitions` is then empty.
    bool isCopiedIn() const { return oldInputs.empty(); }
};

/// Whether this partition is a reason to call adoptionOf(), which scans logs. Reads only a few batch headers.
bool mayBeAdopted(const PartitionDir& partition, const Broker& broker);

/// Finds the new cluster in the case, and pairs it with the old partitions. `oldInputs` is what the user named with
/// --adopt; if that is empty, the old partitions are searched for in the case, and the result may have none.
/// Returns nothing if no KRaft node is in view.
std::optional<Adoption> adoptionOf(const Case& kafkaCase, std::vector<CaseInput> oldInputs, const RunContext& context);

/// Whether the user has swapped the arguments: the case is the old cluster, and `oldInputs` an unused newer one.
bool looksSwapped(const Case& kafkaCase, const std::vector<CaseInput>& oldInputs, const RunContext& context);

/// Returns all log dirs of the case if an adoption is the only way to keep their records: the nodes are of one KRaft
/// cluster and have records, and the metadata of no node knows any of them. Otherwise the result is empty.
std::vector<std::size_t> logDirsWithoutMetadata(const Case& kafkaCase);

} // namespace core
