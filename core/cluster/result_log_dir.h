#pragma once
// What a result (the output of `check --jsonl` on one host) says about each log dir and its replicas. That is enough to
// compare the replicas of a partition without their files. ReplicaCollector fills these types on the host, and
// log_dirs_format.h describes their JSON.

#include <compare>

#include "core/case/broker_source.h"
#include "core/case/origin.h"
#include "core/diagnosis/brokers/last_quorum_leader.h"
#include "core/diagnosis/replica_states/replica_model.h"
#include "core/diagnosis/replicas/node_evidence.h"

namespace core {

/// A result lists only this many leader epochs of a replica: the newest ones.
inline constexpr std::size_t kMaxListedEpochs = 16;
/// A replica with more holes is listed as unusable. Its markers and given-up gaps are cut off at the same number.
inline constexpr std::size_t kMaxListedHoles = 1000;

/// One replica in a result.
struct ResultReplica {
    std::string partition = {}; // "orders-0", escaped
    /// False if the host could not read the replica, or found too many holes. The comparison then leaves it out.
    bool usable = false;
    ReplicaState state = {};
    std::optional<Offset> logStart = {};
    /// The partition as the host's own metadata has it.
    std::optional<Assignment> assignment = {};
    /// The offsets of the transaction markers that the replica lacks and that the host's other files prove.
    std::vector<Offset> provenMarkers = {};
    /// The gaps that earlier repairs left in a compacted log. Such a gap need not show as a hole in `state`.
    std::vector<SurveyedHole> givenUp = {};
    std::uint64_t bytes = 0;        // of its .log files; 0 in the result of an older version
    bool hasCompactionGaps = false; // false in the result of an older version
};

/// How far a copy of the cluster metadata log has got. The greater of two is the newer copy.
struct MetadataProgress {
    static constexpr std::int64_t kUnknown = -1;

    std::int64_t epoch = kUnknown; // also unknown if the copy is corrupt, so that any intact copy counts as newer
    std::int64_t offset = kUnknown;

    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const MetadataProgress&, const MetadataProgress&) = default;
};

/// A host's copy of the KRaft cluster metadata.
struct HostMetadata {
    MetadataProgress progress = {};
    std::shared_ptr<const ElectionRules> rules = {};
    bool dynamicQuorum = false;                     // the voters are listed in the metadata log, not in the settings
    std::optional<KnownElection> lastElection = {}; // see lastElectionOfVoter()

    bool exists() const { return rules != nullptr; }
};

/// An objection to a broker's own startup that the other replicas of a partition may refute.
struct StartupDoubt {
    std::string partition = {}; // escaped
    std::string findingId = {}; // empty: the replica is absent
};

/// What a check was given besides its log dirs. Each word is quoted, and follows a blank.
struct CheckedWith {
    std::string files = {}; // server logs, tool output and server.properties
    std::string settings = {};
    std::string backup = {};

    std::string all() const { return files + settings + backup; }
};

/// How far a consumer group has come in a partition whose records the host does not have up to there.
struct ListedCommit {
    std::string group = {};     // escaped
    std::string type = {};      // as Group::type
    std::string partition = {}; // escaped
    Offset reached = {};
    std::optional<Offset> committed = {};         // of a share group, this can be lower
    std::optional<std::int32_t> onlyReplica = {}; // the node of an unreplicated partition
};

/// A result lists only this many of those.
inline constexpr std::size_t kMaxListedCommits = 1000;

/// What a result says about a log dir, apart from its replicas.
struct LogDirInfo {
    std::string clusterId = {}; // escaped; empty if unknown
    std::string path = {};      // on its host, escaped; empty if unknown
    /// What all its replicas have in common: the node ID, whether the broker runs, and the clean shutdown file.
    ReplicaState broker = {};
    HostMetadata metadata = {};
    bool isNewDisk = false;     // a newly formatted disk, to which the replicas that its broker lacks belong
    bool isUnformatted = false; // a folder that is not even formatted, so only `path` is known
    CheckedWith checkedWith = {};
    std::optional<BrokerSource> source = {}; // nothing in the result of an older version, and for an empty folder

    /// Its broker's own startup is safe except for these. Empty if it is safe, or if anything else speaks against it.
    std::vector<StartupDoubt> startupDoubts = {};
    /// Set if the check ran on the broker's host, and was given its settings. `host` and `pathOfLogDir` are empty.
    std::optional<Origin> origin = {};
    /// How many replicas each node of the cluster is assigned, as far as this host knows.
    std::map<std::int32_t, std::int64_t> replicaCounts = {};
    NodeEvidence evidence = {};
    /// See anyNodeElectsUncleanly(). Nothing in the result of an older version.
    std::optional<bool> electsUncleanly = {};

    // Both are missing in a result before Seglens 0.9.
    std::optional<TimestampMs> checkedAt = {};
    std::vector<ListedCommit> groups = {}; // only in the first log dir of a broker
};

/// One log dir in a result.
struct ResultLogDir {
    LogDirInfo info = {};
    std::vector<ResultReplica> replicas = {};
};

} // namespace core
