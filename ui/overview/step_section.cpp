// core::listingOf() orders the steps and words them for a terminal. The window differs in two ways:
//   - The repairs that one plan does become one step, which names the button in the bar.
//     The window then checks again by itself.
//   - Where a button does what a command does, the command moves to the menu More.
//
// A listed step has several `places` if it is repeated for several hosts or partitions. A copy is the directory of
// another replica or a backup, from which a repair restores batches.

#include "ui/overview/step_section.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>

#include "core/base/phrase.h"
#include "core/diagnosis/answer_types/listed_steps.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/verdict_words.h"
#include "ui/records/record_actions.h"
#include "ui/records/step_export.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr qsizetype kLongestMenuText = 70;

bool isCorruptionOfLog(const core::Finding& finding)
{
    return core::isProblem(finding) && finding.has(core::Trait::CorruptLog | core::Trait::WrongCrc);
}

bool looksForCopy(const core::Step& step)
{
    return step.takesCopy || step.role == core::StepRole::OffersLoss;
}

/// A step begins with its partition, unless its text names that already.
QString instructionOf(const core::ListedStep& listed)
{
    const core::Step& step = listed.step();
    const std::string partition = core::lastName(step.partition);
    QString text = localized(step.text);
    if (listed.places.size() > 1 || step.isShared() || text.contains(escapedName(partition))) {
        return text;
    }
    return localized(core::sentence(TR("%1: %2"), {core::arg::path(partition), step.text}));
}

class StepSectionWriter {
    Q_DECLARE_TR_FUNCTIONS(ui::Overview)

public:
    explicit StepSectionWriter(const CaseAnswer& answer)
        : answer_(answer)
    {
    }

    Section write(const core::StepListing& listing)
    {
        if (listing.steps.empty()) {
            return {};
        }
        section_.title = localized(listing.title());
        setUp_ = localized(listing.setUp);
        const auto repairs = [](const core::ListedStep& each) { return each.step().repair != nullptr; };
        hasSeveralRepairs_ = std::ranges::count_if(listing.steps, repairs) > 1;

        const core::ListedStep* const onCopy = adviceOnCopy(listing);
        for (const core::ListedStep& listed : listing.steps) {
            if (isDoneByPlan(listed)) {
                if (needsPlanOfItsOwn(listed.step())) {
                    addPlannedSteps();
                }
                planned_.push_back(&listed.step());
                continue;
            }
            const bool onlyChecksAgain =
                listed.step().text == core::sentence(TR("Check again.")) && listed.step().note.empty();
            if (onlyChecksAgain && !planned_.empty()) {
                continue;
            }

            // An export between two repairs comes before their common plan.
            if (listed.step().kind != core::StepSpec::Export) {
                addPlannedSteps();
            }
            section_.add(localized(listed.heading), SectionLine::Style::Strong);
            if (!listed.step().text.empty()) {
                addStep(listed);
            }
            if (&listed == onCopy) {
                addBelowStep(tr("To restore the records from a copy, click %1.").arg(answer_.repairButton),
                             SectionLine::Style::Quiet);
            }
        }
        addPlannedSteps();
        return std::move(section_);
    }

private:
    bool isDoneByPlan(const core::ListedStep& listed) const
    {
        using Verb = core::RepairRequest::Verb;
        const core::Step& step = listed.step();
        const bool repairsInPlace =
            step.repair != nullptr && (step.repair->verb == Verb::Findings || step.repair->verb == Verb::Rebuild);
        const bool precedesItsLoss = looksForCopy(step) && listed.number.ends_with('a');
        return !answer_.repairButton.isEmpty() && (repairsInPlace || step.takesCopy || precedesItsLoss);
    }

    /// A plan does the first repair and the losses after it. Any other repair is planned once that has run.
    bool needsPlanOfItsOwn(const core::Step& step) const
    {
        const auto repairs = [](const core::Step* each) { return each->repair != nullptr; };
        return repairs(&step) && !step.repair->acceptLoss && std::ranges::any_of(planned_, repairs);
    }

    /// Alternatives keep their letters, as in 2a and 2b.
    QString nextNumber(const std::string& listed)
    {
        const bool isAlternative = listed.ends_with('a') || listed.ends_with('b');
        count_ += listed.ends_with('b') ? 0 : 1;
        return QString::number(count_) + (isAlternative ? QString::fromStdString(listed).right(1) : QString());
    }

    QString clickSentence() const
    {
        std::set<std::string> partitions;
        for (const core::Step* const step : planned_) {
            for (const std::size_t index : step->incidents) {
                const core::CaseIncident& incident = answer_.assessment->incidents.at(index);
                partitions.insert(core::lastName(answer_.finding(incident.first.fix).partition()));
                for (const std::size_t repeat : incident.repeats) {
                    partitions.insert(core::lastName(answer_.finding(repeat).partition()));
                }
            }
        }

        const QString& button = answer_.repairButton;
        const bool repairsRootFiles = partitions.empty() || partitions.contains(std::string());
        if (repairsRootFiles) {
            return tr("Click %1 to repair the files.").arg(button);
        }
        if (partitions.size() == 1) {
            return tr("Click %1 to repair %2.").arg(button, escapedName(*partitions.begin()));
        }
        return tr("Click %1 to repair %2 partitions.").arg(button, formatCount(partitions.size()));
    }

    /// What the plan does, if it loses nothing.
    QStringList plannedWork() const
    {
        QStringList sentences;
        for (const core::Step* const step : planned_) {
            if (!step->takesCopy) {
                sentences << localized(core::sentenceOf(*step));
            } else if (step->partition.empty()) {
                sentences << tr("If another broker or a backup has these partitions, add copies of them to the plan.");
            } else {
                sentences << tr("If another broker or a backup has %1, add a copy of it to the plan.")
                                 .arg(escapedName(core::lastName(step->partition)));
            }
        }
        return sentences;
    }

    QStringList plannedLosses() const
    {
        // No step names what is gone already, but the plan counts it among its losses.
        QStringList sentences{localized(core::destroyedSentence(answer_.assessment->verdict.affected()))};
        bool copyHelps = false;
        for (const core::Step* const step : planned_) {
            // Every repair has one caveat, on its risk, which the loss replaces. Further ones are worth reading.
            const bool isSpecial = step->caveats.size() > (step->repair != nullptr ? 1U : 0U) && !step->takesCopy;
            sentences << localized(isSpecial ? step->text : core::Text()) << localized(step->note);

            copyHelps = copyHelps || looksForCopy(*step);
            if (!step->loses.empty() && std::exchange(copyHelps, false)) {
                sentences << tr("Unless you add a copy from another broker or a backup, you lose %1")
                                 .arg(localized(core::arg::afterComma(step->loses)));
            } else if (!step->loses.empty()) {
                sentences << localized(core::lossSentence(step->loses));
            }
        }
        return sentences;
    }

    void addPlannedSteps()
    {
        if (planned_.empty()) {
            return;
        }
        const bool loses = std::ranges::any_of(planned_, [](const core::Step* each) { return !each->loses.empty(); });
        QStringList remarks = loses ? plannedLosses() : plannedWork();
        if (loses && std::ranges::any_of(answer_.assessment->findings, isCorruptionOfLog)) {
            remarks << tr("The plan first offers to export what is still readable.");
        }
        remarks.removeDuplicates();
        const QString number = nextNumber({});
        section_.lines.push_back(
            {.text = paragraphOf({clickSentence(), loses ? tr("The repair can be undone.") : QString()}),
             .stressed = {answer_.repairButton},
             .remark = paragraphOf(remarks),
             .number = number});

        QStringList commands;
        for (const core::Step* const step : std::exchange(planned_, {})) {
            // A command with a placeholder for the copy is an alternative, and would not run among the others.
            commands << QString::fromStdString(step->takesCopy ? std::string() : step->command);
            if (hasSeveralRepairs_) {
                offerPlan(*step);
            }
        }
        offerToCopy(commands, number);
    }

    /// No step repairs records that nothing at hand has, but the plan takes a copy of them. Returns the advice that
    /// should say so, or null. It is the last, because the first may only say how to confirm the loss.
    const core::ListedStep* adviceOnCopy(const core::StepListing& listing) const
    {
        const auto isPlanned = [this](const core::ListedStep& each) { return isDoneByPlan(each); };
        if (answer_.repairButton.isEmpty() || std::ranges::any_of(listing.steps, isPlanned)) {
            return nullptr;
        }

        const std::set<std::string> needy = core::partitionsNeedingReplica(*answer_.assessment);
        const auto found =
            std::find_if(listing.steps.rbegin(), listing.steps.rend(), [&needy](const core::ListedStep& each) {
                const core::Step& step = each.step();
                const bool isAdvice = step.kind == core::StepSpec::Own || step.kind == core::StepSpec::Hold;
                const bool comesBeforeStart = !step.needsCluster && !step.startsBroker;
                return isAdvice && comesBeforeStart && step.command.empty() &&
                       needy.contains(core::lastName(step.partition));
            });
        return found != listing.steps.rend() ? &*found : nullptr;
    }

    void addStep(const core::ListedStep& listed)
    {
        const core::Step& step = listed.step();
        const QString number = nextNumber(listed.number);
        const bool namesLoss = !step.command.empty() && !step.loses.empty();
        const core::Text loss = namesLoss ? core::lossSentence(step.loses) : core::Text();
        section_.lines.push_back({.text = instructionOf(listed),
                                  .remark = localized(core::followedBy(step.note, loss)),
                                  .number = number,
                                  .button = buttonOf(step)});
        offerPlan(step);
        offerRecords(step, number);

        if (!section_.lines.back().button.text.isEmpty() || addExportButtons(listed.places)) {
            QStringList commands;
            for (const core::Step& place : listed.places) {
                commands << QString::fromStdString(place.command);
            }
            offerToCopy(commands, number);
            offerToCopyReplays(listed, number);
            return;
        }

        if (!step.command.empty()) {
            addBelowStep(std::exchange(setUp_, {}), SectionLine::Style::SmallPrint);
        }
        for (const core::Step& place : listed.places) {
            addBelowStep(localized(listed.labelOf(place)), SectionLine::Style::Plain);
            addBelowStep(QString::fromStdString(place.command), SectionLine::Style::Command);
        }
        addReplays(listed);
    }

    void addReplays(const core::ListedStep& listed)
    {
        const std::vector<std::string> replays = listed.replays();
        addBelowStep(replays.empty() ? QString() : localized(core::replayLabel()), SectionLine::Style::SmallPrint);
        for (const std::string& replay : replays) {
            addBelowStep(QString::fromStdString(replay), SectionLine::Style::Command);
        }
    }

    void addBelowStep(const QString& text, SectionLine::Style style)
    {
        if (!text.isEmpty()) {
            section_.lines.push_back({.text = text, .style = style, .continuesStep = true});
        }
    }

    /// After a read error the steps go on with a copy, and a button would act on the failing disk.
    bool actsOnOpenFiles() const { return !answer_.assessment->stepsAreForOrigin && !answer_.isOnFailingDisk; }

    SectionOffer buttonOf(const core::Step& step) const
    {
        // While the question is open, only its answer leads on, and no new check.
        if (!actsOnOpenFiles() || answer_.assessment->question != nullptr) {
            return {};
        }
        const auto trigger = [this](const char* id) {
            return [action = answer_.context.actions.action(QString::fromLatin1(id))] { action->trigger(); };
        };

        // The broker is down until the preview has answered, so that must not read everything again as Reload does.
        if (core::commandOfStep(step).isSeglens("preview")) {
            return {"step.check", tr("Check now"),
                    [&document = answer_.context.document] { document.reloadChangedFiles(); }};
        }
        if (step.kind == core::StepSpec::Check || step.kind == core::StepSpec::Recheck) {
            return {"step.check", tr("Check now"), trigger("file.reload")};
        }
        if (step.kind == core::StepSpec::Groups) {
            return {"step.groups", tr("Show groups"), trigger("view.groups")};
        }
        return {};
    }

    /// Returns false unless all commands are exports that the window can do.
    bool addExportButtons(std::span<const core::Step> places)
    {
        std::vector<StepExport> exports;
        for (const core::Step& place : places) {
            std::optional<StepExport> wanted = exportOfStep(place, answer_.context.document);
            if (!wanted || answer_.assessment->stepsAreForOrigin) {
                return false;
            }
            exports.push_back(std::move(*wanted));
        }

        for (const StepExport& wanted : exports) {
            if (exports.size() > 1) {
                addBelowStep(shownName(wanted.fileName) + QStringLiteral(".jsonl"), SectionLine::Style::Quiet);
            }
            const auto run = [&records = *answer_.records, wanted] { records.exportForStep(wanted); };
            section_.lines.back().button = {"step.export", tr("Export records…"), run, "export"};
        }
        return true;
    }

    void offerToCopy(QStringList commands, const QString& number)
    {
        commands.removeAll(QString());
        if (!commands.isEmpty()) {
            section_.rareOffers.push_back({"step.copy", tr("Copy the Command of Step %1").arg(number),
                                           [text = commands.join(u'\n')] { copyText(text); }});
        }
    }

    /// A step with a button keeps its commands in the menu, so that the next steps stay in view.
    void offerToCopyReplays(const core::ListedStep& listed, const QString& number)
    {
        QStringList replays;
        for (const std::string& replay : listed.replays()) {
            replays << QString::fromStdString(replay);
        }
        if (!replays.isEmpty()) {
            section_.rareOffers.push_back({"step.copyReplay", tr("Copy the Replay Command of Step %1").arg(number),
                                           [text = replays.join(u'\n')] { copyText(text); }});
        }
    }

    /// For a repair that the bar does not offer, or only along with others. The plan opens without the step's consent
    /// to lose records, which only the user can give.
    void offerPlan(const core::Step& step)
    {
        if (step.repair != nullptr && !answer_.assessment->stepsAreForOrigin) {
            const auto plan = [&pages = answer_.context.pages, request = step.repair] {
                pages.planRepair(core::withChoices(*request, {}, /*givesUp=*/false));
            };
            const QString work = localized(core::sentence("%1", {core::arg::clause(core::phraseOf(step.text).lead)}))
                                     .left(kLongestMenuText);
            section_.rareOffers.push_back({"step.plan", tr("Plan Only: %1…").arg(work), plan});
        }
    }

    /// The records that a step exports can be shown, if their replica is among the open files.
    void offerRecords(const core::Step& step, const QString& number)
    {
        if (step.kind != core::StepSpec::Export || step.incidents.empty() || !actsOnOpenFiles()) {
            return;
        }
        const core::Finding& fix = answer_.finding(answer_.assessment->incidents.at(step.incidents.front()).first.fix);
        const std::optional<core::TextArg> from = core::factOf(fix, "offset");
        if (!from || answer_.map->find(fix.partition()) == nullptr) {
            return;
        }

        const auto show = [context = answer_.context, dir = fix.partition(), offset = from->number] {
            showFilteredRecords(context, dir, QStringLiteral("offset >= %1").arg(offset));
        };
        section_.rareOffers.push_back({"step.records", tr("Show the Records of Step %1").arg(number), show});
    }

    const CaseAnswer& answer_;
    Section section_{.name = "overview.steps"};
    std::vector<const core::Step*> planned_; // that wait for their common line
    QString setUp_;                          // what the commands need; it stands above the first
    bool hasSeveralRepairs_ = false;
    int count_ = 0;
};

} // namespace

Section stepSection(const CaseAnswer& answer, std::span<const core::Step> steps)
{
    return StepSectionWriter(answer).write(core::listingOf(steps));
}

} // namespace ui
