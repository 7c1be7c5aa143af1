// A plain start has its condition in its own sentence. A start with other words, such as a table's advice to fix a
// setting and restart, may have a condition already, so the step before it says when to go on.

#include "core/remedy/steps/procedure/start_words.h"

#include <algorithm>

#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/permission/permission_words.h"

namespace core {

namespace {

/// A node with an empty disk is no place, so the start of a whole cluster lists no IDs.
TextArg namesOfStarted(const Wording& wording)
{
    const BrokerIndexes& started = wording.action.brokers;
    const bool isWholeCluster = started.size() > 1 && started.size() == wording.places.size();
    return isWholeCluster ? arg::text(sentence(TR("the brokers"))) : wording.names(started);
}

/// Returns "Brokers 1 and 2 can be started." Empty if a node ID is unknown.
Text awaitedSentence(const BrokerIndexes& started, std::span<const StepBroker> places)
{
    StartPermission awaited;
    for (const std::size_t i : started) {
        if (i >= places.size() || !places[i].node) {
            return {};
        }
        awaited.brokers.push_back({.node = places[i].node,
                                   .isController = places[i].proof.afterSteps.isController,
                                   .ownStartup = {StartState::Safe},
                                   .peers = {StartState::Safe}});
    }
    return permissionHeadline(awaited);
}

/// Has one function for each basis.
class StartSpeller {
public:
    StartSpeller(const Start& start, std::span<const StepBroker> places)
        : start_(start.action())
        , wording_{start_, places}
        , actions_(start.gates().begin(), start.gates().end())
    {
    }

    Actions take() && { return std::move(actions_); }

    void operator()(const ShownSafe& /*basis*/) { addStart(); }

    void operator()(const UsersDecision& /*basis*/) { actions_.push_back(start_); }

    void operator()(const AwaitedPermission& basis)
    {
        if (basis.gates.empty()) {
            addCondition(sentence(TR("The next step includes a start. Take it only when Seglens has "
                                     "previewed the broker's files and allows it.")));
            addStart();
        } else if (isPlain()) {
            allowExportedTails(addStartSaying(startIfPermitted()));
        } else {
            putConditionOnGates(TR("Go on only if it says \"can be started\" of each stopped broker."));
            addStart();
        }
    }

    void operator()(const AwaitedRepair& /*basis*/) { allowExportedTails(addStartSaying(startIfPermitted())); }

    void operator()(const AwaitedOwnStartup& /*basis*/)
    {
        putConditionOnGates(caveat::kOwnFilesMustLoad.text);
        addStart();
    }

    void operator()(const OthersLead& basis)
    {
        putConditionOnGates(caveat::kOwnFilesMustLoad.text);

        BrokerIndexes waiting = start_.brokers;
        std::erase_if(waiting, [&basis](std::size_t i) { return std::ranges::count(basis.free, i) > 0; });
        const bool mayBeAlone =
            waiting.empty() || wording_.places.empty() || !wording_.places[waiting.front()].hasPeers;
        if (!isPlain()) {
            addConditionOnLeaders(waiting, mayBeAlone);
            addWayWithoutLeaders(basis);
            addStart();
            return;
        }

        if (!basis.free.empty()) {
            addStartSaying(sentence(TR("Start %1."), {wording_.names(basis.free)})).brokers = basis.free;
        }
        const char* words = TR("Start %1 only if kafka-topics shows another broker leading each replicated partition.");
        if (mayBeAlone) {
            words = TR("Start %1 if it is the only one, or kafka-topics shows other brokers leading all "
                       "its replicated partitions.");
        } else if (areAllCheckedTogether(waiting)) {
            words = TR("Start %1 if they are the only ones, or kafka-topics shows other brokers leading "
                       "all their replicated partitions.");
        }
        addStartSaying(sentence(words, {wording_.names(waiting)})).brokers = waiting;
        addWayWithoutLeaders(basis);
        if (basis.awaitsRepair) { // the first start must wait for it
            addFirstCaveat(actions_.front(), caveat::kRepairMustAllowStart.text);
        }
    }

private:
    bool isPlain() const { return start_.role == StepRole::PlainStart; }

    /// If these are the whole cluster, no other leader can come. The gate before the start has then seen all replicas.
    bool areAllCheckedTogether(const BrokerIndexes& waiting) const
    {
        const std::span<const StepBroker> places = wording_.places;
        const auto isAtHand = [](const StepBroker& place) {
            return place.host.empty() && !place.proof.preview.hostOfBroker && place.proof.isWanted;
        };
        return waiting.size() > 1 && waiting.size() == places.size() && std::ranges::all_of(places, isAtHand);
    }

    static void addFirstCaveat(Action& action, const char* words)
    {
        action.caveats.insert(action.caveats.begin(), caveat::Quoted{sentence(words)});
    }

    Action& addStartSaying(Text words)
    {
        Action& added = actions_.emplace_back(start_);
        added.advice = std::move(words);
        return added;
    }

    void addStart()
    {
        const auto runs = [](const StepBroker& place) { return place.running; };
        if (!isPlain()) {
            actions_.push_back(start_);
        } else if (start_.brokers.empty() && std::ranges::any_of(wording_.places, runs)) {
            addStartSaying(sentence(TR("Restart the broker.")));
        } else {
            addStartSaying(sentence(TR("Start %1."), {namesOfStarted(wording_)}));
        }
    }

    /// The preview of several brokers can also name nodes that the steps have only just formatted.
    Text startIfPermitted() const
    {
        const bool isOne = start_.brokers.size() <= 1;
        const bool followsPreview = !actions_.empty() && commandOfStep(actions_.back()).isSeglens("preview");
        const Text awaited = isOne || !followsPreview ? awaitedSentence(start_.brokers, wording_.places) : Text();
        if (awaited.empty()) {
            return sentence(isOne ? TR("If that says \"can be started\", start the broker.")
                                  : TR("If that says \"can be started\" of all stopped brokers, start them."));
        }
        return sentence(isOne ? TR("If that says \"%1\", start it.") : TR("If that says \"%1\", start them."),
                        {arg::clause(awaited)});
    }

    /// A broker with a diverged tail never gets the words "can be started". This quotes permission_words.cpp.
    void allowExportedTails(Action& conditional) const
    {
        const auto hasTail = [](const StepBroker& place) { return place.proof.afterSteps.hasTailToExport; };
        if (std::ranges::any_of(wording_.places, hasTail)) {
            conditional.caveats.emplace_back(caveat::Quoted{
                sentence(TR("After the export, the answer \"nothing speaks against the start\" counts too."))});
        }
    }

    /// A gate that only prepares the last one, as by writing a result, says nothing to wait for.
    void putConditionOnGates(const char* condition)
    {
        for (Action& gate : actions_) {
            if (commandOfStep(gate).isSeglens("preview") || &gate == &actions_.back()) {
                addFirstCaveat(gate, condition);
                allowExportedTails(gate);
            }
        }
    }

    /// The next step can stop the broker too, and only then do its partitions get other leaders.
    void addConditionOnLeaders(const BrokerIndexes& waiting, bool mayBeAlone)
    {
        const char* const words =
            mayBeAlone ? TR("In a cluster of several brokers, run kafka-topics --describe just before the next step "
                            "starts %1. Go on only if it shows other brokers leading all its replicated partitions.")
                       : TR("Run kafka-topics --describe just before the next step starts %1. Go on only if it "
                            "shows another broker leading each replicated partition.");
        addCondition(sentence(words, {wording_.names(waiting)}));
    }

    void addCondition(Text words)
    {
        actions_.push_back({.advice = std::move(words),
                            .needsCluster = start_.needsCluster,
                            .incidents = start_.incidents,
                            .host = start_.host,
                            .hostOfBroker = start_.hostOfBroker,
                            .role = StepRole::ConditionOfStart});
    }

    /// A leader that came from an unclean election makes the broker truncate its log.
    void addWayWithoutLeaders(const OthersLead& basis)
    {
        Action& condition = actions_.back();
        const std::span<const StepBroker> places = wording_.places;
        const bool areHostsMerged = places.size() > 1 && !places.front().host.empty();
        if (!areHostsMerged) {
            addFirstCaveat(condition,
                           TR("Other cases, and any unclean election, need a check of all brokers together."));
        }
        if (areHostsMerged || (isWholeClusterDown(places) && basis.free.empty())) {
            condition.caveats.emplace_back(caveat::kStartWithoutProof);
        }
    }

    const Action& start_;
    Wording wording_;
    Actions actions_;
};

} // namespace

Actions spelledOut(const Start& start, std::span<const StepBroker> places)
{
    StartSpeller speller(start, places);
    std::visit(speller, start.basis());
    return std::move(speller).take();
}

Text act::wordsOf(const CheckAndStart& /*start*/, const Wording& wording)
{
    if (isWholeClusterDown(wording.places)) {
        return sentence(TR("Check again, then start the brokers."));
    }
    return sentence(TR("Check again, then start %1."), {wording.names(wording.action.brokers)});
}

} // namespace core
