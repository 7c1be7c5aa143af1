#pragma once
// The topics of an inventory that match a search, in the chosen order, each with its partitions as children. With the
// states of the replicas, a row also has its problem, and the partitions of several brokers have a cell for each
// replica.

#include <QAbstractItemModel>

#include "ui/overview/case_inventory.h"
#include "ui/overview/replica_states.h"
#include "ui/overview/topic_search.h"

namespace ui {

struct ListedPartition {
    const core::PartitionTotal* total = nullptr; // exactly one of these two is set
    const UnlistedPartition* unlisted = nullptr;
    SharedRowProblem problem = {};

    /// Of its directory: "orders-0".
    std::string name() const;
    /// Its largest replica, as in CaseReplica::dir. Empty if all are absent.
    const std::string& place() const { return total != nullptr ? total->largest->place : unlisted->place; }
    /// Negative if its name is not TOPIC-PARTITION.
    std::int32_t number() const;
};

struct ListedTopic {
    core::TopicTotal total; // it has no partitions if all are unlisted
    QString name;           // escaped
    std::vector<ListedPartition> partitions =
        {}; // with the states of the replicas: those with a problem first, then by size
    SharedRowProblem problem = {};
    int row = -1;                   // negative: it does not match the search
    std::vector<int> searched = {}; // the partitions that the search names; empty: all are shown
};

/// What a cell shows of a replica.
struct ShownReplica {
    ReplicaCell cell = {};
    QString label = {}; // the broker, unless the column names it
    QString text = {};
    QString description = {}; // one fact on each line
};

class TopicModel : public QAbstractItemModel {
    Q_OBJECT
public:
    /// The cells of the replicas follow from FirstCell on.
    enum Column : std::uint8_t { Name, Size, Partitions, Oldest, Retention, SetOn, Cleanup, Codec, FirstCell };
    enum Role : std::uint16_t {
        kAsideRole = Qt::UserRole, // what follows the text in a quiet colour
        kShareRole                 // the size relative to the largest topic, from 0 to 1
    };
    /// With more brokers, a partition has cells only for its replicas.
    static constexpr int kMostCells = 5;

    using QAbstractItemModel::QAbstractItemModel;

    QModelIndex index(int row, int column, const QModelIndex& above = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& above = {}) const override;
    int columnCount(const QModelIndex& above = {}) const override;
    QVariant data(const QModelIndex& at, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Topics that are equal in the column stay in the order of their sizes. The first order is that by size.
    void sort(int column, Qt::SortOrder order) override;

    /// `states` may be null. Otherwise it must outlive the model, and each evaluate() be followed by this call.
    void setTopics(SharedInventory inventory, const core::ReplicaFilter& wanted, const ReplicaStates* states = nullptr);
    void setSearch(const QString& text);

    const TopicSearch& search() const { return search_; }
    bool hasSizes() const { return inventory_->depth != core::InventoryDepth::Names; }
    int sortColumn() const { return sortColumn_; }
    Qt::SortOrder sortOrder() const { return sortOrder_; }
    int cellColumns() const { return cellColumns_; }
    bool hasCellForEachBroker() const { return states_ == nullptr || std::ssize(states_->brokers()) <= kMostCells; }
    /// Null in a list without problems and cells.
    const ReplicaStates* states() const { return states_; }

    /// Whether they match or not, the largest first.
    const std::vector<ListedTopic>& topics() const { return topics_; }
    const std::vector<const ListedTopic*>& matches() const { return matches_; }
    const std::vector<QString>& sortedNames() const;
    /// Invalid unless the topic is among the matches.
    QModelIndex indexOf(std::string_view topic) const;
    /// Invalid unless the partition, given by the name of its directory, is among the matches.
    QModelIndex indexOf(std::string_view topic, const std::string& partition) const;

    /// For a partition, its topic. Null for an invalid index.
    const ListedTopic* topicAt(const QModelIndex& at) const;
    /// Null for a topic.
    const ListedPartition* partitionAt(const QModelIndex& at) const;
    /// Null if the row has none.
    const RowProblem* problemAt(const QModelIndex& at) const;
    /// Nothing unless the index is a cell with a replica, or with one that is absent.
    std::optional<ShownReplica> replicaAt(const QModelIndex& at) const;
    /// All replicas of the partition on the brokers that are shown.
    std::vector<ReplicaCell> cellsOf(const ListedPartition& partition) const;

    /// The texts that occur in a column other than Name and Size, whether their topics match or not.
    QStringList valuesIn(int column) const;

signals:
    /// Follows the reset in which topics() was replaced.
    void topicsChanged();

private:
    void addUnlisted();
    void addProblems();
    int neededCells() const;
    void putInOrder();
    void findMatches();
    /// `partition` is null for the row of the topic.
    QString textOf(const ListedTopic& topic, const ListedPartition* partition, int column) const;
    QString textAt(const QModelIndex& at) const;
    QString extentOf(const ListedPartition& partition) const;
    QString toolTipAt(const QModelIndex& at) const;

    SharedInventory inventory_ = std::make_shared<const core::Inventory>();
    const ReplicaStates* states_ = nullptr;
    std::vector<UnlistedPartition> unlisted_;
    std::vector<ListedTopic> topics_;
    std::vector<ListedTopic*> ordered_;
    std::vector<const ListedTopic*> matches_;
    mutable std::vector<QString> sortedNames_; // made on first use
    TopicSearch search_;
    int cellColumns_ = 0;
    int sortColumn_ = Size;
    Qt::SortOrder sortOrder_ = Qt::DescendingOrder;
};

} // namespace ui
