#pragma once
// Partitions that outlived the metadata of their cluster, and the new cluster that is to adopt them (adoption 1). Their
// files are given beside the new cluster, or somebody has already copied them into its log dirs.

#include "core/case/case.h"
#include "core/health/adoption/replica_survey.h"
#include "core/insight/local_replicas.h"

namespace core {

struct AdoptedPartition {
    /// A log dir of the new cluster that has a replica of the partition, or is assigned one.
    struct Target {
        enum class Holds : std::uint8_t { Nothing, OldRecords, OtherRecords };
        std::size_t logDir = 0;
        Holds holds = Holds::Nothing;
        std::optional<PartitionDir> files = {};
    };

    PartitionKey key;
    ReplicaSurvey best; // the old replica with the highest leader epoch, and among those the longest
    std::size_t oldReplicas = 0;
    std::vector<Target> targets = {};
    const ClusterTopic* topic = nullptr; // of this name in the new cluster
    const ClusterPartition* state = nullptr;
    std::string leftOut = {};  // the path of a -stray directory with the records of an earlier topic of this name
    std::string scrubbed = {}; // the path of an old replica whose records are filler

    std::string dir() const { return key.topic + '-' + std::to_string(key.partition); }
    bool anyTargetHolds(Target::Holds what) const;
};

struct Adoption {
    std::shared_ptr<const ClusterState> cluster; // the newest copy of the new cluster's metadata; never null
    std::vector<std::size_t> logDirs = {};       // of the new cluster
    std::vector<CaseInput> old = {};             // empty: the files lie in those log dirs
    std::vector<AdoptedPartition> partitions = {};
    bool setAside = false; // the new cluster has renamed older partitions to -stray, and has those topics again
};

/// Whether adoptionOf() may find something because of this partition. Reads a few headers.
bool mayBeAdopted(const PartitionDir& partition, const Broker& broker);

/// `old` is what the user named with --adopt. Without it, only proof counts: an unused cluster beside brokers that have
/// lost their metadata, records that are older than their cluster and contradict it, or -stray directories of topics
/// that were created again. Nothing if the case has no
/// KRaft node.
std::optional<Adoption> adoptionOf(const Case& subject, std::vector<CaseInput> old, const RunContext& context);

/// Whether the case is the old cluster, and `old` a new one that has no records of its own.
bool looksSwapped(const Case& subject, const std::vector<CaseInput>& old, const RunContext& context);

/// The log dirs of the case, if its nodes are of one cluster whose metadata knows none of their records.
std::vector<std::size_t> logDirsWithoutMetadata(const Case& subject);

} // namespace core
