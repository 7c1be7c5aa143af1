#pragma once
// Makes one procedure of the steps of all incidents, in which each broker is stopped and started only once.

#include <span>

#include "core/health/step_command.h"

namespace core {

/// What the procedure needs to know about a broker.
struct StepBroker {
    std::optional<std::int32_t> node = {};
    bool running = false;
    bool hasPeers = false; // the case has other brokers of its cluster
    Text warning = {};     // what stopping it takes offline
    std::string host = {}; // escaped; set in merged results, whose steps name a broker by its host
};

/// Whether the step checks the files at hand.
bool runsCheck(const Step& step);

/// Returns the procedure. `byIncident` has the list of each incident, and Step::incidents of the result are indexes
/// into it. In these lists, a step of the kind Stop, Repair or Check only marks a position, and a Stop has its brokers.
/// A Start says in its own words how to start, and replaces the usual words.
///
/// `repairs` are the `seglens repair` commands, which keep their order. Step::brokers are indexes into `brokers`.
std::vector<Step> orderSteps(std::span<const std::vector<Step>> byIncident, std::vector<Step> repairs,
                             std::span<const StepBroker> brokers, const Command& checkCommand);

} // namespace core
