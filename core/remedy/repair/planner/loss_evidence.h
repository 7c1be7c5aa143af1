#pragma once
// An index or a producer snapshot can be the only evidence that a log has lost records, as when a file system cut the
// last segment at a batch boundary. A rebuild makes such a file agree with the log, and no later check could find the
// loss. So the plan's journal keeps the loss open, as that of a repair does (hidden_losses.h).

#include "core/case/case.h"
#include "core/change/plan.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

/// Tells the user that only the plan's journal will show these missing offsets.
PlanOmission noteOfOpenLoss(const std::string& dir, const OffsetSet& missing);

/// A copy has no journal, so its plan can only list the offsets as lost.
enum class ErasedLoss : std::uint8_t { StaysOpen, IsListedAsLost };

/// Adds to the plan, with a note, the offsets that the account of `partition` shows as missing only before it. The .log
/// files are read only if their ends already suggest a loss. A plan that changes them lists its own losses.
Status announceErasedLoss(RepairPlan& plan, const PartitionDir& partition, const Case& subject, ErasedLoss how,
                          const RunContext& context);

} // namespace core
