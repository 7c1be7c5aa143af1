// A full check of 2 TB takes hours. So if the logs take long to read, the commands between the stop and the start read
// only the partitions with a problem and what the startup needs, and the full check follows the start.

#include "core/remedy/steps/places/files_at_hand.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/check_case/case_size.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/assess_for_repair.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/rehearsal/segment_rebuilds.h"

namespace core {

namespace {

std::vector<const Finding*> problemsInFilesOf(const Action& step, const Assessment& assessment)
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
std::set<std::string> partitionsServedBy(const Action& step, const Assessment& assessment)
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

bool namesOnlyPartitions(const Case& subject)
{
    return std::ranges::none_of(subject.inputs(),
                                [](const CaseInput& input) { return input.opened.what == Opened::What::LogDir; });
}

/// Returns the repair as rebuilds of single segments if those do, and with `namesPartitions` else for its partitions.
Actions narrowedRepair(Action repair, const CaseFacts& ofCase, bool namesPartitions)
{
    const auto pathAtHand = [&ofCase](std::size_t logDir) { return ofCase.commands().pathOfLogDir(logDir); };
    Actions rebuilds =
        segmentRebuildsFor(repair, problemsInFilesOf(repair, ofCase.assessment()), ofCase.subject(), pathAtHand);
    for (Action& rebuild : rebuilds) {
        Command command = commandOfStep(rebuild);
        setCommand(rebuild, command.addOptions(ofCase.commands().backupWords()));
    }
    if (!rebuilds.empty()) {
        return rebuilds;
    }

    if (namesPartitions && repair.repair->partitions.empty() && !namesOnlyPartitions(ofCase.subject())) {
        RepairRequest request = *repair.repair;
        request.partitions = partitionsServedBy(repair, ofCase.assessment());
        // Only the command has the bound of a loss, so it is extended and not written anew.
        setCommand(repair, request.lossless ? ofCase.commands().repair(request)
                                            : withPartitionOptions(commandOfStep(repair), request.partitions));
        repair.repair = std::make_shared<const RepairRequest>(std::move(request));
    }
    return {repair};
}

/// A repair that may lose records and does not name them decodes everything (assess_for_repair.h). It need not if the
/// full check has found nothing that only decoding shows.
Action withoutNeedlessDecoding(const Action& repair, const Assessment& assessment)
{
    const bool leavesLossOpen = repair.repair->acceptLoss && !repair.repair->depth &&
                                repair.command.find(" --only-offsets ") == std::string::npos;
    const auto showsOnlyDecoded = [](const Finding* problem) { return needsDecoding(problem->id); };
    if (!leavesLossOpen || std::ranges::any_of(problemsInFilesOf(repair, assessment), showsOnlyDecoded)) {
        return repair;
    }
    return withCommand(repair, Command(commandOfStep(repair)).add("--depth walk"));
}

Action narrowedCheck(const Action& check, const Assessment& assessment)
{
    const Command& command = commandOfStep(check);
    return command.has("--partition")
               ? check
               : withCommand(check, withPartitionOptions(command, partitionsServedBy(check, assessment)));
}

Action fullCheckAfterStart(Action check, const CaseFacts& ofCase)
{
    check.needsCluster = true;
    return commandOfStep(check).has("--partition") ? withCommand(check, ofCase.commands().checkOf({})) : check;
}

/// Advice for a running cluster has no step that starts it. If all brokers are stopped, this returns its first command.
const SlottedAction* firstToNeedRunningBroker(const SlottedActions& actions, const CaseFacts& ofCase)
{
    const auto isStopped = [](const Broker& broker) { return broker.source == BrokerSource::Stopped; };
    const auto decidesOnStart = [](const Action& each) { return each.startsBroker || each.kind != StepSpec::Own; };
    const auto connects = [](const Action& each) { return commandOfStep(each).has(kBootstrapServerPlaceholder); };

    const bool isClusterDown = ofCase.subject().hasData() && std::ranges::all_of(ofCase.subject().brokers(), isStopped);
    const bool isStartOpen = std::ranges::none_of(actions, decidesOnStart, &SlottedAction::action) &&
                             ofCase.assessment().startPermission.state() != StartState::Unsafe;
    const auto first = std::ranges::find_if(actions, connects, &SlottedAction::action);
    return isClusterDown && isStartOpen && first != actions.end() ? &*first : nullptr;
}

} // namespace

Procedure procedureAtHand(const CaseFacts& ofCase, const SlottedActions& actions, std::vector<StepBroker> places)
{
    if (!ofCase.subject().peerCopies().empty()) {
        return plainProcedureAtHand(ofCase, actions, std::move(places));
    }

    const bool isLarge = !actions.empty() && !sizeOfCase(ofCase.subject(), ofCase.context()).isQuickToRead();
    const auto check = std::ranges::find(actions, Slot::Gate, &SlottedAction::slot);
    const bool checksAfterStart =
        isLarge && std::ranges::any_of(check, actions.end(), &Action::startsBroker, &SlottedAction::action);
    for (StepBroker& place : places) {
        place.proof.previewsInPlaceOfCheck = checksAfterStart;
    }

    const bool namesPartitions = !actions.empty() && mustNamePartitions(ofCase.subject(), ofCase.assessment());
    Procedure procedure{.places = std::move(places)};
    const SlottedAction* const needsBroker = firstToNeedRunningBroker(actions, ofCase);
    for (const SlottedAction& each : actions) {
        Action action = each.action;
        if (&each == needsBroker) {
            const bool isSafe = ofCase.assessment().startPermission.state() == StartState::Safe;
            action.caveats.emplace_back(isSafe ? caveat::kStartOneBroker : caveat::kPreviewOneBroker);
        }

        if (each.slot == Slot::Repair && action.repair != nullptr) {
            for (const Action& repair : narrowedRepair(action, ofCase, namesPartitions)) {
                addToSlot(procedure, each.slot,
                          isLarge ? withoutNeedlessDecoding(repair, ofCase.assessment()) : repair);
            }
        } else if (each.slot != Slot::Gate || !isLarge) {
            addToSlot(procedure, each.slot, action);
        } else if (!checksAfterStart) {
            addToSlot(procedure, each.slot, narrowedCheck(action, ofCase.assessment()));
        }
    }

    if (checksAfterStart && !runsCheck(actions.back().action)) {
        procedure.closing.push_back(fullCheckAfterStart(check->action, ofCase));
    }
    return procedure;
}

Procedure plainProcedureAtHand(const CaseFacts& ofCase, const SlottedActions& actions, std::vector<StepBroker> places)
{
    // Fetched copies prove no start, so the procedure ends before its first one.
    const bool hasCopies = !ofCase.subject().peerCopies().empty();
    Procedure procedure{.places = std::move(places)};
    std::set<std::size_t> waiting;
    for (const auto& [slot, action] : actions) {
        if (hasCopies && (action.startsBroker || action.needsCluster || !waiting.empty())) {
            waiting.insert(action.incidents.begin(), action.incidents.end());
        } else {
            addToSlot(procedure, slot, action);
        }
    }

    if (!waiting.empty()) {
        procedure.closing.push_back({.what = act::kLeaveStartsToMerge, .incidents = {waiting.begin(), waiting.end()}});
    }
    return procedure;
}

} // namespace core
