#include "core/diagnosis/affected/partition_evidence.h"

#include <algorithm>

#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/replica_states/acks_one.h"
#include "core/diagnosis/replica_states/put_back_records.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/io/path.h"

namespace core {

bool PartitionEvidence::hasProblem(Traits traits) const
{
    return std::ranges::any_of(problems, [traits](const Finding* each) { return each->has(traits); });
}

bool PartitionEvidence::hasOnlyRecords() const
{
    // A replica without readable records cannot tell, so it does not count against the others.
    const auto says = [](const ReplicaAccount* each) { return each->account.onlyRecords; };
    const auto agrees = [](const ReplicaAccount* each) {
        return each->account.onlyRecords || each->account.count(OffsetState::Readable) == 0;
    };
    return std::ranges::any_of(replicas, says) && std::ranges::all_of(replicas, agrees);
}

const Account* PartitionEvidence::accountIn(std::size_t logDir) const
{
    const auto found = std::ranges::find(replicas, logDir, &ReplicaAccount::logDir);
    return found != replicas.end() ? &(*found)->account : nullptr;
}

OffsetSet PartitionEvidence::onAnyReplica(const std::function<bool(const AccountRange&)>& holds) const
{
    OffsetSet all;
    for (const ReplicaAccount* const replica : replicas) {
        all = all | offsetsWhere(replica->account, holds);
    }
    return all;
}

OffsetSet PartitionEvidence::onAnyReplica(OffsetState state) const
{
    return onAnyReplica([state](const AccountRange& range) { return range.state == state; });
}

OffsetSet PartitionEvidence::divergedIn(std::size_t logDir) const
{
    for (std::size_t i = 0; compared != nullptr && i < compared->comparison.needs.size(); ++i) {
        const ReplicaState& replica = compared->partition.replicas[i];
        const ReplicaNeeds& needs = compared->comparison.needs[i];
        if (replica.logDir == logDir) {
            // A replica with another topic ID, as after the topic was created again, differs from its start.
            const Offset from = needs.otherTopic ? replica.start : needs.divergedAt.value_or(replica.end);
            return OffsetSet({{from, replica.end},
                              acksOneTailOf(compared->partition, compared->comparison, i),
                              putBackOffsetsOf(compared->partition, i)});
        }
    }

    // Compacted replicas can differ only in their keys. The assessment then keeps no comparison.
    for (const Finding* const problem : problems) {
        const auto from = problem->has(Trait::Replicas) ? problem->evidence.find("offset") : std::nullopt;
        if (from && problem->logDir == logDir) {
            return OffsetSet({{Offset{from->number}, Offset{INT64_MAX}}});
        }
    }
    return {};
}

Result<PartitionDir> PartitionEvidence::filesIn(const Case& subject, std::size_t logDir) const
{
    return glancePartition(subject.logDirs().at(logDir).directory, name, std::make_shared<const RootState>());
}

Result<PartitionDir> RootsOfCase::glance(std::size_t logDir, const std::string& partition)
{
    const std::shared_ptr<const Directory>& directory = case_.logDirs().at(logDir).directory;
    if (!roots_.contains(logDir)) {
        roots_.emplace(logDir, readRoot(*directory));
    }
    const auto& root = roots_.at(logDir);
    return root ? glancePartition(directory, partition, root.value()) : root.error();
}

EvidenceByPartition evidenceByPartition(std::span<const Finding> findings, std::span<const ReplicaAccount> accounts,
                                        const std::function<bool(const std::string&)>& isWanted)
{
    EvidenceByPartition all;
    for (const Finding& finding : findings) {
        const std::string name = isProblem(finding) ? lastName(finding.partition()) : std::string();
        if (!name.empty() && (!isWanted || isWanted(name))) {
            all[name].problems.push_back(&finding);
        }
    }
    for (const ReplicaAccount& replica : accounts) {
        if (const std::string name = lastName(replica.name); !isWanted || isWanted(name)) {
            all[name].replicas.push_back(&replica);
        }
    }
    for (auto& [name, evidence] : all) {
        evidence.name = name;
    }
    return all;
}

bool isInLogFile(const AccountRange& range)
{
    return range.state == OffsetState::Readable || range.state == OffsetState::Present;
}

bool isDamagedRange(const AccountRange& range)
{
    return isDamage(range.state);
}

} // namespace core
