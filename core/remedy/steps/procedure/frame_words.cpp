#include "core/remedy/steps/procedure/frame_words.h"

#include <algorithm>

namespace core {

Text act::wordsOf(const Stop& /*stop*/, const Wording& wording)
{
    const BrokerIndexes& brokers = wording.action.brokers;
    if (std::ranges::any_of(brokers, [&wording](std::size_t i) { return wording.places[i].running; })) {
        return sentence(TR("Stop %1."), {wording.names(brokers)});
    }

    const auto isSafe = [&wording](std::size_t i) { return wording.places[i].proof.isSafeAlready; };
    const TextArg names =
        isWholeClusterDown(wording.places) ? arg::text(sentence(TR("the brokers"))) : wording.names(brokers);
    return sentence(std::ranges::all_of(brokers, isSafe) ? TR("Keep %1 stopped during the repair.")
                                                         : TR("Keep %1 stopped."),
                    {names});
}

Text conditionOfKeepingStopped(const Wording& wording)
{
    const BrokerIndexes& brokers = wording.action.brokers;
    if (std::ranges::any_of(brokers, [&wording](std::size_t i) { return wording.places[i].running; })) {
        return {};
    }
    if (isWholeClusterDown(wording.places)) {
        return sentence(TR("the brokers are stopped"));
    }
    if (brokers.size() == 1 && wording.places[brokers.front()].node && wording.places[brokers.front()].host.empty()) {
        return sentence(TR("broker %1 is stopped"), {arg::number(*wording.places[brokers.front()].node)});
    }
    return sentence(brokers.size() > 1 ? TR("%1 are stopped") : TR("%1 is stopped"), {wording.names(brokers)});
}

Text act::wordsOf(const StopTogether& stop, const Wording& wording)
{
    BrokerIndexes first;
    BrokerIndexes later;
    BrokerIndexes down;
    for (const std::size_t broker : wording.action.brokers) {
        if (!wording.places[broker].running) {
            down.push_back(broker);
        } else if (std::ranges::count(stop.damaged, broker) > 0) {
            first.push_back(broker);
        } else {
            later.push_back(broker);
        }
    }

    const Text keep = down.empty() ? Text() : sentence(TR("Keep %1 stopped."), {wording.names(down)});
    if (first.empty() || later.empty()) {
        return followedBy(keep, sentence(TR("Stop %1 now."), {wording.names(first.empty() ? later : first)}));
    }
    return followedBy(
        keep, sentence(TR("Stop %1 now, and %2 right afterwards."), {wording.names(first), wording.names(later)}));
}

Text act::wordsOf(const CheckAgain& /*action*/, const Wording& wording)
{
    return sentence(wording.action.needsCluster ? TR("Check again after startup.") : TR("Check again."));
}

Text act::wordsOf(const Preview& /*action*/, const Wording& wording)
{
    // Running brokers take turns, and each turn has the same command.
    const Action& preview = wording.action;
    const bool takesTurns = wording.places.size() > 1 && std::ranges::any_of(wording.places, &StepBroker::running);
    return takesTurns && preview.host.empty() && !preview.brokers.empty()
               ? sentence(TR("Preview the startup of %1."), {wording.names(preview.brokers)})
               : sentence(TR("Preview the startup."));
}

Text caveat::wordsOf(const OutageOfStop& /*caveat*/, const Wording& wording)
{
    if (wording.action.what.is<act::StopTogether>()) {
        return sentence(TR("Their partitions go offline, but a broker left running can delete its copy of the "
                           "missing records at its next retention check (every 5 minutes by default)."));
    }

    Text outage;
    for (const std::size_t broker : wording.action.brokers) {
        outage = followedBy(outage, wording.places[broker].warning);
    }
    return outage;
}

} // namespace core
