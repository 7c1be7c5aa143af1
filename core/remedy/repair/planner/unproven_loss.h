#pragma once
// The planner accepts no loss while the case shows something that may have the records and was not compared
// (core/diagnosis/replicas/uncompared_sources.h). With --accept-loss, the user only vouches for what is not in the
// case.

#include "core/remedy/repair/planner/case_dir.h"
#include "core/remedy/repair/planner/plan_guard.h"

namespace core {

/// Returns the refusal of any repair that gives up records of this replica, if there is such a source. `files`,
/// `accounts` and `surveys` must describe the same state. The copies of --replica count as compared, and stand in
/// for brokers whose segments were not sent.
std::optional<Error> refusalOfUnprovenLoss(const Case& files, const CaseDir& replica, const AccountIndex& accounts,
                                           const SurveyIndex& surveys);
/// The same for offsets that a plan has given up. `after` has the files that the plan leaves.
std::optional<Error> refusalOfUnprovenLoss(const Case& after, const CaseDir& replica, const OffsetSet& lost);

/// For `truncate`, `recover` and a restore, which cut or rewrite a log. Returns their refusal while rotated copies have
/// batches that belong into it.
std::optional<Error> refusalOfCuttingRotatedLog(const Case& files, const CaseDir& replica);

} // namespace core
