// The commands that damage, check and repair files behind the broker's back.

#include <fmt/format.h>
#include <fnmatch.h>

#include "core/health/assessment.h"
#include "core/input/log_dir_set.h"
#include "core/lab/lab_cluster.h"
#include "core/lab/lab_commands.h"
#include "core/repair/repair_findings.h"
#include "core/repair/repair_verbs.h"
#include "core/repair/restore/restore.h"
#include "core/start/start_model.h"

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
        labMistake(CORE_TEXT("core", "%1 is empty, so there is no bit to flip"), {arg::path(path)});
    }
    const std::int64_t pos = labNumber(place.substr(0, dot), 0, fileBytes(call, path) - 1);
    const std::byte before = call.files.all().at(path).at(static_cast<std::uint64_t>(pos));
    const std::byte after =
        before ^ (std::byte{1} << (dot == std::string::npos ? 0 : labNumber(place.substr(dot + 1), 0, 7)));
    call.files.write(path, static_cast<std::uint64_t>(pos), {&after, 1});
    const auto bits = [](std::byte value) { return arg::name(fmt::format("{:08b}", static_cast<int>(value))); };
    call.say(CORE_TEXT("core", "The byte at position %1 changed from %2 to %3."),
             {arg::byte(pos), bits(before), bits(after)});
}

void doCut(LabCall& call)
{
    const std::string path = call.file();
    const std::int64_t size = fileBytes(call, path);
    const std::int64_t bytes = call.words.number("BYTES", -size, size);
    call.files.resize(path, static_cast<std::uint64_t>(bytes < 0 ? size + bytes : bytes));
    call.say(CORE_TEXT("core", "Truncated the file from %1 to %2 bytes."),
             {arg::count(size), arg::count(fileBytes(call, path))});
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
    call.say(CORE_TEXT("core", "Files removed: %1."), {arg::count(std::ssize(paths))});
}

void doRename(LabCall& call)
{
    const std::string path = call.file();
    const std::string name = call.words.next("NAME").text;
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

/// Of the addressed broker alone, or of all brokers as one case.
Assessment labAssessment(const LabCall& call, bool allBrokers)
{
    StartOptions given{.settings = call.broker.settings(), .now = call.files.now()};
    given.settings.releaseSource = SettingSource::Given;
    std::shared_ptr<const Directory> files = call.files.directory();
    if (allBrokers && !call.state.cluster.others.empty()) {
        std::vector<LogDirSet::Member> members;
        for (const LabBroker* const broker : labBrokers(call.state)) {
            const std::shared_ptr<const Directory> logDir = broker->files.directory();
            members.push_back(
                {fmt::format("broker-{}", broker->node()), logDir, orThrow(listLogDir(*logDir)).partitionDirs});
        }
        files = std::make_shared<LogDirSet>(memoryDirectory({}), std::move(members));
    }
    Assessment result = assess(caseOf(files, given, call.run), {}, call.run);
    if (result.error) {
        throw Error(*result.error);
    }
    return result;
}

void doCheck(LabCall& call)
{
    std::vector<Finding> problems = labAssessment(call, true).findings;
    std::erase_if(problems, [](const Finding& finding) { return !isProblem(finding); });
    call.setResult("problems", std::ssize(problems));
    call.state.results["finding"] = problems.empty() ? "none" : problems.front().id;
    call.say(CORE_TEXT("core", "Problems found: %1."), {arg::count(std::ssize(problems))});
    for (const Finding& problem : problems) {
        call.say("%1: %2", {arg::path(joinPath(problem.dir, problem.file)), arg::text(problem.sentence)});
    }
}

void applyRepair(LabCall& call, const Result<RepairOutcome>& result)
{
    const RepairOutcome outcome = orThrow(result);
    call.files.adopt(*outcome.after);
    for (const RepairNote& note : outcome.notes) {
        call.say("%1: %2", {arg::path(note.path), arg::text(note.what)});
    }
    for (const PlanOmission& omission : outcome.omissions) {
        call.say(CORE_TEXT("core", "Not repaired: %1"), {arg::text(omission.why)});
    }
}

/// False if the other replicas have nothing that this one needs.
bool restoreInLab(LabCall& call, const LabLog& log)
{
    if (!log.replicated) {
        return false;
    }
    for (const SurveyedPartition& surveyed : labAssessment(call, true).replicas) {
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

template <bool kIndexesOnly>
void doRepair(LabCall& call)
{
    const bool restoreBits = !kIndexesOnly && call.words.flag("--restore-bits");
    const bool acceptLoss = !kIndexesOnly && call.words.flag("--accept-loss");
    for (const LabLog* const log : call.logs()) {
        if (!kIndexesOnly && restoreInLab(call, *log)) {
            continue;
        }
        if (acceptLoss) {
            applyRepair(call, salvageLog(call.files.directory(), log->dir(), {log->settings}, call.run));
            continue;
        }
        applyRepair(
            call, kIndexesOnly
                      ? rebuildFiles(call.files.directory(), log->dir(), {.settings = log->settings}, call.run)
                      : repairFindings(call.files.directory(), log->dir(), labAssessment(call, false).findings,
                                       {.settings = log->settings, .topicId = log->topicId, .restoreBits = restoreBits},
                                       call.run));
    }
    if (call.lines.empty()) {
        call.say(CORE_TEXT("core", "No file needed a change."));
    }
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
        {"rebuild [TOPIC]", Kind::Offline, doRepair<true>},
        {"repair [TOPIC] [--restore-bits] [--accept-loss]", Kind::Offline, doRepair<false>},
    };
    return kCommands;
}

} // namespace core
