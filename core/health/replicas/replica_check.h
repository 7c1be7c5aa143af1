#pragma once
// Finds the replicas of each partition of a case, present and absent, reads them and reports how they differ.

#include "core/case/expected_replicas.h"
#include "core/health/dirs/root_check.h"
#include "core/health/replicas/earlier_reading.h"
#include "core/health/replicas/replica_survey.h"

namespace core {

struct ReplicaCheckOptions {
    std::set<std::string> kept = {}; // the partitions that are returned even if they are healthy
    bool showsKeys = true;
    const EarlierReading* earlier = nullptr;
};

/// Covers the partitions that have a replica in view; the others of their replicas are read too. Corruption and read
/// errors are also left to each partition's own check. Returns the partitions whose replicas lack offsets.
std::vector<SurveyedPartition> checkReplicas(const Case& subject, const ReplicaCheckOptions& options,
                                             const RunContext& context, const RootSink& sink);

/// Reads the replicas of a partition in view, healthy or not. Without replicas if the case has only one.
SurveyedPartition surveyPartition(const Case& subject, const std::string& dir, const RunContext& context);
/// The same for the cluster of this log dir, and also if the case has no other replica.
SurveyedPartition surveyWithPeers(const Case& subject, std::size_t logDir, const std::string& dir,
                                  const RunContext& context, const EarlierReading* earlier = nullptr);

/// stateOfBroker() for a log dir of the case. With ELR, a broker is clean only if all its log dirs name the same epoch.
ReplicaState brokerStateOf(const Case& subject, std::size_t logDir, const RootState& root);

/// From `cluster`, or without one from the output of kafka-topics.sh --describe in the case.
std::optional<Assignment> assignmentIn(const Case& subject, const ClusterState* cluster, const std::string& dir,
                                       const Settings& settings);

/// The other brokers that have the finding's partition and are not in the case. Nothing if that is unknown.
std::optional<std::vector<std::int32_t>> unseenReplicasOf(const Case& subject, const Finding& finding);

/// Without cluster metadata, a replica that has lost its topic ID gets the one on which the other replicas agree, or
/// else the one that kafka-topics.sh has printed.
void proposeTopicIdOfReplicas(Finding& finding, const Case& subject);

} // namespace core
