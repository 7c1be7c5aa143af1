#pragma once
// The partition map: a row for each partition in scope and a column for each broker, worst first. In a large case, the
// partitions of a topic that have no problem share one row.

#include <map>
#include <optional>
#include <vector>

#include "ui/document/case_reading.h"
#include "ui/look/table_model.h"
#include "ui/look/tints.h"

namespace core {
struct ClusterPartition;
}

namespace ui {

class PartitionsModel : public TableModel {
    Q_OBJECT
public:
    static constexpr std::size_t kMostUnfolded = 30; // partitions
    enum Role { kLookRole = Qt::UserRole, kLeaderRole, kAbsentRole, kNewTopicRole };

    struct Row {
        std::vector<std::size_t> replicas = {}; // in the CaseMap
        std::size_t partitions = 1;             // above 1: it is folded
        Look look = Look::Ok;
        std::string lost = {}; // the name of a partition without any replica
    };

    using TableModel::TableModel;

    QVariant data(const QModelIndex& index, int role) const override;

    /// Nothing is known of its replicas yet. Like the next two, it takes effect with arrange().
    void setCase(std::shared_ptr<const CaseMap> map);
    /// The leaders, and the replicas that are assigned but absent. Both may be null.
    void setContext(std::shared_ptr<const core::ClusterState> cluster, const core::Assessment* assessment);
    /// True if the rows are no longer in order.
    bool update(ReplicaNews changed);
    void arrange(const Scope& scope, const QString& filter);

    const CaseMap& map() const { return *map_; }
    const std::vector<ReplicaStatus>& status() const { return status_; }
    qint64 highestEnd() const { return highestEnd_; }
    const Row& row(int number) const { return rows_.at(static_cast<std::size_t>(number)); }
    /// Nothing for the columns of names and sizes.
    std::optional<std::size_t> brokerOf(int column) const;
    /// For the name, the worst replica of the row. Null if there is none, and in a folded row.
    const CaseReplica* replicaAt(const QModelIndex& index) const;
    QModelIndex indexOf(const std::string& dir) const;

private:
    /// One that the cluster metadata knows, but whose log dir holds nothing.
    struct EmptyBroker {
        std::int32_t node = 0;
        ReplicaStatus status = {};
    };

    std::size_t rows() const override { return rows_.size(); }
    int columns() const override { return firstEmptyColumn() + (withEmpty_ ? static_cast<int>(empty_.size()) : 0); }
    int firstEmptyColumn() const { return 1 + static_cast<int>(brokers_.size()) + (brokers_.size() == 1 ? 1 : 0); }
    /// Null for any other column.
    const EmptyBroker* emptyBrokerOf(int column) const;
    /// Null unless the broker of the column should have the partition, and has not.
    const ReplicaStatus* absenceAt(const Row& row, int column) const;
    const core::ClusterPartition* stateOf(const CaseReplica& replica) const;
    const std::string& nameOf(const Row& row) const;
    void noteEmptyBroker(const core::Finding& finding);
    Row withAbsences(Row row) const;
    Head head(int column) const override;
    std::vector<Row> partitionsOf(std::span<const std::size_t> topic) const;
    std::vector<std::size_t> replicasAt(const QModelIndex& index) const;
    bool isLeader(const CaseReplica& replica) const;
    QVariant nameData(const Row& row, int role) const;
    QVariant tileData(const QModelIndex& index, int role) const;

    std::shared_ptr<const CaseMap> map_ = std::make_shared<CaseMap>();
    std::shared_ptr<const core::ClusterState> cluster_;
    std::vector<ReplicaStatus> status_;
    std::map<std::pair<std::string, std::size_t>, ReplicaStatus> absent_; // by name and broker
    std::vector<std::size_t> brokers_;                                    // of the columns
    std::vector<EmptyBroker> empty_;
    bool withEmpty_ = false; // no other broker is chosen
    std::vector<Row> rows_;
    std::int64_t highestEnd_ = 0;
};

} // namespace ui
