// Two things must be shown for each broker: that its own startup succeeds, and that it harms no peer. The simulation of
// the earlier actions shows them, or else a preview does. The broker that needs most decides the basis:
//
//   unsafe, and no action can have changed that    UsersDecision
//   nothing shows the peers                        OthersLead
//   a preview that cannot see the peers            AwaitedOwnStartup
//   a preview that sees all                        AwaitedPermission
//   the same, after a repair                       AwaitedRepair
//   nothing more                                   ShownSafe
//
// A start has one gate. A repair ends with the answer of the preview, so none follows it, and no check precedes either.

#include "core/remedy/steps/slots/prove_start.h"

#include <algorithm>

#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/start_words.h"

namespace core {

namespace {

/// Whether the files can differ after this action from those on which the permission was judged.
bool isUnsimulatedChange(const Action& action)
{
    const bool changesFiles = action.kind == StepSpec::Repair || action.kind == StepSpec::Fetch || action.changesLogDir;
    const bool awaitsFixByHand = action.kind == StepSpec::Hold && !action.leads;
    return awaitsFixByHand || (changesFiles && !action.rehearsed);
}

/// Advice may end a hold in a way that no simulation knows, as by putting a directory back.
bool mayLiftHold(const Action& action)
{
    const bool onlyBacksUp = commandOfStep(action).verb == "tar";
    const bool servesRepair = action.takesCopy || action.repair != nullptr;
    return isUnsimulatedChange(action) || (action.kind == StepSpec::Own && !onlyBacksUp && !servesRepair);
}

/// After an adoption, only the new cluster starts. Its paths are those of `seglens place` before the old files.
Command previewAfterAdoption(Command place)
{
    place.verb = "preview";
    place.words.erase(std::ranges::find(place.words, "--adopt", &CommandWord::text), place.words.end());
    while (!place.words.empty() && place.words.back().kind == CommandWord::Kind::Literal) {
        place.words.pop_back();
    }
    return place;
}

/// A preview only says that something is left, so a problem that waits for the others needs the check for its steps.
bool awaitsStepsOfCheck(const Actions& done)
{
    const auto holdsForOthers = [&done](const Action& hold) {
        const auto isForOthers = [&hold](const Action& each) { return each.incidents != hold.incidents; };
        return hold.kind == StepSpec::Hold && hold.role != StepRole::OffersLoss &&
               std::ranges::any_of(done, isForOthers);
    };
    return std::ranges::any_of(done, holdsForOthers);
}

/// Whether the command repairs whole log directories from their own files or from a copy that the user has found.
bool endsWithPermission(const Action& action)
{
    const Command& command = commandOfStep(action);
    const bool isOnLogDirs = action.repair != nullptr ? action.repair->replicas.empty() : command.has("--partition");
    return command.isSeglens("repair") && isOnLogDirs && !command.has("--dry-run") && !command.has("--as-peers");
}

class StartProver {
public:
    StartProver(const Procedure& before, Action start)
        : before_(before)
        , done_(actionsOf(before))
        , isSimulated_(std::ranges::none_of(done_, isUnsimulatedChange))
        , start_(std::move(start))
    {
        start_.brokers = stoppedBrokers();

        // A list that opens with a hold and changes no file has that hold in mind: "keep broker 2 stopped, and start
        // the others".
        const bool sparesHeld = start_.kind == StepSpec::Own && !before.holds.empty() && isSimulated_;
        if (sparesHeld && !holdsForAll(&StartProver::isUnsafe)) {
            std::erase_if(start_.brokers, [this](std::size_t i) { return isUnsafe(i); });
        }
    }

    Start prove() const
    {
        if (const BrokerIndexes held = those(&StartProver::isUnsafe);
            !held.empty() && std::ranges::none_of(done_, mayLiftHold)) {
            return leftToUser(held);
        }

        const BrokerIndexes previewed = those(&StartProver::needsPreview);
        const auto hasNoFiles = [this](std::size_t i) { return proofOf(i).preview.command.empty(); };
        if (std::ranges::any_of(previewed, hasNoFiles)) { // as with a server log alone
            return {start_, AwaitedPermission{}};
        }

        // Other leaders do not lift a hold. Only Seglens does, where it has the files.
        const bool isHeldAtHand = isHeldUntilCheck() && !previewed.empty();
        const bool awaitsRepair = isJudgedByRepair();
        if (!holdsForAll(&StartProver::arePeersShown) && !isHeldAtHand) {
            const bool canBeToldApart = holdsForAll(&StartProver::hasName);
            return {start_, OthersLead{.gates = awaitsRepair ? Actions() : previewsOf(previewed, /*stopsReader=*/true),
                                       .free = canBeToldApart ? those(&StartProver::arePeersShown) : BrokerIndexes(),
                                       .awaitsRepair = awaitsRepair}};
        }

        if (previewed.empty() && (!awaitsRepair || before_.isForOrigin)) {
            return {start_, ShownSafe::of(start_.brokers, before_.places).value()};
        }
        const auto seesAll = [this](std::size_t i) { return proofOf(i).previewSeesPeers || proofOf(i).hasNoPeers; };
        if (isHeldAtHand || std::ranges::all_of(previewed, seesAll)) {
            return awaitsRepair ? Start(start_, AwaitedRepair{})
                                : Start(start_, AwaitedPermission{previewsOf(previewed, hasOwnWords())});
        }
        return {start_, AwaitedOwnStartup{previewsOf(previewed, /*stopsReader=*/true)}};
    }

    /// Whether the last thing that the user does is a repair whose output settles the start.
    bool isJudgedByRepair() const
    {
        const auto last = std::find_if(done_.rbegin(), done_.rend(),
                                       [](const Action& each) { return !each.what.is<act::CheckAgain>(); });
        if (last == done_.rend() || !endsWithPermission(*last) || hasOwnWords() || awaitsStepsOfCheck(done_)) {
            return false;
        }

        // The user may restore from a copy instead. On a host, a repair speaks of that broker alone.
        const auto isSilentRestore = [](const Action& each) { return each.takesCopy && !endsWithPermission(each); };
        const auto isJudged = [&](std::size_t i) {
            return proofOf(i).isToldByRepair && last->hostOfBroker.value_or(i) == i;
        };
        return !start_.brokers.empty() && std::ranges::all_of(start_.brokers, isJudged) &&
               std::ranges::none_of(done_, isSilentRestore);
    }

private:
    using Test = bool (StartProver::*)(std::size_t) const;

    const StartProof& proofOf(std::size_t broker) const { return before_.places[broker].proof; }

    BrokerIndexes those(Test test) const
    {
        BrokerIndexes some = start_.brokers;
        std::erase_if(some, [this, test](std::size_t i) { return !(this->*test)(i); });
        return some;
    }
    bool holdsForAll(Test test) const { return those(test).size() == start_.brokers.size(); }

    /// Empty for the restart of a broker that runs and whose files no action has touched.
    BrokerIndexes stoppedBrokers() const
    {
        const std::vector<StepBroker>& places = before_.places;
        if (std::ranges::any_of(places, &StepBroker::running) && !before_.turns.empty() && before_.turns.back().stop) {
            return before_.turns.back().stop->brokers;
        }

        BrokerIndexes stopped;
        for (std::size_t i = 0; i < places.size(); ++i) {
            if (!places[i].running && places[i].proof.isWanted) {
                stopped.push_back(i);
            }
        }
        return stopped;
    }

    bool hasOwnWords() const
    {
        return start_.role != StepRole::PlainStart && !(start_.what.empty() && start_.advice.empty());
    }

    bool isHeldUntilCheck() const
    {
        const bool followsCheck = !before_.gate.empty() && start_.kind == StepSpec::Start && !before_.isForOrigin;
        return followsCheck && std::ranges::count(done_, StepSpec::Hold, &Action::kind) > 0;
    }

    bool isUnsafe(std::size_t broker) const { return proofOf(broker).afterSteps.state() == StartState::Unsafe; }

    bool hasName(std::size_t broker) const
    {
        const StepBroker& place = before_.places[broker];
        return !place.host.empty() || (place.node && place.hasPeers);
    }

    bool isShownBySimulation(std::size_t broker, const StartCondition& condition) const
    {
        return isSimulated_ && !isUnsafe(broker) && condition.state == StartState::Safe;
    }

    /// The permission cannot see an export, but the earlier actions show it.
    bool isSettledByExport(std::size_t broker) const
    {
        const auto exportsFromIt = [broker](const Action& each) {
            return each.kind == StepSpec::Export && std::ranges::count(each.brokers, broker) > 0;
        };
        return isSimulated_ && !isUnsafe(broker) && proofOf(broker).afterSteps.awaitsOnlyExport &&
               std::ranges::any_of(done_, exportsFromIt);
    }

    bool needsPreview(std::size_t broker) const
    {
        // A host plans its repair again, so the simulation here does not show the result.
        const auto repairsIt = [broker](const Action& each) {
            return each.hostOfBroker == broker && each.repair != nullptr;
        };
        const StartProof& proof = proofOf(broker);
        const bool isRepairedOnHost = proof.previewsAfterRepair && std::ranges::any_of(done_, repairsIt);
        const bool isShown = isShownBySimulation(broker, proof.afterSteps.ownStartup) || isSettledByExport(broker);
        return isRepairedOnHost || proof.previewsInPlaceOfCheck || !isShown;
    }

    bool arePeersShown(std::size_t broker) const
    {
        const StartProof& proof = proofOf(broker);
        return proof.hasNoPeers || isShownBySimulation(broker, proof.afterSteps.peers) ||
               (proof.previewSeesPeers && needsPreview(broker));
    }

    Start leftToUser(const BrokerIndexes& held) const
    {
        const Action decision{.what = act::kLeaveStartToUser,
                              .caveats = {caveat::Quoted{proofOf(held.front()).afterSteps.reason()}},
                              .kind = StepSpec::Hold,
                              .rehearsed = true,
                              .brokers = held,
                              .incidents = start_.incidents,
                              .host = start_.host,
                              .hostOfBroker = start_.hostOfBroker};
        return {decision, UsersDecision{}};
    }

    /// Hosts that are set up alike share one preview. With `stopsReader`, it will say when to go on.
    Actions previewsOf(const BrokerIndexes& previewed, bool stopsReader) const
    {
        Actions previews;
        for (const std::size_t i : previewed) {
            const Action preview = previewOf(i, stopsReader);
            const auto same = std::ranges::find(previews, preview.command, &Action::command);
            if (same == previews.end()) {
                previews.push_back(preview);
            } else {
                same->host += preview.host.empty() ? "" : ", " + preview.host;
                same->brokers.push_back(i);
            }
        }
        return previews;
    }

    Action previewOf(std::size_t broker, bool stopsReader) const
    {
        Action preview = proofOf(broker).preview;
        preview.what = act::Preview{};
        preview.kind = StepSpec::Check;
        preview.role = StepRole::Preview;
        preview.brokers = {broker};
        preview.incidents = start_.incidents;

        if (preview.hostOfBroker && stopsReader) {
            const bool hasRepair =
                std::ranges::any_of(done_, [](const Action& each) { return each.repair != nullptr; });
            const bool hasPeers = before_.places[broker].hasPeers && !proofOf(broker).hasNoPeers;
            preview.caveats.emplace_back(hasRepair && hasPeers ? caveat::kSkipStartAfterFailedRepair
                                                               : caveat::kSkipOnlyStart);
        }
        for (const Action& action : done_) {
            if (const Command& place = commandOfStep(action); place.isSeglens("place") && place.has("--adopt")) {
                return withCommand(preview, previewAfterAdoption(place));
            }
        }
        return preview;
    }

    const Procedure& before_;
    const Actions done_;
    const bool isSimulated_;
    Action start_;
};

} // namespace

Start provenStart(const Procedure& before, Action start)
{
    if (start.role == StepRole::OwnDecision) {
        return {std::move(start), UsersDecision{}};
    }
    return StartProver(before, std::move(start)).prove();
}

void addProvenStart(Procedure& procedure, Action start)
{
    if (!procedure.starts.empty()) {
        if (!std::holds_alternative<UsersDecision>(procedure.starts.back().basis())) {
            procedure.afterStart.push_back(std::move(start));
        }
        return;
    }

    // Work on the running cluster can lead up to the start of a further broker.
    std::ranges::move(procedure.afterStart, std::back_inserter(procedure.gate));
    procedure.afterStart.clear();

    const bool isJudgedByRepair = StartProver(procedure, start).isJudgedByRepair();
    const Start proven = provenStart(procedure, std::move(start));
    const auto followsCheck = [&gate = procedure.gate] {
        return !gate.empty() && gate.back().what.is<act::CheckAgain>();
    };
    const bool hasOwnGate = isJudgedByRepair || !proven.gates().empty();
    if (followsCheck() && hasOwnGate && !awaitsStepsOfCheck(actionsOf(procedure))) {
        procedure.gate.pop_back();
    }
    if (!followsCheck() || proven.action().kind != StepSpec::Start ||
        !std::holds_alternative<ShownSafe>(proven.basis())) {
        procedure.starts.push_back(proven);
        return;
    }

    // A start that waits for nothing shares the step of the check before it.
    Action both = std::move(procedure.gate.back());
    procedure.gate.pop_back();
    both.what = act::CheckAndStart{};
    both.role = StepRole::None;
    both.brokers = proven.action().brokers;
    procedure.starts.emplace_back(std::move(both), proven.basis());
}

} // namespace core
