#pragma once
// A tool from before Kafka 2.8 drops a topic's ID when it rewrites the topic in ZooKeeper, and the controller then
// assigns a new one. On disk, that looks like a topic that was deleted and created again, so only the user can tell.

#include "core/remedy/steps/rules/step_facts.h"

namespace core::give {

/// Ask which it was, and let the replicas take the new ID. Only for ZooKeeper mode, where a broker writes a missing
/// partition.metadata again.
Actions adoptNewTopicId(const IncidentFacts& incident);

} // namespace core::give
