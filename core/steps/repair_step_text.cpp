// The text of a step has two parts: the action, such as "Rebuild the index.", and an assurance, such as "Nothing is
// lost, and it can be undone." The action is worded for each problem that the command helps. If those differ, the step
// names the partitions and sums up the actions.
//
// `step.repair` is the request behind the command, with its options such as --lossless. `step.rehearsed` says that the
// command was planned on an overlay, and `step.loses` is then the sentence on what that plan gives up.

#include "core/steps/repair_step_text.h"

#include <algorithm>
#include <set>

#include "core/health/catalogue/named_facts.h"
#include "core/health/model/repair_command.h"
#include "core/health/replicas/replica_findings.h"
#include "core/repair/repair_findings.h"

namespace core {

namespace {

/// What a command does about one problem.
struct RepairAction {
    Text sentence;                // stands alone if the command does nothing else
    const char* method = nullptr; // completes "Repair orders-0 by", beside other actions; null if there are no words
};

struct MethodOfVerb {
    RepairVerb verb;
    const char* method;
};

/// Each phrase must be true of every fix in the catalogue that has its verb.
constexpr MethodOfVerb kMethodsOfVerbs[] = {
    {RepairVerb::RebuildIndexes, CORE_TEXT("core", "rebuilding indexes")},
    {RepairVerb::RebuildTxnIndex, CORE_TEXT("core", "rebuilding indexes")},
    {RepairVerb::RebuildSnapshots, CORE_TEXT("core", "rebuilding producer snapshots")},
    {RepairVerb::Truncate, CORE_TEXT("core", "truncating segments")},
    {RepairVerb::Split, CORE_TEXT("core", "splitting segments")},
    {RepairVerb::LeaderEpochs, CORE_TEXT("core", "rewriting leader-epoch-checkpoint")},
    {RepairVerb::Checkpoint, CORE_TEXT("core", "correcting checkpoint files")},
    {RepairVerb::PartitionMetadata, CORE_TEXT("core", "rewriting partition.metadata")},
    {RepairVerb::Clean, CORE_TEXT("core", "removing obsolete files")},
    {RepairVerb::HandOver, CORE_TEXT("core", "making the broker run log recovery")},
    {RepairVerb::DropRepeats, CORE_TEXT("core", "removing repeated batches")},
    {RepairVerb::PatchHeader, CORE_TEXT("core", "correcting batch headers")},
    {RepairVerb::Permissions, CORE_TEXT("core", "restoring ownership and permissions")},
    {RepairVerb::ModifiedTime, CORE_TEXT("core", "correcting the modification times of files")},
    {RepairVerb::Names, CORE_TEXT("core", "renaming or moving files")},
    {RepairVerb::FinishSwap, CORE_TEXT("core", "finishing interrupted segment swaps")},
    {RepairVerb::Restore, CORE_TEXT("core", "restoring batches from the other replicas")},
};

/// A finding has these facts only if its repair removes local batches that tiered storage is to serve.
bool reliesOnTieredStorage(const Finding& fix)
{
    return lastUploadedOffset(fix) || fix.evidence.find("tieredOffsets");
}

/// Returns the action in the catalogue's words.
RepairAction actionOfCatalogue(const Finding& fix)
{
    if (reliesOnTieredStorage(fix)) {
        return {fix.repair.how, CORE_TEXT("core", "letting tiered storage serve the earlier records")};
    }
    const auto* const row = std::ranges::find(kMethodsOfVerbs, fix.repair.verb, &MethodOfVerb::verb);
    return {fix.repair.how, row != std::end(kMethodsOfVerbs) ? row->method : nullptr};
}

RepairAction acceptMissingRecordsAction()
{
    return {sentence(CORE_TEXT("core", "Accept the loss of the missing records.")),
            CORE_TEXT("core", "accepting the loss of the missing records")};
}

bool isAboutMissingRecords(const Finding* finding)
{
    return finding->has(Trait::MissingRecords | Trait::OffsetGap) && !finding->has(Trait::CorruptLog);
}

/// Returns what a command does that accepts a loss and has nothing to restore.
RepairAction actionThatOnlyDiscards(const HelpedProblem& problem)
{
    if (endBeforeRepeatedOffsets(*problem.fix)) {
        return {sentence(CORE_TEXT("core", "Remove the batches that repeat earlier offsets.")),
                CORE_TEXT("core", "removing the batches that repeat earlier offsets")};
    }

    const auto isCorruption = [](const Finding* finding) { return finding->has(Trait::CorruptLog); };
    const std::vector<const Finding*>& open = problem.openBefore;
    if (std::ranges::none_of(open, isCorruption) && std::ranges::any_of(open, isAboutMissingRecords)) {
        return acceptMissingRecordsAction();
    }
    return {sentence(CORE_TEXT("core", "Remove the corrupt data, and keep the batches after it.")),
            CORE_TEXT("core", "removing the corrupt data")};
}

/// Returns what the command does about one problem. `fix` is the finding whose repair comes first, and `repair.how` is
/// the catalogue's sentence on that repair. The sentence was written before any trial, so it is only used where the
/// command does just that.
RepairAction actionForProblem(const HelpedProblem& problem, const RepairRequest& request, const RepairEffect& effect)
{
    const Finding& fix = *problem.fix;
    const std::vector<const Finding*>& open = problem.openBefore;

    const auto isOneBit = [](const Finding* finding) { return hasOneFlippedBit(*finding); };
    if (request.restoreBits && std::ranges::any_of(open, isOneBit)) {
        return {sentence(CORE_TEXT("core", "Restore the flipped bit that causes the CRC mismatch.")),
                CORE_TEXT("core", "restoring a flipped bit")};
    }
    // The catalogue expects a restore from other replicas, but nothing had to be copied, or nothing can be.
    if (effect.onlyCorrectedLogs && fix.repair.verb == RepairVerb::Restore) {
        return {sentence(CORE_TEXT("core", "Repair the log using the partition's own files.")),
                CORE_TEXT("core", "correcting the log from its own files")};
    }
    if (request.acceptLoss && problem.hasNothingToRestore) {
        return actionThatOnlyDiscards(problem);
    }
    // A salvage gives up records, with two exceptions that a lossless command is tried for: a flipped bit, which is
    // handled above, and a lost transaction marker that other files prove.
    if (fix.repair.verb == RepairVerb::Salvage && request.lossless) {
        return {sentence(CORE_TEXT("core", "Write the lost transaction marker again.")),
                CORE_TEXT("core", "writing the lost transaction marker again")};
    }
    if (fix.repair.verb == RepairVerb::Salvage) {
        return actionThatOnlyDiscards(problem);
    }
    // The usual case is that the command repairs `fix` itself. The test for an empty list only protects front() below.
    if (open.empty() || std::ranges::count(open, &fix) > 0) {
        return actionOfCatalogue(fix);
    }

    // An earlier command has ended `fix`, so this one is for what is left of the incident. A restore may have copied
    // what other replicas have, for example, and left the rest. The list begins with the cause, or else with the worst
    // finding, so its first problem speaks for all.
    if (request.acceptLoss) {
        return {sentence(CORE_TEXT("core", "Accept the loss of the records that no replica has.")),
                CORE_TEXT("core", "accepting the loss of the records that no replica has")};
    }
    return actionOfCatalogue(*open.front());
}

/// Returns one action for each problem that the command was chosen for. --accept-loss also accepts the loss of records
/// that are simply missing, for which no command is chosen, and that must not go unsaid.
std::vector<RepairAction> actionsOfCommand(const RepairRequest& request, const RepairEffect& effect)
{
    std::vector<RepairAction> actions;
    actions.reserve(effect.helped.size() + 1);
    for (const HelpedProblem& problem : effect.helped) {
        actions.push_back(actionForProblem(problem, request, effect));
    }

    const auto isAcceptedInPassing = [&effect](const Finding* fix) {
        const bool wasChosen = std::ranges::count(effect.helped, fix, &HelpedProblem::fix) > 0;
        return !wasChosen && isAboutMissingRecords(fix) && !fix->has(Trait::Replicas);
    };
    if (request.acceptLoss && std::ranges::any_of(effect.ended, isAcceptedInPassing)) {
        actions.push_back(acceptMissingRecordsAction());
    }
    return actions;
}

/// Returns "orders-0, orders-1 and the log directory", which names each partition once.
Text repairedPlacesPhrase(const RepairEffect& effect)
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
    return listPhrase(targets);
}

/// Returns "rebuilding indexes and correcting batch headers". The text is empty if that would be too long to take in,
/// or would leave out an action. The plan of the command lists everything.
Text repairMethodsPhrase(const std::vector<RepairAction>& actions)
{
    constexpr std::size_t kMostMethods = 3;
    std::vector<Text> methods;
    for (const RepairAction& action : actions) {
        if (action.method == nullptr) {
            return {};
        }
        if (Text method = sentence(action.method); std::ranges::count(methods, method) == 0) {
            methods.push_back(std::move(method));
        }
    }
    return methods.size() <= kMostMethods ? listPhrase(methods) : Text();
}

/// Whether the command is for some partitions only, so that a step without their names would seem to cover the others.
bool skipsSomePartition(const RepairEffect& effect)
{
    std::set<std::string> served;
    for (const HelpedProblem& problem : effect.helped) {
        served.insert(lastName(problem.fix->partition()));
    }
    for (const Finding* const fix : effect.ended) {
        served.insert(lastName(fix->partition()));
    }

    // A repair of the root files can serve any partition.
    if (served.contains("")) {
        return false;
    }
    const auto isSkipped = [&served](const std::string& name) { return !name.empty() && !served.contains(name); };
    return std::ranges::any_of(effect.partitionsWithProblems, isSkipped);
}

/// Returns what the command does, in the words for its problems if those agree, and otherwise as a summary.
Text actionOfCommand(const RepairRequest& request, const RepairEffect& effect)
{
    const std::vector<RepairAction> actions = actionsOfCommand(request, effect);
    const Text& first = actions.front().sentence;
    const TextArg places = arg::text(repairedPlacesPhrase(effect));
    if (std::ranges::all_of(actions, [&first](const RepairAction& action) { return action.sentence == first; })) {
        // The sentence on what a command loses names its partitions already.
        const bool needsPlaces = !request.acceptLoss && skipsSomePartition(effect);
        return needsPlaces ? sentence(CORE_TEXT("core", "%1: %2"), {places, arg::text(first)}) : first;
    }

    const Text methods = repairMethodsPhrase(actions);
    if (methods.empty()) {
        return sentence(CORE_TEXT("core", "Repair %1."), {places});
    }
    return sentence(CORE_TEXT("core", "Repair %1 by %2."), {places, arg::text(methods)});
}

/// Adds the first removal of an outdated log to the action. A broker that was down for long can have thousands.
Text withRemovals(const Text& action, const RepairEffect& effect)
{
    if (effect.removals.empty()) {
        return action;
    }
    Text text = sentence(CORE_TEXT("core", "%1 %2"), {arg::text(action), arg::text(effect.removals.front())});
    if (effect.removals.size() == 1) {
        return text;
    }
    return sentence(CORE_TEXT("core", "%1 The same applies to other replicas, which the plan lists."),
                    {arg::text(text)});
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
                            "%1 The repair was not simulated because %2. With --lossless, it refuses to lose records.")
                : CORE_TEXT("core",
                            "%1 The repair was not simulated because %2, so read its plan before you confirm it."),
            {arg::text(action), arg::text(effect.whyNotRehearsed)});
    }

    // The loss has its own sentence in `step.loses`, so it is not repeated in the text. Removals are in the action.
    if (!step.loses.empty() || !effect.removals.empty()) {
        return sentence(CORE_TEXT("core", "%1 This can be undone."), {arg::text(action)});
    }
    if (effect.leavesDestroyedEnd) {
        return sentence(CORE_TEXT("core", "%1 Any records that a crash has destroyed stay lost. This can be undone."),
                        {arg::text(action)});
    }
    const auto isTiered = [](const HelpedProblem& problem) { return reliesOnTieredStorage(*problem.fix); };
    if (std::ranges::any_of(effect.helped, isTiered)) {
        return sentence(CORE_TEXT("core", "%1 Nothing is lost if the remote segments are intact, which Seglens "
                                          "cannot check. This can be undone."),
                        {arg::text(action)});
    }
    // Beside other problems, the promise could be taken for one about the whole case.
    if (effect.partitionsWithProblems.size() > 1) {
        return sentence(CORE_TEXT("core", "%1 Nothing is lost by this step, and it can be undone."),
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
    const Text action = withRemovals(actionOfCommand(*step.repair, effect), effect);
    step.text = withAssurance(action, step, effect);
}

} // namespace core
