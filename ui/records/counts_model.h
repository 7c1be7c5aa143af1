#pragma once
// The table of the Counts panel: the most frequent values among the listed records, beside their shares of all records.

#include <QCoreApplication>
#include <QStyledItemDelegate>

#include "core/records/counts/count_by.h"
#include "ui/widgets/table_model.h"

namespace ui {

/// The counts of one field for one query.
struct FieldCounts {
    core::RecordCounts counts;
    std::unordered_map<std::uint64_t, std::size_t> rowOfHash = {}; // only where other counts are looked up in these
};
using SharedCounts = std::shared_ptr<const FieldCounts>;

class CountsModel : public TableModel {
    Q_DECLARE_TR_FUNCTIONS(ui::CountsPanel)

public:
    enum Column : std::uint8_t { Value, Records, Bar, Here, InAll, ColumnCount };
    static constexpr std::size_t kMostRows = 1000;

    using TableModel::TableModel;

    /// Either may be null. `isOfTopic` names the last column.
    void setCounts(SharedCounts listed, SharedCounts all, bool isOfTopic);
    /// Null for the row of the records without a value.
    const core::ValueCount* valueAt(int row) const { return rows_[static_cast<std::size_t>(row)]; }
    /// From 0 to 1.
    double shareAt(int row) const;

    QVariant data(const QModelIndex& index, int role) const override;

protected:
    std::size_t rows() const override { return rows_.size(); }
    int columns() const override { return ColumnCount; }
    Head head(int column) const override;

private:
    std::int64_t recordsAt(int row) const;
    QString textAt(int row, int column) const;
    QString shareOfAll(const core::ValueCount* value) const;

    SharedCounts listed_;
    SharedCounts all_;
    std::vector<const core::ValueCount*> rows_;
    bool isOfTopic_ = false;
};

/// Draws the column Bar.
class ShareBarDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

} // namespace ui
