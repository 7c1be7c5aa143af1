#include "core/steps/short_stop.h"

#include <algorithm>

#include "core/health/assess/case_size.h"
#include "core/io/path.h"
#include "core/steps/segment_rebuilds.h"
#include "core/steps/start_steps.h"

namespace core {

namespace {

std::vector<const Finding*> problemsInFilesOf(const Step& step, const Assessment& assessment)
{
    std::vector<const Finding*> problems;
    for (const std::size_t incident : step.incidents) {
        for (const std::size_t i : assessment.incidents[incident].findings) {
            if (const Finding& finding = assessment.findings[i]; isProblem(finding) && !finding.has(Trait::Logged)) {
                problems.push_back(&finding);
            }
        }
    }
    return problems;
}

/// Empty if a problem lies outside the partitions, or if a command could not name them all.
std::set<std::string> partitionsServedBy(const Step& step, const Assessment& assessment)
{
    constexpr std::size_t kMostNamedPartitions = 100;
    std::set<std::string> partitions;
    for (const Finding* const problem : problemsInFilesOf(step, assessment)) {
        const std::string dir = lastName(problem->partition());
        partitions.insert(dir);
        if (!parsePartitionDirName(dir) || partitions.size() > kMostNamedPartitions) {
            return {};
        }
    }
    return partitions;
}

void rebuildBySegment(std::vector<Step>& procedure, const CaseFacts& ofCase)
{
    const auto pathAtHand = [&ofCase](std::size_t logDir) { return ofCase.commands().pathOfLogDir(logDir); };
    std::vector<Step> steps;
    for (const Step& step : procedure) {
        const std::vector<Step> rebuilds =
            commandOfStep(step).isSeglens("repair")
                ? segmentRebuildsFor(step, problemsInFilesOf(step, ofCase.assessment()), ofCase.subject(), pathAtHand)
                : std::vector<Step>();
        if (rebuilds.empty()) {
            steps.push_back(step);
        }
        for (const Step& rebuild : rebuilds) {
            Command command = commandOfStep(rebuild);
            steps.push_back(withCommand(rebuild, command.addOptions(ofCase.commands().backupWords())));
        }
    }
    procedure = std::move(steps);
}

bool isCheckOfStoppedBrokers(const Step& step)
{
    return step.kind == StepSpec::Check && !step.needsCluster && commandOfStep(step).isSeglens("check");
}

void narrowCheck(Step& check, const Assessment& assessment)
{
    Command command = commandOfStep(check);
    if (command.has("--partition")) {
        return;
    }
    for (const std::string& partition : partitionsServedBy(check, assessment)) {
        command.add("--partition %1", {word::value(partition)});
    }
    setCommand(check, std::move(command));
}

bool namesOnlyPartitions(const Case& subject)
{
    return std::ranges::none_of(subject.inputs(),
                                [](const CaseInput& input) { return input.opened.what == Opened::What::LogDir; });
}

/// Makes each repair name the partitions of the problems that it serves.
void namePartitionsInRepairs(std::vector<Step>& procedure, const CaseFacts& ofCase)
{
    if (namesOnlyPartitions(ofCase.subject())) {
        return;
    }
    for (Step& step : procedure) {
        const bool repairsAll = step.kind == StepSpec::Repair && step.repair != nullptr &&
                                step.repair->partitions.empty() && commandOfStep(step).isSeglens("repair");
        if (repairsAll) {
            RepairRequest request = *step.repair;
            request.partitions = partitionsServedBy(step, ofCase.assessment());
            setCommand(step, ofCase.commands().repair(request));
            step.repair = std::make_shared<const RepairRequest>(std::move(request));
        }
    }
}

/// Replaces the check before each start by the preview, and ends the procedure with the full check. A check that no
/// start follows is narrowed to the partitions with a problem.
void checkAfterStart(std::vector<Step>& procedure, std::span<StepBroker> brokers, const CaseFacts& ofCase)
{
    std::vector<Step> steps;
    std::optional<Step> fullCheck;
    for (auto step = procedure.begin(); step != procedure.end(); ++step) {
        if (!isCheckOfStoppedBrokers(*step)) {
            steps.push_back(*step);
        } else if (std::ranges::none_of(step, procedure.end(), &Step::startsBroker)) {
            narrowCheck(steps.emplace_back(*step), ofCase.assessment());
        } else {
            fullCheck = *step;
            if (step->startsBroker) {
                steps.push_back(startAfter(steps, brokers));
                steps.back().incidents = step->incidents;
            }
        }
    }

    if (fullCheck && !runsCheck(steps.back())) {
        fullCheck->text = sentence(CORE_TEXT("core", "Check again after startup."));
        if (commandOfStep(*fullCheck).has("--partition")) {
            setCommand(*fullCheck, ofCase.commands().checkOf({}));
        }
        fullCheck->startsBroker = false;
        fullCheck->needsCluster = true;
        steps.push_back(*fullCheck);
    }
    for (StepBroker& broker : brokers) {
        broker.proof.previewsInPlaceOfCheck = fullCheck.has_value();
    }
    procedure = std::move(steps);
}

} // namespace

void shortenStop(std::vector<Step>& procedure, std::span<StepBroker> brokers, const CaseFacts& ofCase,
                 const AssessOptions& options)
{
    if (procedure.empty()) {
        return;
    }

    rebuildBySegment(procedure, ofCase);

    // After --partition, nobody has seen the rest, so a repair leaves it alone unless a root file needs it.
    const bool isLarge = !sizeOfCase(ofCase.subject(), ofCase.context()).isQuickToRead();
    if (isLarge || !options.partitions.empty()) {
        namePartitionsInRepairs(procedure, ofCase);
    }
    if (isLarge) {
        checkAfterStart(procedure, brokers, ofCase);
    }
}

} // namespace core
