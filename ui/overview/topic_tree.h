#pragma once
// Shows a TopicModel. Where the room is short, columns are hidden and long names lose their middle. The current row,
// the selection and the expanded topics outlast a new search, order or inventory.

#include <QTreeView>

#include <map>

#include "ui/overview/topic_model.h"

class QMenu;

namespace ui {

class TopicTree : public QTreeView {
    Q_OBJECT
public:
    TopicTree(TopicModel& topics, QWidget* parent);

    /// Otherwise the tree has only the names, the replicas, the sizes, the retention and the column that it is sorted
    /// by.
    void setAllColumns(bool isOn);
    bool hasAllColumns() const { return hasAllColumns_; }
    /// Otherwise no row is selected until the user chooses or searches for one.
    void setSelectsFirstRow(bool selects);
    /// The width in which no column is hidden or shortened.
    int naturalWidth() const;
    /// The height that shows this many rows.
    int heightOfRows(int rows) const;
    /// Makes it the current row, and keeps it so while it matches. With a `partition` dir, expands it and takes that.
    void choose(const std::string& topic, const std::string& partition = {});
    void expandTopic(const std::string& topic);
    void sortBy(int column, Qt::SortOrder order);
    /// Makes sorting reachable by keyboard, and for hidden columns.
    void addSortMenu(QMenu& menu);
    /// The first column of each.
    QModelIndexList selectedRows() const;
    /// For news about the replicas that changes no row's problem.
    void showNewStatuses();

signals:
    void typed(const QString& text);
    /// Enter, or a double click.
    void entered(const QModelIndex& at);
    /// The user has clicked the row, or moved to it.
    void rowChosen(const QModelIndex& at);
    void currentRowChanged();

protected:
    void keyboardSearch(const QString& search) override { emit typed(search); }
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) override;
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const override;

private:
    struct RowName {
        std::string topic = {};
        std::string partition = {}; // the name of its dir; empty: the topic itself
    };

    RowName nameOfRow(const QModelIndex& at) const;
    QModelIndex rowNamed(const RowName& name) const;
    void noteExpanded(const QModelIndex& at, bool expanded);
    void expandAffectedTopics();
    void restoreRows();
    void sortByClick(int column);
    bool moveToNextCell(int direction);
    void measureColumns();
    int widestName() const;
    int cellWidth() const;
    void fitColumns();

    TopicModel& topics_;
    std::vector<int> widths_;                // that the columns want; 0: it has nothing to show
    std::map<std::string, bool> isExpanded_; // of the topics that the user has expanded or collapsed
    RowName current_;                        // empty: the first row is current
    std::vector<RowName> severalSelected_;   // empty while only the current row is selected
    bool restoring_ = false;
    bool hasAllColumns_ = false;
    bool selectsFirstRow_ = true;
};

} // namespace ui
