#pragma once
// All that is known, apart from a replica's own segments, of what can explain offsets without a batch: the cleaner,
// tiered storage, retention and earlier repairs.

#include "core/base/run_context.h"
#include "core/offsets/account.h"
#include "core/segment/cleanup_policy.h"

namespace core {

struct Broker;
class Case;
struct ClusterState;
class RemoteUploads;

enum class Tri : std::uint8_t { No, Yes, Unknown };

/// The offsets of one partition that finished repairs gave up, on any broker of its cluster: a gap is replicated.
struct GivenUp {
    OffsetSet offsets = {};
    bool fresh = false; // the replica's own broker has not run since it was changed

    /// Once the broker has run, it may have written new records there, so only a gap with the same end counts. Its
    /// first offsets may hold transaction markers that were written again.
    bool covers(OffsetSpan gap) const;
};
GivenUp givenUpIn(const Case& subject, std::size_t logDir, const std::string& dir);
/// Whether the broker has loaded this log dir after the last change that Seglens made to it.
bool hasRunSinceChanges(const Case& subject, std::size_t logDir);

struct Circumstances {
    /// Only a log that was closed has checkpoints and leader epochs that are up to date.
    enum class Run : std::uint8_t { Closed, Crashed, Running, Unknown };

    Run run = Run::Unknown;
    CleanupPolicy policy = {};
    bool cleanerSeen = false; // batches have its marks
    /// What speaks against compaction where the policy is unknown.
    std::optional<Witness::Kind> againstCleaner = {};
    Tri tiered = Tri::Unknown;
    std::optional<Offset> uploadedTo = {}; // the end of the finished uploads; nothing: unknown
    GivenUp givenUp = {};
    bool notSent = false;             // the end of the log
    std::vector<Segment> unsent = {}; // see partial_copy.h

    /// Compaction touches or touched the partition.
    Tri compacted() const;
};

/// `cluster` may be null. `cleanShutdown` overrides the clean shutdown file.
Circumstances circumstancesOf(const PartitionDir& partition, const Settings& settings, const ClusterState* cluster,
                              std::optional<bool> cleanShutdown = {});
/// The same with what only the case knows. It reads __remote_log_metadata if the partition can be tiered.
Circumstances circumstancesIn(const Case& subject, const PartitionDir& partition, const RunContext& context);
/// From the log dirs of the broker and of its peers.
std::shared_ptr<RemoteUploads> uploadsIn(const Case& subject, const Broker& broker);
void addUploads(Circumstances& circumstances, const PartitionDir& partition, RemoteUploads& uploads,
                const RunContext& context);

/// The segments below this offset can be removed, because the broker then reads their records from tiered storage:
/// all their offsets are stored there, with the epochs of leader-epoch-checkpoint. Slow; ask only about damage.
Offset replaceableBelow(const PartitionDir& partition, RemoteUploads& uploads, const RunContext& context);

/// `topicKnown`: the cluster metadata or a description has all of the topic's own settings.
Tri tieringOf(const Settings& settings, bool topicKnown);

/// No data partition in the log dirs of the case has a .log file, so the copy was made without them. This is a guess,
/// and does not hold for a partition that a file list shows.
bool segmentsWereNotSent(const Case& subject);

} // namespace core
