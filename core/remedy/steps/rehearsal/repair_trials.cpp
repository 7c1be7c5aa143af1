// `check` offers the user `seglens repair` commands as steps, and tries each one first. Say orders-0 and orders-1 each
// have a corrupt segment, with an index that points into it. That is one incident with two candidates, one for each
// partition. Each candidate has two problems, and its fix is the finding about the segment. One command is tried for
// both, so they are the members of its group.
//
// A trial of one command, in offer(), has four parts.
//   1. Note which problems each candidate of the group has.
//   2. Plan the command on a copy of the state after the steps so far. Without a rehearsal, assume that it works.
//   3. See which candidates it has helped. If there are none, forget the copy and offer nothing.
//   4. Otherwise keep the copy as the new state, and make a step with what the plan loses.
// After the last command, the findings of that state say what the start of the brokers will do.

#include "core/remedy/steps/rehearsal/repair_trials.h"

#include <algorithm>

#include "core/case/origin_commands.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/headlines/crashed_end_words.h"
#include "core/diagnosis/permission/permission_of_case.h"
#include "core/diagnosis/replicas/outdated_log.h"
#include "core/remedy/repair/planner/case_dir.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/command_lines/unverified_export.h"
#include "core/remedy/steps/procedure/wording.h"
#include "core/remedy/steps/rehearsal/affected_after_steps.h"
#include "core/remedy/steps/rehearsal/host_repairs.h"
#include "core/remedy/steps/rehearsal/loss_text.h"
#include "core/remedy/steps/rehearsal/repair_bounds.h"
#include "core/remedy/steps/rehearsal/repair_effect.h"

namespace core {

namespace {

/// Returns what one request loses. A CaseRepair adds up the losses of all its requests, so this is the difference
/// between the states before and after it. `lost` gets the offsets.
Text lossOfRequest(const RepairRequest& request, const CaseRepair& before, const CaseRepair& after,
                   std::vector<LostRange>& lost)
{
    const RepairPlan losses = lossesBetween(before, after);
    const std::vector<ChangedTransaction>& transactions = losses.transactions;

    // A range without offsets stands for bytes that hold no whole batch. A lossless repair removes those only where
    // they cost nothing, as in a torn write. Any other repair may be giving up records in them.
    std::ranges::copy_if(losses.lost, std::back_inserter(lost),
                         [&request](const LostRange& range) { return !request.lossless || range.from != range.to; });

    // A step's loss completes a sentence, so it must begin with a thing that is lost.
    Text loss = lossText(lost, transactions);
    if (!transactions.empty() && lossText(lost, {}).empty()) {
        return sentence(TR("the outcome of at least one transaction. %1"), {loss});
    }
    return loss;
}

/// Whether the fix is a restore from other replicas although none of them has anything to give, so that the command can
/// only accept the loss. `open` are the problems of the fix's incident, in all replicas.
bool isRestoreWithoutSource(const Finding& fix, const std::vector<const Finding*>& open, const Assessment& assessment)
{
    // A restore with steps of its own replaces records that the replica has, whatever it lacks.
    if (fix.repair.verb != RepairVerb::Restore || fix.stepsFrom != nullptr || fix.repair.loses.empty()) {
        return false;
    }

    const auto mayGetBatches = [&assessment](const Finding* problem) {
        if (problem->repair.verb != RepairVerb::Restore) {
            return false;
        }
        const ReplicaNeeds* const needs = needsAmongPeers(*problem, assessment.replicas);
        return needs == nullptr || !needs->fills.empty() || needs->lost.empty();
    };
    return std::ranges::count(open, &fix) > 0 && std::ranges::none_of(open, mayGetBatches);
}

/// Whether the requests so far have removed this file of a log dir.
bool hasRemovedFile(const CaseRepair& repair, std::size_t logDir, const std::string& path)
{
    const auto work = repair.work().find(logDir);
    if (work == repair.work().end()) {
        return false;
    }
    const Result<std::optional<DirEntry>> entry = work->second.made().after->find(path);
    return entry && !entry.value();
}

/// Whether the command was chosen for a restore of this replica.
bool isChosenForRestore(const RepairEffect& effect, const CaseDir& replica)
{
    const auto isRestoreOfReplica = [&replica](const Finding* problem) {
        return problem->repair.verb == RepairVerb::Restore && problem->logDir == replica.logDir &&
               lastName(problem->partition()) == replica.name;
    };
    return std::ranges::any_of(effect.helped, [&](const HelpedProblem& problem) {
        return std::ranges::any_of(problem.openBefore, isRestoreOfReplica);
    });
}

/// Finds the outdated logs that a command removes. `before` and `after` are the states around its rehearsal, which
/// also show the replicas that it restores in passing. Both are empty without a rehearsal.
OffsetsByPartition removalsOfOutdatedLogs(const Assessment& assessment, const RepairEffect& effect,
                                          const std::optional<CaseRepair>& before,
                                          const std::optional<CaseRepair>& after)
{
    OffsetsByPartition removals;
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
            const OffsetSpan offsets = offsetsOfOutdatedLog(surveyed, i);
            if (offsets.empty()) {
                continue;
            }

            const CaseDir replica{surveyed.partition.replicas[i].logDir, surveyed.partition.name};
            const std::string firstLog = joinPath(replica.name, surveyed.files[i].files.segments.front().log.name);
            const bool isRemoved = before && after ? hasRemovedFile(*after, replica.logDir, firstLog) &&
                                                         !hasRemovedFile(*before, replica.logDir, firstLog)
                                                   : isChosenForRestore(effect, replica);
            if (isRemoved) {
                removals[replica.name] = removals[replica.name] | OffsetSet({offsets});
            }
        }
    }
    return removals;
}

/// Returns one action for each broker, which exports its outdated logs of these partitions.
Actions exportsOfOutdatedLogs(const OffsetsByPartition& removals, const Assessment& assessment,
                              const CaseCommands& commands)
{
    std::map<std::size_t, Command> byBroker;
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        const std::string& dir = surveyed.partition.name;
        for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
            if (!removals.contains(dir) || offsetsOfOutdatedLog(surveyed, i).empty()) {
                continue;
            }
            const std::size_t logDir = surveyed.partition.replicas[i].logDir;
            const std::size_t broker = commands.subject().logDirs()[logDir].broker;
            const std::string path = commands.isForOrigin() ? logDirOnHost(commands.origins()[broker], logDir)
                                                            : commands.pathOfLogDir(logDir);
            Command records("seglens records %1 --jsonl --payload base64 --include-deleted",
                            {word::path(joinPath(path, dir))});
            records.outputFile =
                dir + "-outdated-" + std::to_string(exportNumberOf(commands.subject(), logDir)) + ".jsonl";
            byBroker[broker].andThen(std::move(records));
        }
    }

    Actions exports;
    for (const auto& [broker, command] : byBroker) {
        const Action atHand{.kind = StepSpec::Export, .brokers = {broker}};
        exports.push_back(commands.isForOrigin() ? hostOfCase(commands, broker).action(StepSpec::Export, {}, command)
                                                 : withCommand(atHand, command));
        exports.back().advice = sentence(TR("If you still need the old records that the repair removes, export them."));
    }
    return exports;
}

/// Adds what else is wrong in the case, so that the step does not promise more than its command does.
void addStateOfCase(RepairEffect& effect, const Assessment& assessment)
{
    for (const Incident& occurrence : assessment.verdict.incidents) {
        if (occurrence.kind == Incident::Kind::Problem) {
            effect.partitionsWithProblems.insert(lastName(assessment.findings[occurrence.cause].partition()));
        }
    }
    effect.leavesDestroyedEnd = std::ranges::any_of(effect.helped, [&assessment](const HelpedProblem& each) {
        const AffectedPartition* const own = assessment.verdict.affected().find(lastName(each.fix->partition()));
        return own != nullptr && !destroyedEndSentence(*own).empty();
    });
    for (const AffectedPartition& partition : assessment.verdict.affected().partitions) {
        effect.hasLossBeside |= std::ranges::any_of(partition.entries, [](const AffectedEntry& each) {
            return (isLost(each.state) && each.state != RecordState::GivenUp) || each.after == StateAfter::Discarded;
        });
    }
}

} // namespace

/// A candidate of the group, as it was before the command.
struct RepairTrials::Member {
    RepairCandidate* candidate = nullptr;
    std::vector<const Finding*> openBefore;
    std::size_t decisiveBefore = 0;
};

RepairTrials::RepairTrials(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                           std::vector<RepairCandidate> candidates)
    : case_(subject)
    , assessment_(assessment)
    , options_(options)
    , commands_(subject, options)
    , candidates_(std::move(candidates))
    , problems_(assessment.findings)
{
    for (RepairCandidate& candidate : candidates_) {
        if (!candidate.hasNoOwnRepair) {
            repairable_.push_back(&candidate);
        }
    }
}

void RepairTrials::beginRehearsal(const RunContext& context, const RepairEvents& events)
{
    context_ = context;
    repaired_.emplace(case_, assessment_, CaseRepair::Scope::Rehearsal, context, events);
}

CandidateGroup RepairTrials::withCopiesOf(const std::set<std::string>& partitions)
{
    CandidateGroup group;
    for (RepairCandidate& candidate : candidates_) {
        const Finding& fix = problems_.fixOf(candidate);
        if (partitions.contains(lastName(fix.partition())) && mayGainFromCopy(fix, options_)) {
            group.push_back(&candidate);
        }
    }
    return group;
}

void RepairTrials::offer(const RepairRequest& request, const CandidateGroup& group, std::size_t logDirOfCopies)
{
    if (group.empty()) {
        return;
    }

    std::vector<Member> members;
    for (RepairCandidate* const candidate : group) {
        members.push_back({.candidate = candidate,
                           .openBefore = problems_.of(*candidate),
                           .decisiveBefore = problems_.countDecisive(*candidate)});
    }
    const std::set<ProblemKey> before = problems_.remaining();

    // There are three cases: the rehearsal gives a new state, the planner refuses, or there is no rehearsal. Behind
    // this block, `after` is set exactly if the command was rehearsed.
    std::optional<CaseRepair> after = isRehearsed() ? rehearse(request, group, logDirOfCopies) : std::nullopt;
    Text loss;
    std::vector<LostRange> lost;
    if (after) {
        problems_.takeFindings(after->findings());
        loss = lossOfRequest(request, *repaired_, *after, lost);
    } else if (isRehearsed()) { // the planner has refused the whole request
        return;
    } else {
        assumeRepaired(group);
        loss = assumedLoss(request, group);
    }

    const bool usesCopies = !request.replicas.empty();
    std::set<std::size_t> incidents;
    // If this command has only corrected logs from their own files, its step says so, and does not speak of a restore.
    RepairEffect effect{.onlyCorrectedLogs = after && after->onlyCorrectedLogs(), .whyNotRehearsed = whyNotRehearsed_};
    for (const Member& member : members) {
        const Finding& fix = problems_.fixOf(*member.candidate);
        // A copy helps even if the problem remains, because fewer records are lost.
        const bool gainsFromCopy =
            usesCopies && after && after->hasCopiedInto({logDirOfCopies, lastName(fix.partition())});
        if (usesCopies ? gainsFromCopy : wasHelped(member)) {
            member.candidate->gainsFromCopy = member.candidate->gainsFromCopy || gainsFromCopy;
            incidents.insert(member.candidate->incident);
            effect.helped.push_back(
                {.fix = &fix,
                 .openBefore = member.openBefore,
                 .hasNothingToRestore = isRestoreWithoutSource(fix, member.openBefore, assessment_)});
        }
    }
    if (effect.helped.empty()) {
        // This undoes the whole trial: takeFindings() and assumeRepaired() change only the set of remaining problems.
        problems_.revertTo(before);
        return;
    }

    effect.removals = removalsOfOutdatedLogs(assessment_, effect, repaired_, after);
    if (after) {
        effect.ended = creditEndedCandidates(before, incidents);
    }
    Action step{.loses = std::move(loss),
                .kind = StepSpec::Repair,
                .rehearsed = isRehearsed(),
                .repair = std::make_shared<const RepairRequest>(request),
                .brokers = usesCopies ? std::vector{case_.logDirs()[logDirOfCopies].broker} : brokersOf(members),
                .incidents = {incidents.begin(), incidents.end()},
                .lost = std::move(lost),
                .role = usesCopies ? StepRole::UsesAddedCopies : StepRole::None};
    addStateOfCase(effect, assessment_);
    describeRepairStep(step, effect);
    for (Action& save : exportsOfOutdatedLogs(effect.removals, assessment_, commands_)) {
        save.incidents = step.incidents;
        steps_.push_back(std::move(save));
    }
    addStep(std::move(step), before, after, logDirOfCopies);
    if (after) {
        repaired_.emplace(std::move(*after));
    }
}

/// `before` are the problems before the step's command, and `after` is the state after its rehearsal, if it had one.
void RepairTrials::addStep(Action step, const std::set<ProblemKey>& before, const std::optional<CaseRepair>& after,
                           std::size_t logDirOfCopies)
{
    step.endsOutage = after && std::ranges::any_of(repaired_->findings(), causesOutage) &&
                      std::ranges::none_of(after->findings(), causesOutage);

    TriedRepair tried{.step = step};
    for (const Finding& finding : assessment_.findings) {
        const bool isRepairable = hasRepair(finding) || step.role == StepRole::UsesAddedCopies;
        if (isRepairable && before.contains(ProblemKey::of(finding)) && !problems_.remains(finding)) {
            tried.problems.push_back(&finding);
        }
    }
    if (after) {
        tried.before = &*repaired_;
        tried.after = &*after;
    }
    AccountedLoss accounted;
    if (!after && step.repair->acceptLoss) {
        accounted = lossByAccounts(assessment_, tried.problems);
        step.lost = accounted.isAll ? accounted.losses.lost : std::vector<LostRange>();
    }

    if (commands_.isForOrigin()) {
        std::ranges::move(repairOnHosts(tried, commands_, assessment_), std::back_inserter(steps_));
        return;
    }

    // The window plans Action::repair and shows what it loses, so only the command needs the bound. If the accounts do
    // not show all of the loss, the command refuses, and names the other offsets.
    RepairRequest bounded = *step.repair;
    if (!bounded.lossless) {
        RepairPlan losses = after ? lossesBetween(*repaired_, *after) : RepairPlan();
        losses.lost = after ? step.lost : accounted.losses.lost;
        boundRequest(bounded, losses);
    }

    Command command = bounded.replicas.empty() ? commands_.repair(bounded) : commands_.restore(bounded, logDirOfCopies);
    if (!after && bounded.acceptLoss && bounded.onlyOffsets.empty()) {
        command.add("--dry-run");
        step.caveats.emplace_back(
            caveat::Quoted{sentence(TR("This only prints the plan, because its loss is unknown. To accept that, run it "
                                       "again without --dry-run."))});
    }
    steps_.push_back(withCommand(std::move(step), std::move(command)));
}

/// Returns the state after the request, or nothing if the planner refuses all of it. It also sets each candidate's
/// `refusal` to why the planner has refused its part, or clears it. That happens even if the command is not offered in
/// the end, because the steps quote the last refusal.
std::optional<CaseRepair> RepairTrials::rehearse(const RepairRequest& request, const CandidateGroup& group,
                                                 std::size_t logDirOfCopies) const
{
    CaseRepair after = *repaired_;
    const Status applied =
        request.replicas.empty() ? after.apply(request) : after.restoreFromCopies(request, logDirOfCopies);
    if (!applied) {
        if (applied.error().code != Errc::Refused) {
            throw Error(applied.error());
        }
        for (RepairCandidate* const candidate : group) {
            candidate->refusal = applied.error();
        }
        return std::nullopt;
    }

    for (RepairCandidate* const candidate : group) {
        // A root file has no partition, and for an empty name the planner would give the refusal of any partition.
        const std::string partition = lastName(problems_.fixOf(*candidate).partition());
        candidate->refusal = partition.empty() ? std::nullopt : after.refusal(partition);
    }
    return after;
}

void RepairTrials::assumeRepaired(const CandidateGroup& group)
{
    for (const RepairCandidate* const candidate : group) {
        for (const Finding* const problem : problems_.of(*candidate)) {
            problems_.assumeRepaired(*problem);
        }
    }
}

/// Without a rehearsal, only the catalogue says what is lost, and its sentence is about a single finding. Like that
/// sentence, the result names only what is lost. It becomes Action::loses, which is shown after a label.
Text RepairTrials::assumedLoss(const RepairRequest& request, const CandidateGroup& group) const
{
    if (!request.acceptLoss) {
        return {};
    }
    const Text& ofFirst = problems_.fixOf(*group.front()).repair.loses;
    if (group.size() == 1 && !ofFirst.empty()) {
        return ofFirst;
    }
    return sentence(TR("the records that the plan lists."));
}

/// A command helps if it ends a decisive problem. Ending another problem counts only once no decisive one remains.
/// Otherwise the user would get a step that rebuilds the index of a corrupt log and leaves the log corrupt.
bool RepairTrials::wasHelped(const Member& member) const
{
    const std::size_t decisive = problems_.countDecisive(*member.candidate);
    if (decisive < member.decisiveBefore) {
        return true;
    }
    return decisive == 0 && problems_.of(*member.candidate).size() < member.openBefore.size();
}

/// Returns the brokers that must be stopped for the command. The members that it has not helped count too, because the
/// command may still change their files.
std::vector<std::size_t> RepairTrials::brokersOf(std::span<const Member> members) const
{
    std::set<std::size_t> brokers;
    for (const Member& member : members) {
        for (const Finding* const problem : member.openBefore) {
            brokers.insert(case_.logDirs()[problem->logDir].broker);
        }
    }
    return {brokers.begin(), brokers.end()};
}

/// Adds the incidents that the last command has ended, even if it was not chosen for them. `before` are the problems
/// that remained before that command. Returns the fixes of what it has ended.
std::vector<const Finding*> RepairTrials::creditEndedCandidates(const std::set<ProblemKey>& before,
                                                                std::set<std::size_t>& incidents)
{
    // A problem that is new in a replica may be the old one under another id, so nothing counts as ended there.
    std::set<CaseDir> withNewProblem;
    for (const ProblemKey& key : problems_.remaining()) {
        if (!before.contains(key)) {
            withNewProblem.insert(key.location);
        }
    }

    std::vector<const Finding*> ended;
    for (RepairCandidate& candidate : candidates_) {
        const ProblemKey key = ProblemKey::of(problems_.fixOf(candidate));
        const bool isGone = before.contains(key) && !problems_.remaining().contains(key);
        if (isGone && !withNewProblem.contains(key.location)) {
            candidate.resolved = true;
            incidents.insert(candidate.incident);
            ended.push_back(&problems_.fixOf(candidate));
        }
    }
    return ended;
}

bool RepairTrials::findEasedRepairs()
{
    return isRehearsed() && !steps_.empty() && problems_.takeEasedRepairs(repaired_->findings());
}

ChosenRepairs RepairTrials::finish() &&
{
    for (RepairCandidate* const candidate : repairable_) {
        // creditEndedCandidates() has set `resolved` as soon as the fix was gone. That stands for the candidates
        // without a repair of their own. The others are resolved only if all their decisive problems are gone, so the
        // value is replaced here. A step still lists the incident of a candidate that turns out unresolved, since its
        // command has ended a part of it.
        candidate->resolved = problems_.countDecisive(*candidate) == 0;
    }
    ChosenRepairs chosen{.steps = std::move(steps_), .candidates = std::move(candidates_)};
    if (isRehearsed() && !chosen.steps.empty()) {
        chosen.permission = permissionAfter(
            assessment_, {repaired_->current(), refsTo(repaired_->findings()), repaired_->surveys()}, context_);
        chosen.result = std::make_shared<const SimulatedFiles>(simulatedFilesOf(*repaired_, assessment_));
    }
    return chosen;
}

} // namespace core
