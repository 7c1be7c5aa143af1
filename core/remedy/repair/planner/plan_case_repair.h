#pragma once
// Plans `seglens repair` for a whole case, which may have the log dirs of several brokers. Nothing is written.

#include "core/remedy/repair/planner/plan_repair.h"

namespace core {

/// Returns one plan for each log dir in view that needs a change; together they are one change, with one undo. A
/// running broker only gives batches. `assessment` is that of the case with the request's options, if the caller has
/// one.
/// Errors: Refused if the brokers are not on disk, or if what needs restoring cannot be; Io, Cancelled.
Result<std::vector<RepairPlan>> planCaseRepair(const Case& files, const RepairRequest& request,
                                               const RunContext& context, const RepairEvents& events = {},
                                               const Assessment* assessment = nullptr);

} // namespace core
