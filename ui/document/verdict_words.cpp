#include "ui/document/verdict_words.h"

#include "core/base/phrase.h"
#include "core/case/known_copies.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/permission/start_facts.h"
#include "ui/widgets/words.h"

namespace ui {

constexpr std::size_t kMostStepsTold = 8;

QString withGivenUp(const QString& allClear, const VerdictWords& words)
{
    if (words.givenUp.isEmpty()) {
        return allClear;
    }
    const core::Text ended = core::sentence(TR("%1."), {core::arg::words(allClear.toStdString())});
    return localized(core::sentence(TR("%1 %2"), {ended, core::arg::words(words.givenUp.toStdString())}));
}

/// What stands beside an all-clear. As in the terminal, that is the note that may explain what the user saw, or what
/// the check does not cover. "Nothing to do" is left for an answer without any of these.
static QString besideAllClear(const core::Verdict& verdict, const core::Coverage& coverage, const VerdictWords& words)
{
    if (coverage.remoteSegments && !verdict.scope.empty()) {
        return localized(verdict.scope.back());
    }
    if (!verdict.incidents.empty() && verdict.incidents.front().kind == core::Incident::Kind::Notice &&
        words.givenUp.isEmpty()) {
        return words.details.value(0);
    }
    if (!verdict.scope.empty()) {
        return localized(verdict.scope.front());
    }
    return words.givenUp.isEmpty() ? localized(core::sentence(TR("Nothing to do"))) : QString();
}

VerdictWords wordVerdict(const core::Verdict& verdict, const core::Coverage& coverage,
                         std::span<const core::Step> steps)
{
    using Button = VerdictWords::Button;
    using Progress = core::Coverage::Progress;
    VerdictWords words;
    words.look = lookOf(verdict.problem.rating);
    words.headline = wordProblem(verdict.problem);
    words.loss = localizedAll(core::lossSentences(verdict.affected()));
    const core::Text givenUp = core::givenUpSentence(verdict.affected());
    if (!givenUp.empty() && !verdict.problem.severity) {
        words.givenUp = localized(givenUp);
        words.leadSize = words.headline.size() + 1; // with its full stop
        words.headline = withGivenUp(words.headline, words);
    }
    words.details = localizedAll(verdict.problem.details);
    words.hasFinding = verdict.problem.severity || !verdict.problem.id.empty();
    words.notChecked = localizedAll(verdict.notChecked);
    words.start = wordStart(verdict.startup);
    words.start.details += localizedAll(verdict.startup.notes);
    words.start.details.removeDuplicates();
    for (const core::Step& step : steps.first(std::min(steps.size(), kMostStepsTold))) {
        words.steps.push_back(localized(core::sentenceOf(step)));
    }
    const auto first = std::ranges::find_if(steps, [](const auto& step) { return step.repair || !step.isShared(); });
    const bool reading = coverage.progress == Progress::Reading;
    const auto say = [](const char* text) { return localized(core::sentence(text)); };
    words.adviceText = coverage.live                            ? say(TR("Broker is running: do not modify files"))
                       : reading                                ? say(TR("The check is still running"))
                       : first != steps.end() && !first->repair ? localized(core::phraseOf(first->text).lead)
                       : verdict.problem.rating == core::Rating::Healthy ? besideAllClear(verdict, coverage, words)
                                                                         : QString();
    words.keepsAdvice = verdict.problem.rating == core::Rating::Healthy && coverage.remoteSegments;
    const bool repairs = std::ranges::any_of(steps, [](const core::Step& step) { return step.repair != nullptr; });
    words.button = coverage.live || reading                                                 ? Button::None
                   : repairs                                                                ? Button::Plan
                   : coverage.progress == Progress::Stopped || !coverage.unreadable.empty() ? Button::CheckAgain
                   : verdict.problem.severity                                               ? Button::ShowFix
                                                                                            : Button::None;
    return words;
}

VerdictWords wordScope(const core::Assessment& whole, std::span<const core::CaseIncident* const> notes,
                       const QString& allClear)
{
    for (const core::CaseIncident* const note : notes) {
        for (const std::size_t number : note->findings) {
            if (const core::Finding& finding = whole.findings.at(number); finding.has(core::Trait::Unsettled)) {
                return {.headline = localizedSource(TR("Not fully checked")), .details = {localized(finding.sentence)}};
            }
        }
    }
    return {.look = whole.verdict.complete ? Look::Ok : Look::Info, .headline = allClear};
}

bool isAllClearOfCopy(const core::Assessment* assessment)
{
    return assessment != nullptr && assessment->verdict.problem.rating == core::Rating::Healthy &&
           assessment->startFacts != nullptr && assessment->startFacts->hasRepairedCopy;
}

VerdictWords wordRepairedCopy()
{
    const QString advice =
        localizedSource(TR("The broker still needs the steps. The report of the original archive has them."));
    return {.look = lookOf(core::Severity::Degraded),
            .headline = localizedSource(core::kOnlyCopyWasRepaired),
            .details = {advice},
            .adviceText = advice,
            .keepsAdvice = true};
}

} // namespace ui
