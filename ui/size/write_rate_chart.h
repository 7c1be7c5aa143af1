#pragma once
// The write rate as bars on the timeline's axis. A click on a bar opens its records.

#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

#include "core/size/size_answer.h"
#include "ui/document/view.h"

class QToolButton;

namespace ui {

class LinkButton;

class WriteRateChart : public QWidget {
    Q_OBJECT
public:
    WriteRateChart(const ViewContext& context, QWidget* parent);

    void setAnswer(std::shared_ptr<const core::SizeAnswer> answer);
    /// The whole height of the plot above an interval; empty if that is out of sight.
    QRectF columnOf(std::size_t interval) const;

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    const std::vector<core::WriteInterval>& intervals() const;
    QRectF plot() const;
    std::optional<std::size_t> intervalAt(const QPointF& point) const;
    core::RecordTally largeRecordsIn(std::size_t interval) const;

    /// In bytes for each `unitMs_`.
    double rateOf(std::uint64_t bytes, std::int64_t ms) const;
    QString rateText(double rate) const;
    QString timeText(std::size_t interval) const;
    QString recordsText(std::size_t interval) const;
    QString describe(std::size_t interval) const;
    double heightOf(double rate) const;

    void chooseScale();
    QString peakTimeText() const;
    double peakTextWidth() const;
    /// Where the text about the peak goes; empty if there is no peak, or it is out of sight.
    QRectF peakLabel() const;
    void arrange();
    void openInterval(std::size_t interval);
    void openPeak();
    void pin();
    void paintGrid(QPainter& painter) const;
    void paintBar(QPainter& painter, std::size_t interval) const;
    void paintCaptions(QPainter& painter) const;

    ViewContext context_;
    LinkButton* peakLink_;
    QToolButton* pin_;
    std::shared_ptr<const core::SizeAnswer> answer_;
    std::optional<std::size_t> peak_; // an interval far above the average
    std::int64_t unitMs_ = 1000;      // a second, or an hour for a quiet log
    double largestRate_ = 1;
    double averageRate_ = 0;
    std::size_t current_ = 0; // has the keyboard focus
};

} // namespace ui
