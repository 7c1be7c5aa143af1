// Makes the steps of an assessment.
//   1. The first of these that applies fills the procedure: a disk with read errors, the rules for the brokers'
//      hosts, and the rules for the files at hand (rule_procedure.h).
//   2. Whichever it was, the open questions and the rescue of deleted segments fill their own slots.
//   3. The start is judged with its hold as a fact, and the renderer words the procedure (procedure/render.h).
//   4. The problems that a copy of a running broker would explain become one question (source_question.h).
//   5. The steps decide how the general fixes may be shown (case_fixes.h), and the affected records get their states
//      after them (affected_after_steps.h).
//
// Two lists are called incidents. `verdict.incidents` has each occurrence, such as a corrupt batch in orders-0 and one
// in orders-1. `Assessment::incidents` has one entry for all like occurrences, and gets the steps.

#include "core/remedy/steps/advise.h"

#include <algorithm>
#include <set>

#include "core/case/case_evidence.h"
#include "core/case/configured_path.h"
#include "core/case/known_copies.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/check_case/case_progress.h"
#include "core/diagnosis/check_case/case_size.h"
#include "core/diagnosis/headlines/mark_assumptions.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/incidents/recommendation.h"
#include "core/diagnosis/log_answers/evidence_check.h"
#include "core/diagnosis/permission/permission_of_case.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/remedy/steps/disks/failing_disks_of_case.h"
#include "core/remedy/steps/disks/rescue_steps.h"
#include "core/remedy/steps/open_questions.h"
#include "core/remedy/steps/places/collector_calls.h"
#include "core/remedy/steps/places/host_requests.h"
#include "core/remedy/steps/places/places_of_case.h"
#include "core/remedy/steps/procedure/render.h"
#include "core/remedy/steps/rehearsal/affected_after_steps.h"
#include "core/remedy/steps/rule_procedure.h"
#include "core/remedy/steps/slots/slot_rules.h"

namespace core {

namespace {

/// Changes the fix of each occurrence whose records are lost for good, and returns those occurrences.
///
/// Suppose a log has corrupt bytes, and no replica has the records that were there. The incident's cause is the
/// corruption, and its fix is the finding about the missing records, which nothing can repair. The cause then becomes
/// the fix, because its repair at least removes the corrupt bytes.
std::set<const Incident*> settleForRemovingCorruption(const Case& subject, Assessment& assessment)
{
    UncomparedSourcesCache sources(subject, assessment);
    std::set<const Incident*> unrecoverable;
    for (Incident& occurrence : assessment.verdict.incidents) {
        if (leavesOnlyCorruption(subject, assessment, sources, occurrence)) {
            occurrence.fix = occurrence.cause;
            unrecoverable.insert(&occurrence);
        }
    }
    return unrecoverable;
}

std::optional<Procedure> leavingFailingDisks(const Assessment& assessment, const Case& subject, AssessOptions options)
{
    const auto failed =
        std::ranges::find_if(assessment.findings, [](const Finding& each) { return each.has(Trait::ReadError); });
    if (failed == assessment.findings.end()) {
        return std::nullopt;
    }

    // The disk that fails is the one at hand, wherever its files came from.
    if (!isAtConfiguredPath(subject, failed->logDir)) {
        options.stepsFor = StepsFor::FilesAtHand;
    }
    return procedureForFailingDisks(CaseCommands(subject, options), assessment.findings, stepBrokersOf(subject, {}));
}

/// Returns a warning if the steps change files at hand, although the broker has its own elsewhere.
Text noteOnChangedCopy(const Case& subject, const Assessment& assessment, const Procedure& procedure)
{
    for (const Action& step : actionsOf(procedure)) {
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
            return sentence(TR("These commands change only this copy, not the broker's %1."),
                            {arg::path(origin.pathOfLogDir.at(logDir))});
        }
        if (isKnownCopy(subject.logDirs()[logDir])) {
            return sentence(TR("These commands change only this copy, not the broker's own files."));
        }
    }
    return {};
}

/// Whether someone waits to start a broker of which only some files were sent, although those show no problem. The
/// reader of a report does, and so does whoever has a crashed broker or has made a repair.
bool awaitsProofOnHost(const Case& subject, const Assessment& assessment, const AssessOptions& options)
{
    const auto wasRepaired = [](const CaseLogDir& logDir) { return !logDir.changes.empty(); };
    const auto isKnownStopped = [&](const BrokerPermission& each) {
        return each.state() != StartState::Safe && each.broker &&
               assessment.sources[*each.broker] != BrokerSource::CrashedOrCopied;
    };
    const bool isWaiting = options.stepsFor == StepsFor::Origin ||
                           std::ranges::count(assessment.sources, BrokerSource::Crashed) > 0 ||
                           std::ranges::any_of(subject.logDirs(), wasRepaired);
    return isWaiting && (!assessment.verdict.complete || assessment.coverage.metadataUnread) &&
           std::ranges::any_of(assessment.startPermission.brokers, isKnownStopped);
}

/// Says what else could be checked, if the case has no data files, or neither a problem nor a server log.
void suggestFurtherCheck(Assessment& assessment, const Case& subject, const CaseCommands& commands)
{
    if (!subject.hasData()) {
        assessment.further = collectionStep(subject);
    } else if (assessment.verdict.problem.rating == Rating::Healthy && subject.evidence().logs.empty()) {
        assessment.further =
            Step(withCommand({.advice = sentence(TR("If something is still wrong, add the broker's server log:"))},
                             commands.check().add("server.log")));
    }
}

/// Also sets what an answer says beside that kind of procedure.
CaseProcedures chooseProcedures(const Case& subject, const AssessOptions& options, Assessment& assessment,
                                const RunContext& context)
{
    // Grouping depends on the fixes. So it is done before any fix changes, to get the same groups as
    // Assessment::incidents.
    const std::vector<Repeats> incidents = repeatsOf(assessment.verdict.incidents, assessment.findings);
    const std::set<const Incident*> unrecoverable = settleForRemovingCorruption(subject, assessment);

    // The procedure for a disk asks for all that it needs.
    if (std::optional<Procedure> procedure = leavingFailingDisks(assessment, subject, options)) {
        assessment.requests.clear();
        return {std::move(*procedure)};
    }

    // Extracting an archive that lacks files would lead to no repair, so it gets the request that its report has.
    AssessOptions forHosts = options;
    const auto isArchived = [](const CaseLogDir& logDir) { return !logDir.directory->diskPath(); };
    const bool lacksFiles = !assessment.requests.empty();
    if (lacksFiles && options.stepsFor != StepsFor::FilesAtHand && std::ranges::all_of(subject.logDirs(), isArchived)) {
        forHosts.stepsFor = StepsFor::Origin;
    }

    const bool needsSteps = lacksFiles || std::ranges::any_of(assessment.findings, isProblem) ||
                            awaitsProofOnHost(subject, assessment, options);
    if (needsSteps && areStepsForOrigin(subject, forHosts)) {
        const CaseFacts facts(subject, forHosts, assessment, incidents, context);
        if (std::optional<CaseProcedures> onHosts = proceduresByRules(facts, forHosts, unrecoverable)) {
            return std::move(*onHosts);
        }
    }

    AssessOptions atHand = options;
    atHand.stepsFor = StepsFor::FilesAtHand;
    const CaseFacts facts(subject, atHand, assessment, incidents, context);
    CaseProcedures procedures = proceduresByRules(facts, atHand, unrecoverable).value();
    suggestFurtherCheck(assessment, subject, facts.commands());
    assessment.onlyCopyNote = noteOnChangedCopy(subject, assessment, procedures.ofProblems);
    return procedures;
}

/// Measuring lists every partition, so it is left out if no step would check them.
bool checksLargeLogs(const Procedure& procedure, const Case& subject, const RunContext& context)
{
    if (std::ranges::none_of(actionsOf(procedure), runsCheck)) {
        return false;
    }
    const auto isLargeOnHost = [&subject](const Broker& broker) {
        return logBytesOfBroker(subject, broker) > CaseSize::kMostQuickBytes;
    };
    return procedure.isForOrigin ? std::ranges::any_of(subject.brokers(), isLargeOnHost)
                                 : !sizeOfCase(subject, context).isQuickToRead();
}

/// Returns all that is to be done, as data.
CaseProcedures advise(const Case& subject, const AssessOptions& options, Assessment& assessment,
                      const RunContext& context)
{
    CaseProcedures procedures = chooseProcedures(subject, options, assessment, context);
    Procedure& procedure = procedures.ofProblems;
    settleQuestionsFirst(procedure, assessment, possiblyIncompleteCopies(assessment.findings, subject));
    addRescues(procedure, rescuesOf(subject, options, assessment.findings, procedure.isForOrigin));

    procedure.access = clusterAccessOf(subject);
    // Whoever asks for a walk takes the logs for too large to decode.
    procedure.hasLargeLogs = options.depth == Depth::Walk || checksLargeLogs(procedure, subject, context);
    for (auto& [note, ofNote] : procedures.ofNotes) {
        ofNote.access = procedure.access;
    }
    return procedures;
}

/// Returns the fix of the problem for which the procedure first forbids a start, or null.
const Finding* findingBehindHold(const Procedure& procedure, const Assessment& assessment)
{
    const Actions actions = actionsOf(procedure);
    const auto hold = std::ranges::find(actions, StepSpec::Hold, &Action::kind);
    if (hold == actions.end() || assessment.incidents.empty()) {
        return nullptr;
    }
    const Incident& incident = assessment.incidents[hold->incidents.empty() ? 0 : hold->incidents.front()].first;
    return incident.kind == Incident::Kind::Problem ? &assessment.findings[incident.fix] : nullptr;
}

void wordProcedures(Assessment& assessment, const Case& subject, const CaseProcedures& procedures,
                    const AssessOptions& options)
{
    // Only a report asks for the origin whenever it is known.
    const Addressee addressee = options.stepsFor == StepsFor::Origin ? Addressee::Customer : Addressee::User;
    setSteps(assessment, procedures.ofProblems, addressee);
    assessment.requests = collectorCallsBelowSteps(subject, assessment, addressee);
    for (const auto& [note, ofNote] : procedures.ofNotes) {
        assessment.incidents[note].steps = renderSteps(ofNote, addressee);
    }
    for (const std::size_t problem : procedures.endByThemselves) {
        CaseIncident& incident = assessment.incidents[problem];
        incident.why.push_back(assessment.findings[incident.first.fix].repair.how);
    }
}

} // namespace

void concludeAssessment(const Case& subject, const AssessOptions& options, Assessment& assessment,
                        const RunContext& context)
{
    const CaseProcedures procedures = advise(subject, options, assessment, context);
    const Finding* const heldFor = findingBehindHold(procedures.ofProblems, assessment);
    assessment.startPermission =
        judgeStartWithHold(assessment, heldFor != nullptr ? heldFor : lossThatStartMakesFinal(subject, assessment));
    wordProcedures(assessment, subject, procedures, options);

    if (std::ranges::any_of(assessment.findings, assumesCrash)) {
        askForSource(assessment, brokerNamerOf(subject));
    }

    assessment.fixes = std::make_shared<const CaseFixes>(fixesBySteps(assessment));
    assessment.verdict.action =
        recommendationOf(assessment, [&assessment](const Finding& each) { return assessment.fixes->fixOf(each).how; });
    completeAffected(assessment, subject, procedures.result.get(), context.withoutProgress());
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
    concludeAssessment(subject, options, assessment, progress.context());
    return assessment;
}

} // namespace core
