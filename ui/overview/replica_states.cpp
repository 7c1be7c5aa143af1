// The Overview has a row for each topic and partition, which names one problem, and a cell for each replica.
// evaluate() offers every problem to the rows of its partition and topic, and each row keeps the first in rank:
//
//   1. The incidents of the finished check. An incident is one cause with the findings that follow from it.
//   2. The status of each replica, which arrives while the check still runs.
//
// The CaseMap lists only the directories that exist, so a cell has one of three sources:
//
//   the replica has a directory           `status_`, by its index in the map
//   its broker is here, but lacks it      `absent_`, from a finding that names the partition
//   its broker has only an empty folder   `emptyBrokers_`, with the assignments of the cluster metadata
//
// If the files cannot tell a crash from a copy of a running broker, the user is asked. A problem that only a crash
// makes one "depends on the answer".

#include "ui/overview/replica_states.h"

#include <QCoreApplication>

#include <algorithm>
#include <limits>
#include <set>

#include "core/diagnosis/answer/cause_title.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/io/path.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace ui {

namespace {

std::string topicOfDirName(const std::string& name)
{
    const std::optional<core::PartitionDirName> parsed = core::parsePartitionDirName(name);
    return parsed ? parsed->topic : name;
}

void keepFirstInRank(SharedRowProblem& kept, const SharedRowProblem& other)
{
    if (kept == nullptr || other->rank() < kept->rank()) {
        kept = other;
    }
}

/// The node whose empty folder the finding reports, if the metadata knows that node. Not all such findings have the
/// node ID as a fact, so it is recognised by the phrase that names it, such as "broker 3".
std::optional<std::int32_t> nodeOfEmptyFolder(const core::Finding& finding, const core::ClusterState& cluster)
{
    if (!finding.evidence.find("folder")) {
        return std::nullopt;
    }
    const std::optional<core::TextArg> phrase = finding.sentence.args.find("broker");
    if (!phrase || phrase->nested == nullptr) {
        return std::nullopt;
    }

    for (const auto& [node, registration] : cluster.quorum.brokers) {
        if (*phrase->nested == core::nodesPhrase({node})) {
            return node;
        }
    }
    return std::nullopt;
}

/// The indexes in the map of all replicas of the partition `name`, of which `place` is one. They are neighbours there.
std::vector<std::size_t> replicaIndexesAround(const CaseMap& map, const std::string& name, const std::string& place)
{
    const auto known = map.byDir.find(place);
    if (known == map.byDir.end()) {
        return {};
    }

    std::size_t first = known->second;
    while (first > 0 && map.replicas[first - 1].name == name) {
        --first;
    }

    std::vector<std::size_t> indexes;
    for (std::size_t i = first; i < map.replicas.size() && map.replicas[i].name == name; ++i) {
        indexes.push_back(i);
    }
    return indexes;
}

} // namespace

std::size_t RowProblem::rank() const
{
    // Both the incidents and the values of Look are ordered worst first.
    constexpr std::size_t kAfterIncidents = std::numeric_limits<std::int32_t>::max();
    return incident.value_or(kAfterIncidents + static_cast<std::size_t>(look));
}

void ReplicaStates::setCase(std::shared_ptr<const CaseMap> map)
{
    *this = {};
    map_ = std::move(map);
    status_.assign(map_->replicas.size(), {});
}

void ReplicaStates::setResult(std::shared_ptr<const core::ClusterState> cluster, SharedAssessment assessment)
{
    cluster_ = std::move(cluster);
    assessment_ = std::move(assessment);
}

bool ReplicaStates::update(ReplicaNews changed)
{
    bool hasOtherLook = false;
    for (auto& [index, status] : changed) {
        // A replica that is not checked yet has no problem either, so finding it healthy changes no row.
        ReplicaStatus& stored = status_.at(index);
        if (status.look.value_or(Look::Ok) != stored.look.value_or(Look::Ok)) {
            hasOtherLook = true;
        }
        highestEnd_ = std::max(highestEnd_, status.end.value_or(core::Offset{}).value);
        stored = std::move(status);
    }
    return hasOtherLook;
}

void ReplicaStates::evaluate(std::optional<std::size_t> broker)
{
    shownBroker_ = broker;
    emptyBrokers_.clear();
    absent_.clear();
    topicProblems_.clear();
    partitionProblems_.clear();
    questioned_.clear();
    faulty_.clear();

    if (assessment_ != nullptr) {
        for (const core::CaseIncident& incident : assessment_->incidents) {
            if (incident.isProblem()) {
                addIncident(incident);
            }
        }
    }
    addStatuses();
    listBrokers();
}

void ReplicaStates::addIncident(const core::CaseIncident& incident)
{
    // A row names the cause, and not a finding that follows from it. `incident.first` is the first place with this
    // cause. `repeats` are the causes in the other places, which keep their own titles.
    const core::Text causeTitle = core::shortTitleOf(assessment_->findings[incident.first.cause]);
    const std::set<std::size_t> repeats(incident.repeats.begin(), incident.repeats.end());

    for (const std::size_t index : incident.findings) {
        const core::Finding& finding = assessment_->findings[index];
        if (!core::isProblem(finding)) {
            continue;
        }
        const auto problem = std::make_shared<const RowProblem>(
            RowProblem{.look = lookOf(incident.first.severity),
                       .mark = signOf(core::labelOf(incident.first)).mark,
                       .title = repeats.contains(index) ? core::shortTitleOf(finding) : causeTitle,
                       .sentence = finding.sentence,
                       .incident = incident.index,
                       .dependsOnAnswer = incident.asksForSource()});

        addEmptyBroker(finding, problem);
        if (const CaseReplica* const replica = map_->replicaOf(finding)) {
            addPresentReplica(*replica, problem);
        } else {
            addAbsentReplica(finding, problem);
        }
    }
}

void ReplicaStates::addPresentReplica(const CaseReplica& replica, const SharedRowProblem& problem)
{
    if (problem->dependsOnAnswer) {
        questioned_.insert(&replica);
    } else {
        faulty_.insert(&replica);
    }

    if (isShown(replica.broker)) {
        addProblem(replica.topic, replica.name, problem);
    }
}

/// A finding about a partition that has no directory in its log dir is about an absent replica.
void ReplicaStates::addAbsentReplica(const core::Finding& finding, const SharedRowProblem& problem)
{
    const std::string name = core::lastName(finding.partition());
    if (name.empty()) {
        return; // a problem of a whole log dir or broker has no row
    }

    for (std::size_t broker = 0; broker < map_->brokers.size(); ++broker) {
        const bool ownsLogDir = std::ranges::count(map_->brokers[broker].logDirs, finding.logDir) > 0;
        if (ownsLogDir && isShown(broker)) {
            absent_.try_emplace({name, broker},
                                ReplicaStatus{.look = lookOf(finding.severity), .note = finding.sentence});
            addProblem(topicOfDirName(name), name, problem);
        }
    }
}

/// Does nothing unless the finding reports a broker whose folder holds nothing. That one finding stands for all
/// replicas that the metadata assigns to the broker.
void ReplicaStates::addEmptyBroker(const core::Finding& finding, const SharedRowProblem& problem)
{
    // The list can only be narrowed to a broker of the map, which this is not.
    if (cluster_ == nullptr || shownBroker_) {
        return;
    }
    const std::optional<std::int32_t> node = nodeOfEmptyFolder(finding, *cluster_);
    if (!node || std::ranges::count(emptyBrokers_, *node, &EmptyBroker::node) > 0) {
        return;
    }

    emptyBrokers_.push_back({.node = *node, .status = {.look = lookOf(finding.severity), .note = finding.sentence}});
    for (const CaseReplica& replica : map_->replicas) {
        if (isPartitionAssignedTo(replica, *node)) {
            addProblem(replica.topic, replica.name, problem);
        }
    }
}

/// A status ranks after the incidents, so it shows only while the check runs, and for what the check could not read.
void ReplicaStates::addStatuses()
{
    const core::Text unchecked = core::sentence(TR("Not fully checked"));
    for (std::size_t i = 0; i < status_.size(); ++i) {
        const ReplicaStatus& status = status_[i];
        const Look look = status.look.value_or(Look::Ok);
        if (look != Look::Ok && isShown(map_->replicas[i].broker)) {
            const RowProblem problem{
                .look = look, .title = status.hasProblem() ? status.note : unchecked, .sentence = status.note};
            addProblem(map_->replicas[i].topic, map_->replicas[i].name, std::make_shared<const RowProblem>(problem));
        }
    }
}

void ReplicaStates::addProblem(const std::string& topic, const std::string& name, const SharedRowProblem& problem)
{
    keepFirstInRank(partitionProblems_[name], problem);
    keepFirstInRank(topicProblems_[topic], problem);
}

void ReplicaStates::listBrokers()
{
    brokers_.clear();
    for (std::size_t broker = 0; broker < map_->brokers.size(); ++broker) {
        if (isShown(broker)) {
            const std::string& node = map_->brokers[broker].nodeId;
            const QString label = QString::fromStdString(node.empty() ? "?" : node);
            brokers_.push_back({.name = map_->brokerName(broker), .label = label, .inMap = broker});
        }
    }

    for (std::size_t empty = 0; empty < emptyBrokers_.size(); ++empty) {
        const QString label = QString::number(emptyBrokers_[empty].node);
        const QString name = QCoreApplication::translate("ui::TopicModel", "Broker %1").arg(label);
        brokers_.push_back({.name = name, .label = label, .inEmptyBrokers = empty});
    }
}

SharedRowProblem ReplicaStates::problemOfTopic(std::string_view topic) const
{
    const auto found = topicProblems_.find(topic);
    return found != topicProblems_.end() ? found->second : nullptr;
}

SharedRowProblem ReplicaStates::problemOfPartition(const std::string& name) const
{
    const auto found = partitionProblems_.find(name);
    return found != partitionProblems_.end() ? found->second : nullptr;
}

std::vector<UnlistedPartition> ReplicaStates::unlistedPartitions() const
{
    std::vector<UnlistedPartition> unlisted;
    for (const CaseReplica& replica : map_->replicas) {
        const bool hasNoSegments = replica.foreign;
        if (hasNoSegments && isShown(replica.broker)) {
            unlisted.push_back({replica.topic, replica.name, replica.dir});
        }
    }
    for (const auto& [key, status] : absent_) {
        const auto& [name, broker] = key;
        unlisted.push_back({topicOfDirName(name), name});
    }
    return unlisted;
}

std::vector<ReplicaCell> ReplicaStates::cellsOf(const std::string& name, const std::string& place) const
{
    const std::vector<std::size_t> present = replicaIndexesAround(*map_, name, place);

    std::vector<ReplicaCell> cells;
    for (std::size_t column = 0; column < brokers_.size(); ++column) {
        const ShownBroker& broker = brokers_[column];
        if (broker.inEmptyBrokers) {
            const EmptyBroker& empty = emptyBrokers_.at(*broker.inEmptyBrokers);
            if (!present.empty() && isPartitionAssignedTo(map_->replicas[present.front()], empty.node)) {
                cells.push_back({.broker = column, .status = &empty.status});
            }
            continue;
        }

        // A broker that has the partition on two disks gets two cells.
        bool hasDirectory = false;
        for (const std::size_t index : present) {
            if (map_->replicas[index].broker == broker.inMap) {
                cells.push_back(cellOfPresent(index, column));
                hasDirectory = true;
            }
        }

        const auto absent = absent_.find({name, broker.inMap.value()});
        if (!hasDirectory && absent != absent_.end()) {
            cells.push_back({.broker = column, .status = &absent->second});
        }
    }
    return cells;
}

ReplicaCell ReplicaStates::cellOfPresent(std::size_t replicaIndex, std::size_t column) const
{
    const CaseReplica* const replica = &map_->replicas[replicaIndex];
    return {.broker = column,
            .replica = replica,
            .status = &status_[replicaIndex],
            .isLeader = isLeader(*replica),
            .dependsOnAnswer = questioned_.contains(replica) && !faulty_.contains(replica)};
}

std::optional<core::OffsetSpan> ReplicaStates::offsetsOf(const std::string& place) const
{
    const auto known = map_->byDir.find(place);
    if (assessment_ == nullptr || known == map_->byDir.end() || !status_[known->second].end) {
        return std::nullopt;
    }
    const auto found = std::ranges::find(assessment_->accounts, place, &core::ReplicaAccount::name);
    if (found == assessment_->accounts.end()) {
        return std::nullopt;
    }
    return core::OffsetSpan{found->account.logStart(), *status_[known->second].end};
}

const core::ClusterPartition* ReplicaStates::stateOf(const CaseReplica& replica) const
{
    if (cluster_ == nullptr || !cluster_->topicIdByName.contains(replica.topic)) {
        return nullptr;
    }
    const core::ClusterTopic* const topic = cluster_->topicOfId(cluster_->topicIdByName.at(replica.topic));
    const bool hasPartition = topic != nullptr && topic->partitions.contains(replica.partition);
    return hasPartition ? &topic->partitions.at(replica.partition) : nullptr;
}

bool ReplicaStates::isPartitionAssignedTo(const CaseReplica& replica, std::int32_t node) const
{
    const core::ClusterPartition* const state = stateOf(replica);
    return state != nullptr && state->hasReplica(node);
}

bool ReplicaStates::isLeader(const CaseReplica& replica) const
{
    const core::ClusterPartition* const state = stateOf(replica);
    return state != nullptr && std::to_string(core::lastLeaderOf(*state)) == map_->brokers[replica.broker].nodeId;
}

} // namespace ui
