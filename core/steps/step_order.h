#pragma once
// Makes one procedure of the steps of all incidents. Each step belongs to a stage, and each broker passes once through
// the stages: stop, prepare, repair, manual fixes, check and start. What must be confirmed comes before, and what needs
// a running cluster after. Running brokers are taken one at a time. While a step holds the brokers back, no other one
// starts them without a condition.

#include <span>

#include "core/health/step.h"

namespace core {

struct StepBroker {
    std::optional<std::int32_t> node = {};
    bool running = false;
    bool hasPeers = false;
    Text warning = {};     // what stopping it takes offline
    std::string host = {}; // escaped; it is named by this if the files are on their hosts
};

/// In `byIncident`, a step of the kind Stop, Repair or Check only marks a place; a Stop has its brokers. A Start
/// says in its own words how to start, and replaces the usual ones. `repairs` keep their order.
/// Step::brokers are indexes into `brokers`.
std::vector<Step> orderSteps(std::span<const std::vector<Step>> byIncident, std::vector<Step> repairs,
                             std::span<const StepBroker> brokers, const std::string& checkCommand);

} // namespace core
