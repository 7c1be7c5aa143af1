// Each incident's list would stop, repair and start its brokers. Done one after the other, the lists would start a
// broker before its other problems are repaired. So they are taken apart and merged:
//   1. Each step is put into a stage, by its position in its own list. Equal steps of several incidents become one.
//   2. The brokers that must be stopped are divided into turns: first all that are down anyway, and then each running
//      one alone, so that the cluster stays available. Those that must stop together join the first turn
//      (joint_stop.h).
//   3. The procedure is written: the leading holds; what must be confirmed; for each turn the stop, preparations,
//      repairs, manual fixes and start; advice that starts a broker; and what needs the running cluster. The start of
//      the last turn follows the closing check.
// Before that, start_gate.h takes out of the lists what a hold forbids. Afterwards, start_steps.h gives each
// start its proof.
//
// A step of the kind Own is advice, perhaps with a command. A Hold forbids starting any broker yet, and an Export saves
// records. Stop, Repair and Check are marks without words. A list is expected to have at most one Stop, and a Check or
// Start after it. A second Stop would be printed as an empty step, and without any Check or Start no step starts the
// brokers of the last turn. A Start without words ends a list whose hold no check can lift: the loss is final, and the
// user decides when to start in spite of it.

#include "core/steps/step_order.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "core/health/replicas/replica_findings.h"
#include "core/steps/joint_stop.h"
#include "core/steps/start_gate.h"

namespace core {

namespace {

constexpr const char* kAwaitIsr =
    "kafka-topics.sh --bootstrap-server HOST:PORT --describe --under-replicated-partitions";

/// The parts of the procedure, in their order.
enum class Stage : std::uint8_t {
    Lead,    // the holds that open the procedure
    Confirm, // before any broker is stopped
    Prepare, // before the repairs
    Repair,  // the `seglens repair` commands
    Manual,  // after the repairs, and before the closing check
    Start,   // a start in an incident's own words
    Restart, // advice that includes a start, and the steps that follow it in its list
    Running  // after the start
};

/// The brokers that are stopped at the same time, as indexes of the StepBrokers.
using Turn = std::vector<std::size_t>;

/// Returns the index of the first step of this kind, or nothing if the list has none.
std::optional<std::size_t> indexOfKind(const std::vector<Step>& steps, StepSpec::Kind kind)
{
    const auto found = std::ranges::find(steps, kind, &Step::kind);
    if (found == steps.end()) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(found - steps.begin());
}

/// Whether the step is advice that starts a broker, or advice or a check that comes after such advice in its list.
bool followsAdviceToStart(const std::vector<Step>& steps, std::size_t index)
{
    const StepSpec::Kind kind = steps[index].kind;
    const bool canFollow = kind == StepSpec::Own || kind == StepSpec::Recheck || kind == StepSpec::Check;
    return canFollow && std::ranges::any_of(std::span(steps).first(index + 1), &Step::startsBroker);
}

/// Returns the stage of the step with this index in an incident's list.
Stage stageOf(const std::vector<Step>& steps, std::size_t index)
{
    const auto isBefore = [&](StepSpec::Kind kind) {
        const std::optional<std::size_t> other = indexOfKind(steps, kind);
        return other && index < *other;
    };
    const auto isAfter = [&](StepSpec::Kind kind) {
        const std::optional<std::size_t> other = indexOfKind(steps, kind);
        return other && index > *other;
    };

    const Step& step = steps[index];
    if (step.needsCluster || isAfter(StepSpec::Check) || isAfter(StepSpec::Start)) {
        return Stage::Running;
    }
    if (step.kind == StepSpec::Start) {
        return Stage::Start;
    }
    if (step.leads) {
        return Stage::Lead;
    }
    if (followsAdviceToStart(steps, index)) {
        return step.kind == StepSpec::Check ? Stage::Running : Stage::Restart;
    }
    if (isBefore(StepSpec::Stop)) {
        return Stage::Confirm;
    }
    // An export saves records that a repair may give up, even the repair of another incident.
    if (step.kind == StepSpec::Export || isBefore(StepSpec::Repair)) {
        return Stage::Prepare;
    }

    // What remains is neither before a Stop nor before a Repair:
    //   - In a list with a Stop, it is work on the files of a stopped broker, and follows the repairs.
    //   - In a list without one, plain advice such as making room on the disk comes before the repairs, even if the
    //     list has it after a Repair mark.
    //   - A command, and every step after it, follows the repairs, because it could change the files on which they were
    //     rehearsed.
    const auto hasCommand = [](const Step& each) { return !each.command.empty(); };
    const bool isPlainAdvice =
        !indexOfKind(steps, StepSpec::Stop) && std::ranges::none_of(std::span(steps).first(index + 1), hasCommand);
    return isPlainAdvice ? Stage::Prepare : Stage::Manual;
}

/// The incidents must be added in ascending order.
void addIncident(Step& step, std::size_t incident)
{
    if (step.incidents.empty() || step.incidents.back() != incident) {
        step.incidents.push_back(incident);
    }
}

bool isStartDespiteLoss(const Step& step)
{
    return step.kind == StepSpec::Start && step.text.empty();
}

/// Appends to the step's incidents those of another step that it replaces.
void takeOverIncidents(Step& step, const Step& replaced)
{
    std::vector<std::size_t> incidents;
    std::ranges::set_union(replaced.incidents, step.incidents, std::back_inserter(incidents));
    step.incidents = std::move(incidents);
}

bool isSameWork(const Step& a, const Step& b)
{
    if (a.command.empty()) {
        return b.command.empty() && a.text == b.text;
    }
    if (a.command != b.command || a.brokers != b.brokers) {
        return false;
    }

    // Two incidents can ask for the same command on the same broker, each in words that name its own partition. Running
    // it once serves both. Any other step may say more than its command does, such as what to look for in the output or
    // on which host to run it, so its words must be equal too.
    const bool runsOnBroker = a.kind == StepSpec::Own && !a.brokers.empty();
    return runsOnBroker || a.text == b.text;
}

/// Appends the step to a stage. If the stage already has the same work, that step serves this incident too. Returns
/// where the step is.
std::vector<Step>::iterator addOnce(std::vector<Step>& steps, const Step& step, std::size_t incident)
{
    auto same = std::ranges::find_if(steps, [&step](const Step& each) { return isSameWork(step, each); });
    if (same == steps.end()) {
        same = steps.insert(same, step);
    } else if (same->partition != step.partition) {
        same->partition.clear(); // the step is now about several partitions
    }
    // The same words can be mere advice for one incident, and forbid a start for another.
    if (step.kind == StepSpec::Hold && same->kind == StepSpec::Own) {
        same->kind = StepSpec::Hold;
    }

    for (const std::size_t broker : step.brokers) {
        if (std::ranges::count(same->brokers, broker) == 0) {
            same->brokers.push_back(broker);
        }
    }
    addIncident(*same, incident);
    return same;
}

class StepOrder {
public:
    StepOrder(std::span<const StepBroker> brokers, const Command& checkCommand)
        : brokers_(brokers)
        , check_{.text = sentence(CORE_TEXT("core", "Check again.")), .kind = StepSpec::Check}
    {
        setCommand(check_, checkCommand);
    }

    /// Sorts the steps of one incident into the stages.
    void add(std::size_t incident, const std::vector<Step>& steps)
    {
        const std::optional<std::size_t> stop = indexOfKind(steps, StepSpec::Stop);
        const bool holdsForFinalLoss = std::ranges::any_of(steps, isStartDespiteLoss);
        for (std::size_t i = 0; i < steps.size(); ++i) {
            Step step = steps[i];
            const Stage stage = stageOf(steps, i);
            if (forbidsStart(step)) {
                hasHoldThatCheckLifts_ = hasHoldThatCheckLifts_ || !holdsForFinalLoss;
            }

            if (isStartDespiteLoss(step)) {
                addStartDespiteLoss(step, incident);
            } else if (stage == Stage::Running) {
                addAfterStart(std::move(step), incident);
            } else if (stage == Stage::Restart) {
                addToRestart(step, incident);
            } else if (step.kind == StepSpec::Check) {
                addIncident(check_, incident);
            } else if (i == stop) {
                for (const std::size_t broker : step.brokers) {
                    incidentsOfStopped_[broker].insert(incident);
                }
                jointStop_.add(step);
            } else if (step.kind != StepSpec::Repair) { // finish() gets the commands that this mark stands for
                // A step after the stop is done in the turn of the brokers that its incident stops.
                const bool precedesTurns = stage == Stage::Lead || stage == Stage::Confirm;
                if (stop && !precedesTurns && !step.hostOfBroker) {
                    step.brokers = steps[*stop].brokers;
                }
                addOnce(stages_[stage], step, incident);
            }
        }
    }

    /// Writes the procedure.
    std::vector<Step> finish(std::vector<Step> repairs) &&
    {
        jointStop_.addRepairs(repairs);
        stages_[Stage::Repair] = std::move(repairs);
        procedure_ = std::move(stages_[Stage::Lead]);
        std::ranges::move(stages_[Stage::Confirm], std::back_inserter(procedure_));

        const std::vector<Turn> turns = divideIntoTurns();
        for (const Turn& turn : turns) {
            const bool isFirst = &turn == &turns.front();
            const bool isLast = &turn == &turns.back();
            if (!turn.empty()) {
                procedure_.push_back(stopStep(turn));
            }
            // Of the steps that belong to no turn, the preparations come before all repairs, and the others last.
            appendWork(Stage::Prepare, turn, /*takesUnassigned=*/isFirst);
            appendWork(Stage::Repair, turn, /*takesUnassigned=*/isLast);
            appendWork(Stage::Manual, turn, /*takesUnassigned=*/isLast);
            if (!isLast) {
                procedure_.push_back(startStep(turn));
            }
        }

        appendClosingCheck(turns.back());
        appendStartsOfIncidents();
        appendAdviceToStart();
        appendStartDespiteLoss();
        appendWorkOnRunningCluster();
        dropReminderAfterCheck();
        return std::move(procedure_);
    }

private:
    void addAfterStart(Step step, std::size_t incident)
    {
        // A Check is only a mark, and this one is not merged into the closing check, so it needs words and a command.
        if (step.kind == StepSpec::Check) {
            step = withCommand({.text = check_.text, .kind = StepSpec::Check}, commandOfStep(check_));
        }
        step.needsCluster = true;
        addOnce(stages_[Stage::Running], step, incident);
    }

    void addStartDespiteLoss(const Step& mark, std::size_t incident)
    {
        for (const std::size_t broker : mark.brokers) {
            if (!brokers_[broker].running) {
                heldForFinalLoss_.insert(broker);
                addIncident(startDespiteLoss_, incident);
            }
        }
    }

    /// Lists of this stage end alike, as with a look at the new server log. Such a step waits for all that ask for it.
    void addToRestart(const Step& step, std::size_t incident)
    {
        std::vector<Step>& steps = stages_[Stage::Restart];
        const auto added = addOnce(steps, step, incident);
        std::rotate(added, std::next(added), steps.end());
    }

    /// Returns one turn for the brokers that are down, and then one for each running broker. If no broker must be
    /// stopped, there is one empty turn, which takes all the work.
    std::vector<Turn> divideIntoTurns() const
    {
        Turn down;
        std::vector<Turn> turns;
        for (const auto& [broker, incidents] : incidentsOfStopped_) {
            if (brokers_[broker].running && !jointStop_.includes(broker)) {
                turns.push_back({broker});
            } else {
                down.push_back(broker);
            }
        }

        // The worst problem is repaired first. Stopping another broker before that could get its replica elected.
        const auto firstIncidentOf = [this](const Turn& turn) { return *incidentsOfStopped_.at(turn.front()).begin(); };
        std::ranges::stable_sort(turns, {}, firstIncidentOf);

        if (!down.empty() || turns.empty()) {
            turns.insert(turns.begin(), std::move(down));
        }
        return turns;
    }

    /// Appends the steps of a stage that concern a broker of this turn. With `takesUnassigned`, also appends those that
    /// concern no broker of any turn.
    void appendWork(Stage stage, const Turn& turn, bool takesUnassigned)
    {
        const auto isInAnyTurn = [this](std::size_t broker) { return incidentsOfStopped_.contains(broker); };
        const auto isInThisTurn = [&turn](std::size_t broker) { return std::ranges::count(turn, broker) > 0; };
        for (Step step : stages_[stage]) {
            const auto inAnyTurn = std::ranges::count_if(step.brokers, isInAnyTurn);
            const auto inThisTurn = std::ranges::count_if(step.brokers, isInThisTurn);
            const bool isDue = inAnyTurn == 0 ? takesUnassigned : inThisTurn > 0;
            if (!isDue) {
                continue;
            }

            // A step for brokers of several turns is repeated in each. A repair command covers the whole case, and
            // would seem to do all its work the first time, so it gets a note. Other steps are repeated unchanged.
            if (stage == Stage::Repair && inThisTurn < inAnyTurn) {
                step.text = sentence(CORE_TEXT("core", "For %1 only, since a repair skips running brokers: %2"),
                                     {arg::text(namesOf(turn)), arg::text(step.text)});
                std::erase_if(step.brokers, std::not_fn(isInThisTurn));
            }
            procedure_.push_back(std::move(step));
        }
    }

    /// Appends the check that ends the work on the files, if any incident asks for one.
    void appendClosingCheck(const Turn& lastTurn)
    {
        if (check_.incidents.empty()) {
            return;
        }

        // The same step starts the last turn's brokers, unless an incident has its own words for that. Such words stand
        // for the start of all these brokers, and follow this check whichever turn their own broker was in.
        if (!lastTurn.empty() && stages_[Stage::Start].empty()) {
            check_.text = checkAndStartText(lastTurn);
            check_.startsBroker = true;
        }

        // A later check has the same command, and would look like this step printed twice.
        for (Step& later : stages_[Stage::Running]) {
            if (later.kind == StepSpec::Check) {
                later.text = sentence(CORE_TEXT("core", "Check again after startup."));
            }
        }
        procedure_.push_back(std::move(check_));
    }

    Text checkAndStartText(const Turn& turn) const
    {
        if (isClusterDown(turn)) {
            return sentence(CORE_TEXT("core", "Check again, then start the brokers."));
        }
        return sentence(CORE_TEXT("core", "Check again, then start %1."), {arg::text(namesOf(turn))});
    }

    void appendStartsOfIncidents()
    {
        for (Step& step : stages_[Stage::Start]) {
            // Step::isShared() takes a Start for part of the whole procedure, and shows it even where its incident is
            // left out. This one is the advice of its incident.
            step.kind = StepSpec::Own;
            step.startsBroker = true;
            procedure_.push_back(std::move(step));
        }
    }

    /// Such advice is general, so it waits for all work on the files, and for the start that ends that work.
    void appendAdviceToStart()
    {
        const bool haveBrokersStarted = std::ranges::any_of(procedure_, &Step::startsBroker);
        for (Step& step : stages_[Stage::Restart]) {
            takeOverEarlierMention(step);
            step.needsCluster = haveBrokersStarted;
            if (!step.startsBroker) {
                procedure_.push_back(std::move(step));
                continue;
            }
            if (haveBrokersStarted) {
                step.text = sentence(CORE_TEXT("core", "For a problem that remains after the startup: %1"),
                                     {arg::text(step.text)});
            }
            procedure_.push_back(std::move(step));
        }
    }

    /// Any other hold or start leads to a later check, which offers this start once only the final loss is left.
    void appendStartDespiteLoss()
    {
        if (heldForFinalLoss_.empty() || hasHoldThatCheckLifts_ ||
            std::ranges::any_of(procedure_, &Step::startsBroker)) {
            return;
        }

        const Turn held(heldForFinalLoss_.begin(), heldForFinalLoss_.end());
        const Text brokers = isClusterDown(held) ? sentence(CORE_TEXT("core", "the brokers")) : namesOf(held);
        startDespiteLoss_.text =
            sentence(CORE_TEXT("core", "If you have restored any directory, check again. Start %1 without the missing "
                                       "directories only when you are sure that no copy is left. Every check before "
                                       "that startup still reports the loss."),
                     {arg::text(brokers)});
        procedure_.push_back(std::move(startDespiteLoss_));
    }

    /// Another incident may end with the same verification. It is made once, after the start.
    void takeOverEarlierMention(Step& step)
    {
        const auto isSameAdvice = [&step](const Step& each) {
            return each.kind == StepSpec::Own && isSameWork(step, each);
        };
        const auto earlier = std::ranges::find_if(procedure_, isSameAdvice);
        if (earlier == procedure_.end()) {
            return;
        }
        takeOverIncidents(step, *earlier);
        if (step.partition != earlier->partition) {
            step.partition.clear();
        }
        procedure_.erase(earlier);
    }

    void appendWorkOnRunningCluster()
    {
        // A check that ends one incident's steps on the running cluster waits for those of the others.
        std::vector<Step>& steps = stages_[Stage::Running];
        std::stable_partition(steps.begin(), steps.end(),
                              [](const Step& step) { return step.kind != StepSpec::Check; });
        // What is left to a later check comes after all that can be done now.
        std::stable_partition(steps.begin(), steps.end(),
                              [](const Step& step) { return step.role != StepRole::WithheldAdvice; });
        std::ranges::move(steps, std::back_inserter(procedure_));
    }

    /// The reminder of withheld advice only asks for a check, so a check that ends the procedure serves for it.
    void dropReminderAfterCheck()
    {
        if (procedure_.size() < 2 || procedure_.back().role != StepRole::WithheldAdvice) {
            return;
        }
        Step& last = procedure_[procedure_.size() - 2];
        if (runsCheck(last)) {
            takeOverIncidents(last, procedure_.back());
            procedure_.pop_back();
        }
    }

    Step stopStep(const Turn& turn) const
    {
        return {.text = stopText(turn), .kind = StepSpec::Stop, .brokers = turn, .incidents = incidentsOfTurn(turn)};
    }

    Text stopText(const Turn& turn) const
    {
        const auto runs = [this](std::size_t broker) { return brokers_[broker].running; };
        const auto runsAndStopsJointly = [&](std::size_t broker) {
            return runs(broker) && jointStop_.includes(broker);
        };
        if (std::ranges::any_of(turn, runsAndStopsJointly)) {
            return jointStop_.text(turn, runs, [this](const Turn& brokers) { return namesOf(brokers); });
        }
        const StepBroker& broker = brokers_[turn.front()]; // a running broker is alone in its turn
        if (!broker.running) {
            const Text names = isClusterDown(turn) ? sentence(CORE_TEXT("core", "the brokers")) : namesOf(turn);
            return sentence(broker.proof.isSafeAlready ? CORE_TEXT("core", "Keep %1 stopped during the repair.")
                                                       : CORE_TEXT("core", "Keep %1 stopped."),
                            {arg::text(names)});
        }

        Text stop = sentence(CORE_TEXT("core", "Stop %1."), {arg::text(namesOf(turn))});
        if (broker.warning.empty()) {
            return stop;
        }
        return sentence(CORE_TEXT("core", "%1 %2"), {arg::text(stop), arg::text(broker.warning)});
    }

    /// Returns the start between two turns. The brokers must be back in the ISR before the next one is stopped.
    Step startStep(const Turn& turn) const
    {
        const Text text = sentence(CORE_TEXT("core", "Start %1, and wait until this command lists no partitions."),
                                   {arg::text(namesOf(turn))});
        return withCommand(
            {.text = text, .kind = StepSpec::Start, .startsBroker = true, .incidents = incidentsOfTurn(turn)},
            Command(kAwaitIsr));
    }

    std::vector<std::size_t> incidentsOfTurn(const Turn& turn) const
    {
        std::set<std::size_t> all;
        for (const std::size_t broker : turn) {
            const std::set<std::size_t>& incidents = incidentsOfStopped_.at(broker);
            all.insert(incidents.begin(), incidents.end());
        }
        return {all.begin(), all.end()};
    }

    /// Whether the turn's first broker has peers, and no broker of the case runs. The steps then speak of "the
    /// brokers". A running broker of another cluster makes this false too, and the steps then name their brokers.
    bool isClusterDown(const Turn& turn) const
    {
        return brokers_[turn.front()].hasPeers && std::ranges::none_of(brokers_, &StepBroker::running);
    }

    Text namesOf(const Turn& turn) const { return namesOfBrokers(turn, brokers_); }

    std::span<const StepBroker> brokers_;
    Step check_;                                                      // the closing check
    std::map<std::size_t, std::set<std::size_t>> incidentsOfStopped_; // for each broker that an incident stops
    std::map<Stage, std::vector<Step>> stages_;
    JointStop jointStop_;
    bool hasHoldThatCheckLifts_ = false;
    std::set<std::size_t> heldForFinalLoss_; // the stopped brokers that `startDespiteLoss_` starts
    Step startDespiteLoss_{.startsBroker = true, .role = StepRole::OwnDecision};
    std::vector<Step> procedure_;
};

} // namespace

Text namesOfBrokers(const std::vector<std::size_t>& named, std::span<const StepBroker> brokers)
{
    const bool isOne = named.size() == 1;
    if (!brokers[named.front()].host.empty()) {
        std::vector<Text> hosts;
        hosts.reserve(named.size());
        for (const std::size_t broker : named) {
            hosts.push_back(sentence("%1", {arg::name(brokers[broker].host)}));
        }
        return sentence(isOne ? CORE_TEXT("core", "the broker on %1") : CORE_TEXT("core", "the brokers on %1"),
                        {arg::text(listPhrase(hosts, hosts.size()))});
    }

    std::vector<std::int32_t> nodes;
    for (const std::size_t i : named) {
        const StepBroker& broker = brokers[i];
        // An ID only helps if there are other brokers to tell this one from.
        if (!broker.node || !broker.hasPeers) {
            return sentence(isOne ? CORE_TEXT("core", "the broker") : CORE_TEXT("core", "the brokers"));
        }
        nodes.push_back(*broker.node);
    }
    return nodesPhrase(nodes);
}

bool runsCheck(const Step& step)
{
    // A check with further paths is plain advice, because the kinds for checks repeat the command of the case.
    return step.kind == StepSpec::Check || step.kind == StepSpec::Recheck || commandOfStep(step).isSeglens("check");
}

std::vector<Step> orderSteps(std::span<const std::vector<Step>> byIncident, std::vector<Step> repairs,
                             std::span<const StepBroker> brokers, const Command& checkCommand)
{
    StepOrder order(brokers, checkCommand);
    const std::vector<std::vector<Step>> allowed = withoutForbiddenStarts(byIncident);
    for (std::size_t i = 0; i < allowed.size(); ++i) {
        order.add(i, allowed[i]);
    }
    return std::move(order).finish(std::move(repairs));
}

} // namespace core
