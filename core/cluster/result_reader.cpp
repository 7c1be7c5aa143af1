// A result has one JSON object on each line, in this order:
//
//   {"seglens":{"schema":1,"command":"check"}}    the header
//   {"id":...}                                    one line for each finding (result_findings.h)
//   {"verdict":...}
//   {"incidents":...,"logDirs":...}               and other members (log_dirs_reader.h)
//   {"settings":...}                              taken as proof that the result is not cut off
//
// A line {"error":...} can stand anywhere. This file splits the lines, tolerates what ssh and kubectl print around
// them, hands each to its reader, and decides how completely the host was checked. Reading stops at the first line that
// cannot be used. The findings up to there are kept, but the host then never counts as checked.

#include "core/cluster/result_reader.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/cluster/log_dirs_reader.h"
#include "core/cluster/result_findings.h"
#include "core/cluster/stored_follow_ups.h"
#include "core/diagnosis/offsets/affected_json.h"
#include "core/io/pages_behind.h"

namespace core {

namespace {

using untrusted::elementsOf;
using untrusted::isPresent;
using untrusted::isTrue;
using untrusted::naturalOf;
using untrusted::textOf;

constexpr std::int64_t kResultSchema = 1;

// These limits bound the memory that a hostile result can take.
constexpr std::size_t kMaxResultLineBytes = std::size_t{32} << 20;
constexpr std::ptrdiff_t kMaxContainersInLine = 500'000;
constexpr std::size_t kMaxFindings = 100'000;
constexpr std::size_t kMaxNotes = 20;
constexpr std::size_t kMaxBrokersOfResult = 1'000;
/// A file with more lines of other text before a header is taken for something else than a result.
constexpr std::uint64_t kMaxLinesBeforeHeader = 100;

constexpr const char* kTruncatedReason = "The result is truncated.";
constexpr const char* kNoResultReason = "The file is not the output of seglens check --jsonl.";

/// One line of a result.
struct ResultLine {
    std::string_view text;
    bool terminated = false; // a line break follows, so the file was not cut off inside this line
};

bool isTooLarge(std::string_view line)
{
    if (line.size() > kMaxResultLineBytes) {
        return true;
    }
    // A line with fewer bytes than the limit needs no counting.
    const auto opensContainer = [](char c) { return c == '[' || c == '{'; };
    return std::ssize(line) > kMaxContainersInLine &&
           std::ranges::count_if(line, opensContainer) > kMaxContainersInLine;
}

/// Whether a line that is no JSON object by itself begins the one document that `check --json` spreads over many lines.
bool beginsJsonDocument(const ResultLine& line)
{
    if (line.text.starts_with(R"({"seglens":)")) {
        return line.terminated; // otherwise it is a header that was cut off
    }
    return line.text == "{" || line.text == "{\r";
}

std::optional<TimestampMs> timeOfResult(const HostResult& result)
{
    std::optional<TimestampMs> last;
    for (const PastRepair& repair : result.followUps.repairs) {
        last = std::max(last, std::optional(repair.time));
    }
    for (const PackedLogDir& logDir : result.logDirs) {
        if (logDir.info.checkedAt) {
            return logDir.info.checkedAt;
        }
        last = std::max(last, logDir.info.metadata.exists() ? logDir.info.metadata.rules->asOf : std::nullopt);
        for (std::size_t i = 0; i < logDir.replicas.size(); ++i) {
            last = std::max(last, logDir.replicas.unpack(i).state.retention.value_or(RetentionFacts()).lastRun);
        }
    }
    return last;
}

class ResultReader {
public:
    /// Whether a line was unusable. No further lines may be read then.
    bool isRejected() const { return !rejection_.empty(); }

    void read(const ResultLine& line)
    {
        ++lineNumber_;
        const bool isBlank = line.text.find_first_not_of(" \t\r") == std::string_view::npos;
        if (isBlank || readWithoutParsing(line)) {
            return;
        }
        if (isTooLarge(line.text)) {
            reject(fmt::format("Line {} of the result is too large.", lineNumber_));
            return;
        }

        const JsonNode json = parser_.parse(line.text.data(), line.text.size());
        if (!json.is_object()) {
            readOtherText(line);
        } else if (isPresent(json["error"])) {
            hostError_ = textOf(json["error"]);
        } else if (!sawHeader_) {
            readHeader(json["seglens"]);
        } else if (isPresent(json["seglens"])) {
            reject("The file holds more than one result.");
        } else if (isPresent(json["id"])) {
            readFinding(json);
        } else {
            readClosingMembers(json);
        }
    }

    HostResult finish() &&
    {
        const bool isWholeResult = !isRejected() && sawEnd_ && sawVerdict_;
        if (isWholeResult) {
            rateWholeResult();
        } else {
            // The host counts as not checked, so its verdict is dropped, and its replicas are not compared with those
            // of other hosts. A log dir without replicas stays: the check of a wiped disk fails, but that the disk is
            // empty is worth knowing. If the result did not reach its last line, even such a log dir is dropped.
            result_.summary = {.status = HostSummary::Status::NotChecked, .reason = whyNotChecked()};
            std::erase_if(result_.logDirs,
                          [this](const PackedLogDir& logDir) { return !sawEnd_ || logDir.replicas.size() > 0; });
        }

        const bool listsCommits = !result_.logDirs.empty() && result_.logDirs.front().info.checkedAt;
        result_.incidents = std::move(findings_).intoIncidents(result_.summary, worstFindingId_, listsCommits);
        result_.time = timeOfResult(result_);
        return std::move(result_);
    }

private:
    void reject(std::string reason) { rejection_ = std::move(reason); }

    /// Harmless findings and the settings are most of a result, and are not worth parsing. A skipped finding is still
    /// counted, because incidents refer to findings by position. A quote inside a JSON string is escaped, so no name
    /// can imitate these patterns. Returns false for all other lines.
    ///
    /// This is only a shortcut. A line that it misses, such as one that ends in CRLF, is parsed to the same effect.
    bool readWithoutParsing(const ResultLine& line)
    {
        const bool looksWhole = line.terminated && line.text.ends_with('}');
        if (!sawHeader_ || !looksWhole) {
            return false;
        }
        if (line.text.starts_with(R"({"settings":)")) {
            sawEnd_ = true;
            return true;
        }
        if (line.text.starts_with(R"({"id":)") && line.text.rfind(R"("harmless":true)") != std::string_view::npos) {
            findings_.skipHarmless();
            return true;
        }
        return false;
    }

    /// Takes a line that is no JSON object, and either ignores it or finds the most helpful reason to reject it.
    void readOtherText(const ResultLine& line)
    {
        // kubectl prints "command terminated with exit code N" for every code but 0, so also after a check that has
        // merely found problems. After a whole result, isSurroundingText() accepts that line first. In the middle of
        // one, it shows that the check died, and the result is then called truncated and not malformed.
        const bool wasKilled = line.text.starts_with("command terminated");

        if (!sawHeader_ && beginsJsonDocument(line)) {
            reject("The file is the output of --json. Run seglens check with --jsonl instead.");
        } else if (isSurroundingText(line.text)) {
            sawOtherText_ = true;
        } else if (!line.terminated || wasKilled) {
            reject(kTruncatedReason);
        } else if (sawHeader_) {
            reject(fmt::format("Line {} of the result is not valid JSON.", lineNumber_));
        } else {
            reject(kNoResultReason);
        }
    }

    /// kubectl and ssh add lines of their own before and after a result. Inside it, only the standard error of Seglens
    /// is expected.
    bool isSurroundingText(std::string_view line) const
    {
        if (line.starts_with('{')) {
            return false;
        }
        if (!sawHeader_) {
            return lineNumber_ <= kMaxLinesBeforeHeader;
        }
        return sawEnd_ || line.starts_with("seglens: ");
    }

    void readHeader(const JsonNode& header)
    {
        sawHeader_ = true;
        result_.isExport = textOf(header["command"]) == "records";
        if (textOf(header["command"]) != "check") {
            reject(kNoResultReason);
        } else if (naturalOf(header["schema"]) != kResultSchema) {
            reject("The result has a schema that this version cannot read.");
        }
    }

    void readFinding(const JsonNode& json)
    {
        if (isTrue(json["harmless"])) {
            findings_.skipHarmless();
            return;
        }

        const std::optional<Severity> severity = parseSeverity(textOf(json["severity"]));
        if (!severity) {
            reject(fmt::format("Line {} of the result has an unknown severity.", lineNumber_));
        } else if (findings_.size() == kMaxFindings) {
            reject(fmt::format("The result has more than {} findings.", kMaxFindings));
        } else {
            findings_.add(json, *severity);
        }
    }

    /// Reads a line that follows the findings. Each member is taken from whichever line has it, and unknown members
    /// are ignored.
    void readClosingMembers(const JsonNode& json)
    {
        if (const JsonNode verdict = json["verdict"]; verdict.is_object()) {
            readVerdict(verdict);
        }
        for (const JsonNode& broker : elementsOf(json["startPermission"]["brokers"])) {
            readPermission(broker);
        }
        if (isTrue(json["unsettled"])) {
            result_.summary.unsettled = true;
        }
        for (const JsonNode& logDir : elementsOf(json["logDirs"])) {
            if (logDir.is_object()) {
                result_.logDirs.push_back(readResultLogDir(logDir));
            }
        }
        for (const JsonNode& incident : elementsOf(json["incidents"])) {
            findings_.addIncidentTexts(incident);
        }
        for (const JsonNode& deletion : elementsOf(json["recentDeletions"])) {
            readDeletion(deletion);
        }
        readStoredFollowUps(json, result_.followUps);
        if (isPresent(json["settings"])) {
            sawEnd_ = true;
        }
    }

    void readPermission(const JsonNode& json)
    {
        std::vector<BrokerPermission>& brokers = result_.summary.startPermission.brokers;
        if (brokers.size() == kMaxBrokersOfResult) {
            return;
        }

        BrokerPermission& broker = brokers.emplace_back();
        broker.node = untrusted::nodeIdOf(json["nodeId"]);
        broker.ownStartup.state = parseStartState(textOf(json["ownStartup"]));
        broker.peers.state = parseStartState(textOf(json["peers"]));

        // A result has only the reason of the condition that decides.
        if (broker.ownStartup.state == broker.state()) {
            broker.ownStartup.reason = untrusted::storedTextOf(json["reason"]);
        }
    }

    void readDeletion(const JsonNode& json)
    {
        const std::optional<RecentDeletion::Kind> kind = parseDeletionKind(textOf(json["kind"]));
        const std::optional<std::int64_t> time = naturalOf(json["time"]);
        if (!kind || !time || result_.deletions.size() == RecentDeletions::kMostLines) {
            return;
        }
        RecentDeletion line{.kind = *kind,
                            .time = {*time},
                            .isServerLogTime = textOf(json["source"]) == "serverLog",
                            .text = untrusted::storedTextOf(json["message"])};
        for (const JsonNode& topic : elementsOf(json["topics"])) {
            line.topics.push_back(textOf(topic));
        }
        result_.deletions.push_back(std::move(line));
    }

    void readVerdict(const JsonNode& verdict)
    {
        sawVerdict_ = true;
        verdictIsComplete_ = isTrue(verdict["complete"]);
        worstFindingId_ = textOf(verdict["worstFinding"]);
        if (simdjson::dom::element affected; verdict["affected"].get(affected) == simdjson::SUCCESS) {
            result_.affected = affectedFromJson(simdjson::minify(affected));
        }

        HostSummary& summary = result_.summary;
        summary.severity = parseSeverity(textOf(verdict["severity"]));
        summary.sentence = textOf(verdict["sentence"]);
        summary.startup = textOf(verdict["start"]["sentence"]);
        // A host's summary has no field for its loss, so that sentence is shown with the one about the next startup.
        if (const JsonNode loss = verdict["loss"]; naturalOf(loss["offsets"]) > 0) {
            summary.startup += " " + textOf(loss["sentence"]);
        }
        summary.action = textOf(verdict["action"]["sentence"]);

        // The host notes that it has not seen the other replicas. The merge has, so that note is left out. A note is
        // only text, and is recognised by being the sentence of the host's finding about unseen replicas. The findings
        // precede the verdict, so findings_.add() has already kept that sentence.
        for (const JsonNode& note : elementsOf(verdict["notChecked"])) {
            if (summary.notes.size() < kMaxNotes && textOf(note) != findings_.sentenceOnUnseenReplicas()) {
                summary.notes.push_back(textOf(note));
            }
        }
    }

    void rateWholeResult()
    {
        HostSummary& summary = result_.summary;
        // An open question, such as whether replicas are lost or were only not copied, makes a verdict incomplete. The
        // host writes `unsettled` only if it has read every file.
        const bool readEverything = verdictIsComplete_ || summary.unsettled;
        if (readEverything && hostError_.empty()) {
            summary.status = HostSummary::Status::Checked;
        } else {
            summary.status = HostSummary::Status::Partial;
            summary.reason = hostError_.empty() ? "The check did not cover everything." : hostError_;
        }

        if (result_.logDirs.empty()) {
            summary.notes.emplace_back("The result lists no replicas to compare.");
        }
    }

    /// Returns the most specific reason that is known.
    std::string whyNotChecked() const
    {
        if (!hostError_.empty()) {
            return hostError_;
        }
        if (isRejected()) {
            return rejection_;
        }
        if (sawHeader_) {
            return kTruncatedReason;
        }
        return sawOtherText_ ? kNoResultReason : "The result is empty.";
    }

    simdjson::dom::parser parser_;
    HostResult result_;
    ResultFindings findings_;
    std::uint64_t lineNumber_ = 0;

    bool sawOtherText_ = false;
    bool sawHeader_ = false;
    bool sawVerdict_ = false;
    bool sawEnd_ = false;

    bool verdictIsComplete_ = false;
    std::string worstFindingId_;
    std::string hostError_; // the last error that the check itself reported
    std::string rejection_; // why reading stopped
};

} // namespace

HostResult readHostResult(const FileContent& content, const RunContext& context)
{
    const std::string_view text(reinterpret_cast<const char*>(content.bytes().data()), content.bytes().size());
    // Seglens itself writes LF. Java also accepts a lone CR as a line end, so Seglens does in every text file, and as a
    // precaution here too: a file without any LF is split at CR. The CR of CRLF is white space to the JSON parser.
    const bool hasLineFeed = text.substr(0, kMaxResultLineBytes).find('\n') != std::string_view::npos;
    const char lineBreak = hasLineFeed ? '\n' : '\r';

    PagesBehind pages(content); // releases the memory of what has been read
    ResultReader reader;
    for (std::size_t position = 0; position < text.size() && !context.stopRequested();) {
        // One byte more than the limit is enough to see that a line is too large.
        const std::string_view window = text.substr(position, kMaxResultLineBytes + 1);
        const std::string_view line = window.substr(0, window.find(lineBreak));
        reader.read({.text = line, .terminated = line.size() < window.size()});
        if (reader.isRejected()) {
            break;
        }
        position += line.size() + 1;
        pages.reached(std::min(position, text.size()));
    }
    return std::move(reader).finish();
}

} // namespace core
