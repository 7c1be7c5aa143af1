#pragma once
// The places of a procedure: the brokers of a case, or the hosts of merged results.

#include <span>

#include "core/diagnosis/answer_types/start_permission.h"
#include "core/diagnosis/answer_types/step.h"

namespace core {

/// Indexes of places, as in Action::brokers.
using BrokerIndexes = std::vector<std::size_t>;

/// What is known about the start of a broker at the end of the actions, and how the rest can be found out.
struct StartProof {
    BrokerPermission afterSteps = {}; // by the simulated actions; unknown for a broker that still runs
    bool hasNoPeers = false;          // so that no change of its files can affect another replica
    bool isWanted = true;             // false for a broker that is only context, which no step starts
    bool isSafeAlready = false;       // like all other brokers, so only the repair needs it stopped

    Action preview = {};                 // without a command if the broker's files are unknown
    bool previewSeesPeers = false;       // so that its answer is the whole permission
    bool previewsAfterRepair = false;    // even if the simulated start is safe
    bool previewsInPlaceOfCheck = false; // likewise, because nothing else looks at the result
    bool isToldByRepair = false;         // a repair of its files ends with the answer of that preview
};

struct StepBroker {
    std::optional<std::int32_t> node = {};
    bool running = false;
    bool hasPeers = false; // the case has other brokers of its cluster
    Text warning = {};     // what stopping it takes offline
    std::string host = {}; // escaped; set in merged results, whose steps name a broker by its host
    StartProof proof = {};
};

/// Names brokers by their hosts if those are known, or else by their node IDs. Without any, it is "the broker".
Text namesOfBrokers(const BrokerIndexes& named, std::span<const StepBroker> brokers);

/// Whether the case has several brokers of one cluster, and none of them runs.
bool isWholeClusterDown(std::span<const StepBroker> brokers);

} // namespace core
