#pragma once
// Reports the nodes that cannot join their cluster because of their cluster ID (core/case/wrong_cluster_id.h).

#include "core/case/case.h"
#include "core/case/commands/command.h"
#include "core/diagnosis/catalogue/finding_draft.h"

namespace core {

/// Returns one finding for each log dir of such a node. In commands, paths below `workingDir` are relative to it.
std::vector<Finding> checkClusterIds(const Case& subject, const std::string& workingDir, const RunContext& context);

/// Begins that finding. The IDs are escaped. `nodes` are all that its steps correct, and `command` is the first step.
FindingDraft draftWrongClusterId(std::int32_t node, const std::string& storedId, const std::string& rightId,
                                 const std::vector<std::int32_t>& nodes, const Command& command);

/// Returns the command that writes this ID into a meta.properties.
Command commandToEditClusterId(const std::string& rightId, const std::string& file);

/// Returns "node 7" or "nodes 7, 8 and 9", for nodes that can be controllers.
Text nodeIdsPhrase(const std::vector<std::int32_t>& nodes);

/// Tells whether the quorum's refusal of a cluster ID, which this node has logged, is no longer about this node: its ID
/// was corrected since, or the wrong one is another node's.
bool hasRightClusterIdNow(const Case& subject, const Broker& node);

} // namespace core
