#pragma once
// A partition as all its replicas, in offsets and epochs only, so that the files of a case and the results of its hosts
// give the same answer. compareReplicas()
//   1. asks the metadata which replicas can be elected. No election looks at the logs,
//   2. takes the log with the highest last leader epoch as the partition's history, unless only another one can win,
//   3. finds where each other log leaves that history. One leader writes each offset once per epoch, so two logs with
//      the same epoch at an offset are the same up to it,
//   4. gives each range that a replica lacks to the replica of the same history whose intact batches reach furthest.

#include <map>

#include "core/format/text_files.h"
#include "core/offsets/offset_set.h"
#include "core/payload/cluster_state.h"

namespace core {

struct ReplicaHole {
    OffsetSpan offsets = {};
    std::uint64_t bytes = 0;   // that stand in their place
    bool holdsBatches = false; // with a valid CRC and a wrong header, which a local repair can save
    bool foreign = false;      // with valid batches that are proven not to belong here

    bool survivesRecovery() const { return holdsBatches || foreign; }
};

/// Keys that have a value on one replica of a compacted log, and no record on another.
struct ExtraKeys {
    std::uint64_t count = 0;
    Offset first = {};
    std::string key = {};  // of the first, raw and perhaps shortened
    std::size_t other = 0; // the replica without them
    bool deleted = false;  // two replicas agree on that. Otherwise the other one may as well have lost them
};

struct ReplicaState {
    /// The place of a copy from --replica. It gives batches, but no broker starts on it.
    static constexpr std::size_t kCopy = SIZE_MAX;

    std::size_t place = 0; // its log dir in the case, or its host
    std::optional<std::int32_t> node = {};
    bool absent = false;
    bool running = false;
    bool transactional = false;
    bool indexAhead = false; // its last index points beyond its log, which a truncation also leaves
    /// The broker epoch in the clean shutdown file, or -1 if it names none. Nothing without that file.
    std::optional<std::int64_t> cleanShutdown = {};
    std::string topicId = {};
    Offset start = {};
    Offset end = {};       // after the last intact batch
    Offset formerEnd = {}; // what its other files say that it had reached
    ReplicaHole tail = {}; // the bytes after the last intact batch; without offsets
    std::optional<Offset> highWatermark = {};
    std::optional<Offset> recoveryCut = {}; // where log recovery will truncate it before its end
    Offset cleanedTo = {};                  // below it, compaction may have removed records
    std::vector<EpochEntry> epochs = {};
    std::vector<ReplicaHole> holes = {}; // in order, below `end`
    std::vector<Offset> segments = {};
    std::optional<ExtraKeys> extraKeys = {};
    std::optional<Offset> claimedStart = {}; // its log may have begun there, which needs a second witness
    bool keepsItsStart = false;              // retention would not remove its first records
    OffsetSet explained = {};                // of its holes, what is given up, not sent or in tiered storage

    bool isCopy() const { return place == kCopy; }
    bool hasCrashed() const { return !running && !cleanShutdown; }
    /// Its own files show that it was longer.
    bool lostItsEnd() const { return !running && (formerEnd > end || tail.bytes > 0); }
    /// It was elected at its log end, and nothing was written since.
    bool ledWithoutWriting() const { return !epochs.empty() && epochs.back().startOffset == end && !lostItsEnd(); }
    bool hasDeletedKeys() const { return extraKeys && extraKeys->deleted; }
    std::optional<std::int32_t> epochAt(Offset offset) const;
};

/// What decides the elections of a cluster, from the newest copy of its metadata.
struct ElectionRules {
    bool eligibleLeaders = false; // the ELR feature
    std::map<std::int32_t, std::int64_t> brokerEpochs = {};
    std::optional<TimestampMs> asOf = {};
};
ElectionRules electionRulesOf(const ClusterState& cluster);

/// For the metadata log, `state.replicas` are the voters and nothing else is set.
struct Assignment {
    ClusterPartition state = {};
    std::string topicId = {};
    bool uncleanElection = false;
    std::int64_t minIsr = 1;
};

struct PartitionReplicas {
    std::string name = {}; // "orders-0"
    std::vector<ReplicaState> replicas = {};
    std::optional<Assignment> assignment = {};
    std::shared_ptr<const ElectionRules> rules = {}; // may be null
    bool partialCopies = false;                      // all but the first replica may be a few of their segments
    bool followsCopies = false; // the first replica gives up its own records where it has diverged from them
    bool noOtherCopies = false; // by the user's word, nobody has what these lack

    bool isMetadataLog() const { return name == kClusterMetadataDir; }
    /// What `replicas` lack is lost, because no assigned replica is left to ask.
    bool isComplete() const;
};

struct ReplicaFill {
    OffsetSpan offsets = {};
    std::size_t donor = 0;
};

struct ReplicaNeeds {
    bool otherTopic = false;
    bool comparable = true;                // false: there are no leader epochs for the common offsets
    std::optional<Offset> divergedAt = {}; // it truncates to this offset when it follows
    std::optional<bool> electable = {};    // nothing: the ISR is unknown
    bool outdated = false;                 // it ends before the other logs start, so it begins anew
    bool dropsTail = false;                // it has diverged and can be elected, so a restore replaces its end
    bool manual = false;                   // a restore would drop valid batches that no other replica has
    std::vector<ReplicaFill> fills = {};   // in order
    std::vector<OffsetSpan> lost = {};     // no replica has these intact

    bool lacksAny() const { return !fills.empty() || !lost.empty(); }
};

struct ReplicaComparison {
    std::size_t reference = 0;
    Offset end = {};                      // of the partition's history, as far as any replica has it intact
    Offset committed = {};                // the highest checkpointed high watermark
    std::vector<ReplicaNeeds> needs = {}; // by replica; empty if all are absent
};

/// The leader epochs of a running replica can lag behind retention. They show a missing beginning only if another
/// replica has those records, and retention would not remove them. That becomes a hole.
void confirmBeginnings(std::vector<ReplicaState>& replicas);

ReplicaComparison compareReplicas(const PartitionReplicas& partition);

/// The first offset at which the two logs have different leader epochs, if they differ at their last common offset.
std::optional<Offset> firstEpochConflict(const ReplicaState& a, const ReplicaState& b);
/// The offset up to which `replica` is intact from `offset` on; `offset` itself if it lacks that.
Offset intactUntil(const ReplicaState& replica, Offset offset);

/// Whether an undamaged replica has the same history and later batches. `replica` is one of the partition's.
bool lagsBehind(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaState& replica);

/// Whether a repair changes this replica: it is damaged, has deleted keys, or can be elected and lacks records.
bool needsRestoring(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica);

} // namespace core
