#include "core/remedy/steps/procedure/places.h"

#include <algorithm>

#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

Text namesOfBrokers(const BrokerIndexes& named, std::span<const StepBroker> brokers)
{
    if (named.empty() || brokers.empty()) {
        return sentence(TR("the broker"));
    }

    const bool isOne = named.size() == 1;
    if (!brokers[named.front()].host.empty()) {
        std::vector<Text> hosts;
        hosts.reserve(named.size());
        for (const std::size_t broker : named) {
            hosts.push_back(sentence("%1", {arg::name(brokers[broker].host)}));
        }
        return sentence(isOne ? TR("the broker on %1") : TR("the brokers on %1"), {listPhrase(hosts, hosts.size())});
    }

    std::vector<std::int32_t> nodes;
    for (const std::size_t i : named) {
        const StepBroker& broker = brokers[i];
        // An ID only helps if there are other brokers to tell this one from.
        if (!broker.node || !broker.hasPeers) {
            return sentence(isOne ? TR("the broker") : TR("the brokers"));
        }
        nodes.push_back(*broker.node);
    }
    return nodesPhrase(nodes);
}

bool isWholeClusterDown(std::span<const StepBroker> brokers)
{
    return std::ranges::any_of(brokers, &StepBroker::hasPeers) && std::ranges::none_of(brokers, &StepBroker::running);
}

} // namespace core
