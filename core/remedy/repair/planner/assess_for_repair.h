#pragma once
// The check that precedes a repair. Unlike `check`, which reports on whatever it can read, it fails if its picture is
// incomplete: a replica that could not be read may have the only copy of records that the repair would give up.
//
// The broker is down meanwhile, and decoding takes several times as long as a walk. What only decoding shows can only
// be repaired by giving up records. So a request that says what it may lose walks the logs, and decodes the segments
// that --only-offsets names and those that it changes. Only one that leaves this open has to decode everything.

#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/repair/planner/plan_repair.h"

namespace core {

/// Whether only decoding shows the findings with this id.
bool needsDecoding(const std::string& id);

/// The depth of the checks before and after each round of this request.
AssessOptions checkOptionsOf(const RepairRequest& request);

/// Assesses the case at that depth. Errors: Cancelled; Io if nothing could be read or a read failed;
/// Refused as by unreadReplicas().
Result<Assessment> assessForRepair(const Case& files, const RepairRequest& request, const RunContext& context,
                                   const RepairEvents& events);

/// Returns the refusal of any repair if replicas of the case may have gone unread. Nothing if it may be repaired.
std::optional<Error> unreadReplicas(const Case& files, const Assessment& assessment);

} // namespace core
