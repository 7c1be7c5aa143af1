#pragma once
// Saves the segments that were deleted under a running broker. It
//   1. finds the process that has a log dir locked, and opens its segments (kept_segments.h),
//   2. copies the deleted ones into the folder (rescue_folder.h), and only then says that the broker may be stopped,
//   3. goes on copying new records and later deletions until that process has ended,
//   4. makes the last copy, which put_back.h waits for.
//
// It follows the process and not the lock, because a combined node still writes its metadata log after it has released
// the lock. Once copying has begun, a failure is told and tried again, since to end would be to drop the files.

#include <functional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/base/run_context.h"

namespace core {

struct RescueRequest {
    std::vector<std::string> logDirs = {}; // at least one, and all of one broker
    std::string folder = {};
};

/// Calls `say` whenever the user has something else to do. It continues an interrupted rescue of the same process.
Status rescueSegments(const RescueRequest& request, const RunContext& context,
                      const std::function<void(const Text&)>& say);

} // namespace core
