// The plan page: its widgets, and what they show in each state.

#include <QCheckBox>
#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>

#include "core/case/case.h"
#include "core/report/plan/listed_in_plan.h"
#include "ui/bytes/diff_panel.h"
#include "ui/bytes/diff_pin.h"
#include "ui/document/document.h"
#include "ui/document/extract.h"
#include "ui/document/names.h"
#include "ui/document/offered_steps.h"
#include "ui/document/verdict_words.h"
#include "ui/log/record_actions.h"
#include "ui/log/step_export.h"
#include "ui/look/elided_label.h"
#include "ui/look/error_words.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/panel_header.h"
#include "ui/look/row_table.h"
#include "ui/look/state_page.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/account_bar.h"
#include "ui/plan/plan_checks.h"
#include "ui/plan/plan_ladder.h"
#include "ui/plan/plan_partitions.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/plan/plan_topic_id.h"
#include "ui/plan/plan_transfers.h"
#include "ui/plan/plan_view.h"
#include "ui/plan/plan_words.h"
#include "ui/plan/replica_drop.h"
#include "ui/timeline/timeline_canvas.h"

namespace ui {

namespace {

constexpr int kPlanMargin = 12;

/// Skipped files are left out, because their names are not shortened and would take the room of the reasons.
int widestFileOfSteps(const PlanStepsModel& model, const QFontMetrics& metrics)
{
    constexpr int kMostMeasured = 64;
    int widest = scaled(200);
    for (int row = 0; row < kMostMeasured && model.isStep(row); ++row) {
        const QString name = model.index(row, PlanStepsModel::kFile).data().toString();
        widest = std::max(widest, metrics.horizontalAdvance(name) + scaled(kPlanMargin));
    }
    return widest;
}

} // namespace

void PlanView::build()
{
    QWidget* const head = head_ = new QWidget(this);
    setGround(head, Tint::Base, Qt::BottomEdge);
    glyph_ = new QLabel(head);
    answer_ = new ElidedLabel(head);
    answer_->setWrapping();
    detail_ = new ElidedLabel(head);
    detail_->setWrapping();
    level_ = new ChoiceButtons(2, head);
    level_->setObjectName(QStringLiteral("plan.level"));
    connect(level_, &ChoiceButtons::chose, this, &PlanView::refresh);
    scope_ = new ChoiceButtons(2, head);
    scope_->setObjectName(QStringLiteral("plan.scope"));
    connect(scope_, &ChoiceButtons::chose, this, [this](int number) {
        wholeCase_ = number == 1;
        makePlan();
    });
    layRow(head, {glyph_, answer_, boxGap(6), {detail_, 1}, level_, scope_}, {kPlanMargin, 8, kPlanMargin, 9}, 8);

    bars_ = new QWidget(this);
    setGround(bars_, Tint::Base, Qt::BottomEdge);
    now_ = new AccountBar(bars_);
    after_ = new AccountBar(bars_);
    layColumn(bars_, {now_, after_}, {0, 0, 0, 3});
    transfers_ = new PlanTransfers(this);
    ladder_ = new PlanLadder(this);
    ladder_->drop().takeDropsOn(this);
    connect(&ladder_->drop(), &ReplicaDrop::changed, this, &PlanView::setReplicas);
    connect(&ladder_->giveUpBox(), &QCheckBox::clicked, this, &PlanView::setGivingUp);
    connect(ladder_, &PlanLadder::bytesWanted, this, &PlanView::showBytes);
    connect(ladder_, &PlanLadder::exportWanted, this, [this, exports = new RecordActions(context_, this)] {
        StepExport wanted{.filter = "corrupt", .fileName = context_.document.title() + QStringLiteral("-unverified")};
        std::ranges::transform(summary_->readableLosses, std::back_inserter(wanted.partitionPaths),
                               &core::PlanSummary::ReadableLoss::path);
        exports->exportForStep(wanted);
    });
    stages_ = newScrollArea(this, ladder_);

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
    bytes_ = new DiffPanel(context_.document, split);
    offerDifferencePin(context_, *bytes_);
    connect(&bytes_->view(), &DiffView::changed, this, &View::loadedChanged, Qt::QueuedConnection);
    split->setStretchFactor(0, 1);
    split->setStretchFactor(1, 2);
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
    onEvent(bytes_, {QEvent::Show}, [this] { loadStep(); });

    stack_ = new QStackedWidget(this);
    stack_->addWidget(content_);
    stack_->addWidget(statePage_);
    stack_->addWidget(transfers_);
    stack_->addWidget(stages_);
    stack_->setMinimumHeight(belowReplicas_ ? scaled(54) : 0);
    partitions_ = new PlanPartitions(this);
    connect(partitions_, &PlanPartitions::stepWanted, this, [this](int step) {
        table_->setCurrentIndex(model_->index(step, PlanStepsModel::kStep));
        table_->scrollTo(table_->currentIndex(), QAbstractItemView::PositionAtTop);
    });
    topicId_ = new PlanTopicId(this);
    connect(topicId_, &PlanTopicId::chosen, this, &PlanView::takeTopicId);
    auto* middle = layRow(nullptr, {partitions_, {layColumn(nullptr, {topicId_, {stack_, 1}}), 1}});

    footer_ = new QWidget(this);
    setGround(footer_, Tint::Window, Qt::TopEdge);
    outlookGlyph_ = new QLabel(footer_);
    outlookText_ = new QLabel(footer_);
    outlookText_->setObjectName(QStringLiteral("plan.outlook"));
    outlookText_->setTextFormat(Qt::RichText);
    outlookText_->setWordWrap(true);
    files_ = new QToolButton(footer_);
    files_->setObjectName(QStringLiteral("plan.files"));
    files_->setCheckable(true);
    files_->setAutoRaise(true);
    files_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    clickOnEnter(files_);
    connect(files_, &QToolButton::clicked, this, &PlanView::refresh);
    backup_ = new ElidedLabel(footer_);
    checks_ = new PlanChecks(footer_);
    losses_ = new ElidedLabel(footer_);
    losses_->setWrapping();
    note_ = new ElidedLabel(footer_);
    note_->setWrapping();
    auto* buttons = layRow(nullptr, {}, {}, 8);
    command_ = new ElidedLabel(footer_);
    command_->setElideMode(Qt::ElideMiddle);
    QBoxLayout* const words = layColumn(nullptr,
                                        {layRow(nullptr, {outlookGlyph_, {outlookText_, 1}}, {4, 0, 0, 0}, 8),
                                         layRow(nullptr, {files_, {backup_, 1}}, {}, 4)},
                                        {}, 4);
    layColumn(footer_, {losses_, checks_, note_, command_, layRow(nullptr, {{words, 1}, buttons}, {}, kPlanMargin)},
              {kPlanMargin, 10, kPlanMargin, 8}, 8);
    const auto button = [&](const char* name, const char* iconName, const std::function<void()>& pressed) {
        QPushButton* made = newButton(footer_, name, pressed);
        made->setAutoDefault(true); // Enter presses the one that has the focus
        if (*iconName != '\0') {
            made->setIcon(icon(QString::fromLatin1(iconName)));
        }
        buttons->addWidget(made);
        return made;
    };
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
    execute_ = button("plan.execute", "", [this] { askToExecute(); });
    execute_->setProperty("primary", true);
    execute_->setIcon(icon(QStringLiteral("wrench"), Tint::OnAccent));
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
    layColumn(this, {head, {middle, 1}, footer_})->insertWidget(belowReplicas_ ? 2 : 1, bars_);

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
        break;
    case State::Ready:
        if (count == 0 && plan() != nullptr && !plan()->steps.empty()) {
            answer = tr("No step selected");
            break;
        }
        // A count of steps would be taken for that of the stages.
        if (showsStages() && (summary_->copies.empty() || !replicas_.empty())) {
            answer = tr("Repair %1").arg(partitionName());
            detail = tr("Nothing has been written yet.");
            break;
        }
        if (count == 0 && !summary_->remaining.empty()) {
            answer = tr("No lossless plan for %1").arg(partitionName());
            break;
        }
        answer = !summary_->copies.empty() ? tr("Restore the replicas of %1").arg(partitionName())
                 : count > 0               ? wordReady(way(), *plan(), partitionName(), count)
                 : isOfCase(way())         ? tr("No file repair applies to %1").arg(partitionName())
                 : wantsTopicId()          ? tr("The topic ID of %1 is needed").arg(partitionName())
                                           : wordNothing(way(), partitionName());
        detail = count == 0 ? QString() : tr("Nothing has been written yet.");
        break;
    case State::Executing:
        answer = wordExecuting(way(), partitionName(), count);
        break;
    case State::Done:
        // No tick while the new check is running or still finds problems. The verdict bar has its result.
        look = copied_.empty() && !isAllClearOfCopy(document.assessment().get())
                   ? lookOf(document.verdict().problem.rating)
                   : Look::Info;
        answer = wordDone(way(), partitionName(), change_ ? static_cast<int>(change_->files.size()) : 0);
        detail = copied_.empty() ? QString()
                                 : tr("The copy is in %1; %2 is unchanged.").arg(escapedName(copied_), partitionName());
        break;
    case State::Undoing:
        answer = tr("Restoring the files of %1").arg(partitionName());
        break;
    case State::Undone:
        answer = (change_->files.empty()
                      ? tr("The loss in %1 is no longer recorded")
                      : tr("%Ln file(s) of %1 were restored", nullptr, static_cast<int>(change_->files.size())))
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
    answer_->setText(withoutSpacesInChinese(answer));
    answer_->setMinimumWidth(std::min(answer_->sizeHint().width() + 2, scaled(460)));
    detail_->setText(detail);
    //: the plan page as a screen reader speaks it: what it holds, what is to be known of it
    setAccessibleName(detail.isEmpty() ? answer : tr("%1. %2").arg(answer, detail));
}

void PlanView::refreshButtons()
{
    const bool steps = hasWork();
    const bool ready = state_ == State::Ready;
    const bool sealed = state_ == State::Failed && isInArchive();
    const bool replans = state_ == State::Planning && summary_ != nullptr;
    const bool detailed = ready && steps && (files_->isChecked() || !isStaged(way()));
    execute_->setVisible((ready && steps) || sealed || replans);
    execute_->setText(summary_ == nullptr ? tr("Execute")
                                          : withoutSpacesInChinese(wordAction(
                                                way(), *summary_, replans ? way_ == 1 : asksFirst(), stepCount())));
    execute_->setProperty("destructive", asksFirst());
    execute_->update();
    execute_->setEnabled(canExecute());
    execute_->setToolTip(sealed ? archiveRefusalText(context_.document.glance().opened)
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
    health_->setMinimumWidth(execute_->width()); // it takes that place, so that a double click cannot land on Undo
    const bool isCurrent = ready && (steps || showsStages()) && !planned_.checks.filesChanged;
    const bool isFinished =
        state_ == State::Done && (!isStaged(way()) || !context_.document.verdict().problem.severity);
    again_->setVisible(!isBusy() && state_ != State::Planning && !isCurrent && !isFinished && !sealed);
    again_->setProperty("primary", ready && steps && planned_.checks.filesChanged);
    again_->setIcon(icon(QStringLiteral("reload"), again_->property("primary").toBool() ? Tint::OnAccent : Tint::Text));
    again_->update();
    save_->setVisible(detailed);
    copy_->setVisible(replans || (ready && steps));
    copy_->setEnabled(!replans);
    command_->setVisible(detailed);
    progress_->setVisible(isBusy());
    stop_->setVisible(isBusy());
    checks_->setShowsAll(files_->isChecked());
    checks_->setVisible(ready && steps && checks_->showsAny());
    losses_->setText(ready && steps ? wordLosses(*plan()) : QString());
    losses_->setVisible(!losses_->text().isEmpty() && !showsStages());
    QString note;
    if (!failure_.isEmpty() && (refused_ || change_)) {
        note = refused_ ? tr("Nothing was changed: %1.").arg(failure_) : tr("Stopped: %1.").arg(failure_);
    }
    const bool offersNewChange = ready && (steps || showsStages());
    if (note.isEmpty() && !isBusy() && !against.isEmpty() && !offersNewChange) {
        //: a change that was made before: the reason is a sentence of its own
        note = change_ ? tr("Undo is not possible: %1").arg(against)
                       : tr("The last change can't be undone: %1").arg(against);
    }
    if (note.isEmpty() && ready) {
        note = planned_.refusal ? tr("No plan: %1.").arg(reasonText(*planned_.refusal))
               : showsStages()  ? wordOmissions(*plan(), *summary_, way_ == 1 || !replicas_.empty())
                                : QString();
    }
    if (const auto subject = context_.document.subject(); ready && subject != nullptr && subject->hasLiveCopy()) {
        const QString asCrashed = localizedSource(
            CORE_TEXT("core", "These files were copied from a running broker. They are treated as if the broker had "
                              "crashed, which is also how Kafka treats them at startup."));
        note = note.isEmpty() ? asCrashed : note + QLatin1Char(' ') + asCrashed;
    }
    if (const QString question = openQuestionLine(context_.document); !question.isEmpty() && !isBusy()) {
        note = paragraphOf({question, note});
    }
    note_->setText(note);
    note_->setVisible(!note.isEmpty());
    footer_->setVisible(state_ != State::Idle && (state_ != State::Planning || replans));
    refreshOutlook();
    emit loadedChanged();
}

void PlanView::refreshOutlook()
{
    const PlanOutlook words = outlook();
    const bool ahead = !words.headline.isEmpty() || !words.more.isEmpty();
    const Tints tints = Tints::current();
    outlookGlyph_->setVisible(words.look.has_value());
    outlookGlyph_->setPixmap(glyph(words.look.value_or(Look::Info), scaled(16), devicePixelRatioF()));
    outlookText_->setVisible(ahead);
    outlookText_->setText(QStringLiteral("<b style='color:%1'>%2</b>&nbsp; %3")
                              .arg(tints.foreground(words.look.value_or(Look::Info)).name(),
                                   words.headline.toHtmlEscaped(), words.more.toHtmlEscaped()));
    setQuiet(outlookText_, bodyFont());

    const auto files = static_cast<std::size_t>(stepCount());
    const bool folds = summary_ != nullptr && isStaged(way()) && (ahead || (showsStages() || files_->isChecked()));
    files_->setVisible(folds && (state_ == State::Planning || model_->rowCount() > 0));
    files_->setEnabled(state_ == State::Ready);
    files_->setIcon(icon(files_->isChecked() ? QStringLiteral("chevron-down") : QStringLiteral("chevron-right")));
    files_->setText(state_ == State::Planning ? tr("File changes")
                    : files == 0              ? tr("No file changes.")
                                              : localized(core::fileChangesSentence(files)));
    backup_->setText(
        !ahead || files == 0 ? QString()
        : !planned_.output.empty()
            ? tr("The copy is written to %1. %2 is not modified.").arg(escapedName(planned_.output), partitionName())
            : localized(core::backupSentence(files)));
}

bool PlanView::showsStages() const
{
    if (summary_ == nullptr || !isStaged(way()) || files_->isChecked() ||
        (state_ != State::Ready && state_ != State::Planning)) {
        return false;
    }
    const bool hasChoices =
        !ladder_->stages().outlook.empty() || !advisedLoss_.empty() || !replicas_.empty() || way_ == 1;
    // Below the replicas, the list of what is copied says more than three stages of which two are empty.
    return hasChoices || (hasWork() && !(belowReplicas_ && !summary_->copies.empty()));
}

void PlanView::showBytes()
{
    files_->setChecked(true);
    level_->setChosen(1);
    refresh();
    table_->setFocus();
}

void PlanView::refresh()
{
    refreshStages();
    refreshAnswer();
    refreshTopicId();
    const bool stages = showsStages();
    const bool copies = summary_ != nullptr && !summary_->copies.empty() && !stages;
    const bool listsPartitions = isOfSeveral() && !isOfCase(way()) && plan() != nullptr && !stages && dirs().size() > 1;
    if (listsPartitions == partitions_->isHidden()) {
        partitions_->setVisible(listsPartitions);
        fitColumns();
    }
    scope_->setTexts({context_.document.title(), tr("Whole case")});
    scope_->setVisible(isOfCase(way()) && !context_.document.isLogDir());
    scope_->setEnabled(!isBusy());
    level_->setVisible(copies);
    refreshBars();
    // The timeline names the partition, and the stages say the rest.
    head_->setVisible(!stages || isOfSeveral());
    refreshButtons();
    const bool all = plan() != nullptr && stepCount() == static_cast<int>(plan()->steps.size());
    command_->setText(plan() == nullptr || (belowReplicas_ && plan()->isEmpty())
                          ? QString()
                          : QString::fromStdString(all ? plan()->command : chosenPlan().command));
    const QString sentence = this->sentence();
    statePage_->setState(sentence, {});
    QWidget* const details = copies && level_->chosen() == 0 ? transfers_ : content_;
    stack_->setCurrentWidget(stages ? stages_ : sentence.isEmpty() ? details : statePage_);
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
        if (change_->files.empty()) {
            return tr("No file changes.");
        }
        return model_->rowCount() == 0 ? tr("The files were restored to their state before the change.") : QString();
    default:
        return model_->rowCount() > 0 ? QString()
               : hasWork()       ? tr("No files are changed. Later checks no longer count these offsets as a problem.")
               : isOfCase(way()) ? tr("There is nothing to restore from another replica, and no lossless repair to "
                                      "make. If there is a problem, the overview lists the steps to fix it.")
                                 : wordWhyNothing(way());
    }
}

void PlanView::refreshStages()
{
    core::PlanStages stages;
    if (summary_ != nullptr) {
        // The advice was given without the added replicas.
        const bool hasCopies = !replicas_.empty();
        stages = core::stagesOf(*summary_, {.hasCopies = hasCopies,
                                            .otherLoss = hasCopies ? core::Text() : advisedLoss_,
                                            .hasUnusedCopy = !planned_.offered.empty()});
    }
    ladder_->setStages(std::move(stages), {.replicas = replicas_,
                                           .offered = planned_.offered,
                                           .givesUp = way_ == 1,
                                           .hasBytes = stepCount() > 0,
                                           .canExport = summary_ != nullptr && !summary_->readableLosses.empty()});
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

void PlanView::refreshBars()
{
    constexpr int kRoomBelowReplicas = 340;
    constexpr int kRoomForBars = 620; // of the window
    const core::PartitionDir* const partition = context_.document.partition();
    const bool ahead = state_ == State::Planning || state_ == State::Ready || state_ == State::Executing;
    const bool fits = belowReplicas_ ? height() > scaled(kRoomBelowReplicas) : window()->height() >= kRoomForBars;
    const bool shows = summary_ != nullptr && ahead && fits && !files_->isChecked();
    const auto replicas = shows ? summary_->replicas : std::span<const core::PlanSummary::Replica>();
    if (replicas.empty()) {
        bars_->hide();
        return;
    }
    const auto open = std::ranges::find(replicas, partition != nullptr ? path_ : "", &core::PlanSummary::Replica::path);
    const core::PlanSummary::Replica& shown = open != replicas.end() ? *open : replicas.front();
    const core::Account before = core::offsetsBeforePlan(shown, summary_->affected);
    const core::Account after = core::offsetsAfterPlan(shown, summary_->affected);
    const std::int64_t from = std::min(before.logStart(), after.logStart()).value;
    const ValueRange offsets{from, std::max({before.end().value, after.end().value, from + 1})};
    auto* const timeline = open != replicas.end() && !belowReplicas_ ? window()->findChild<TimelineCanvas*>() : nullptr;
    now_->setVisible(timeline == nullptr);
    const std::size_t logDir = shown.before.logDir;
    now_->setContent({tr("Now"),
                      before,
                      {},
                      offsets,
                      escapedName(shown.before.name),
                      summary_->affected.ofReplica(shown.partition(), logDir)});
    after_->setVisible(state_ != State::Ready || hasWork());
    bars_->setVisible(!now_->isHidden() || !after_->isHidden());
    after_->follow(timeline);
    const bool isSimulated = outcome_ && *outcome_;
    after_->setContent(
        {.caption = tr("After"),
         .account = after,
         .recovered = shown.recovered,
         .offsets = offsets,
         .title = shown.partitionAfter != shown.partition() ? escapedName(shown.partitionAfter) : QString(),
         .affected = isSimulated ? outcome_->value().verdict.affected().ofReplica(shown.partitionAfter, logDir)
                                 : core::unchangedByPlan(shown, summary_->affected)});
}

void PlanView::retranslate()
{
    resume_->setText(tr("Resume…"));
    place_->setText(tr("Replace original…"));
    output_->setText(tr("Folder…"));
    health_->setText(tr("Show findings"));
    again_->setText(tr("Plan again"));
    save_->setText(tr("Save plan…"));
    copy_->setText(tr("Copy command line"));
    stop_->setText(tr("Stop"));
    level_->setTexts({tr("Batches"), tr("Files")});
    level_->setAccessibleName(tr("Level of detail of the plan"));
    scope_->setAccessibleName(tr("Scope of the plan"));
    table_->setAccessibleName(tr("Plan steps"));
    setQuiet(command_, fixedFont());
    setQuiet(detail_, secondaryFont());
    setQuiet(backup_, bodyFont());
    stages_->setAccessibleName(tr("Stages of the repair"));
    answer_->setFont(bold(bodyFont()));
    losses_->setFont(bold(bodyFont()));
    setInk(losses_, Tints::current().foreground(Look::Loss));
    note_->setFont(secondaryFont());
    setInk(note_, Tints::current().foreground(Look::Block));
    QHeaderView* header = table_->horizontalHeader();
    header->resizeSection(PlanStepsModel::kNumber, scaled(46));
    header->resizeSection(PlanStepsModel::kNow, scaled(100));
    header->resizeSection(PlanStepsModel::kAfter, scaled(86));
    table_->verticalHeader()->setDefaultSectionSize(scaled(24));
    model_->retranslate();
    fitColumns();
    refresh();
}

/// Names come first: a reason can wrap, but a name that is cut no longer tells partitions apart.
void PlanView::fitColumns()
{
    const int listWidth = std::clamp(partitions_->sizeHint().width(), scaled(200), std::max(scaled(200), width() / 3));
    partitions_->setFixedWidth(listWidth);

    const int room = width() - (partitions_->isHidden() ? 0 : listWidth) - scaled(400);
    const auto fit = [this](int column, int most) {
        table_->setWordWrap(false); // measure whole lines
        table_->resizeColumnToContents(column);
        table_->setWordWrap(true);
        table_->setColumnWidth(column, std::max(scaled(90), std::min(table_->columnWidth(column), most)));
    };
    fit(PlanStepsModel::kFile, std::min(room * 2 / 3, widestFileOfSteps(*model_, table_->fontMetrics())));
    fit(PlanStepsModel::kStep, std::min(room - table_->columnWidth(PlanStepsModel::kFile), (room - scaled(100)) / 3));
}

void PlanView::resizeEvent(QResizeEvent*)
{
    fitColumns();
    refreshBars();
}

} // namespace ui
