#pragma once
// The line below a list that is merged by time: where the rows in view lie, and the legend of the mark on a row that is
// older than the row above.

#include <QWidget>

#include <optional>

namespace ui {

class RecordListModel;

class MergeFooter : public QWidget {
    Q_OBJECT
public:
    explicit MergeFooter(QWidget* parent);

    /// The model's rows from `first` on are in view, as far as `room` reaches. `total` counts those of the whole list.
    void describe(const RecordListModel& model, int first, int room, std::optional<std::int64_t> total);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    static QString positionOf(const RecordListModel& model, int first, int end, std::optional<std::int64_t> total);

    QString position_;
    QString mark_;   // the first one in view
    QString legend_; // empty without a mark
};

} // namespace ui
