#pragma once
// The overview of a case: its incidents, the partition map, and the events in the brokers' logs.

#include "ui/document/view.h"
#include "ui/partitions/partitions_model.h"

class QLineEdit;
class QMenu;
class QPushButton;

namespace ui {

class ElidedLabel;
class IncidentList;
class LogEvents;
class PartitionMap;

class PartitionsView : public View {
    Q_OBJECT
public:
    PartitionsView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    /// The replicas in the selected rows.
    std::vector<std::string> chosenDirs() const;
    bool hasChosenSeveral() const;
    /// The chosen partitions where there are several, else all in scope that have a problem. Empty: the whole case.
    std::vector<std::string> dirsToPlan() const;
    bool canPlan() const;
    /// The replica with a problem after or before `dir`, worst first; empty if there is no other.
    QString nextWithProblem(const QString& dir, int step) const;
    PartitionMap* map() const { return map_; }
    const PartitionsModel& model() const { return *model_; }
    IncidentList& incidents() const { return *incidents_; }

signals:
    void choiceChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeSide();
    void load();
    void arrange();
    void refresh();
    void open(const QModelIndex& index, const QString& page = {});
    void fillMenu(QMenu* menu, const QModelIndex& index);
    void fit();

    PartitionsModel* model_;
    IncidentList* incidents_;
    PartitionMap* map_;
    LogEvents* events_;
    QWidget* side_ = nullptr;
    ElidedLabel* legend_ = nullptr;
    QLineEdit* filter_ = nullptr;
    QPushButton* decode_ = nullptr;
    std::string current_; // the replica under the cursor, which outlasts a new order of the rows
    std::shared_ptr<const CaseMap> listed_;
    std::weak_ptr<const core::Assessment> shown_;
    bool roomy_ = false;
};

} // namespace ui
