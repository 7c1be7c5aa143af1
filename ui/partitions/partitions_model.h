#pragma once
// The partitions of a log dir: a row each, filled in as they are read.

#include <QAbstractTableModel>
#include <QSortFilterProxyModel>

#include <optional>
#include <vector>

#include "core/health/check.h"
#include "core/segment/partition.h"
#include "ui/document/start_words.h"
#include "ui/look/tints.h"

namespace ui {

struct PartitionRow {
    QString dir; // real name
    QString shown;
    bool foreign = false; // a directory that a broker refuses to start over
    bool read = false;
    bool undecoded = false; // beyond the decode limit
    QString topic = {};
    QString logDir = {};
    QString broker = {};           // node ID
    std::uint64_t fingerprint = 0; // of its files when they were read
    core::Text failure = {};
    std::uint64_t bytes = 0;
    std::size_t segments = 0;
    std::optional<core::Offset> start = {};
    std::optional<core::Offset> end = {};
    std::shared_ptr<const core::Verdict> verdict = {}; // null until it is checked
    std::optional<Look> verdictLook = {};              // a copy, so that sorting does not visit every verdict

    void setVerdict(core::Verdict judged);
    std::optional<Look> look() const { return foreign ? Look::Block : verdictLook; }
    bool hasProblem() const { return look().value_or(Look::Info) < Look::Ok; }
    /// Worst first; a notice or an unchecked partition comes before a healthy one.
    int rank() const;
};

class PartitionsModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { kGlyph, kPartition, kWorst, kSize, kSegments, kOffsets, kNextStart, kAction, kColumns };
    enum Role { kDirRole = Qt::UserRole, kSortRole, kForeignRole };

    using QAbstractTableModel::QAbstractTableModel;
    ~PartitionsModel() override;

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    void setRows(std::vector<PartitionRow> rows);
    void updateRows(std::vector<std::pair<std::size_t, PartitionRow>> changed);
    qint64 sortKey(int number, int column) const;
    const std::vector<PartitionRow>& rows() const { return rows_; }
    /// Replaces the advice of each partition if it rules out repairs: a running broker, or a manual fix first.
    void setOverallAction(const core::Recommendation& action);
    void retranslate();

private:
    core::Recommendation actionOf(const PartitionRow& row) const;
    QString worstOf(const PartitionRow& row) const;
    QString nextStartOf(const PartitionRow& row) const;

    std::vector<PartitionRow> rows_;
    core::Recommendation overall_;
};

/// Sorts and filters the table. Ties keep the order of the model, which is by name.
class PartitionsFilter : public QSortFilterProxyModel {
public:
    enum class State { All, Problems, Healthy };

    PartitionsFilter(PartitionsModel& model, QObject* parent);
    void setFilter(const QString& text, State state);

protected:
    bool filterAcceptsRow(int row, const QModelIndex& parent) const override;
    bool lessThan(const QModelIndex& left, const QModelIndex& right) const override;

private:
    const PartitionsModel& model_;
    QString text_;
    State state_ = State::All;
};

} // namespace ui
