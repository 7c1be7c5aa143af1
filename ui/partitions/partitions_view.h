#pragma once
// The Overview of a case. The disk bars and the list of topics are always there. Beside the list are either the sizes
// (the treemap and the card about a topic) or the check: the incidents with their steps and the events in the brokers'
// logs, with the partition map below the list. A problem brings up the check, and a link switches between the two.

#include "ui/document/view.h"
#include "ui/partitions/partitions_model.h"

class QBoxLayout;
class QMenu;
class QPushButton;

namespace core {
struct Inventory;
}

namespace ui {

class CaseInventory;
class DiskBars;
class ElidedLabel;
class IncidentList;
class LinkButton;
class LogEvents;
class PartitionMap;
class SizesPane;
class TopicList;

class PartitionsView : public View {
    Q_OBJECT
public:
    PartitionsView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    /// The former page is "Disk use", which leads to the sizes.
    void showFormerPage(bool former) override;
    bool showsCheck() const { return side_ == Side::Check; }
    /// Shows the incidents, also where there are only notes.
    void showCheck() { chooseSide(Side::Check); }
    /// The replicas in the selected rows of the partition map.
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
    TopicList& topics() const { return *topics_; }

signals:
    void choiceChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    enum class Side : std::uint8_t { Sizes, Check };

    void layOut();
    void connectTopics();
    void connectMap();
    void connectDocument();
    void load();
    void loadTopics();
    Side sideForVerdict() const;
    void chooseSide(Side side);
    void showSide(Side side);
    void openTopicRow(const QModelIndex& index, const QString& page);
    void fillTopicMenu(QMenu* menu, const QModelIndex& index);
    void exportTopics();
    void arrange();
    void refresh();
    void open(const QModelIndex& index, const QString& page = {});
    void fillMenu(QMenu* menu, const QModelIndex& index);
    void fit();
    void placeDisks();

    PartitionsModel* model_;
    CaseInventory& inventory_;
    DiskBars* disks_;
    TopicList* topics_;
    SizesPane* sizes_;
    IncidentList* incidents_;
    PartitionMap* map_;
    LogEvents* events_;
    QBoxLayout* pageColumn_ = nullptr;
    QBoxLayout* leftColumn_ = nullptr;
    QWidget* left_ = nullptr;
    QWidget* mapPane_ = nullptr;
    QWidget* checkPane_ = nullptr;
    ElidedLabel* legend_ = nullptr;
    LinkButton* toSizes_ = nullptr;
    LinkButton* toCheck_ = nullptr;
    QPushButton* decode_ = nullptr;
    QPushButton* export_ = nullptr;
    Side side_ = Side::Sizes;
    std::optional<Side> chosenSide_;                // by the user; it overrules the verdict
    std::weak_ptr<const core::Inventory> topicsOf_; // what the list shows
    Scope topicsIn_;
    std::string current_; // the replica under the cursor, which outlasts a new order of the rows
    std::shared_ptr<const CaseMap> listed_;
    std::weak_ptr<const core::Assessment> shown_;
    bool roomy_ = false;
};

} // namespace ui
