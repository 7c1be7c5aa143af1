// The plan page: its ways, and how their plans are made.

#include <QApplication>
#include <QFileDialog>
#include <QTableView>

#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/look/words.h"
#include "ui/plan/plan_checks.h"
#include "ui/plan/plan_partitions.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/plan/plan_topic_id.h"
#include "ui/plan/plan_transfers.h"
#include "ui/plan/plan_view.h"
#include "ui/plan/plan_ways.h"

namespace ui {

void PlanView::setWays(std::vector<Way> ways)
{
    ways_ = std::move(ways);
    way_ = 0;
    typedTopicId_.reset();
    setChange(std::nullopt);
    copied_.clear();
}

/// The repair steps for what is in view, and for one replica the repairs for experts.
std::vector<PlanView::Way> PlanView::offeredWays() const
{
    using Verb = RepairRequest::Verb;
    const Document& document = context_.document;
    const SharedAssessment checked =
        wholeCase_ && document.caseAssessment() ? document.caseAssessment() : document.assessment();
    const std::set<std::string> names = document.isLogDir() ? casePartitions() : std::set<std::string>();
    const auto concerns = [&](const core::Finding& each) {
        return (aim_.empty() || each.id == aim_) && (names.empty() || names.contains(core::lastName(each.partition())));
    };
    std::vector<Way> ways;
    for (const core::Step* const step : checked ? repairSteps(*checked, concerns) : std::vector<const core::Step*>()) {
        ways.push_back({*step->repair, step->text});
    }
    const bool ofOne = !document.isLogDir() && !belowReplicas_;
    if (ways.empty()) { // a note, what startup would repair, or what needs a topic ID
        RepairRequest request{.verb = Verb::Findings, .ids = aim_.empty() ? std::set<std::string>() : std::set{aim_}};
        request.lossless = !ofOne || isOfCase(request) || (aim_.empty() && lacksRecords(document.findings()));
        ways.push_back({request});
    }
    for (const RepairRequest& request : ofOne ? expertRepairs(document.findings()) : std::vector<RepairRequest>()) {
        if (!request.acceptLoss || std::ranges::none_of(ways, [](const Way& way) { return way.request.acceptLoss; })) {
            ways.push_back({request, {}, true});
        }
    }
    return ways;
}

void PlanView::startAnew()
{
    if (isBusy()) {
        return; // the page shows what is being written
    }
    const std::optional<RepairRequest> wanted = belowReplicas_ ? std::nullopt : context_.pages.repairRequest();
    asked_ = wanted.has_value();
    aim_ = belowReplicas_ ? std::string() : context_.pages.repairAim();
    setWays({{wanted.value_or(RepairRequest{.verb = RepairRequest::Verb::Findings})}});
    makePlan();
}

void PlanView::takeGlance()
{
    const bool same = pathOnDisk(context_.document) == path_;
    const bool record = state_ == State::Done || state_ == State::Undone || (state_ == State::Failed && change_);
    if (isBusy() || (same && !replan_ && record)) {
        refresh(); // the record stays
        lookAhead();
        return;
    }
    if (!same) {
        asked_ = false;
        aim_.clear();
        setWays({{{.verb = RepairRequest::Verb::Findings}}});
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
    return source;
}

void PlanView::forgetPlans()
{
    planned_ = {};
    outcome_.reset();
    loaded_.clear();
    failure_.clear();
    refused_ = false;
    model_->setPlan(nullptr);
    transfers_->setPlan(planned_);
    bytes_->setExecuted(false);
    bytes_->setStep(0, nullptr);
    checks_->setLines({});
}

void PlanView::makePlan()
{
    Document& document = context_.document;
    replan_ = false;
    ++round_;
    for (Way& way : ways_) {
        way.planned.reset();
        way.failure.clear();
    }
    forgetPlans();
    path_ = pathOnDisk(document);
    if (belowReplicas_ ? !isVisible() || document.partition() == nullptr
                       : document.partition() == nullptr && (!document.isLogDir() || (!isVisible() && !asked_))) {
        setState(State::Idle);
        return;
    }
    if (isInArchive()) {
        failure_ = tr("the files are in an archive and cannot be modified; extract it first");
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
        setWays(offeredWays());
    }
    chooseWay(way_);
}

void PlanView::takeStage()
{
    (waiting_ && state_ == State::Planning) ? makePlan() : refresh();
}

void PlanView::chooseWay(std::size_t way)
{
    if (way >= ways_.size() || isBusy() || waiting_ || !context_.document.hasSettings()) {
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
                                                 ways_[way].outcome.reset();
                                             } else if (context_.document.stage() == Document::Stage::Opening) {
                                                 return; // a reload stopped it, and takeGlance() goes on
                                             } else {
                                                 ways_[way].failure = localized(result.error().message());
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
    emit outcomeChanged();
}

void PlanView::showPlan()
{
    const Way& way = ways_[way_];
    if (!way.failure.isEmpty()) {
        failure_ = way.failure;
        setState(State::Failed);
        return;
    }
    if (way.planned) {
        planned_ = *way.planned;
        loaded_.assign(planned_.plan->steps.size(), nullptr);
        model_->setPlan(planned_.plan);
        model_->setChoosable(isChoosable(*planned_.plan) && way.request.verb == RepairRequest::Verb::Rebuild);
        fitColumns();
        checks_->setLines(planned_.checks.lines);
        transfers_->setPlan(planned_);
        if (isOfSeveral() && !isOfCase(way.request)) {
            partitions_->setPlan(dirs(), planned_.plan.get());
        }
    }
    setState(State::Ready);
    lookAhead();
    lookAfter();
    if (model_->rowCount() > 0) { // the bytes of a root file say least about the repair
        const auto first =
            std::ranges::find_if(plan()->steps, [](const core::PlanStep& step) { return step.segment.has_value(); });
        const auto row = first != plan()->steps.end() ? first - plan()->steps.begin() : 0;
        table_->setCurrentIndex(model_->index(static_cast<int>(row), PlanStepsModel::kStep));
    }
    if (const QWidget* const focus = QApplication::focusWidget();
        !topicId_->isAncestorOf(focus) && !wayCards_->isAncestorOf(focus)) {
        focusNext();
    }
}

/// The directory that the chosen steps leave is checked in memory, and its start predicted.
void PlanView::lookAfter()
{
    outcome_.reset();
    emit outcomeChanged();
    if (state_ != State::Ready || plan() == nullptr || !context_.document.hasSettings() ||
        (plan()->steps.empty() && isOfCase(way()))) {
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

StartWords PlanView::withPlan() const
{
    const bool ahead = (state_ == State::Ready || state_ == State::Executing) && plan() != nullptr && stepCount() > 0;
    if (!ahead) {
        return {};
    }
    if (outcome_ && *outcome_) {
        return wordOutcome(outcome_->value(), *plan());
    }
    StartWords words;
    words.headline = outcome_ ? tr("not known") : tr("calculating");
    if (outcome_) {
        words.details.push_back(localized(outcome_->error().message()));
    }
    return words;
}

void PlanView::planPlace()
{
    setWays({{{.verb = RepairRequest::Verb::Place, .output = copied_}}});
    asked_ = true; // or else the findings would choose the ways again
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
    Way& way = ways_[way_];
    way.request.output = core::joinPath(encodedName(parent), context_.document.partition()->dir);
    way.planned.reset();
    way.failure.clear();
    chooseWay(way_);
}

} // namespace ui
