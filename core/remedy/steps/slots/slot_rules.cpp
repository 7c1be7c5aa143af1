// Done one after the other, the lists of the incidents would start a broker before its other problems are repaired. So:
//   1. Each action gets a slot, by the first row of kSlotRules that applies. Equal actions become one.
//   2. The brokers to stop are divided into turns: first all that are down anyway or must stop together, and then each
//      running one alone, so that the cluster stays available.
//   3. Each turn takes the work on its brokers.

#include "core/remedy/steps/slots/slot_rules.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/procedure/start_words.h"
#include "core/remedy/steps/slots/start_gate.h"

namespace core {

namespace {

/// An action in the list of its incident.
struct ListedAction {
    std::span<const Action> earlier;
    const Action& action;
    std::span<const Action> later;

    bool isAfter(StepSpec::Kind kind) const { return std::ranges::count(earlier, kind, &Action::kind) > 0; }
    bool isAtOrAfter(StepSpec::Kind kind) const { return action.kind == kind || isAfter(kind); }
    bool isBefore(StepSpec::Kind kind) const
    {
        return !isAtOrAfter(kind) && std::ranges::count(later, kind, &Action::kind) > 0;
    }

    bool followsAdviceToStart() const
    {
        return action.startsBroker || std::ranges::any_of(earlier, &Action::startsBroker);
    }
    bool checksAfterRestart() const { return action.kind == StepSpec::Check && followsAdviceToStart(); }
    bool needsCluster() const
    {
        return action.needsCluster || isAfter(StepSpec::Check) || isAfter(StepSpec::Start) || checksAfterRestart();
    }
    bool isPartOfRestart() const
    {
        return (action.kind == StepSpec::Own || action.kind == StepSpec::Recheck) && followsAdviceToStart();
    }

    /// A command, or work on a stopped broker, could change the files on which the repairs were rehearsed.
    bool mustFollowRepairs() const
    {
        const bool hasLaterCommand =
            std::ranges::any_of(later, [](const Action& each) { return !each.command.empty(); });
        const auto hasCommand = [hasLaterCommand](const Action& each) {
            const bool onlyConfirmsAdvice = !hasLaterCommand && commandOfStep(each).has("--describe");
            return !each.command.empty() && !onlyConfirmsAdvice;
        };
        const bool looksForCopy = action.what.is<act::LookForCopy>(); // a repair may give up what that copy has
        const bool mayChangeFiles = (!looksForCopy && (isAfter(StepSpec::Stop) || hasCommand(action))) ||
                                    std::ranges::any_of(earlier, hasCommand);
        return mayChangeFiles && !isBefore(StepSpec::Repair);
    }
};

struct SlotRule {
    Slot slot;
    bool (*applies)(const ListedAction&);
};

constexpr SlotRule kSlotRules[] = {
    {Slot::AfterStart, [](const ListedAction& at) { return at.needsCluster(); }},
    {Slot::Stop, [](const ListedAction& at) { return at.action.kind == StepSpec::Stop; }},
    {Slot::Repair, [](const ListedAction& at) { return at.action.kind == StepSpec::Repair; }},
    {Slot::Gate, [](const ListedAction& at) { return at.action.kind == StepSpec::Check; }},
    {Slot::Start, [](const ListedAction& at) { return at.action.kind == StepSpec::Start; }},
    {Slot::Hold, [](const ListedAction& at) { return at.action.leads; }},
    {Slot::Restart, [](const ListedAction& at) { return at.isPartOfRestart(); }},
    {Slot::Confirmation, [](const ListedAction& at) { return at.isBefore(StepSpec::Stop); }},
    // It saves records that a repair may give up, even the repair of another incident.
    {Slot::Export, [](const ListedAction& at) { return at.action.kind == StepSpec::Export; }},
    {Slot::ManualFix, [](const ListedAction& at) { return at.mustFollowRepairs(); }},
    // Advice stays behind the export or the fetch that it builds on.
    {Slot::Export, [](const ListedAction& at) { return at.isAfter(StepSpec::Export); }},
    {Slot::Fetch, [](const ListedAction& at) { return at.isAtOrAfter(StepSpec::Fetch); }},
    {Slot::Preparation, [](const ListedAction& /*at*/) { return true; }},
};

Slot slotInList(std::span<const Action> list, std::size_t index)
{
    const ListedAction at{list.first(index), list[index], list.subspan(index + 1)};
    return std::ranges::find_if(kSlotRules, [&at](const SlotRule& rule) { return rule.applies(at); })->slot;
}

void uniteIndexes(std::vector<std::size_t>& indexes, const std::vector<std::size_t>& more)
{
    std::set<std::size_t> all(indexes.begin(), indexes.end());
    all.insert(more.begin(), more.end());
    indexes.assign(all.begin(), all.end());
}

/// Two incidents can ask for one command on a broker, each in words that name its own partition. Any other action may
/// say more than its command does, such as what to look for in the output.
bool isSameWork(const Action& a, const Action& b)
{
    if (a.host != b.host) {
        return false;
    }
    const bool saysTheSame = a.what == b.what && a.advice == b.advice && a.caveats == b.caveats;
    if (a.command.empty()) {
        return b.command.empty() && saysTheSame;
    }
    const bool runsOnBroker = a.kind == StepSpec::Own && !a.brokers.empty();
    return a.command == b.command && a.brokers == b.brokers && (runsOnBroker || saysTheSame);
}

/// Makes `kept` serve the incidents of the same work too.
void absorbAction(Action& kept, const Action& same)
{
    if (kept.partition != same.partition) {
        kept.partition.clear();
    }
    // The same words can be mere advice for one incident, and forbid a start for another.
    if (same.kind == StepSpec::Hold && kept.kind == StepSpec::Own) {
        kept.kind = StepSpec::Hold;
    }
    uniteIndexes(kept.brokers, same.brokers);
    uniteIndexes(kept.incidents, same.incidents);
}

/// Whether the actions ask Kafka's tools for the same change, in words that fit each of their topics.
bool isSameChangeOfOtherTopic(const Action& a, const Action& b)
{
    const auto changesCluster = [](const Action& each) { return commandOfStep(each).has("--alter"); };
    return changesCluster(a) && changesCluster(b) && a.command != b.command && a.host == b.host && a.what == b.what &&
           a.advice == b.advice && a.caveats == b.caveats && a.loses == b.loses;
}

class SlotSorter {
public:
    SlotSorter(const Actions& repairs, std::span<const StepBroker> places, const Ending& ending)
        : places_(places)
        , ending_(ending)
        , slots_{{Slot::Repair, repairs}}
    {
        for (const Action& repair : repairs) {
            uniteIndexes(damaged_, repair.brokers);
        }
    }

    void addList(const Actions& list, std::size_t incident)
    {
        const auto stop = std::ranges::find(list, StepSpec::Stop, &Action::kind);
        for (std::size_t i = 0; i < list.size(); ++i) {
            const Slot slot = slotInList(list, i);
            Action action = list[i].kind == StepSpec::Check ? ending_.check : list[i];
            action.kind = list[i].kind;
            action.incidents = {incident};
            action.needsCluster = slot == Slot::AfterStart;

            if (slot == Slot::Stop) {
                addStop(action);
            } else if (slot != Slot::Repair) { // that mark stands for the commands of the whole case
                const bool isInTurn =
                    slot == Slot::Preparation || slot == Slot::Fetch || slot == Slot::Export || slot == Slot::ManualFix;
                if (isInTurn && stop != list.end() && !action.hostOfBroker) {
                    action.brokers = stop->brokers;
                }
                addOnce(slot, action);
            }
        }
    }

    SlottedActions inOrder() &&
    {
        append(Slot::Hold);
        append(Slot::Confirmation);

        const std::vector<BrokerIndexes> turns = divideIntoTurns();
        for (const BrokerIndexes& turn : turns) {
            appendTurn(turn, /*isFirst=*/&turn == &turns.front(), /*isLast=*/&turn == &turns.back());
        }

        append(Slot::Gate);
        appendStarts(turns.back());
        appendWorkOnCluster();
        return std::move(sorted_);
    }

private:
    void addStop(const Action& mark)
    {
        for (const std::size_t broker : mark.brokers) {
            uniteIndexes(incidentsOfStopped_[broker], mark.incidents);
        }
        if (const auto* const joint = mark.what.as<act::StopTogether>()) {
            stoppedTogether_.insert(mark.brokers.begin(), mark.brokers.end());
            uniteIndexes(damaged_, joint->damaged);
        }
    }

    void addOnce(Slot slot, const Action& action)
    {
        Actions& actions = slots_[slot];
        const auto same = std::ranges::find_if(actions, [&](const Action& each) { return isSameWork(action, each); });
        if (same == actions.end()) {
            addOrChain(actions, action);
            return;
        }

        absorbAction(*same, action);
        // Such lists end alike, as with a look at the new server log, which waits for all that ask for it.
        if (slot == Slot::Restart) {
            std::rotate(same, std::next(same), actions.end());
        }
    }

    static void addOrChain(Actions& actions, const Action& action)
    {
        constexpr std::size_t kMostLinks = 20;
        const auto like = std::ranges::find_if(actions, [&action](const Action& each) {
            return isSameChangeOfOtherTopic(each, action) && commandOfStep(each).then.size() < kMostLinks;
        });
        if (like == actions.end()) {
            actions.push_back(action);
            return;
        }
        setCommand(*like, Command(commandOfStep(*like)).andThen(commandOfStep(action)));
        absorbAction(*like, action);
    }

    void append(Slot slot)
    {
        for (const Action& action : slots_[slot]) {
            sorted_.push_back({slot, action});
        }
    }

    /// If no broker must be stopped, there is one empty turn, which takes all the work.
    std::vector<BrokerIndexes> divideIntoTurns() const
    {
        BrokerIndexes down;
        std::vector<BrokerIndexes> turns;
        for (const auto& [broker, incidents] : incidentsOfStopped_) {
            if (places_[broker].running && !stoppedTogether_.contains(broker)) {
                turns.push_back({broker});
            } else {
                down.push_back(broker);
            }
        }

        // The worst problem is repaired first. Stopping another broker before that could get its replica elected.
        // Among equals the host's name decides, and not the order in which the results were given.
        std::ranges::stable_sort(turns, {}, [this](const BrokerIndexes& turn) {
            return std::pair(incidentsOfStopped_.at(turn.front()).front(), places_[turn.front()].host);
        });
        if (!down.empty() || turns.empty()) {
            turns.insert(turns.begin(), std::move(down));
        }
        return turns;
    }

    void appendTurn(const BrokerIndexes& turn, bool isFirst, bool isLast)
    {
        Action stop{.what = act::Stop{}, .kind = StepSpec::Stop, .brokers = turn};
        for (const std::size_t broker : turn) {
            uniteIndexes(stop.incidents, incidentsOfStopped_.at(broker));
            if (places_[broker].running && stoppedTogether_.contains(broker)) {
                stop.what = act::StopTogether{damaged_};
            }
        }
        if (!turn.empty()) {
            sorted_.push_back({Slot::Stop, stop});
        }

        // Of the work that belongs to no turn, the preparations come before all repairs, and the rest last.
        for (const Slot slot : {Slot::Preparation, Slot::Fetch, Slot::Export}) {
            appendWork(slot, turn, /*takesUnassigned=*/isFirst);
        }
        for (const Slot slot : {Slot::Repair, Slot::ManualFix}) {
            appendWork(slot, turn, /*takesUnassigned=*/isLast);
        }

        if (!isLast) {
            const Action start{.what = act::kStartAndAwaitIsr,
                               .kind = StepSpec::Start,
                               .startsBroker = true,
                               .brokers = turn,
                               .incidents = stop.incidents};
            const Command awaitIsr(
                "kafka-topics.sh --bootstrap-server HOST:PORT --describe --under-replicated-partitions");
            sorted_.push_back({Slot::StartOfTurn, withCommand(start, awaitIsr)});
        }
    }

    /// An action for the brokers of several turns is repeated in each.
    void appendWork(Slot slot, const BrokerIndexes& turn, bool takesUnassigned)
    {
        const auto isInAnyTurn = [this](std::size_t broker) { return incidentsOfStopped_.contains(broker); };
        const auto isInThisTurn = [&turn](std::size_t broker) { return std::ranges::count(turn, broker) > 0; };

        for (Action action : slots_[slot]) {
            const auto inAnyTurn = std::ranges::count_if(action.brokers, isInAnyTurn);
            const auto inThisTurn = std::ranges::count_if(action.brokers, isInThisTurn);
            if (slot == Slot::Repair && inThisTurn < inAnyTurn) {
                action.caveats.insert(action.caveats.begin(), caveat::kOnlyStoppedBrokers);
                std::erase_if(action.brokers, std::not_fn(isInThisTurn));
            }
            if (inAnyTurn == 0 ? takesUnassigned : inThisTurn > 0) {
                sorted_.push_back({slot, action});
            }
        }
    }

    bool hasStart() const
    {
        return std::ranges::any_of(sorted_, [](const SlottedAction& each) { return each.action.startsBroker; });
    }

    void appendStarts(const BrokerIndexes& lastTurn)
    {
        // An incident's own words stand for the start of all stopped brokers.
        const bool checksStoppedBrokers = !slots_[Slot::Gate].empty() && !lastTurn.empty();
        if (checksStoppedBrokers && slots_[Slot::Start].empty() && ending_.kind == Ending::Kind::CheckAndStart) {
            sorted_.push_back({Slot::Start,
                               {.kind = StepSpec::Start,
                                .startsBroker = true,
                                .brokers = lastTurn,
                                .incidents = slots_[Slot::Gate].front().incidents}});
        }
        for (Action& start : slots_[Slot::Start]) {
            start.kind = StepSpec::Own; // it is shown only with its incident (Action::isShared())
            start.startsBroker = true;
        }
        append(Slot::Start);

        // Advice to restart is general, so it waits for the start that ends the work on the files.
        const bool haveBrokersStarted = hasStart() || checksStoppedBrokers;
        for (Action& advice : slots_[Slot::Restart]) {
            advice.needsCluster = haveBrokersStarted;
            if (haveBrokersStarted && advice.startsBroker) {
                advice.caveats.insert(advice.caveats.begin(), caveat::kIfProblemRemains);
            }
            sorted_.push_back({Slot::Restart, advice});
        }
    }

    /// A check waits for the work of all incidents. It also serves for the reminder of withheld advice.
    void appendWorkOnCluster()
    {
        const Actions& actions = slots_[Slot::AfterStart];
        for (const Action& action : actions) {
            if (action.kind != StepSpec::Check && action.role != StepRole::WithheldAdvice) {
                sorted_.push_back({Slot::AfterStart, action});
            }
        }
        if (const auto check = std::ranges::find(actions, StepSpec::Check, &Action::kind); check != actions.end()) {
            sorted_.push_back({Slot::Closing, *check});
        }

        const auto reminder = std::ranges::find(actions, StepRole::WithheldAdvice, &Action::role);
        if (reminder == actions.end()) {
            return;
        }
        if (!sorted_.empty() && runsCheck(sorted_.back().action)) {
            uniteIndexes(sorted_.back().action.incidents, reminder->incidents);
        } else if (!sorted_.empty() && sorted_.back().action.kind == StepSpec::Start) { // it follows the check
            uniteIndexes(sorted_.back().action.incidents, reminder->incidents);
            uniteIndexes(sorted_[sorted_.size() - 2].action.incidents, reminder->incidents);
        } else {
            sorted_.push_back({Slot::Closing, *reminder});
        }
    }

    std::span<const StepBroker> places_;
    const Ending& ending_;
    std::map<Slot, Actions> slots_;
    std::map<std::size_t, std::vector<std::size_t>> incidentsOfStopped_; // by broker
    std::set<std::size_t> stoppedTogether_;
    BrokerIndexes damaged_;
    SlottedActions sorted_;
};

} // namespace

SlottedActions sortIntoSlots(std::span<const Actions> lists, const Actions& repairs, std::span<const StepBroker> places,
                             const Ending& ending)
{
    SlotSorter sorter(repairs, places, ending);
    const std::vector<Actions> allowed = withoutForbiddenStarts(lists);
    for (std::size_t i = 0; i < allowed.size(); ++i) {
        sorter.addList(allowed[i], ending.incidentOfList.empty() ? i : ending.incidentOfList[i]);
    }
    return std::move(sorter).inOrder();
}

Action jointStopMark(const std::set<std::size_t>& damaged, std::set<std::size_t> others)
{
    others.insert(damaged.begin(), damaged.end());
    return {.what = act::StopTogether{{damaged.begin(), damaged.end()}},
            .kind = StepSpec::Stop,
            .brokers = {others.begin(), others.end()}};
}

bool runsCheck(const Action& action)
{
    // A check with further paths is plain advice, because the kinds for checks repeat the command of the case.
    return action.kind == StepSpec::Check || action.kind == StepSpec::Recheck ||
           commandOfStep(action).isSeglens("check");
}

} // namespace core
