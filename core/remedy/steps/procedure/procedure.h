#pragma once
// What to do about a case, as data. The members are slots, in the order in which the user works through them, and any
// may be empty. render.h makes the steps.

#include <functional>

#include "core/case/commands/cluster_access.h"
#include "core/remedy/steps/procedure/start.h"

namespace core {

/// The work on one host, or on brokers that are down together.
struct Turn {
    std::optional<Action> stop = {};
    Actions preparations = {}; // such as making room, or leaving a disk
    Actions fetches = {};
    Actions exports = {};
    Actions repairs = {};
    Actions manualFixes = {};
    Actions gate = {};               // what looks at the result
    std::optional<Start> start = {}; // if its brokers must be back before the next turn
};

struct Procedure {
    std::vector<StepBroker> places = {};
    bool isForOrigin = false;  // the commands are in the paths of the brokers' hosts
    ClusterAccess access = {}; // for the commands of Kafka's tools
    bool hasLargeLogs = false; // decoding them takes longer than a stopped broker should wait

    std::vector<Turn> rescues = {}; // of what any stop would destroy
    Actions holds = {};
    Actions confirmations = {}; // before any broker is stopped
    std::vector<Turn> turns = {};
    Actions gate = {}; // what looks at the result of all turns
    std::vector<Start> starts = {};
    Actions afterStart = {};
    Actions closing = {}; // the last check, or the request for what the next answer needs
};

/// Returns the actions of all slots in order, with the gates and the action of each start.
Actions actionsOf(const Procedure& procedure);

/// Calls one of the two functions for each entry of each slot, in order.
void walkProcedure(const Procedure& procedure, const std::function<void(const Action&)>& onAction,
                   const std::function<void(const Start&)>& onStart);

} // namespace core
