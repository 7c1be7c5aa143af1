#pragma once
// What the summary of a plan takes from the list of affected records. Nothing here reads a file.

#include "core/report/plan/plan_summary.h"

namespace core {

/// Gives the range what only the list knows: whether it is undecodable, and its times unless it has some.
void completeFromList(DamagedRecords& range, const AffectedRecords& list);

/// Shows as given up the announced offsets that the list calls lost, although the account after the plan finds a valid
/// batch there. That is a transaction marker which the repair writes, or a gap between compressed messages.
Account withListedLosses(Account after, const AffectedPartition& ofReplica, const OffsetSet& announced);

/// The offsets of a replica as the plan shows them, before it and after it.
Account offsetsBeforePlan(const PlanSummary::Replica& replica, const AffectedRecords& list);
Account offsetsAfterPlan(const PlanSummary::Replica& replica, const AffectedRecords& list);
/// The entries of the replica that the plan leaves as they are.
AffectedPartition unchangedByPlan(const PlanSummary::Replica& replica, const AffectedRecords& list);

/// The corrupt records that the plan discards, and that the user may want to export first.
std::vector<PlanSummary::ReadableLoss> readableLossesOf(const PlanSummary& summary);

} // namespace core
