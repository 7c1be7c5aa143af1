#pragma once
// What the permission to start is judged by, besides the findings. A finding can only speak against a start. These
// facts say what was seen, and so can speak for one. Nothing is decided here; the rules are in judge_start.cpp.

#include "core/base/tri.h"
#include "core/diagnosis/answer_types/start_permission.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/replica_states/replica_model.h"
#include "core/diagnosis/replicas/node_evidence.h"

namespace core {

/// One replica that is assigned to a broker, or that it has on disk. The KRaft metadata log is one too.
struct ReplicaAtStart {
    std::string partition = {};
    bool isAbsent = false; // the broker would create it empty
    /// It is absent, and nothing shows where its records are. They may be in a log dir that was not given.
    bool isUnaccountedFor = false;

    bool isOnlyReplica = false;
    Tri electable = Tri::Unknown;
    /// The output of kafka-topics.sh --describe, from after this broker left the ISR, shows another leader.
    bool hasOtherLeader = false;
    /// No metadata shows that all peers were in the ISR. One that was not can since have been elected by force, without
    /// records that only this replica has.
    bool mayHaveLaggingPeer = false;

    bool wasCompared = false; // with all other replicas, by topic IDs, leader epochs, starts and ends
    /// Another replica has records that were or may have been acknowledged, and would discard them to follow this one.
    bool lacksAcknowledged = false;
    /// It lacks records of acks=1, and only Assignment::laterLeader keeps it from being elected.
    bool reliesOnLaterLeader = false;
    /// Another replica has records that are corrupt or missing within this log. The broker can take such a place for
    /// the end of its log.
    bool hasRestorableHoles = false;
    /// Log recovery truncates intact records that another replica has compacted. It cannot fetch the tombstones among
    /// them again once they have expired there, and then keeps the values that they had deleted.
    bool mayLoseTombstones = false;
    /// It has acknowledged records that it would discard to follow the others.
    bool hasDiverged = false;
    /// As a follower it would delete segments that were put back by hand (put_back_records.h).
    bool hasPutBackSegments = false;
    /// Its own files suggest that of the segments below this offset, and it was not compared with all its peers.
    std::optional<Offset> mayBePutBackBelow = {};
    /// The records above its high watermark that it would discard likewise, if acks=1 may have written them.
    std::int64_t recordsOfOwnTail = 0;

    friend bool operator==(const ReplicaAtStart&, const ReplicaAtStart&) = default;
};

/// Returns the facts about one of the replicas that compareReplicas() has compared. Without an assignment,
/// `hasAllBrokers` tells whether there can be another.
ReplicaAtStart comparedReplicaAtStart(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                      std::size_t replica, bool hasAllBrokers);

struct BrokerAtStart {
    BrokerPermission identity = {};        // without its conditions
    std::vector<std::size_t> logDirs = {}; // as in Finding::logDir
    bool isRunning = false;                // so it gets no permission, but steps may stop it

    /// What is known of its startup apart from the findings. It is safe if all that the startup reads was read.
    StartCondition startup = {};
    /// Whether `replicas` is complete. Without the assignments, a broker can lack replicas of which nothing tells.
    bool knowsAllReplicas = false;
    bool assumesAllBrokers = false; // that rests on the given brokers being all, which no file of ZooKeeper mode shows
    std::vector<ReplicaAtStart> replicas = {};

    NodeEvidence evidence = {};
    bool hasSettingsOfVoters = false; // of all KRaft controllers, whose settings decide the elections
};

/// Returns the node that a finding about an empty log directory is about, and nothing for any other finding.
std::optional<std::int32_t> emptyNodeOf(const Finding& finding);

struct StartFacts {
    std::vector<BrokerAtStart> brokers = {};
    bool hasRepairedCopy = false; // also where only a partition was checked, and so no broker is listed
};

} // namespace core
