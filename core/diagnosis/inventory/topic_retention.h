#pragma once
// How long a topic keeps its records on one broker, and where that is set.

#include "core/diagnosis/inventory/inventory.h"

namespace core {

/// `partition` is any one of the topic in that log dir, and has a valid name.
Retention retentionOfTopic(const Case& subject, std::size_t logDir, const PartitionDir& partition);

} // namespace core
