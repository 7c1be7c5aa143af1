// A result lists every finding, but its member `incidents` has one entry for a cause with all its repeats. The merge
// needs an incident for each partition, so that it can set it beside the other replicas. So
//
//   1. each finding is read back as far as incidentsOf() and the report need it,
//   2. the texts in `incidents` are attached to the finding that leads each entry,
//   3. incidentsOf() groups the findings again. This also works for a result that ends before `incidents`.
//
// The merge takes over no step that repairs, because the host chose it without seeing the other replicas. Instead, the
// incident's `need` and `repairs` tell the merge what to choose from (replica_repairs.h). Other steps come from the
// catalogue (finding_advice.h).

#include "core/cluster/result_findings.h"

#include <algorithm>
#include <utility>

#include "core/case/log_messages/match_entry.h"
#include "core/cluster/stored_commands.h"
#include "core/cluster/stored_effects.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/manual_fixes.h"
#include "core/diagnosis/catalogue/stored_wording.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/log_answers/same_event.h"
#include "core/io/path.h"

namespace core {

namespace {

using untrusted::elementsOf;
using untrusted::isPresent;
using untrusted::isTrue;
using untrusted::naturalOf;
using untrusted::storedTextOf;
using untrusted::textOf;

/// This bounds what a hostile result can put into the report. What exceeds it is dropped without a word.
constexpr std::size_t kMaxReasonsOfIncident = 20;

OwnRepairs ownRepairOf(const Finding& finding, const std::optional<Finding>& advised, const JsonNode& repair)
{
    const auto is = [verb = textOf(repair["verb"])](RepairVerb wanted) { return verb == repairVerbName(wanted); };
    const bool isAutomatic = isTrue(repair["auto"]) || is(RepairVerb::PatchHeader);

    // The step of a repair quotes these names.
    const auto couldInstruct = [](const std::string& name) { return !name.empty() && !isPlainStoredName(name); };
    const std::string dir = lastName(finding.partition());
    if (couldInstruct(dir) || (!parsePartitionDirName(dir) && couldInstruct(finding.file))) {
        return {};
    }

    // A forced log recovery can truncate, and a topic ID declares whose records these are.
    if (!isProblem(finding) || findCheck(finding.id) == nullptr || is(RepairVerb::None) || is(RepairVerb::Propose) ||
        (!isAutomatic && (is(RepairVerb::HandOver) || finding.has(Trait::SkippedByRecovery | Trait::ForeignTopicId)))) {
        return {};
    }
    if (is(RepairVerb::Salvage) || (is(RepairVerb::Truncate) && !isAutomatic)) {
        return {.salvages = true};
    }

    OwnRepairs own{.ids = {finding.id}, .mustBeNamed = !isAutomatic, .changesOwner = is(RepairVerb::Permissions)};
    if (!textOf(repair["loses"]).empty()) {
        const bool knowsLoss = advised && !advised->repair.loses.empty();
        own.loses = knowsLoss ? advised->repair.loses : sentence(TR("What the plan of this repair lists."));
    }
    if (!parsePartitionDirName(dir)) {
        own.rootFiles.insert(finding.file.empty() && finding.dir.empty() ? finding.id : joinPath(dir, finding.file));
    }
    return own;
}

/// The evidence that the merge's own rules go by.
struct WantedEvidence {
    FindingSet findings;
    const char* key;
    TextArg::Kind kind = TextArg::Kind::Number;
};

constexpr auto kWantedEvidence = std::to_array<WantedEvidence>({
    {{Trait::Replicas}, "highWatermark", TextArg::Kind::LogOffset}, // the only measure of what an absent replica held
    {kEmptyLogDir, "node"},                                         // only the host's settings say whose it is
    {kReplacedVoter, "node"},                                       // one result can have several voters
    {kReplacedVoter, "voterDirectoryId", TextArg::Kind::Name},
    {kGroupBeyondEnd, "committedOffset", TextArg::Kind::LogOffset},
    {{Trait::ReadError}, "readErrors"},
    {{Trait::ReadError}, "bytes"},
});

TextArgs evidenceForMerge(const Finding& finding, const JsonNode& evidence)
{
    std::vector<TextArg> kept;
    for (const auto& [findings, key, kind] : kWantedEvidence) {
        const JsonNode value = evidence[key];
        const bool isGiven = kind == TextArg::Kind::Name ? !textOf(value).empty() : naturalOf(value).has_value();
        if (isGiven && isAmong(finding.id, findings)) {
            kept.push_back({.kind = kind, .number = naturalOf(value).value_or(0), .text = textOf(value), .key = key});
        }
    }
    return kept;
}

/// Results of Seglens 0.7 and older can quote the error about one checkpoint file as the proof for another. Such a
/// quote moves to the incident about its file, or is dropped if the host has none.
void moveMisplacedQuotes(std::span<HostIncident> ofHost)
{
    const LogMessage& message = logMessage("malformed-checkpoint");
    for (HostIncident& incident : ofHost) {
        for (const Text& reason : std::exchange(incident.why, {})) {
            LogPlace place;
            if (const std::string words = english(reason); matchEntry(words, Fallbacks::Skip).message == &message) {
                completePlace(place, message, words);
            }

            const auto isOfFile = [&place](const HostIncident& each) { return namesFileOf(place, each.cause()); };
            if (!namesOtherCheckpoint(place, incident.cause())) {
                incident.why.push_back(reason);
            } else if (const auto owner = std::ranges::find_if(ofHost, isOfFile); owner != ofHost.end()) {
                owner->why.push_back(reason);
            }
        }
    }
}

/// Stands in for the finding that a verdict names, but that `check --limit` kept out of the result.
HostIncident unlistedIncident(const HostSummary& summary, const std::string& id, Severity severity)
{
    Finding finding;
    finding.id = id;
    finding.severity = severity;
    finding.sentence = storedSentence(summary.sentence);
    finding.repair.how = storedSentence(summary.action);
    return {.findings = {finding},
            .severity = severity,
            .harm = harmOfProblem(finding),
            .advice = {checkForAdviceOn(finding)},
            .need = HostIncident::Need::Unknown};
}

} // namespace

void OwnRepairs::add(const OwnRepairs& other)
{
    ids.insert(other.ids.begin(), other.ids.end());
    rootFiles.insert(other.rootFiles.begin(), other.rootFiles.end());
    mustBeNamed = mustBeNamed || other.mustBeNamed;
    loses = loses.empty() ? other.loses : loses;
    salvages = salvages || other.salvages;
    changesOwner = changesOwner || other.changesOwner;
    failsIfLossless = failsIfLossless || other.failsIfLossless;
}

void ResultFindings::add(const JsonNode& json, Severity severity)
{
    const std::string logDirPath = textOf(json["path"]);
    const std::string title = textOf(json["title"]);

    Finding finding;
    finding.id = textOf(json["id"]);
    finding.severity = severity;
    finding.logDir = numberOfLogDir(logDirPath);
    finding.dir = textOf(json["dir"]);
    finding.file = textOf(json["file"]);
    finding.lineOf = textOf(json["lineOf"]);
    if (const std::optional<Offset> segment = untrusted::offsetOf(json["segment"])) {
        finding.segment = *segment;
    }
    finding.sentence = storedTextOf(json["sentence"]);
    finding.cause = storedTextOf(json["cause"]);
    finding.repair.how = storedTextOf(json["repair"]["how"]);
    finding.variantTraits = traitsOfStoredTitle(finding.id, title);
    // No follower fetches the epochs of tiered records again. That variant has no title of its own.
    if (isAmong(finding.id, kLostLeaderEpochs) && textOf(json["effect"]) == "makes-worse") {
        finding.variantTraits = Trait::OutlivesFetching;
    }
    finding.assumes.crash = isTrue(json["copyExplains"]);
    finding.consumers = storedConsumerEffects(json["consumers"]);

    finding.evidence = evidenceForMerge(finding, json["evidence"]);

    // The message tells what its advice does (fix_advice.h).
    if (finding.has(Trait::Logged)) {
        finding.facts = {
            TextArg{.kind = TextArg::Kind::Name, .text = textOf(json["evidence"]["message"]), .key = "message"}};
    }

    // A finding about replicas that limits the check says that the host has not seen the other brokers. The merge has
    // seen them, so result_reader.cpp drops the note with this sentence from the host's verdict.
    const bool saysReplicasWereNotSeen = finding.has(Trait::Replicas) && finding.has(Trait::LimitsCoverage);
    if (saysReplicasWereNotSeen) {
        sentenceOnUnseenReplicas_ = textOf(json["sentence"]);
    }

    // Unless the host's steps say otherwise (workOfHost), a repair is assumed to need a stopped broker.
    const bool hasFix = textOf(json["repair"]["verb"]) != repairVerbName(RepairVerb::None);
    const bool hasRepair = isProblem(finding) && hasFix && !needsNoAction(finding);
    indexAtPosition_[listed_] = findings_.size();
    ++listed_;
    const std::optional<Finding>& advised = advised_.emplace_back(withOwnAdvice(finding, json));
    const std::string path = joinPath(joinPath(logDirPath, finding.dir), finding.file);
    findings_.push_back(std::move(finding));
    incidentOfCause_.push_back({.title = title,
                                .path = path,
                                .need = hasRepair ? HostIncident::Need::Repair : HostIncident::Need::Nothing,
                                .repairs = ownRepairOf(findings_.back(), advised, json["repair"])});
}

void ResultFindings::addIncidentTexts(const JsonNode& incident)
{
    // An incident names its findings by their position in the result, and the first one is its cause.
    const std::optional<std::int64_t> position = naturalOf(incident["findings"].at(0));
    if (!position || !indexAtPosition_.contains(*position)) {
        return;
    }
    const std::size_t cause = indexAtPosition_.at(*position);
    // An inferred cause is one that the files do not prove. The report ranks it below proven ones of its severity.
    findings_[cause].inferred = textOf(incident["certainty"]) == "inferred";

    takeHarm(incident, cause);

    HostIncident& described = incidentOfCause_[cause];
    // The "title" of an incident says what follows from it, whereas that of a finding names its kind.
    // The merge asks about the source once for all hosts, so it takes the title without the host's own question.
    described.consequence = storedTextOf(incident[isPresent(incident["ifCrashed"]) ? "ifCrashed" : "title"]);
    for (const JsonNode& reason : elementsOf(incident["why"])) {
        if (described.why.size() < kMaxReasonsOfIncident) {
            described.why.push_back(storedTextOf(reason));
        }
    }
    // Earlier versions gave steps to a problem that ends by itself.
    const std::optional<WorkOfHost> work = workOfHost(incident["steps"]);
    if (work && !needsNoAction(findings_[cause])) {
        described.need = work->need;
        described.repairs.failsIfLossless = work->boundsLoss;
        workOfCause_[cause] = *work;
    }

    // If orders-0 and orders-1 have the same incident, only orders-0 has got texts and steps. The repair that add() has
    // assumed for orders-1 is in doubt if the host has offered none.
    for (const JsonNode& other : elementsOf(incident["findings"])) {
        const auto found = indexAtPosition_.find(naturalOf(other).value_or(*position));
        if (found != indexAtPosition_.end() && described.need != HostIncident::Need::Repair &&
            incidentOfCause_[found->second].need == HostIncident::Need::Repair) {
            incidentOfCause_[found->second].need = HostIncident::Need::Unknown;
        }
    }
}

/// A result of an earlier version has neither, and its findings then get the harm that their kind suggests.
void ResultFindings::takeHarm(const JsonNode& incident, std::size_t cause)
{
    const std::optional<ProblemHarm> harm = parseHarm(textOf(incident["harm"]));
    for (const JsonNode& each : elementsOf(incident["findings"])) {
        const auto found = indexAtPosition_.find(naturalOf(each).value_or(-1));
        if (harm && found != indexAtPosition_.end()) {
            const std::int64_t records = found->second == cause ? naturalOf(incident["harmedRecords"]).value_or(0) : 0;
            findings_[found->second].storedHarm = {*harm, records};
            findings_[found->second].isStoredEffect = findings_[found->second].id != findings_[cause].id;
        }
    }

    for (const JsonNode& name : elementsOf(incident["assumes"])) {
        const auto row = std::ranges::find(assumptionRows(), textOf(name), &AssumptionRow::name);
        if (row != assumptionRows().end() && row->question != nullptr) {
            findings_[cause].assumes.*row->holds = true;
        }
    }
}

std::vector<HostIncident> ResultFindings::intoIncidents(const HostSummary& summary, const std::string& worstFindingId,
                                                        bool listsCommits) &&
{
    std::vector<HostIncident> incidents;
    for (const Incident& group : incidentsOf(findings_)) {
        // A routine incident is a note that healthy log dirs have too, so every host would repeat it.
        if (group.kind == Incident::Kind::Routine) {
            continue;
        }
        HostIncident& incident = incidents.emplace_back(std::move(incidentOfCause_[group.cause]));
        incident.severity = group.severity;
        incident.harm = group.harm;
        incident.isQuestion = group.isQuestion;
        // The first finding speaks for the incident. So the cause gets the repair of `group.fix`, the finding whose fix
        // comes first, which may be another one.
        incident.findings.push_back(findings_[group.cause]);
        incident.findings.front().repair = findings_[group.fix].repair;
        incident.advice = adviceOn(group, listsCommits);
        for (const std::size_t related : group.related) {
            if (isProblem(findings_[related]) && incident.findings.size() < kMostPlaces) {
                incident.findings.push_back(findings_[related]);
                incident.repairs.add(incidentOfCause_[related].repairs);
            }
        }
    }

    moveMisplacedQuotes(incidents);

    // With `check --limit`, the finding behind the host's verdict may not be listed. The merged report must not look
    // better than that verdict, so it gets a stand-in.
    const Severity worst = summary.severity.value_or(Severity::Info);
    const auto isAsSevere = [worst](const Finding& finding) { return isAtLeast(finding.severity, worst); };
    if (worst != Severity::Info && std::ranges::none_of(findings_, isAsSevere)) {
        incidents.push_back(unlistedIncident(summary, worstFindingId, worst));
    }
    return incidents;
}

Actions ResultFindings::adviceOn(const Incident& incident, bool listsCommits) const
{
    const Finding& cause = findings_[incident.cause];
    const WorkOfHost work = workOfCause_.contains(incident.cause) ? workOfCause_.at(incident.cause) : WorkOfHost();
    Actions advice = adviceOfResult(cause, advised_[incident.fix], work);

    // Without the commits, the merge cannot tell which groups the loss of an end leaves beyond it.
    if (work.afterStart.hasCommand && !listsCommits && std::ranges::none_of(advice, &Action::needsCluster)) {
        advice.emplace_back(checkForAdviceOn(cause)).needsCluster = true;
    }
    return advice;
}

/// incidentsOf() tells log dirs apart by Finding::logDir, so each path gets a number of its own.
std::uint32_t ResultFindings::numberOfLogDir(const std::string& path)
{
    logDirNumbers_.try_emplace(path, logDirNumbers_.size());
    return static_cast<std::uint32_t>(logDirNumbers_.at(path));
}

} // namespace core
