#pragma once
// Sorts the actions of all incidents into the slots of one procedure, in which each broker stops and starts only once.

#include <set>

#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/procedure/places.h"

namespace core {

/// The members of Procedure and of Turn, in their order.
enum class Slot : std::uint8_t {
    Hold,
    Confirmation,
    Stop, // opens a turn
    Preparation,
    Fetch,
    Export,
    Repair,
    ManualFix,
    StartOfTurn,
    Gate,
    Start,
    Restart, // advice that includes a start, and what follows it in its list
    AfterStart,
    Closing
};

/// A start is only asked for here. It gets its proof when it is put into its slot (fill_slots.h).
struct SlottedAction {
    Slot slot;
    Action action;
};
using SlottedActions = std::vector<SlottedAction>;

/// How the work on the files ends.
struct Ending {
    enum class Kind : std::uint8_t { CheckAndStart, CheckOnly };

    Action check = {}; // takes the place of each mark of the kind Check
    Kind kind = Kind::CheckAndStart;
    std::vector<std::size_t> incidentOfList = {}; // empty: list i is that of incident i
};

/// In the `lists`, an action of the kind Stop, Repair or Check only marks a position, and a Stop has its brokers. A
/// Start says in its own words how to start. One without words ends a list whose hold no check can lift.
/// `repairs` are the `seglens repair` commands, which keep their order.
SlottedActions sortIntoSlots(std::span<const Actions> lists, const Actions& repairs, std::span<const StepBroker> places,
                             const Ending& ending);

/// Returns the Stop mark for brokers that stop together (act::StopTogether). The `damaged` lack the records.
Action jointStopMark(const std::set<std::size_t>& damaged, std::set<std::size_t> others);

/// Whether the action checks the files at hand.
bool runsCheck(const Action& action);

} // namespace core
