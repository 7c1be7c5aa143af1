#pragma once
// What can be done with a selected range of offsets. It floats at the bottom of the picture that it belongs to.

#include <QWidget>

#include <functional>
#include <optional>

#include "ui/chart/timeline_scale.h"
#include "ui/document/view.h"

class QLabel;
class QPushButton;

namespace ui {

class ElidedLabel;
class RecordActions;

class RangeBar : public QWidget {
    Q_OBJECT
public:
    /// `zooms` adds a button that emits zoomWanted().
    RangeBar(const ViewContext& context, QWidget* picture, bool zooms);

    /// Centres the bar at `pixel`. `to` is exclusive. Without a range, the bar is hidden.
    void setRange(const std::optional<ValueRange>& range, double pixel);
    /// The same in a fixed place, with the range's figures. The buttons stay where they are when those change.
    void setRange(const std::optional<ValueRange>& range, const QString& figures, const QRect& place);
    /// `source` returns the replica that has a range, as for Document::openPartition(), or nothing for the open one.
    void setSource(std::function<QString(const ValueRange&)> source) { source_ = std::move(source); }

signals:
    void zoomWanted();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent*) override {} // the picture would take it for a new selection

private:
    using Use = void (RangeBar::*)(const ValueRange&);
    QPushButton* addButton(const char* name, Use use);
    void present(const std::optional<ValueRange>& range);
    void showRecords(const ValueRange& range);
    void exportRecords(const ValueRange& range);
    QPushButton* addPinButton();
    void pin();
    void zoom(const ValueRange&) { emit zoomWanted(); }

    ViewContext context_;
    ValueRange range_;
    std::function<QString(const ValueRange&)> source_;
    RecordActions* records_;
    QLabel* label_;
    ElidedLabel* figures_;
    QPushButton* show_ = addButton("range.show", &RangeBar::showRecords);
    QPushButton* export_ = addButton("range.export", &RangeBar::exportRecords);
    QPushButton* pin_ = addPinButton();
    QPushButton* zoom_ = addButton("range.zoom", &RangeBar::zoom);
};

} // namespace ui
