#pragma once
// The lane below the segments that shows how many matches of the filter lie where.

#include <QWidget>

#include <vector>

#include "core/records/query/match_count.h"

namespace ui {

class TimelineCanvas;

class MatchLane : public QWidget {
    Q_OBJECT
public:
    /// A few pixels of the axis, and the matches in them.
    struct Bar {
        double left = 0;
        double right = 0;
        std::int64_t firstOffset = 0;
        std::int64_t matches = 0;
    };

    /// The lane lies below `canvas`, is as wide, and follows its zoom.
    MatchLane(const TimelineCanvas& canvas, QWidget* parent);

    /// `cells` are in the order of their offsets.
    void setMatches(const std::vector<core::MatchSpread::Cell>& cells);
    const std::vector<std::int64_t>& offsets() const { return offsets_; }
    /// The bars in view that have a match.
    std::vector<Bar> bars() const;

signals:
    void offsetChosen(qint64 offset);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    std::optional<Bar> barAt(double pixel) const;

    const TimelineCanvas& canvas_;
    std::vector<std::int64_t> offsets_;       // of the cells
    std::vector<std::int64_t> matchesBefore_; // the number of matches before each cell, and then the total
};

} // namespace ui
