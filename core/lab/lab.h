#pragma once
// The lab: a broker in memory that runs one command at a time (lab.md). No command can reach the real file system.
// A copy of a Lab is an independent state.

#include <span>

#include "core/broker/startup/lost_range.h"
#include "core/lab/lab_broker.h"
#include "core/storage/segment/lookup.h"

namespace core {

inline constexpr std::size_t kMaxLabCommands = 100'000;
inline constexpr std::size_t kMaxLabTextBytes = std::size_t{16} << 20;
/// Beside the saved files: the settings of the topics.
inline constexpr const char* kLabTopicsFile = "topics.txt";
inline constexpr std::string_view kLabViews =
    "diagram|bytes|log|indexes|timeline|lookup|retention|compaction|transactions|startup|health";

/// What the window should show.
struct LabFocus {
    std::string topic = {}; // the last one that a command named
    std::string view = "diagram";
    std::string file = {}; // a path; empty: what changed
    std::uint64_t pos = 0;
    std::uint64_t length = 0;
    bool unpacks = false;                    // the batch at `pos` is shown stored and decompressed
    std::optional<std::int64_t> lookup = {}; // the target of the last lookup
    bool lookupByTime = false;
};

/// What the controller knows. All topics are on all brokers and have the same leader.
struct LabCluster {
    std::map<int, LabBroker> others = {}; // by node ID; empty: there is only one broker
    int leader = 1;                       // 0: none
    int lastLeader = 1;
    std::int32_t leaderEpoch = 0;
    std::set<int> isr = {1};
};

struct LabState {
    LabBroker broker = {}; // the one that the last command went to
    LabCluster cluster = {};
    LookupResult lookup = {}; // the last one, until a file changes
    LabFocus focus = {};
    std::map<std::string, std::string> results = {}; // of earlier commands, for `expect`
    std::vector<LostRange> acceptedLoss = {}; // by `repair --accept-loss`; on disk, the repair's journal has this
};

struct LabReply {
    enum class Outcome : std::uint8_t { Done, Refused, Unexpected };
    Outcome outcome = Outcome::Done;
    std::vector<Text> lines = {};
};

class Lab {
public:
    /// A stopped broker with a copy of the partition. Errors: Io, Refused if it is too large.
    static Result<Lab> copyOf(const PartitionDir& partition, const Settings& settings);

    /// Errors: Malformed for a mistake, Refused at a limit, Cancelled. The command may then be half done, so continue
    /// with a copy from before.
    Result<LabReply> run(const std::string& line, const RunContext& context = {});

    const LabBroker& broker() const { return state_.broker; }
    const LabState& state() const { return state_; }
    /// By node ID.
    std::vector<const LabBroker*> brokers() const;
    const LabFocus& focus() const { return state_.focus; }
    /// The log of the focused topic; null before there is one.
    const LabLog* focusedLog() const;
    /// Writes the log dir to `dir`, or those of several brokers below it; see mayWriteDirectory().
    Status save(const std::string& dir) const;

private:
    LabReply step(const std::string& line, const RunContext& context);
    LabReply undo(const RunContext& context);
    LabReply redo(const RunContext& context);

    using Lines = std::vector<std::shared_ptr<const std::string>>;
    LabState state_;
    // Undo replays the commands, so that a long script keeps no state for each of them.
    std::shared_ptr<const LabState> origin_ = std::make_shared<const LabState>();
    Lines done_;               // since origin_, without queries
    Lines undone_;             // redo takes the last one
    std::size_t commands_ = 0; // counted against kMaxLabCommands
};

/// The syntax of each command, starting with its name.
std::vector<std::string> labUsages();

} // namespace core
