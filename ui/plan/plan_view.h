#pragma once
// The repair plan page: the account before and after, the three stages, and on request the files and their bytes. It
// writes nothing before its button is pressed, and asks first if records are lost. Then the page becomes the record of
// what was done, with Undo.

#include <QPointer>
#include <QTimer>

#include <array>
#include <functional>

#include "ui/document/change_work.h"
#include "ui/document/view.h"
#include "ui/plan/plan_outcome.h"
#include "ui/plan/plan_work.h"

class QLabel;
class QMessageBox;
class QProgressBar;
class QPushButton;
class QStackedWidget;
class QTableView;
class QToolButton;

namespace ui {

class AccountBar;
class ChoiceButtons;
class DiffPanel;
class ElidedLabel;
class JobHandle;
class PlanChecks;
class PlanLadder;
class PlanPartitions;
class PlanStepsModel;
class PlanTopicId;
class PlanTransfers;
class StatePage;

class PlanView : public View {
    Q_OBJECT
public:
    enum class State {
        Idle, // nothing was planned yet
        Planning,
        Ready, // a plan with steps, or with reasons for having none
        Executing,
        Done, // the record of a change
        Undoing,
        Undone,
        Failed
    };
    Q_ENUM(State)

    /// `belowReplicas`: it is part of the Replicas page, and always plans the repair of all brokers.
    PlanView(const ViewContext& context, QWidget* parent, bool belowReplicas = false);

    bool isLoaded() const override;
    /// Plans unless there is a plan. Below the replicas, the view may still be hidden.
    void prepare();
    State state() const { return state_; }
    const core::RepairPlan* plan() const { return planned_.plan.get(); }
    const PlanStepsModel& steps() const { return *model_; }
    DiffPanel& bytes() const { return *bytes_; }
    PlanChecks& checks() const { return *checks_; }
    PlanPartitions& partitions() const { return *partitions_; }
    AccountBar& afterBar() const { return *after_; }
    PlanTransfers& transfers() const { return *transfers_; }
    PlanLadder& ladder() const { return *ladder_; }
    QToolButton* filesButton() const { return files_; }
    PlanTopicId& topicId() const { return *topicId_; }
    const RepairRequest& way() const { return ways_[way_].request; }
    QPushButton* executeButton() const { return execute_; }
    QPushButton* undoButton() const { return undo_; }
    QPushButton* resumeButton() const { return resume_; }
    /// How things stand after the plan that is shown; null until that is known.
    const PlanOutcome* outcome() const { return outcome_ && *outcome_ ? &outcome_->value() : nullptr; }
    PlanOutlook outlook() const;
    bool copiesFromAddedReplica() const; // and has not run yet
    /// Only while copiesFromAddedReplica().
    const std::vector<core::DamagedRecords>& copiedRecords() const { return summary_->copied; }
    /// Only while there is a plan().
    std::span<const core::CopiedBatches> copies() const { return planned_.summary->copies; }
    QString answer() const;
    QString losses() const;
    QString note() const; // what speaks against it, or went wrong

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Way;
    void build();
    void connectActions();
    void startAnew();
    void takeGlance();
    void takeSettings();
    void setRequest(RepairRequest request);
    std::vector<const core::Step*> advisedSteps() const;
    RepairRequest advisedRequest() const;
    void setReplicas(const std::vector<std::string>& paths);
    void setGivingUp(bool givesUp);
    void resetWays();
    void makePlan();
    void chooseWay(std::size_t way);
    void lookAfter();
    void takeOutcome(const core::Result<PlanOutcome>& outcome);
    void takeStage();
    void showPlan();
    void forgetPlans();
    void planAgain();
    void planPlace();
    void chooseOutput();
    void suggestTopicId(RepairRequest& request) const;
    std::string knownTopicId(const RepairRequest& request) const;
    void takeTopicId(const QString& id);
    void checkNow();
    void askToExecute();
    void execute();
    void takeExecuted(const ExecutedRepair& executed);
    std::optional<core::ChangeRecord> lastChange() const; // that could be taken back from here
    void setChange(const std::optional<core::ChangeRecord>& change);
    void lookAhead();
    void askToEnd(ChangeEnd how);
    void end(ChangeEnd how);
    void takeEnded(ChangeEnd how, const core::Result<core::ChangeRecord>& result, State before);
    void ask(const QString& question, const QString& detail, const QString& button, std::function<void()> yes);
    void loadStep();
    void savePlan();
    void copyCommand();
    void setState(State state);
    void focusNext(); // what is to be pressed next
    void refresh();
    void refreshAnswer();
    void refreshStages();
    void refreshOutlook();
    bool showsStages() const;
    bool asksFirst() const;
    void showBytes();
    bool wantsTopicId() const;
    void refreshTopicId();
    void refreshBars();
    QString sentence() const;
    void refreshButtons();
    void retranslate();
    void fitColumns();

    bool isInArchive() const;
    bool isOfCase(const RepairRequest& way) const; // it covers all brokers
    bool isOfSeveral() const;                      // partitions of a log dir, or replicas of a case
    std::vector<std::string> dirs() const;
    std::set<std::string> casePartitions() const; // as PlanSource::ofCase
    bool canExecute() const;
    bool canUndo() const;
    bool canResume() const;
    bool isBusy() const { return state_ == State::Executing || state_ == State::Undoing; }
    std::string backupRoot() const;
    QString partitionName() const;
    int stepCount() const; // that are to be taken
    bool hasWork() const;  // such steps, or a loss that only the journal records
    core::RepairPlan chosenPlan() const;

    State state_ = State::Idle;
    struct Way {
        RepairRequest request = {};
        std::optional<PlannedRepair> planned = {};
        QString failure = {};                                  // why there is no plan
        std::optional<core::Result<PlanOutcome>> outcome = {}; // of `planned`
    };
    PlanSource source(const RepairRequest& way) const;

    const bool belowReplicas_;
    bool wholeCase_ = false;                  // rather than the open partition
    bool waiting_ = false;                    // for the document to end its check
    std::string aim_;                         // the id of the finding to fix; empty: all
    RepairRequest request_;                   // as it was asked for or advised
    std::vector<std::string> replicas_;       // that the user has added
    std::array<Way, 2> ways_;                 // without and with the last stage
    std::size_t way_ = 0;                     // the chosen one
    std::optional<std::string> typedTopicId_; // by a person, for these ways
    bool asked_ = false;                      // for this request, rather than the steps
    std::string path_;                        // of the partition that the plan is for
    std::string replica_;                     // its name in the case; empty for a log dir
    PlannedRepair planned_;
    std::shared_ptr<const core::PlanSummary> summary_; // of planned_, or else what is expected while it is planned
    core::Text advisedLoss_;                           // of the last stage, by the assessment
    std::optional<core::ChangeRecord> change_;         // made by this page
    std::optional<core::ChangeOutlook> outlook_;       // of lastChange(), once it is known
    std::vector<std::string> journals_;                // of the plans that it carried out
    std::string copied_;                               // a copy that it made
    std::optional<core::Result<PlanOutcome>> outcome_; // of the chosen steps, once it is known
    QString failure_;
    bool refused_ = false; // failure_ came before anything was written
    unsigned round_ = 0;   // of planning; the ways of an earlier one had other numbers
    bool replan_ = false;  // as soon as the files are read anew
    QTimer recheck_;
    bool isComparingStep_ = false;

    PlanStepsModel* model_;
    QWidget* head_ = nullptr;
    QLabel* glyph_ = nullptr;
    ElidedLabel* answer_ = nullptr;
    ElidedLabel* detail_ = nullptr;
    ElidedLabel* losses_ = nullptr;
    ChoiceButtons* scope_ = nullptr;
    ChoiceButtons* level_ = nullptr; // batches or files
    PlanTransfers* transfers_ = nullptr;
    QWidget* bars_ = nullptr;
    AccountBar* now_ = nullptr;
    AccountBar* after_ = nullptr;
    PlanLadder* ladder_ = nullptr;
    QWidget* stages_ = nullptr; // scrolls the ladder
    PlanTopicId* topicId_ = nullptr;
    PlanPartitions* partitions_ = nullptr;
    QStackedWidget* stack_ = nullptr;
    StatePage* statePage_ = nullptr;
    QWidget* content_ = nullptr;
    QTableView* table_ = nullptr;
    DiffPanel* bytes_ = nullptr;
    QWidget* footer_ = nullptr;
    QLabel* outlookGlyph_ = nullptr;
    QLabel* outlookText_ = nullptr;
    QToolButton* files_ = nullptr;
    ElidedLabel* backup_ = nullptr;
    PlanChecks* checks_ = nullptr;
    ElidedLabel* note_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QPushButton* stop_ = nullptr;
    QPushButton* execute_ = nullptr;
    QPushButton* undo_ = nullptr;
    QPushButton* resume_ = nullptr;
    QPushButton* place_ = nullptr;
    QPushButton* output_ = nullptr;
    QPushButton* health_ = nullptr;
    QPushButton* again_ = nullptr;
    QPushButton* save_ = nullptr;
    QPushButton* copy_ = nullptr;
    ElidedLabel* command_ = nullptr;
    QPointer<QMessageBox> question_;
    QPointer<JobHandle> job_; // the one that writes
};

} // namespace ui
