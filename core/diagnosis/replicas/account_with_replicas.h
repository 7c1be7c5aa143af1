#pragma once
// The account of a replica (account.h) is made from its own files. This adds what only the other replicas show.

#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// Corrects the account of the replica with this index in `surveyed`, and marks the corrupt or missing offsets that
/// another replica has. For a replica whose directory is gone, `account` starts empty.
void addOtherReplicas(Account& account, const SurveyedPartition& surveyed, std::size_t replica);

} // namespace core
