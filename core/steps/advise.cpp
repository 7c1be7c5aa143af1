// Makes the steps of an assessment.
//   1. The rules (step_rules.cpp) say for which problems a repair may be tried, and whether it may lose records.
//   2. The rehearsal (rehearsal.h) chooses the repair commands. It comes before the steps, because one command serves
//      many incidents, and what it leaves decides what else is said about them.
//   3. The rules give each incident its own list of steps.
//   4. The lists of all problems and the commands become one procedure (step_order.h). A note needs no action, so its
//      list stays apart. The procedure for a single problem is cut to five steps (step_limit.h).
//      A procedure for the brokers' hosts is completed for that place instead (host_procedure.h).
//      Last, each start gets its proof (start_steps.h).
//   5. The problems that a copy of a running broker would explain become one question (source_question.h).
//   6. The rescue of deleted segments that a broker still has open goes before all of that (rescue_steps.h).
//   7. All other advice in the assessment is made to agree with the steps (follow_steps.h).
//   8. The affected records get their states after the steps (affected_after_steps.h).
// If a disk has read errors, the steps that leave it take the place of 1 to 4 (failing_disk_steps.h).
//
// Two lists are called incidents. `verdict.incidents` has each occurrence, such as a corrupt batch in orders-0 and one
// in orders-1. `Assessment::incidents` has one entry for all like occurrences, and gets the steps.

#include "core/steps/advise.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/case/case_evidence.h"
#include "core/case/configured_path.h"
#include "core/case/known_copies.h"
#include "core/health/adoption/adoption_paths.h"
#include "core/health/assess/assess.h"
#include "core/health/assess/case_progress.h"
#include "core/health/catalogue/named_facts.h"
#include "core/health/log_answers/evidence_check.h"
#include "core/health/permission/permission_of_case.h"
#include "core/health/replicas/replica_survey.h"
#include "core/health/verdict/source_question.h"
#include "core/steps/affected_after_steps.h"
#include "core/steps/cluster_hosts.h"
#include "core/steps/failing_disks_of_case.h"
#include "core/steps/file_moves.h"
#include "core/steps/follow_steps.h"
#include "core/steps/host_procedure.h"
#include "core/steps/incomplete_copy.h"
#include "core/steps/partial_repairs.h"
#include "core/steps/rehearsal.h"
#include "core/steps/replaced_disks_of_case.h"
#include "core/steps/rescue_steps.h"
#include "core/steps/short_stop.h"
#include "core/steps/start_gate.h"
#include "core/steps/start_proofs.h"
#include "core/steps/start_steps.h"
#include "core/steps/step_limit.h"
#include "core/steps/step_order.h"
#include "core/steps/step_rules.h"
#include "core/steps/stop_warning.h"
#include "core/steps/stranded_steps.h"

namespace core {

namespace {

/// Changes the fix of each occurrence whose records are lost for good, and returns those occurrences.
///
/// Suppose a log has corrupt bytes, and no replica has the records that were there. The incident's cause is the
/// corruption, and its fix is the finding about the missing records, which nothing can repair. The cause then becomes
/// the fix, because its repair at least removes the corrupt bytes.
std::set<const Incident*> settleForRemovingCorruption(const Case& subject, Assessment& assessment)
{
    std::set<const Incident*> unrecoverable;
    for (Incident& occurrence : assessment.verdict.incidents) {
        if (leavesOnlyCorruption(subject, assessment, occurrence)) {
            occurrence.fix = occurrence.cause;
            unrecoverable.insert(&occurrence);
        }
    }
    return unrecoverable;
}

/// Returns one candidate for each occurrence of each incident for which no rule bars a repair.
std::vector<RepairCandidate> repairCandidatesOf(const CaseFacts& facts, const std::set<const Incident*>& unrecoverable)
{
    const ChosenRepairs noRepairsYet;
    std::vector<RepairCandidate> candidates;
    for (std::size_t i = 0; i < facts.incidents().size(); ++i) {
        const IncidentFacts incident(facts, i, noRepairsYet);
        if (isRepairBarred(incident)) {
            continue;
        }

        // An incident that asks for no repair is a candidate too. Nothing is tried for it, but the rehearsal shows
        // whether the repair of another problem ends it.
        const bool hasOwnRepair = incident.asksForRepair();
        for (const Incident* const occurrence : incident.occurrences()) {
            RepairCandidate candidate{.incident = i, .occurrence = occurrence, .hasNoOwnRepair = !hasOwnRepair};
            if (hasOwnRepair) {
                // `mayLose` permits a repair that loses records. A rule withholds it if, for example, a replica that
                // was not read may still have them. `mustLose` says that the records are known to be lost for good, so
                // that no lossless repair can help. The rehearsal then tries --accept-loss whatever `mayLose` says.
                // That is safe, because `mustLose` is only set if every replica is in the case and was read.
                candidate.mayLose = !isLossBarred(OccurrenceFacts(facts, candidate));
                candidate.mustLose = unrecoverable.contains(occurrence);
            }
            candidates.push_back(std::move(candidate));
        }
    }
    return candidates;
}

/// A broker does not start if its log directory also holds foreign directories, as at a mount point. One fix moves
/// Kafka's data into a new subdirectory. Returns whether the user's check command can be repeated after that move.
/// It cannot
///   - if the log directory has no path on disk, as in an archive. The archive would still show the old state.
///   - if the user named a partition in the log directory, or a file of one. /data/orders-0 no longer exists then.
bool inputsSurviveMove(const Case& subject, std::size_t logDir)
{
    const auto path = subject.logDirs()[logDir].directory->diskPath();
    const auto isInsideLogDir = [&path](const CaseInput& input) {
        return !input.opened.partitionDir.empty() && input.opened.directory->diskPath() == path;
    };
    return path && std::ranges::none_of(subject.inputs(), isInsideLogDir);
}

/// Returns the new subdirectory of each log directory whose data the steps move.
std::map<std::size_t, CommandWords> newPathsOfLogDirs(const CaseFacts& facts)
{
    std::map<std::size_t, CommandWords> paths;
    for (const Finding* const fix : facts.manualChanges()) {
        // Other fixes, such as formatting, keep the path and have no such command.
        if (const std::optional<Command> check = checkOfNewLogDir(*fix)) {
            paths[fix->logDir] = {check->words.back()};
        }
    }
    return paths;
}

/// Returns the check or the preview before the start. It covers the whole case, because only the broker's other log
/// directories and the other replicas show what a moved log directory lacks.
Command afterMoves(const Command& usual, const CaseFacts& facts, const std::string& workingDir)
{
    const Case& subject = facts.subject();
    const std::map<std::size_t, CommandWords> newPaths = newPathsOfLogDirs(facts);
    const bool canRepeatInputs = std::ranges::all_of(newPaths, [&](const auto& moved) {
        const auto& [logDir, newPath] = moved;
        return inputsSurviveMove(subject, logDir);
    });
    if (canRepeatInputs) {
        return usual;
    }

    Command command(usual.isSeglens("check") ? "seglens check" : "seglens preview");
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const Directory& logDir = *subject.logDirs()[i].directory;
        if (newPaths.contains(i)) {
            command.add("%1", {newPaths.at(i)});
        } else if (subject.logDirs()[i].isInView() && logDir.diskPath()) {
            command.add("%1", {word::path(pathInCommand(logDir, workingDir))});
        }
    }
    return command;
}

/// Returns the node IDs of the stopped brokers that the steps work on. The procedure starts these again before it stops
/// a running broker.
std::set<std::int32_t> nodesRestartedFirst(const Case& subject, std::span<const std::vector<Step>> ofProblems)
{
    std::set<std::int32_t> nodes;
    for (const std::vector<Step>& steps : ofProblems) {
        const auto stop = std::ranges::find(steps, StepSpec::Stop, &Step::kind); // orderSteps() uses only the first
        if (stop == steps.end()) {
            continue;
        }
        for (const std::size_t i : stop->brokers) {
            const Broker& broker = subject.brokers()[i];
            if (!broker.wasRunning() && broker.nodeId) {
                nodes.insert(*broker.nodeId);
            }
        }
    }
    return nodes;
}

/// Returns what stopping the broker takes offline when its turn comes. Only its cluster metadata can tell.
Text warningBeforeStop(const Broker& broker, const std::set<std::int32_t>& restartedFirst)
{
    if (!broker.wasRunning() || broker.cluster == nullptr || !broker.nodeId) {
        return {};
    }

    std::set<std::int32_t> stillDown;
    for (const auto& [node, registration] : broker.cluster->quorum.brokers) {
        if (registration.isDown() && !restartedFirst.contains(node)) {
            stillDown.insert(node);
        }
    }
    // assignmentOf() is asked only for what it reads from the settings, so it needs no real partition.
    const auto minIsrOf = [&broker](const std::string& topic) {
        return assignmentOf(ClusterPartition(), broker.settingsOf(topic)).minIsr;
    };
    return stopWarning(*broker.cluster, *broker.nodeId, stillDown, minIsrOf);
}

/// Whether the case has other brokers of this one's cluster. Old Kafka versions store no cluster ID, so such brokers
/// have no `peerLogDirs`, although they are read as one cluster.
bool isOneOfSeveralBrokers(const Case& subject, const Broker& broker)
{
    const auto lacksOnlyClusterId = [](const Broker& each) {
        return each.clusterId.empty() && each.nodeId && !each.successor;
    };
    const auto isLikelyPeer = [&](const Broker& other) {
        return lacksOnlyClusterId(broker) && lacksOnlyClusterId(other) && other.nodeId != broker.nodeId;
    };
    return !broker.peerLogDirs.empty() || std::ranges::any_of(subject.brokers(), isLikelyPeer);
}

std::vector<StepBroker> stepBrokersOf(const Case& subject, std::span<const std::vector<Step>> ofProblems)
{
    const std::set<std::int32_t> restartedFirst = nodesRestartedFirst(subject, ofProblems);
    std::vector<StepBroker> brokers;
    for (const Broker& broker : subject.brokers()) {
        // `hasPeers` only affects the words: a lone broker is "the broker", and one of several is named by its node ID.
        brokers.push_back({.node = broker.nodeId,
                           .running = broker.wasRunning(),
                           .hasPeers = isOneOfSeveralBrokers(subject, broker),
                           .warning = warningBeforeStop(broker, restartedFirst)});
    }
    return brokers;
}

/// The repairs cannot wait for a change that the user may never make, such as restoring a backup that does not exist.
/// So its advice comes before them, and this step sends a user who has followed it back to the check.
void insertCheckBeforeRepairs(std::vector<Step>& procedure)
{
    const auto firstRepair = std::ranges::find(procedure, StepSpec::Repair, &Step::kind);
    if (firstRepair == procedure.end()) {
        return;
    }
    const Text text = sentence(
        CORE_TEXT("core", "If you have restored or changed any file, repeat this check and follow its steps instead."));
    const Step check{.text = text, .incidents = firstRepair->incidents, .role = StepRole::AsksForCheck};
    procedure.insert(firstRepair, check);
}

/// Several problems in an archive share the step that says to extract it. That step stands behind the advice for the
/// first of them, where it would seem not to concern the others, so it is moved behind theirs too.
void moveExtractionBehindAdvice(std::vector<Step>& procedure)
{
    const auto extraction = std::ranges::find(procedure, StepRole::Extraction, &Step::role);
    if (extraction == procedure.end()) {
        return;
    }
    const auto isPlainAdvice = [](const Step& step) {
        return step.kind == StepSpec::Own && step.command.empty() && !step.needsCluster && !step.startsBroker;
    };
    const auto next = std::next(extraction);
    std::rotate(extraction, next, std::find_if_not(next, procedure.end(), isPlainAdvice));
}

/// The lists behind those of the problems are from notes that hold a broker. The first problem is always shown.
void showStepsOfNotesWithFirstProblem(std::vector<Step>& procedure, std::size_t problemCount)
{
    for (Step& step : procedure) {
        const bool servesNote = std::erase_if(step.incidents, [&](std::size_t i) { return i >= problemCount; }) > 0;
        if (servesNote && std::ranges::count(step.incidents, std::size_t{0}) == 0) {
            step.incidents.insert(step.incidents.begin(), 0);
        }
    }
}

/// Fills in the procedure of the assessment, and the steps of each of its incidents. Returns false if they are
/// meant for the origin, and cannot be done there.
bool fillInSteps(Assessment& assessment, const CaseFacts& facts, ChosenRepairs repairs, const AssessOptions& options)
{
    const std::string& workingDir = options.workingDir;

    // The problems come before the notes, so an index of ofProblems is also one of Assessment::incidents.
    std::vector<std::vector<Step>> ofProblems;
    std::vector<std::vector<Step>> ofNotes;
    bool mayChangeFilesByHand = false;
    for (std::size_t i = 0; i < facts.incidents().size(); ++i) {
        const IncidentFacts incident(facts, i, repairs);
        if (incident.isNote()) {
            ofNotes.push_back(stepsOfIncident(incident));
        } else {
            ofProblems.push_back(stepsOfIncident(incident));
            mayChangeFilesByHand = mayChangeFilesByHand || incident.mayChangeFilesByHand();
            if (ofProblems.back().empty()) {
                assessment.incidents[i].why.push_back(incident.fix().repair.how);
            }
        }
    }

    const std::size_t problemCount = ofProblems.size();
    reconcileWithNotes(ofProblems, ofNotes);

    // Each problem shows the steps of the common procedure that serve it.
    std::vector<StepBroker> brokers = stepBrokersOf(facts.subject(), ofProblems);
    addStartProofs(brokers, facts, repairs,
                   previewWithNewLogDirs(facts).value_or(afterMoves(facts.commands().preview(), facts, workingDir)));
    assessment.steps = orderSteps(ofProblems, std::move(repairs.steps), brokers,
                                  afterMoves(facts.commands().check(), facts, workingDir));
    showStepsOfNotesWithFirstProblem(assessment.steps, problemCount);
    moveExtractionBehindAdvice(assessment.steps);
    if (mayChangeFilesByHand) {
        insertCheckBeforeRepairs(assessment.steps);
    }
    if (facts.commands().isForOrigin()) {
        std::optional<std::vector<Step>> onHosts = procedureOnHosts(facts, assessment.steps, brokers);
        if (!onHosts) {
            return false;
        }
        assessment.steps = std::move(*onHosts);
        assessment.stepsAreForOrigin = true;
    } else if (!facts.subject().peerCopies().empty()) {
        leaveStartsToMerge(assessment.steps);
    } else {
        shortenStop(assessment.steps, brokers, facts, options);
        proveStarts(assessment.steps, brokers);
        if (ofProblems.size() == 1) {
            joinAdviceToFit(assessment.steps);
        }
    }
    for (const Step& step : assessment.steps) {
        for (const std::size_t i : step.incidents) {
            assessment.incidents[i].steps.push_back(step);
        }
    }

    // Each note is a procedure of its own.
    for (std::size_t i = 0; i < ofNotes.size(); ++i) {
        CaseIncident& note = assessment.incidents[problemCount + i];
        note.steps = orderSteps(std::span(&ofNotes[i], 1), /*repairs=*/{}, brokers, facts.commands().check());
        if (assessment.stepsAreForOrigin) {
            note.steps = noteOnHosts(facts, note);
        }
        if (facts.subject().peerCopies().empty()) {
            proveStarts(note.steps, brokers);
        } else {
            leaveStartsToMerge(note.steps);
        }
    }
    return true;
}

/// Chooses the repairs and makes the steps. Returns what fillInSteps() does. `result` gets what the repairs leave.
bool makeSteps(Assessment& assessment, const CaseFacts& facts, const AssessOptions& options,
               const std::set<const Incident*>& unrecoverable, std::shared_ptr<const SimulatedFiles>& result)
{
    std::vector<RepairCandidate> candidates = repairCandidatesOf(facts, unrecoverable);
    std::optional<ChosenRepairs> repairs = repairByMovingFiles(facts, candidates);
    if (!repairs) {
        repairs = rehearseRepairs(facts.subject(), assessment, options, std::move(candidates), facts.context());
        addRepairsOfPartialCopies(facts, *repairs);
    }
    result = repairs->result;
    return fillInSteps(assessment, facts, std::move(*repairs), options);
}

/// Makes the steps for disks with read errors, and returns whether there are any.
bool leaveFailingDisks(Assessment& assessment, const Case& subject, AssessOptions options)
{
    const auto failed =
        std::ranges::find_if(assessment.findings, [](const Finding& each) { return each.has(Trait::ReadError); });
    if (failed == assessment.findings.end()) {
        return false;
    }

    // The disk that fails is the one at hand, wherever its files came from.
    if (!isAtConfiguredPath(subject, failed->logDir)) {
        options.stepsFor = StepsFor::FilesAtHand;
    }
    const CaseCommands commands(subject, options);
    std::vector<Step> steps = procedureForFailingDisks(commands, assessment.findings, stepBrokersOf(subject, {}));
    if (steps.empty()) {
        return false;
    }
    replaceProcedure(assessment, std::move(steps));
    assessment.stepsAreForOrigin = commands.isForOrigin();
    return true;
}

/// Returns a warning if the steps change files at hand, although the broker has its own elsewhere.
Text noteOnChangedCopy(const Case& subject, const Assessment& assessment)
{
    for (const Step& step : assessment.steps) {
        // Kafka's tools find the log directories through the broker's settings, and so never change a copy.
        const bool runsKafkaTool = commandOfStep(step).tool == Command::Tool::Kafka;
        if (step.command.empty() || runsKafkaTool || (step.repair == nullptr && !step.changesLogDir)) {
            continue;
        }
        const std::size_t logDir = assessment.findings[assessment.incidents[step.incidents.front()].first.fix].logDir;
        const Broker& broker = subject.brokerOf(logDir);
        const Origin origin = originOf(subject, broker);
        const bool isOnDisk = subject.logDirs()[logDir].directory->diskPath().has_value();
        if (isOnDisk && !broker.running && origin.pathOfLogDir.contains(logDir) &&
            !isAtConfiguredPath(subject, logDir)) {
            return sentence(CORE_TEXT("core", "These commands change only this copy, not the broker's %1."),
                            {arg::path(origin.pathOfLogDir.at(logDir))});
        }
        if (isKnownCopy(subject.logDirs()[logDir])) {
            return sentence(CORE_TEXT("core", "These commands change only this copy, not the broker's own files."));
        }
    }
    return {};
}

/// Advice for a running cluster has no step that starts it. If all brokers are stopped, its first command says so.
void mentionStoppedBrokers(Assessment& assessment, const Case& subject)
{
    const auto isStopped = [](const Broker& broker) { return broker.source == BrokerSource::Stopped; };
    const auto decidesOnStart = [](const Step& step) { return step.startsBroker || step.kind != StepSpec::Own; };
    const auto connects = [](const Step& step) { return commandOfStep(step).has(kBootstrapServerPlaceholder); };
    const auto first = std::ranges::find_if(assessment.steps, connects);
    const bool isClusterDown = subject.hasData() && std::ranges::all_of(subject.brokers(), isStopped);
    const StartState state = assessment.startPermission.state();
    const bool isStartOpen = std::ranges::none_of(assessment.steps, decidesOnStart) && state != StartState::Unsafe;
    if (!isClusterDown || !isStartOpen || first == assessment.steps.end()) {
        return;
    }

    const char* const withNeed =
        state == StartState::Safe
            ? CORE_TEXT("core", "%1 If no broker is running, start one first.")
            : CORE_TEXT("core", "%1 This needs a running broker. If there is none, run seglens preview first.");
    first->text = sentence(withNeed, {arg::text(first->text)});
    for (const std::size_t incident : first->incidents) {
        for (Step& step : assessment.incidents[incident].steps) {
            step.text = step.runs == first->runs ? first->text : step.text;
        }
    }
}

/// Whether someone waits to start a broker of which only some files were sent, although those show no problem. The
/// reader of a report does, and so does whoever has a crashed broker, has made a repair, or is asked for more files.
bool awaitsProofOnHost(const Case& subject, const Assessment& assessment, const AssessOptions& options)
{
    const auto wasRepaired = [](const CaseLogDir& logDir) { return !logDir.changes.empty(); };
    const auto isKnownStopped = [&](const BrokerPermission& each) {
        return each.state() != StartState::Safe && each.broker &&
               assessment.sources[*each.broker] != BrokerSource::CrashedOrCopied;
    };
    const bool isWaiting = options.stepsFor == StepsFor::Origin || !assessment.requests.empty() ||
                           std::ranges::count(assessment.sources, BrokerSource::Crashed) > 0 ||
                           std::ranges::any_of(subject.logDirs(), wasRepaired);
    return isWaiting && !assessment.verdict.complete &&
           std::ranges::any_of(assessment.startPermission.brokers, isKnownStopped);
}

/// Says what else could be checked, if the case has no data files, or neither a problem nor a server log.
void suggestFurtherCheck(Assessment& assessment, const Case& subject, const CaseCommands& commands)
{
    if (!subject.hasData()) {
        assessment.further = collectionStep(subject);
    } else if (assessment.verdict.problem.rating == Rating::Healthy && subject.evidence().logs.empty()) {
        assessment.further = withCommand(
            {.text = sentence(CORE_TEXT("core", "If something is still wrong, add the broker's server log:"))},
            commands.check().add("server.log"));
    }
}

} // namespace

void advise(const Case& subject, const AssessOptions& options, Assessment& assessment, const RunContext& context)
{
    // Grouping depends on the fixes. So it is done before any fix changes, to get the same groups as
    // Assessment::incidents.
    const std::vector<Repeats> incidents = repeatsOf(assessment.verdict.incidents, assessment.findings);
    const std::set<const Incident*> unrecoverable = settleForRemovingCorruption(subject, assessment);

    std::shared_ptr<const SimulatedFiles> simulated;
    const bool needsSteps =
        std::ranges::any_of(assessment.findings, isProblem) || awaitsProofOnHost(subject, assessment, options);
    const bool leavesDisk = leaveFailingDisks(assessment, subject, options);
    if (!leavesDisk && needsSteps && areStepsForOrigin(subject, options)) {
        std::vector<CaseIncident> withoutSteps = assessment.incidents;
        const CaseFacts facts(subject, options, assessment, incidents, context);
        if (std::optional<std::vector<Step>> procedure = procedureForReplacedDisks(facts)) {
            replaceProcedure(assessment, std::move(*procedure));
        } else if (!makeSteps(assessment, facts, options, unrecoverable, simulated)) {
            assessment.incidents = std::move(withoutSteps);
        }
    }
    if (!leavesDisk && !assessment.stepsAreForOrigin) {
        AssessOptions atHand = options;
        atHand.stepsFor = StepsFor::FilesAtHand;
        const CaseFacts facts(subject, atHand, assessment, incidents, context);
        makeSteps(assessment, facts, atHand, unrecoverable, simulated);
        suggestFurtherCheck(assessment, subject, facts.commands());
        assessment.onlyCopyNote = noteOnChangedCopy(subject, assessment);
    }

    assessment.startPermission = permissionWithSteps(assessment);
    mentionStoppedBrokers(assessment, subject);
    askWhetherCopyIsComplete(assessment, subject);
    if (std::ranges::any_of(assessment.findings, &Finding::copyExplains)) {
        askForSource(assessment, brokerNamerOf(subject));
    }
    putRescuesFirst(assessment, rescuesOf(subject, options, assessment));
    followSteps(assessment);
    completeAffected(assessment, subject, simulated.get(), context.withoutProgress());
}

Assessment assessAndAdvise(const Case& subject, const AssessOptions& options, const RunContext& context,
                           const AssessEvents& events)
{
    // A relative path in the command of a finding would not tell its log directory (host_paths.h).
    AssessOptions ofFindings = options;
    if (areStepsForOrigin(subject, options)) {
        ofFindings.workingDir.clear();
    }
    CaseProgress progress(subject, context);
    Assessment assessment = assess(subject, ofFindings, progress.context(), progress.following(subject, events));
    advise(subject, options, assessment, progress.context());
    return assessment;
}

} // namespace core
