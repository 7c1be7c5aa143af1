#include "core/advice/step_order.h"

#include <algorithm>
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

void addOnce(std::vector<Step>& steps, const Step& step, std::size_t incident)
{
    auto same = std::ranges::find_if(steps, [&](const Step& each) {
        return each.text == step.text && each.command == step.command && each.brokers == step.brokers;
    });
    if (same == steps.end()) {
        same = steps.insert(same, step);
    } else if (same->partition != step.partition) {
        same->partition.clear();
    }
    addIncident(*same, incident);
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
        const auto repair = std::ranges::find(steps, StepSpec::Repair, &Step::kind);
        const auto check = std::ranges::find(steps, StepSpec::Check, &Step::kind);
        for (auto at = steps.begin(); at != steps.end(); ++at) {
            Step step = *at;
            held_ = held_ || step.kind == StepSpec::Hold;
            if (step.needsCluster || at > check) {
                step = step.kind == StepSpec::Check ? Step{check_.text, check_.command, {}, StepSpec::Check} : step;
                step.needsCluster = true;
                addOnce(onCluster_, step, incident);
            } else if (at == check) {
                addIncident(check_, incident);
            } else if (at == stop) {
                for (const std::size_t broker : step.brokers) {
                    stops_[broker].insert(incident);
                }
            } else if (stop != steps.end() && at < stop) {
                addOnce(first_, step, incident);
            } else if (at != repair) {
                step.brokers = stop != steps.end() ? stop->brokers : step.brokers;
                const bool prepares = step.kind == StepSpec::Export || (repair != steps.end() && at < repair);
                addOnce(prepares ? beforeRepairs_ : afterRepairs_, step, incident);
            }
        }
    }

    std::vector<Step> finish(std::vector<Step> repairs) &&
    {
        std::vector<Step> work = std::move(beforeRepairs_);
        std::ranges::move(repairs, std::back_inserter(work));
        std::ranges::move(afterRepairs_, std::back_inserter(work));
        std::vector<Step> all = std::move(first_);
        const std::vector<std::vector<std::size_t>> turns = takeTurns();
        for (const std::vector<std::size_t>& turn : turns) {
            const bool last = &turn == &turns.back();
            const Step stop = turn.empty() ? Step() : all.emplace_back(stopStep(turn));
            std::ranges::copy_if(work, std::back_inserter(all), [&](const Step& step) {
                const bool tied =
                    std::ranges::any_of(step.brokers, [this](std::size_t i) { return stops_.contains(i); });
                return tied ? std::ranges::find_first_of(step.brokers, turn) != step.brokers.end() : last;
            });
            if (!last) {
                all.push_back({sentence(CORE_TEXT("core", "Start %1, and wait until this command lists no partition."),
                                        {arg::text(namesOf(turn))}),
                               kAwaitIsr,
                               {},
                               StepSpec::Start});
                all.back().incidents = stop.incidents;
            }
        }
        addCheck(all, turns.back());
        // A check that ends one incident's steps on the running cluster waits for those of the others.
        std::ranges::stable_sort(onCluster_, {}, [](const Step& step) { return step.kind == StepSpec::Check; });
        std::ranges::move(onCluster_, std::back_inserter(all));
        return all;
    }

private:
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
        if (!lastTurn.empty() && !held_) {
            check_.text = isClusterDown(lastTurn) ? sentence(CORE_TEXT("core", "Check again, then start the brokers."))
                                                  : sentence(CORE_TEXT("core", "Check again, then start %1."),
                                                             {arg::text(namesOf(lastTurn))});
        }
        all.push_back(std::move(check_));
    }

    std::span<const StepBroker> brokers_;
    Step check_;
    std::map<std::size_t, std::set<std::size_t>> stops_; // the incidents of each broker
    std::vector<Step> first_;
    std::vector<Step> beforeRepairs_;
    std::vector<Step> afterRepairs_;
    std::vector<Step> onCluster_;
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
