// A step's text is the wordsOf() of its action, or the advice that the action quotes. The caveats follow in the same
// text while that stays plain, and otherwise in the step's note. A start becomes the actions that state its condition
// (start_words.h). Each step has the meanings of its command's placeholders. A check of large logs for which a stopped
// broker waits only walks them.

#include "core/remedy/steps/procedure/render.h"

#include <algorithm>
#include <set>

#include "core/base/pieces.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/procedure/frame_words.h"
#include "core/remedy/steps/procedure/repair_words.h"
#include "core/remedy/steps/procedure/replay_command.h"
#include "core/remedy/steps/procedure/start_words.h"

namespace core {

namespace {

/// The English words decide, so that a step is divided alike in all languages.
bool isPlainInstruction(const Text& text)
{
    constexpr std::size_t kMostWords = 35;
    const std::string all = english(text);
    const auto words = piecesOf(all, " ");
    const auto beginsCondition = [](std::string_view word) {
        return word == "if" || word == "If" || word == "unless" || word == "Unless";
    };
    const bool quotesCommand = all.find(": seglens ") != std::string::npos;
    return !quotesCommand && words.size() <= kMostWords && std::ranges::count_if(words, beginsCondition) <= 1;
}

void addCaveatTo(Step& step, const Text& caveat)
{
    if (Text joined = followedBy(step.text, caveat); step.note.empty() && isPlainInstruction(joined)) {
        step.text = std::move(joined);
    } else {
        step.note = followedBy(step.note, caveat);
    }
}

bool runsFullCheck(const Action& action)
{
    const Command& command = commandOfStep(action);
    const bool checksFiles = command.isSeglens("check") || (command.isSeglens("report") && !command.has("--from"));
    return checksFiles && action.command.find(" --depth ") == std::string::npos;
}

/// A startup reads batches and decodes no records, so a walk is enough to allow it.
void walkBetweenStopAndStart(Actions& actions, std::span<const StepBroker> places)
{
    bool isBrokerWaiting = !std::ranges::all_of(places, &StepBroker::running);
    for (Action& action : actions) {
        const bool followsStart = action.needsCluster || (action.startsBroker && !action.what.is<act::CheckAndStart>());
        if (isBrokerWaiting && !followsStart && runsFullCheck(action)) {
            setCommand(action, Command(commandOfStep(action)).add("--depth walk"));
        }
        isBrokerWaiting = action.kind == StepSpec::Stop || (isBrokerWaiting && !action.startsBroker);
    }
}

class StepRenderer {
public:
    StepRenderer(const Procedure& procedure, Addressee addressee)
        : procedure_(procedure)
        , addressee_(addressee)
    {
        const auto add = [this](const Action& action) { actions_.push_back(action); };
        walkProcedure(procedure, add,
                      [&](const Start& start) { std::ranges::for_each(spelledOut(start, procedure.places), add); });
        if (procedure.hasLargeLogs) {
            walkBetweenStopAndStart(actions_, procedure.places);
        }
    }

    std::vector<Step> steps() const
    {
        std::vector<Step> all;
        all.reserve(actions_.size());
        for (const Action& action : actions_) {
            all.push_back(stepOf(action));
        }
        return all;
    }

private:
    Step stepOf(const Action& action) const
    {
        const Wording wording{action, procedure_.places, addressee_};
        Step step(action);
        if (!action.what.empty()) {
            step.text = action.what.words(wording);
        }
        if (action.what.is<act::Stop>() || action.what.is<act::StopTogether>()) {
            addCaveatTo(step, wordsOf(caveat::OutageOfStop{}, wording));
        }
        for (const Meaning& caveat : action.caveats) {
            if (caveat.is<core::caveat::RemovesOutdatedLogs>()) {
                step.loses = caveat.words(wording);
                if (step.loses != action.loses) {
                    addCaveatTo(step, sentence(TR("The restore removes outdated records.")));
                }
            } else {
                addCaveatTo(step, caveat.words(wording));
            }
        }

        if (action.what.is<act::Stop>() && step.text == action.what.words(wording) && step.note.empty()) {
            step.inHeading = conditionOfKeepingStopped(wording);
        }

        const Command& command = commandOfStep(action);
        if (command.place.kind == CommandPlace::Kind::Container && command.user == Command::User::Root) {
            addCaveatTo(step, sentence(TR("For this command only, run the helper container as root.")));
        }
        setCommand(step, withAccess(command, accessFor(action)));
        step.setUp = notesOnCommand(commandOfStep(step));
        for (const Command& replay : replayCommandsOf(action)) {
            step.replays.push_back(render(withAccess(replay, procedure_.access)));
        }
        return step;
    }

    /// Until a broker of the case runs, the user must name another one.
    ClusterAccess accessFor(const Action& action) const
    {
        const bool followsStart = action.needsCluster || action.startsBroker;
        ClusterAccess access = procedure_.access;
        if (!followsStart && std::ranges::none_of(procedure_.places, &StepBroker::running)) {
            access.servers.clear();
        }
        return access;
    }

    const Procedure& procedure_;
    Addressee addressee_;
    Actions actions_;
};

/// A problem that ends by itself has no steps, not even the checks of the others.
std::vector<std::size_t> problemsWithWork(std::span<const Step> steps, const std::vector<std::size_t>& problems)
{
    std::set<std::size_t> served;
    for (const Step& step : steps) {
        if (step.incidents.empty() && step.kind != StepSpec::Check) {
            return problems;
        }
        served.insert(step.incidents.begin(), step.incidents.end());
    }
    return served.empty() ? problems : std::vector<std::size_t>(served.begin(), served.end());
}

} // namespace

std::vector<Step> renderSteps(const Procedure& procedure, Addressee addressee)
{
    return StepRenderer(procedure, addressee).steps();
}

void setSteps(Assessment& assessment, const Procedure& procedure, Addressee addressee)
{
    std::vector<std::size_t> problems;
    for (CaseIncident& incident : assessment.incidents) {
        if (incident.first.kind == Incident::Kind::Problem) {
            incident.steps.clear();
            problems.push_back(incident.index);
        }
    }

    assessment.steps = renderSteps(procedure, addressee);
    assessment.stepsAreForOrigin = procedure.isForOrigin;
    const std::vector<std::size_t> checked = problemsWithWork(assessment.steps, problems);
    for (Step& step : assessment.steps) {
        if (step.incidents.empty()) {
            step.incidents = step.kind == StepSpec::Check ? checked : problems;
        }
        for (const std::size_t incident : step.incidents) {
            assessment.incidents[incident].steps.push_back(step);
        }
    }
}

} // namespace core
