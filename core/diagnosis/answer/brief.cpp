#include "core/diagnosis/answer/brief.h"

#include <algorithm>

#include "core/case/known_copies.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/permission/start_facts.h"

namespace core {

namespace {

constexpr std::size_t kMostStepsInBrief = 8;

/// A title gets its full stop only if a sentence follows.
Phrase titleFollowedBy(const Text& title, const Text& rest)
{
    return {rest.empty() ? title : sentence(TR("%1."), {title}), rest};
}

/// As in the terminal, that is the note that may explain what the user saw, or what the check does not cover.
/// "Nothing to do" is left for an answer without any of these.
Text besideAllClear(const Verdict& verdict, const Coverage& coverage, const Brief& brief)
{
    if (coverage.remoteSegments && !verdict.scope.empty()) {
        return verdict.scope.back();
    }
    const bool hasNotice = !verdict.incidents.empty() && verdict.incidents.front().kind == Incident::Kind::Notice;
    if (hasNotice && brief.givenUp.empty()) {
        return brief.details.empty() ? Text() : brief.details.front();
    }
    if (!verdict.scope.empty()) {
        return verdict.scope.front();
    }
    return brief.givenUp.empty() ? sentence(TR("Nothing to do")) : Text();
}

Text adviceOfBrief(const Verdict& verdict, const Coverage& coverage, std::span<const Step> steps, const Brief& brief)
{
    if (coverage.live) {
        return sentence(TR("Broker is running: do not modify files"));
    }
    if (coverage.progress == Coverage::Progress::Reading) {
        return sentence(TR("The check is still running"));
    }
    const auto first = std::ranges::find_if(steps, [](const Step& step) { return step.repair || !step.isShared(); });
    if (first != steps.end() && !first->repair) {
        return phraseOf(first->text).lead;
    }
    return brief.rating == Rating::Healthy ? besideAllClear(verdict, coverage, brief) : Text();
}

BriefOffer offerOfBrief(const Verdict& verdict, const Coverage& coverage, std::span<const Step> steps)
{
    if (coverage.live || coverage.progress == Coverage::Progress::Reading) {
        return BriefOffer::None;
    }
    if (std::ranges::any_of(steps, [](const Step& step) { return step.repair != nullptr; })) {
        return BriefOffer::Plan;
    }
    if (coverage.progress == Coverage::Progress::Stopped || !coverage.unreadable.empty()) {
        return BriefOffer::CheckAgain;
    }
    return verdict.problem.severity ? BriefOffer::ShowFix : BriefOffer::None;
}

} // namespace

Brief briefOf(const Verdict& verdict, const Coverage& coverage, std::span<const Step> steps, const Translate& translate)
{
    const Problem& problem = verdict.problem;
    const Text givenUp = problem.severity ? Text() : givenUpSentence(verdict.affected());
    Brief brief{.rating = problem.rating,
                .headline = titleFollowedBy(headlineOf(problem, translate), givenUp),
                .givenUp = givenUp,
                .adviceLimitsAllClear = problem.rating == Rating::Healthy && coverage.remoteSegments,
                .offer = offerOfBrief(verdict, coverage, steps),
                .hasFinding = problem.severity || !problem.id.empty(),
                .details = problem.details,
                .losses = lossSentences(verdict.affected()),
                .notChecked = verdict.notChecked};
    brief.advice = adviceOfBrief(verdict, coverage, steps, brief);
    for (const Step& step : steps.first(std::min(steps.size(), kMostStepsInBrief))) {
        brief.steps.push_back(sentenceOf(step));
    }
    return brief;
}

Phrase allClearOfPart(const Text& part, const Text& givenUp)
{
    return titleFollowedBy(sentence(TR("No problems found in %1"), {part}), givenUp);
}

Brief briefOfSoundPart(const Assessment& whole, std::span<const CaseIncident* const> notes, const Text& part)
{
    for (const CaseIncident* const note : notes) {
        for (const std::size_t number : note->findings) {
            if (const Finding& finding = whole.findings.at(number); finding.has(Trait::Unsettled)) {
                return {.headline = {sentence(TR("Not fully checked"))}, .details = {finding.sentence}};
            }
        }
    }
    return {.rating = whole.verdict.complete ? Rating::Healthy : Rating::Unknown, .headline = allClearOfPart(part)};
}

bool isAllClearOfCopy(const Assessment* assessment)
{
    return assessment != nullptr && assessment->verdict.problem.rating == Rating::Healthy &&
           assessment->startFacts != nullptr && assessment->startFacts->hasRepairedCopy;
}

Brief briefOfRepairedCopy()
{
    const Text advice = sentence(TR("The broker still needs the steps. The report of the original archive has them."));
    return {.rating = ratingOf(Severity::Degraded),
            .headline = {sentence(kOnlyCopyWasRepaired)},
            .advice = advice,
            .adviceLimitsAllClear = true,
            .details = {advice}};
}

} // namespace core
