#pragma once
// A partition as all its replicas, in offsets and epochs only, so that the files of a case and the results of its hosts
// give the same answer. compare_replicas.h makes the comparison.

#include <map>

#include "core/diagnosis/offsets/replica_facts.h"
#include "core/diagnosis/offsets/retention_facts.h"
#include "core/format/text_files.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

/// The bytes that stand in the place of a hole's offsets. Only a survey, which reads every batch, knows them.
struct BytesInHole {
    std::uint64_t size = 0;
    bool hasMisplacedBatches = false; // with a valid CRC and a wrong header, which a local repair can save
    bool hasForeignBatches = false;   // valid batches that are proven to be of another log
};

/// A place where a survey has found no intact batch. It may have no offsets, if corrupt bytes were inserted between two
/// batches. Why the offsets are gone is not said here, but by the replica's account (ReplicaFacts::explainedGaps).
struct SurveyedHole {
    OffsetSpan offsets = {};
    BytesInHole bytes = {};

    /// Whether bytes stand in the place of the offsets. Otherwise these are missing.
    bool isCorrupt() const { return bytes.size > 0; }
    bool holdsForeignBatches() const { return bytes.hasForeignBatches; }
    /// Whether the bytes have batches with a valid CRC, which log recovery accepts.
    bool survivesRecovery() const { return bytes.hasMisplacedBatches || bytes.hasForeignBatches; }
};

/// Keys that have a value on one replica of a compacted log, and no record on another.
struct ExtraKeys {
    std::uint64_t count = 0;
    Offset firstOffset = {};
    std::string firstKey = {};      // raw and perhaps shortened
    std::size_t replicaWithout = 0; // the index of the replica that has no record for them
    /// Two replicas lack the keys, so they were deleted. Otherwise `replicaWithout` may as well have lost them.
    bool provenDeleted = false;
};

/// Segments of one replica that cover the same offsets. A second copy over an older one leaves them, if it deletes
/// nothing: the cleaner has meanwhile merged several segments into one, and the old ones stay beside it.
struct SegmentOverlap {
    OffsetSpan offsets = {};                // from the first to the last offset that two segments cover
    Offset firstSegment = {};               // the first one that reaches into a later one
    std::vector<Offset> laterSegments = {}; // those that begin within an earlier one, in order
};

/// Unexpired records before a replica's first segment, which another replica still has (early_deletion.h).
struct EarlyDeletion {
    enum class Cause : std::uint8_t {
        // The records are missing:
        FilesRemoved, // Kafka would have trimmed the leader epochs
        WrongClock,   // they had expired only by this broker's clock
        NeverExpires, // the topic is only compacted
        NotDue,       // a replica that stayed in sync still serves them
        AdoptedStart, // the log start offset came from a replica that lacks them for one of these reasons
        // They may have been deleted by right:
        UnlessOnPurpose, // only a replica that was out of sync has them
        UnknownSettings,
        // They were deleted by right:
        Purged // under a retention that was tighter for a time
    };
    Cause cause = Cause::NotDue;
    OffsetSpan offsets = {};
    std::size_t holder = 0;       // the index of a replica that has them
    std::int64_t clockLeadMs = 0; // for WrongClock

    bool isProven() const
    {
        return cause != Cause::UnlessOnPurpose && cause != Cause::UnknownSettings && cause != Cause::Purged;
    }
};

/// What tells whether the records above a replica's high watermark were acknowledged with acks=1 (acks_one.h).
struct UncommittedEnd {
    /// The ISR in its broker's own copy of the metadata, which ends when that broker stops. For a partition without
    /// one, the last leader.
    std::optional<std::vector<std::int32_t>> lastIsr = {};
    /// All batches from this offset on have a producer ID, which needs acks=all. Nothing if they were not read.
    std::optional<Offset> idempotentFrom = {};

    // Only a clean shutdown checkpoints the exact high watermark, so these are false without one:
    bool wasInFlight = false; // they all needed acks=all, or were written in the moment in which the ISR shrank
    bool outlastsLag = false; // writes went on for longer than an in-sync replica may lag
};

/// One replica, as much as a comparison needs of it.
struct ReplicaState {
    /// The `logDir` of a copy from --replica. It gives batches, but no broker starts on it.
    static constexpr std::size_t kCopy = SIZE_MAX;

    // Its broker:
    std::size_t logDir = 0; // an index in the log dirs of the case, or in those of the merged results
    std::optional<std::int32_t> node = {};
    bool absent = false; // the broker should have the partition dir, and has not
    bool running = false;
    /// The broker epoch in the clean shutdown file, or -1 if it names none. Nothing without that file.
    std::optional<std::int64_t> cleanShutdown = {};

    // Its log:
    std::string topicId = {};
    bool transactional = false;
    Offset start = {};                 // the first offset that it should have, even if that is in a hole
    Offset end = {};                   // after the last intact batch
    std::vector<Offset> segments = {}; // their base offsets
    std::vector<EpochEntry> epochs = {};
    std::optional<Offset> highWatermark = {};
    UncommittedEnd uncommitted = {};
    ReplicaFacts facts = {};

    // What is or may be wrong with it:
    std::vector<SurveyedHole> holes = {}; // in order, below `end`
    SurveyedHole tail = {};               // the bytes after the last intact batch; without offsets
    Offset formerEnd = {};                // what its other files say that it had reached
    bool indexAhead = false; // its last index points beyond `end`: a hint of a lost end, or of a truncation
    std::optional<Offset> recoveryCut = {}; // where log recovery will truncate it before its end
    std::optional<ExtraKeys> extraKeys = {};
    std::optional<SegmentOverlap> overlap = {}; // only a survey looks for it
    /// An offset below `start` at which the log may have begun, if its own files cannot tell whether the first segments
    /// were lost or deleted by retention. Set for a running replica, and for one without leader epochs.
    std::optional<Offset> possibleEarlierStart = {};
    std::optional<RetentionFacts> retention = {};    // a survey gets them only if the replicas start differently
    std::optional<EarlyDeletion> earlyDeletion = {}; // if it is proven, its offsets are the first hole

    bool isCopy() const { return logDir == kCopy; }
    bool hasCrashed() const { return !running && !cleanShutdown; }
    /// Whether its own files show that the log was longer. Those of a running broker change while they are read.
    bool lostItsEnd() const { return !running && (formerEnd > end || tail.isCorrupt()); }
    bool isUndamaged() const { return holes.empty() && !lostItsEnd(); }
    /// Whether it was elected at its log end, and nothing was written since.
    bool ledWithoutWriting() const { return !epochs.empty() && epochs.back().startOffset == end && !lostItsEnd(); }
    /// Whether it still has values for keys whose tombstones it has missed.
    bool holdsKeysOthersDeleted() const { return extraKeys && extraKeys->provenDeleted; }
    /// The leader epoch of an offset by `epochs`. Nothing before the first entry.
    std::optional<std::int32_t> epochAt(Offset offset) const;
};

/// What decides the elections of a cluster, from the newest copy of its metadata.
struct ElectionRules {
    bool eligibleLeaders = false;                           // the feature of eligible leader replicas (ELR)
    std::map<std::int32_t, std::int64_t> brokerEpochs = {}; // of the last registration, by node ID
    std::optional<TimestampMs> asOf = {};
};
ElectionRules electionRulesOf(const ClusterState& cluster);

/// Returns the node ID of the leader or, if the partition has none now, of the last known one. -1 if that is unknown.
std::int32_t lastLeaderOf(const ClusterPartition& state);

/// What the cluster metadata says about one partition. For the metadata log, `state.replicas` are the voters and
/// nothing else is set.
struct Assignment {
    ClusterPartition state = {};
    std::string topicId = {};
    bool uncleanElection = false;
    std::int64_t minIsr = 1;
    /// The topic or the cluster has a value for unclean elections, so no node's server.properties counts.
    bool overridesNodeSettings = false;
    /// So many voters are seen stopped that the metadata cannot change, whatever has become of the leader.
    bool isQuorumDown = false;
    /// The leader in output of kafka-topics.sh --describe that was saved after this leader's files were written.
    std::optional<std::int32_t> laterLeader = {};
};

/// The input of a comparison. Everywhere else, a replica is named by its index in `replicas`.
struct PartitionReplicas {
    std::string name = {}; // "orders-0"
    std::vector<ReplicaState> replicas = {};
    std::optional<Assignment> assignment = {};
    std::shared_ptr<const ElectionRules> rules = {}; // may be null

    // For a restore of the first replica from copies that the user names:
    bool copiesMayBePartial = false; // all but the first replica may be a few of their segments
    bool followsCopies = false;      // --accept-loss: the first replica gives up its records where it has diverged
    bool noOtherCopies = false;      // by the user's word, nobody has what these lack

    bool isMetadataLog() const { return name == kClusterMetadataDir; }
    /// Whether every assigned replica is in `replicas`, or the user has said that there is no other. Only then is a
    /// record that they all lack lost.
    bool hasAllReplicas() const;
    /// Whether the metadata says which topic ID is the current one.
    bool knowsTopicId() const { return assignment && !assignment->topicId.empty(); }
    /// The highest ReplicaFacts::cleanedBelow() of the replicas, which includes what the batches of each have shown.
    Offset cleanedBelowOnAny() const;
};

/// Offsets that a replica lacks, and the replica from which they can be copied.
struct ReplicaFill {
    OffsetSpan offsets = {};
    std::size_t source = 0;
};

/// How one replica differs from the partition's history, and what would make it whole.
struct ReplicaNeeds {
    bool otherTopic = false; // it has another topic ID, as after the topic was deleted and created again
    /// False if the replica shares offsets with the reference, but a leader epoch is unknown there. No divergence can
    /// be found then, so a restore cannot rely on the epochs to show that the two are the same log.
    bool comparable = true;
    std::optional<Offset> divergedAt = {}; // it truncates to this offset when it follows
    std::optional<bool> electable = {};    // nothing: the ISR is unknown
    /// The replica ends before the other logs start. As a follower it discards its whole log and fetches anew.
    bool outdated = false;
    /// The replica has diverged, and that cannot be left to Kafka. Either it can be elected, which would cost the
    /// others committed records, or it `wasCompactedPastDivergence`. A restore therefore replaces its end with theirs.
    bool mustReplaceDivergedEnd = false;
    /// The replica's cleaner has removed older values because of records that the replica truncates as a follower.
    /// Their keys are then missing for good, so a restore must not keep the part before the divergence either.
    bool wasCompactedPastDivergence = false;
    /// The replica's segments overlap, and another replica is whole. A restore replaces the log with a copy of that.
    bool mustReplaceOverlappingLog = false;
    /// The replica has batches with a valid CRC and a wrong header, which may be the only copy of their records. A
    /// restore would drop them, so it is not restored. Its headers must be repaired first.
    bool restoreWouldDropBatches = false;
    std::vector<ReplicaFill> fills = {}; // in order
    std::vector<OffsetSpan> lost = {};   // no replica has these intact

    /// No replica has these intact either, but tiered storage has them, so they are not in `lost` (tiered_start.h).
    std::vector<OffsetSpan> tiered = {};
    /// Where the local log must begin for the broker to serve `tiered`. Nothing if it cannot begin anywhere.
    std::optional<Offset> newLocalStart = {};

    bool lacksAny() const { return !fills.empty() || !lost.empty() || !tiered.empty(); }
};

struct ReplicaComparison {
    std::size_t reference = 0;            // the replica whose leader epochs are the partition's history
    Offset end = {};                      // of that history, as far as any replica has it intact
    Offset committed = {};                // the highest checkpointed high watermark; `end` if the reference has none
    std::vector<ReplicaNeeds> needs = {}; // by replica; empty if all are absent
};

/// The offset up to which `replica` is intact from `offset` on; `offset` itself if it lacks that.
Offset intactUntil(const ReplicaState& replica, Offset offset);
/// The end of the hole that has `offset`, or the start of the log if that is later. Otherwise `offset` itself.
Offset intactAgainFrom(const ReplicaState& replica, Offset offset);

} // namespace core
