#include "core/repair/planner/vanished_partitions.h"

#include <map>

#include "core/health/catalogue/named_facts.h"

namespace core {

std::vector<ReplicaAccount> accountsOfVanished(const Assessment& assessment)
{
    std::map<std::string, std::vector<const Finding*>> problemsByPartition;
    for (const Finding& finding : assessment.findings) {
        if (isProblem(finding) && finding.has(Trait::Replicas) && !finding.dir.empty()) {
            problemsByPartition[lastName(finding.dir)].push_back(&finding);
        }
    }

    // A partition that has an account on any broker was read, and so has not vanished.
    for (const ReplicaAccount& replica : assessment.accounts) {
        if (problemsByPartition.empty()) { // only saves time
            break;
        }
        problemsByPartition.erase(lastName(replica.name));
    }

    std::vector<ReplicaAccount> accounts;
    for (const auto& [partition, problems] : problemsByPartition) {
        for (const Finding* const finding : problems) {
            // Only the finding about an absent replica has this offset, so the other kinds drop out here.
            const std::optional<Offset> end = formerEndOfAbsentReplica(*finding);
            const bool hadRecords = end && end->value > 0;
            if (!hadRecords) {
                continue;
            }
            // The range is only inferred, because retention may have deleted a part of it before.
            const AccountRange missing{.offsets = {Offset{0}, *end},
                                       .state = OffsetState::Missing,
                                       .location = AccountRange::Location::End,
                                       .inferred = true};
            accounts.push_back({.logDir = finding->logDir, .name = finding->dir, .account = {.ranges = {missing}}});
        }
    }
    return accounts;
}

} // namespace core
