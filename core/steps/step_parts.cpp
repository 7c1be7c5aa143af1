// Each function here builds the steps for one kind of advice, mostly from a fixed sentence. Apart from its text, the
// members of a Step have these effects:
// - `kind`: the default, Own, is plain advice. A Hold forbids starting any broker. A Start replaces the usual words for
//   the start. A Fetch is ordered like advice, and only tells the output that the step brings a copy.
// - `needsCluster` moves the step behind the start of the brokers.
// - `takesCopy` makes the window offer a button that adds a replica.
// - `command` is printed to be run, and `loses` is shown only with a command.

#include "core/steps/step_parts.h"

#include <algorithm>
#include <set>

#include "core/base/escape.h"
#include "core/base/whole_name.h"
#include "core/health/catalogue/named_facts.h"
#include "core/health/replicas/replica_findings.h"
#include "core/health/replicas/replica_survey.h"
#include "core/health/verdict/crashed_end_words.h"
#include "core/steps/fix_advice.h"
#include "core/steps/host_repairs.h"
#include "core/steps/joint_stop.h"
#include "core/steps/leftover_steps.h"
#include "core/steps/repair_bounds.h"
#include "core/steps/step_limit.h"
#include "core/steps/step_rules.h"
#include "core/steps/unverified_export.h"

namespace core {

namespace {

/// Returns for how many occurrences that the repairs leave there is room in the list. The next check lists the others.
std::size_t roomForUnrepaired(const IncidentFacts& incident)
{
    constexpr std::size_t kStopAndCheck = 2;
    const std::size_t taken = kStopAndCheck + incident.repairs().size();
    return taken < kMostStepsOfOneCause ? kMostStepsOfOneCause - taken : 1;
}

/// Returns the brokers on which the incident occurs, as indexes of Case::brokers().
std::set<std::size_t> brokersOfIncident(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    std::set<std::size_t> brokers;
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& fix = ofCase.finding(occurrence->fix);
        brokers.insert(ofCase.subject().logDirs()[fix.logDir].broker);
    }
    return brokers;
}

/// Whether several brokers lack the beginning of a log. Stopping one of them could then get another elected.
bool isLossSpreadByRollingRestart(const CaseFacts& ofCase)
{
    std::set<std::size_t> brokers;
    for (const Finding& finding : ofCase.assessment().findings) {
        if (finding.has(Trait::SpreadsIfLeader)) {
            brokers.insert(ofCase.subject().logDirs()[finding.logDir].broker);
        }
    }
    return brokers.size() > 1;
}

/// Returns the brokers of all replicas of those partitions whose restore needs them stopped, if one of them runs.
std::set<std::size_t> brokersOfEndangeredReplicas(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    const bool anyMaySpread = incident.fix().has(Trait::SpreadsIfLeader) && isLossSpreadByRollingRestart(ofCase);
    std::set<std::string> partitions;
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& fix = ofCase.finding(occurrence->fix);
        if (fix.has(Trait::StopsAllReplicas) || (anyMaySpread && fix.has(Trait::SpreadsIfLeader))) {
            partitions.insert(lastName(fix.partition()));
        }
    }

    std::set<std::size_t> brokers;
    for (const SurveyedPartition& surveyed : ofCase.assessment().replicas) {
        const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
        if (partitions.contains(surveyed.partition.name) && std::ranges::any_of(replicas, &ReplicaState::running)) {
            for (const ReplicaState& replica : replicas) {
                brokers.insert(ofCase.subject().logDirs()[replica.logDir].broker);
            }
        }
    }
    return brokers;
}

Step stopMark(const std::set<std::size_t>& brokers)
{
    return {.kind = StepSpec::Stop, .brokers = {brokers.begin(), brokers.end()}};
}

/// A replica on another broker comes first, because it is more likely than a leftover file to have all the records.
Step fetchCopyStep(const CaseFacts& ofCase, const Finding& fix)
{
    const FindingFacts facts = ofCase.factsOf(fix);
    if (const auto file = facts.unseenReplicas().empty() ? facts.uncomparedFile() : std::nullopt) {
        return stepForLeftoverFile(ofCase, fix, *file);
    }

    const Text sources = nodesPhrase(facts.unseenReplicas());
    const Text text =
        sentence(CORE_TEXT("core", "Copy %1 from another replica (%2) to a folder outside the log directory, and pass "
                                   "that folder as COPY. If the copy does not help, the plan says what to do next."),
                 {arg::path(lastName(fix.partition())), arg::text(sources)});
    return withCommand({.text = text, .kind = StepSpec::Fetch, .takesCopy = true},
                       ofCase.commands().restoreFromCopy(fix));
}

/// Returns the fixes of the incident's other partitions, if its steps export what only one replica has. One start or
/// repair discards the records of them all, so none can wait for the next check.
std::vector<const Finding*> furtherReplicasToExport(const IncidentFacts& incident)
{
    const Finding& first = incident.fix();
    const bool exports = std::ranges::count(first.stepsFrom->steps, StepSpec::Export, &StepSpec::kind) > 0;
    if (!exports || !first.has(Trait::Replicas)) {
        return {};
    }

    std::set<std::string> partitions{lastName(first.partition())};
    std::vector<const Finding*> fixes;
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& fix = incident.ofCase().finding(occurrence->fix);
        if (fix.stepsFrom == first.stepsFrom && partitions.insert(lastName(fix.partition())).second) {
            fixes.push_back(&fix);
        }
    }
    return fixes;
}

/// Returns the fixes of those occurrences of which no replica has the records.
std::vector<const Finding*> fixesOfFinalLosses(const IncidentFacts& incident)
{
    std::vector<const Finding*> fixes;
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& fix = incident.ofCase().finding(occurrence->fix);
        const FindingFacts facts = incident.ofCase().factsOf(fix);
        if (facts.isLossProven() && facts.isLostForGood()) {
            fixes.push_back(&fix);
        }
    }
    return fixes;
}

/// Returns the command that accepts the loss in these partitions and in no others. Returns nothing if it could
/// not run on these files, or would be too long to stand in a sentence.
std::optional<std::string> commandToAcceptLoss(const IncidentFacts& incident, const std::set<std::string>& partitions)
{
    constexpr std::size_t kMostPartitions = 3;
    const CaseFacts& ofCase = incident.ofCase();
    RepairRequest request = ofCase.commands().request();
    request.acceptLoss = true;
    request.partitions = partitions;

    const bool canRun = !ofCase.isReadOnly() && !incident.isOnlyInLiveCopy();
    const bool canNamePartitions = !request.partitions.contains("") && request.partitions.size() <= kMostPartitions;
    if (!canRun || !canNamePartitions) {
        return std::nullopt;
    }

    RepairPlan losses;
    losses.lost = lossByAccounts(ofCase.assessment(), fixesOfFinalLosses(incident));
    rehearseAcceptedLoss(
        request, ofCase.subject(), ofCase.assessment(), ofCase.context(),
        [&](const CaseRepair& before, const CaseRepair& after) { losses = lossesBetween(before, after); });
    boundRequest(request, losses);
    return render(ofCase.commands().repair(request));
}

std::vector<Step> stepsToAcceptLossOnHosts(const IncidentFacts& incident, const std::set<std::string>& partitions,
                                           const Text& reason)
{
    const CaseFacts& ofCase = incident.ofCase();
    std::vector<Step> steps{
        {.text = sentence(CORE_TEXT("core", "Look for a backup of %1, and tell us if there is one. %2"),
                          {arg::text(partitionDirsPhrase(partitions)), arg::text(reason)})}};
    const std::vector<Step> commands =
        acceptLossOnHosts(partitions, ofCase.commands(), ofCase.assessment(), ofCase.context());
    if (commands.empty()) {
        return steps;
    }

    std::set<std::size_t> brokers;
    for (const Step& command : commands) {
        brokers.insert(command.brokers.begin(), command.brokers.end());
    }
    steps.push_back(stopMark(brokers));
    steps.insert(steps.end(), commands.begin(), commands.end());
    steps.push_back(give::check(incident).front());
    return steps;
}

/// Returns the name by which the user knows the files that cannot be changed. Standard input and pasted bytes have
/// none, and the dot of the working directory is unreadable in a sentence.
std::string nameOfReadOnlyLogDir(const CaseFacts& ofCase)
{
    const CaseLogDir* const logDir = ofCase.readOnlyLogDir();
    if (logDir == nullptr) {
        return {};
    }
    const CaseView& view = logDir->views.front();
    if (!view.prefix.empty()) {
        return view.prefix;
    }
    const std::vector<std::string>& given = ofCase.subject().inputs()[view.input].paths;
    const std::string name = given.empty() ? std::string() : lastName(given.front());
    const bool isNoName = name == "-" || name == "." || name == "..";
    return isNoName ? std::string() : name;
}

Text extractionText(const CaseFacts& ofCase)
{
    // One archive withholds the commands of the whole case, so a problem in a plain directory can get this step too.
    const std::string name = nameOfReadOnlyLogDir(ofCase);
    if (name.empty()) {
        return sentence(CORE_TEXT(
            "core",
            "To get the repair commands, extract or copy the whole partition into a directory and check that."));
    }
    return sentence(CORE_TEXT("core", "Seglens cannot change the files in %1. To get the repair commands, extract or "
                                      "copy the whole partition into a directory, and check that directory instead."),
                    {arg::path(name)});
}

void appendOneStepPerAction(std::vector<Step>& steps, Step step)
{
    const std::vector<Command> actions = commandOfStep(step).actions();
    if (actions.empty()) {
        steps.push_back(step);
    }
    for (const Command& action : actions) {
        steps.push_back(withCommand(step, action));
        step.text = sentence(CORE_TEXT("core", "Do the same for the next log directory."));
        step.loses = {};
        step.movesOut = MovedOut::Nothing;
    }
}

/// A refusal is either a clause, as errors usually are, or whole sentences.
bool isWholeSentence(const TextArg& refusal)
{
    const std::string words = english(refusal);
    return !words.empty() && words.front() >= 'A' && words.front() <= 'Z';
}

} // namespace

std::vector<Step> give::stop(const IncidentFacts& incident)
{
    std::set<std::size_t> brokers = brokersOfIncident(incident);
    for (const Step* const command : incident.repairs()) {
        brokers.insert(command->brokers.begin(), command->brokers.end());
    }
    if (const std::set<std::size_t> others = brokersOfEndangeredReplicas(incident); !others.empty()) {
        return {jointStopMark(brokers, others)};
    }
    return {stopMark(brokers)};
}

std::vector<Step> give::stopOwnBrokers(const IncidentFacts& incident)
{
    return {stopMark(brokersOfIncident(incident))};
}

std::vector<Step> give::stopIfRunning(const IncidentFacts& incident)
{
    const std::set<std::size_t> brokers = brokersOfIncident(incident);
    const auto runs = [&incident](std::size_t i) {
        const Broker& broker = incident.ofCase().subject().brokers()[i];
        return incident.ofCase().commands().isForOrigin() ? broker.wasRunning() : broker.running;
    };
    if (std::ranges::none_of(brokers, runs)) {
        return {};
    }
    return {stopMark(brokers)};
}

std::vector<Step> give::repair(const IncidentFacts& /*incident*/)
{
    return {Step{.kind = StepSpec::Repair}};
}

std::vector<Step> give::check(const IncidentFacts& /*incident*/)
{
    return {Step{.kind = StepSpec::Check}};
}

std::vector<Step> give::advice(const IncidentFacts& incident)
{
    const Finding& fix = incident.fix();
    Step step = adviceOfFix(fix);
    setCommand(step, kafkaCommandOf(fix));
    step.loses = fix.repair.loses;
    step.changesLogDir = step.changesLogDir || incident.mustChangeFilesByHand();
    return {std::move(step)};
}

std::vector<Step> give::catalogueSteps(const IncidentFacts& incident)
{
    const Finding& fix = incident.fix();
    std::vector<Step> steps;
    // `stepsFrom` is the row or variant of the catalogue that has the steps. The rule for this part has tested that it
    // is set.
    for (const StepSpec& spec : fix.stepsFrom->steps) {
        appendCatalogueStep(steps, spec, fix, incident);
        if (!std::string_view(spec.command).empty()) {
            for (const Finding* const other : furtherReplicasToExport(incident)) {
                appendCatalogueStep(steps, spec, *other, incident);
            }
        }
    }
    return steps;
}

std::vector<Step> give::acceptLoss(const IncidentFacts& incident)
{
    const std::vector<const Finding*> fixes = fixesOfFinalLosses(incident);
    std::set<std::string> partitions;
    for (const Finding* const fix : fixes) {
        partitions.insert(lastName(fix->partition()));
    }
    const TextArg names = arg::text(partitionDirsPhrase(partitions));

    // Someone who gave only one broker's files would wonder how the other replicas are known to lack the records.
    const auto hasOneReplica = [&incident](const Finding* fix) {
        return incident.ofCase().factsOf(*fix).isOnlyReplica();
    };
    Text reason = sentence(std::ranges::all_of(fixes, hasOneReplica)
                               ? CORE_TEXT("core", "The replication factor is 1, so only a backup can bring these "
                                                   "records back. The broker can run without them.")
                               : kNoOtherReplica);
    const auto mayBeHeldOpen = [&partitions](const Finding& finding) {
        return finding.has(Trait::MayBeHeldOpen) && partitions.contains(lastName(finding.partition()));
    };
    if (std::ranges::any_of(incident.ofCase().assessment().findings, mayBeHeldOpen)) {
        reason = sentence(CORE_TEXT("core", "No other replica has these records. The broker can run without them."));
    }
    // The reason is not true of other partitions, whose steps stand in the same list.
    const auto isOtherLoss = [&partitions](const Finding& finding) {
        return finding.severity == Severity::Loss && finding.has(Trait::Replicas) &&
               !partitions.contains(lastName(finding.partition()));
    };
    if (fixes.size() < incident.occurrences().size() ||
        std::ranges::any_of(incident.ofCase().assessment().findings, isOtherLoss)) {
        reason = sentence(CORE_TEXT("core", "%1: %2"), {names, arg::text(reason)});
    }

    if (incident.ofCase().commands().isForOrigin()) {
        return stepsToAcceptLossOnHosts(incident, partitions, reason);
    }

    // No repair is simulated behind such a problem, so the loss could not be bounded. Its steps are written for the
    // files at hand even in a report, whose reader would run the command on the broker.
    if (incident.waitsForFirstProblem() && !incident.fix().has(Trait::ComesFirst)) {
        return give::fixFirstProblem(incident);
    }

    // The command is only mentioned, and is not one to run, because the user must look for a backup first.
    const std::optional<std::string> command = commandToAcceptLoss(incident, partitions);
    if (!command) {
        return {Step{.text = sentence(CORE_TEXT("core", "%1 If there is no backup of %2, run seglens repair with "
                                                        "--accept-loss and a --partition for each, so that later "
                                                        "checks do not report the loss as a problem."),
                                      {arg::text(reason), names}),
                     .role = StepRole::OffersLoss}};
    }
    const Text text = sentence(
        CORE_TEXT("core",
                  "%1 If there is no backup of %2, run %3 so that later checks do not report the loss as a problem."),
        {arg::text(reason), names, arg::name(escapeName(*command))});
    return {Step{.text = text, .role = StepRole::OffersLoss}};
}

std::vector<Step> give::fetchCopy(const IncidentFacts& incident)
{
    // The rules for this part have tested that there is such an occurrence. The next check lists any others.
    return {fetchCopyStep(incident.ofCase(), *incident.firstFixWithUncomparedSource())};
}

std::vector<Step> give::hintAtOtherReplica(const IncidentFacts& incident)
{
    if (!incident.losesWithoutKnowingReplicas()) {
        return {};
    }

    if (incident.ofCase().commands().isForOrigin()) {
        return {Step{.text = sentence(CORE_TEXT("core", "Look for a replica on another broker. If there is one, accept "
                                                        "no loss, and send us that copy of the partition first."))}};
    }

    // Unlike in fetchCopyStep(), there may be no other replica. So the command is only mentioned, and is not one to
    // run.
    const std::string restore = render(incident.ofCase().commands().restoreFromCopy(incident.fix()));
    const Text text =
        sentence(CORE_TEXT("core", "Before you accept a loss, look for a replica of the partition on another broker. "
                                   "If there is one, copy it here and restore the records from it with %1."),
                 {arg::name(escapeName(restore))});
    return {Step{.text = text, .takesCopy = true}};
}

std::vector<Step> give::adviceForUnrepaired(const IncidentFacts& incident)
{
    std::vector<Step> steps;
    for (const RepairCandidate* const candidate : incident.unresolved()) {
        if (steps.size() == roomForUnrepaired(incident)) {
            break;
        }
        const OccurrenceFacts occurrence(incident.ofCase(), *candidate);
        Step step = stepInsteadOfRepair(occurrence);
        step.partition = occurrence.fix().partition();
        steps.push_back(std::move(step));
    }
    return steps;
}

std::vector<Step> give::checkOriginal(const IncidentFacts& /*incident*/)
{
    const Text text = sentence(CORE_TEXT("core", "These files were copied from a running broker. To get the repair "
                                                 "commands, check the log directories on the broker's host."));
    return {Step{.text = text}};
}

std::vector<Step> give::extractFirst(const IncidentFacts& incident)
{
    return {Step{.text = extractionText(incident.ofCase()), .role = StepRole::Extraction}};
}

std::vector<Step> give::grantAccess(const IncidentFacts& /*incident*/)
{
    const Text text = sentence(CORE_TEXT("core", "Seglens repairs nothing until it can read all replicas. Give "
                                                 "this user access to the files that were not read."));
    return {Step{.text = text, .kind = StepSpec::Hold}};
}

std::vector<Step> give::fixFirstProblem(const IncidentFacts& /*incident*/)
{
    const Text text =
        sentence(CORE_TEXT("core", "Fix the first problem and check again to get the repair for this one."));
    return {Step{.text = text, .role = StepRole::AsksForCheck}};
}

std::vector<Step> give::startAfterChange(const IncidentFacts& /*incident*/)
{
    const Text text = sentence(CORE_TEXT("core", "Start %1."), {arg::text(sentence(CORE_TEXT("core", "the broker")))});
    return {Step{.text = text, .kind = StepSpec::Start, .role = StepRole::PlainStart}};
}

std::vector<Step> give::startToRepair(const IncidentFacts& incident)
{
    // All such incidents share one start, and so its words.
    const auto isProven = [](const AffectedPartition& each) { return !destroyedOffsetsOf(each).empty(); };
    const Text text = sentence(
        std::ranges::any_of(incident.ofCase().assessment().verdict.affected().partitions, isProven)
            ? CORE_TEXT("core", "Start the broker. It repairs the files itself, but the destroyed records stay lost.")
            : CORE_TEXT("core", "Start the broker. It repairs this problem itself."));
    std::vector<Step> steps = exportsOfDestroyedEnds(incident);
    steps.push_back({.text = text, .loses = incident.fix().repair.loses, .kind = StepSpec::Start});
    return steps;
}

Step instead::fetchCopy(const OccurrenceFacts& occurrence)
{
    return fetchCopyStep(occurrence.ofCase(), occurrence.fix());
}

Step instead::advice(const OccurrenceFacts& occurrence)
{
    // Unlike give::advice(), this is for a repair that is withheld, so there is no command and nothing is lost by one.
    return adviceOfFix(occurrence.fix());
}

Step instead::runFullCheck(const OccurrenceFacts& /*occurrence*/)
{
    const Text text = sentence(CORE_TEXT(
        "core", "Run a full check before a repair that loses records, because another replica may be intact."));
    return {.text = text, .kind = StepSpec::Hold};
}

Step instead::holdAfterRefusal(const OccurrenceFacts& occurrence)
{
    const TextArg refusal = arg::error(*occurrence.candidate().refusal);

    // A step without the name of its partition is labelled with it, and equal steps of several partitions become one.
    // Neither happens if the refusal has the name, so the first mention of the problem must have it too.
    const std::string partition = lastName(occurrence.fix().partition());
    const bool namesPartition = !partition.empty() && hasWholeName(english(sentence("%1", {refusal})), partition);
    const Text problem = namesPartition ? sentence(CORE_TEXT("core", "the problem in %1"), {arg::path(partition)})
                                        : sentence(CORE_TEXT("core", "this problem"));

    const Text reason =
        sentence(isWholeSentence(refusal) ? CORE_TEXT("core", "Seglens has no safe repair for %1. %2.")
                                          : CORE_TEXT("core", "Seglens has no safe repair for %1, because %2."),
                 {arg::text(problem), refusal});
    const Text text = sentence(
        CORE_TEXT("core", "Do not start any broker until you have backed up the files and decided what to keep. %1"),
        {arg::text(reason)});
    return {.text = text, .kind = StepSpec::Hold};
}

Step instead::fixByHand(const OccurrenceFacts& occurrence)
{
    const Finding& fix = occurrence.fix();
    const Text text = sentence(
        CORE_TEXT("core", "The simulated repairs left the following problem, so you must fix it by hand. %1 %2"),
        {arg::text(fix.sentence), arg::text(fix.repair.how)});
    const bool isLossOrWorse = isAtLeast(fix.severity, Severity::Loss);
    return {.text = text, .kind = isLossOrWorse ? StepSpec::Hold : StepSpec::Own};
}

void appendCatalogueStep(std::vector<Step>& steps, const StepSpec& spec, const Finding& finding,
                         const IncidentFacts& incident)
{
    switch (spec.kind) {
    case StepSpec::Stop:
        steps.push_back(give::stop(incident).front());
        break;
    case StepSpec::Check:
        steps.push_back(give::check(incident).front());
        break;
    case StepSpec::Repair:
        // The catalogue's list has its own Stop and Check steps, so those that come with the fix are dropped.
        // stepsOfFix() uses only rules that never give the catalogue's steps, so it does not come back here.
        for (Step& step : stepsOfFix(incident)) {
            if (step.kind != StepSpec::Stop && step.kind != StepSpec::Check) {
                steps.push_back(std::move(step));
            }
        }
        break;
    default:
        if (std::optional<Step> step = incident.ofCase().commands().fromRow(spec, finding)) {
            appendOneStepPerAction(steps, *step);
        }
        break;
    }
}

} // namespace core
