#pragma once
// Makes one procedure of the steps of all incidents, in which each broker is stopped and started only once.

#include <span>

#include "core/health/model/start_permission.h"
#include "core/health/model/step_command.h"

namespace core {

/// What is shown about the start of a broker at the end of the steps (start_steps.h).
struct StartProof {
    BrokerPermission afterSteps = {}; // by the simulated steps; unknown for a broker that still runs
    bool hasNoPeers = false;          // so that no change of its files can affect another replica
    bool isWanted = true;             // false for a broker that is only context, which no step starts
    bool isBestToStart = false;
    bool isSafeAlready = false; // like all other brokers, so only the repair needs it stopped

    Step preview = {};                   // its command and host; without a command if the broker's files are unknown
    bool previewSeesPeers = false;       // so that its answer is the whole permission
    bool previewsAfterRepair = false;    // even if the simulated start is safe
    bool previewsInPlaceOfCheck = false; // likewise, because nothing else looks at the result (short_stop.h)
};

/// What the procedure needs to know about a broker.
struct StepBroker {
    std::optional<std::int32_t> node = {};
    bool running = false;
    bool hasPeers = false; // the case has other brokers of its cluster
    Text warning = {};     // what stopping it takes offline
    std::string host = {}; // escaped; set in merged results, whose steps name a broker by its host
    StartProof proof = {};
};

/// Names at least one broker: by its host if that is known, or else by its node ID.
Text namesOfBrokers(const std::vector<std::size_t>& named, std::span<const StepBroker> brokers);

/// Whether the step checks the files at hand.
bool runsCheck(const Step& step);

/// Returns the procedure. `byIncident` has the list of each incident, and Step::incidents of the result are indexes
/// into it. In these lists, a step of the kind Stop, Repair or Check only marks a position, and a Stop has its brokers.
/// A Start says in its own words how to start, and replaces the usual words. No start has its proof yet.
///
/// `repairs` are the `seglens repair` commands, which keep their order. Step::brokers are indexes into `brokers`.
std::vector<Step> orderSteps(std::span<const std::vector<Step>> byIncident, std::vector<Step> repairs,
                             std::span<const StepBroker> brokers, const Command& checkCommand);

} // namespace core
