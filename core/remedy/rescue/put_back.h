#pragma once
// Plans the return of rescued segments (rescue.h) to their partitions. It
//   1. waits for the last copy,
//   2. finds each file's partition and log dir (copy_places.h),
//   3. writes the segments there, and the small files that are missing,
//   4. rebuilds the indexes of those segments. A clean startup trusts them, and a broker that closes a deleted index
//      leaves one of zeros.
//
// It does not judge the rest of the log, so gaps and corrupt batches stay for the next check. It refuses where the
// copies and the log contradict each other, as they do if a broker has started without them and written new records.

#include "core/change/plan.h"
#include "core/remedy/rescue/rescue.h"

namespace core {

struct PutBack {
    std::vector<RepairPlan> plans = {};     // one for each log dir
    std::vector<std::string> unplaced = {}; // the paths of the copies whose partition nothing proves
};

/// A partition goes to that one of `request.logDirs` which has it, so they can also be copies of the broker's log dirs.
Result<PutBack> planPutBack(const RescueRequest& request, const RunContext& context,
                            const std::function<void(const Text&)>& say);

} // namespace core
