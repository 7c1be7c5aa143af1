// The plan page: its widgets, and what they show in each state.

#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>

#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/panel_header.h"
#include "ui/look/row_table.h"
#include "ui/look/state_page.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/plan_checks.h"
#include "ui/plan/plan_partitions.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/plan/plan_topic_id.h"
#include "ui/plan/plan_transfers.h"
#include "ui/plan/plan_view.h"
#include "ui/plan/plan_ways.h"
#include "ui/plan/plan_words.h"
#include "ui/timeline/painted_log.h"
#include "ui/timeline/range_rows.h"

namespace ui {

namespace {

constexpr int kMargin = 12;

} // namespace

void PlanView::build()
{

    auto* head = new QWidget(this);
    setGround(head, Tint::Base, Qt::BottomEdge);
    glyph_ = new QLabel(head);
    answer_ = new ElidedLabel(head);
    answer_->setWrapping();
    detail_ = new ElidedLabel(head);
    detail_->setWrapping();
    legend_ = new HarmLegend(head);
    level_ = new ChoiceButtons(2, head);
    level_->setObjectName(QStringLiteral("plan.level"));
    connect(level_, &ChoiceButtons::chose, this, &PlanView::refresh);
    scope_ = new ChoiceButtons(2, head);
    scope_->setObjectName(QStringLiteral("plan.scope"));
    connect(scope_, &ChoiceButtons::chose, this, [this](int number) {
        wholeCase_ = number == 1;
        makePlan();
    });
    layRow(head, {glyph_, answer_, boxGap(6), {detail_, 1}, legend_, level_, scope_}, {kMargin, 8, kMargin, 9}, 8);

    strips_ = new RangeRows(this);
    strips_->setObjectName(QStringLiteral("plan.strips"));
    transfers_ = new PlanTransfers(this);
    connect(transfers_, &QTreeWidget::currentItemChanged, this, &PlanView::refreshStrips);

    statePage_ = new StatePage(this);
    connect(statePage_, &StatePage::pressed, this, &PlanView::planAgain);
    auto* split = new QSplitter(Qt::Vertical, this);
    split->setChildrenCollapsible(false);
    content_ = split;
    table_ = new RowTable(split);
    table_->setObjectName(QStringLiteral("plan.steps"));
    table_->setModel(model_);
    wrapRows(table_);
    QHeaderView* header = table_->horizontalHeader();
    header->setStretchLastSection(true);
    header->setResizeContentsPrecision(64); // rows that are measured
    bytes_ = new PlanBytes(context_.preferences, split);
    split->setStretchFactor(0, 2);
    split->setStretchFactor(1, 1);
    table_->setMinimumHeight(90);
    bytes_->setMinimumHeight(90);
    onKey(table_, [this](const QKeyEvent& key) {
        const bool toggles = key.key() == Qt::Key_Space && model_->isChoosable();
        if (toggles) {
            model_->toggle(table_->currentIndex().row());
        }
        return toggles;
    });
    connect(model_, &PlanStepsModel::choiceChanged, this, [this] {
        lookAfter();
        refresh();
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &PlanView::loadStep);

    stack_ = new QStackedWidget(this);
    stack_->addWidget(content_);
    stack_->addWidget(statePage_);
    stack_->addWidget(transfers_);
    stack_->setMinimumHeight(belowReplicas_ ? scaled(54) : 0);
    wayCards_ = new PlanWays(this);
    connect(wayCards_, &PlanWays::chosen, this, &PlanView::chooseWay);
    connect(wayCards_, &PlanWays::foldToggled, this, &PlanView::refreshWays);
    partitions_ = new PlanPartitions(this);
    connect(partitions_, &PlanPartitions::stepWanted, this, [this](int step) {
        table_->setCurrentIndex(model_->index(step, PlanStepsModel::kStep));
        table_->scrollTo(table_->currentIndex(), QAbstractItemView::PositionAtTop);
    });
    topicId_ = new PlanTopicId(this);
    connect(topicId_, &PlanTopicId::chosen, this, &PlanView::takeTopicId);
    auto* middle = layRow(nullptr, {layColumn(nullptr, {{wayCards_, 1}, {partitions_, 1}}),
                                    {layColumn(nullptr, {topicId_, {stack_, 1}}), 1}});

    footer_ = new QWidget(this);
    setGround(footer_, Tint::Base, Qt::TopEdge);
    checks_ = new PlanChecks(footer_);
    losses_ = new ElidedLabel(footer_);
    losses_->setWrapping();
    note_ = new ElidedLabel(footer_);
    note_->setWrapping();
    auto* buttons = layRow(nullptr, {}, {}, 8);
    layColumn(footer_, {losses_, checks_, note_, buttons}, {kMargin, 10, kMargin, 10}, 8);
    const auto button = [&](const char* name, const char* iconName, const std::function<void()>& pressed) {
        QPushButton* made = newButton(footer_, name, pressed);
        made->setAutoDefault(true); // Enter presses the one that has the focus
        if (*iconName != '\0') {
            made->setIcon(icon(QString::fromLatin1(iconName)));
        }
        buttons->addWidget(made);
        return made;
    };
    execute_ = button("plan.execute", "", [this] { askToExecute(); });
    execute_->setProperty("primary", true);
    execute_->setIcon(icon(QStringLiteral("wrench"), Tint::OnAccent));
    undo_ = button("plan.undo", "undo", [this] { askToEnd(ChangeEnd::Undo); });
    resume_ = button("plan.resume", "play", [this] { askToEnd(ChangeEnd::Resume); });
    place_ = button("plan.place", "", [this] { planPlace(); });
    place_->setProperty("primary", true);
    output_ = button("plan.output", "", [this] { chooseOutput(); });
    health_ = button("plan.health", "", [this] {
        context_.pages.show(isOfSeveral() ? QStringLiteral("overview") : QStringLiteral("health"));
    });
    again_ = button("plan.again", "reload", [this] { planAgain(); });
    save_ = button("plan.save", "", [this] { savePlan(); });
    copy_ = button("plan.copy", "copy", [this] { copyCommand(); });
    progress_ = new QProgressBar(footer_);
    progress_->setRange(0, 1000);
    progress_->setTextVisible(false);
    progress_->setFixedWidth(scaled(220));
    buttons->addWidget(progress_);
    stop_ = button("plan.stop", "stop", [this] {
        if (!job_.isNull()) {
            job_->stop();
        }
    });
    command_ = new ElidedLabel(footer_);
    command_->setElideMode(Qt::ElideMiddle);
    buttons->addSpacing(6);
    buttons->addWidget(command_, 1);
    layColumn(this, {head, {middle, 1}, footer_})->insertWidget(belowReplicas_ ? 2 : 1, strips_);

    retranslate();
}

void PlanView::refreshAnswer()
{
    const Document& document = context_.document;
    const int count = stepCount();
    std::optional<Look> look;
    QString answer;
    QString detail;
    switch (state_) {
    case State::Idle:
        answer = belowReplicas_ ? QString() : tr("No plan");
        break;
    case State::Planning:
        answer = wordPlanning(way(), partitionName());
        detail = tr("Nothing is written until you choose Execute.");
        break;
    case State::Ready:
        if (count == 0 && plan() != nullptr && !plan()->steps.empty()) {
            answer = tr("No step selected");
            break;
        }
        answer = !planned_.transfers.empty() ? tr("Restore the replicas of %1").arg(partitionName())
                 : count > 0                 ? wordReady(way(), partitionName(), count)
                 : isOfCase(way())           ? tr("No repair of files applies to %1").arg(partitionName())
                 : wantsTopicId()            ? tr("The topic id of %1 is needed").arg(partitionName())
                                             : wordNothing(way(), partitionName());
        detail = count == 0 ? QString()
                 : wayCards_->isHidden()
                     ? wordPromise(way(), wordCost(*plan(), outcome_).loss)
                     : tr("Nothing is written until you choose Execute."); // the cards tell the loss
        break;
    case State::Executing:
        answer = wordExecuting(way(), partitionName(), count);
        break;
    case State::Done:
        // No tick while the new check is running or still finds problems. The verdict bar has its result.
        look = copied_.empty() ? lookOf(document.verdict().problem.rating) : Look::Info;
        answer = wordDone(way(), partitionName(), change_ ? static_cast<int>(change_->files.size()) : 0);
        detail = copied_.empty() ? QString()
                                 : tr("The copy is in %1; %2 is unchanged.").arg(escapedName(copied_), partitionName());
        break;
    case State::Undoing:
        answer = tr("Restoring the files of %1").arg(partitionName());
        break;
    case State::Undone:
        answer = tr("%Ln file(s) of %1 were restored", nullptr, static_cast<int>(change_->files.size()))
                     .arg(partitionName());
        break;
    case State::Failed:
        look = change_ ? Look::Loss : Look::Info;
        answer = change_ ? tr("The change to %1 is incomplete").arg(partitionName())
                         : tr("Can't create a plan for %1").arg(partitionName());
        break;
    }
    glyph_->setVisible(look.has_value());
    if (look) {
        glyph_->setPixmap(glyph(*look, scaled(18), devicePixelRatioF()));
    }
    answer_->setText(answer);
    answer_->setMinimumWidth(std::min(answer_->sizeHint().width() + 2, scaled(460)));
    detail_->setText(detail);
    //: the plan page as a screen reader speaks it: what it holds, what is to be known of it
    setAccessibleName(detail.isEmpty() ? answer : tr("%1. %2").arg(answer, detail));
}

void PlanView::refreshButtons()
{
    const bool steps = stepCount() > 0;
    const bool ready = state_ == State::Ready;
    const bool sealed = state_ == State::Failed && isInArchive();
    execute_->setVisible((ready && steps) || sealed);
    execute_->setEnabled(canExecute());
    execute_->setToolTip(sealed ? tr("These files are in an archive: extract it first.")
                                : literalToolTip(checks_->objection()));
    const std::optional<core::ChangeRecord> last = lastChange();
    const QString against = last && outlook_ && outlook_->undo ? localized(*outlook_->undo) : QString();
    undo_->setVisible(!isBusy() && last);
    undo_->setEnabled(canUndo());
    undo_->setText(change_ || !planned_.earlier ? tr("Undo…") : tr("Undo last change…"));
    undo_->setToolTip(literalToolTip(against));
    const bool halfDone = last && last->state == core::ChangeRecord::State::Started;
    resume_->setVisible(!isBusy() && halfDone && outlook_ && !outlook_->resume);
    resume_->setEnabled(canResume());
    place_->setVisible(state_ == State::Done && !copied_.empty());
    output_->setVisible(ready && steps && way().isCopy());
    health_->setVisible(state_ == State::Done || state_ == State::Undone);
    again_->setVisible(!isBusy() && state_ != State::Planning && state_ != State::Done && !sealed);
    again_->setProperty("primary", ready && steps && planned_.checks.filesChanged);
    again_->setIcon(icon(QStringLiteral("reload"), again_->property("primary").toBool() ? Tint::OnAccent : Tint::Text));
    again_->update();
    save_->setVisible(steps && !isBusy());
    copy_->setVisible(plan() != nullptr && !plan()->command.empty() && !isBusy() && (steps || !belowReplicas_));
    command_->setVisible(plan() != nullptr || sealed); // it takes the room beside the buttons
    progress_->setVisible(isBusy());
    stop_->setVisible(isBusy());
    checks_->setVisible(ready && steps);
    losses_->setText(ready && steps ? wordLosses(*plan()) : QString());
    losses_->setVisible(!losses_->text().isEmpty());
    QString note;
    if (!failure_.isEmpty() && (refused_ || change_)) {
        note = refused_ ? tr("Nothing was changed: %1.").arg(failure_) : tr("Stopped: %1.").arg(failure_);
    }
    if (note.isEmpty() && !isBusy() && !against.isEmpty()) {
        //: a change that was made before: the reason is a sentence of its own
        note = change_ ? tr("Undo is not possible: %1").arg(against)
                       : tr("The last change can't be undone: %1").arg(against);
    }
    if (note.isEmpty() && ready && steps && outcome_ && *outcome_ &&
        outcome_->value().verdict.startup.rating == core::Rating::Blocked) {
        const core::Verdict& after = outcome_->value().verdict;
        note = tr("This plan is not enough. After it: %1").arg(localized(after.startup.sentence));
    }
    note_->setText(note);
    note_->setVisible(!note.isEmpty());
    footer_->setVisible(state_ != State::Idle && state_ != State::Planning);
    emit loadedChanged();
}

void PlanView::refresh()
{
    refreshWays();
    refreshAnswer();
    refreshTopicId();
    partitions_->setVisible(isOfSeveral() && !isOfCase(way()) && plan() != nullptr);
    scope_->setTexts({context_.document.title(), tr("Whole case")});
    scope_->setVisible(isOfCase(way()) && !context_.document.isLogDir());
    scope_->setEnabled(!isBusy());
    level_->setVisible(!planned_.transfers.empty());
    refreshStrips();
    refreshButtons();
    const bool all = plan() != nullptr && stepCount() == static_cast<int>(plan()->steps.size());
    command_->setText(plan() == nullptr || (belowReplicas_ && plan()->steps.empty())
                          ? QString()
                          : QString::fromStdString(all ? plan()->command : chosenPlan().command));
    const QString sentence = this->sentence();
    statePage_->setState(sentence, {});
    const bool batches = !planned_.transfers.empty() && level_->chosen() == 0;
    stack_->setCurrentWidget(!sentence.isEmpty() ? static_cast<QWidget*>(statePage_) : batches ? transfers_ : content_);
    context_.actions.refresh();
}

QString PlanView::sentence() const
{
    switch (state_) {
    case State::Idle:
    case State::Planning:
        return tr("Reading the logs to determine the correct file contents.");
    case State::Failed:
        return change_ ? QString() : tr("No plan: %1.").arg(failure_);
    case State::Undone:
        return model_->rowCount() == 0 ? tr("The files were restored to their state before the change.") : QString();
    default:
        return model_->rowCount() > 0 ? QString()
               : isOfCase(way()) ? tr("There is nothing to restore from another replica, and no lossless repair to "
                                      "make. If there is a problem, the overview has its steps.")
                                 : wordWhyNothing(way());
    }
}

void PlanView::refreshWays()
{
    const bool choice = ways_.size() > 1 && (!path_.empty() || isOfCase(way())) &&
                        (state_ == State::Planning || state_ == State::Ready || (state_ == State::Failed && !change_));
    wayCards_->setVisible(choice);
    std::vector<PlanWays::Way> cards;
    for (const Way& way : ways_) {
        const WayWords words = wordWay(way.request);
        PlanWays::Way card{words.title, way.step.empty() ? words.sentence : localized(way.step), {}, way.forExperts};
        if (!way.failure.isEmpty()) {
            card.cost.loss = tr("Not available here");
        } else if (!way.planned) {
            card.cost.loss = &way == &ways_[way_] ? tr("Calculating") : QString();
        } else {
            card.cost = wordCost(*way.planned->plan, way.outcome);
            if (way.planned->plan->steps.empty()) {
                card.cost.loss = way.request.topicId.empty() && needsTopicId(way.request, context_.document.findings())
                                     ? tr("Needs the topic id")
                                     : tr("No changes");
            }
        }
        cards.push_back(card);
    }
    wayCards_->setWays(cards, way_);
}

bool PlanView::wantsTopicId() const
{
    return way().topicId.empty() && needsTopicId(way(), context_.document.findings());
}

void PlanView::refreshTopicId()
{
    const bool ahead = state_ == State::Planning || state_ == State::Ready;
    const bool asked = ahead && needsTopicId(way(), context_.document.findings());
    topicId_->setVisible(asked);
    if (asked) {
        topicId_->setId(way().topicId, knownTopicId(way()));
    }
}

void PlanView::refreshStrips()
{
    constexpr int kRoomForStrips = 300;
    constexpr int kHeightForStrips = 620; // of the window
    const Document& document = context_.document;
    std::vector<RangeRows::Row> rows;
    const bool ahead = plan() != nullptr && stepCount() > 0 && (state_ == State::Ready || state_ == State::Executing);
    const auto without = [](core::Harm harm, core::TimelineRow log) {
        std::erase_if(log.ranges, [harm](const core::HarmedRange& range) { return range.harm == harm; });
        return log;
    };
    if (const Transfer* const transfer = transfers_->current(); ahead && transfer != nullptr) {
        const QString target = localized(transfer->after->name);
        for (const core::TimelineRow& log : belowReplicas_ ? std::vector<core::TimelineRow>() : *transfer->replicas) {
            rows.push_back({log});
        }
        if (belowReplicas_) {
            rows.push_back(
                {without(core::Harm::AtRisk, (*transfer->replicas)[transfer->to]), tr("%1 now").arg(target)});
        }
        const bool whole = transfer->after->ranges.empty();
        rows.push_back({*transfer->after,
                        tr("%1 afterwards").arg(target),
                        {},
                        whole ? tr("Complete") : tr("Problems remain"),
                        whole ? Look::Ok : Look::Loss});
    } else if (ahead && document.partition() != nullptr && planned_.after &&
               way().verb != RepairRequest::Verb::Rebuild && way().verb != RepairRequest::Verb::Place) {
        const core::TimelineRow now = paintedLog(document);
        rows.push_back(
            {without(core::Harm::AtRisk, now), tr("On disk now"), {}, formatBytes(document.partition()->logBytes())});
        const bool known = outcome_ && *outcome_;
        core::TimelineRow after = paintedLog(*planned_.after, planned_.endAfter,
                                             known ? outcome_->value().remaining : std::vector<core::Finding>());
        for (const core::LostRange& lost : plan()->lost) {
            if (lost.from < lost.to && lost.from.value >= 0) {
                after.ranges.push_back({core::Harm::Missing, lost.from.value, lost.to.value});
            }
        }
        if (std::ranges::count(now.ranges, core::Harm::BadIndex, &core::HarmedRange::harm) == 0) {
            // Worse damage hides it now, so the plan would seem to cause it.
            after = without(core::Harm::BadIndex, std::move(after));
        }
        after.ranges = core::joinedRanges(std::move(after.ranges));
        const PlanCost cost = wordCost(*plan(), outcome_);
        const bool broken = !cost.look && cost.remainingLook && !cost.remaining.isEmpty();
        rows.push_back({after,
                        tr("After this plan"),
                        {},
                        broken ? tr("Problems remain") : formatBytes(planned_.after->logBytes()),
                        broken ? cost.remainingLook : cost.look});
        if (const StartHandle start = document.starts().current(); start != nullptr && start->partition() != nullptr) {
            const StartWords words = wordStart(document.verdict().startup);
            rows.push_back({now, tr("Without this plan"), {}, words.headline, words.look});
        }
    }
    strips_->setVisible(!rows.empty() && (belowReplicas_ ? height() > scaled(kRoomForStrips) && level_->chosen() == 0
                                                         : window()->height() >= kHeightForStrips));
    std::vector<core::HarmedRange> ranges;
    for (const RangeRows::Row& row : rows) {
        std::ranges::copy(row.log.ranges, std::back_inserter(ranges));
    }
    legend_->setRanges(ranges);
    legend_->setVisible(!belowReplicas_ && !strips_->isHidden() && !ranges.empty());
    strips_->setRows(std::move(rows));
}

void PlanView::retranslate()
{
    execute_->setText(tr("Execute…"));
    resume_->setText(tr("Resume…"));
    partitions_->setFixedWidth(wayCards_->minimumWidth());
    place_->setText(tr("Replace original…"));
    output_->setText(tr("Folder…"));
    health_->setText(tr("Show findings"));
    again_->setText(tr("Plan again"));
    save_->setText(tr("Save plan…"));
    copy_->setText(tr("Copy command line"));
    stop_->setText(tr("Stop"));
    level_->setTexts({tr("Batches"), tr("Files")});
    level_->setAccessibleName(tr("Detail of the plan"));
    scope_->setAccessibleName(tr("Scope of the plan"));
    table_->setAccessibleName(tr("Plan steps"));
    setQuiet(command_, fixedFont());
    setQuiet(detail_, secondaryFont());
    answer_->setFont(bold(bodyFont()));
    losses_->setFont(bold(bodyFont()));
    setInk(losses_, Tints::current().foreground(Look::Loss));
    note_->setFont(secondaryFont());
    setInk(note_, Tints::current().foreground(Look::Block));
    QHeaderView* header = table_->horizontalHeader();
    header->resizeSection(PlanStepsModel::kNumber, scaled(46));
    header->resizeSection(PlanStepsModel::kNow, scaled(86));
    header->resizeSection(PlanStepsModel::kAfter, scaled(86));
    table_->verticalHeader()->setDefaultSectionSize(scaled(24));
    model_->retranslate();
    fitColumns();
    refresh();
}

void PlanView::fitColumns()
{
    for (const int column : {PlanStepsModel::kStep, PlanStepsModel::kFile}) {
        table_->setWordWrap(false); // measure whole lines
        table_->resizeColumnToContents(column);
        table_->setWordWrap(true);
        table_->setColumnWidth(
            column, std::max(scaled(90), std::min(table_->columnWidth(column), (width() - scaled(500)) / 3)));
    }
}

void PlanView::resizeEvent(QResizeEvent*)
{
    fitColumns();
    refreshStrips();
}

} // namespace ui
