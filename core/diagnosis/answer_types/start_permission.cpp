#include "core/diagnosis/answer_types/start_permission.h"

#include <algorithm>

namespace core {

std::string_view startStateName(StartState state)
{
    switch (state) {
    case StartState::Safe:
        return "safe";
    case StartState::Unsafe:
        return "unsafe";
    case StartState::Unknown:
        break;
    }
    return "unknown";
}

StartState parseStartState(std::string_view name)
{
    for (const StartState state : {StartState::Safe, StartState::Unsafe}) {
        if (name == startStateName(state)) {
            return state;
        }
    }
    return StartState::Unknown;
}

StartState worseOf(StartState one, StartState other)
{
    if (one == StartState::Unsafe || other == StartState::Unsafe) {
        return StartState::Unsafe;
    }
    return one == other ? one : StartState::Unknown;
}

StartState StartPermission::state() const
{
    StartState worst = brokers.empty() ? StartState::Unknown : StartState::Safe;
    for (const BrokerPermission& each : brokers) {
        worst = worseOf(worst, each.state());
    }
    return worst;
}

const BrokerPermission* StartPermission::of(std::size_t broker) const
{
    const auto found = std::ranges::find(brokers, std::optional(broker), &BrokerPermission::broker);
    return found == brokers.end() ? nullptr : &*found;
}

} // namespace core
