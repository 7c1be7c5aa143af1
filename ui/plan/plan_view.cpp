#include "ui/plan/plan_view.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QProgressBar>
#include <QTableView>

#include "core/health/replicas/replica_survey.h"
#include "core/repair/planner/case_repair.h"
#include "ui/bytes/diff_panel.h"
#include "ui/document/actions.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/look/elided_label.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/plan_checks.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/plan/plan_topic_id.h"

namespace ui {

namespace {

constexpr int kRecheckMs = 1000; // a broker may start, files may change

} // namespace

PlanView::PlanView(const ViewContext& context, QWidget* parent, bool belowReplicas)
    : View(context, parent)
    , belowReplicas_(belowReplicas)
    , model_(new PlanStepsModel(this))
{
    setObjectName(belowReplicas ? QStringLiteral("replicas.plan") : QStringLiteral("plan"));
    setFocusPolicy(Qt::ClickFocus); // the page hands the focus on to its proxy
    build();
    connectActions();
    recheck_.setInterval(kRecheckMs);
    connect(&recheck_, &QTimer::timeout, this, &PlanView::checkNow);
    if (!belowReplicas) {
        connect(&context_.pages, &Pages::repairRequested, this, &PlanView::startAnew);
    }
    Document& document = context_.document;
    connect(&document, &Document::glanceReady, this, &PlanView::takeGlance);
    // Queued, so that the check for the new choices has begun.
    connect(&document, &Document::settingsChanged, this, &PlanView::takeSettings, Qt::QueuedConnection);
    for (const auto progressed : {&Document::stageChanged, &Document::settingsReady, &Document::assessed}) {
        connect(&document, progressed, this, &PlanView::takeStage, Qt::QueuedConnection);
    }
    connect(&document.starts(), &Starts::contextChanged, this, &PlanView::takeSettings, Qt::QueuedConnection);
    connect(&document, &Document::verdictChanged, this, &PlanView::refreshButtons);
    connect(&document, &Document::filesChanged, this, &PlanView::checkNow);
    connect(&document, &Document::filesChanged, this, &PlanView::lookAhead);
    connect(&document, &Document::jobFinished, this, &View::loadedChanged, Qt::QueuedConnection);
    connect(&document, &Document::jobStarted, this, [this](JobHandle* job) {
        if (isBusy() && job_.isNull()) {
            job_ = job;
            connect(job, &JobHandle::progressed, progress_, &QProgressBar::setValue);
        }
    });
    connect(&context_.preferences, &Preferences::changed, this, [this] {
        checkNow(); // the backup folder may be another one
        retranslate();
    });
    startAnew();
    onRestyle(this, [this] { retranslate(); });
    setGround(this, Tint::Base);
}

void PlanView::connectActions()
{
    ActionRegistry& actions = context_.actions;
    actions.handle(
        QStringLiteral("repair.execute"), this, [this] { askToExecute(); },
        [this] { return canExecute() && (!belowReplicas_ || isVisible()); });
    actions.handle(
        QStringLiteral("repair.undo"), this, [this] { askToEnd(ChangeEnd::Undo); }, [this] { return canUndo(); });
    actions.handle(
        QStringLiteral("repair.savePlan"), this, [this] { savePlan(); }, [this] { return hasWork(); });
    actions.handle(
        QStringLiteral("edit.copyCommand"), this, [this] { copyCommand(); },
        [this] { return plan() != nullptr && !plan()->command.empty(); });
}

bool PlanView::isLoaded() const
{
    const bool planned = state_ == State::Ready && hasWork();
    return state_ != State::Planning && !isBusy() && (!lastChange() || outlook_) && (!planned || outcome_) &&
           !isComparingStep_ && bytes_->view().isLoaded();
}

std::string PlanView::backupRoot() const
{
    return backupRootOf(context_.preferences);
}

bool PlanView::isOfCase(const RepairRequest& way) const
{
    const Document& document = context_.document;
    const auto replicasDiffer = [checked = document.assessment()] { return checked && !checked->replicas.empty(); };
    return document.hasGlance() && document.glance().opened.logDirs != nullptr && isStaged(way) &&
           (belowReplicas_ || document.isLogDir() ||
            (way.ids.empty() ? replicasDiffer() : core::restoresFromReplicas(way)));
}

bool PlanView::isOfSeveral() const
{
    return context_.document.isLogDir() || isOfCase(way());
}

std::vector<std::string> PlanView::dirs() const
{
    if (!context_.pages.repairDirs().empty() || plan() == nullptr) {
        return context_.pages.repairDirs();
    }
    std::set<std::string> changed;
    for (const core::PlanStep& step : plan()->steps) {
        changed.insert(step.dir);
    }
    changed.erase("");
    return {changed.begin(), changed.end()};
}

std::set<std::string> PlanView::casePartitions() const
{
    if (const core::PartitionDir* const partition = context_.document.partition()) {
        return wholeCase_ ? std::set<std::string>() : std::set{partition->dir};
    }
    std::set<std::string> names;
    for (const std::string& dir : context_.pages.repairDirs()) {
        names.insert(core::lastName(dir));
    }
    return names;
}

QString PlanView::partitionName() const
{
    const std::set<std::string> names = casePartitions();
    if (isOfCase(way()) && names.empty()) {
        return tr("this case");
    }
    if (!context_.document.isLogDir()) {
        return context_.document.title();
    }
    const std::vector<std::string> several = isOfCase(way()) ? std::vector(names.begin(), names.end()) : dirs();
    return several.empty()       ? tr("this case")
           : several.size() == 1 ? escapedName(several.front())
                                 : tr("%Ln partition(s)", nullptr, static_cast<int>(several.size()));
}

int PlanView::stepCount() const
{
    return model_->onCount();
}

bool PlanView::hasWork() const
{
    return stepCount() > 0 || (plan() != nullptr && plan()->steps.empty() && !plan()->isEmpty());
}

core::RepairPlan PlanView::chosenPlan() const
{
    core::Settings settings = context_.document.settings();
    settings.release = context_.document.starts().release();
    return chooseSteps(*plan(), model_->on(), settings);
}

bool PlanView::isInArchive() const
{
    const Document& document = context_.document;
    return document.hasGlance() && document.glance().opened.archive != nullptr;
}

bool PlanView::canExecute() const
{
    return state_ == State::Ready && hasWork() && checks_->allOk() && question_.isNull();
}

bool PlanView::canUndo() const
{
    return !isBusy() && question_.isNull() && lastChange() && outlook_ && !outlook_->undo &&
           !isOnFailingDisk(context_.document);
}

bool PlanView::canResume() const
{
    return !isBusy() && question_.isNull() && lastChange() && outlook_ && !outlook_->resume &&
           !isOnFailingDisk(context_.document);
}

void PlanView::planAgain()
{
    if (!isBusy()) {
        replan_ = true;
        if (change_) { // its choices were for the files as they were before
            asked_ = asked_ && !(isStaged(request_) && state_ == State::Done);
            way_ = request_.acceptLoss && asked_ ? 1 : 0;
            if (isOfCase(way()) && state_ == State::Done) { // the brokers now have what the copies had
                replicas_.clear();
            }
        }
        setChange(std::nullopt);
        copied_.clear();
        context_.document.reloadChangedFiles(); // takeGlance() goes on
    }
}

void PlanView::checkNow()
{
    if (state_ != State::Ready || !hasWork()) {
        return;
    }
    context_.document.run<Preflight>(
        this, QStringLiteral("preflight"), QString(),
        [planned = planned_, root = backupRoot()](const core::RunContext&) -> core::Result<Preflight> {
            return checkPlan(planned, root);
        },
        [this, plan = planned_.plan](const core::Result<Preflight>& result) {
            if (result && state_ == State::Ready && plan == planned_.plan) {
                planned_.checks = result.value();
                checks_->setLines(planned_.checks.lines);
                refreshButtons();
                context_.actions.refresh();
            }
        });
}

void PlanView::loadStep()
{
    const int row = table_->currentIndex().row();
    const auto step = static_cast<std::size_t>(row);
    const bool isOfDirectory = model_->isStep(row) && plan()->steps[step].file.empty();
    bytes_->view().setMessage(isOfDirectory ? tr("This step applies to the whole directory.") : QString());
    // Hidden files are compared when the user unfolds them, and changing ones when the change has ended.
    isComparingStep_ = model_->isStep(row) && !isOfDirectory && bytes_->isVisible() && !isBusy();
    if (!isComparingStep_) {
        context_.document.stop(this, QStringLiteral("step"));
        return;
    }

    using Shared = std::shared_ptr<const core::Difference>;
    context_.document.run<Shared>(
        this, QStringLiteral("step"), QString(),
        [planned = planned_, step, done = state_ == State::Done ? journals_ : std::vector<std::string>()](
            const core::RunContext& context) { return ui::loadStep(planned, step, done, context); },
        [this](const core::Result<Shared>& result) {
            if (!std::exchange(isComparingStep_, false)) {
                return;
            }
            if (result) {
                bytes_->view().setDifference({result.value()});
            } else if (result.error().code != core::Errc::Cancelled) {
                bytes_->view().setMessage(tr("Can't read the file: %1.").arg(localized(result.error().message())));
            }
            emit loadedChanged();
        });
}

void PlanView::copyCommand()
{
    if (plan() != nullptr) {
        copyText(QString::fromStdString(chosenPlan().command));
    }
}

void PlanView::savePlan()
{
    const QString name = QFileDialog::getSaveFileName(this, tr("Save the plan"),
                                                      tr("%1 plan.json").arg(partitionName()), tr("JSON (*.json)"));
    if (!name.isEmpty() && plan() != nullptr) {
        exportText(context_, name, {}, [text = planDocument(chosenPlan(), planned_)] { return text; });
    }
}

void PlanView::setState(State state)
{
    const bool wasBusy = isBusy();
    state_ = state;
    if (wasBusy != isBusy()) {
        loadStep();
    }
    if (state == State::Ready) {
        recheck_.start();
    } else {
        recheck_.stop();
    }
    refresh();
    emit loadedChanged();
}

QString PlanView::answer() const
{
    return answer_->text();
}

QString PlanView::losses() const
{
    return losses_->text();
}

QString PlanView::note() const
{
    return note_->text();
}

void PlanView::showEvent(QShowEvent* event)
{
    View::showEvent(event);
    prepare();
    context_.actions.refresh();
    focusNext();
}

void PlanView::prepare()
{
    if (state_ == State::Idle) {
        makePlan();
    }
}

void PlanView::focusNext()
{
    QWidget* next = stack_->currentWidget() == content_ ? table_ : stack_->currentWidget();
    next = topicId_->isVisibleTo(this) && wantsTopicId() ? topicId_->field() : next;
    // Not a button that writes without a question: the Enter that opened the page may be pressed once too often.
    const bool offersPlan = execute_->isVisibleTo(this) && execute_->isEnabled();
    for (QPushButton* button : {undo_, place_, again_}) {
        if (!offersPlan && button->isVisibleTo(this) && button->isEnabled()) {
            next = button;
            break;
        }
    }
    setFocusProxy(next); // whoever gives the focus to the page means this
    if (isVisible() && (!belowReplicas_ || change_)) {
        next->setFocus(Qt::OtherFocusReason);
    }
}

} // namespace ui
