#pragma once
// A case is everything that the user gave, recognised once: the log dirs, the brokers that they belong to, and the
// evidence beside them (server logs, settings files, tool output). No other code looks for the metadata log, merges
// settings or chooses a Kafka version. case.cpp lists the steps of opening a case, and the file that has each.
//
// What the user asked about is "in view". Asking about a part of the input narrows what is in view, and the rest stays
// in the case as context, so the answer about that part does not change.
//
// Log dirs, brokers and inputs refer to each other by their index in Case::logDirs(), brokers() and inputs().

#include "core/broker/startup/start.h"
#include "core/case/broker_source.h"
#include "core/case/sent_files/collector_manifest.h"
#include "core/case/writer_version.h"
#include "core/change/known_change.h"
#include "core/io/read_failures.h"
#include "core/storage/input/brokers.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/partition.h"

namespace core {

struct CaseEvidence;

/// Kafka data that the user gave: a file, a partition dir, a log dir, or a set of log dirs in a folder or an archive.
struct CaseInput {
    Opened opened;                       // if it is one member of a set of log dirs, the others are context
    std::vector<std::string> paths = {}; // as the user gave them, for commands; empty: where the data is on disk
    bool isPeerCopy = false;             // see Case::peerCopies()
};

/// The part of a log dir that an input asks about.
struct CaseView {
    std::size_t input = 0;
    std::string prefix = {}; // the path of the log dir within that input, such as "broker-1"; empty: it is the input
    std::optional<std::vector<std::string>> dirs = {}; // partition dirs; nothing: all
    std::string file = {};                             // only this file and its segment
};

/// A partition dir from --replica. A repair takes batches from it; it is neither checked nor changed.
struct ReplicaCopy {
    PartitionDir files;
    std::string shown = {}; // its path in messages, not escaped
};
using ReplicaCopies = std::map<std::string, std::vector<ReplicaCopy>>; // by the partition dir that they are copies of

/// Whether its broker opens a log dir, by the settings or the last logged start (log_dir_use.h).
struct LogDirUse {
    enum class State : std::uint8_t { Unknown, InUse, NotInUse };
    State state = State::Unknown;
    std::string path = {}; // by which the broker opens it, or would; empty: unknown

    std::vector<std::string> configured = {}; // all paths that the broker opens
    std::string settingsFile = {};            // that names them; empty if the server log does
    /// The broker was last started on the folder above, as when a volume is mounted one level off.
    bool isNested = false;
    /// Its use is unknown, and the given folder above it has root files, so a broker was started there at some time.
    bool mayBeNested = false;
    /// The server log shows that the broker has left this log dir, and found no data in its new place.
    bool wasAbandoned = false;
};

/// One log dir of a case. It is there once, however many inputs lead to it.
struct CaseLogDir {
    std::shared_ptr<const Directory> directory;
    std::string path = {}; // within the set that it came from
    std::size_t broker = 0;
    std::vector<CaseView> views = {};      // one for each input that asks about it; empty: it is only context
    std::vector<KnownChange> changes = {}; // that Seglens has made here, oldest first
    std::shared_ptr<const ReplicaCopies> copies = {};
    /// Its path on the broker's host, if it came in an archive of the collector. See CollectorManifest::diskOf().
    std::string collectedPath = {};

    // Only for a log dir in an archive. unsent_files.h says what follows from them.
    std::vector<FileKind> kindsNotInArchive = {};
    bool isCutOff = false;

    LogDirUse use = {};
    bool isPeerCopy = false; // see Case::peerCopies()

    bool isUnused() const { return use.state == LogDirUse::State::NotInUse; }
    bool isInView() const { return !views.empty(); }
    /// Whether Seglens has changed these very files, and not only those that they were copied from.
    bool wasChangedHere() const;
    /// Returns the partition dirs in view, or nothing if all are. The list is empty if the log dir is only context.
    std::optional<std::vector<std::string>> onlyDirs() const;
    /// Returns the first view that has this partition dir, or null if there is none.
    const CaseView* viewOf(const std::string& dir) const;
};

/// Something that was given or found, and was not read or only in part.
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

/// One node of a Kafka cluster, as far as the case has its log dirs. It may also be a KRaft controller.
struct Broker {
    std::vector<std::size_t> logDirs = {};
    std::vector<std::size_t> peerLogDirs = {}; // of the other nodes of its cluster
    std::string clusterId = {};                // empty: unknown
    std::optional<std::int32_t> nodeId = {};
    bool kraft = false;
    bool rootFiles = false; // one of its log dirs has meta.properties, a checkpoint or the like, not only partitions
    /// Set if the broker began anew with another log dir, which this names. The log dirs that it left behind are no
    /// part of its cluster.
    std::optional<std::size_t> successor = {};
    bool inContainer = false; // the name of its log dir ends in the ID of a container
    /// Of the collector's archive that its log dirs came in, packed or unpacked; null: they came another way.
    std::shared_ptr<const CollectorManifest> manifest = {};
    BrokerSource source = BrokerSource::CrashedOrCopied;

    // The rest is only known for a broker that is in view.
    bool inView = false;
    bool running = false;
    std::shared_ptr<const ClusterState> cluster = {}; // its KRaft metadata, or else a peer's; null: there is none
    std::optional<Error> clusterError = {};           // why its own metadata log could not be read
    std::optional<WriterVersion> writer = {};         // the Kafka version that wrote its files
    Settings settings = {};                           // as given, with the Kafka version that it is judged by
    /// The time that was given, or else the present for a running broker, or else when it last wrote a root file. So
    /// the answer about a copy does not change with the date.
    std::optional<TimestampMs> time = {};
    bool timeGiven = false;
    /// Empty folders that are taken for disks of this broker, because it has log dirs that are not in the case.
    std::vector<std::string> emptyDisks = {};

    /// Whether the broker was at work while its files were read or copied.
    bool wasRunning() const { return source == BrokerSource::RunningHere || source == BrokerSource::LiveCopy; }
    /// Returns the settings that hold for a topic on this broker, including those in the cluster metadata.
    Settings settingsOf(const std::string& topic) const;
    Settings settingsOf(const PartitionDir& partition) const;
    /// Tells whether the partition's topic was deleted on purpose, so that setting it aside loses nothing.
    bool hasDeletedTopicOf(const PartitionDir& partition) const;
    /// Returns the time at which the ages in this partition are judged.
    TimestampMs timeOf(const PartitionDir& partition) const;
};

/// A case is cheap to copy, because its directories, metadata and evidence are shared.
class Case {
public:
    /// `given` is what the user states: settings, version, time, kind of shutdown, topic IDs and further disks of the
    /// first broker.
    /// With `evidence` and no input, the case has one empty log dir. The programs call openCase() instead.
    Case(std::vector<CaseInput> inputs, StartOptions given, const RunContext& context,
         const CaseEvidence* evidence = nullptr);

    const std::vector<CaseInput>& inputs() const { return inputs_; }
    /// The paths of replicas that were fetched from other brokers. They are compared and give batches, but are not
    /// among inputs() and never in view: a repair of them, or a verdict on them, would not hold for their brokers.
    const std::vector<std::string>& peerCopies() const { return peerCopies_; }
    const std::vector<CaseLogDir>& logDirs() const { return logDirs_; }
    const std::vector<Broker>& brokers() const { return brokers_; }
    const StartOptions& given() const { return given_; }
    const CaseEvidence& evidence() const { return *evidence_; }
    /// False if there are only logs and settings.
    bool hasData() const { return hasData_; }
    /// Whether a broker is known to have been copied while running.
    bool hasLiveCopy() const;
    /// Tells whether the user listed all log dirs, or some were found by searching a folder.
    LogDirOrigin origin() const { return origin_; }
    /// All paths as they were given, in their order: data, evidence and those that could not be used. For a case that
    /// did not come from openCase(), or of which the window shows a part, those of the inputs and of the evidence.
    std::vector<std::string> paths() const;
    /// Lists what was not read. With an entry, the case is not fully checked.
    const std::vector<Unread>& unread() const { return unread_; }
    /// The reads that failed while the case was opened. A check does not read all of those files again.
    const std::vector<ReadFailure>& readFailures() const { return readFailures_; }
    /// Empty folders beside the log dirs, which may be the lost log dirs of other brokers.
    const std::vector<std::string>& emptyDirs() const { return emptyDirs_; }
    /// A line for the user that says how several inputs were grouped into brokers; empty for one input.
    const Text& takenAs() const { return takenAs_; }

    /// Returns the index of a log dir. A directory on disk is also recognised by its path. For any other directory,
    /// such as a folder of several log dirs, it returns firstLogDirInView().
    std::size_t indexOf(const Directory* directory = nullptr) const;
    /// For commands that work on one log dir. Returns 0 if no log dir is in view.
    std::size_t firstLogDirInView() const { return indexOf(nullptr); }
    const Broker& brokerOf(std::size_t logDir) const { return brokers_[logDirs_[logDir].broker]; }
    const Broker& brokerOf(const PartitionDir& partition) const { return brokerOf(indexOf(partition.directory.get())); }
    std::vector<std::shared_ptr<const Directory>> directoriesOf(const std::vector<std::size_t>& logDirs) const;

    /// Returns the most advanced copy of the metadata among the nodes of this broker's cluster; null if none has one.
    std::shared_ptr<const ClusterState> newestMetadata(const Broker& broker, const RunContext& context) const;

    /// Returns what the user gave, plus the settings, metadata and other disks of this log dir's broker. That is enough
    /// to open the log dir as a case of its own.
    StartOptions contextOf(std::size_t logDir) const;
    /// Returns the same with the broker's clock and disk, for predicting its startup.
    StartOptions startOptions(std::size_t logDir) const;

    /// Reads the journals in this backup folder, as openCase() does. Without that, the case knows of no change.
    void readChanges(const std::string& backupRoot, const RunContext& context);
    /// The folder that readChanges() was given.
    const std::string& backupRoot() const { return backupRoot_; }
    /// For a case that stands for `before` after these plans: takes over its changes, and adds the plans as finished.
    void assumeChanges(const Case& before, std::span<const RepairPlan> plans);

    // Each of the following returns a changed copy of the case.

    /// The copy has other statements of the user. Nothing is read.
    Case assuming(StartOptions given) const;
    /// A broker that was copied while running counts as crashed, which it is to a broker that starts on the copy.
    Case asCrashed() const;
    /// Only these partition dirs stay in view. They are named as in the input. A file widens to its partition.
    Case narrowedTo(const std::vector<std::string>& dirs) const;
    /// Only these log dirs stay in view, each with these partition dirs; nothing: with all that it had in view.
    Case viewing(const std::map<std::size_t, std::optional<std::vector<std::string>>>& logDirs) const;
    /// The copy is what opening `part` would give: a log dir in view, or one of its partition dirs. Nothing is read.
    Case showing(CaseInput part) const;
    /// The copy knows these copies of the replicas of a log dir.
    Case withCopies(std::size_t logDir, ReplicaCopies copies) const;
    /// These directories replace their log dirs. With `metadataChanged`, the metadata logs are read again.
    Case afterChanges(const std::map<std::size_t, std::shared_ptr<const Directory>>& changed, bool metadataChanged,
                      const RunContext& context) const;
    /// `changed` replaces the log dir in view, and only `dirs` of it stay in view; empty: all.
    Case afterChange(std::shared_ptr<const Directory> changed, const std::vector<std::string>& dirs,
                     const RunContext& context) const;

private:
    /// The index of each log dir by a key that is equal for all paths that lead to it.
    using LogDirsByIdentity = std::map<std::string, std::size_t>;

    // In case_inputs.cpp.
    void gatherEvidence(const CaseEvidence* named, const RunContext& context);
    void addLogDirsOf(std::size_t input, LogDirsByIdentity& added);
    void addPeerCopy(const CaseInput& copy, LogDirsByIdentity& added);
    void addOtherDisksOfFirstBroker(LogDirsByIdentity& added);
    void listEmptyDirs();
    void listUnread();

    // In case_brokers.cpp.
    void groupBrokers();
    void readClock(std::size_t broker, const RunContext& context);
    void settleTimesAndSettings();

    // In case_sources.cpp.
    void attachManifests();
    void readSources();
    void settleSources();

    // In case_metadata.cpp.
    void readMetadataAndVersion(Broker& broker, const RunContext& context) const;
    void catchUpWithPeers(const RunContext& context);

    // In empty_disks.cpp.
    void assignEmptyDirs();

    std::vector<CaseInput> inputs_;
    std::vector<std::string> peerCopies_;
    StartOptions given_;
    std::shared_ptr<const CaseEvidence> evidence_;
    bool hasData_ = true;
    std::vector<CaseLogDir> logDirs_;
    std::vector<Broker> brokers_;
    std::vector<std::optional<TimestampMs>> ownTimes_; // by broker: its time if the user gives none
    std::vector<BrokerSource> ownSources_;             // by broker: its source if the user states none
    LogDirOrigin origin_ = LogDirOrigin::Listed;
    std::vector<Unread> unread_;
    std::vector<ReadFailure> readFailures_;
    std::vector<std::string> emptyDirs_;
    Text takenAs_;
    std::string backupRoot_;
};

/// Makes a case of one log dir, or of a set of them.
Case caseOf(std::shared_ptr<const Directory> logDir, StartOptions given = {}, const RunContext& context = {});

} // namespace core
