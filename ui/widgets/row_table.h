#pragma once
// A table of many rows of one height: no grid, whole rows, columns that can be hidden.

#include <QTableView>

#include <vector>

class QMenu;

namespace ui {

class RowTable : public QTableView {
    Q_OBJECT
public:
    explicit RowTable(QWidget* parent);

    /// Widths in characters of the fixed font, one a column; 0: takes the rest.
    void setWidths(const std::vector<int>& characters);
    /// Hides these columns, in this order, while the others need the room. A stretching column needs
    /// `stretchCharacters`.
    void setOptionalColumns(std::vector<int> columns, int stretchCharacters = 0);
    /// Header clicks cycle through ascending, descending and unsorted. The owner sorts on sortRequested().
    void enableSorting();
    int sortColumn() const; // -1: unsorted
    bool isDescending() const;
    /// A menu with a check mark for each column.
    void fillColumnMenu(QMenu& menu);
    /// Makes columns and sorting reachable by keyboard.
    void addColumnMenus(QMenu& menu);
    /// Puts the current row in sight without the focus and without asking anybody.
    void showRow(int row);

signals:
    void sortRequested(int column, Qt::SortOrder order);
    /// The user went to another row.
    void rowChosen(const QModelIndex& index);
    /// Enter, or a double click.
    void rowEntered(const QModelIndex& index);
    void rowHovered(const QModelIndex& index); // invalid: none

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    void applyFonts();
    int wantedWidth(int column) const;
    void fitOptionalColumns();

    std::vector<int> widths_;
    std::vector<int> optional_;
    int stretchCharacters_ = 0;
    bool following_ = false;
};

/// Makes each row as high as its wrapped text. Only rows in sight are measured. Call it after setModel().
void wrapRows(QTableView* table);

} // namespace ui
