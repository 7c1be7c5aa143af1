#pragma once
// A case is everything that was given, recognised once:
//   1. The inputs are taken apart into log dirs. One that is reached twice counts once.
//   2. The log dirs are grouped into brokers by their meta.properties (core/input/brokers.h).
//   3. Each broker gets its cluster metadata, from its own metadata log or else from a peer's, then its Kafka version
//      and its clock. Logs and settings files, given or found beside the data, add to what the user has stated.
//   4. An empty folder goes to the broker that lacks a disk (broker_disks.h).
// No other code looks for the metadata log, merges settings or chooses a version. Asking about a part of the input
// narrows what is in view; the rest stays as context, so the answer about that part does not change.

#include "core/case/writer_version.h"
#include "core/change/known_change.h"
#include "core/input/brokers.h"
#include "core/segment/open.h"
#include "core/segment/partition.h"
#include "core/start/start.h"

namespace core {

struct CaseEvidence;

struct CaseInput {
    Opened opened;                       // if it is one member of a set of log dirs, the others are context
    std::vector<std::string> paths = {}; // as the user gave them, for commands; empty: where the data is on disk
};

/// The part of a log dir that an input asks about.
struct CaseView {
    std::size_t input = 0;
    std::string prefix = {};                           // of the log dir's names within that input
    std::optional<std::vector<std::string>> dirs = {}; // partition dirs; nothing: all
    std::string file = {};                             // only this file and its segment
};

/// A partition dir from --replica. A repair takes batches from it; it is neither checked nor changed.
struct ReplicaCopy {
    PartitionDir files;
    std::string shown = {}; // its path in messages, not escaped
};
using ReplicaCopies = std::map<std::string, std::vector<ReplicaCopy>>; // by the partition dir that they are copies of

struct CaseLogDir {
    std::shared_ptr<const Directory> directory;
    std::string path = {}; // within the set that it came from
    std::size_t broker = 0;
    std::vector<CaseView> views = {};      // empty: it is only context
    std::vector<KnownChange> changes = {}; // that Seglens has made here, oldest first
    std::shared_ptr<const ReplicaCopies> copies = {};

    /// The partition dirs in view; nothing: all.
    std::optional<std::vector<std::string>> onlyDirs() const;
    /// The first view that has this partition dir; null if there is none.
    const CaseView* viewOf(const std::string& dir) const;
};

/// An entry of the inventory: something that was given or found, and was not read or only in part.
struct Unread {
    enum class Kind : std::uint8_t {
        Data,       // it holds log dirs, or may
        Evidence,   // a log, settings or tool output
        EmptyFolder // it was given, and may be an unmounted disk. A finding can tell whose it is.
    };
    Kind kind = Kind::Data;
    Error why;
    std::string path = {}; // if it is one of the given paths
};

struct Broker {
    std::vector<std::size_t> logDirs = {};
    std::vector<std::size_t> peerLogDirs = {}; // of the other nodes of its cluster
    std::string clusterId = {};                // empty: unknown
    std::optional<std::int32_t> nodeId = {};
    bool kraft = false;
    bool rootFiles = false;
    /// The log dir with which the broker began anew. These are then no part of its cluster.
    std::optional<std::size_t> successor = {};
    bool inContainer = false;

    // The rest is only known for a broker that is in view.
    bool inView = false;
    bool running = false;
    std::shared_ptr<const ClusterState> cluster = {};
    std::optional<Error> clusterError = {}; // why its own metadata log could not be read
    std::optional<WriterVersion> writer = {};
    Settings settings = {}; // as given, with the Kafka version that it is judged by
    /// The time that was given, or else the present for a running broker, or else when it last wrote a root file. So
    /// the answer about a copy does not change with the date.
    std::optional<TimestampMs> time = {};
    bool timeGiven = false;
    /// Empty folders that are taken for disks of this broker, because it has log dirs that are not in the case.
    std::vector<std::string> emptyDisks = {};

    Settings settingsOf(const std::string& topic) const;
    Settings settingsOf(const PartitionDir& partition) const;
    /// The time at which the ages in this partition are judged.
    TimestampMs timeOf(const PartitionDir& partition) const;
};

class Case {
public:
    /// `given` is what the user states: settings, version, time, kind of shutdown, topic IDs and further disks of the
    /// first broker. What cannot be read here shows again when it is checked.
    /// With `evidence` and no input, the case has one empty log dir. The programs call openCase() instead.
    Case(std::vector<CaseInput> inputs, StartOptions given, const RunContext& context,
         const CaseEvidence* evidence = nullptr);

    const std::vector<CaseInput>& inputs() const { return inputs_; }
    const std::vector<CaseLogDir>& logDirs() const { return logDirs_; }
    const std::vector<Broker>& brokers() const { return brokers_; }
    const StartOptions& given() const { return given_; }
    const CaseEvidence& evidence() const { return *evidence_; }
    /// False if there are only logs and settings.
    bool hasData() const { return hasData_; }
    LogDirOrigin origin() const { return origin_; }
    /// All paths as they were given, in their order: data, evidence and those that could not be used. For a case that
    /// did not come from openCase(), or of which the window shows a part, those of the inputs and of the evidence.
    std::vector<std::string> paths() const;
    /// The inventory. With an entry, the case is not fully checked.
    const std::vector<Unread>& unread() const { return unread_; }
    /// Empty folders beside the log dirs, which may be the lost log dirs of other brokers.
    const std::vector<std::string>& emptyDirs() const { return emptyDirs_; }
    /// How several inputs were grouped into brokers; empty for one.
    const Text& takenAs() const { return takenAs_; }

    /// The first log dir in view if `directory` is none of the case's, as for a set.
    std::size_t indexOf(const Directory* directory = nullptr) const;
    const Broker& brokerOf(std::size_t logDir) const { return brokers_[logDirs_[logDir].broker]; }
    const Broker& brokerOf(const PartitionDir& partition) const { return brokerOf(indexOf(partition.directory.get())); }
    std::vector<std::shared_ptr<const Directory>> directoriesOf(const std::vector<std::size_t>& logDirs) const;

    /// The most advanced copy of the metadata among the nodes of this broker's cluster; null if none has one.
    std::shared_ptr<const ClusterState> newestMetadata(const Broker& broker, const RunContext& context) const;

    /// What the user gave, plus the context of this log dir: enough to open it as a case of its own.
    StartOptions contextOf(std::size_t logDir) const;
    /// The same with the broker's clock and disk, for a prediction.
    StartOptions startOptions(std::size_t logDir) const;

    /// Reads the journals in this backup folder, as openCase() does. Without that, the case knows of no change.
    void readChanges(const std::string& backupRoot, const RunContext& context);
    /// The folder that readChanges() was given.
    const std::string& backupRoot() const { return backupRoot_; }
    /// For a case that stands for `before` after these plans: takes over its changes, and adds the plans as finished.
    void assumeChanges(const Case& before, std::span<const RepairPlan> plans);

    /// The same files with other statements of the user. Reads nothing.
    Case assuming(StartOptions given) const;
    /// Only these partition dirs stay in view. They are named as in the input. A file widens to its partition.
    Case narrowedTo(const std::vector<std::string>& dirs) const;
    /// Only these log dirs stay in view, each with these partition dirs; nothing: with all that it had in view.
    Case viewing(const std::map<std::size_t, std::optional<std::vector<std::string>>>& logDirs) const;
    /// The case that `part` would give, without reading it again: a log dir in view, or one of its partition dirs.
    Case showing(CaseInput part) const;
    /// With copies of the replicas of this log dir.
    Case withCopies(std::size_t logDir, ReplicaCopies copies) const;
    /// With these directories in the place of their log dirs. `metadataChanged`: the metadata logs are read again.
    Case afterChanges(const std::map<std::size_t, std::shared_ptr<const Directory>>& changed, bool metadataChanged,
                      const RunContext& context) const;
    /// With `changed` in the place of the log dir in view, and only `dirs` of it in view; empty: all.
    Case afterChange(std::shared_ptr<const Directory> changed, const std::vector<std::string>& dirs,
                     const RunContext& context) const;

private:
    void addInput(std::size_t input, std::map<std::string, std::size_t>& known);
    void gatherEvidence(const CaseEvidence* named, const RunContext& context);
    void takeInventory();
    void groupBrokers();
    void readBroker(Broker& broker, const RunContext& context) const;
    void catchUpWithPeers(const RunContext& context);
    void applyGiven();
    void assignEmptyDirs();

    std::vector<CaseInput> inputs_;
    StartOptions given_;
    std::shared_ptr<const CaseEvidence> evidence_;
    bool hasData_ = true;
    std::vector<CaseLogDir> logDirs_;
    std::vector<Broker> brokers_;
    std::vector<std::optional<TimestampMs>> fileTimes_; // by broker
    LogDirOrigin origin_ = LogDirOrigin::Listed;
    std::vector<Unread> unread_;
    std::vector<std::string> emptyDirs_;
    Text takenAs_;
    std::string backupRoot_;
};

/// A case of one log dir, or of a set of them.
Case caseOf(std::shared_ptr<const Directory> logDir, StartOptions given = {}, const RunContext& context = {});

} // namespace core
