#pragma once
// Most metadata records name a topic only by its ID, and the cluster's state forgets a topic once it is deleted.

#include <memory>

#include "core/base/run_context.h"

namespace core {

struct ClusterState;
struct PartitionDir;

/// The state with which an InternalDecoder names the topics in the records of `partition`. For the metadata log it has
/// only names: of every topic in its segments and snapshots, deleted or not. For any other partition it is `cluster`,
/// which may be null.
std::shared_ptr<const ClusterState>
topicNamesFor(const PartitionDir& partition, std::shared_ptr<const ClusterState> cluster, const RunContext& context);

} // namespace core
