#include "core/steps/stop_warning.h"

#include <algorithm>

#include "core/health/replicas/replica_findings.h"

namespace core {

namespace {

Text outageWithout(const ClusterState& cluster, std::int32_t node, const std::set<std::int32_t>& stopped,
                   const std::function<std::int64_t(const std::string&)>& minIsrOf)
{
    const auto staysUp = [&](std::int32_t other) { return other != node && !stopped.contains(other); };
    if (cluster.quorum.brokers.size() < 2) {
        return {};
    }
    const auto& voters = cluster.quorum.voters;
    if (voters.contains(node) &&
        2 * std::ranges::count_if(voters, [&](const auto& each) { return staysUp(each.first); }) <=
            std::ssize(voters)) {
        return sentence(CORE_TEXT("core", "Until it is back, the controller quorum has no majority, so no leader can "
                                          "be elected and the cluster can go offline."));
    }
    std::vector<Text> offline;
    std::vector<Text> readOnly;
    for (const auto& [id, topic] : cluster.topics) {
        const std::int64_t minIsr = minIsrOf(topic.name);
        for (const auto& [number, partition] : topic.partitions) {
            const std::int64_t left = std::ranges::count_if(partition.isr, staysUp);
            if (std::ranges::count(partition.isr, node) > 0 &&
                left < std::min<std::int64_t>(minIsr, std::ssize(partition.replicas))) {
                (left == 0 ? offline : readOnly)
                    .push_back(sentence("%1-%2", {arg::path(topic.name), arg::number(number)}));
            }
        }
    }
    if (!offline.empty()) {
        return sentence(CORE_TEXT("core", "Until it is back, this takes %1 offline."),
                        {arg::text(listPhrase(offline))});
    }
    return readOnly.empty() ? Text()
                            : sentence(CORE_TEXT("core", "Until it is back, writes with acks=all fail for %1."),
                                       {arg::text(listPhrase(readOnly))});
}

} // namespace

Text stopWarning(const ClusterState& cluster, std::int32_t node, const std::set<std::int32_t>& stopped,
                 const std::function<std::int64_t(const std::string&)>& minIsrOf)
{
    const Text outage = outageWithout(cluster, node, stopped, minIsrOf);
    std::vector<std::int32_t> down(stopped.begin(), stopped.end());
    std::erase(down, node);
    return outage.empty() || down.empty()
               ? outage
               : sentence(
                     CORE_TEXT("core",
                               "%1 The cluster is already running without %2, so bring that back first if you can."),
                     {arg::text(outage), arg::text(nodesPhrase(down))});
}

} // namespace core
