#pragma once
// The lane that shows where consumers stop or jump (fetch_signs.h), with a flag at the committed offset of each group.
// Flags whose labels would touch become one.

#include <QWidget>

#include <optional>
#include <vector>

#include "core/report/ticket/report_timeline.h"
#include "ui/timeline/fetch_signs.h"

namespace ui {

class TimelineCanvas;

class ConsumerLane : public QWidget {
    Q_OBJECT
public:
    static constexpr int kHeight = 24; // at a text size of 100 %

    /// A flag stands at the offset of its first group, which is the one furthest behind.
    struct Flag {
        std::size_t first = 0; // in the groups
        std::size_t count = 1;
        double pole = 0;
        bool pointsLeft = false; // there is no room to the right of the pole
        QRectF box = {};         // with the label
        QString name = {};       // "billing and 2 more"
        QString lag = {};        // "at 7,420 · lag 1,828"
    };

    /// The lane lies below `canvas`, is as wide, and follows its zoom.
    ConsumerLane(const TimelineCanvas& canvas, QWidget* parent);

    /// A mark for each group, the lowest offset first.
    void setGroups(std::vector<core::GroupMark> groups);
    void setLogEnd(std::optional<std::int64_t> logEnd);
    /// The same findings as the canvas has.
    void setFindings(std::span<const core::Finding> findings);
    /// The groups were looked for, so an empty lane says that there are none.
    void setComplete(bool isComplete);
    bool isEmpty() const { return groups_.empty() && faults_.empty(); }
    std::vector<FetchSign> signs() const;
    /// The flags in view, from left to right.
    std::vector<Flag> flags() const;

signals:
    /// The next record that the group would read. It may lie outside the log.
    void offsetChosen(qint64 offset);
    /// A row of the canvas's marks.
    void markChosen(std::size_t mark);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// Nothing if the group is out of view.
    std::optional<double> poleOf(const core::GroupMark& group) const;
    Flag flagOf(std::size_t first, std::size_t count, double pole) const;
    std::vector<Flag> mergedFlags() const;
    std::vector<Flag> flagsBeside(std::span<const FetchSign> signs) const;
    std::optional<FetchSign> signAt(const QPointF& place) const;
    void chooseSign(const FetchSign& sign);
    std::optional<Flag> flagAt(const QPointF& place) const;

    /// `isLargest`: the flag also stands for groups with less lag.
    QString lagText(std::int64_t offset, bool isLargest) const;
    /// A line for each group of the flag.
    QString describe(const Flag& flag) const;

    const TimelineCanvas& canvas_;
    std::vector<core::GroupMark> groups_;
    std::vector<FetchFault> faults_;
    bool isComplete_ = false;
    bool startupFails_ = false;
    std::optional<std::int64_t> logEnd_;
    std::size_t focused_ = 0; // in flags()
};

} // namespace ui
