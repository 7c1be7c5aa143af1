#include "core/remedy/steps/rehearsal/repair_effect.h"

#include <algorithm>
#include <set>

#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/diagnosis/topics/harm_after_start.h"
#include "core/remedy/repair/repair_findings.h"
#include "core/remedy/steps/procedure/repair_words.h"

namespace core {

namespace {

/// A finding has these facts only if its repair removes local batches that tiered storage is to serve.
bool reliesOnTieredStorage(const Finding& fix)
{
    return lastUploadedOffset(fix) || fix.evidence.find("tieredOffsets");
}

RepairPart partOfCatalogue(const Finding& fix)
{
    return {.kind =
                reliesOnTieredStorage(fix) ? RepairPart::Kind::ServeFromTieredStorage : RepairPart::Kind::AsInCatalogue,
            .verb = fix.repair.verb,
            .how = fix.repair.how};
}

bool isAboutMissingRecords(const Finding* finding)
{
    return finding->has(Trait::MissingRecords | Trait::OffsetGap) && !finding->has(Trait::CorruptLog);
}

/// Returns what a command does that accepts a loss and has nothing to restore.
RepairPart partThatOnlyDiscards(const HelpedProblem& problem)
{
    if (endBeforeRepeatedOffsets(*problem.fix)) {
        return {RepairPart::Kind::RemoveRepeats};
    }

    const auto isCorruption = [](const Finding* finding) { return finding->has(Trait::CorruptLog); };
    const std::vector<const Finding*>& open = problem.openBefore;
    if (std::ranges::none_of(open, isCorruption) && std::ranges::any_of(open, isAboutMissingRecords)) {
        return {RepairPart::Kind::AcceptMissing};
    }
    return {RepairPart::Kind::RemoveCorruption};
}

/// Returns what the command does about one problem. `fix` is the finding whose repair comes first, and `repair.how` is
/// the catalogue's sentence on that repair. The sentence was written before any trial, so it is only used where the
/// command does just that.
RepairPart partForProblem(const HelpedProblem& problem, const RepairRequest& request, const RepairEffect& effect)
{
    const Finding& fix = *problem.fix;
    const std::vector<const Finding*>& open = problem.openBefore;

    if (!request.replicas.empty()) {
        return {request.acceptLoss ? RepairPart::Kind::RestoreWhatCopyHas : RepairPart::Kind::RestoreFromCopy};
    }
    const auto isOneBit = [](const Finding* finding) { return hasOneFlippedBit(*finding); };
    if (request.restoreBits && std::ranges::any_of(open, isOneBit)) {
        return {RepairPart::Kind::RestoreBit};
    }
    // The catalogue expects a restore from other replicas, but nothing had to be copied, or nothing can be.
    if (effect.onlyCorrectedLogs && fix.repair.verb == RepairVerb::Restore) {
        return {RepairPart::Kind::CorrectFromOwnFiles};
    }
    if (request.acceptLoss && problem.hasNothingToRestore) {
        return partThatOnlyDiscards(problem);
    }
    // A salvage gives up records, with two exceptions that a lossless command is tried for: a flipped bit, which is
    // handled above, and a lost transaction marker that other files prove.
    if (fix.repair.verb == RepairVerb::Salvage && request.lossless) {
        return {RepairPart::Kind::RewriteMarker};
    }
    if (fix.repair.verb == RepairVerb::Salvage) {
        return partThatOnlyDiscards(problem);
    }
    // The usual case is that the command repairs `fix` itself. The test for an empty list only protects front() below.
    if (open.empty() || std::ranges::count(open, &fix) > 0) {
        return partOfCatalogue(fix);
    }

    // An earlier command has ended `fix`, so this one is for what is left of the incident. A restore may have copied
    // what other replicas have, for example, and left the rest. The list begins with the cause, or else with the worst
    // finding, so its first problem speaks for all.
    if (request.acceptLoss) {
        return {RepairPart::Kind::AcceptUnrestored};
    }
    return partOfCatalogue(*open.front());
}

/// Returns one part for each problem that the command was chosen for. --accept-loss also accepts the loss of records
/// that are simply missing, for which no command is chosen, and that must not go unsaid.
std::vector<RepairPart> partsOfCommand(const RepairRequest& request, const RepairEffect& effect)
{
    std::vector<RepairPart> parts;
    parts.reserve(effect.helped.size() + 1);
    std::set<const Finding*> chosen;
    for (const HelpedProblem& problem : effect.helped) {
        parts.push_back(partForProblem(problem, request, effect));
        chosen.insert(problem.fix);
    }

    const auto isAcceptedInPassing = [&chosen](const Finding* fix) {
        return !chosen.contains(fix) && isAboutMissingRecords(fix) && !fix->has(Trait::Replicas);
    };
    if (request.acceptLoss && std::ranges::any_of(effect.ended, isAcceptedInPassing)) {
        parts.push_back({RepairPart::Kind::AcceptMissing});
    }
    return parts;
}

/// Names each partition once.
std::vector<std::string> partitionsRepairedBy(const RepairEffect& effect)
{
    // A partition that the list left out would seem to stay broken.
    std::vector<const Finding*> fixes;
    std::ranges::transform(effect.helped, std::back_inserter(fixes), &HelpedProblem::fix);
    std::ranges::copy(effect.ended, std::back_inserter(fixes));

    std::vector<std::string> partitions;
    std::set<std::string> named;
    for (const Finding* const fix : fixes) {
        if (named.insert(lastName(fix->partition())).second) {
            partitions.push_back(lastName(fix->partition()));
        }
    }
    return partitions;
}

/// Whether the command is for some partitions only, so that a step without their names would seem to cover the others.
bool skipsSomePartition(const RepairEffect& effect)
{
    const std::vector<std::string> repaired = partitionsRepairedBy(effect);
    const std::set<std::string> served(repaired.begin(), repaired.end());

    // A repair of the root files can serve any partition.
    if (served.contains("")) {
        return false;
    }
    const auto isSkipped = [&served](const std::string& name) { return !name.empty() && !served.contains(name); };
    return std::ranges::any_of(effect.partitionsWithProblems, isSkipped);
}

/// Only a rehearsal can promise that nothing is lost.
Meaning riskOfRepair(const Action& step, const RepairEffect& effect)
{
    if (!effect.whyNotRehearsed.empty()) {
        const Saying words = step.repair->lossless ? caveat::kNotSimulatedButLossless : caveat::kNotSimulated;
        return words.with({arg::text(effect.whyNotRehearsed)});
    }
    // Only a command that rebuilds indexes goes without a rehearsal and without a reason.
    if (!step.rehearsed) {
        return caveat::kChangesNoLog;
    }

    if (!step.loses.empty() || !effect.removals.empty()) {
        return caveat::kCanBeUndone;
    }
    const auto hasCostValues = [](const HelpedProblem& each) {
        return abortedRecordsCleanedBelow(*each.fix).has_value();
    };
    if (effect.leavesDestroyedEnd || std::ranges::any_of(effect.helped, hasCostValues)) {
        return caveat::kLeavesDestroyedEnd;
    }
    if (std::ranges::any_of(effect.helped,
                            [](const HelpedProblem& each) { return reliesOnTieredStorage(*each.fix); })) {
        return caveat::kReliesOnTieredStorage;
    }
    // Beside other problems or losses, the promise could be taken for one about the whole case.
    return effect.partitionsWithProblems.size() > 1 || effect.hasLossBeside ? caveat::kNothingIsLostByStep
                                                                            : caveat::kNothingIsLost;
}

} // namespace

void describeRepairStep(Action& step, const RepairEffect& effect)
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
    // The sentence on what a command loses names its partitions already.
    const act::RunRepair repair{.parts = partsOfCommand(*step.repair, effect),
                                .partitions = partitionsRepairedBy(effect),
                                .namesPartitions = !step.repair->acceptLoss && skipsSomePartition(effect)};
    step.what = repair;
    step.advice = repair.parts.front().how;

    if (!effect.removals.empty()) {
        step.caveats.emplace_back(caveat::RemovesOutdatedLogs{effect.removals});
    }
    step.caveats.push_back(riskOfRepair(step, effect));
}

} // namespace core
