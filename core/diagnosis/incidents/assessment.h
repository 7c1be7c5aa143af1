#pragma once
// The finished answer about a case, which check_case/assess.h makes. Both programs, the reports, repair, explain and
// scrub only read it.

#include "core/case/case.h"
#include "core/diagnosis/answer_types/start_permission.h"
#include "core/diagnosis/answer_types/step.h"
#include "core/diagnosis/check_support/check_options.h"
#include "core/diagnosis/incidents/verdict.h"
#include "core/diagnosis/offsets/account.h"

namespace core {

struct CaseFixes;
struct EarlierReading;
struct FollowUps;
struct LogAnswer;
struct RecentDeletions;
struct SourceQuestion;
struct StartFacts;
struct SurveyedPartition;

/// The place for which core/remedy/steps writes the commands. A broker's origin is the host that its files came from.
enum class StepsFor : std::uint8_t {
    FilesAtHand,
    OriginOfArchives,  // the origin if a log dir is not on disk, so that nothing can be repaired here
    OriginOfSentFiles, // also for a copy of a running broker, and for an unpacked archive of the collector
    Origin             // whenever it is known
};

/// The backups that the user has added to the case, by the name of their partition.
using CopyPaths = std::map<std::string, std::vector<std::string>>;

struct AssessOptions {
    Depth depth = Depth::Decode;
    /// At Depth::Walk, the segments of a partition dir whose records are decoded all the same, as a repair needs it.
    std::function<bool(std::size_t logDir, const std::string& dir, const Segment&)> alsoDecodes = {};
    std::set<std::string> only = {};        // finding ids; empty: all
    std::shared_ptr<CheckCache> cache = {}; // null: every segment is read
    bool sorted = true;                     // otherwise the findings stay in the order of AssessEvents::finding
    std::string workingDir = {};            // commands name paths below it relative to it
    std::vector<CaseInput> adopt = {};      // the files of an old cluster, which are to go into this one
    /// Partitions whose replicas are returned even if they are healthy, and whose findings on other replicas count.
    std::set<std::string> followed = {};
    std::set<std::string> partitions = {};   // of --partition: no other log is read, and commands repeat it
    const EarlierReading* earlier = nullptr; // of the same case before a repair
    bool showsKeys = true;                   // findings may quote a record's key
    StepsFor stepsFor = StepsFor::FilesAtHand;
    CopyPaths copies = {}; // the steps restore from them first
    /// Set by a caller that has simulated the startup itself, and tells whether that leaves a partition unharmed. A
    /// glance then reads the other partitions, and so settles the startup.
    std::function<bool(std::size_t logDir, const std::string& dir)> loadsUnharmed = {};
    /// Set by a caller that has simulated the startup itself. The affected records then have what that discards.
    std::optional<std::vector<StartupDiscard>> discards = {};
    ReachSink reached = {};

    /// Nothing: the default, which decodes every record.
    static AssessOptions atDepth(std::optional<Depth> depth) { return {.depth = depth.value_or(Depth::Decode)}; }
};

/// A partition whose findings are complete.
struct PartitionChecked {
    const PartitionDir& files; // named as in its own log dir
    const Settings& settings;
    std::size_t logDir = 0;
    std::size_t input = 0;
    std::string name = {};  // as in the input: "broker-1/orders-0"
    StartHandle start = {}; // null if none was predicted
    StartOutlook outlook = {};
    Coverage coverage = {};
    CheckScanned scanned = {};
    StartOutlook firstMinutes = {};                // what retention and the coordinator add to `outlook`
    Account account = {};                          // by this replica's files alone
    std::shared_ptr<const GroupTable> groups = {}; // that its broker knows; null if they were not read
};

/// For showing progress. Each may be empty.
struct AssessEvents {
    /// Gets each finding as it will be in the assessment. Those of a broker's root files come before its partitions'.
    std::function<void(Finding)> finding = {};
    /// Gets each finding as soon as it is found, before it agrees with the predicted startup.
    std::function<void(Finding)> early = {};
    /// The root files of a broker are checked, and its partitions come next.
    std::function<void()> rootsChecked = {};
    /// Returns false to stop the check after this partition.
    std::function<bool(const PartitionChecked&)> partition = {};
    /// Something of this partition dir could not be read, or of the root where `dir` is empty; the rest goes on.
    std::function<void(const std::string& dir, const Error&)> failed = {};
};

/// One cause, with its repeats in other places. It refers to Assessment::findings by index.
struct CaseIncident {
    Text title;            // the consequence
    bool inferred = false; // the files do not prove it
    Incident first;
    std::vector<std::size_t> repeats = {};  // the causes of the others
    std::vector<std::size_t> findings = {}; // all, starting with the first cause
    std::vector<Step> steps = {};           // of a problem: those of Assessment::steps that serve it
    std::vector<Text> why = {};             // at most three sentences that prove it
    std::size_t index = 0;                  // in Assessment::incidents
    /// Set if it stands for all that is wrong only if the broker crashed (source_question.h): the title in that case.
    Text ifCrashed = {};

    bool isProblem() const { return first.kind == Incident::Kind::Problem; }
    bool asksForSource() const { return !ifCrashed.empty(); }
};

struct Assessment {
    // Out of line, so that a change to the replica model does not recompile all that reads an assessment.
    Assessment();
    Assessment(const Assessment& other);
    Assessment(Assessment&& other) noexcept;
    Assessment& operator=(const Assessment& other);
    Assessment& operator=(Assessment&& other) noexcept;
    ~Assessment();

    Text summary;                  // what was read, and the Kafka version that it was judged by
    std::vector<Finding> findings; // worst first
    std::vector<CaseIncident> incidents;
    std::vector<Step> steps = {}; // for all problems, in order, each once
    Verdict verdict;
    StartPermission startPermission = {};
    std::shared_ptr<const StartFacts> startFacts = {}; // what that was judged by, besides the findings
    Coverage coverage;
    StartOutlook outlook; // the predictions, added up
    CheckScanned scanned;
    std::optional<Error> error = {};  // Cancelled, or the first that could not be read; the rest was checked
    std::optional<Step> further = {}; // without a problem or without data files: what else could be checked
    std::vector<Step> requests = {};  // for the files that were not sent and that the answer needs, one for each broker

    /// The commands of the steps are in the paths of the brokers' hosts, and name nothing on this machine.
    bool stepsAreForOrigin = false;
    Text onlyCopyNote = {}; // set if the commands change a copy, and not the files of the broker

    std::vector<LogAnswer> answers;                        // to the lines of the server logs (log_answer.h)
    std::shared_ptr<const SourceQuestion> question = {};   // null if nothing is asked (source_question.h)
    std::shared_ptr<const RecentDeletions> deletions = {}; // null if there are none (recent_deletions.h)
    std::shared_ptr<const FollowUps> followUps = {};       // null without any, and without a repair (follow_up.h)
    std::shared_ptr<const CaseFixes> fixes = {};           // null until the steps are known (case_fixes.h)

    std::vector<SurveyedPartition> replicas;   // the partitions whose replicas lack offsets or have diverged
    std::vector<ReplicaAccount> accounts = {}; // of the replicas in view, absent ones included
    /// The indexes of `accounts`, sorted by the names of the partition dirs.
    std::vector<std::uint32_t> accountsByDir = {};
    /// By broker. That of the case, except that damage which no copy causes shows a crash.
    std::vector<BrokerSource> sources = {};
    /// A problem that exists only if the answer to `question` is yes (loss_if_running.h). Usually empty.
    Text lossIfRunning = {};

    bool isCancelled() const { return error && error->code == Errc::Cancelled; }
    /// The exit code: whether a finding is this severe or worse. Nothing: never.
    bool reaches(std::optional<Severity> severity) const;
};

/// "Kafka 3.9 or older", and how that is known if the files do not show it.
Text versionPhrase(const Broker& broker);

} // namespace core
