#pragma once
// What the check says about each topic, partition and replica, for the list on the Overview. While the check runs, this
// comes from the status of each replica. When it has ended, the incidents give the causes and the absent replicas.

#include <map>
#include <unordered_map>
#include <unordered_set>

#include "ui/document/case_reading.h"
#include "ui/widgets/icons.h"

namespace core {
struct ClusterPartition;
}

namespace ui {

/// The first thing that is wrong with a topic or a partition.
struct RowProblem {
    Look look = Look::Info; // Info: not all of it could be checked
    ProblemMark mark = {};
    core::Text title = {}; // a few words
    core::Text sentence = {};
    std::optional<std::size_t> incident = {}; // in Assessment::incidents; nothing while the check runs
    bool dependsOnAnswer = false;             // it is a problem only if the broker crashed

    /// Rows are in the order of their incidents, and those without one follow by severity.
    std::size_t rank() const;
};
using SharedRowProblem = std::shared_ptr<const RowProblem>;

/// One replica of a partition, or the lack of one.
struct ReplicaCell {
    std::size_t broker = 0;                // in ReplicaStates::brokers()
    const CaseReplica* replica = nullptr;  // null: the broker should have the partition, but does not
    const ReplicaStatus* status = nullptr; // never null
    bool isLeader = false;
    bool dependsOnAnswer = false; // all its problems exist only if the broker crashed
};

/// A partition that no inventory has: all its replicas are absent, or its directory has no segments.
struct UnlistedPartition {
    std::string topic;
    std::string name;
    std::string place = {}; // as CaseReplica::dir; empty if it is absent
};

class ReplicaStates {
public:
    struct ShownBroker {
        QString name;  // "Broker 1"
        QString label; // "1"
        // Exactly one of these is set.
        std::optional<std::size_t> inMap = {};          // its index in CaseMap::brokers
        std::optional<std::size_t> inEmptyBrokers = {}; // the metadata knows it, but its log dir holds nothing
    };

    // The next three only store their input. Call evaluate() afterwards.

    /// Begins a case, of whose replicas nothing is known yet.
    void setCase(std::shared_ptr<const CaseMap> map);
    /// Both may be null. The metadata gives the leaders.
    void setResult(std::shared_ptr<const core::ClusterState> cluster, SharedAssessment assessment);
    /// Returns whether a replica has gained or lost a problem, or its severity has changed.
    bool update(ReplicaNews changed);

    /// Finds the problems on this broker, or else on all.
    void evaluate(std::optional<std::size_t> broker);

    const CaseMap& map() const { return *map_; }
    /// As in CaseMap::replicas.
    const std::vector<ReplicaStatus>& status() const { return status_; }
    const std::vector<ShownBroker>& brokers() const { return brokers_; }
    std::int64_t highestEnd() const { return highestEnd_; }

    /// Null if there is none.
    SharedRowProblem problemOfTopic(std::string_view topic) const;
    SharedRowProblem problemOfPartition(const std::string& name) const;
    std::vector<UnlistedPartition> unlistedPartitions() const;
    /// In the order of the brokers. `place` is the CaseReplica::dir of any replica, and empty if all are absent.
    std::vector<ReplicaCell> cellsOf(const std::string& name, const std::string& place) const;
    /// From the log start offset to the log end offset. Nothing until the check has ended.
    std::optional<core::OffsetSpan> offsetsOf(const std::string& place) const;

private:
    struct EmptyBroker {
        std::int32_t node = 0;
        ReplicaStatus status = {};
    };

    void addIncident(const core::CaseIncident& incident);
    void addPresentReplica(const CaseReplica& replica, const SharedRowProblem& problem);
    void addAbsentReplica(const core::Finding& finding, const SharedRowProblem& problem);
    void addEmptyBroker(const core::Finding& finding, const SharedRowProblem& problem);
    void addStatuses();
    void addProblem(const std::string& topic, const std::string& name, const SharedRowProblem& problem);
    void listBrokers();

    ReplicaCell cellOfPresent(std::size_t replicaIndex, std::size_t column) const;
    bool isShown(std::size_t broker) const { return shownBroker_.value_or(broker) == broker; }
    /// Null if the metadata does not have the partition.
    const core::ClusterPartition* stateOf(const CaseReplica& replica) const;
    bool isPartitionAssignedTo(const CaseReplica& replica, std::int32_t node) const;
    bool isLeader(const CaseReplica& replica) const;

    std::shared_ptr<const CaseMap> map_ = std::make_shared<CaseMap>();
    std::vector<ReplicaStatus> status_;
    std::int64_t highestEnd_ = 0;
    std::shared_ptr<const core::ClusterState> cluster_;
    SharedAssessment assessment_;

    // The results of evaluate().
    std::optional<std::size_t> shownBroker_;
    std::vector<ShownBroker> brokers_;
    std::vector<EmptyBroker> emptyBrokers_;
    std::map<std::pair<std::string, std::size_t>, ReplicaStatus> absent_; // by partition and broker of the map
    std::map<std::string, SharedRowProblem, std::less<>> topicProblems_;
    std::unordered_map<std::string, SharedRowProblem> partitionProblems_;
    std::unordered_set<const CaseReplica*> questioned_; // those with a problem that depends on the user's answer
    std::unordered_set<const CaseReplica*> faulty_;     // those with a problem that does not
};

} // namespace ui
