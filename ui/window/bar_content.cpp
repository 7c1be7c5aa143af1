// The first line has the label and the title of the first problem in view, or else an all-clear that names what it
// covers. The second line has the objection to a start, or else the predicted startup, and then what limits the
// verdict. An open question about a live copy takes the place of both, since they would be true only after a crash.

#include "ui/window/bar_content.h"

#include <algorithm>

#include "core/diagnosis/answer/brief.h"
#include "core/diagnosis/answer/lead.h"
#include "core/diagnosis/follow_up/follow_up_words.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/permission/permission_words.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/remedy/steps/case_fixes.h"
#include "ui/document/checks.h"
#include "ui/document/demo.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/scan_words.h"
#include "ui/document/shown_affected.h"
#include "ui/plan/quick_rebuild.h"
#include "ui/timeline/painted_log.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using BarButton = BarWords::Button;

/// Some of core's sentences are headings, and come without a full stop.
QString closedParagraphOf(QStringList sentences)
{
    for (QString& each : sentences) {
        if (!each.isEmpty() && !QStringView(u".?!…。？！").contains(each.back())) {
            each = localized(core::sentence(TR("%1."), {core::arg::words(each.toStdString())}));
        }
    }
    return paragraphOf(sentences);
}

BarButton buttonFor(core::BriefOffer offer)
{
    switch (offer) {
    case core::BriefOffer::Plan:
        return BarButton::Plan;
    case core::BriefOffer::ShowFix:
        return BarButton::ShowFix;
    case core::BriefOffer::CheckAgain:
        return BarButton::CheckAgain;
    case core::BriefOffer::None:
        break;
    }
    return BarButton::None;
}

void setHeadline(BarWords& words, const core::Phrase& headline)
{
    words.headline = localized(headline.whole());
    words.leadSize = headline.rest.empty() ? 0 : localized(headline.lead).size();
}

BarWords wordsOfBrief(const core::Brief& brief)
{
    BarWords words{.look = lookOf(brief.rating),
                   .details = localizedAll(brief.details),
                   .adviceText = localized(brief.advice),
                   .steps = localizedAll(brief.steps),
                   .notChecked = localizedAll(brief.notChecked),
                   .hasFinding = brief.hasFinding,
                   .button = buttonFor(brief.offer),
                   .loss = localizedAll(brief.losses),
                   .givenUp = localized(brief.givenUp),
                   .keepsAdvice = brief.adviceLimitsAllClear};
    setHeadline(words, brief.headline);
    return words;
}

core::Brief briefSoFar(const Document& document)
{
    const SharedAssessment result = Checks::of(document).assessment();
    core::Coverage coverage = Checks::of(document).coverage();
    if (!Checks::of(document).isAssessed()) {
        coverage.progress = core::Coverage::Progress::Reading;
    } else if (result != nullptr && result->verdict.problem.severity && result->steps.empty()) {
        coverage.progress = core::Coverage::Progress::Stopped; // during the rehearsal
    }

    core::Brief brief = core::briefOf(Checks::of(document).verdict(), coverage,
                                      result != nullptr ? std::span(result->steps) : std::span<const core::Step>(),
                                      [](const core::Text& text) { return localized(text).toStdString(); });
    if (result != nullptr && result->verdict.notice) {
        brief.details.push_back(core::fixesOf(result.get()).fixOf(result->findings[*result->verdict.notice]).how);
    }
    return brief;
}

std::vector<const core::CaseIncident*> incidentsInView(const Document& document, const core::Assessment& result)
{
    return document.caseMap().incidentsIn(result, document.isLogDir() ? document.scope() : Scope{});
}

/// The worst problem of the open partition on any broker; null if none is known.
const core::CaseIncident* problemOfAnyReplica(const Document& document)
{
    const SharedAssessment whole = Checks::of(document).caseAssessment();
    const CaseReplica* const open = document.openReplica();
    if (whole == nullptr || open == nullptr) {
        return nullptr;
    }
    const auto concerns = [&](std::size_t finding) {
        return core::lastName(whole->findings.at(finding).partition()) == open->name;
    };
    const auto found = std::ranges::find_if(whole->incidents, [&](const core::CaseIncident& incident) {
        return incident.isProblem() && std::ranges::any_of(incident.findings, concerns);
    });
    return found != whole->incidents.end() ? &*found : nullptr;
}

/// A headline names the first damage, which can hide a gap after it. Empty if there is none.
QString gapAfterCorruption(Document& document)
{
    const std::vector<core::HarmedRange> ranges = paintedLog(document).ranges;
    const auto corrupt = std::ranges::find(ranges, core::Harm::Corrupt, &core::HarmedRange::harm);
    const auto gap = std::ranges::find(ranges, core::Harm::Missing, &core::HarmedRange::harm);
    if (corrupt == ranges.end() || gap == ranges.end() || gap->from < corrupt->from) {
        return {};
    }
    return VerdictBar::tr("Offsets %1 to %2 are missing.").arg(formatOffset(gap->from), formatOffset(gap->to - 1));
}

void leadWith(const core::Headline& headline, BarContent& bar)
{
    const ProblemSign sign = signOf(headline.label);
    bar.label = localized(headline.label.banner);
    bar.mark = sign.mark;
    bar.words.look = sign.look;
    setHeadline(bar.words, headline.text);
}

void leadWith(const core::CaseIncident& problem, BarContent& bar)
{
    leadWith(core::Headline{core::phraseOf(problem.title), core::labelOf(problem.first)}, bar);
}

void chooseHeadline(Document& document, const core::Brief& brief, const BarPlace& place, BarContent& bar)
{
    const SharedAssessment result = Checks::of(document).assessment();
    if (result == nullptr) {
        return;
    }
    const std::vector<const core::CaseIncident*> inView = incidentsInView(document, *result);
    const bool showsPartOfCase = document.isLogDir() && document.scope() != Scope{};
    const core::Lead ofPart = showsPartOfCase
                                  ? core::leadOf(*result, document.caseMap().findingsIn(*result, document.scope()))
                                  : core::Lead();
    const core::Lead& lead = showsPartOfCase ? ofPart : result->lead;
    const bool showsAllReplicas = place.page == u"replicas" && document.partition() != nullptr;
    const core::CaseIncident* const ofAnother = showsAllReplicas ? problemOfAnyReplica(document) : nullptr;

    // An all-clear names what is in view if other parts of the case may have problems.
    const core::Text part = core::sentence("%1", {core::arg::words(document.scopeTitle().toStdString())});
    const bool isPartOfMore = document.partition() != nullptr &&
                              (document.caseMap().brokers.size() > 1 || !Checks::of(document).caseProblems().empty());

    if (!lead.problems.empty()) {
        leadWith(lead.headline, bar);
        bar.words.leadSize = localized(lead.headline.text.lead).size();
        bar.words.headline =
            paragraphOf({bar.words.headline, showsAllReplicas ? gapAfterCorruption(document) : QString()});
    } else if (ofAnother != nullptr) {
        leadWith(*ofAnother, bar);
        bar.words.adviceText.clear();
    } else if (document.isLogDir() && result->verdict.problem.severity) {
        bar.words = wordsOfBrief(core::briefOfSoundPart(*result, inView, part));
    } else if (bar.words.look == Look::Ok && core::isAllClearOfCopy(result.get())) {
        bar.words = wordsOfBrief(core::briefOfRepairedCopy());
    } else if (bar.words.look == Look::Ok && isPartOfMore) {
        setHeadline(bar.words, core::allClearOfPart(part, brief.givenUp));
    }
    if (bar.words.look == Look::Ok && !result->verdict.problem.severity && lead.headline.colour) {
        bar.words.look = lookOf(*lead.headline.colour);
    }
}

/// Returns the sentence on the records that need a follow-up, unless it has gone into the headline.
QString addRepairs(Document& document, BarContent& bar)
{
    const std::vector<core::FollowUp>& followUps = ShownAffected::of(document).followUps();
    QString total = localized(core::followUpTotal(followUps));
    if (bar.words.look != Look::Ok) {
        return total;
    }

    const SharedAssessment result = Checks::of(document).assessment();
    const bool hasJustRepaired = document.hasWritten() && result != nullptr && result->followUps != nullptr &&
                                 !result->followUps->repairs.empty();
    const bool followsRepair =
        std::ranges::count(followUps, core::FollowUp::Source::Repair, &core::FollowUp::source) > 0;
    if (hasJustRepaired || followsRepair) {
        bar.label = VerdictBar::tr("REPAIRED");
        // The user has just seen the plan's one figure for the loss, which the follow-up repeats.
        const QString givenUp = hasJustRepaired && followsRepair ? QString() : bar.words.givenUp;
        const QString lead = VerdictBar::tr("%1 has no problem now.").arg(document.scopeTitle());
        bar.words.headline = paragraphOf({lead, givenUp});
        bar.words.leadSize = lead.size();
    }
    if (!total.isEmpty()) {
        if (bar.words.leadSize == 0) {
            bar.words.leadSize = closedParagraphOf({bar.words.headline}).size();
        }
        bar.words.headline = closedParagraphOf({bar.words.headline, total});
    }
    return {};
}

core::StartPermission permissionInBar(const Document& document)
{
    const Checks& checks = Checks::of(document);
    // The steps can still add a hold.
    const SharedAssessment whole = checks.caseAssessment();
    if (whole != nullptr && checks.usesCaseAssessment() && checks.isAssessed()) {
        return core::toldPermission(*whole);
    }

    // After a repair only the open partition is checked again. That allows no start, and ends no hold of another.
    if (!document.starts().isChanged()) {
        for (const CaseProblem& problem : checks.caseProblems()) {
            if (!problem.holds.brokers.empty()) {
                return problem.holds;
            }
        }
    }
    return {};
}

/// "This log will load, but …" repeats the problem that the first line names.
bool onlyKeepsAProblem(const core::NextStartup& startup)
{
    const bool loadsWithProblem = startup.rating != core::Rating::Healthy && startup.rating != core::Rating::Blocked;
    const bool warnsOfTruncation = std::ranges::count(startup.details, startup.lossSentence) > 0;
    return loadsWithProblem && startup.remaining > 0 && !warnsOfTruncation;
}

/// Returns what the second line says of the next start, after the warning that it may set.
QString addStart(const Document& document, BarContent& bar)
{
    const Checks& checks = Checks::of(document);
    StartWords& start = bar.words.start;
    const bool isPredicted = document.partition() != nullptr && start.look != Look::Info && checks.isAssessed();
    if (document.starts().isChanged()) {
        start.headline = VerdictBar::tr("%1 (assumed)").arg(start.headline);
    }
    const core::NextStartup& startup = checks.verdict().startup;
    const bool startDoesHarm = start.look == Look::Block || startup.lostRecords > 0;
    QString predicted = isPredicted && (startDoesHarm || !onlyKeepsAProblem(startup)) ? start.headline : QString();

    // A partition that was opened alone has no permission.
    const core::StartPermission permission = permissionInBar(document);
    if (permission.brokers.empty() && isPredicted && startDoesHarm) {
        bar.warning = closedParagraphOf({predicted});
        return {};
    }
    if (permission.brokers.empty()) {
        return predicted;
    }
    const std::vector<core::Text> sentences = core::permissionSentences(permission);
    start.details = localizedAll(sentences) << start.headline << start.details;
    start.headline = localized(core::permissionHeadline(permission));

    if (permission.state() == core::StartState::Safe) {
        // Below a problem, leave to start would read as an all-clear.
        return bar.words.look == Look::Ok && bar.elsewhere.isEmpty() ? start.headline : predicted;
    }
    if (permission.state() == core::StartState::Unknown) {
        // As in the terminal, an all-clear of files that were read in full raises no doubt.
        const SharedAssessment whole = checks.caseAssessment();
        const bool isTold = whole == nullptr || !core::shownPermission(*whole).empty();
        return isTold && !document.isLive() ? start.headline : predicted;
    }
    start.look = std::min(start.look, Look::Loss);
    bar.warning = start.headline;

    // Beside a total, the figure in the full reason would read as further records. Otherwise that reason is often the
    // headline itself.
    const SharedAssessment whole = checks.caseAssessment();
    const bool followsTotal = whole != nullptr && checks.usesCaseAssessment() && whole->lead.headline.isTotal;
    const core::Text brief = followsTotal ? core::briefReasonOfHold(*whole) : core::Text();
    const QString reason = localized(brief.empty() ? core::phraseOf(sentences.front()).rest : brief);
    return bar.words.headline.contains(reason) ? QString() : reason;
}

void chooseButton(const Document& document, const QuickRebuild& rebuild, const BarPlace& place, BarWords& words)
{
    const Checks& checks = Checks::of(document);
    const SharedAssessment result = checks.assessment();
    const bool canWrite = result != nullptr && document.isOnDisk() && !document.isLive();
    const bool planTakesReplica =
        canWrite && words.button == BarButton::ShowFix && !core::partitionsNeedingReplica(*result).empty();
    if (planTakesReplica || (canWrite && place.chosenPartitions > 1)) {
        words.button = BarButton::Plan;
        words.count = place.chosenPartitions;
    }
    if (isOnFailingDisk(document) && (words.button == BarButton::Plan || checks.verdict().problem.severity)) {
        words.button = BarButton::ShowFix;
    }
    if (words.button == BarButton::Plan && !document.isOnDisk()) {
        words.button = BarButton::ShowFix;
    }

    if (const RebuildOffer offer = rebuild.offerForAll(); words.button == BarButton::Plan && !offer.ids.empty()) {
        words.button = BarButton::Rebuild;
        words.count = pluralCount(offer.files);
    }
    if (words.look == Look::Ok && checks.isAssessed() && isInExercise(document.path())) {
        words.button = BarButton::NextExercise;
    }
}

bool pageHasButton(const Document& document, const QString& page, BarButton button)
{
    if (page == u"replicas" && document.replicasOfPartition().size() > 1) {
        return button == BarButton::Plan || button == BarButton::ShowFix;
    }
    return (button == BarButton::ShowFix && (page == u"health" || page == u"overview")) ||
           (button == BarButton::Rebuild && page == u"indexes");
}

/// What limits the verdict, or what the user should know before the button.
QString remarkOn(const Document& document, const BarContent& bar)
{
    const Checks& checks = Checks::of(document);
    const BarWords& words = bar.words;
    if (words.keepsAdvice || document.isLive() || !checks.isAssessed()) {
        return words.adviceText;
    }
    if (words.look == Look::Info && !words.hasFinding) {
        return words.details.value(0);
    }
    if (words.button == BarButton::Rebuild) {
        return VerdictBar::tr("The rebuild loses nothing, and can be undone.");
    }

    const SharedAssessment result = checks.assessment();
    if (document.isLogDir() && result != nullptr && bar.warning.isEmpty()) {
        return localized(core::phraseOf(result->summary).lead); // the Overview has the steps and the caveats
    }
    const auto problems =
        std::ranges::count(checks.verdict().incidents, core::Incident::Kind::Problem, &core::Incident::kind);
    if (document.partition() != nullptr && problems > 1) {
        return VerdictBar::tr("%Ln more problem(s).", nullptr, static_cast<int>(problems - 1));
    }

    // Beside a follow-up or problems elsewhere, the advice could say that there is nothing to do.
    const bool isPlainAllClear =
        words.look == Look::Ok && bar.elsewhere.isEmpty() && (result == nullptr || result->followUps == nullptr);
    return isPlainAllClear ? words.adviceText : QString();
}

BarContent contentOfQuestion(const Document& document, const core::Assessment& result)
{
    const core::SourceQuestion& question = *result.question;
    BarContent bar{.secondLine = localized(question.meanwhile),
                   .yes = localized(question.yes),
                   .no = localized(question.no),
                   .offersReport = true};
    bar.words = {.headline = localized(question.question),
                 .details = {localized(question.reason), bar.yes + QStringLiteral(": ") + localized(question.ifYes),
                             bar.no + QStringLiteral(": ") + localized(question.ifNo)},
                 .adviceText = bar.secondLine,
                 .notChecked = localizedAll(result.verdict.notChecked),
                 .hasFinding = true};

    // A worse problem that holds with either answer must not disappear behind the question.
    const std::vector<const core::CaseIncident*> inView = incidentsInView(document, result);
    if (!inView.empty() && inView.front()->index < question.incident) {
        bar.warning = bar.words.headline;
        leadWith(*inView.front(), bar);
    }
    return bar;
}

} // namespace

BarContent barContentOf(Document& document, const QuickRebuild& rebuild, const BarPlace& place)
{
    const Checks& checks = Checks::of(document);
    const SharedAssessment result = checks.assessment();
    if (result != nullptr && result->question != nullptr &&
        document.statedSource() == core::StartOptions::Source::Auto) {
        return contentOfQuestion(document, *result);
    }

    const core::Brief brief = briefSoFar(document);
    BarContent bar{.words = wordsOfBrief(brief), .offersReport = !document.isPrediction()};
    bar.words.start = wordStart(checks.verdict().startup);
    bar.words.start.details += localizedAll(checks.verdict().startup.notes);
    bar.words.start.details.removeDuplicates();

    const bool listsAllProblems = place.page == u"overview" && !document.canGoUp();
    if (!listsAllProblems && checks.isAssessed()) { // until then, a button may come and push the link aside
        for (const CaseProblem& problem : checks.caseProblems()) {
            bar.elsewhere.push_back(problem.sign);
        }
    }
    chooseHeadline(document, brief, place, bar);
    const QString followUps = addRepairs(document, bar);
    const QString start = addStart(document, bar);
    chooseButton(document, rebuild, place, bar.words);
    if (const QString unread = ScanWords::notChecked(document); !unread.isEmpty()) {
        bar.words.details.prepend(unread);
        bar.words.adviceText = unread;
        bar.words.keepsAdvice = true;
    }

    bar.secondLine = closedParagraphOf({start, remarkOn(document, bar), followUps});
    if (bar.words.look == Look::Ok && !ShownAffected::of(document).followUps().empty()) {
        bar.words.look = Look::Info; // a green tick would say that nothing is left to do
    }
    if (pageHasButton(document, place.page, bar.words.button)) {
        bar.words.button = BarButton::None;
    }
    return bar;
}

} // namespace ui
