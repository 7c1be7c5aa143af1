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

        // Only in a table with a total.
        QString lost = {};
        QString atRisk = {};
        QString written = {};
        QString unreadBy = {};
        QString outcome = {};
        Look outcomeLook = Look::Info;
        /// The owner puts a check box in the place of a Choice's glyph.
        enum class Kind : std::uint8_t { Problem, Choice, Fold, Total } kind = Kind::Problem;

        bool operator==(const Row&) const = default;
    };
    enum Column : std::uint8_t {
        Label,
        Partition,
        Title,
        Offsets,
        Lost,
        AtRisk,
        Written,
        UnreadBy,
        Outcome,
        ColumnCount
    };

    explicit ProblemList(QWidget* parent);

    /// Other rows leave none current. The owner sets them again after a change of the language.
    void setRows(std::vector<Row> rows);
    const std::vector<Row>& rows() const;
    /// Whether the last row is a total. The columns then have titles, and the note of the total is its `written`.
    bool isTable() const;
    /// Replaces "worst first", unless it is empty.
    void setRemark(const QString& remark);
    /// For rows below a heading of the owner's, such as notes.
    void hideHeader();
    /// More rows than this scroll.
    void setMostRows(int count);
    int rowHeight() const;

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
    void widenLastColumn();

    Model* model_;
    SectionHeader* header_;
    QLabel* caption_;
    RowTable* table_;
    QString remark_;
    int mostRows_ = 5;
    bool hasHeader_ = true;
};

} // namespace ui
