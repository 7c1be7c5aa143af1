// Makes the steps of an assessment.
//   1. The rules (step_rules.cpp) say for which problems a repair may be tried, and whether it may lose records.
//   2. The rehearsal (rehearsal.h) chooses the repair commands. It comes before the steps, because one command serves
//      many incidents, and what it leaves decides what else is said about them.
//   3. The rules give each incident its own list of steps.
//   4. The lists of all problems and the commands become one procedure (step_order.h). A note needs no action, so its
//      list stays apart.
//
// Two lists are called incidents. `verdict.incidents` has each occurrence, such as a corrupt batch in orders-0 and one
// in orders-1. `Assessment::incidents` has one entry for all like occurrences, and gets the steps.

#include "core/steps/advise.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/health/adoption/adoption_paths.h"
#include "core/health/catalogue/named_facts.h"
#include "core/health/evidence_check.h"
#include "core/health/replicas/replica_survey.h"
#include "core/steps/rehearsal.h"
#include "core/steps/step_order.h"
#include "core/steps/step_rules.h"
#include "core/steps/stop_warning.h"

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
///   - if another program's folder stays behind. The check would take a file such as analytics/000003.log for a
///     segment, and advise to rename it.
bool inputsSurviveMove(const Case& subject, std::size_t logDir, std::span<const Finding> findings)
{
    const auto path = subject.logDirs()[logDir].directory->diskPath();
    const auto isInsideLogDir = [&path](const CaseInput& input) {
        return !input.opened.partitionDir.empty() && input.opened.directory->diskPath() == path;
    };
    const auto isOfAnotherProgram = [logDir](const Finding& finding) {
        const bool isOnlyLostAndFound = finding.count == 1 && lastName(finding.file) == "lost+found";
        return finding.logDir == logDir && finding.has(Trait::ForeignDirectory) && !isOnlyLostAndFound;
    };
    return path && std::ranges::none_of(subject.inputs(), isInsideLogDir) &&
           std::ranges::none_of(findings, isOfAnotherProgram);
}

/// Returns the new subdirectory, quoted for a shell, of each log directory whose data the steps move.
std::map<std::size_t, std::string> newPathsOfLogDirs(const CaseFacts& facts)
{
    constexpr std::string_view kCheckVerb = "seglens check ";
    std::map<std::size_t, std::string> paths;
    for (const Finding* const fix : facts.logDirReplacements()) {
        // Other fixes, such as formatting, keep the path and have no such command.
        if (const std::optional<std::string> check = checkOfNewLogDir(*fix)) {
            paths[fix->logDir] = check->substr(kCheckVerb.size());
        }
    }
    return paths;
}

/// Returns the command of the check before the start. It covers the whole case, because only the broker's other log
/// directories and the other replicas show what a moved log directory lacks.
std::string closingCheck(const CaseFacts& facts, std::span<const Finding> findings, const std::string& workingDir)
{
    const Case& subject = facts.subject();
    const std::map<std::size_t, std::string> newPaths = newPathsOfLogDirs(facts);
    const bool canRepeatInputs = std::ranges::all_of(newPaths, [&](const auto& moved) {
        const auto& [logDir, newPath] = moved;
        return inputsSurviveMove(subject, logDir, findings);
    });

    // A search below the inputs can miss a new directory that has no partitions yet, so the command always names it.
    // Without the inputs, the command names the other log directories too.
    std::string command = canRepeatInputs ? facts.commands().check() : "seglens check";
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const Directory& logDir = *subject.logDirs()[i].directory;
        if (newPaths.contains(i)) {
            command += ' ' + newPaths.at(i);
        } else if (!canRepeatInputs && subject.logDirs()[i].isInView() && logDir.diskPath()) {
            command += ' ' + shellPath(pathInCommand(logDir, workingDir));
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
            if (!broker.running && broker.nodeId) {
                nodes.insert(*broker.nodeId);
            }
        }
    }
    return nodes;
}

/// Returns what stopping the broker takes offline when its turn comes. Only its cluster metadata can tell.
Text warningBeforeStop(const Broker& broker, const std::set<std::int32_t>& restartedFirst)
{
    if (!broker.running || broker.cluster == nullptr || !broker.nodeId) {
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

std::vector<StepBroker> stepBrokersOf(const Case& subject, std::span<const std::vector<Step>> ofProblems)
{
    const std::set<std::int32_t> restartedFirst = nodesRestartedFirst(subject, ofProblems);
    std::vector<StepBroker> brokers;
    for (const Broker& broker : subject.brokers()) {
        // `hasPeers` only affects the words: a lone broker is "the broker", and one of several is named by its node ID.
        brokers.push_back({.node = broker.nodeId,
                           .running = broker.running,
                           .hasPeers = !broker.peerLogDirs.empty(),
                           .warning = warningBeforeStop(broker, restartedFirst)});
    }
    return brokers;
}

/// Fills in the procedure of the assessment, and the steps of each of its incidents.
void fillInSteps(Assessment& assessment, const CaseFacts& facts, ChosenRepairs repairs, const std::string& workingDir)
{
    // The problems come before the notes, so an index of ofProblems is also one of Assessment::incidents.
    std::vector<std::vector<Step>> ofProblems;
    for (std::size_t i = 0; i < facts.incidents().size(); ++i) {
        const IncidentFacts incident(facts, i, repairs);
        if (incident.isNote()) {
            assessment.incidents[i].steps = stepsOfIncident(incident);
        } else {
            ofProblems.push_back(stepsOfIncident(incident));
        }
    }

    // Each problem shows the steps of the common procedure that serve it.
    const std::vector<StepBroker> brokers = stepBrokersOf(facts.subject(), ofProblems);
    assessment.steps =
        orderSteps(ofProblems, std::move(repairs.steps), brokers, closingCheck(facts, assessment.findings, workingDir));
    for (const Step& step : assessment.steps) {
        for (const std::size_t i : step.incidents) {
            assessment.incidents[i].steps.push_back(step);
        }
    }

    // Each note is a procedure of its own.
    for (std::size_t i = ofProblems.size(); i < facts.incidents().size(); ++i) {
        std::vector<Step>& steps = assessment.incidents[i].steps;
        steps = orderSteps(std::span(&steps, 1), /*repairs=*/{}, brokers, facts.commands().check());
    }
}

/// Says what else could be checked, if the case has no data files, or neither a problem nor a server log.
void suggestFurtherCheck(Assessment& assessment, const Case& subject, const CaseCommands& commands)
{
    if (!subject.hasData()) {
        assessment.further = collectionStep(subject);
    } else if (assessment.verdict.problem.rating == Rating::Healthy && subject.evidence().logs.empty()) {
        assessment.further =
            Step{.text = sentence(CORE_TEXT("core", "If something is still wrong, add the broker's log:")),
                 .command = commands.check() + " server.log"};
    }
}

} // namespace

void advise(const Case& subject, const AssessOptions& options, Assessment& assessment, const RunContext& context)
{
    // Grouping depends on the fixes. So it is done before any fix changes, to get the same groups as
    // Assessment::incidents.
    std::vector<Repeats> incidents = repeatsOf(assessment.verdict.incidents, assessment.findings);
    const std::set<const Incident*> unrecoverable = settleForRemovingCorruption(subject, assessment);
    const CaseFacts facts(subject, options, assessment, std::move(incidents));

    ChosenRepairs repairs =
        rehearseRepairs(subject, assessment, options, repairCandidatesOf(facts, unrecoverable), context);
    fillInSteps(assessment, facts, std::move(repairs), options.workingDir);
    suggestFurtherCheck(assessment, subject, facts.commands());
}

Assessment assessAndAdvise(const Case& subject, const AssessOptions& options, const RunContext& context,
                           const AssessEvents& events)
{
    Assessment assessment = assess(subject, options, context, events);
    advise(subject, options, assessment, context);
    return assessment;
}

} // namespace core
