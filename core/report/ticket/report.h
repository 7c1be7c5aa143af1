#pragma once
// A report: what a check and a predicted start say of a partition or a log dir, gathered once, for writers of several
// forms. Bytes of keys, values and headers are not in it unless asked for.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/broker/startup/start.h"
#include "core/change/journal.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/records/statistics/index_density.h"
#include "core/report/analyses/sheet.h"
#include "core/report/text/payload_text.h"
#include "core/report/text/report_language.h"
#include "core/report/ticket/local_paths.h"
#include "core/report/ticket/report_pins.h"
#include "core/report/ticket/report_timeline.h"
#include "core/storage/segment/partition.h"

namespace core {

enum class ReportLength : std::uint8_t {
    Short, // for a ticket comment
    Standard,
    Full // every partition in detail, without limits
};

struct ReportOptions {
    AssessOptions check = {};
    PayloadForm payload = PayloadForm::Hidden;
    std::vector<ReportPin> pins = {};
    ReportLength length = ReportLength::Standard;
    std::string ticket = {};
    std::string note = {};
    std::string backupRoot = {}; // where the journals of repairs are; empty: they are not listed
    std::vector<Text> problemsOutside = {}; // the titles of those in the rest of a case that the user has narrowed
    bool showsPaths = false;     // pages name files by their whole local path, as JSON does
    bool forPages = false;       // then only the full length needs versions, index density and checksums
};

/// Bytes of a file around the place of a finding.
struct ReportExcerpt {
    FilePos pos = {};
    std::vector<std::byte> bytes = {};
};

struct ReportEvidence;
struct ReportIndexes;
struct ReportSummary;

struct ReportFinding {
    const Finding& finding;                    // in Report::assessment
    std::optional<ReportExcerpt> excerpt = {}; // only for JSON
};

/// Findings with one cause.
struct ReportIncident {
    Severity severity = Severity::Info;
    const CaseIncident& told; // in Report::assessment
    ReportFinding cause;
    const Finding& fix; // the finding whose fix comes first
    std::vector<const Finding*> related = {};
    std::vector<const Finding*> repeats = {}; // the findings of incidents that differ only in location and numbers

    bool isProblem() const { return told.isProblem(); }
};

struct ReportDensity {
    Offset segment = {};
    IndexDensity index = {};
};

struct ReportChecksum {
    std::string path = {};
    std::uint64_t size = 0;
    std::string sha256 = {};
};

struct ReportVersion {
    Release release = kNewestRelease;
    const char* outcome = ""; // in JSON
    Text sentence = {};
    std::uint64_t lostRecords = 0;
};

struct ReportLogDir {
    std::string path = {};
    std::string prefix = {}; // of its files in an input with several log dirs
    std::shared_ptr<const Directory> directory = {};
    std::shared_ptr<const RootState> root = {}; // never null
    std::size_t index = 0;                      // in the case
    Broker broker = {};
    std::vector<ReportVersion> versions = {}; // newest first
    Text versionScope = {};
    bool isRepairedCopy = false; // see known_copies.h
};

struct ReportFiles {
    PartitionDir partition = {};             // named as in the input
    std::vector<SegmentGlance> glances = {}; // one a segment
    std::optional<Offset> logEnd = {};       // a running broker may have moved it since the check
};

/// Its files are kept only if it has a section of its own, because a log dir can have millions.
struct ReportPartition {
    std::string dir = {};      // as in the input: "broker-1/orders-0"
    std::string localDir = {}; // as in its own log dir
    std::size_t logDir = 0;
    std::optional<Offset> logStart = {};
    std::optional<Offset> logEnd = {};
    std::optional<Offset> recoveryPoint = {};
    std::optional<Offset> highWatermark = {};
    std::uint64_t logBytes = 0;
    std::vector<Offset> bases = {};           // of its segments
    std::vector<ReportFinding> findings = {}; // worst first
    const PartitionStart* start = nullptr;
    std::shared_ptr<const StartPrediction> prediction = {}; // owns `start`
    std::shared_ptr<const ReportFiles> files = {};          // null unless `detailed`
    std::vector<ReportDensity> densities = {};
    std::shared_ptr<const ReportIndexes> indexes = {}; // only for pages; may be null
    std::vector<GroupMark> groups = {};                // only for pages, and if `detailed`
    bool detailed = false;                             // it gets a section of its own
    bool complete = true;                              // Coverage::isComplete()
};

/// Of the files as they were before the last repair.
struct FormerVerdict : Problem {
    Text headline = {};
};

struct Report {
    std::string title = {}; // "orders-0", escaped
    std::string path = {};  // as it was given, escaped
    std::shared_ptr<const Directory> input = {};
    std::int64_t madeMs = 0;
    Depth depth = Depth::Walk;
    Settings settings = {};
    PayloadForm payload = PayloadForm::Hidden;
    Verdict verdict = {};
    CheckScanned scanned = {};
    std::shared_ptr<const Assessment> assessment = std::make_shared<const Assessment>();
    std::vector<ReportFinding> rootFindings = {};
    std::vector<ReportPartition> partitions = {};
    std::shared_ptr<const StartPrediction> start = {}; // without partitions; null: it cannot be predicted

    ReportLength length = ReportLength::Standard;
    std::string ticket = {};
    std::string note = {};
    std::vector<ReportPin> pins = {};
    std::vector<Text> problemsOutside = {};
    bool hasLogs = false;         // of the broker as an application
    bool isOfEmptyLogDir = false; // an empty folder was given, and no partition
    bool showsPaths = false;
    std::vector<LocalPath> localPaths = {};
    std::size_t brokers = 1; // of the case, in view or not
    std::vector<ReportLogDir> logDirs = {};
    std::vector<ReportIncident> incidents = {}; // in the order of `check`
    std::vector<Journal> repairs = {};          // newest first
    std::optional<FormerVerdict> beforeRepair = {};
    std::vector<ReportChecksum> checksums = {};
    std::vector<Text> omitted = {};
    std::shared_ptr<const ReportSummary> summary = {};   // what was read for page 1; only for pages
    std::shared_ptr<const ReportEvidence> evidence = {}; // what was read for the later pages; may be null
};

/// Assesses a case of one input; see openInputs() for several paths. What cannot be read is told in the verdict. Error:
/// Cancelled, Io when nothing can be read, Unsupported for a path that is no partition dir or log dir, or a file of
/// one.
Result<Report> makeReport(const Case& subject, const ReportOptions& options, const RunContext& context);

/// A whole document, always in English. It lists every file, so the partitions are read again while it is written.
Status saveJsonReport(const Report& report, const std::string& file, const RunContext& context);
/// Members of a document.
class JsonWriter;
void writeReport(JsonWriter& json, const Report& report, const std::function<bool()>& isStopped = {});

} // namespace core
