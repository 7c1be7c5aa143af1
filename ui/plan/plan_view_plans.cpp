// The plan page: what it is asked for, and how its plan is made. Every change of a choice, of the settings or of the
// files makes a new plan, so the one that runs is always the one that is shown.

#include <QApplication>
#include <QLineEdit>

#include "core/diagnosis/answer/lead.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/io/spool.h"
#include "core/remedy/repair/planner/case_repair.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/bytes/diff_panel.h"
#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/extract.h"
#include "ui/document/jobs.h"
#include "ui/plan/kept_copies.h"
#include "ui/plan/plan_files.h"
#include "ui/plan/plan_page.h"
#include "ui/plan/plan_strips.h"
#include "ui/plan/plan_table.h"
#include "ui/plan/plan_view.h"
#include "ui/widgets/error_words.h"

namespace ui {

void PlanView::startAnew()
{
    if (state() != State::Executing) { // otherwise the page shows what is being written
        setRequest(context_.pages.repairRequest());
        aim_ = context_.pages.repairAim();
        makePlan();
    }
}

void PlanView::setRequest(std::optional<core::RepairRequest> request)
{
    asked_ = std::move(request);
    aim_.clear();
    copies_ = asked_ ? asked_->replicas : std::vector<std::string>();
    recallsCopies_ = true;
    acceptsLoss_.reset();
    leftOut_.clear();
    typedTopicId_.reset();
}

void PlanView::takeGlance()
{
    const Document& document = context_.document;
    const CaseReplica* const open = document.openReplica();
    const bool wasRenamed = change_ && open != nullptr && !replica_.empty() &&
                            document.caseMap().find(replica_) == nullptr &&
                            std::ranges::count(change_->dirs, open->name) > 0;
    if (wasRenamed) {
        path_ = pathOnDisk(document);
        replica_ = open->dir;
    }

    const bool isSamePlace = pathOnDisk(document) == path_;
    if (state() == State::Executing || (isSamePlace && isRecord())) {
        loadStep();
        return;
    }
    if (!isSamePlace) {
        setRequest(std::nullopt);
    }
    makePlan();
}

void PlanView::takeSettings()
{
    if (state() != State::Executing && !isRecord()) {
        makePlan();
    }
}

bool PlanView::isOfCase(const core::RepairRequest& request) const
{
    const Document& document = context_.document;
    if (!document.hasGlance() || document.glance().opened.logDirs == nullptr || !isStaged(request)) {
        return false;
    }
    const SharedAssessment checked = context_.checks.assessment();
    const bool replicasDiffer = checked != nullptr && !checked->replicas.empty();
    return document.isLogDir() || (request.ids.empty() ? replicasDiffer : core::restoresFromReplicas(request));
}

std::set<std::string> PlanView::casePartitions() const
{
    if (const core::PartitionDir* const partition = context_.document.partition()) {
        return wholeCase_ ? std::set<std::string>() : std::set{partition->dir};
    }
    std::set<std::string> names;
    for (const std::string& dir : plannedDirs()) {
        names.insert(core::lastName(dir));
    }
    return names;
}

/// The repairs of the assessment for what is in view.
std::vector<const core::Step*> PlanView::advisedSteps() const
{
    const Document& document = context_.document;
    const SharedAssessment checked =
        wholeCase_ && context_.checks.caseAssessment() ? context_.checks.caseAssessment() : context_.checks.assessment();
    const std::set<std::string> names = document.isLogDir() ? casePartitions() : std::set<std::string>();
    const auto concerns = [&](const core::Finding& each) {
        return (aim_.empty() || each.id == aim_) && (names.empty() || names.contains(core::lastName(each.partition())));
    };
    return checked ? core::repairSteps(*checked, concerns) : std::vector<const core::Step*>();
}

/// It accepts a loss only if a step of the check does.
core::RepairRequest PlanView::advisedRequest() const
{
    const std::vector<const core::Step*> steps = advisedSteps();
    if (steps.empty()) { // a note, what startup would repair, or what needs a topic ID
        const Document& document = context_.document;
        core::RepairRequest request{.verb = core::RepairRequest::Verb::Findings,
                                    .ids = aim_.empty() ? std::set<std::string>() : std::set{aim_}};
        request.lossless =
            document.isLogDir() || isOfCase(request) || (aim_.empty() && core::anyLacksRecords(Checks::of(document).findings()));
        return request;
    }

    // The terminal has one step for what loses nothing, and further ones for the losses. One plan does them all.
    core::RepairRequest request = *steps.front()->repair;
    for (const core::Step* const step : steps) {
        const core::RepairRequest& next = *step->repair;
        if (!isStaged(request) || !next.acceptLoss) {
            continue;
        }
        request.acceptLoss = true;
        if (request.partitions.empty() || next.partitions.empty()) {
            request.partitions.clear();
        } else {
            request.partitions.insert(next.partitions.begin(), next.partitions.end());
        }
    }
    return request;
}

core::RepairRequest PlanView::chosenRequest() const
{
    core::RepairRequest request = asked_ ? *asked_ : advisedRequest();
    if (isStaged(request)) {
        request = core::withChoices(request, copies_, acceptsLoss_.value_or(request.acceptLoss));
    }
    if (core::needsTopicId(request, context_.checks.findings())) {
        request.topicId = typedTopicId_ ? *typedTopicId_ : knownTopicId(request);
    }
    return request;
}

/// With other copies, other records would be lost, so the plan first shows what the copies restore.
void PlanView::setCopies(std::vector<std::string> paths)
{
    if (paths != copies_ && state() != State::Executing) {
        forgetRemovedCopies(context_.document, copies_, paths);
        copies_ = std::move(paths);
        acceptsLoss_ = copies_.empty() ? std::nullopt : std::optional(false);
        makePlan();
    }
}

/// A plan never offers to discard records that a copy of the user's is known to restore. It covers all partitions of
/// the copies, which can be more than a step gives up records of, so only the user accepts a loss for it.
void PlanView::recallCopies()
{
    const SharedAssessment checked = context_.checks.assessment();
    const bool namesItsCopies = asked_ && !asked_->replicas.empty();
    if (checked == nullptr || namesItsCopies || !isStaged(asked_ ? *asked_ : advisedRequest())) {
        return;
    }
    const std::set<std::string> planned = context_.document.isLogDir() ? casePartitions() : std::set<std::string>();
    const auto isPlanned = [&](const core::Finding& finding) {
        return (aim_.empty() || finding.id == aim_) &&
               (planned.empty() || planned.contains(core::lastName(finding.partition())));
    };

    // The user may have added further ones while the plan waited for the check.
    std::vector<std::string> kept = keptCopies(context_.document, checked->findings, isPlanned);
    std::erase_if(kept, [this](const std::string& copy) { return std::ranges::count(copies_, copy) > 0; });
    if (!kept.empty()) {
        copies_.insert(copies_.begin(), kept.begin(), kept.end());
        acceptsLoss_ = false;
    }
}

/// A step without the copies says nothing about a plan that has them, and the other way round.
bool PlanView::isLossAdvised() const
{
    return std::ranges::any_of(advisedSteps(), [this](const core::Step* step) {
        const bool usesCopies = step->role == core::StepRole::UsesAddedCopies;
        return step->repair->acceptLoss && usesCopies == !copies_.empty();
    });
}

/// The partitions that the steps repair, and that this restore from copies leaves alone.
std::set<std::string> PlanView::partitionsOfNextPlan() const
{
    const SharedAssessment checked = context_.checks.assessment();
    const std::shared_ptr<const core::PlanSummary>& summary = facts_.planned.summary;
    const bool restoresFromCopies = !copies_.empty() && summary != nullptr && !summary->copies.empty();
    if (checked == nullptr || !restoresFromCopies || !context_.document.isLogDir()) {
        return {};
    }

    std::set<std::string> partitions;
    for (const core::Step* const step : core::repairSteps(*checked, core::isProblem)) {
        for (const std::size_t incident : step->incidents) {
            for (const std::size_t finding : checked->incidents[incident].findings) {
                partitions.insert(core::lastName(checked->findings[finding].partition()));
            }
        }
    }
    partitions.erase(""); // the root files
    for (const std::string& changed : changedPartitions()) {
        partitions.erase(changed);
    }
    return partitions;
}

void PlanView::setAcceptsLoss(bool accepts)
{
    if (state() == State::Ready) {
        acceptsLoss_ = accepts;
        makePlan();
    }
}

void PlanView::setRepaired(const std::string& partition, bool isRepaired)
{
    if (state() == State::Executing || isRecord()) {
        return;
    }
    if (isRepaired) {
        leftOut_.erase(partition);
    } else {
        leftOut_.insert(partition);
    }
    if (!leftOut_.empty() && plannedDirs().empty()) { // which would stand for all
        leftOut_.erase(partition);
    }
    showTable();
    makePlan();
}

/// The replicas that the user has selected, without those that were left out. Empty: all.
std::vector<std::string> PlanView::plannedDirs() const
{
    std::vector<std::string> dirs = context_.pages.repairDirs();
    const SharedAssessment checked = context_.checks.assessment();
    if (leftOut_.empty() || checked == nullptr) {
        return dirs;
    }
    if (dirs.empty()) {
        std::set<std::string> withProblem;
        for (const core::Finding& finding : checked->findings) {
            if (core::isProblem(finding) && !finding.partition().empty()) {
                withProblem.insert(finding.partition());
            }
        }
        dirs.assign(withProblem.begin(), withProblem.end());
    }
    std::erase_if(dirs, [this](const std::string& dir) { return leftOut_.contains(core::lastName(dir)); });
    return dirs;
}

/// The rows are those of the answer. Once there is a plan, they say what it makes of the records, with its copies.
void PlanView::showTable()
{
    const SharedAssessment checked = context_.checks.assessment();
    std::vector<core::LossRow> rows;
    if (checked != nullptr && context_.document.isLogDir() && !asked_ && aim_.empty() && isStaged(way())) {
        rows = checked->lead.table.rows;
    }

    // Only a partition with a problem of its own can be asked for.
    std::set<std::string> offered;
    const std::vector<std::string> selected = context_.pages.repairDirs();
    for (const core::Finding& finding : rows.empty() ? std::span<const core::Finding>() : checked->findings) {
        if (core::isProblem(finding) && (selected.empty() || std::ranges::count(selected, finding.partition()) > 0)) {
            offered.insert(core::lastName(finding.partition()));
        }
    }
    std::erase_if(rows,
                  [&](const core::LossRow& row) { return !row.hasRecords() || !offered.contains(row.partition); });

    const std::shared_ptr<const core::PlanSummary>& summary = facts_.planned.summary;
    if (summary != nullptr && !copies_.empty() && !facts_.planned.refusal) { // such a plan repairs only what they have
        const std::set<std::string> changed = changedPartitions();
        std::erase_if(rows, [&](const core::LossRow& row) {
            return !leftOut_.contains(row.partition) && !changed.contains(row.partition);
        });
    }
    for (core::LossRow& row : rows) {
        if (const core::AffectedPartition* const planned = summary ? summary->affected.find(row.partition) : nullptr) {
            const core::LossRow counted = core::recordsOfRow(*planned);
            row.lost = counted.lost;
            row.atRisk = counted.atRisk;
            row.exportable = counted.exportable;
            row.outcome = counted.outcome;
        }
    }
    page_->table().setRows(rows.size() > 1 ? rows : std::vector<core::LossRow>(), leftOut_);
}

std::string PlanView::knownTopicId(const core::RepairRequest& request) const
{
    const Document& document = context_.document;
    const std::string told = core::proposedTopicId(request, context_.checks.findings());
    const core::PartitionDir* partition = document.partition();
    if (!told.empty() || document.cluster() == nullptr || partition == nullptr || !partition->name) {
        return told;
    }
    const core::ClusterTopic* topic = document.cluster()->topicNamed(partition->name->topic);
    return topic != nullptr ? topic->id : std::string();
}

/// The plan follows what is typed, as soon as that is an id.
void PlanView::takeTopicId(const QString& id)
{
    typedTopicId_ = id.toStdString();
    if (way().topicId != *typedTopicId_ && state() != State::Executing) {
        makePlan();
    }
}

PlanSource PlanView::source() const
{
    const Document& document = context_.document;
    PlanSource source = planSourceOf(document, backupRootOf(context_.preferences));
    if (isOfCase(way())) {
        source.ofCase = casePartitions();
        source.subject = document.wholeCase();
        source.found = source.found != nullptr && context_.checks.usesCaseAssessment() ? context_.checks.caseAssessment() : nullptr;
    } else if (document.isLogDir()) {
        source.dirs = plannedDirs();
    }
    // A broker that starts on a repaired copy sees the files of a crash.
    if (source.subject != nullptr && source.subject->hasLiveCopy()) {
        const std::shared_ptr<const core::Case> copied = source.subject;
        source.subject = std::make_shared<const core::Case>(copied->asCrashed());
        source.found = nullptr;
    }
    return source;
}

/// Empty if these files can be planned.
QString PlanView::whyNoPlan() const
{
    const Document& document = context_.document;
    if (const auto& archive = document.glance().opened.archive) {
        return archive->isCollected
                   ? tr("the files are the collector's copy; the report has the steps for the broker's host")
                   : tr("the files are in an archive and cannot be modified; extract it first");
    }
    if (document.isPrediction()) {
        return tr("this is a simulation of the log directory after startup; it does not exist on disk");
    }
    return context_.checks.isAssessed() && !document.hasSettings() ? tr("the check was stopped") : QString();
}

void PlanView::makePlan()
{
    Document& document = context_.document;
    ++round_;
    facts_ = {.request = asked_.value_or(core::RepairRequest{.verb = core::RepairRequest::Verb::Findings})};
    change_.reset();
    failureOfChange_.reset();
    waiting_ = false;
    page_->files().steps().setPlan(nullptr);
    page_->strips().setPlaces({});
    if (leftOut_.empty()) { // otherwise the user is at its check boxes
        page_->table().setRows({}, {});
    }
    bytes_->hide();
    path_ = pathOnDisk(document);
    replica_ = document.openReplica() != nullptr ? document.openReplica()->dir : std::string();

    // A plan for a whole log dir is too much work for a page that nobody looks at.
    if (document.partition() == nullptr && (!document.isLogDir() || (!isVisible() && !asked_))) {
        setState(State::Idle);
        return;
    }
    if (const QString reason = whyNoPlan(); !reason.isEmpty()) {
        const core::Opened& opened = document.glance().opened;
        facts_.failure = tr("No plan: %1.").arg(reason);
        facts_.sealed = opened.archive != nullptr ? archiveRefusalText(opened) : QString();
        setState(State::Failed);
        return;
    }
    waiting_ = !context_.checks.isAssessed() && (way().verb == core::RepairRequest::Verb::Findings || !document.hasSettings());
    if (waiting_) {
        setState(State::Planning);
        return;
    }

    if (std::exchange(recallsCopies_, false)) {
        recallCopies();
    }
    facts_.request = chosenRequest();
    facts_.isLossAdvised = isLossAdvised();
    setState(State::Planning);
    focusFiles();
    core::Spool::offerFolder(facts_.backupRoot);
    context_.jobs.run<PlannedRepair>(this, QStringLiteral("plan"), tr("Planning the repair"),
                                std::bind_front(ui::makePlan, source(), way()),
                                [this, round = round_](const core::Result<PlannedRepair>& result) {
                                    if (round == round_) {
                                        takePlan(result);
                                    }
                                });
}

void PlanView::takePlan(const core::Result<PlannedRepair>& result)
{
    if (!result) {
        if (context_.document.stage() != Document::Stage::Opening) { // or a reload stopped it, and takeGlance() goes on
            facts_.failure = tr("No plan: %1.").arg(reasonText(result.error()));
            setState(State::Failed);
        }
        return;
    }
    facts_.planned = result.value();
    if (!copies_.empty()) {
        keepCopies(context_.document, *facts_.planned.summary, copies_);
    }
    facts_.state = State::Ready;
    page_->files().steps().setPlan(facts_.planned.plan,
                                   isChoosable(*plan()) && way().verb == core::RepairRequest::Verb::Rebuild,
                                   facts_.planned.checkpoints);
    page_->strips().setPlaces(placesOf(facts_.planned));
    showTable();
    checkOutcome();

    // Planning takes time, and the user may have begun to type a command meanwhile.
    const auto* const field = qobject_cast<QLineEdit*>(QApplication::focusWidget());
    if (field == nullptr || isAncestorOf(field)) {
        focusFiles();
    }
}

core::RepairPlan PlanView::chosenPlan() const
{
    core::Settings settings = context_.document.settings();
    settings.release = context_.document.starts().release();
    return chooseSteps(*plan(), page_->files().steps().on(), settings);
}

/// The directory that the chosen steps leave is checked in memory, and its startup predicted.
void PlanView::checkOutcome()
{
    core::RepairPlan chosen = chosenPlan();
    facts_.steps = page_->files().steps().onCount();
    const bool takesAllSteps = facts_.steps == std::ssize(plan()->steps);
    facts_.command = chosen.command;
    facts_.backupBytes = chosen.backupBytes();
    facts_.outcome = takesAllSteps ? facts_.planned.outcome : std::nullopt;
    setState(State::Ready);
    if (facts_.outcome || !facts_.hasWork()) {
        return;
    }

    context_.jobs.run<core::PlanOutcome>(
        this, QStringLiteral("outcome"), tr("Checking the result of the plan"),
        [source = source(), plan = std::move(chosen), parts = facts_.planned.parts](const core::RunContext& context) {
            return planOutcome(source, parts != nullptr ? std::span(*parts) : std::span(&plan, 1), context);
        },
        [this, round = round_](const core::Result<core::PlanOutcome>& result) {
            if (round == round_) {
                facts_.outcome = result;
                refresh();
            }
        });
}

/// Whether the plan may still run.
void PlanView::checkNow()
{
    if (state() != State::Ready || !facts_.hasWork()) {
        return;
    }
    context_.jobs.run<Preflight>(
        this, QStringLiteral("preflight"), QString(),
        [planned = facts_.planned, root = backupRootOf(context_.preferences)](
            const core::RunContext&) -> core::Result<Preflight> { return checkPlan(planned, root); },
        [this, round = round_](const core::Result<Preflight>& result) {
            if (result && round == round_ && state() == State::Ready) {
                facts_.planned.checks = result.value();
                refresh();
            }
        });
}

} // namespace ui
