#pragma once
// The copies of `repair --replica` as members of a case: which partition each stands for, and how it compares with the
// replica. They may be a few segments of a replica, and never prove that every replica was read.

#include "core/health/replicas/replica_survey.h"
#include "core/offsets/account.h"
#include "core/repair/planner/plan_repair.h"

namespace core {

/// `request.replicas` are log dirs, partition dirs, archives or segment files. Only the partitions that have a copy
/// stay in view, also if the target lacks them. Refused if no copy belongs to the target.
Result<Case> caseWithCopies(const Case& subject, const RepairTarget& target, const RepairRequest& request,
                            const RunContext& context);

/// A partition that no broker of the case has is not read, so the assessment has no account of it. These accounts
/// suspect all offsets below its checkpointed high watermark, or below the end that its broker has logged.
std::vector<ReplicaAccount> accountsOfVanished(const Assessment& assessment);

/// The replica comes first, and then its copies.
Result<SurveyedPartition> surveyCopies(const Case& subject, std::size_t logDir, const std::string& dir,
                                       const RepairRequest& request, const RunContext& context);

/// The replica is damaged where no copy has the records either.
bool isLostInCopies(const SurveyedPartition& surveyed);
/// A copy of something else was probably named by mistake, and the right one may have the records.
std::optional<Error> wrongCopyAmong(const SurveyedPartition& surveyed);
bool isAsCompleteAsCopies(const SurveyedPartition& surveyed);
/// Why the copies add nothing.
Error nothingToRestore(const SurveyedPartition& surveyed);

} // namespace core
