#include "core/cluster/cluster_report.h"

#include "core/diagnosis/replicas/replica_findings.h"

namespace core {

std::map<std::size_t, std::vector<std::size_t>> ClusterReport::byHost(const CaseIncident& incident) const
{
    std::map<std::size_t, std::vector<std::size_t>> findings;
    for (const std::size_t i : incident.findings) {
        const std::size_t host = assessment.findings[i].input;
        findings[host].push_back(i);
    }
    return findings;
}

std::uint64_t ClusterReport::countOf(std::span<const std::size_t> findings) const
{
    std::uint64_t count = 0;
    for (const std::size_t i : findings) {
        count += sources[i].count;
    }
    return count;
}

Text hostsPhrase(const std::vector<std::string>& names)
{
    constexpr std::size_t kMostNamedHosts = 5;
    std::vector<Text> items;
    items.reserve(names.size());
    for (const std::string& name : names) {
        items.push_back(sentence("%1", {arg::name(name)}));
    }
    return listPhrase(items, kMostNamedHosts);
}

} // namespace core
