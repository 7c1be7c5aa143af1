#include "core/remedy/steps/slots/fill_slots.h"

#include "core/remedy/steps/slots/prove_start.h"

namespace core {

namespace {

/// Work that needs no stop has a turn without one.
Turn& currentTurnOf(Procedure& procedure)
{
    return procedure.turns.empty() ? procedure.turns.emplace_back() : procedure.turns.back();
}

Actions& actionsInSlot(Procedure& procedure, Slot slot)
{
    switch (slot) {
    case Slot::Hold:
        return procedure.holds;
    case Slot::Confirmation:
        return procedure.confirmations;
    case Slot::Preparation:
        return currentTurnOf(procedure).preparations;
    case Slot::Fetch:
        return currentTurnOf(procedure).fetches;
    case Slot::Export:
        return currentTurnOf(procedure).exports;
    case Slot::Repair:
        return currentTurnOf(procedure).repairs;
    case Slot::ManualFix:
        return currentTurnOf(procedure).manualFixes;
    case Slot::Gate:
        return procedure.gate;
    case Slot::Closing:
        return procedure.closing;
    default:
        return procedure.afterStart;
    }
}

} // namespace

void addToSlot(Procedure& procedure, Slot slot, Action action)
{
    if (slot == Slot::Stop) {
        procedure.turns.push_back({.stop = std::move(action)});
    } else if (slot == Slot::StartOfTurn) {
        currentTurnOf(procedure).start = provenStart(procedure, std::move(action));
    } else if (action.startsBroker) {
        addProvenStart(procedure, std::move(action));
    } else {
        actionsInSlot(procedure, slot).push_back(std::move(action));
    }
}

Procedure procedureOf(std::span<const Actions> lists, const Actions& repairs, std::vector<StepBroker> places,
                      const Ending& ending)
{
    Procedure procedure{.places = std::move(places)};
    for (SlottedAction& each : sortIntoSlots(lists, repairs, procedure.places, ending)) {
        addToSlot(procedure, each.slot, std::move(each.action));
    }
    return procedure;
}

} // namespace core
