// The plan page: what it writes, and how that is ended or taken back.

#include <QMessageBox>
#include <QProgressBar>
#include <QTableView>

#include "ui/document/change_work.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/offered_steps.h"
#include "ui/look/error_words.h"
#include "ui/look/words.h"
#include "ui/plan/plan_steps_model.h"
#include "ui/plan/plan_view.h"
#include "ui/plan/plan_words.h"

namespace ui {

void PlanView::ask(const QString& question, const QString& detail, const QString& button, std::function<void()> yes)
{
    question_ = askOnce(window(), QStringLiteral("plan.question"), withoutSpacesInChinese(question), detail, button,
                        [self = QPointer<PlanView>(this), yes = std::move(yes)](bool accepted) {
                            if (self == nullptr) {
                                return;
                            }
                            self->question_ = nullptr;
                            self->refreshButtons();
                            if (accepted) {
                                yes();
                            }
                        });
    refreshButtons();
}

bool PlanView::asksFirst() const
{
    return plan() != nullptr && planned_.output.empty() && losesRecords(*plan());
}

void PlanView::askToExecute()
{
    if (!canExecute()) {
        return;
    }
    if (!asksFirst()) {
        execute();
        return;
    }
    const QString backup =
        tr("The originals are backed up to %1 first. Undo restores them.").arg(escapedName(backupRoot()));
    const bool changesFiles = stepCount() > 0;
    const QString openQuestion = openQuestionLine(context_.document);
    const QString atStake = openQuestion.isEmpty() ? losses() : openQuestion + u'\n' + losses();
    ask((changesFiles ? tr("Change %Ln file(s) of %1?", nullptr, stepCount()) : tr("Record the loss in %1?"))
            .arg(partitionName()),
        atStake + u'\n' +
            (changesFiles ? backup
                          : tr("No files are changed. Later checks no longer count these offsets as a problem.")),
        tr("Accept the loss and execute"), [this] { execute(); });
    question_->defaultButton()->setProperty("destructive", true);
    question_->setDefaultButton(QMessageBox::Cancel); // a second Enter must not give records up
}

void PlanView::execute()
{
    if (state_ != State::Ready || plan() == nullptr || context_.document.isWriting()) {
        return;
    }
    failure_.clear();
    setChange(std::nullopt);
    job_ = nullptr;
    if (stepCount() < static_cast<int>(plan()->steps.size())) {
        // The record is of what is done.
        planned_.plan = std::make_shared<const core::RepairPlan>(chosenPlan());
        model_->setPlan(planned_.plan);
        table_->setCurrentIndex(model_->index(0, PlanStepsModel::kStep));
    }
    model_->setChoosable(false);
    setState(State::Executing);
    // The document's job: closing the page must not stop what is being written.
    Document& document = context_.document;
    document.run<ExecutedRepair>(
        &document, {QStringLiteral("write"), JobSlot::Writing}, wordExecuting(way(), partitionName(), stepCount()),
        [planned = planned_, root = backupRoot()](const core::RunContext& context) -> core::Result<ExecutedRepair> {
            return carryOut(planned, root, context);
        },
        [&document, self = QPointer<PlanView>(this)](const core::Result<ExecutedRepair>& result) {
            const ExecutedRepair executed = result ? result.value() : ExecutedRepair{{}, {}, result.error()};
            if (self != nullptr) {
                self->takeExecuted(executed);
            }
            if (executed.change) {
                reloadAfter(document, *executed.change);
            }
        });
}

void PlanView::takeExecuted(const ExecutedRepair& executed)
{
    setChange(executed.change);
    copied_ = executed.output;
    journals_ = executed.journals;
    refused_ = executed.failure && !executed.change;
    if (executed.failure) {
        failure_ = reasonText(*executed.failure);
    }
    if (refused_) {
        setState(State::Ready); // nothing was written
        checkNow();
        return;
    }
    if (!executed.failure) {
        outlook_.emplace(); // what was written a moment ago can be taken back, until it is known better
    }
    model_->setExecuted(!executed.failure && copied_.empty());
    setState(executed.failure ? State::Failed : State::Done);
    outcome_.reset();
    focusNext();
}

std::optional<core::ChangeRecord> PlanView::lastChange() const
{
    if (change_) {
        return change_->state == core::ChangeRecord::State::Undone ? std::nullopt : change_;
    }
    return state_ == State::Ready ? planned_.earlier : std::nullopt;
}

void PlanView::setChange(const std::optional<core::ChangeRecord>& change)
{
    change_ = change;
    outlook_.reset();
    lookAhead();
}

/// Whether the last change can be taken back is said before it is tried.
void PlanView::lookAhead()
{
    const std::optional<core::ChangeRecord> change = lastChange();
    if (!change || isBusy()) {
        return;
    }
    context_.document.run<core::ChangeOutlook>(
        this, QStringLiteral("outlook"), QString(),
        [journal = change->journal](const core::RunContext& context) { return core::outlookOf(journal, context); },
        [this, journal = change->journal](const core::Result<core::ChangeOutlook>& result) {
            const std::optional<core::ChangeRecord> now = lastChange();
            if (now && now->journal == journal && (result || result.error().code != core::Errc::Cancelled)) {
                const bool first = !outlook_;
                outlook_ = result ? result.value() : core::ChangeOutlook(); // undo itself then says why not
                refreshButtons();
                if (first && state_ == State::Failed) {
                    focusNext();
                }
                context_.actions.refresh();
            }
        });
}

void PlanView::askToEnd(ChangeEnd how)
{
    const std::optional<core::ChangeRecord> change = lastChange();
    if (change && (how == ChangeEnd::Undo ? canUndo() : canResume())) {
        // The last change of a case may be of any partition.
        ask(questionOf(how, *change, isOfCase(way()) ? changedDirs(*change, partitionName()) : partitionName()),
            consequenceOf(how, *change), how == ChangeEnd::Undo ? tr("Undo") : tr("Resume"), [this, how] { end(how); });
    }
}

void PlanView::end(ChangeEnd how)
{
    const std::optional<core::ChangeRecord> change = lastChange();
    if (!change || isBusy() || context_.document.isWriting()) {
        return;
    }
    const State before = state_;
    failure_.clear();
    job_ = nullptr;
    setState(how == ChangeEnd::Undo ? State::Undoing : State::Executing);
    endChange(context_.document, how, *change, backupRoot(),
              [self = QPointer<PlanView>(this), how, before](const core::Result<core::ChangeRecord>& result) {
                  if (self != nullptr) {
                      self->takeEnded(how, result, before);
                  }
              });
}

void PlanView::takeEnded(ChangeEnd how, const core::Result<core::ChangeRecord>& result, State before)
{
    if (!result) {
        failure_ = reasonText(result.error());
        refused_ = result.error().code == core::Errc::Refused;
        setState(before);
        lookAhead();
        return;
    }
    planned_.earlier.reset();
    setChange(result.value());
    const bool done = how == ChangeEnd::Resume;
    model_->setExecuted(done);
    setState(done ? State::Done : State::Undone);
    focusNext();
}

} // namespace ui
