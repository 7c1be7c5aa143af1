#pragma once
// The survey of one replica: reads all its batches, and tells which offsets it has intact, in which leader epochs, and
// where its holes are. The result is the ReplicaState that compareReplicas() compares with those of the other replicas.

#include <set>

#include "core/diagnosis/offsets/witnesses.h"
#include "core/diagnosis/replica_survey/correctable_batches.h"
#include "core/diagnosis/replica_survey/partition_assignment.h"
#include "core/diagnosis/replica_survey/replica_glance.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/storage/settings/settings.h"

namespace core {

/// The survey of a replica before a simulated repair. Its digests must be of the same SurveyOptions::digested.
struct EarlierSurvey {
    const ReplicaFiles& files;
    const ReplicaState& state;
    std::set<Offset> changed = {}; // the base offsets of the segments that have changed since
};

/// The options with which to survey each of these replicas of one partition.
SurveyOptions surveyOptionsFor(std::span<const ReplicaFiles> replicas, const Settings& settings, Tri tiered);

/// Reads every batch, and fills in the runs and digests of `replica`. Segments that were intact in `earlier`, and have
/// not changed, are not read. There is no result if a file is unreadable, changes or is about to be replaced, if the
/// damage is scattered over too many places, or if `context` is stopped.
std::optional<ReplicaState> surveyReplica(ReplicaFiles& replica, const SurveyOptions& options,
                                          const RunContext& context, const EarlierSurvey* earlier = nullptr);

} // namespace core
