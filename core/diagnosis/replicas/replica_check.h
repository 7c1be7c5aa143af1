#pragma once
// Finds the replicas of each partition of a case, present and absent, reads them and reports how they differ.

#include "core/case/expected_replicas.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/replica_peers.h"

namespace core {

struct ReplicaCheckOptions {
    std::set<std::string> kept = {};         // the partitions that checkReplicas() returns even if healthy
    bool showsKeys = true;                   // a message may quote the key of a record
    const EarlierReading* earlier = nullptr; // if set, segments that have not changed since are not read again
    bool readsOnlyMetadataLog = false;       // which is then returned even if it is healthy
    std::set<std::string> named = {};        // by --partition
};

/// Checks the partitions that have a replica in view, for which their other replicas are read too. Each replica's own
/// check still reports its corruption and read errors. Returns the partitions whose replicas differ or lack offsets.
std::vector<SurveyedPartition> checkReplicas(const Case& openedCase, const ReplicaCheckOptions& options,
                                             const RunContext& context, const RootSink& sink);

/// Reads and compares the replicas of a partition in view, healthy or not, and reports nothing. The result has no
/// replicas if the case has only one.
SurveyedPartition surveyPartition(const Case& openedCase, const std::string& dir, const RunContext& context);

/// Does the same once for the partition of each of these replicas, which must be in view, with whatever peers there are
/// in its cluster. Unlike surveyPartition(), it also gives a result if there are none: it then reads the replica alone.
std::vector<SurveyedPartition> surveyWithPeers(const Case& openedCase, const std::vector<ReplicaKey>& replicas,
                                               const RunContext& context, const EarlierReading* earlier);

} // namespace core
