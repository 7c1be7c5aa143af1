#pragma once
// Reads a replica's files into the state that replica_model.h compares, and keeps where its intact batches are.

#include <set>

#include "core/health/producers/lost_markers.h"
#include "core/offsets/witnesses.h"
#include "core/replicas/replica_model.h"
#include "core/segment/partition.h"
#include "core/segment/settings.h"

namespace core {

/// Intact batches of one leader epoch that follow each other in a segment.
struct BatchRun {
    Offset segment = {};
    std::uint64_t pos = 0;
    std::uint64_t bytes = 0;
    OffsetSpan offsets = {};
    std::int32_t epoch = -1;
    bool single = true; // one batch
};

/// Bytes of a segment.
struct SegmentSpan {
    Offset segment = {};
    std::uint64_t pos = 0;
    std::uint64_t end = 0;
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const SegmentSpan&, const SegmentSpan&) = default;
};

/// The digest of a segment's batches that end in one block of offsets. Blocks are alike on all replicas.
struct BlockDigest {
    static constexpr std::int64_t kOffsets = std::int64_t{1} << 14;

    Offset segment = {};
    std::int64_t block = 0;
    std::uint64_t digest = 0;
};

struct ReplicaFiles {
    PartitionDir files = {};
    std::string shown = {}; // its path in messages, not escaped
    std::vector<BatchRun> runs = {};
    std::uint64_t digest = 0;              // of the batches in SurveyOptions::digested
    Offset gaplessFrom = {};               // from here on, it has a record at every offset outside its holes
    std::vector<SegmentSpan> foreign = {}; // in order. A survey takes the batches in them for corrupt bytes
    OffsetSet disputed = {};               // another replica has other batches there, and nothing decides
    std::vector<BlockDigest> blocks = {};  // the parts of `digest`, in order
};

struct SurveyOptions {
    ReplicaFacts facts = {}; // those that all replicas of the partition share
    OffsetSpan digested = {};
};

struct SurveyedPartition {
    PartitionReplicas partition = {};
    std::vector<ReplicaFiles> files = {}; // by replica
    ReplicaComparison comparison = {};
    OffsetSpan digested = {};
};

/// An earlier survey of a replica, with the same SurveyOptions::digested, and the segments that have changed since.
struct EarlierSurvey {
    const ReplicaFiles& files;
    const ReplicaState& state;
    std::set<Offset> changed = {};
};

/// The partition dir `dir` of a log dir that does not have it.
PartitionDir absentPartition(std::shared_ptr<const Directory> logDir, const std::string& dir,
                             std::shared_ptr<const RootState> root);
/// What the root files say about a replica's broker.
ReplicaState stateOfBroker(const RootState& root);
/// A run also spans the gaps that compaction leaves. True if the file cannot be read.
bool hasBatchIn(const ReplicaFiles& replica, OffsetSpan offsets);
/// The offsets of its corrupt batches in which only the length, the magic byte or one bit is wrong.
OffsetSet correctableOffsetsOf(const ReplicaFiles& replica);
/// ReplicaState::indexAhead of a log that ends at `end`.
bool isIndexAhead(const PartitionDir& partition, Offset end);
/// The state of a replica whose directory is gone. If its broker was in sync, its checkpoint is of the current topic.
ReplicaState absentReplica(const PartitionDir& partition, const std::optional<Assignment>& assignment);
/// Then only another replica can show that its first segments are missing.
bool hasLostItsEpochs(const PartitionDir& partition);
/// Adds what such a replica, or that of a running broker, shows of its beginning (ReplicaState::claimedStart).
void addBeginning(ReplicaState& state, const PartitionDir& partition, const Settings& settings, bool topicKnown,
                  TimestampMs now);
/// Takes every batch for intact, and reads none.
ReplicaState glanceReplica(const PartitionDir& partition);
/// Reads every batch, and fills in the runs and the digest. Nothing if a file is unreadable or about to be replaced,
/// if the damage is scattered over too many places, or if `context` is stopped. Segments that were intact in `earlier`,
/// and have not changed, are not read.
std::optional<ReplicaState> surveyReplica(ReplicaFiles& replica, const SurveyOptions& options,
                                          const RunContext& context, const EarlierSurvey* earlier = nullptr);

/// The replicas as witnesses of transaction markers.
MarkerWitnesses witnessesOf(const SurveyedPartition& surveyed);

/// The options for these replicas of one partition.
SurveyOptions surveyOptionsFor(std::span<const ReplicaFiles> replicas, const Settings& settings, Tristate tiered);

/// Nothing if the metadata does not know the partition. `settings` are those of its topic.
std::optional<Assignment> assignmentOf(const ClusterState& cluster, const std::string& dir, const Settings& settings);
Assignment assignmentOf(const ClusterPartition& state, const Settings& settings);

} // namespace core
