#include "core/remedy/steps/procedure/procedure.h"

#include <algorithm>

namespace core {

void walkProcedure(const Procedure& procedure, const std::function<void(const Action&)>& onAction,
                   const std::function<void(const Start&)>& onStart)
{
    const auto walkTurn = [&](const Turn& turn) {
        if (turn.stop) {
            onAction(*turn.stop);
        }
        for (const Actions* const slot :
             {&turn.preparations, &turn.fetches, &turn.exports, &turn.repairs, &turn.manualFixes, &turn.gate}) {
            std::ranges::for_each(*slot, onAction);
        }
        if (turn.start) {
            onStart(*turn.start);
        }
    };

    std::ranges::for_each(procedure.rescues, walkTurn);
    std::ranges::for_each(procedure.holds, onAction);
    std::ranges::for_each(procedure.confirmations, onAction);
    std::ranges::for_each(procedure.turns, walkTurn);
    std::ranges::for_each(procedure.gate, onAction);
    std::ranges::for_each(procedure.starts, onStart);
    std::ranges::for_each(procedure.afterStart, onAction);
    std::ranges::for_each(procedure.closing, onAction);
}

Actions actionsOf(const Procedure& procedure)
{
    Actions all;
    const auto add = [&all](const Action& action) { all.push_back(action); };
    walkProcedure(procedure, add, [&add](const Start& start) {
        std::ranges::for_each(start.gates(), add);
        add(start.action());
    });
    return all;
}

} // namespace core
