#pragma once
// What `check --jsonl` says about each replica, so that replicas can be compared without their files.

#include <set>

#include "core/health/assessment.h"
#include "core/replicas/replica_model.h"
#include "core/report/text/json_writer.h"

namespace core {

inline constexpr std::size_t kMaxListedEpochs = 16;
inline constexpr std::size_t kMaxListedHoles = 1000; // a replica with more is listed as unusable

struct NamedReplica {
    std::string partition = {}; // "orders-0"
    bool usable = false;        // otherwise only its topic ID is known
    ReplicaState state = {};
    std::optional<Offset> logStart = {};
    std::optional<Assignment> assignment = {};
    std::vector<Offset> markers = {};      // of transactions, which it lacks and the host's other files prove
    std::vector<SurveyedHole> givenUp = {}; // by repairs of a compacted log, where a gap need not show as a hole
};

/// A host's copy of the cluster metadata.
struct HostMetadata {
    std::pair<std::int64_t, std::int64_t> progress = {-1, -1}; // its last epoch (-1 if corrupt) and offset
    std::shared_ptr<const ElectionRules> rules = {};           // null: it has none
    bool dynamicQuorum = false;
};

struct LogDirReplicas {
    std::string clusterId = {};
    std::string path = {};
    ReplicaState broker = {}; // what its replicas have in common
    HostMetadata metadata = {};
    std::vector<NamedReplica> replicas = {};
    bool unused = false;          // it is a new disk, and the replicas that its host lacks belong here
    bool empty = false;           // not even formatted
    std::string checkedWith = {}; // the evidence and settings of the check, as the end of a command line
};

/// Collects the replicas during a check. A partition's findings must come before the partition. Only a replica whose
/// findings concern its batches is read again.
class ReplicaCollector {
public:
    /// `subject` must outlive it.
    ReplicaCollector(const Case& subject, RunContext context)
        : case_(subject)
        , context_(std::move(context))
    {
    }

    void add(const Finding& finding);
    void add(const PartitionChecked& one);
    /// With the replicas that are absent, and the given folders that are empty.
    std::vector<LogDirReplicas> finish() &&;

private:
    LogDirReplicas& entryOf(std::size_t logDir, const RootState& root);

    const Case& case_;
    RunContext context_;
    std::set<std::pair<std::size_t, std::string>> damaged_;
    std::map<std::size_t, LogDirReplicas> logDirs_;
};

/// Whether the other replicas can decide about this problem or its repair.
bool concernsOtherReplicas(const Finding& finding);

void writeLogDirReplicas(JsonWriter& json, const std::vector<LogDirReplicas>& logDirs);

} // namespace core
