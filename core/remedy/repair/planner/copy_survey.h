#pragma once
// Compares a replica with the copies that `repair --replica` has named for it. The result is a survey like that of a
// partition's replicas on several brokers, so the same restore can work from it. But copies differ from brokers: they
// take part in no election, may be only a few segments, and never prove that every replica was read.

#include "core/case/case.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// Reads the partition dir `dir`, which may be absent, and its copies in `subject` (replica_copies.h). In the result
/// the replica comes first, and then its copies. Refused if one of them cannot be compared, if a copy is scrubbed, or
/// if an empty replica would get only the later part of its partition.
Result<SurveyedPartition> surveyCopies(const Case& subject, std::size_t logDir, const std::string& dir,
                                       const RepairRequest& request, const RunContext& context);

/// Tells whether the replica has lost records in the middle of its log or at its end.
bool hasHolesOrLostEnd(const ReplicaState& replica);

} // namespace core
