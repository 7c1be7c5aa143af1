#pragma once
// Replication between the lab's brokers: elections, the ISR, fetching, truncation and the high watermark.

#include "core/lab/lab_commands.h"

namespace core {

/// By node ID.
std::vector<LabBroker*> labBrokers(LabState& state);
/// Makes that broker LabState::broker.
void selectLabBroker(LabState& state, int node);
/// Selects the broker that --broker names, or else the leader. Refuses a command that this broker cannot run.
void addressLabCommand(LabCall& call, std::string_view command);
/// What the controller and the leader do by themselves after a command.
void settleLabCluster(LabCall& call);

std::span<const LabCommand> labClusterCommands();

} // namespace core
