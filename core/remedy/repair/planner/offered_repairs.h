#pragma once
// Which repairs can be offered for an assessment: its rehearsed steps, and what they need from the user.

#include <functional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// The finding has a repair that can be planned. What only a person can decide is told, not planned.
bool canPlan(const Finding& finding);
/// Some finding can be repaired automatically without loss.
bool hasLossless(std::span<const Finding> findings);
/// The plan writes partition.metadata, which needs the topic's id.
bool needsTopicId(const RepairRequest& request, std::span<const Finding> findings);
/// The id that the cluster's metadata or the topic's other partitions tell, where the findings say so. Not for a file
/// that has another one, unless that is what is to be repaired.
std::string proposedTopicId(const RepairRequest& request, std::span<const Finding> findings);
/// Ids of the findings whose repair is `verb`.
std::set<std::string> idsWith(std::span<const Finding> findings, RepairVerb verb);

/// Records are missing or corrupt, so an index may be their only trace.
bool anyLacksRecords(std::span<const Finding> findings);

/// These offsets are corrupt or missing, and nothing at hand brings them back.
bool needsReplica(const AccountRange& range);
/// A problem that leaves such offsets. An incomplete batch that was never acknowledged is none.
bool needsReplica(const Finding& finding);
/// The names of the partitions with both. A copy that was sent in part cannot be repaired, and is left out.
std::set<std::string> partitionsNeedingReplica(const Assessment& assessment);
/// A problem that a copy of its partition may end.
bool mayNeedCopy(const Finding& finding);

/// The repairs among the steps, in their order, that serve an incident with such a finding.
std::vector<const Step*> repairSteps(const Assessment& assessment, const std::function<bool(const Finding&)>& concerns);
/// A request of `repair` as the plan page varies it: with copies of other replicas, and with or without its last stage.
RepairRequest withChoices(RepairRequest request, std::vector<std::string> replicas, bool givesUp);

} // namespace core
