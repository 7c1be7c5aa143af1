#include "core/diagnosis/adoption/adoption_findings.h"

#include <algorithm>

#include "core/diagnosis/adoption/old_replicas.h"

namespace core {

AdoptedPartitions adoptedPartitionsWhere(const Adoption& adoption,
                                         const std::function<bool(const AdoptedPartition&)>& test)
{
    AdoptedPartitions found;
    for (const AdoptedPartition& partition : adoption.partitions) {
        if (test(partition)) {
            found.push_back(&partition);
        }
    }
    std::stable_partition(found.begin(), found.end(),
                          [](const AdoptedPartition* each) { return !hasInternalTopicName(each->key.topic); });
    return found;
}

void addFindingPerLogDir(std::vector<FindingDraft>& findings, const char* id, Severity severity,
                         const AdoptedPartitions& affected, const DescribeAdopted& describe)
{
    std::set<std::size_t> reportedLogDirs;
    for (const AdoptedPartition* const partition : affected) {
        for (const AdoptedPartition::Target& target : partition->targets) {
            if (reportedLogDirs.contains(target.logDir)) {
                continue;
            }
            reportedLogDirs.insert(target.logDir);

            FindingDraft& finding = findings.emplace_back(id, severity);
            finding.logDir = static_cast<std::uint32_t>(target.logDir);
            // If the partition dir does not exist there yet, the finding is shown at the log dir.
            finding.dir = target.files ? target.files->dir : "";
            finding.fact("partition", partition->key.shown()).fact("partitions", affected.size());
            if (describe) {
                describe(finding, *partition);
            }
        }
    }
}

} // namespace core
