#pragma once
// Finds out whether the hosts that have sent archives can prove their start among themselves (cluster_proof.h).

#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/procedure/places.h"
#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Returns the hosts if there are several, and `work` changes which records they have and then starts them.
std::optional<ClusterHosts> clusterRepairedBy(const Actions& work, const CaseFacts& ofCase,
                                              std::span<const StepBroker> places);

} // namespace core
