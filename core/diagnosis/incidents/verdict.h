#pragma once
// The verdict: the worst problem and what was not checked. These follow from the findings and the coverage alone, so
// headline, colour and exit code cannot disagree. The description of the next startup adds the numbers of the
// prediction, and is never rated worse than the findings. The recommended action sums up the steps.

#include <span>

#include "core/diagnosis/check_partition/check.h"
#include "core/diagnosis/incidents/broker_agreement.h"
#include "core/diagnosis/incidents/incident.h"

namespace core {

struct AffectedRecords;

/// How much of the data the findings cover.
struct Coverage {
    enum class Progress : std::uint8_t { Done, Reading, Stopped };
    Progress progress = Progress::Done;
    Depth depth = Depth::Decode;
    std::size_t partitions = 1;
    bool rootFiles = true;
    bool filtered = false; // only some checks or files were asked for
    bool live = false;     // a running broker holds the log dir
    std::vector<Text> unreadable = {};
    bool singleFiles = false; // filtered only in that the input consists of files
    bool indexWithoutLog = false;
    bool onlyEvidence = false;       // there are logs or settings, but no data files
    bool startKnown = false;         // root files or the user say whether the last shutdown was clean
    bool metadataUnread = false;     // a KRaft log dir was checked without its metadata log
    bool otherReplicas = true;       // one that is not here may have the records that are missing
    std::size_t otherPartitions = 0; // of the same brokers, which were not asked about
    Tri uncompared = Tri::No;        // partitions have replicas on brokers that are not in the case
    bool remoteSegments = false;     // some offsets are only in tiered storage
    bool confluentTier = false;      // some of those are in Confluent's own tiered storage
    bool innerCrcsUnread = false;    // compressed messages of magic 0 or 1 may be among what was not decoded
    bool withoutTopics = false;      // there is no partition, and the root files show that there should be none

    /// There is no partition, and nothing shows that this is right.
    bool lacksPartitions() const { return partitions == 0 && !withoutTopics; }
    void add(const Coverage& other);
    void addUnreadable(const Error& error);
    /// Every batch was read and its checksum verified.
    bool isComplete() const;
    /// Only single files were given, and they were read completely.
    bool coversItsFiles() const;
};

/// Worst first. Healthy requires that everything was read and no problem is left.
enum class Rating : std::uint8_t { Blocked, Loss, Wrong, Degraded, Healthy, Unknown };

struct Problem {
    Rating rating = Rating::Unknown;
    std::optional<Severity> severity = {}; // of the worst finding; nothing if all are informational
    std::string worstId = {}; // of the cause with that severity, which need not be the first
    Text title = {};                       // of the cause of the first problem, or else the overall state
    std::string id = {};
    std::string dir = {}; // only if several partitions were checked
    std::string rootFile = {};
    std::optional<Offset> segment = {};
    std::int64_t more = 0; // problems outside that incident
    std::int64_t informational = 0;
    bool provisional = false;       // still reading
    std::vector<Text> details = {}; // at most two
    friend bool operator==(const Problem&, const Problem&) = default;
};

struct NextStartup {
    enum class Outcome : std::uint8_t { Unknown, Clean, Unclean, DirOffline, WillNotStart };
    Outcome outcome = Outcome::Unknown;
    Rating rating = Rating::Unknown;
    Text headline = {};             // "This log will load, but records are missing"
    Text brief = {};                // for a table cell: "loses 34"
    std::vector<Text> details = {}; // at most two, to follow the headline
    Text sentence = {};
    Text reason = {};           // why it fails
    std::int64_t remaining = 0; // problems that startup does not repair
    /// What follows in the first minutes.
    std::vector<Text> notes = {};

    std::uint64_t lostRecords = 0;
    std::uint64_t intactRecords = 0;
    std::uint64_t lostOffsets = 0;
    Text lossSentence = {};

    std::uint64_t misleading = 0; // findings that give consumers wrong results after startup
    Text consumersSentence = {};
};

enum class Advice : std::uint8_t {
    FetchFirst,
    LookOnly,
    RepairFirst,
    Rebuild,
    LetTheBroker,
    Review,
    NothingUrgent,
    NothingToDo,
    CheckAgain,
    OpenAnother,
    Wait
};

/// The steps in a word (recommendation.h).
struct Recommendation {
    Advice advice = Advice::Wait;
    const char* name = ""; // in JSON
    Text headline = {};
    Text explanation = {}; // may be empty
};

struct Verdict {
    std::vector<Incident> incidents;
    Problem problem;
    NextStartup startup;
    Recommendation action;
    std::vector<Text> notChecked;
    std::vector<Text> scope; // what an all-clear does not cover although every file was read
    bool complete = false;   // Coverage::isComplete(), and no question is open
    /// The note that stands beside an all-clear, as an index of the findings. Its fix follows `problem.details`.
    std::optional<std::size_t> notice = {};

    // This needs the accounts, so verdictOf() leaves it to listAffected().
    std::shared_ptr<const AffectedRecords> affectedList = {};

    /// The affected records (core/diagnosis/offsets/affected_records.h). Empty until they are listed.
    const AffectedRecords& affected() const;
};

Rating ratingOf(Severity severity);

/// Names this finding, without rating it.
Problem problemAt(const Finding& cause, const Coverage& coverage);
/// The findings may be in any order.
Verdict verdictOf(std::span<const Finding> findings, const StartOutlook& outlook = {}, const Coverage& coverage = {});
/// `notice` is the informational finding that may explain what the user saw, if nothing is worse.
NextStartup nextStartupOf(std::span<const Finding> findings, const StartOutlook& outlook, const Coverage& coverage,
                          const Finding* notice = nullptr);
/// For another Kafka version or kind of shutdown than the findings were checked with.
NextStartup whatIfStartup(std::span<const Finding> findings, const PredictedStart& start,
                          std::optional<Offset> highWatermark, const Coverage& coverage);

using Translate = std::function<std::string(const Text&)>;
std::string inEnglish(const Text& text);
/// "Corrupt offset index in segment 1700, and 1 more finding", without a full stop.
Text headlineOf(const Problem& problem, const Translate& translate = inEnglish);
Text sentenceOf(const Problem& problem, const Translate& translate = inEnglish);
Text sentenceOf(const Recommendation& action, const Translate& translate = inEnglish);

} // namespace core
