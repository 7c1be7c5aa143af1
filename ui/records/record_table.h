#pragma once
// The table of the record list. Its own scroll bar moves through the rows that the model holds and is hidden; the one
// that is shown stands for the whole list.

#include <QDate>
#include <QLabel>
#include <QTimer>
#include <QToolButton>

#include <set>

#include "ui/records/record_list_model.h"
#include "ui/widgets/row_table.h"

namespace ui {

class RecordTable : public RowTable {
    Q_OBJECT
public:
    RecordTable(RecordListModel& model, QWidget* parent);

    /// For the owner to place beside the table.
    QScrollBar* listScrollBar() const { return bar_; }
    bool isLoaded() const { return !model_.isReading() && !timer_.isActive(); }
    int firstInView() const;
    int rowsInView() const; // that fit
    /// Makes the row current without scrolling.
    void markRow(int row);
    void scrollToRow(int row);
    /// Moves like the arrow keys; with `batches`, to the first row of another batch.
    void step(int direction, bool batches);
    /// Starts with narrow columns again.
    void restart(bool severalPartitions);
    /// Places the model's field columns before the value.
    void arrangeFieldColumns();
    /// The last row of the whole list is in view.
    bool showsEnd() const;
    /// The records in view are of several days, so the Time column keeps its dates until the next restart(). The table
    /// notices that by itself only for the rows that it has held.
    void keepDates();
    void setPlaceholder(const QString& text);

signals:
    void scrolled();
    void scrolledByUser(); // with the wheel or the scroll bar; it comes before scrolled()
    void endRequested(int direction);
    void fieldRemovalRequested(std::size_t field); // in Listing::fields

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;

private:
    bool holdsAll() const { return model_.hasStart() && model_.hasEnd(); }
    void syncScrollBar();
    void moveBy(int action);
    void followKindOfRows();
    void fitColumns();
    void showFilledColumns();
    bool hasRoomForDates() const;
    void noteDays();
    void leaveRoomForValue(std::vector<int>& widths) const;
    void applyWidths();
    void placeTitleWidgets();

    RecordListModel& model_;
    QScrollBar* bar_;
    QTimer timer_;                // tells the model which rows are in view, once the event loop is back
    std::vector<int> characters_; // the width of each column
    std::vector<int> appliedCharacters_;
    std::set<int> filled_;                    // the columns that are hidden while empty, and have had content
    std::vector<QToolButton*> removeButtons_; // in the titles of the field columns
    QLabel* mergedLabel_;                     // in the title of the times
    QString placeholder_;
    bool hasBatchRemarks_ = false; // the Batch column tells of corruption
    int markCharacters_ = 0;       // of the longest mark beside a time
    bool isTiny_ = false;          // even the times give way
    bool listsBatches_ = false;
    bool userScrolled_ = false;
    bool keepsDates_ = false;
    QDate firstDay_; // of the first row with a time since restart()
};

} // namespace ui
