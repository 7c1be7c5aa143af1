#pragma once
// The brokers and replicas of what was opened, and the part of them that the breadcrumb has chosen.

#include <QString>

#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/listing/case_source.h"

namespace ui {

struct Scope {
    std::optional<std::size_t> broker = {}; // in CaseMap::brokers; nothing: all
    std::string topic = {};                 // empty: all
    friend bool operator==(const Scope&, const Scope&) = default;
};

/// As Document::place() names it, and Document::openPartition() takes it.
QString placeOfScope(const Scope& scope);

struct CaseBroker {
    std::string nodeId = {};               // empty: unknown
    std::string path = {};                 // of its first log dir; empty unless it is needed to tell brokers apart
    std::vector<std::size_t> logDirs = {}; // as in core::Case
    std::string clusterId = {};            // empty: unknown
};

struct CaseReplica {
    std::string dir;           // within the input, as for Document::openPartition(): "kafka-1/orders-0"
    std::string name;          // "orders-0"
    std::string topic = {};    // the name, if that is not TOPIC-PARTITION
    std::string listedAs = {}; // its partition in a list of records: the name, and the cluster if two have that name
    std::int32_t partition = -1;
    std::size_t broker = 0;
    bool foreign = false; // a directory without segments, which cannot be opened

    bool isIn(const Scope& scope) const
    {
        return scope.broker.value_or(broker) == broker && (scope.topic.empty() || scope.topic == topic);
    }
};

struct CaseMap {
    std::vector<CaseBroker> brokers;
    std::vector<CaseReplica> replicas; // by topic with the internal ones last, then by partition and broker
    std::unordered_map<std::string, std::size_t> byDir;

    /// Null if there is none.
    const CaseReplica* find(const std::string& dir) const;
    /// The replica that the finding is about; null if it is about a broker.
    const CaseReplica* replicaOf(const core::Finding& finding) const;
    /// "Broker 1"
    QString brokerName(std::size_t broker) const;
    /// "orders-0 (Broker 1)", or without the broker if there is no other. Empty if there is no such replica.
    QString nameOf(const std::string& dir) const;
    /// The number of offsets that others have and it lacks. A replica of another history lacks all.
    std::int64_t lackOf(const core::Assessment& assessment, const CaseReplica& replica) const;
    /// A replica other than `dir` that has this offset of the same history intact; null if none is known to.
    const CaseReplica* intactCopy(const core::Assessment& assessment, const std::string& dir,
                                  core::Offset offset) const;
    /// Tells by its index whether the scope shows a finding, as core::AnswerScope does. It refers to the assessment.
    std::function<bool(std::size_t)> findingsIn(const core::Assessment& assessment, const Scope& scope) const;
    /// Those that the scope shows, worst first.
    std::vector<const core::CaseIncident*> incidentsIn(const core::Assessment& assessment, const Scope& scope) const;
};

/// `listing` is that of `directory`, a log dir or a set of them.
CaseMap mapOf(const std::shared_ptr<const core::Directory>& directory, const core::LogDirListing& listing);

struct ScopedPartition {
    std::string dir;  // as CaseReplica
    std::string name; // CaseReplica::listedAs
    std::shared_ptr<const core::PartitionDir> files;
    std::vector<core::Text> notes = {}; // on the records that only its other replicas have
};

struct ScopedPartitions {
    std::vector<ScopedPartition> list = {};
    std::size_t unreadable = 0; // partitions of which no replica could be listed
};

/// What a job needs to open the partitions in scope.
struct ScopeReader {
    core::Opened opened;
    std::shared_ptr<const CaseMap> map;
    Scope scope;
    std::shared_ptr<const core::Assessment> assessment; // may be null
    std::shared_ptr<const core::Case> subject = {};     // likewise
    std::optional<ScopedPartition> open = {};           // the replica that is open is alone in scope

    core::CaseSource caseSource() const;
    /// Of each partition, the replica that core::chooseReplica() takes. Only the assessment tells it of corrupt
    /// batches.
    core::Result<ScopedPartitions> read(const core::RunContext& context) const;
};

} // namespace ui
