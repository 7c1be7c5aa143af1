// The text of a step has two parts: the action, such as "Repair orders-0.", and an assurance, such as "Nothing is lost,
// and it can be undone." The action is worded for each problem that the command helps, and is used if all agree.
//
// `step.repair` is the request behind the command, with its options such as --lossless. `step.rehearsed` says that the
// command was planned on an overlay, and `step.loses` is then the sentence on what that plan gives up.

#include "core/steps/repair_step_text.h"

#include <algorithm>
#include <set>

#include "core/health/repair_command.h"
#include "core/health/replicas/replica_findings.h"
#include "core/repair/repair_findings.h"

namespace core {

namespace {

/// Returns what the command does about one problem. `fix` is the finding whose repair comes first, and `repair.how` is
/// the catalogue's sentence on that repair. The sentence was written before any trial, so it is only used where the
/// command does just that.
Text actionForProblem(const HelpedProblem& problem, const RepairRequest& request, const RepairEffect& effect)
{
    const Finding& fix = *problem.fix;
    const std::vector<const Finding*>& open = problem.openBefore;

    const auto isOneBit = [](const Finding* finding) { return hasOneFlippedBit(*finding); };
    if (request.restoreBits && std::ranges::any_of(open, isOneBit)) {
        return sentence(CORE_TEXT("core", "Restore the flipped bit that causes the CRC mismatch."));
    }
    // The catalogue expects a restore from other replicas, but nothing had to be copied.
    if (effect.onlyCorrectedLogs && fix.repair.verb == RepairVerb::Restore) {
        return sentence(CORE_TEXT("core", "Repair the log using the partition's own files."));
    }
    // A salvage gives up records, with two exceptions that a lossless command is tried for: a flipped bit, which is
    // handled above, and a lost transaction marker that other files prove.
    if (fix.repair.verb == RepairVerb::Salvage) {
        return sentence(request.lossless
                            ? CORE_TEXT("core", "Write the lost transaction marker again.")
                            : CORE_TEXT("core", "Remove the corrupt data, and keep the batches after it."));
    }
    // The usual case is that the command repairs `fix` itself. The test for an empty list only protects front() below.
    if (open.empty() || std::ranges::count(open, &fix) > 0) {
        return fix.repair.how;
    }

    // An earlier command has ended `fix`, so this one is for what is left of the incident. A restore may have copied
    // what other replicas have, for example, and left the rest. The list begins with the cause, or else with the worst
    // finding, so its first problem speaks for all.
    if (request.acceptLoss) {
        return sentence(CORE_TEXT("core", "Accept the loss of the records that no replica has."));
    }
    return open.front()->repair.how;
}

/// Returns "Repair orders-0, orders-1 and the log directory.", which names each partition once.
Text actionForSeveralProblems(const RepairEffect& effect)
{
    // A partition that the list left out would seem to stay broken.
    std::vector<const Finding*> fixes;
    std::ranges::transform(effect.helped, std::back_inserter(fixes), &HelpedProblem::fix);
    std::ranges::copy(effect.ended, std::back_inserter(fixes));

    std::vector<Text> targets;
    std::set<std::string> named;
    for (const Finding* const fix : fixes) {
        const std::string& partition = fix->partition();
        const bool isNew = named.insert(lastName(partition)).second;
        if (isNew) {
            targets.push_back(partition.empty() ? sentence(CORE_TEXT("core", "the log directory"))
                                                : sentence("%1", {arg::path(lastName(partition))}));
        }
    }
    return sentence(CORE_TEXT("core", "Repair %1."), {arg::text(listPhrase(targets))});
}

/// Returns what the command does, if that is the same for all its problems, and otherwise where it does something.
Text actionOfCommand(const RepairRequest& request, const RepairEffect& effect)
{
    Text first = actionForProblem(effect.helped.front(), request, effect);
    const auto isSame = [&](const HelpedProblem& problem) {
        return actionForProblem(problem, request, effect) == first;
    };
    if (std::ranges::all_of(effect.helped, isSame)) {
        return first;
    }
    return actionForSeveralProblems(effect);
}

/// Adds to the action what is known about its risk. Only a rehearsal can promise that nothing is lost.
Text withAssurance(const Text& action, const Step& step, const RepairEffect& effect)
{
    if (!step.rehearsed) {
        // A command that only rebuilds indexes changes no log, so it needs no rehearsal, and no reason for the lack of
        // one. An empty `whyNotRehearsed` is the only sign of that here. Code that skips a rehearsal for any other
        // cause must set the reason, or the step makes a false promise.
        const bool onlyRebuildsIndexes = effect.whyNotRehearsed.empty();
        if (onlyRebuildsIndexes) {
            return sentence(CORE_TEXT("core", "%1 No .log file is changed, and this can be undone."),
                            {arg::text(action)});
        }
        return sentence(
            step.repair->lossless
                ? CORE_TEXT("core",
                            "%1 This was not simulated because %2, but --lossless refuses any plan that loses records.")
                : CORE_TEXT("core", "%1 This was not simulated because %2. Read the plan first."),
            {arg::text(action), arg::text(effect.whyNotRehearsed)});
    }

    // The loss has its own sentence in `step.loses`, so it is not repeated in the text.
    if (!step.loses.empty()) {
        return sentence(CORE_TEXT("core", "%1 This can be undone."), {arg::text(action)});
    }
    // A finding has these facts only if its repair removes local batches that tiered storage is to serve.
    const auto reliesOnTieredStorage = [](const HelpedProblem& problem) {
        return lastUploadedOffset(*problem.fix) || problem.fix->evidence.find("tieredOffsets");
    };
    if (std::ranges::any_of(effect.helped, reliesOnTieredStorage)) {
        return sentence(CORE_TEXT("core", "%1 Nothing is lost if the remote segments are intact, which Seglens "
                                          "cannot check. This can be undone."),
                        {arg::text(action)});
    }
    return sentence(CORE_TEXT("core", "%1 Nothing is lost, and it can be undone."), {arg::text(action)});
}

} // namespace

void describeRepairStep(Step& step, const RepairEffect& effect)
{
    const Finding& firstFix = *effect.helped.front().fix;

    // So far `loses` has the records that the command gives up. A command that is not lossless but loses no records
    // costs something else, which the catalogue names: recreating a checkpoint file loses the offsets in it, for
    // example. Such a command is made for one kind of problem, so the first speaks for all.
    if (!step.repair->lossless && step.loses.empty()) {
        step.loses = firstFix.repair.loses;
    }
    // Only a command for one problem on one broker is tied to a partition. The partition is a path on that broker.
    if (effect.helped.size() == 1 && step.brokers.size() == 1) {
        step.partition = firstFix.partition();
    }
    step.text = withAssurance(actionOfCommand(*step.repair, effect), step, effect);
}

} // namespace core
