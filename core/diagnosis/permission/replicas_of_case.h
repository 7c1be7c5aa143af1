#pragma once
// Gathers what a case shows about the replicas of each broker, for the second condition of a start.

#include <span>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/permission/start_facts.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// The comparison of replicas that a check has made. A glance compares at most the metadata log, and then lists it.
struct ComparedByCheck {
    std::span<const SurveyedPartition> differing;
    Depth depth = Depth::Walk;
};

/// Replaces `replicas` and `knowsAllReplicas` of the brokers in `facts`. At most the ends of the logs are read.
void addReplicasAtStart(StartFacts& facts, const Case& subject, const ComparedByCheck& compared,
                        const RunContext& context);

} // namespace core
