#pragma once
// A start needs proof, or is the user's stated decision. There is no other way to make a Start, and start_words.cpp
// gives each basis its condition.

#include <variant>

#include "core/remedy/steps/procedure/places.h"

namespace core {

/// The permission is safe for the files as the earlier actions leave them.
class ShownSafe {
public:
    /// Returns nothing unless StartProof::afterSteps is safe for each of these brokers.
    static std::optional<ShownSafe> of(const BrokerIndexes& started, std::span<const StepBroker> places);

private:
    ShownSafe() = default;
};

/// Seglens judges the changed files, and the user waits for "Broker 2 can be started".
struct AwaitedPermission {
    Actions gates; // previews, or what leads to a merge; empty if the files to preview are unknown
};

/// The repair before the start judges the files as it leaves them, and the user waits for those words from it.
struct AwaitedRepair {};

/// The peers are shown to be safe, and a preview on each host, which cannot see them, settles its own startup.
struct AwaitedOwnStartup {
    Actions gates;
};

/// The peers are unknown. A broker that is not elected harms none, so the user sees to it that others lead.
struct OthersLead {
    Actions gates;             // previews; empty if the simulation or the repair shows the own startup
    BrokerIndexes free = {};   // those of the started brokers that need no other leader
    bool awaitsRepair = false; // which says whether the own files will load
};

/// There is no proof. The action's own words must say what the start costs, and leave it to the user.
struct UsersDecision {};

class Start {
public:
    using Basis =
        std::variant<ShownSafe, AwaitedPermission, AwaitedRepair, AwaitedOwnStartup, OthersLead, UsersDecision>;

    /// Action::brokers are started. An action without `what` and `advice` is a plain start, such as "Start broker 2."
    Start(Action action, Basis basis);

    const Action& action() const { return action_; }
    const Basis& basis() const { return basis_; }
    std::span<const Action> gates() const;

private:
    Action action_;
    Basis basis_;
};

} // namespace core
