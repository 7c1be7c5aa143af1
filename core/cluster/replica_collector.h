#pragma once
// Collects, during `check --jsonl` on a host, what a later merge needs to know about each replica.

#include <map>
#include <set>

#include "core/cluster/result_log_dir.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Listens to the events of a check (AssessEvents). A partition's findings must be added before the partition.
class ReplicaCollector {
public:
    /// `checkedCase` must outlive the collector.
    ReplicaCollector(const Case& checkedCase, RunContext context)
        : case_(checkedCase)
        , context_(std::move(context))
    {
    }

    /// Notes whether the finding is a reason to read its replica's batches again.
    void add(const Finding& finding);
    /// Lists the replica that was checked, unless its directory is a deleted, future or stray one.
    void add(const PartitionChecked& checked);
    /// Returns the log dirs, with the replicas that are absent and the given folders that are empty.
    std::vector<ResultLogDir> finish(const Assessment& assessment) &&;

private:
    bool hasSuspectFinding(const PartitionChecked& checked) const;
    /// Returns the entry of a log dir of the case, which is made at the first call.
    ResultLogDir& entryOf(std::size_t logDir, const RootState& root);
    /// Does the same after reading the root files. Returns null if they cannot be read.
    ResultLogDir* readEntryOf(std::size_t logDir);
    void addListedCommits(const Broker& broker);
    void markNewDisks(const Broker& broker, bool allDisksAreNew);
    void addAbsentReplica(const Broker& broker, const std::string& dir, std::size_t logDir);

    const Case& case_;
    RunContext context_;
    /// By log dir, the partitions with a finding that may mean lost batches.
    std::map<std::size_t, std::set<std::string>> suspectPartitions_;
    std::map<std::size_t, ResultLogDir> logDirs_; // by their index in the case
};

/// Whether the other replicas of the partition can decide about this problem or its repair.
bool concernsOtherReplicas(const Finding& finding);

} // namespace core
