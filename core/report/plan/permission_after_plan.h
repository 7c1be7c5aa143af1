#pragma once
// The permission to start with which `repair` ends. The planner checks the files before and after its changes anyway,
// so no segment is read for it.

#include "core/diagnosis/answer_types/start_permission.h"
#include "core/remedy/repair/planner/plan_repair.h"

namespace core {

/// Adds handlers to those in `events` that set `permission` to what holds once the plan is executed. It must outlive
/// `events`.
void listenForPermission(StartPermission& permission, RepairEvents& events, const RepairRequest& request,
                         const RunContext& context);

/// Whether the request leaves that permission open, because it does not see all files as they will be.
bool repairsOnlyPart(const RepairRequest& request);

} // namespace core
