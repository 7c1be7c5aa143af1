#include "core/remedy/steps/procedure/frame_words.h"

#include <algorithm>

namespace core {

Text act::wordsOf(const Stop& /*stop*/, const Wording& wording)
{
    const BrokerIndexes& brokers = wording.action.brokers;
    if (std::ranges::any_of(brokers, [&wording](std::size_t i) { return wording.places[i].running; })) {
        return sentence(CORE_TEXT("core", "Stop %1."), {wording.names(brokers)});
    }

    const auto isSafe = [&wording](std::size_t i) { return wording.places[i].proof.isSafeAlready; };
    const TextArg names = isWholeClusterDown(wording.places) ? arg::text(sentence(CORE_TEXT("core", "the brokers")))
                                                             : wording.names(brokers);
    return sentence(std::ranges::all_of(brokers, isSafe) ? CORE_TEXT("core", "Keep %1 stopped during the repair.")
                                                         : CORE_TEXT("core", "Keep %1 stopped."),
                    {names});
}

Text conditionOfKeepingStopped(const Wording& wording)
{
    const BrokerIndexes& brokers = wording.action.brokers;
    if (std::ranges::any_of(brokers, [&wording](std::size_t i) { return wording.places[i].running; })) {
        return {};
    }
    if (isWholeClusterDown(wording.places)) {
        return sentence(CORE_TEXT("core", "the brokers are stopped"));
    }
    if (brokers.size() == 1 && wording.places[brokers.front()].node && wording.places[brokers.front()].host.empty()) {
        return sentence(CORE_TEXT("core", "broker %1 is stopped"),
                        {arg::number(*wording.places[brokers.front()].node)});
    }
    return sentence(brokers.size() > 1 ? CORE_TEXT("core", "%1 are stopped") : CORE_TEXT("core", "%1 is stopped"),
                    {wording.names(brokers)});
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

    const Text keep = down.empty() ? Text() : sentence(CORE_TEXT("core", "Keep %1 stopped."), {wording.names(down)});
    if (first.empty() || later.empty()) {
        return followedBy(keep,
                          sentence(CORE_TEXT("core", "Stop %1 now."), {wording.names(first.empty() ? later : first)}));
    }
    return followedBy(keep, sentence(CORE_TEXT("core", "Stop %1 now, and %2 right afterwards."),
                                     {wording.names(first), wording.names(later)}));
}

Text act::wordsOf(const CheckAgain& /*action*/, const Wording& wording)
{
    return sentence(wording.action.needsCluster ? CORE_TEXT("core", "Check again after startup.")
                                                : CORE_TEXT("core", "Check again."));
}

Text act::wordsOf(const Preview& /*action*/, const Wording& wording)
{
    // Running brokers take turns, and each turn has the same command.
    const Action& preview = wording.action;
    const bool takesTurns = wording.places.size() > 1 && std::ranges::any_of(wording.places, &StepBroker::running);
    return takesTurns && preview.host.empty() && !preview.brokers.empty()
               ? sentence(CORE_TEXT("core", "Preview the startup of %1."), {wording.names(preview.brokers)})
               : sentence(CORE_TEXT("core", "Preview the startup."));
}

Text caveat::wordsOf(const OutageOfStop& /*caveat*/, const Wording& wording)
{
    if (wording.action.what.is<act::StopTogether>()) {
        return sentence(CORE_TEXT("core",
                                  "Their partitions go offline, but a broker left running can delete its copy of the "
                                  "missing records at its next retention check (every 5 minutes by default)."));
    }

    Text outage;
    for (const std::size_t broker : wording.action.brokers) {
        outage = followedBy(outage, wording.places[broker].warning);
    }
    return outage;
}

} // namespace core
