#pragma once
// All that is known, apart from a replica's own segments, of what can explain offsets without a batch: the log cleaner,
// tiered storage, retention, earlier repairs, and files that were left out of a copy.

#include <map>

#include "core/base/run_context.h"
#include "core/base/tri.h"
#include "core/change/open_gaps.h"
#include "core/diagnosis/offsets/account.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

struct Broker;
class Case;
struct KnownChange;
struct ClusterState;
class RemoteUploads;

/// The offsets of one partition that finished repairs gave up, on any broker of its cluster: a gap is replicated.
struct GivenUp {
    OffsetSet offsets = {};
    /// This very replica was repaired, and its broker has not run since. The repairs of peers never make it true.
    bool fresh = false;
    /// Those of `offsets` that have had records again since, or may have. A gap among them is a new loss.
    OffsetSet outdated = {};
    /// KnownChange::splitLogs by file name. A split gives up nothing, but explains a jump (offset_jumps.h).
    std::map<std::string, std::uint64_t> splitLogs = {};

    /// Whether these repairs explain `gap`. Suppose offsets 100 to 199 were given up. While `fresh`, any gap among them
    /// is explained. Later, the broker may have given those offsets to new records, and a gap from 120 to 149 would be
    /// a new loss. The old gap still ends at 199, where the next batch begins, so only a gap with that end counts. It
    /// may begin after 100, because the repair writes lost transaction markers into its first offsets.
    bool covers(OffsetSpan gap) const;
};
/// What the journals of the case say about the partition dir `dir` in one of its log dirs.
GivenUp givenUpIn(const Case& openedCase, std::size_t logDir, const std::string& dir);
/// Whether the broker has loaded this log dir after the last change that Seglens made to it. There must be a change.
bool hasRunSinceChanges(const Case& openedCase, std::size_t logDir);
/// The same for one of its changes. `root` is that of the log dir.
bool hasRunSince(const KnownChange& change, const Case& openedCase, std::size_t logDir, const RootState& root);

/// How the broker left a log. Only after a clean stop are the checkpoints and the leader epochs up to date.
enum class BrokerStop : std::uint8_t { Clean, Unclean, StillRunning, Unknown };

struct GapCauses {
    BrokerStop brokerStop = BrokerStop::Unknown;
    CleanupPolicy policy = {};
    bool cleanerSeen = false; // batches have the marks of the log cleaner
    /// What speaks against compaction. It only counts if neither the policy nor the batches show compaction.
    std::optional<Witness::Kind> againstCleaner = {};
    Tri tiered = Tri::Unknown;
    std::optional<Offset> uploadedTo = {}; // the end of the finished uploads; nothing: unknown
    Offset uploadsDeletedBelow = {};       // the remote segments below this offset have been deleted again
    GivenUp givenUp = {};
    std::vector<OpenGap> openGaps = {}; // losses that only a journal still shows (journaled_gaps.h)
    /// The offsets after the last segment at hand are in files that this copy leaves out, and so are no lost end.
    bool notSent = false;
    std::vector<Segment> unsent = {};  // the segments that a file list shows and this copy lacks (partial_copy.h)
    bool enablesConfluentTier = false; // by the settings
    bool keepsForever = false;         // the settings show no limit of time or size
    /// Those of the other brokers, from whose compacted replicas this one can have copied a gap (copied_gaps.h).
    std::vector<std::shared_ptr<const Directory>> peerLogDirs = {};

    /// Whether compaction touches or touched the partition.
    Tri compacted() const;
    /// The offsets that were uploaded and not deleted since. Empty if the uploads are unknown.
    OffsetSpan inTieredStorage() const { return {uploadsDeletedBelow, uploadedTo.value_or(Offset{})}; }
};

/// What the partition's own log dir and settings tell. `cluster` may be null. `cleanShutdown` overrides the clean
/// shutdown file.
GapCauses gapCausesOf(const PartitionDir& partition, const Settings& settings, const ClusterState* cluster,
                      std::optional<bool> cleanShutdown = {});
/// The same with what only the case knows. It reads __remote_log_metadata if the partition can be tiered. That lists
/// the log dirs, so whoever asks about many partitions passes the same `uploads`, from uploadsIn().
GapCauses gapCausesIn(const Case& openedCase, const PartitionDir& partition, const RunContext& context,
                      const std::shared_ptr<RemoteUploads>& uploads = nullptr);

/// The uploads that the log dirs of the broker and of its peers record. Nothing is read yet.
std::shared_ptr<RemoteUploads> uploadsIn(const Case& openedCase, const Broker& broker);
/// Sets `uploadedTo` if `uploads` tell, and `tiered` if they have a record of the partition.
void addUploads(GapCauses& causes, const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context);

/// Tiered storage has every offset from the log start offset up to this one, with the epochs of the replica's
/// leader-epoch-checkpoint. It can lie inside a local segment or beyond the log end. 0 if the files do not show any
/// such upload. Slow; ask only about damage.
Offset tieredEndOf(const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context);

/// The segments below this offset can be removed, because the broker then reads their records from tiered storage:
/// all their offsets are stored there, with the epochs of leader-epoch-checkpoint. Slow; ask only about damage.
/// Returns 0 if no segment can be removed.
Offset replaceableBelow(const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context);

/// Whether the topic is tiered. `topicKnown`: the cluster metadata or a description has all of its own settings.
Tri tieringOf(const Settings& settings, bool topicKnown);

/// No data partition in the log dirs of the case has a .log file, so the copy was made without them. This is a guess,
/// and does not hold for a partition that a file list shows.
bool segmentsWereNotSent(const Case& openedCase);

} // namespace core
