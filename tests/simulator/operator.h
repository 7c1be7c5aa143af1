#pragma once
// The person who runs `seglens check` and does exactly what it prints.

#include "tests/simulator/cluster.h"
#include "tests/simulator/listed_records.h"

namespace sim {

struct Workplace {
    std::filesystem::path dir; // emptied for each case
    std::string program = {};  // empty: the command line runs inside this process
    bool verbose = false;
    bool triesEveryView = false; // of the permission to start; otherwise one that hides files is drawn for each case
};

/// Offsets that a plan gave up before it asked, or a transaction whose outcome it said would change.
struct Announcement {
    std::string partition;
    std::int64_t from;
    std::int64_t to;  // exclusive
    bool gap = false; // they are lost everywhere, rather than replaced by other records
    bool transaction = false;
};

struct Problem {
    std::string id;
    std::string severity;
    std::string partition; // empty: a whole broker
    std::string sentence;
};

/// What the first check says of some offsets of a replica.
struct Accounted {
    std::string dir; // "kafka-1/orders-0/"
    std::string state;
    std::int64_t from;
    std::int64_t to; // exclusive
    bool hasHoles;
    bool onOtherReplica;
};

/// The permission to start, as one answer gives it before any step.
struct Permission {
    std::string view; // what the answer has seen
    Brokers safe = {};
    Brokers unsafe = {};
};

inline constexpr const char* kWholeCase = "files";

/// The brokers that the gate of the steps has allowed to start, with the cluster as it was then.
struct PassedGate {
    Brokers safe;
    Brokers running;
    Files files;
};

/// What goes wrong while the first steps of a merge are followed. Their commands may then refuse.
struct Mishap {
    std::string kind = "none"; // "copy-damaged", "copy-incomplete" or "ran"
    Files earlierFiles = {};   // for "ran": the results are of these, and the brokers have written more since
};

struct Session {
    std::vector<PassedGate> gates = {};
    std::vector<Permission> permissions = {};
    std::vector<Problem> first = {};    // by the first check, above a note
    std::vector<Problem> reported = {}; // by any check
    std::vector<Problem> after = {};    // by the last one
    std::vector<Announcement> announced = {};
    std::map<std::string, std::int64_t> headlined = {}; // by partition, the records that the first title calls lost
    std::vector<Accounted> accounted = {};
    std::optional<ListedRecords> listed = {}; // by the first check; merged results have no list of their own
    bool sawAllHostsAtOnce = true;            // no check had only the files of one host
    bool uncompared = false;    // the last answer says that it has not compared the contents of the replicas
    bool sawOneReplica = false; // its all-clear says that it has not compared other replicas at all
    /// The partitions for which the last steps hold the start, because no third replica tells lost keys from deleted.
    std::set<std::string> heldForDisputedKeys = {};
    std::set<std::int64_t> exported = {}; // the timestamps of those records
    Brokers startsLast = {};              // once every partition has a leader
    Files files = {};                     // after the steps
    std::string failure = {};             // a command failed, the steps never end, or undo left a difference
};

/// `view`: "files" checks all log dirs together, "merged" merges a check of each host, and "host" checks only the
/// broker that is down, if the others run.
Session operate(const Halted& cluster, const std::string& view, const Mishap& mishap, const Workplace& workplace);

} // namespace sim
