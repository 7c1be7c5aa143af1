#include "core/remedy/steps/procedure/start.h"

#include <algorithm>

#include "core/diagnosis/answer_types/step_role.h"

namespace core {

std::optional<ShownSafe> ShownSafe::of(const BrokerIndexes& started, std::span<const StepBroker> places)
{
    const auto isSafe = [places](std::size_t i) {
        const StartProof& proof = places[i].proof;
        const StartState peers = proof.afterSteps.peers.state;
        const bool harmsNoPeer = peers == StartState::Safe || (peers == StartState::Unknown && proof.hasNoPeers);
        const bool loads = proof.afterSteps.ownStartup.state == StartState::Safe || proof.afterSteps.awaitsOnlyExport;
        return loads && harmsNoPeer;
    };
    return std::ranges::all_of(started, isSafe) ? std::optional(ShownSafe()) : std::nullopt;
}

Start::Start(Action action, Basis basis)
    : action_(std::move(action))
    , basis_(std::move(basis))
{
    if (action_.what.empty() && action_.advice.empty()) {
        action_.kind = StepSpec::Start;
        action_.role = StepRole::PlainStart;
    }
    if (std::holds_alternative<UsersDecision>(basis_)) {
        action_.role = StepRole::OwnDecision;
    }
    // A hold names the decision without asking for the start.
    action_.startsBroker = action_.kind != StepSpec::Hold;
}

std::span<const Action> Start::gates() const
{
    const auto gatesOf = [](const auto& basis) -> std::span<const Action> {
        if constexpr (requires { basis.gates; }) {
            return basis.gates;
        } else {
            return {};
        }
    };
    return std::visit(gatesOf, basis_);
}

} // namespace core
