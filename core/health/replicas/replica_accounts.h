#pragma once
// Between the account of a replica and the comparison with the others. The account says which holes are explained, and
// the others add offsets that only they show to be missing, and whether they have them.

#include "core/health/account/account.h"
#include "core/health/replicas/replica_survey.h"

namespace core {

/// Sets ReplicaState::explained of the replicas in `subject`, and compares them again if that changes anything.
void explainHoles(SurveyedPartition& surveyed, const Case& subject, const RunContext& context);

/// `replica` is an index in `surveyed`. The account of an absent one starts empty.
void addOtherReplicas(Account& account, const SurveyedPartition& surveyed, std::size_t replica);

} // namespace core
