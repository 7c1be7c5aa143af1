#pragma once
// What a check knows about the records of one partition, on all of its replicas. Partitions are matched by their name
// alone, so two clusters in one case share the list of their orders-0.

#include <map>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/account.h"

namespace core {

struct SurveyedPartition;

/// It points into the findings, accounts and surveys that it was made from.
struct PartitionEvidence {
    std::string name = {};
    std::vector<const Finding*> problems = {};
    std::vector<const ReplicaAccount*> replicas = {};
    const SurveyedPartition* compared = nullptr; // null unless its replicas were compared and differ

    bool hasProblem(Traits traits) const;
    /// Whether the comparison has found a problem. It then knows better than any one replica what is lost.
    bool isDecidedByReplicas() const { return compared != nullptr && hasProblem(Trait::Replicas); }
    /// Whether each offset was a record, so that a count of offsets is exact.
    bool hasOnlyRecords() const;

    /// Null if that replica was not checked.
    const Account* accountIn(std::size_t logDir) const;
    OffsetSet onAnyReplica(const std::function<bool(const AccountRange&)>& holds) const;
    OffsetSet onAnyReplica(OffsetState state) const;
    /// The offsets of that replica from where it has diverged to its end.
    OffsetSet divergedIn(std::size_t logDir) const;
    /// Lists the files of a replica, without the root files of its log dir.
    Result<PartitionDir> filesIn(const Case& subject, std::size_t logDir) const;
};

/// Reads the root files of each log dir only once, since a power failure can hit thousands of partitions.
class RootsOfCase {
public:
    explicit RootsOfCase(const Case& subject)
        : case_(subject)
    {
    }
    Result<PartitionDir> glance(std::size_t logDir, const std::string& partition);

private:
    const Case& case_;
    std::map<std::size_t, Result<std::shared_ptr<const RootState>>> roots_;
};

using EvidenceByPartition = std::map<std::string, PartitionEvidence>;

/// Has the partitions for which `isWanted` is true, or all if it is empty.
EvidenceByPartition evidenceByPartition(std::span<const Finding> findings, std::span<const ReplicaAccount> accounts,
                                        const std::function<bool(const std::string&)>& isWanted = {});

/// Whether the range is in a .log file, read or not.
bool isInLogFile(const AccountRange& range);
bool isDamagedRange(const AccountRange& range);

} // namespace core
