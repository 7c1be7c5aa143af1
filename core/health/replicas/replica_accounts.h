#pragma once
// Between the account of a replica and the comparison with the others. The account says which holes are explained, and
// the others add offsets that only they show to be missing, and whether they have them.

#include "core/health/replicas/replica_survey.h"
#include "core/offsets/account.h"

namespace core {

class RemoteUploads;

/// Sets ReplicaFacts::explainedGaps of the replicas in `subject`, and compares them again if that changes anything.
void explainHoles(SurveyedPartition& surveyed, const Case& subject, RemoteUploads& uploads, const Settings& settings,
                  const RunContext& context);

/// `replica` is an index in `surveyed`. The account of an absent one starts empty.
void addOtherReplicas(Account& account, const SurveyedPartition& surveyed, std::size_t replica);

/// In a compacted log a survey takes a gap for the cleaner's work. It becomes a hole if the replica's own account
/// calls it missing, and another replica has batches there.
void addMissingSegments(SurveyedPartition& surveyed, const RunContext& context);

/// A survey takes all that precedes the first segment of a tiered log for uploaded. What `uploads` deny becomes a hole.
void addMissingUploads(SurveyedPartition& surveyed, RemoteUploads& uploads, const Settings& settings,
                       const RunContext& context);

} // namespace core
