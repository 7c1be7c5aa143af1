#pragma once
// Corrects the holes that a survey has found with what the account of each replica knows. The account (account.h) says
// what became of every offset, and uses evidence that a survey does not, such as the uploads to tiered storage and the
// journals of earlier repairs. So it can reveal further holes, and explain others as no new loss.
// account_with_replicas.h goes the other way, and adds the result of the comparison to an account.
//
// A survey calls addMissingUploads() before it compares the replicas, addMissingSegments() during the comparison and
// only for a compacted partition, and explainHoles() last.

#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/storage/settings/settings.h"

namespace core {

class RemoteUploads;

/// Adds holes for segments that a compacted log has lost, which a survey takes for the cleaner's work. Such a gap
/// becomes a hole if another replica has batches there, and the replica's own account calls it missing.
/// `surveyed.comparison` must be filled in, and the caller must renew it afterwards.
void addMissingSegments(SurveyedPartition& surveyed, const RunContext& context);

/// Adds a hole for the offsets between the last upload and the first local segment of a tiered log. A survey takes all
/// offsets before that segment for uploaded.
/// This is done before the first comparison, so there is none to renew.
void addMissingUploads(SurveyedPartition& surveyed, RemoteUploads& uploads, const Settings& settings,
                       const RunContext& context);

/// Sets ReplicaFacts::explainedGaps of each replica to those parts of its holes that are no new loss, even if they have
/// corrupt bytes. Compares the replicas again if there are any.
void explainHoles(SurveyedPartition& surveyed, const Case& openedCase, RemoteUploads& uploads, const Settings& settings,
                  const RunContext& context);

} // namespace core
