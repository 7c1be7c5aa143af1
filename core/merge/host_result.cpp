#include "core/merge/host_result.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <simdjson.h>

#include "core/base/escape.h"
#include "core/health/incident.h"
#include "core/io/pages_behind.h"
#include "core/io/path.h"
#include "core/report/ticket/report_language.h"

namespace core {

namespace {

/// A value, or the reason why there is none. Its members and elements are then absent too.
using JsonNode = simdjson::simdjson_result<simdjson::dom::element>;

constexpr std::size_t kMaxLineBytes = std::size_t{32} << 20;
constexpr std::ptrdiff_t kMaxContainersInLine = 500'000;
constexpr std::size_t kMaxFindings = 100'000;
constexpr std::size_t kMaxTextBytes = 2000;
constexpr std::size_t kMaxCommandBytes = std::size_t{128} << 10;
constexpr std::size_t kMaxNotes = 20;

/// Empty unless it is an array.
std::vector<JsonNode> elementsOf(const JsonNode& value)
{
    std::vector<JsonNode> elements;
    if (simdjson::dom::array array; value.get(array) == simdjson::SUCCESS) {
        elements.reserve(array.size());
        for (const simdjson::dom::element element : array) {
            elements.emplace_back(simdjson::dom::element(element));
        }
    }
    return elements;
}

template <class Value>
Value valueOr(const JsonNode& node, Value otherwise)
{
    Value value = otherwise;
    return node.get(value) == simdjson::SUCCESS ? value : otherwise;
}

bool isPresent(const JsonNode& value)
{
    return value.error() == simdjson::SUCCESS;
}

bool isTrue(const JsonNode& value)
{
    return valueOr(value, false);
}

/// A genuine result has its names escaped already, so backslashes stay as they are.
std::string textOf(const JsonNode& value, std::size_t maxBytes = kMaxTextBytes)
{
    std::string_view rest = valueOr(value, std::string_view()).substr(0, maxBytes);
    if (std::ranges::all_of(rest, [](char c) { return c >= ' ' && c <= '~'; })) {
        return std::string(rest);
    }
    std::string out;
    for (std::size_t slash = rest.find('\\'); slash != std::string_view::npos; slash = rest.find('\\')) {
        out.append(escapeName(rest.substr(0, slash))).push_back('\\');
        rest.remove_prefix(slash + 1);
    }
    return out + escapeName(rest);
}

Text storedTextOf(const JsonNode& value)
{
    std::string text = textOf(value);
    return text.empty() ? Text() : storedSentence(std::move(text));
}

/// Offsets, epochs and IDs are never negative, so their differences cannot overflow.
std::optional<std::int64_t> naturalOf(const JsonNode& value)
{
    const auto number = valueOr<std::int64_t>(value, -1);
    return number < 0 ? std::nullopt : std::optional(number);
}

std::optional<Offset> offsetOf(const JsonNode& value)
{
    const std::optional<std::int64_t> number = naturalOf(value);
    return number ? std::optional(Offset{*number}) : std::nullopt;
}

std::int32_t nodeOf(const JsonNode& value)
{
    return static_cast<std::int32_t>(std::min<std::int64_t>(naturalOf(value).value_or(-1), INT32_MAX));
}

/// In order and without overlaps, as the comparison needs them.
std::vector<SurveyedHole> readHoles(std::span<const JsonNode> numbers)
{
    std::vector<SurveyedHole> holes;
    for (; numbers.size() >= 4 && holes.size() < kMaxListedHoles; numbers = numbers.subspan(4)) {
        const Offset from =
            std::max(offsetOf(numbers[0]).value_or(Offset{}), holes.empty() ? Offset{} : holes.back().offsets.to);
        holes.push_back({{from, std::max(from, offsetOf(numbers[1]).value_or(from))},
                         {.size = static_cast<std::uint64_t>(naturalOf(numbers[2]).value_or(0)),
                          .hasMisplacedBatches = naturalOf(numbers[3]) == 1,
                          .hasForeignBatches = naturalOf(numbers[3]) == 2}});
    }
    return holes;
}

Assignment readAssignment(const JsonNode& json, const std::string& ownTopicId)
{
    constexpr std::size_t kMaxNodes = 100;
    Assignment assignment{.topicId = isPresent(json["topicId"]) ? textOf(json["topicId"]) : ownTopicId,
                          .uncleanElection = isTrue(json["uncleanElection"]),
                          .minIsr = naturalOf(json["minIsr"]).value_or(1)};
    ClusterPartition& state = assignment.state;
    for (const auto& [key, nodes] :
         {std::pair("replicas", &state.replicas), std::pair("isr", &state.isr), std::pair("elr", &state.elr),
          std::pair("lastKnownElr", &state.lastKnownElr), std::pair("adding", &state.adding)}) {
        const std::vector<JsonNode> listed = elementsOf(json[key]);
        nodes->resize(std::min(listed.size(), kMaxNodes));
        std::ranges::transform(std::span(listed).first(nodes->size()), nodes->begin(), nodeOf);
    }
    state.leader = nodeOf(json["leader"]);
    return assignment;
}

void readDamage(const JsonNode& damage, NamedReplica& replica)
{
    ReplicaState& state = replica.state;
    state.transactional = valueOr(damage["transactional"], true); // Seglens 0.2 does not say
    for (const JsonNode& marker : elementsOf(damage["markers"])) {
        if (const std::optional<Offset> offset = offsetOf(marker);
            offset && offset->value < INT64_MAX && replica.markers.size() < kMaxListedHoles) {
            replica.markers.push_back(*offset);
        }
    }
    state.formerEnd = std::max(state.end, offsetOf(damage["formerEnd"]).value_or(Offset{}));
    state.indexAhead = isTrue(damage["indexAhead"]);
    state.recoveryCut = offsetOf(damage["recoveryCut"]);
    state.holes = readHoles(elementsOf(damage["holes"]));
    replica.givenUp = readHoles(elementsOf(damage["givenUp"]));
    for (std::vector<SurveyedHole>* const holes : {&state.holes, &replica.givenUp}) {
        std::erase_if(*holes, [&](const SurveyedHole& hole) { return hole.offsets.to > state.end; });
    }
    state.start = state.holes.empty() ? state.start : std::min(state.start, state.holes.front().offsets.from);
    for (const SurveyedHole& tail : readHoles(elementsOf(damage["tail"]))) {
        state.tail = tail;
    }
}

NamedReplica readReplica(const JsonNode& json)
{
    const std::optional<Offset> end = offsetOf(json["logEnd"]);
    NamedReplica replica = {textOf(json["dir"]), end || isTrue(json["absent"])};
    ReplicaState& state = replica.state;
    state.absent = replica.usable && !end;
    state.topicId = textOf(json["topicId"]);
    const std::vector<JsonNode> bases = elementsOf(json["segments"]);
    state.segments.reserve(bases.size());
    for (const JsonNode& base : bases) {
        state.segments.push_back(offsetOf(base).value_or(Offset{}));
    }
    std::ranges::sort(state.segments);
    replica.logStart = offsetOf(json["logStart"]);
    state.start = state.segments.empty() ? replica.logStart.value_or(Offset{}) : state.segments[0];
    state.end = state.formerEnd = end.value_or(Offset{});
    state.highWatermark = offsetOf(json["highWatermark"]);
    state.facts.ownCleanerPoint = offsetOf(json["cleanedTo"]).value_or(Offset{});
    state.claimedStart = offsetOf(json["claimedStart"]);
    state.keepsItsStart = isTrue(json["keepsItsStart"]);
    const std::vector<JsonNode> listed = elementsOf(json["epochs"]);
    std::span<const JsonNode> epochs = std::span(listed).last(std::min(listed.size(), 2 * kMaxListedEpochs));
    state.epochs.reserve(epochs.size() / 2);
    for (; epochs.size() >= 2; epochs = epochs.subspan(2)) {
        state.epochs.push_back({nodeOf(epochs[0]), offsetOf(epochs[1]).value_or(Offset{})});
    }
    std::ranges::stable_sort(state.epochs, {}, &EpochEntry::startOffset);
    if (const JsonNode damage = json["damage"]; damage.is_object()) {
        readDamage(damage, replica);
    }
    if (const JsonNode assignment = json["assignment"]; assignment.is_object()) {
        replica.assignment = readAssignment(assignment, state.topicId);
    }
    return replica;
}

HostMetadata readMetadata(const JsonNode& json)
{
    ElectionRules rules{isTrue(json["eligibleLeaders"])};
    const std::vector<JsonNode> listed = elementsOf(json["brokerEpochs"]);
    for (std::span<const JsonNode> epochs = listed; epochs.size() >= 2; epochs = epochs.subspan(2)) {
        rules.brokerEpochs[nodeOf(epochs[0])] = naturalOf(epochs[1]).value_or(-1);
    }
    if (const std::optional<std::int64_t> time = naturalOf(json["time"])) {
        rules.asOf = TimestampMs{*time};
    }
    return {{naturalOf(json["epoch"]).value_or(-1), naturalOf(json["offset"]).value_or(-1)},
            std::make_shared<const ElectionRules>(std::move(rules)),
            isTrue(json["dynamicQuorum"])};
}

ResultLogDir readLogDir(const JsonNode& json)
{
    LogDirReplicas logDir = {textOf(json["clusterId"]), textOf(json["path"])};
    if (const std::int32_t node = nodeOf(json["nodeId"]); node >= 0) {
        logDir.broker.node = node;
    }
    logDir.broker.running = isTrue(json["running"]);
    if (const JsonNode marker = json["cleanShutdown"]; marker.is_int64()) {
        logDir.broker.cleanShutdown = naturalOf(marker).value_or(-1);
    }
    if (const JsonNode metadata = json["metadata"]; metadata.is_object()) {
        logDir.metadata = readMetadata(metadata);
    }
    logDir.unused = isTrue(json["unused"]);
    logDir.empty = isTrue(json["empty"]);
    if (valueOr(json["checkedWith"], std::string_view()).size() <= kMaxCommandBytes) {
        logDir.checkedWith = textOf(json["checkedWith"], kMaxCommandBytes);
    }
    PackedReplicas replicas;
    for (const JsonNode& replica : elementsOf(json["replicas"])) {
        if (valueOr(replica["dir"], std::string_view("/")).find('/') == std::string_view::npos) { // it goes into paths
            replicas.add(readReplica(replica));
        }
    }
    replicas.shrinkToFit();
    return {std::move(logDir), std::move(replicas)};
}

/// Seglens 0.2 wrote no kinds, so its steps are left out.
void takeSteps(HostIncident& incident, std::span<const JsonNode> steps)
{
    using Need = HostIncident::Need;
    if (steps.empty() || !isPresent(steps.front()["kind"])) {
        return;
    }
    incident.need = Need::Nothing;
    for (const JsonNode& json : steps) {
        const std::string kind = textOf(json["kind"]);
        const bool needsCluster = isTrue(json["needsCluster"]);
        // A part of a command would do something else.
        const bool fits = valueOr(json["command"], std::string_view()).size() <= kMaxCommandBytes;
        if (!fits || (kind != "advice" && !needsCluster)) {
            incident.need = std::max(incident.need, kind == "stop" ? Need::Stop : Need::Check);
        } else if (incident.advice.size() < kMaxNotes) {
            incident.advice.push_back({storedSentence(textOf(json["text"])), textOf(json["command"], kMaxCommandBytes),
                                       storedTextOf(json["loses"]), StepSpec::Own, needsCluster});
        }
    }
    if (incident.need != Need::Nothing) {
        incident.advice.clear();
    }
}

bool isTooLarge(std::string_view line)
{
    return line.size() > kMaxLineBytes ||
           (std::ssize(line) > kMaxContainersInLine &&
            std::ranges::count_if(line, [](char c) { return c == '[' || c == '{'; }) > kMaxContainersInLine);
}

class ResultReader {
public:
    /// False: the rest cannot be used.
    bool read(std::string_view line, bool terminated)
    {
        ++lines_;
        if (line.find_first_not_of(" \t\r") == std::string_view::npos || (terminated && skips(line))) {
            return true;
        }
        if (isTooLarge(line)) {
            return reject(fmt::format("Line {} of the result is too large.", lines_));
        }
        const JsonNode json = parser_.parse(line.data(), line.size());
        if (!json.is_object()) {
            return readOtherLine(line, terminated);
        }
        if (isPresent(json["error"])) {
            error_ = textOf(json["error"]);
            return true;
        }
        return started_ ? readBody(json) : readHeader(json["seglens"]);
    }

    HostResult finish() &&
    {
        using Status = HostSummary::Status;
        HostSummary& summary = result_.summary;
        if (!rejection_.empty() || !ended_ || !judged_) {
            const char* const otherwise = started_ ? kTruncated : foreign_ ? kForeign : "The result is empty.";
            summary = {.reason = !error_.empty() ? error_ : !rejection_.empty() ? rejection_ : otherwise};
            // A check of a log dir without partitions fails, but that it has none is worth knowing.
            std::erase_if(result_.logDirs,
                          [this](const ResultLogDir& each) { return !ended_ || each.replicas.size() > 0; });
        } else if (!(complete_ || summary.unsettled) || !error_.empty()) {
            summary.status = Status::Partial;
            summary.reason = error_.empty() ? "The check did not cover everything." : error_;
        } else {
            summary.status = Status::Checked;
        }
        if (summary.status != Status::NotChecked && result_.logDirs.empty()) {
            summary.notes.emplace_back("The result lists no replicas to compare.");
        }
        foldIntoIncidents();
        return std::move(result_);
    }

private:
    static constexpr const char* kTruncated = "The result is truncated.";
    static constexpr const char* kForeign = "The file is not the output of seglens check --jsonl.";

    bool reject(std::string reason)
    {
        rejection_ = std::move(reason);
        return false;
    }

    /// kubectl, ssh and standard error add lines of their own around a result.
    bool readOtherLine(std::string_view line, bool terminated)
    {
        constexpr std::uint64_t kMaxLinesBefore = 100;
        if (!started_ && (line.starts_with(R"({"seglens":)") ? terminated : line == "{" || line == "{\r")) {
            return reject("The file is the output of --json. Run seglens check with --jsonl instead.");
        }
        if (!line.starts_with('{') &&
            (started_ ? ended_ || line.starts_with("seglens: ") : lines_ <= kMaxLinesBefore)) {
            foreign_ = true;
            return true;
        }
        return reject(!terminated || line.starts_with("command terminated") ? kTruncated
                      : started_ ? fmt::format("Line {} of the result is not valid JSON.", lines_)
                                 : kForeign);
    }

    /// Normal states and settings are most of a result, and are not worth parsing. A quote inside a JSON string is
    /// escaped, so no name can imitate these patterns.
    bool skips(std::string_view line)
    {
        if (!started_ || !line.ends_with('}')) {
            return false;
        }
        if (line.starts_with(R"({"settings":)")) {
            ended_ = true;
            return true;
        }
        const bool isNormalState =
            line.starts_with(R"({"id":)") && line.rfind(R"("harmless":true)") != std::string_view::npos;
        listed_ += isNormalState ? 1 : 0;
        return isNormalState;
    }

    bool readHeader(const JsonNode& header)
    {
        started_ = true;
        if (textOf(header["command"]) != "check") {
            return reject(kForeign);
        }
        return naturalOf(header["schema"]) == 1 || reject("The result has a schema that this version cannot read.");
    }

    bool readBody(const JsonNode& json)
    {
        if (isPresent(json["seglens"])) {
            return reject("The file holds more than one result.");
        }
        if (isPresent(json["id"])) {
            ++listed_;
            return isTrue(json["harmless"]) || readFinding(json);
        }
        if (const JsonNode verdict = json["verdict"]; verdict.is_object()) {
            readVerdict(verdict);
        }
        result_.summary.unsettled = result_.summary.unsettled || isTrue(json["unsettled"]);
        for (const JsonNode& logDir : elementsOf(json["logDirs"])) {
            if (logDir.is_object()) {
                result_.logDirs.push_back(readLogDir(logDir));
            }
        }
        readIncidents(json);
        ended_ = ended_ || isPresent(json["settings"]);
        return true;
    }

    bool readFinding(const JsonNode& json)
    {
        const std::optional<Severity> severity = parseSeverity(textOf(json["severity"]));
        if (!severity) {
            return reject(fmt::format("Line {} of the result has an unknown severity.", lines_));
        }
        if (findings_.size() == kMaxFindings) {
            return reject(fmt::format("The result has more than {} findings.", kMaxFindings));
        }
        Finding& finding = findings_.emplace_back();
        finding.id = textOf(json["id"]);
        finding.severity = *severity;
        finding.dir = textOf(json["dir"]);
        finding.file = textOf(json["file"]);
        finding.lineOf = textOf(json["lineOf"]);
        if (const auto segment = naturalOf(json["segment"])) {
            finding.segment = Offset{*segment};
        }
        const std::string path = textOf(json["path"]);
        finding.logDir = static_cast<std::uint32_t>(paths_.emplace(path, paths_.size()).first->second);
        finding.sentence = storedTextOf(json["sentence"]);
        finding.cause = storedTextOf(json["cause"]);
        finding.repair.how = storedTextOf(json["repair"]["how"]);
        const bool hasFix = isProblem(finding) && textOf(json["repair"]["verb"]) != repairVerbName(RepairVerb::None);
        const HostIncident& told =
            told_.emplace_back(HostIncident{.title = textOf(json["title"]),
                                            .place = joinPath(joinPath(path, finding.dir), finding.file),
                                            .need = hasFix ? HostIncident::Need::Stop : HostIncident::Need::Nothing});
        if (const CheckRow* const row = findRow(finding.id)) {
            const auto* const variant = std::ranges::find_if(row->variants, [&told](const FindingText& each) {
                return each.title != nullptr && each.title == told.title;
            });
            finding.variantTraits = variant == row->variants.end() ? Traits() : variant->traits;
        }
        if (finding.has(Trait::Replicas) && finding.has(Trait::LimitsCoverage)) {
            aboutOtherHosts_ = textOf(json["sentence"]);
        }
        byPosition_[listed_ - 1] = told_.size() - 1;
        return true;
    }

    /// The host's own titles and steps, which belong to the findings that lead its incidents.
    void readIncidents(const JsonNode& json)
    {
        for (const JsonNode& incident : elementsOf(json["incidents"])) {
            const auto first = byPosition_.find(naturalOf(incident["findings"].at(0)).value_or(-1));
            if (first == byPosition_.end()) {
                continue;
            }
            HostIncident& told = told_[first->second];
            told.consequence = storedTextOf(incident["title"]);
            findings_[first->second].inferred = textOf(incident["certainty"]) == "inferred";
            for (const JsonNode& reason : elementsOf(incident["why"])) {
                if (told.why.size() < kMaxNotes) {
                    told.why.push_back(storedSentence(textOf(reason)));
                }
            }
            takeSteps(told, elementsOf(incident["steps"]));
        }
    }

    void readVerdict(const JsonNode& verdict)
    {
        judged_ = true;
        complete_ = isTrue(verdict["complete"]);
        HostSummary& summary = result_.summary;
        summary.severity = parseSeverity(textOf(verdict["severity"]));
        summary.sentence = textOf(verdict["sentence"]);
        worstId_ = textOf(verdict["worstFinding"]);
        summary.startup = textOf(verdict["start"]["sentence"]);
        if (const JsonNode loss = verdict["loss"]; naturalOf(loss["offsets"]) > 0) {
            summary.startup += " " + textOf(loss["sentence"]);
        }
        summary.action = textOf(verdict["action"]["sentence"]);
        for (const JsonNode& note : elementsOf(verdict["notChecked"])) {
            if (summary.notes.size() < kMaxNotes && textOf(note) != aboutOtherHosts_) {
                summary.notes.push_back(textOf(note));
            }
        }
    }

    void foldIntoIncidents()
    {
        for (const Incident& incident : incidentsOf(findings_)) {
            if (incident.kind == Incident::Kind::Routine) {
                continue;
            }
            HostIncident& folded = result_.incidents.emplace_back(std::move(told_[incident.cause]));
            folded.severity = incident.severity;
            folded.findings.push_back(findings_[incident.cause]);
            folded.findings.front().repair = findings_[incident.fix].repair;
            for (const std::size_t i : incident.related) {
                if (isProblem(findings_[i]) && folded.findings.size() < kMostPlaces) {
                    folded.findings.push_back(findings_[i]);
                }
            }
        }
        const HostSummary& summary = result_.summary;
        const Severity worst = summary.severity.value_or(Severity::Info);
        if (worst != Severity::Info &&
            std::ranges::none_of(findings_, [worst](const Finding& each) { return each.severity <= worst; })) {
            Finding unlisted; // because of --limit
            unlisted.id = worstId_;
            unlisted.severity = worst;
            unlisted.sentence = storedSentence(summary.sentence);
            unlisted.repair.how = storedSentence(summary.action);
            result_.incidents.push_back({.findings = {unlisted}, .severity = worst, .need = HostIncident::Need::Stop});
        }
    }

    simdjson::dom::parser parser_;
    HostResult result_;
    std::vector<Finding> findings_;
    std::vector<HostIncident> told_; // by finding, without their findings
    std::string worstId_;
    std::map<std::string, std::size_t> paths_;
    std::string rejection_;
    std::string error_;
    std::string aboutOtherHosts_; // that they were not checked, which the merge knows better
    std::uint64_t lines_ = 0;
    std::int64_t listed_ = 0;                        // findings, with those that were skipped
    std::map<std::int64_t, std::size_t> byPosition_; // among those, to the index in findings_
    bool foreign_ = false;
    bool started_ = false;
    bool judged_ = false;
    bool complete_ = false;
    bool ended_ = false;
};

} // namespace

HostResult readHostResult(const FileContent& content, const RunContext& context)
{
    const std::string_view text(reinterpret_cast<const char*>(content.bytes().data()), content.bytes().size());
    PagesBehind pages(content);
    ResultReader reader;
    const char lineEnd = text.substr(0, kMaxLineBytes).find('\n') == std::string_view::npos ? '\r' : '\n';
    for (std::size_t pos = 0; pos < text.size() && !context.stopRequested();) {
        const std::string_view window = text.substr(pos, kMaxLineBytes + 1);
        const std::string_view line = window.substr(0, window.find(lineEnd));
        if (!reader.read(line, line.size() < window.size())) {
            break;
        }
        pos += line.size() + 1;
        pages.reached(std::min(pos, text.size()));
    }
    return std::move(reader).finish();
}

} // namespace core
