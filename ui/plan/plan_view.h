#pragma once
// The repair plan page. This class reads the document, makes the plan and carries it out; PlanPage shows it. Nothing is
// written before the button is pressed. After a repair the window goes to its result, and the page stays behind as the
// record of it until the next change. Undo and Resume belong to the window (window_repair.h).

#include <QPointer>
#include <QTimer>

#include "ui/document/view.h"
#include "ui/plan/plan_words.h"

class QPushButton;

namespace ui {

class DiffPanel;
class JobHandle;
class PlanPage;
class RecordActions;

class PlanView : public View {
    Q_OBJECT
public:
    using State = PlanState;

    PlanView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    void addRareActions(QMenu& more) override;

    State state() const { return facts_.state; }
    const PlanFacts& facts() const { return facts_; }
    const core::RepairPlan* plan() const { return facts_.planned.plan.get(); }
    const core::RepairRequest& way() const { return facts_.request; }
    /// What the page has changed on disk, or begun to.
    const std::optional<core::ChangeRecord>& change() const { return change_; }
    PlanPage& page() const { return *page_; }
    DiffPanel& bytes() const { return *bytes_; }
    QPushButton* executeButton() const;

protected:
    bool event(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    // plan_view.cpp: the page and its buttons.
    void buildBytesPane();
    void connectDocument();
    void connectActions();
    void setState(State state);
    void refresh();
    std::set<std::string> changedPartitions() const;
    QString subjectName() const;
    QString brokerName() const;
    void focusFiles();
    void choose(PlanChoice choice);
    void press(PlanButton button);
    void offerCopySources();
    void addCopies(const QStringList& files);
    void exportLostRecords();
    void chooseOutput();
    void savePlan();
    void showBytes();
    void loadStep();
    void leave();
    void execute();
    void takeExecuted(const ExecutedRepair& executed);
    void wordFailureOfChange();

    // plan_view_plans.cpp: what is asked for, and how it is planned.
    void startAnew();
    void setRequest(std::optional<core::RepairRequest> request);
    void takeGlance();
    void takeSettings();
    std::vector<const core::Step*> advisedSteps() const;
    core::RepairRequest advisedRequest() const;
    core::RepairRequest chosenRequest() const;
    void setCopies(std::vector<std::string> paths);
    void recallCopies();
    bool isLossAdvised() const;
    std::set<std::string> partitionsOfNextPlan() const;
    void setAcceptsLoss(bool accepts);
    std::string knownTopicId(const core::RepairRequest& request) const;
    void setRepaired(const std::string& partition, bool isRepaired);
    std::vector<std::string> plannedDirs() const;
    void showTable();
    void takeTopicId(const QString& id);
    QString whyNoPlan() const;
    void makePlan();
    void takePlan(const core::Result<PlannedRepair>& result);
    void checkOutcome();
    void checkNow();
    PlanSource source() const;
    core::RepairPlan chosenPlan() const;
    bool isOfCase(const core::RepairRequest& request) const; // it covers all brokers
    std::set<std::string> casePartitions() const;      // as PlanSource::ofCase
    bool isRecord() const { return state() == State::Done || change_.has_value(); }

    // What the user has asked for and chosen.
    std::optional<core::RepairRequest> asked_; // nothing: the steps of the assessment
    std::string aim_;                         // the id of the finding to fix; empty: all
    std::vector<std::string> copies_;         // of other replicas
    bool recallsCopies_ = true;               // from the case, once the check has ended
    std::optional<bool> acceptsLoss_;         // nothing: as asked for or advised
    std::optional<std::string> typedTopicId_; // nothing: as the files tell it
    std::set<std::string> leftOut_;           // partitions of the table
    bool wholeCase_ = false;                  // rather than the open partition

    PlanFacts facts_;
    std::string path_;     // of the partition or log dir that the plan is for
    std::string replica_;  // its name in the case; empty for a log dir
    bool waiting_ = false; // for the document to end its check
    unsigned round_ = 0;   // of planning; the result of an earlier one is dropped
    bool isComparingStep_ = false;
    std::optional<core::ChangeRecord> change_;
    std::optional<core::Error> failureOfChange_;
    std::vector<std::string> journals_; // of the plans that were carried out
    QPointer<JobHandle> job_;           // the one that writes
    QTimer recheck_;

    PlanPage* page_;
    DiffPanel* bytes_ = nullptr;
    RecordActions* exports_;
};

} // namespace ui
