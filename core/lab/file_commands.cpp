// The commands that damage, check and repair files behind the broker's back.
// The lab is a simulated broker whose files are in memory, and the table at the end lists the commands. `check`,
// `rebuild` and `repair` run the product's real code on those files. A LabCall is one command being run: `words` are
// its remaining arguments, file() consumes one of them as a path, and say() adds a line to the reply. labMistake() and
// orThrow() throw.
//
// A case is the input of a check, an assessment its result, and an incident the findings of one cause. `state.results`
// keeps values for a lesson's `expect`. In the table, Offline needs a stopped broker, and a Query changes nothing.

#include <algorithm>
#include <fmt/format.h>
#include <fnmatch.h>
#include <iterator>

#include "core/broker/startup/start_model.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/offsets/affected_records.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/lab/lab_cluster.h"
#include "core/lab/lab_commands.h"
#include "core/remedy/repair/repair_findings.h"
#include "core/remedy/repair/repair_verbs.h"
#include "core/remedy/repair/restore/restore.h"
#include "core/storage/input/log_dir_set.h"

namespace core {

namespace {

std::int64_t fileBytes(const LabCall& call, const std::string& path)
{
    return static_cast<std::int64_t>(call.files.size(path));
}

void doFlip(LabCall& call)
{
    const std::string path = call.file();
    const std::string place = call.words.next("BYTE.BIT").text;
    const std::size_t dot = place.find('.');
    if (fileBytes(call, path) == 0) {
        labMistake(TR("%1 is empty, so there is no bit to flip"), {arg::path(path)});
    }
    const std::int64_t pos = labNumber(place.substr(0, dot), 0, fileBytes(call, path) - 1);
    const std::int64_t bit = dot == std::string::npos ? 0 : labNumber(place.substr(dot + 1), 0, 7);

    const std::byte before = call.files.all().at(path).at(static_cast<std::uint64_t>(pos));
    const std::byte after = before ^ (std::byte{1} << bit);
    call.files.write(path, static_cast<std::uint64_t>(pos), {&after, 1});

    const auto bits = [](std::byte value) { return arg::name(fmt::format("{:08b}", static_cast<int>(value))); };
    call.say(TR("The byte at position %1 changed from %2 to %3."), {arg::byte(pos), bits(before), bits(after)});
}

/// A positive number is the new size, and a negative one counts from the end.
void doCut(LabCall& call)
{
    const std::string path = call.file();
    const std::int64_t size = fileBytes(call, path);
    const std::int64_t bytes = call.words.number("BYTES", -size, size);
    call.files.resize(path, static_cast<std::uint64_t>(bytes < 0 ? size + bytes : bytes));
    call.say(TR("Truncated the file from %1 to %2 bytes."), {arg::count(size), arg::count(fileBytes(call, path))});
}

void doZero(LabCall& call)
{
    const std::string path = call.file();
    const auto from = static_cast<std::uint64_t>(call.words.number("FROM", 0, fileBytes(call, path)));
    const auto bytes = static_cast<std::size_t>(call.words.number("BYTES", 0, kMaxLabFileBytes));
    call.files.write(path, from, std::vector<std::byte>(bytes));
}

void doRemove(LabCall& call)
{
    std::vector<std::string> paths;
    if (!call.words.empty() && call.words.peek().syntax.find('*') != std::string::npos) {
        const std::string pattern = call.pathOf(call.words.next("FILE").text);
        for (const auto& [path, file] : call.files.all()) {
            if (::fnmatch(pattern.c_str(), path.c_str(), FNM_PATHNAME) == 0) {
                paths.push_back(path);
            }
        }
    } else {
        paths.push_back(call.file());
    }
    for (const std::string& path : paths) {
        call.files.remove(path);
    }
    call.say(TR("Files removed: %1."), {arg::count(std::ssize(paths))});
}

void doRename(LabCall& call)
{
    const std::string path = call.file();
    const std::string name = call.words.next("NAME").text;
    // A bare name leaves the file in its partition, to whose topic call.file() has moved the focus.
    const bool sameDir = name.find('/') == std::string::npos && path.find('/') != std::string::npos;
    call.files.rename(path, call.pathOf(sameDir ? call.state.focus.topic + "/" + name : name));
}

void doTouch(LabCall& call)
{
    const std::string name = call.pathOf(call.words.next("FILE").text);
    if (const std::string path = withFullOffset(call.files, name); call.files.exists(path)) {
        call.files.setModified(path, call.files.now());
    } else {
        call.files.replace(name);
    }
}

enum class LabCheckScope : std::uint8_t { AddressedBroker, AllBrokers };

/// Runs the checks of `seglens check` on the lab's files. Several brokers are checked as one case.
Assessment labAssessment(const LabCall& call, LabCheckScope scope)
{
    StartOptions given{.settings = call.broker.settings(), .now = call.files.now()};
    // Otherwise the check would choose the Kafka version by the files, and not take that of the lab's broker.
    given.settings.releaseSource = SettingSource::Given;
    std::shared_ptr<const Directory> files = call.files.directory();
    if (scope == LabCheckScope::AllBrokers && !call.state.cluster.others.empty()) {
        std::vector<LogDirSet::Member> members;
        for (const LabBroker* const broker : labBrokers(call.state)) {
            const std::shared_ptr<const Directory> logDir = broker->files.directory();
            members.push_back(
                {fmt::format("broker-{}", broker->node()), logDir, orThrow(listLogDir(*logDir)).partitionDirs});
        }
        files = std::make_shared<LogDirSet>(memoryDirectory({}), std::move(members));
    }

    // The lab writes no journals, so the case learns of the accepted loss as it does of a planned repair.
    Case subject = caseOf(files, given, call.run);
    RepairPlan earlierRepairs;
    earlierRepairs.lost = call.state.acceptedLoss;
    subject.assumeChanges(Case(subject), std::span(&earlierRepairs, 1));

    Assessment result = assess(subject, {}, call.run);
    if (result.error) {
        throw Error(*result.error);
    }
    return result;
}

void sayFinding(LabCall& call, const Finding& finding)
{
    call.say("%1: %2", {arg::path(joinPath(finding.dir, finding.file)), arg::text(finding.sentence)});
    if (const Text effects = consumersText(finding); !effects.empty()) {
        call.say("%1", {arg::text(effects)});
    }
}

/// Counts as `seglens check` does: a cause is one problem, together with its effects and its repeats in other places.
void doCheck(LabCall& call)
{
    Assessment checked = labAssessment(call, LabCheckScope::AllBrokers);
    const auto worst = std::ranges::find_if(checked.findings, [](const Finding& each) { return isProblem(each); });
    call.state.results["finding"] = worst == checked.findings.end() ? "none" : worst->id;

    std::vector<CaseIncident> problems = std::move(checked.incidents);
    std::erase_if(problems, [](const CaseIncident& each) { return each.first.kind != Incident::Kind::Problem; });
    call.setResult("problems", std::ssize(problems));
    call.say(TR("Problems found: %1."), {arg::count(std::ssize(problems))});
    for (const CaseIncident& problem : problems) {
        sayFinding(call, checked.findings.at(problem.first.cause));
        for (const std::size_t repeat : problem.repeats) {
            sayFinding(call, checked.findings.at(repeat));
        }
    }
}

void applyRepair(LabCall& call, const Result<RepairOutcome>& result)
{
    // A repair works on a copy in memory, whose files the lab then takes over.
    const RepairOutcome outcome = orThrow(result);
    call.files.adopt(*outcome.after);
    for (const RepairNote& note : outcome.notes) {
        call.say("%1: %2", {arg::path(note.path), arg::text(note.what)});
    }
    for (const PlanOmission& omission : outcome.omissions) {
        call.say(TR("Not repaired: %1"), {omission.why});
    }
}

/// Restores the log from the other replicas. Returns false if they have nothing that it needs.
bool restoreInLab(LabCall& call, const LabLog& log)
{
    if (!log.replicated) {
        return false;
    }
    for (const SurveyedPartition& surveyed : labAssessment(call, LabCheckScope::AllBrokers).replicas) {
        const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
        const auto own = std::ranges::find(replicas, std::optional(call.broker.node()), &ReplicaState::node);
        const auto replica = static_cast<std::size_t>(own - replicas.begin());
        if (surveyed.partition.name == log.dir() && own != replicas.end() &&
            needsRestoring(surveyed.partition, surveyed.comparison, replica)) {
            applyRepair(call,
                        restoreReplica(RepairStage(call.files.directory()),
                                       {.surveyed = surveyed, .replica = replica, .settings = log.settings}, call.run));
            return true;
        }
    }
    return false;
}

void sayIfUnchanged(const LabCall& call)
{
    if (call.lines.empty()) {
        call.say(TR("No file needed a change."));
    }
}

void doRebuild(LabCall& call)
{
    for (const LabLog* const log : call.logs()) {
        applyRepair(call, rebuildFiles(call.files.directory(), log->dir(), {.settings = log->settings}, call.run));
    }
    sayIfUnchanged(call);
}

/// Records that are absent leave nothing to salvage, so accepting their loss changes no file.
void acceptMissingRecords(LabCall& call, const std::string& dir)
{
    const Assessment checked = labAssessment(call, LabCheckScope::AddressedBroker);
    const AffectedPartition* const own = checked.verdict.affected().find(dir);
    if (own == nullptr) {
        return;
    }

    const OffsetSet missing = own->offsetsIn(RecordState::Gone) | own->offsetsIn(RecordState::Unproven);
    for (const OffsetSpan& span : missing.spans()) {
        call.state.acceptedLoss.push_back({.from = span.from, .to = span.to, .dir = dir});
    }
}

void doRepair(LabCall& call)
{
    const bool restoreBits = call.words.flag("--restore-bits");
    const bool acceptLoss = call.words.flag("--accept-loss");
    for (const LabLog* const log : call.logs()) {
        // Another replica comes first, because copying from it loses nothing.
        if (restoreInLab(call, *log)) {
            continue;
        }
        if (acceptLoss) {
            const Result<RepairOutcome> salvaged =
                salvageLog(call.files.directory(), log->dir(), {log->settings}, call.run);
            applyRepair(call, salvaged);
            // applyRepair() has thrown if the salvage failed. labAssessment() reads these gaps as an accepted loss.
            std::ranges::copy(salvaged.value().lost, std::back_inserter(call.state.acceptedLoss));
            acceptMissingRecords(call, log->dir());
            continue;
        }
        const Assessment checked = labAssessment(call, LabCheckScope::AddressedBroker);
        applyRepair(call,
                    repairFindings(call.files.directory(), log->dir(), checked.findings,
                                   {.settings = log->settings, .topicId = log->topicId, .restoreBits = restoreBits},
                                   call.run));
    }
    sayIfUnchanged(call);
}

} // namespace

std::span<const LabCommand> labFileCommands()
{
    using Kind = LabCommand::Kind;
    static constexpr LabCommand kCommands[] = {
        {"flip FILE BYTE.BIT", Kind::Anytime, doFlip},
        {"cut FILE BYTES", Kind::Anytime, doCut},
        {"zero FILE FROM BYTES", Kind::Anytime, doZero},
        {"remove FILE", Kind::Anytime, doRemove},
        {"rename FILE NAME", Kind::Anytime, doRename},
        {"touch FILE", Kind::Anytime, doTouch},
        {"check", Kind::Query, doCheck},
        {"rebuild [TOPIC]", Kind::Offline, doRebuild},
        {"repair [TOPIC] [--restore-bits] [--accept-loss]", Kind::Offline, doRepair},
    };
    return kCommands;
}

} // namespace core
