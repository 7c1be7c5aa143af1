#pragma once
// Commands that give one answer for each partition.

#include "app/cli/session/cli_targets.h"
#include "core/report/analyses/sheet.h"

namespace app {

/// Calls its argument for each target, as forEachTarget() does.
using TargetSource = std::function<void(const std::function<bool(const Target&)>&)>;

/// `analyse` writes its JSON into the array "rows" and returns the sheet, or nothing after a failure or for JSON. The
/// empty partitions of a log dir are only counted. `finish` prints what `analyse` has kept back. Without
/// `targets`, all partitions of the paths are analysed.
void answerForEachPartition(Session& session, const std::function<std::optional<core::Sheet>(const Target&)>& analyse,
                            const std::function<void()>& finish = {}, const TargetSource& targets = {});

/// Says how many empty partitions were left out, if any.
void noteEmptyPartitions(Session& session, std::uint64_t count);

} // namespace app
