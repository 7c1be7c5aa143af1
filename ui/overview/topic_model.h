#pragma once
// The topics of an inventory that match a search, in the chosen order, each with its partitions as children.

#include <QAbstractItemModel>

#include <unordered_map>

#include "ui/look/tints.h"
#include "ui/overview/case_inventory.h"

namespace ui {

struct ListedTopic {
    core::TopicTotal total;
    QString name;         // escaped
    Look look = Look::Ok; // of its worst problem
    int row = -1;         // negative: it does not match the search
};

/// The worst problem of each topic, and of each partition by its name. Those without one are absent.
struct ProblemLooks {
    std::unordered_map<std::string, Look> topics = {};
    std::unordered_map<std::string, Look> partitions = {};
    friend bool operator==(const ProblemLooks&, const ProblemLooks&) = default;
};

class TopicModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Column : std::uint8_t { Name, Size, Partitions, Oldest, Retention, SetOn, Cleanup, Codec, kColumns };
    enum Role : std::uint16_t {
        kAsideRole = Qt::UserRole, // what follows the name in smaller type
        kShareRole,                // the size relative to the largest topic, from 0 to 1
        kLookRole,
        kQuietRole // the value is a default or an assumption
    };

    using QAbstractItemModel::QAbstractItemModel;

    QModelIndex index(int row, int column, const QModelIndex& above = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& above = {}) const override;
    int columnCount(const QModelIndex& above = {}) const override;
    QVariant data(const QModelIndex& at, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    /// Topics with a problem come first in every order.
    void sort(int column, Qt::SortOrder order) override;

    void setTopics(SharedInventory inventory, const core::ReplicaFilter& wanted);
    void setProblems(ProblemLooks problems);
    /// It matches anywhere in the name of a topic or of one of its partition dirs, in any case.
    void setSearch(const QString& text);

    const QString& search() const { return search_; }
    bool hasSizes() const { return inventory_->depth != core::InventoryDepth::Names; }
    /// Whether they match or not, the largest first.
    const std::vector<ListedTopic>& topics() const { return topics_; }
    const std::vector<const ListedTopic*>& matches() const { return matches_; }
    /// For a partition, its topic. Null for an invalid index.
    const ListedTopic* topicAt(const QModelIndex& at) const;
    /// Null for a topic.
    const core::PartitionTotal* partitionAt(const QModelIndex& at) const;
    /// Invalid unless the topic is among the matches.
    QModelIndex indexOf(std::string_view topic) const;

    /// The texts that occur in a column other than Name and Size, whether their topics match or not.
    QStringList valuesIn(int column) const;

    /// "Partition 3", or the name of a directory that is no ordinary partition.
    static QString partitionTitle(const core::ReplicaInventory& replica);

signals:
    /// Follows the reset in which topics() was replaced.
    void topicsChanged();

private:
    void putInOrder();
    void findMatches();
    /// `partition` is null for the row of the topic.
    QString textOf(const ListedTopic& topic, const core::PartitionTotal* partition, int column) const;
    QString textAt(const QModelIndex& at) const { return textOf(*topicAt(at), partitionAt(at), at.column()); }
    QString toolTipAt(const QModelIndex& at) const;
    const core::LogFigures& figuresAt(const QModelIndex& at) const;
    Look lookAt(const QModelIndex& at) const;

    SharedInventory inventory_ = std::make_shared<const core::Inventory>();
    std::vector<ListedTopic> topics_;
    std::vector<ListedTopic*> ordered_;
    std::vector<const ListedTopic*> matches_;
    ProblemLooks problems_;
    QString search_;
    int sortColumn_ = Size;
    Qt::SortOrder sortOrder_ = Qt::DescendingOrder;
};

} // namespace ui
