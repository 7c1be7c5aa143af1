#pragma once
// "3 problems, worst first", and a row for each problem. The list is as high as its rows, and scrolls if they are many.

#include <QWidget>

#include <vector>

#include "ui/widgets/icons.h"

class QLabel;

namespace ui {

class RowTable;
class SectionHeader;

class ProblemList : public QWidget {
    Q_OBJECT
public:
    /// A column that is empty in all rows takes no room.
    struct Row {
        Look look = Look::Info;
        ProblemMark mark = {};
        QString label = {};     // "DATA LOSS"
        QString partition = {}; // "orders-0"
        QString title = {};
        QString offsets = {}; // "5,640 – 5,669"

        bool operator==(const Row&) const = default;
    };
    enum Column : std::uint8_t { Label, Partition, Title, Offsets, ColumnCount };

    explicit ProblemList(QWidget* parent);

    /// Other rows leave none current. The owner sets them again after a change of the language.
    void setRows(std::vector<Row> rows);
    const std::vector<Row>& rows() const;
    /// Replaces "worst first", unless it is empty.
    void setRemark(const QString& remark);
    /// For rows below a heading of the owner's, such as notes.
    void hideHeader();
    /// More rows than this scroll.
    void setMostRows(int count);

    /// -1 if there is none.
    int currentRow() const;
    /// Emits no signal.
    void setCurrentRow(int row);
    /// It has the focus, and the context menu (ItemMenu::of).
    RowTable& table() const { return *table_; }

signals:
    /// The user went to another row.
    void rowChosen(int row);
    /// Enter, or a double click.
    void rowEntered(int row);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    class Model;

    void showHeader();
    void fitRows();
    void fitColumns();

    Model* model_;
    SectionHeader* header_;
    QLabel* caption_;
    RowTable* table_;
    QString remark_;
    int mostRows_ = 5;
};

} // namespace ui
