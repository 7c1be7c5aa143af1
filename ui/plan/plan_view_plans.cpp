// The plan page: what it is asked for, and how its plans are made.

#include <QApplication>
#include <QFileDialog>
#include <QTableView>
#include <QToolButton>

#include "core/io/spool.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/look/error_words.h"
#include "ui/look/words.h"
#include "ui/plan/plan_checks.h"
#include "ui/plan/plan_ladder.h"
#include "ui/plan/plan_partitions.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/plan/plan_topic_id.h"
#include "ui/plan/plan_transfers.h"
#include "ui/plan/plan_view.h"

namespace ui {

void PlanView::setRequest(RepairRequest request)
{
    request_ = std::move(request);
    replicas_ = request_.replicas;
    way_ = request_.acceptLoss ? 1 : 0;
    typedTopicId_.reset();
    setChange(std::nullopt);
    copied_.clear();
    files_->setChecked(false);
    resetWays();
}

void PlanView::resetWays()
{
    ++round_;
    ways_ = {Way{withChoices(request_, replicas_, false)}, Way{withChoices(request_, replicas_, true)}};
}

/// The repairs of the assessment for what is in view.
std::vector<const core::Step*> PlanView::advisedSteps() const
{
    const Document& document = context_.document;
    const SharedAssessment checked =
        wholeCase_ && document.caseAssessment() ? document.caseAssessment() : document.assessment();
    const std::set<std::string> names = document.isLogDir() ? casePartitions() : std::set<std::string>();
    const auto concerns = [&](const core::Finding& each) {
        return (aim_.empty() || each.id == aim_) && (names.empty() || names.contains(core::lastName(each.partition())));
    };
    return checked ? repairSteps(*checked, concerns) : std::vector<const core::Step*>();
}

/// The last stage is never chosen for the user.
RepairRequest PlanView::advisedRequest() const
{
    if (const std::vector<const core::Step*> steps = advisedSteps(); !steps.empty()) {
        return withChoices(*steps.front()->repair, {}, false);
    }
    // A note, what startup would repair, or what needs a topic ID.
    const Document& document = context_.document;
    RepairRequest request{.verb = RepairRequest::Verb::Findings,
                          .ids = aim_.empty() ? std::set<std::string>() : std::set{aim_}};
    request.lossless = document.isLogDir() || isOfCase(request) || (aim_.empty() && lacksRecords(document.findings()));
    return request;
}

void PlanView::setReplicas(const std::vector<std::string>& paths)
{
    if (paths != replicas_ && !isBusy()) {
        replicas_ = paths;
        resetWays();
        chooseWay(0); // with other replicas, the last stage gives up other records
    }
}

bool PlanView::copiesFromAddedReplica() const
{
    const bool ahead = state_ == State::Planning || state_ == State::Ready || state_ == State::Executing;
    return ahead && !replicas_.empty() && summary_ != nullptr && !summary_->copied.empty();
}

void PlanView::setGivingUp(bool givesUp)
{
    // Until the plan is rehearsed, the page shows what is expected of it.
    if (givesUp && summary_ != nullptr) {
        summary_ = std::make_shared<const core::PlanSummary>(summary_->givingUpTheRest());
    }
    chooseWay(givesUp ? 1 : 0);
}

void PlanView::startAnew()
{
    if (isBusy()) {
        return; // the page shows what is being written
    }
    const std::optional<RepairRequest> wanted = belowReplicas_ ? std::nullopt : context_.pages.repairRequest();
    asked_ = wanted.has_value();
    aim_ = belowReplicas_ ? std::string() : context_.pages.repairAim();
    setRequest(wanted.value_or(RepairRequest{.verb = RepairRequest::Verb::Findings}));
    makePlan();
}

void PlanView::takeGlance()
{
    const Document& document = context_.document;
    const CaseReplica* const open = document.openReplica();
    if (change_ && open != nullptr && !replica_.empty() && document.caseMap().find(replica_) == nullptr &&
        std::ranges::count(change_->dirs, open->name) > 0) { // the change has renamed it
        path_ = pathOnDisk(document);
        replica_ = open->dir;
    }
    const bool same = pathOnDisk(document) == path_;
    const bool record = state_ == State::Done || state_ == State::Undone || (state_ == State::Failed && change_);
    if (isBusy() || (same && !replan_ && record)) {
        refresh(); // the record stays
        lookAhead();
        loadStep();
        return;
    }
    if (!same) {
        asked_ = false;
        aim_.clear();
        setRequest({.verb = RepairRequest::Verb::Findings});
    }
    makePlan();
}

void PlanView::takeSettings()
{
    if (!isBusy() && !change_ && copied_.empty()) {
        makePlan();
    }
}

PlanSource PlanView::source(const RepairRequest& way) const
{
    const Document& document = context_.document;
    PlanSource source = planSourceOf(document, backupRoot());
    if (isOfCase(way)) {
        source.ofCase = casePartitions();
        source.subject = document.wholeCase();
        source.found = source.found != nullptr && document.usesCaseAssessment() ? document.caseAssessment() : nullptr;
    } else if (document.isLogDir()) {
        source.dirs = context_.pages.repairDirs();
    }
    // A broker that starts on a repaired copy sees the files of a crash.
    if (source.subject != nullptr && source.subject->hasLiveCopy()) {
        const std::shared_ptr<const core::Case> copied = source.subject;
        source.subject = std::make_shared<const core::Case>(copied->asCrashed());
        source.found = nullptr;
    }
    return source;
}

void PlanView::forgetPlans()
{
    planned_ = {};
    outcome_.reset();
    failure_.clear();
    refused_ = false;
    model_->setPlan(nullptr);
    transfers_->setPlan(planned_);
    loadStep();
    checks_->setLines({});
}

void PlanView::makePlan()
{
    Document& document = context_.document;
    replan_ = false;
    resetWays();
    summary_.reset();
    forgetPlans();
    path_ = pathOnDisk(document);
    replica_ = document.openReplica() != nullptr ? document.openReplica()->dir : std::string();
    const bool isOnShownPage = belowReplicas_ && parentWidget()->isVisible() && document.partition() != nullptr;
    if (belowReplicas_ ? !isOnShownPage || document.replicasOfPartition().size() < 2
                       : document.partition() == nullptr && (!document.isLogDir() || (!isVisible() && !asked_))) {
        setState(State::Idle);
        return;
    }
    if (isInArchive()) {
        const auto& archive = document.glance().opened.archive;
        failure_ = archive != nullptr && archive->isCollected
                       ? tr("the files are the collector's copy; the report has the steps for the broker's host")
                       : tr("the files are in an archive and cannot be modified; extract it first");
        setState(State::Failed);
        return;
    }
    if (document.isPrediction()) {
        failure_ = tr("this is a simulation of the log directory after startup; it does not exist on disk");
        setState(State::Failed);
        return;
    }
    waiting_ =
        !document.isAssessed() && (!asked_ || way().verb == RepairRequest::Verb::Findings || !document.hasSettings());
    if (waiting_) {
        setState(State::Planning);
        return;
    }
    if (!document.hasSettings()) {
        failure_ = tr("the check was stopped");
        setState(State::Failed);
        return;
    }
    if (!asked_) {
        request_ = advisedRequest();
        resetWays();
    }
    advisedLoss_ = {};
    for (const core::Step* const step : advisedSteps()) {
        advisedLoss_ = step->repair->acceptLoss ? step->loses : advisedLoss_;
    }
    chooseWay(way_);
}

void PlanView::takeStage()
{
    (waiting_ && state_ == State::Planning) ? makePlan() : refresh();
}

void PlanView::chooseWay(std::size_t way)
{
    if (isBusy() || waiting_ || !context_.document.hasSettings()) {
        return;
    }
    way_ = way;
    setChange(std::nullopt);
    copied_.clear();
    forgetPlans();
    if (ways_[way].planned || !ways_[way].failure.isEmpty()) {
        showPlan();
        return;
    }
    core::Spool::offerFolder(backupRoot());
    setState(State::Planning);
    suggestTopicId(ways_[way].request);
    context_.document.run<PlannedRepair>(this, QStringLiteral("plan"), tr("Planning the repair"),
                                         std::bind_front(ui::makePlan, source(ways_[way].request), ways_[way].request),
                                         [this, way, round = round_](const core::Result<PlannedRepair>& result) {
                                             if (round != round_ || way != way_ || state_ != State::Planning) {
                                                 return;
                                             }
                                             if (result) {
                                                 ways_[way].planned = result.value();
                                                 ways_[way].outcome = result.value().outcome;
                                             } else if (context_.document.stage() == Document::Stage::Opening) {
                                                 return; // a reload stopped it, and takeGlance() goes on
                                             } else {
                                                 ways_[way].failure = reasonText(result.error());
                                             }
                                             showPlan();
                                         });
}

void PlanView::takeOutcome(const core::Result<PlanOutcome>& outcome)
{
    outcome_ = outcome;
    if (stepCount() == std::ssize(plan()->steps)) {
        ways_[way_].outcome = outcome;
    }
    if (outcome) {
        partitions_->setRemaining(outcome.value().problems);
    }
    refresh();
}

void PlanView::showPlan()
{
    const Way& way = ways_[way_];
    const bool isChoosing = summary_ != nullptr && ladder_->isAncestorOf(QApplication::focusWidget());
    if (!way.failure.isEmpty()) {
        failure_ = way.failure;
        summary_.reset();
        setState(State::Failed);
        return;
    }
    if (way.planned) {
        planned_ = *way.planned;
        summary_ = planned_.summary;
        model_->setPlan(planned_.plan);
        model_->setChoosable(isChoosable(*planned_.plan) && way.request.verb == RepairRequest::Verb::Rebuild);
        checks_->setLines(planned_.checks.lines);
        transfers_->setPlan(planned_);
        if (isOfSeveral() && !isOfCase(way.request)) {
            partitions_->setPlan(dirs(), planned_.plan.get());
        }
        fitColumns();
    }
    setState(State::Ready);
    lookAhead();
    lookAfter();
    if (model_->rowCount() > 0) { // the bytes of a root file say least about the repair
        const auto rank = [](const core::PlanStep& step) {
            return step.file.ends_with(".log") ? 2 : step.segment ? 1 : 0;
        };
        const auto row = std::ranges::max_element(plan()->steps, {}, rank) - plan()->steps.begin();
        table_->setCurrentIndex(model_->index(static_cast<int>(row), PlanStepsModel::kStep));
    }
    if (!isChoosing && !topicId_->isAncestorOf(QApplication::focusWidget())) {
        focusNext();
    }
}

/// The directory that the chosen steps leave is checked in memory, and its start predicted.
void PlanView::lookAfter()
{
    outcome_.reset();
    if (state_ != State::Ready || plan() == nullptr || !context_.document.hasSettings() || planned_.refusal ||
        (plan()->isEmpty() && (isOfCase(way()) || showsStages()))) {
        return;
    }
    if (const auto known = ways_[way_].outcome; known && *known && stepCount() == std::ssize(plan()->steps)) {
        takeOutcome(*known);
        return;
    }
    context_.document.run<PlanOutcome>(
        this, QStringLiteral("outcome"), tr("Checking the result of the plan"),
        [source = source(way()), plan = chosenPlan(), parts = planned_.parts](const core::RunContext& context) {
            return planOutcome(source, parts != nullptr ? std::span(*parts) : std::span(&plan, 1), context);
        },
        [this, plan = planned_.plan](const core::Result<PlanOutcome>& result) {
            if (plan == planned_.plan && state_ != State::Done) {
                takeOutcome(result);
            }
        });
}

PlanOutlook PlanView::outlook() const
{
    const bool ahead = state_ == State::Planning ? summary_ != nullptr : state_ == State::Ready && hasWork();
    core::PlanStages stages = ladder_->stages();
    if (!isStaged(way())) { // the page has no steps 2 and 3 then
        stages.remedy = {};
    }
    if (state_ == State::Ready && !ahead && showsStages() && !stages.remedy.empty()) {
        return {tr("The records cannot be restored from these files alone."), localized(stages.remedy), Look::Loss};
    }
    return ahead ? wordOutlook(stages, asksFirst(), outcome_) : PlanOutlook();
}

void PlanView::planPlace()
{
    setRequest({.verb = RepairRequest::Verb::Place, .output = copied_});
    asked_ = true; // or else the findings would choose the request again
    makePlan();
}

std::string PlanView::knownTopicId(const RepairRequest& request) const
{
    const Document& document = context_.document;
    const std::string told = proposedTopicId(request, document.findings());
    const core::PartitionDir* partition = document.partition();
    if (!told.empty() || document.cluster() == nullptr || partition == nullptr || !partition->name) {
        return told;
    }
    const core::ClusterTopic* topic = document.cluster()->topicNamed(partition->name->topic);
    return topic != nullptr ? topic->id : std::string();
}

void PlanView::suggestTopicId(RepairRequest& request) const
{
    if (needsTopicId(request, context_.document.findings())) {
        request.topicId = typedTopicId_ ? *typedTopicId_ : knownTopicId(request);
    }
}

/// The plan follows what is typed, as soon as that is an id.
void PlanView::takeTopicId(const QString& id)
{
    typedTopicId_ = id.toStdString();
    bool changed = false;
    for (Way& way : ways_) {
        if (needsTopicId(way.request, context_.document.findings()) && way.request.topicId != *typedTopicId_) {
            way.planned.reset();
            way.failure.clear();
            changed = true;
        }
    }
    if (changed && !isBusy()) {
        chooseWay(way_);
    }
}

void PlanView::chooseOutput()
{
    const QString parent = QFileDialog::getExistingDirectory(this, tr("Folder for the copy"));
    if (parent.isEmpty() || isBusy() || !way().isCopy()) {
        return;
    }
    request_.output = core::joinPath(encodedName(parent), context_.document.partition()->dir);
    resetWays();
    chooseWay(way_);
}

} // namespace ui
