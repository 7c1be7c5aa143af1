#pragma once
// The check that precedes a repair. Unlike `check`, which reports on whatever it can read, it fails if its picture is
// incomplete: a replica that could not be read may have the only copy of records that the repair would give up.

#include "core/health/assessment.h"
#include "core/repair/planner/plan_repair.h"

namespace core {

/// Assesses the case at the depth of the request. Errors: Cancelled; Io if nothing could be read or a read failed;
/// Refused as by unreadReplicas().
Result<Assessment> assessForRepair(const Case& files, const RepairRequest& request, const RunContext& context,
                                   const RepairEvents& events);

/// Returns the refusal of any repair if replicas of the case may have gone unread. Nothing if it may be repaired.
std::optional<Error> unreadReplicas(const Case& files, const Assessment& assessment);

} // namespace core
