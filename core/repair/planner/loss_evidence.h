#pragma once
// An index or a producer snapshot can be the only evidence that a log has lost records, as when a file system cut the
// last segment at a batch boundary. A rebuild makes such a file agree with the log, and no later check could find the
// loss. So the plan lists these offsets as lost, which also puts them into its journal.

#include "core/case/case.h"
#include "core/change/plan.h"

namespace core {

/// Adds to `plan.lost`, with a note, the offsets that the account of `partition` shows as missing only before the plan.
/// The .log files are read only if their ends already suggest a loss. A plan that changes them lists its own losses.
Status announceErasedLoss(RepairPlan& plan, const PartitionDir& partition, const Case& subject,
                          const RunContext& context);

} // namespace core
