#pragma once
// The tables of a sheet: one that can be sorted and filtered, and a pane that shows several as tabs.

#include <map>
#include <memory>

#include "core/report/analyses/sheet.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/table_model.h"

class QLabel;
class QLineEdit;
class QTabBar;

namespace ui {

class SheetModel : public TableModel {
    Q_OBJECT
public:
    using TableModel::TableModel;

    /// Shows the rows of `group` that have `filter` in a name or as a number.
    void setTable(std::shared_ptr<const core::SheetTable> table, const std::optional<std::string>& group,
                  const QString& filter);
    const core::SheetRow* rowAt(int row) const;
    /// As sorted and filtered.
    core::SheetTable listed() const;
    bool isNumeric(int column) const { return numeric_[static_cast<std::size_t>(column)]; }
    bool hasTones() const { return hasTones_; }

    QVariant data(const QModelIndex& index, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

private:
    std::size_t rows() const override { return rows_.size(); }
    int columns() const override { return static_cast<int>(numeric_.size()); }
    Head head(int column) const override;

    std::shared_ptr<const core::SheetTable> table_;
    std::vector<const core::SheetRow*> rows_;
    std::vector<bool> numeric_;
    bool hasTones_ = false;
};

class SheetTableView : public RowTable {
    Q_OBJECT
public:
    explicit SheetTableView(QWidget* parent);

    /// A table that was shown before gets its sorting back, and its current row unless another one is marked.
    void setTable(const std::shared_ptr<const core::SheetTable>& table, const std::optional<std::string>& group = {},
                  const QString& filter = {});
    const core::SheetRow* currentRow() const { return model_->rowAt(currentIndex().row()); }
    core::SheetTable listed() const { return model_->listed(); }

signals:
    /// `open`: by Enter or a double click.
    void placeChosen(const core::SheetPlace& place, bool open);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void measureColumns();
    void fitColumns();

    SheetModel* model_;
    struct Sorting {
        int column = -1;
        Qt::SortOrder order = Qt::AscendingOrder;
    };
    std::vector<int> natural_;                      // the width that shows each column in full
    std::map<QString, Sorting> sorting_;            // by table id
    std::map<QString, core::SheetCell> lastChosen_; // the first cell of the current row, by table id
};

class SheetPane : public QWidget {
    Q_OBJECT
public:
    explicit SheetPane(QWidget* parent);

    void setTables(std::shared_ptr<const std::vector<core::SheetTable>> tables);
    void setGroup(const std::string& group);
    /// The next tables open on their first tab, unfiltered.
    void forgetTab();
    SheetTableView* table() const { return table_; }
    QLineEdit* filter() const { return filter_; }

signals:
    void currentRowChanged();

private:
    void showTable();
    void showDetails();

    QTabBar* tabs_;
    QLabel* title_; // in place of a single tab
    QLineEdit* filter_;
    SheetTableView* table_;
    QLabel* details_;
    std::shared_ptr<const std::vector<core::SheetTable>> tables_;
    std::optional<std::string> group_;
    std::string chosen_; // the id of the tab that the user chose
};

} // namespace ui
