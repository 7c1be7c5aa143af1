#pragma once
// What a ZooKeeper broker writes when it shuts down after a failed startup (start-up 2.4).

#include "core/broker/startup/start_model.h"

namespace core {

/// Writes checkpoints for the logs that were loaded, and the clean shutdown file. `marker`: there was one before.
void shutDownAfterFailure(Overlay& logDir, const std::vector<PartitionStart>& partitions, const ReleaseRules& rules,
                          bool marker);

} // namespace core
