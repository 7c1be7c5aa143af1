#pragma once
// A small table with a footnote, whose rows are links. It shows as many rows as fit.

#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

namespace ui {

class SizeTable : public QWidget {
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
        std::function<void()> open = {};  // empty: the row is no link
        std::optional<double> share = {}; // from 0 to 1, drawn as a bar before the last cell
        bool standsOut = false;           // its bar is darker
    };
    struct Content {
        std::vector<Column> columns = {};
        std::vector<Row> rows = {};
        QString footnote = {};
        Row footnoteLink = {}; // its one cell follows the footnote
        int leastRows = 2;
    };

    SizeTable(const char* name, QWidget* parent);

    void setContent(Content content);
    const Content& content() const { return content_; }
    /// The index after the last row that is shown stands for the link in the footnote.
    QRect rowRect(int row) const;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    int shownRows() const;
    const Row& rowAt(int row) const;
    /// -1 where there is no link.
    int linkAt(const QPoint& point) const;
    void open(int row);
    std::vector<int> columnWidths() const;
    void paintRow(QPainter& painter, int row, const std::vector<int>& widths) const;
    void paintFootnote(QPainter& painter) const;

    Content content_;
    int current_ = 0; // has the keyboard focus
    int hovered_ = -1;
};

} // namespace ui
