// Each function here builds the steps for one kind of advice, mostly from a fixed sentence. Apart from its text, the
// members of an Action have these effects:
// - `kind`: the default, Own, is plain advice. A Hold forbids starting any broker. A Start replaces the usual words for
//   the start. A Fetch is ordered like advice, and only tells the output that the step brings a copy.
// - `needsCluster` moves the step behind the start of the brokers.
// - `takesCopy` makes the window offer a button that adds a replica.
// - `command` is printed to be run, and `loses` is shown only with a command.

#include "core/remedy/steps/rules/step_parts.h"

#include <algorithm>
#include <set>

#include "core/base/whole_name.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/headlines/crashed_end_words.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/steps/command_lines/fix_advice.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/procedure/wording.h"
#include "core/remedy/steps/rules/accepted_loss.h"
#include "core/remedy/steps/rules/destroyed_ends.h"
#include "core/remedy/steps/rules/leftover_steps.h"
#include "core/remedy/steps/rules/step_rules.h"
#include "core/remedy/steps/slots/slot_rules.h"

namespace core {

namespace {

/// Returns for how many occurrences that the repairs leave there is room in the list. The next check lists the others.
std::size_t roomForUnrepaired(const IncidentFacts& incident)
{
    constexpr std::size_t kMostStepsOfOneCause = 5;
    constexpr std::size_t kStopAndCheck = 2;
    const std::size_t taken = kStopAndCheck + incident.repairs().size();
    return taken < kMostStepsOfOneCause ? kMostStepsOfOneCause - taken : 1;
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
    for (const Finding* const fix : incident.fixes()) {
        if (fix->has(Trait::StopsAllReplicas) || (anyMaySpread && fix->has(Trait::SpreadsIfLeader))) {
            partitions.insert(lastName(fix->partition()));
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

Action stopMark(const std::set<std::size_t>& brokers)
{
    return {.kind = StepSpec::Stop, .brokers = {brokers.begin(), brokers.end()}};
}

/// A replica on another broker comes first, because it is more likely than a leftover file to have all the records.
Action fetchCopyStep(const CaseFacts& ofCase, const Finding& fix)
{
    const FindingFacts facts = ofCase.factsOf(fix);
    if (const auto file = facts.unseenReplicas().empty() ? facts.uncomparedFile() : std::nullopt) {
        return stepForLeftoverFile(ofCase, fix, *file);
    }

    const Text text = sentence(TR("Copy %1 from another replica (%2) to a folder outside the log "
                                  "directory, and pass that folder as COPY."),
                               {arg::path(lastName(fix.partition())), nodesPhrase(facts.unseenReplicas())});
    Action fetch{.advice = text, .kind = StepSpec::Fetch, .takesCopy = true};
    if (facts.givesUpRecords() || facts.lacksRecordsWithoutRepair()) {
        noteWayToGiveUp(fetch, ofCase, fix);
    }
    return withCommand(fetch, ofCase.commands().restoreFromCopy(fix));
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
    for (const Finding* const fix : incident.fixes()) {
        if (fix == &first || fix->stepsFrom != first.stepsFrom) {
            continue;
        }
        // No check follows the export of a tail, so a second replica of the partition cannot wait either.
        if (partitions.insert(lastName(fix->partition())).second || needsOnlyExport(*fix)) {
            fixes.push_back(fix);
        }
    }
    return fixes;
}

/// Returns a fix for each of the incident's other topics. Their steps become one if they make the same change.
std::vector<const Finding*> furtherTopics(const IncidentFacts& incident)
{
    constexpr std::size_t kMostTopics = 20;
    const Finding& first = incident.fix();
    std::set<std::string> commands{render(kafkaCommandOf(first))};
    std::vector<const Finding*> fixes;
    for (const Finding* const fix : incident.fixes()) {
        const bool isAlike = fix->stepsFrom == first.stepsFrom && fix->repair.how == first.repair.how;
        if (isAlike && commands.size() < kMostTopics && commands.insert(render(kafkaCommandOf(*fix))).second) {
            fixes.push_back(fix);
        }
    }
    return fixes;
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
        return sentence(
            TR("To get the repair commands, extract or copy the whole partition into a directory and check that."));
    }
    return sentence(TR("Seglens cannot change the files in %1. To get the repair commands, extract or "
                       "copy the whole partition into a directory, and check that directory instead."),
                    {arg::path(name)});
}

void appendOneStepPerAction(Actions& steps, Action step)
{
    const std::vector<Command> actions = commandOfStep(step).actions();
    if (actions.empty()) {
        steps.push_back(step);
    }
    for (const Command& action : actions) {
        steps.push_back(withCommand(step, action));
        step.advice = sentence(TR("Do the same for the next log directory."));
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

Action holdAfterRefusal(const TextArg& refusal, const std::string& partition)
{
    // A step without the name of its partition is labelled with it, and equal steps of several partitions become one.
    // Neither happens if the refusal has the name, so the first mention of the problem must have it too.
    const bool namesPartition = !partition.empty() && hasWholeName(english(sentence("%1", {refusal})), partition);
    const Text problem =
        namesPartition ? sentence(TR("the problem in %1"), {arg::path(partition)}) : sentence(TR("this problem"));

    const Text reason = sentence(isWholeSentence(refusal) ? TR("%1.") : TR("That is because %1."), {refusal});
    const Text text = sentence(TR("Do not start any broker until you have backed up the files and "
                                  "decided what to keep. Seglens has no safe repair for %1."),
                               {problem});
    return {.advice = text, .caveats = {caveat::Quoted{reason}}, .kind = StepSpec::Hold};
}

/// Returns what is said about an occurrence that has a repair of its own, but remains after all repairs.
Action stepInsteadOfRepair(const CaseFacts& ofCase, const RepairCandidate& left)
{
    const Finding& fix = ofCase.finding(left.occurrence->fix);
    const FindingFacts facts = ofCase.factsOf(fix);

    // No lossless repair has helped, and the others were withheld (FindingFacts::isLossBarred()).
    if (!left.mayLose && facts.hasUncomparedSource()) {
        return fetchCopyStep(ofCase, fix);
    }
    if (facts.isBetterLeft()) {
        return adviceOfFix(fix); // unlike give::advice(), without a command, and so without its loss
    }
    if (facts.waitsForReplicas()) {
        const Text text =
            sentence(TR("Run a full check before a repair that loses records, because another replica may be intact."));
        return {.advice = text, .kind = StepSpec::Hold};
    }

    // Nothing was withheld. The planner refused the repair, or the problem outlasted it.
    if (left.refusal) {
        return holdAfterRefusal(arg::error(*left.refusal), lastName(fix.partition()));
    }
    const Text text = sentence(TR("The simulated repairs left the following problem, so you must fix it by hand."));
    return {.advice = text,
            .caveats = {caveat::Quoted{fix.sentence}, caveat::Quoted{fix.repair.how}},
            .kind = isAtLeast(fix.severity, Severity::Loss) ? StepSpec::Hold : StepSpec::Own};
}

} // namespace

Actions give::stop(const IncidentFacts& incident)
{
    std::set<std::size_t> brokers = incident.brokers();
    for (const Action* const command : incident.repairs()) {
        brokers.insert(command->brokers.begin(), command->brokers.end());
    }
    if (const std::set<std::size_t> others = brokersOfEndangeredReplicas(incident); !others.empty()) {
        return {jointStopMark(brokers, others)};
    }
    return {stopMark(brokers)};
}

Actions give::stopOwnBrokers(const IncidentFacts& incident)
{
    return {stopMark(incident.brokers())};
}

Actions give::stopIfRunning(const IncidentFacts& incident)
{
    const std::set<std::size_t> brokers = incident.brokers();
    const auto runs = [&incident](std::size_t i) {
        const Broker& broker = incident.ofCase().subject().brokers()[i];
        return incident.ofCase().commands().isForOrigin() ? broker.wasRunning() : broker.running;
    };
    if (std::ranges::none_of(brokers, runs)) {
        return {};
    }
    return {stopMark(brokers)};
}

Actions give::repair(const IncidentFacts& /*incident*/)
{
    return {Action{.kind = StepSpec::Repair}};
}

Actions give::check(const IncidentFacts& /*incident*/)
{
    return {Action{.kind = StepSpec::Check}};
}

Actions give::advice(const IncidentFacts& incident)
{
    const Finding& fix = incident.fix();
    Action step = adviceOfFix(fix);
    setCommand(step, kafkaCommandOf(fix));
    step.loses = fix.repair.loses;
    step.changesLogDir = step.changesLogDir || incident.mustChangeFilesByHand();

    const bool lacksRecords = fix.severity == Severity::Loss && fix.has(Trait::Replicas | Trait::MissingRecords);
    if (lacksRecords && step.command.empty()) { // a command is for one partition, and the next check has the others
        std::set<std::string> others;
        for (const Finding* const each : incident.fixes()) {
            others.insert(lastName(each->partition()));
        }
        others.erase(lastName(fix.partition()));
        if (!others.empty()) {
            step.caveats.emplace_back(caveat::kSameForOthers.with({arg::text(partitionDirsPhrase(others))}));
        }
    }
    return {std::move(step)};
}

Actions give::catalogueSteps(const IncidentFacts& incident)
{
    const Finding& fix = incident.fix();
    Actions steps;
    // `stepsFrom` is the row or variant of the catalogue that has the steps. The rule for this part has tested that it
    // is set.
    for (const StepSpec& spec : fix.stepsFrom->steps) {
        appendCatalogueStep(steps, spec, fix, incident);
        if (!std::string_view(spec.command).empty()) {
            const bool altersTopic = kafkaCommandOf(fix).has("--alter");
            for (const Finding* const other :
                 altersTopic ? furtherTopics(incident) : furtherReplicasToExport(incident)) {
                appendCatalogueStep(steps, spec, *other, incident);
            }
        }
    }
    return steps;
}

Actions give::confirmation(const IncidentFacts& incident)
{
    Actions steps;
    if (const Finding& cause = incident.cause(); cause.confirmFrom != nullptr) {
        appendCatalogueStep(steps, cause.confirmFrom->confirm, cause, incident);
    }
    return steps;
}

Actions give::stepsForClient(const IncidentFacts& incident)
{
    const Finding* const client = incident.affectedClient();
    if (client == nullptr) {
        return {};
    }

    Actions steps;
    for (const StepSpec& spec : client->stepsFrom->steps) {
        appendCatalogueStep(steps, spec, *client, incident);
    }
    for (Action& step : steps) {
        step.needsCluster = true;
        step.partition = client->partition();
    }
    return steps;
}

Actions give::fetchCopy(const IncidentFacts& incident)
{
    // The rules for this part have tested that there is such an occurrence. The next check lists any others.
    return {fetchCopyStep(incident.ofCase(), *incident.firstFixWithUncomparedSource())};
}

Actions give::hintAtOtherReplica(const IncidentFacts& incident)
{
    return incident.losesWithoutKnowingReplicas() ? lookForCopy(incident) : Actions();
}

Actions give::adviceForUnrepaired(const IncidentFacts& incident)
{
    Actions steps;
    for (const RepairCandidate* const candidate : incident.unresolved()) {
        if (steps.size() == roomForUnrepaired(incident)) {
            break;
        }
        Action step = stepInsteadOfRepair(incident.ofCase(), *candidate);
        step.partition = incident.ofCase().finding(candidate->occurrence->fix).partition();
        steps.push_back(std::move(step));
    }
    return steps;
}

Actions give::checkOriginal(const IncidentFacts& /*incident*/)
{
    const Text text = sentence(TR("These files were copied from a running broker. To get the repair "
                                  "commands, check the log directories on the broker's host."));
    return {Action{.advice = text}};
}

Actions give::checkInFull(const IncidentFacts& incident)
{
    const Text text = sentence(TR("Check all files in full, and follow the steps of that check."));
    return {withCommand({.advice = text}, incident.ofCase().commands().fullCheck())};
}

Actions give::extractFirst(const IncidentFacts& incident)
{
    return {Action{.advice = extractionText(incident.ofCase())}};
}

Actions give::grantAccess(const IncidentFacts& /*incident*/)
{
    const Text text = sentence(TR("Seglens repairs nothing until it can read all replicas. Give "
                                  "this user access to the files that were not read."));
    return {Action{.advice = text, .kind = StepSpec::Hold}};
}

Actions give::fixFirstProblem(const IncidentFacts& incident)
{
    const Text text = sentence(TR("Fix the problem \"%1\" first, and check again to get the other repairs."),
                               {findingTitle(*incident.ofCase().problemThatComesFirst())});
    return {Action{.advice = text, .role = StepRole::AsksForCheck}};
}

Actions give::startAfterChange(const IncidentFacts& /*incident*/)
{
    // start_words.cpp words a plain start. Without any advice, this would be the mark for a start despite a loss.
    const Text text = sentence(TR("Start %1."), {sentence(TR("the broker"))});
    return {Action{.advice = text, .kind = StepSpec::Start, .role = StepRole::PlainStart}};
}

Actions give::startToRepair(const IncidentFacts& incident)
{
    // All such incidents share one start, and so its words.
    const auto isProven = [](const AffectedPartition& each) { return !destroyedOffsetsOf(each).empty(); };
    const Text text =
        sentence(std::ranges::any_of(incident.ofCase().assessment().verdict.affected().partitions, isProven)
                     ? TR("Start the broker. It repairs the files itself, but the destroyed records stay lost.")
                     : TR("Start the broker. It repairs this problem itself."));
    Actions steps = exportsOfDestroyedEnds(incident);
    steps.push_back({.advice = text, .loses = incident.fix().repair.loses, .kind = StepSpec::Start});
    return steps;
}

Actions joinedActions(std::initializer_list<Actions> parts)
{
    Actions steps;
    for (const Actions& part : parts) {
        steps.insert(steps.end(), part.begin(), part.end());
    }
    return steps;
}

bool worksOnFiles(const Actions& steps)
{
    return std::ranges::count(steps, StepSpec::Stop, &Action::kind) > 0;
}

void appendCatalogueStep(Actions& steps, const StepSpec& spec, const Finding& finding, const IncidentFacts& incident)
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
        for (Action& step : stepsOfFix(incident)) {
            if (step.kind != StepSpec::Stop && step.kind != StepSpec::Check) {
                steps.push_back(std::move(step));
            }
        }
        break;
    default:
        if (std::optional<Action> step = incident.ofCase().commands().fromRow(spec, finding)) {
            // The row says "start the broker and check its new log", but a broker starts only once, after its repairs.
            if (spec.kind == StepSpec::Recheck && incident.isLoggedBesideRepairs()) {
                step->advice = sentence(TR("After the startup, repeat the check with the broker's new server log."));
                step->needsCluster = true;
                step->startsBroker = false;
            }
            appendOneStepPerAction(steps, *step);
        }
        break;
    }
}

} // namespace core
