#pragma once
// The steps that frame the work on a broker's host: preview the startup, and send a result.

#include "core/case/origin.h"
#include "core/health/model/step_command.h"

namespace core {

class CaseCommands;

struct StepHost {
    Origin origin = {};
    std::string label = {};                 // as in Action::host
    std::optional<std::size_t> broker = {}; // as in Action::hostOfBroker
    std::string options = {};               // that every command needs, such as " --release 2.8.2"
};

/// Only if the commands are for the origin.
StepHost hostOfCase(const CaseCommands& commands, std::size_t broker);

Action previewStep(const StepHost& host);
/// Asks for what Seglens finds on the host: its report, or for a cluster a result to merge. Neither has records.
Action resultStep(const StepHost& host, bool isOfCluster);

/// Appends the step, or adds its host to one in `steps` that has the same words and command.
void addForHost(Actions& steps, Action step);

} // namespace core
