#pragma once
// The state that an internal topic describes, as of an offset or a time.

#include <QSlider>

#include <vector>

#include "ui/analysis/sheet_view.h"
#include "ui/chart/timeline_scale.h"

namespace ui {

class HistoryChart;
class Stepper;

/// A slider over 64-bit offsets, with a tick for each event.
class OffsetSlider : public QSlider {
    Q_OBJECT
public:
    explicit OffsetSlider(QWidget* parent);

    void setOffsets(const ValueRange& range, core::Offset current);
    core::Offset offset() const;

    std::vector<core::Offset> events;
    QString caption; // between the first and the last offset

signals:
    void stepped(int direction);

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    TimelineScale scale_;
};

class StateView : public SheetView {
    Q_OBJECT
public:
    StateView(const ViewContext& context, QWidget* parent);

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
    void step(int direction);
    void stepToEvent(int direction);
    void togglePlaying();
    void showHistory();

    OffsetSlider* slider_ = nullptr;
    Stepper* records_ = nullptr;
    Stepper* events_ = nullptr;
    QPushButton* play_ = nullptr;
    HistoryChart* history_ = nullptr; // created on first use, because a chart is slow to set up
    QTimer player_;                   // active while playing
};

} // namespace ui
