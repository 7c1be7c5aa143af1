#pragma once
// The last test of a plan for a tiered topic. Whichever repair has listed a loss, offsets that tiered storage has are
// not given up: the gap would hide them from consumers, and a log that ends before them makes its leader delete them.

#include "core/remedy/repair/planner/log_dir_work.h"

namespace core {

/// Returns a refusal if `work` gives up such offsets. `before` and `after` are the case without and with its changes.
Status refuseLossOfTieredOffsets(const Case& before, const Case& after, const std::map<std::size_t, LogDirWork>& work,
                                 const RunContext& context);
/// The same for the work on one log dir.
Status refuseLossOfTieredOffsets(const Case& before, const Case& after, std::size_t logDir, const LogDirWork& work,
                                 const RunContext& context);

} // namespace core
