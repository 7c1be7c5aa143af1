//   1. The rules say for which problems a repair may be tried, and whether it may lose records.
//   2. The rehearsal chooses the repair commands. It comes before the other actions, because one command serves many
//      incidents, and what it leaves decides what else is said about them.
//   3. The rules give each incident its list of actions, and those of all problems are sorted into slots.
//   4. The place fills the slots with its commands: the files at hand, or the brokers' hosts.

#include "core/remedy/steps/rule_procedure.h"

#include <algorithm>

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/remedy/steps/places/files_at_hand.h"
#include "core/remedy/steps/places/host_procedure.h"
#include "core/remedy/steps/places/places_of_case.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/rehearsal/rehearsal.h"
#include "core/remedy/steps/rules/accepted_loss.h"
#include "core/remedy/steps/rules/destroyed_ends.h"
#include "core/remedy/steps/rules/step_rules.h"
#include "core/remedy/steps/rules/stranded_steps.h"
#include "core/remedy/steps/slots/start_gate.h"

namespace core {

namespace {

/// Returns one candidate for each occurrence of each incident for which no rule bars a repair.
std::vector<RepairCandidate> repairCandidatesOf(const CaseFacts& facts, const AssessOptions& options,
                                                const std::set<const Incident*>& unrecoverable)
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
                // `mustLose` overrules `mayLose`. That is safe, because it is only set if every replica was read.
                candidate.mayLose = !facts.factsOf(facts.finding(occurrence->fix)).isLossBarred();
                candidate.mustLose = unrecoverable.contains(occurrence);
            } else if (const Finding& fix = facts.finding(occurrence->fix); mayGainFromCopy(fix, options)) {
                candidate.mayLose = facts.factsOf(fix).mayAcceptLoss();
            }
            candidates.push_back(std::move(candidate));
        }
    }
    return candidates;
}

ChosenRepairs chooseRepairs(const CaseFacts& facts, const AssessOptions& options,
                            const std::set<const Incident*>& unrecoverable)
{
    ChosenRepairs repairs = rehearseRepairs(facts.subject(), facts.assessment(), options,
                                            repairCandidatesOf(facts, options, unrecoverable), facts.context());
    addAcceptanceOfMissingRecords(facts, repairs);
    addExportsBeforeRepairs(facts, repairs);
    return repairs;
}

/// The problems come before the notes in Assessment::incidents.
struct ListsOfIncidents {
    std::vector<Actions> ofProblems; // followed by those of the notes that hold a broker
    std::vector<Actions> ofNotes;
    std::size_t problemCount = 0;
    bool mayChangeFilesByHand = false;
};

ListsOfIncidents listsByRules(const CaseFacts& facts, const ChosenRepairs& repairs)
{
    ListsOfIncidents lists;
    for (std::size_t i = 0; i < facts.incidents().size(); ++i) {
        const IncidentFacts incident(facts, i, repairs);
        (incident.isNote() ? lists.ofNotes : lists.ofProblems).push_back(stepsOfIncident(incident));
        lists.mayChangeFilesByHand = lists.mayChangeFilesByHand || incident.mayChangeFilesByHand();
    }
    lists.problemCount = lists.ofProblems.size();
    reconcileWithNotes(lists.ofProblems, lists.ofNotes);
    return lists;
}

Ending endingWithCheck(Command check)
{
    return {.check = withCommand({.what = act::CheckAgain{}, .role = StepRole::PlainCheck}, std::move(check))};
}

SlottedActions slotsOfProblems(const ListsOfIncidents& lists, Actions repairs, std::span<const StepBroker> places,
                               Command check)
{
    // The repairs cannot wait for a change that the user may never make, such as restoring a backup that does not
    // exist. So its advice comes before them, and a user who has followed it is sent back to the check.
    const auto first = std::ranges::find(repairs, StepSpec::Repair, &Action::kind);
    if (lists.mayChangeFilesByHand && first != repairs.end()) {
        first->caveats.emplace_back(caveat::kCheckIfChanged);
    }

    // The hold of a note goes with the first problem, which is always shown.
    Ending ending = endingWithCheck(std::move(check));
    for (std::size_t i = 0; i < lists.ofProblems.size(); ++i) {
        ending.incidentOfList.push_back(i < lists.problemCount ? i : 0);
    }
    return sortIntoSlots(lists.ofProblems, repairs, places, ending);
}

/// The setting that has let it happen is no fault of the files, so it is a note. Its step still ends the procedure.
void addPreventionOfRepeat(SlottedActions& actions, const CaseFacts& facts, const ListsOfIncidents& lists)
{
    for (std::size_t note = lists.problemCount; note < facts.incidents().size(); ++note) {
        if (!isAmong(facts.findingsOf(note, &Incident::fix).front()->id, kPreventsRepeat)) {
            continue;
        }
        for (Action step : lists.ofNotes[note - lists.problemCount]) {
            step.incidents = {note};
            actions.push_back({Slot::Closing, std::move(step)});
        }
    }
}

} // namespace

std::optional<CaseProcedures> proceduresByRules(const CaseFacts& facts, const AssessOptions& options,
                                                const std::set<const Incident*>& unrecoverable)
{
    const CaseCommands& commands = facts.commands();
    const ChosenRepairs repairs = chooseRepairs(facts, options, unrecoverable);
    const ListsOfIncidents lists = listsByRules(facts, repairs);

    std::vector<StepBroker> places = stepBrokersOf(facts.subject(), lists.ofProblems);
    addStartProofs(places, facts, repairs, previewWithNewLogDirs(facts).value_or(commands.preview()));

    SlottedActions actions = slotsOfProblems(lists, repairs.steps, places, commands.check());
    addPreventionOfRepeat(actions, facts, lists);
    std::optional<Procedure> procedure =
        commands.isForOrigin() ? procedureOnHosts(facts, actions, places) : procedureAtHand(facts, actions, places);
    if (!procedure) {
        return std::nullopt;
    }

    CaseProcedures all{.ofProblems = std::move(*procedure), .result = repairs.result};
    for (std::size_t i = 0; i < lists.problemCount; ++i) {
        if (lists.ofProblems[i].empty()) {
            all.endByThemselves.push_back(i);
        }
    }
    for (std::size_t i = 0; i < lists.ofNotes.size(); ++i) {
        const std::size_t note = lists.problemCount + i;
        Ending ending = endingWithCheck(commands.check());
        ending.incidentOfList = {note};
        const SlottedActions own = sortIntoSlots({&lists.ofNotes[i], 1}, /*repairs=*/{}, places, ending);
        all.ofNotes[note] =
            commands.isForOrigin() ? noteOnHosts(facts, own, places) : plainProcedureAtHand(facts, own, places);
    }
    return all;
}

} // namespace core
