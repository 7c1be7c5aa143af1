#include "core/steps/step_order.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>

#include "core/health/replicas/replica_findings.h"

namespace core {

namespace {

constexpr const char* kAwaitIsr =
    "kafka-topics.sh --bootstrap-server HOST:PORT --describe --under-replicated-partitions";

void addIncident(Step& step, std::size_t incident)
{
    if (step.incidents.empty() || step.incidents.back() != incident) {
        step.incidents.push_back(incident);
    }
}

bool isSameWork(const Step& a, const Step& b)
{
    if (a.command.empty()) {
        return b.command.empty() && a.text == b.text;
    }
    // The words may name what a command is for, but running it once on a broker serves all.
    const bool runsOnBroker = a.kind == StepSpec::Own && !a.brokers.empty();
    return std::tie(a.command, a.brokers) == std::tie(b.command, b.brokers) && (runsOnBroker || a.text == b.text);
}

void addOnce(std::vector<Step>& steps, const Step& step, std::size_t incident)
{
    auto same = std::ranges::find_if(steps, [&step](const Step& each) { return isSameWork(step, each); });
    if (same == steps.end()) {
        same = steps.insert(same, step);
    } else if (same->partition != step.partition) {
        same->partition.clear();
    }
    for (const std::size_t broker : step.brokers) {
        if (std::ranges::count(same->brokers, broker) == 0) {
            same->brokers.push_back(broker);
        }
    }
    addIncident(*same, incident);
}

enum class Stage : std::uint8_t { Confirm, Prepare, Repair, Manual, Start, Running };

/// `at` is one of an incident's steps.
Stage stageOf(const std::vector<Step>& steps, std::vector<Step>::const_iterator at)
{
    const auto find = [&steps](StepSpec::Kind kind) { return std::ranges::find(steps, kind, &Step::kind); };
    const auto precedes = [&](StepSpec::Kind kind) { return find(kind) != steps.end() && at < find(kind); };
    if (at->needsCluster || at > std::min(find(StepSpec::Check), find(StepSpec::Start))) {
        return Stage::Running;
    }
    if (at->kind == StepSpec::Start) {
        return Stage::Start;
    }
    if (precedes(StepSpec::Stop)) {
        return Stage::Confirm;
    }
    // Such as making room on the disk. A command could change what the repairs were rehearsed on.
    const bool plainAdvice = find(StepSpec::Stop) == steps.end() &&
                             std::all_of(steps.begin(), at + 1, [](const Step& each) { return each.command.empty(); });
    return at->kind == StepSpec::Export || precedes(StepSpec::Repair) || plainAdvice ? Stage::Prepare : Stage::Manual;
}

class StepOrder {
public:
    StepOrder(std::span<const StepBroker> brokers, const std::string& checkCommand)
        : brokers_(brokers)
        , check_{sentence(CORE_TEXT("core", "Check again.")), checkCommand, {}, StepSpec::Check}
    {
    }

    void add(std::size_t incident, const std::vector<Step>& steps)
    {
        const auto stop = std::ranges::find(steps, StepSpec::Stop, &Step::kind);
        for (auto at = steps.begin(); at != steps.end(); ++at) {
            Step step = *at;
            const Stage stage = stageOf(steps, at);
            held_ = held_ || step.kind == StepSpec::Hold;
            if (stage == Stage::Running) {
                step = step.kind == StepSpec::Check ? Step{check_.text, check_.command, {}, StepSpec::Check} : step;
                step.needsCluster = true;
                addOnce(of(stage), step, incident);
            } else if (step.kind == StepSpec::Check) {
                addIncident(check_, incident);
            } else if (at == stop) {
                for (const std::size_t broker : step.brokers) {
                    stops_[broker].insert(incident);
                }
            } else if (step.kind != StepSpec::Repair) {
                step.brokers = stage != Stage::Confirm && stop != steps.end() ? stop->brokers : step.brokers;
                addOnce(of(stage), step, incident);
            }
        }
    }

    std::vector<Step> finish(std::vector<Step> repairs) &&
    {
        of(Stage::Repair) = std::move(repairs);
        std::vector<Step> all = std::move(of(Stage::Confirm));
        const std::vector<std::vector<std::size_t>> turns = takeTurns();
        for (const std::vector<std::size_t>& turn : turns) {
            const bool last = &turn == &turns.back();
            const Step stop = turn.empty() ? Step() : all.emplace_back(stopStep(turn));
            addWork(all, Stage::Prepare, turn, &turn == &turns.front());
            addWork(all, Stage::Repair, turn, last);
            addWork(all, Stage::Manual, turn, last);
            if (!last) {
                const Text text =
                    sentence(CORE_TEXT("core", "Start %1, and wait until this command lists no partition."),
                             {arg::text(namesOf(turn))});
                all.push_back({unlessHeld(text), kAwaitIsr, {}, StepSpec::Start});
                all.back().incidents = stop.incidents;
            }
        }
        addCheck(all, turns.back());
        for (Step& step : of(Stage::Start)) {
            step.text = unlessHeld(step.text);
            step.kind = StepSpec::Own; // it belongs to its incident
            all.push_back(std::move(step));
        }
        // A check that ends one incident's steps on the running cluster waits for those of the others.
        std::ranges::stable_sort(of(Stage::Running), {}, [](const Step& step) { return step.kind == StepSpec::Check; });
        std::ranges::move(of(Stage::Running), std::back_inserter(all));
        return all;
    }

private:
    std::vector<Step>& of(Stage stage) { return stages_.at(static_cast<std::size_t>(stage)); }

    Text unlessHeld(const Text& start) const
    {
        return held_ ? sentence(CORE_TEXT("core", "Only when no earlier step or check forbids it any more: %1"),
                                {arg::text(start)})
                     : start;
    }

    /// The steps for these brokers, and with `takesRest` those that belong to none that is stopped.
    void addWork(std::vector<Step>& all, Stage stage, const std::vector<std::size_t>& turn, bool takesRest)
    {
        for (Step step : of(stage)) {
            const auto isStopped = [this](std::size_t i) { return stops_.contains(i); };
            const auto isInTurn = [&turn](std::size_t i) { return std::ranges::count(turn, i) > 0; };
            const auto stopped = std::ranges::count_if(step.brokers, isStopped);
            const auto inTurn = std::ranges::count_if(step.brokers, isInTurn);
            if (stopped > 0 ? inTurn == 0 : !takesRest) {
                continue;
            }
            if (stage == Stage::Repair && inTurn < stopped) {
                step.text = sentence(CORE_TEXT("core", "For %1 only, since a repair skips running brokers: %2"),
                                     {arg::text(namesOf(turn)), arg::text(step.text)});
                std::erase_if(step.brokers, std::not_fn(isInTurn));
            }
            all.push_back(std::move(step));
        }
    }

    /// The stopped brokers together, then each running one. One empty turn if none must be stopped.
    std::vector<std::vector<std::size_t>> takeTurns() const
    {
        std::vector<std::vector<std::size_t>> turns(1);
        for (const auto& each : stops_) {
            (brokers_[each.first].running ? turns.emplace_back() : turns.front()).push_back(each.first);
        }
        if (turns.size() > 1 && turns.front().empty()) {
            turns.erase(turns.begin());
        }
        return turns;
    }

    Text namesOf(const std::vector<std::size_t>& turn) const
    {
        if (!brokers_[turn.front()].host.empty()) {
            std::vector<Text> hosts;
            std::ranges::transform(turn, std::back_inserter(hosts),
                                   [this](std::size_t i) { return sentence("%1", {arg::name(brokers_[i].host)}); });
            return sentence(turn.size() == 1 ? CORE_TEXT("core", "the broker on %1")
                                             : CORE_TEXT("core", "the brokers on %1"),
                            {arg::text(listPhrase(hosts, hosts.size()))});
        }
        std::vector<std::int32_t> nodes;
        for (const std::size_t i : turn) {
            if (!brokers_[i].node || !brokers_[i].hasPeers) {
                return sentence(turn.size() == 1 ? CORE_TEXT("core", "the broker") : CORE_TEXT("core", "the brokers"));
            }
            nodes.push_back(*brokers_[i].node);
        }
        return nodesPhrase(nodes);
    }

    bool isClusterDown(const std::vector<std::size_t>& turn) const
    {
        return brokers_[turn.front()].hasPeers && std::ranges::none_of(brokers_, &StepBroker::running);
    }

    Step stopStep(const std::vector<std::size_t>& turn) const
    {
        const StepBroker& broker = brokers_[turn.front()];
        const TextArg names = arg::text(namesOf(turn));
        Step step{.text = isClusterDown(turn) ? sentence(CORE_TEXT("core", "Keep the brokers stopped."))
                          : !broker.running   ? sentence(CORE_TEXT("core", "Keep %1 stopped."), {names})
                                              : sentence(CORE_TEXT("core", "Stop %1."), {names}),
                  .kind = StepSpec::Stop,
                  .brokers = turn};
        if (broker.running && !broker.warning.empty()) {
            step.text = sentence(CORE_TEXT("core", "%1 %2"), {arg::text(step.text), arg::text(broker.warning)});
        }
        std::set<std::size_t> incidents;
        for (const std::size_t i : turn) {
            incidents.insert(stops_.at(i).begin(), stops_.at(i).end());
        }
        step.incidents.assign(incidents.begin(), incidents.end());
        return step;
    }

    void addCheck(std::vector<Step>& all, const std::vector<std::size_t>& lastTurn)
    {
        if (check_.incidents.empty()) {
            return;
        }
        if (!lastTurn.empty() && !held_ && of(Stage::Start).empty()) {
            check_.text = isClusterDown(lastTurn) ? sentence(CORE_TEXT("core", "Check again, then start the brokers."))
                                                  : sentence(CORE_TEXT("core", "Check again, then start %1."),
                                                             {arg::text(namesOf(lastTurn))});
        }
        for (Step& later : of(Stage::Running)) {
            if (later.kind == StepSpec::Check) {
                later.text = sentence(CORE_TEXT("core", "Check again after the start."));
            }
        }
        all.push_back(std::move(check_));
    }

    std::span<const StepBroker> brokers_;
    Step check_;
    std::map<std::size_t, std::set<std::size_t>> stops_; // the incidents of each broker
    std::array<std::vector<Step>, static_cast<std::size_t>(Stage::Running) + 1> stages_;
    bool held_ = false;
};

} // namespace

std::vector<Step> orderSteps(std::span<const std::vector<Step>> byIncident, std::vector<Step> repairs,
                             std::span<const StepBroker> brokers, const std::string& checkCommand)
{
    StepOrder order(brokers, checkCommand);
    for (std::size_t i = 0; i < byIncident.size(); ++i) {
        order.add(i, byIncident[i]);
    }
    return std::move(order).finish(std::move(repairs));
}

} // namespace core
