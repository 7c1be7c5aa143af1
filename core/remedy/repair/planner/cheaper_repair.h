#pragma once
// People truncate a log at a corrupt batch because Kafka's log recovery does so. A repair keeps the batches after it.

#include "core/remedy/repair/planner/targeted_request.h"

namespace core {

/// Says what `seglens repair` would lose, if the truncation removes corrupt data and that repair loses less. Otherwise
/// the text is empty.
Text hintAtCheaperRepair(const TargetedRequest& job, const RepairPlan& truncation);

} // namespace core
