#pragma once
// What a broker does to a log dir at its next start: its own rules (spec: start-up), run on an overlay, for one release
// and a clean or an unclean start. Nothing on disk is touched. The difference between the overlay and what is there is
// the list of actions; each carries its reason.

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/base/text.h"
#include "core/broker/startup/lost_range.h"
#include "core/format/producer_snapshot.h"
#include "core/format/text_files.h"
#include "core/io/disk_place.h"
#include "core/io/overlay.h"
#include "core/storage/settings/settings.h"

namespace core {

struct ClusterState;

struct StartOptions {
    enum class Kind : std::uint8_t { Auto, Clean, Unclean }; // Auto: by the marker in the log dir
    Kind kind = Kind::Auto;
    Settings settings = {};
    /// Only this partition dir of the log dir is loaded; nothing: all.
    std::optional<std::string> onlyDir = {};
    /// What the cluster's metadata says (storage/internal_topics/cluster_state.h): the topics that it knows, where it
    /// wants their replicas, and their settings, which those given above win over. Null: not known, so every topic id
    /// that a directory has counts as known.
    std::shared_ptr<const ClusterState> cluster = {};
    /// Ids of the topics that the cluster knows, instead of those of `cluster`.
    std::optional<std::set<std::string>> topicIds = {};
    /// The cluster assigns the partitions to this log dir of the broker, so that an abandoned -future dir is promoted.
    /// Nothing: as `cluster` says, and where that is not known they are not.
    std::optional<bool> assignedHere = {};
    /// meta.properties counts, as for a broker that is to start with these log dirs. False: a log dir without one, or
    /// with another's, is loaded all the same.
    bool checksIdentity = false;
    /// Also checks what the node reads besides its logs (start_node.h), meta.properties included.
    bool checksNode = false;
    /// Also checks that the Kafka version knows the message format and the codec of each partition.
    bool checksFormats = false;
    std::optional<std::string> clusterId = {}; // as configured; nothing: as the first log dir says
    std::optional<std::int32_t> nodeId = {};
    /// The broker's further log dirs, which must agree with this one and hold no partition of it.
    std::vector<std::shared_ptr<const Directory>> otherLogDirs = {};
    /// Who runs the broker, for permissions; nothing: the owner of the files that a broker writes into the root, and
    /// without those the owner of each partition dir.
    std::optional<std::uint32_t> brokerUid = {};
    /// The log dir itself and its file system (io/disk_place.h); nothing: the broker may write there, and there is
    /// room for what it writes.
    std::optional<DiskPlace> place = {};
    /// Wall clock, for the expiry of producers; nothing: none expires.
    std::optional<TimestampMs> now = {};
    /// False: StartPrediction::after stays null, and the rebuilt files of each partition are dropped at once.
    bool keepsFiles = true;
    /// False: StartPrediction::next stays null.
    bool predictsNext = true;
    /// What the user says about log dirs that have neither a clean shutdown file nor a running broker. Only the case
    /// reads this (core/case/broker_source.h).
    enum class Source : std::uint8_t { Auto, LiveCopy, Crashed };
    Source source = Source::Auto;
};

enum class StartOp : std::uint8_t {
    Unlink,
    Rename,
    Create,
    Resize,
    Truncate,
    RebuildIndexes,
    Rewrite, // an index of another segment than the last changed without a rebuild
    RenameToDeleted,
    SnapshotWrite,
    SnapshotUnlink,
    EpochDrop,
    EpochAdd,
    EpochClamp,
    EpochWrite,   // the file was missing or unreadable
    EpochRewrite, // same entries, other bytes
    Split,
    MarkStray,
    DirOffline,
    AbortStart,
    StartEmpty
};
const char* startOpName(StartOp op); // "rename-to-deleted"

/// The reasons of actions that the broker's log tells apart.
enum class StartCause : std::uint8_t {
    Other,
    Unflushed,
    LaterSegments,
    IncompleteBatch,
    MissingIndex,
    RejectedIndex,
    OrphanedIndex
};

/// The parts of a partition's startup whose actions other code must tell from the rest.
enum class StartPhase : std::uint8_t {
    Other,
    TemporaryFiles,    // .deleted, .cleaned and void .swap files are removed
    InterruptedSwap,   // .swap files replace the segments that they cover, or a missing offset index is created
    UnflushedSegments, // the segments from the recovery point on are recovered, emptied or deleted
    MovedReplica       // the directory is deleted because its future log in another log dir replaces it
};

struct StartAction {
    StartOp op = StartOp::Unlink;
    StartCause cause = StartCause::Other;
    StartPhase phase = StartPhase::Other;
    std::optional<Offset> segment = {};
    std::string file = {}; // name in the partition dir, or in the root
    std::string to = {};   // new name
    std::optional<std::uint64_t> fromBytes = {};
    std::optional<std::uint64_t> toBytes = {};
    std::optional<Offset> offset = {};        // end offset after a truncation, of a snapshot, of an empty log
    std::optional<std::int64_t> entries = {}; // producers of a snapshot, entries of an index
    std::vector<EpochEntry> epochs = {};
    std::vector<Offset> segments = {}; // Split: the new ones
    Text reason = {};
    std::string_view section = {}; // of spec start-up; a literal
    friend bool operator==(const StartAction&, const StartAction&) = default;
};

struct StartFailure {
    enum class Effect : std::uint8_t { AbortStart, DirOffline };
    Effect effect = Effect::AbortStart;
    Text reason = {};
    std::string_view section = {};
    std::string file = {}; // name in the partition dir or in the root; empty if no single file is at fault
    std::optional<Offset> segment = {};
    bool nodeUnfit = false; // the node cannot run with its KRaft files or this Kafka version (start_node.h)
};

struct PartitionStart {
    std::string dir;      // its name before
    std::string dirAfter; // as it is called afterwards
    Settings settings = {};
    std::vector<StartAction> actions;
    std::optional<StartFailure> failure; // it could not be loaded
    struct Result {
        Offset logStart = {};
        Offset logEnd = {};
        Offset recoveryPoint = {};
        struct Size {
            Offset base = {};
            std::uint64_t bytes = 0;
            friend bool operator==(const Size&, const Size&) = default;
        };
        std::vector<Size> segments = {};
        std::vector<EpochEntry> leaderEpochs = {};
        std::vector<Offset> snapshots = {};
        std::vector<ProducerEntry> openTransactions = {};
        bool fromSnapshot = false; // a KRaft snapshot replaced the log, so nothing below logStart is lost
    };
    std::optional<Result> result; // nothing when it could not be loaded
    std::vector<LostRange> lost;  // sorted
    Offset checkpointedRecoveryPoint = {};
};

struct StartPrediction {
    enum class Outcome : std::uint8_t { Started, StartAborted, DirOffline };
    Release release = kNewestRelease;
    bool clean = false;
    Outcome outcome = Outcome::Started;
    std::optional<StartFailure> failure = {}; // why, when it did not start
    std::vector<StartAction> rootActions = {};
    std::vector<PartitionStart> partitions = {};      // the metadata log, then by name
    std::shared_ptr<Overlay> after = {};              // the log dir when loading has ended
    std::shared_ptr<const StartPrediction> next = {}; // the start after an aborted one
    /// Why this Kafka version cannot run on the log dir. It is a failure, but with `onlyDir` that partition is still
    /// loaded, to show what the version does with such files.
    Text incompatible = {};
};

/// Predicts the next start of a broker on the log dir. Error: Io when something cannot be read, Cancelled.
Result<StartPrediction> predictStart(const std::shared_ptr<const Directory>& logDir, const StartOptions& options,
                                     const RunContext& context);

} // namespace core
