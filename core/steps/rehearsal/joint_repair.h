#pragma once
// The attempts find one command for each kind of repair, so that nothing is given up needlessly. On a host, each
// command is another chance for a mistake. One --accept-loss for all partitions makes the lossless repairs too, and its
// bound keeps it from losing more. It replaces the separate commands if its own rehearsal ends as well as theirs.

#include "core/health/model/repair_command.h"
#include "core/steps/rehearsal/repair_candidate.h"

namespace core {

/// Returns that one request, if a single host has several commands for partitions, and one of them loses records.
/// A restore from another host keeps its own command, because --replica leaves all other problems alone.
std::optional<RepairRequest> jointRequestFor(const ChosenRepairs& separate, RepairRequest ofCase);

/// Whether `joint` ends the same problems with fewer commands, and loses no more.
bool isJointRepairAsGood(const ChosenRepairs& joint, const ChosenRepairs& separate);

} // namespace core
