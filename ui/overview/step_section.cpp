// Where a button does what a command does, the command moves to the menu More.

#include "ui/overview/step_section.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/diagnosis/answer/answer_steps.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/records/record_actions.h"
#include "ui/records/step_export.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr qsizetype kLongestMenuText = 70;

class StepSectionWriter {
    Q_DECLARE_TR_FUNCTIONS(ui::Overview)

public:
    explicit StepSectionWriter(const CaseAnswer& answer)
        : answer_(answer)
    {
    }

    Section write(const core::AnswerSteps& steps)
    {
        if (steps.list.empty()) {
            return {};
        }
        section_.title = localized(steps.title);
        for (const core::AnswerStep& step : steps.list) {
            repairs_ += std::ranges::count_if(step.sources, [](const core::Step& each) { return bool(each.repair); });
        }

        for (const core::AnswerStep& step : steps.list) {
            section_.add(localized(step.heading), SectionLine::Style::Strong);
            if (!step.text.lead.empty()) {
                addStep(step);
            }
            addBelowStep(localized(step.hint), SectionLine::Style::Quiet);
            addBelowStep(localized(step.warning), SectionLine::Style::Strong);
        }
        return std::move(section_);
    }

private:
    void addStep(const core::AnswerStep& step)
    {
        const QString number = QString::fromStdString(step.number);
        section_.lines.push_back({.text = localized(core::followedBy(step.instruction(), step.outcome)),
                                  .remark = localized(core::followedBy(step.loses, step.note)),
                                  .number = number,
                                  .button = buttonOf(step.does)});

        if (step.does == core::StepDoes::Plan) {
            section_.lines.back().stressed = {localized(answer_.repairButton)};
            for (const core::Step& repair : repairs_ > 1 ? step.sources : std::span<const core::Step>()) {
                offerPlan(repair);
            }
            offerToCopy(step);
            return;
        }

        offerPlan(step.sources.front());
        offerRecords(step.sources.front(), number);
        if (!section_.lines.back().button.text.isEmpty() || addExportButtons(step.sources)) {
            offerToCopy(step);
        } else {
            addCommands(step);
        }
    }

    void addCommands(const core::AnswerStep& step)
    {
        for (const core::StepRun& run : step.runs) {
            addBelowStep(localized(run.label), SectionLine::Style::Plain);
            addBelowStep(QString::fromStdString(run.command), SectionLine::Style::Command);
        }
        addBelowStep(localized(step.setUp), SectionLine::Style::SmallPrint);
        addBelowStep(step.replays.empty() ? QString() : localized(core::replayLabel()), SectionLine::Style::SmallPrint);
        for (const std::string& replay : step.replays) {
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

    SectionOffer buttonOf(core::StepDoes does) const
    {
        // While the question is open, only its answer leads on, and no new check.
        if (!actsOnOpenFiles() || answer_.assessment->question != nullptr) {
            return {};
        }
        const auto trigger = [this](const char* id) {
            return [action = answer_.context.actions.action(QString::fromLatin1(id))] { action->trigger(); };
        };

        // The broker is down until the preview has answered, so that must not read everything again as Reload does.
        if (does == core::StepDoes::Preview) {
            return {"step.check", tr("Check now"),
                    [&document = answer_.context.document] { document.reloadChangedFiles(); }};
        }
        if (does == core::StepDoes::Check) {
            return {"step.check", tr("Check now"), trigger("file.reload")};
        }
        if (does == core::StepDoes::ShowGroups) {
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

    /// A step with a button keeps its commands in the menu, so that the next steps stay in view.
    void offerToCopy(const core::AnswerStep& step)
    {
        const auto offer = [&](const char* name, const QString& text, QStringList commands) {
            commands.removeAll(QString());
            if (!commands.isEmpty()) {
                section_.rareOffers.push_back({name, text.arg(QString::fromStdString(step.number)),
                                               [all = commands.join(u'\n')] { copyText(all); }});
            }
        };

        QStringList commands;
        for (const core::StepRun& run : step.runs) {
            commands << QString::fromStdString(run.command);
        }
        offer("step.copy", tr("Copy the Command of Step %1"), commands);

        QStringList replays;
        for (const std::string& replay : step.replays) {
            replays << QString::fromStdString(replay);
        }
        offer("step.copyReplay", tr("Copy the Replay Command of Step %1"), replays);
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
    std::ptrdiff_t repairs_ = 0;
};

} // namespace

Section stepSection(const CaseAnswer& answer, std::span<const core::Step> steps)
{
    const core::Assessment& assessment = *answer.assessment;
    core::StepsRequest request{.reader = core::AnswerReader::Window, .planButton = answer.repairButton};
    if (!steps.empty() && !answer.repairButton.empty()) {
        request.needingCopy = core::partitionsNeedingReplica(assessment);
    }
    return StepSectionWriter(answer).write(core::answerStepsOf(assessment, steps, request));
}

} // namespace ui
