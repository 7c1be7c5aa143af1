#pragma once
// A small table whose rows are links to records.

#include <optional>
#include <string>
#include <vector>

#include "ui/widgets/row_table.h"

namespace ui {

class SizeTable : public RowTable {
    Q_OBJECT
public:
    struct Column {
        QString title = {};
        Qt::Alignment alignment = Qt::AlignLeft;
        bool stretches = false; // it takes the room that the others leave
        bool fixedFont = false;
    };
    struct Row {
        QStringList cells = {};
        std::string filter = {};          // that finds its records; empty: the row is no link
        std::optional<double> share = {}; // from 0 to 1, drawn as a bar in the last cell
        bool standsOut = false;           // its bar is darker
    };
    struct Content {
        std::vector<Column> columns = {};
        std::vector<Row> rows = {};
        QString footnote = {}; // for the owner to show below
    };

    explicit SizeTable(QWidget* parent);
    void setContent(const Content& content);
    /// The page scrolls as soon as its parts want more room than it has.
    QSize sizeHint() const override { return minimumSize(); }

signals:
    void filterChosen(const std::string& filter);

protected:
    void resizeEvent(QResizeEvent* event) override;
};

} // namespace ui
