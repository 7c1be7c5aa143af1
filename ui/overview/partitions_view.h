#pragma once
// The Overview of a case. On the left is the answer of the check, and on the right the list of topics and their
// partitions. This class reads the document, and feeds both.

#include "ui/document/view.h"
#include "ui/overview/replica_states.h"

class QMenu;

namespace core {
struct Inventory;
}

namespace ui {

class AnswerPane;
class CaseInventory;
class DiskBars;
class LinkButton;
class RecordActions;
class SizesPane;
class TopicList;

class PartitionsView : public View {
    Q_OBJECT
public:
    PartitionsView(const ViewContext& context, QWidget* parent);
    ~PartitionsView() override;

    bool isLoaded() const override;
    /// The former page is "Disk use", which leads to the sizes.
    void showFormerPage(bool former) override;
    void addRareActions(QMenu& more) override;
    /// The replicas in the selected rows. Empty if that is a single topic.
    std::vector<std::string> chosenDirs() const;
    bool hasChosenSeveral() const;
    /// The chosen partitions where there are several, else all in scope that have a problem. Empty: the whole case.
    std::vector<std::string> dirsToPlan() const;
    bool canPlan() const;
    /// The replica with a problem after or before `dir`, worst first; empty if there is no other.
    QString nextWithProblem(const QString& dir, int step) const;
    const ReplicaStates& replicas() const { return replicas_; }
    AnswerPane& answer() const { return *answer_; }
    TopicList& topics() const { return *topics_; }

signals:
    void choiceChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void layOut();
    void connectTopics();
    void connectAnswer();
    void connectDocument();
    void load();
    void loadTopics();
    void showAnswer();
    void listSegments(const std::string& dir);
    void open(const QModelIndex& index, const QString& page = {});
    void fillMenu(QMenu* menu, const QModelIndex& index);
    void exportTopics();
    void fit();

    ReplicaStates replicas_;
    CaseInventory& inventory_;
    TopicList* topics_;
    DiskBars* disks_ = nullptr;
    SizesPane* sizes_;
    AnswerPane* answer_ = nullptr;
    RecordActions* records_;
    QWidget* right_ = nullptr;
    LinkButton* toMetadata_ = nullptr;

    std::weak_ptr<const core::Inventory> topicsOf_; // what the list shows
    Scope topicsIn_;
    bool hasNewProblems_ = false;         // that the list does not show yet
    std::optional<CaseReplica> cameFrom_; // the replica that was open last, whose row becomes current
    std::shared_ptr<const CaseMap> listed_;
    std::weak_ptr<const core::Assessment> shown_;
    bool hadChosenSeveral_ = false;
    bool isListingSegments_ = false;
};

} // namespace ui
