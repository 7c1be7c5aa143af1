#pragma once
// The findings that follow from comparing a partition's replicas: one for each replica that differs from the history.

#include <functional>

#include "core/health/catalogue/finding.h"
#include "core/health/producers/lost_markers.h"
#include "core/replicas/partition_outcome.h"

namespace core {

inline constexpr const char* kNoOtherReplica = CORE_TEXT(
    "core",
    "No other replica has these records, so only a backup can bring them back. The broker can run without them.");

struct ReplicaWords {
    std::function<std::string(std::size_t replica)> path; // escaped
    std::vector<std::string> groups = {};                 // that a partition of __consumer_offsets holds; escaped
    std::vector<LostMarker> markers = {};                 // in the offsets that no replica has
    OffsetSet correctable = {};                           // of those, what a repair can correct
    bool showsKeys = true;
};

using ReplicaSink = std::function<void(std::size_t replica, Finding)>;

void reportReplicas(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaWords& words,
                    const ReplicaSink& sink);

/// What becomes of the records that a replica lacks, by the worst of its findings from reportReplicas().
class ReplicaOutcome {
public:
    static bool isStatedBy(const Finding& ofReplica);
    void add(const Finding& ofReplica);

    /// Whether this finding about the replica alone is a part of the outcome.
    bool explains(const Finding& local) const;
    /// What one replica lacks is a loss only if it is one in the outcome of its partition.
    void cap(Finding& local) const;

private:
    Severity severity_ = Severity::Info;
    std::string id_;
    bool refetched_ = false;
};

/// `folder` would be the log dir of a broker with this many replicas. The names are escaped. `clusterId` is what
/// it must be formatted with, and is empty for a ZooKeeper broker, which starts without that.
Finding emptyLogDirFinding(std::int32_t node, const std::string& folder, const std::string& clusterId,
                           std::int64_t replicas);

/// Also of a partition that has none now; -1 if unknown.
std::int32_t lastLeaderOf(const ClusterPartition& state);

/// "a, b and c". Of many, the first `most` and how many more.
Text listPhrase(const std::vector<Text>& items, std::size_t most = 4);
/// "offset 7 and offsets 20 to 39"
Text offsetsPhrase(const OffsetSet& offsets);
/// "broker 2", "brokers 2 and 3"
Text nodesPhrase(const std::vector<std::int32_t>& nodes);

} // namespace core
