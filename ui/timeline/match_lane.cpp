// A histogram of the records that match the filter. The matches arrive as cells: each has a count and the offset of its
// first match, and stands for several only if there are very many. setMatches() keeps running totals of the counts, and
// bars() cuts the timeline's visible axis into columns of a fixed width and sums the cells in each.

#include "ui/timeline/match_lane.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kMatchBarWidth = 9;
constexpr int kLowestMatchBar = 4; // a single match must be seen beside thousands

} // namespace

MatchLane::MatchLane(const TimelineCanvas& canvas, QWidget* parent)
    : QWidget(parent)
    , canvas_(canvas)
{
    setObjectName(QStringLiteral("timeline.matches"));
    connect(&canvas, &TimelineCanvas::rangeChanged, this, qOverload<>(&QWidget::update));
    onToolTip(this, [this](const QPoint& place) {
        const std::optional<Bar> bar = barAt(place.x());
        return bar ? tr("%Ln match(es) starting at offset %1", nullptr,
                        pluralCount(static_cast<std::uint64_t>(bar->matches)))
                         .arg(formatOffset(bar->firstOffset))
                   : QString();
    });
}

void MatchLane::setMatches(const std::vector<core::MatchSpread::Cell>& cells)
{
    offsets_.clear();
    matchesBefore_ = {0};
    for (const core::MatchSpread::Cell& cell : cells) {
        offsets_.push_back(cell.offset);
        matchesBefore_.push_back(matchesBefore_.back() + cell.matches);
    }
    update();
}

/// Each bar takes a binary search, so the work depends on the width and not on the number of matches.
std::vector<MatchLane::Bar> MatchLane::bars() const
{
    const TimelineScale scale = canvas_.scale();
    const auto pixelOf = [&](std::int64_t offset) { return canvas_.axis().pixelOf(scale, offset); };
    const double barWidth = scaled(kMatchBarWidth);

    std::vector<Bar> shown;
    auto first = std::ranges::lower_bound(offsets_, scale.left(), {}, pixelOf);
    while (first != offsets_.end() && pixelOf(*first) <= scale.right()) {
        const double left = scale.left() + std::floor((pixelOf(*first) - scale.left()) / barWidth) * barWidth;
        const auto end = std::ranges::lower_bound(first + 1, offsets_.end(), left + barWidth, {}, pixelOf);
        const std::int64_t matches = matchesBefore_[static_cast<std::size_t>(end - offsets_.begin())] -
                                     matchesBefore_[static_cast<std::size_t>(first - offsets_.begin())];
        shown.push_back({.left = left,
                         .right = std::min(left + barWidth, scale.right() + 2),
                         .firstOffset = *first,
                         .matches = matches});
        first = end;
    }
    return shown;
}

std::optional<MatchLane::Bar> MatchLane::barAt(double pixel) const
{
    for (const Bar& bar : bars()) {
        if (bar.left <= pixel && pixel < bar.right) {
            return bar;
        }
    }
    return std::nullopt;
}

void MatchLane::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    const Tints tints = Tints::current();
    TimelinePainter::paintLaneName(painter, tr("Matches"), height() - scaled(3));

    const std::vector<Bar> shown = bars();
    const auto highest = std::ranges::max_element(shown, {}, &Bar::matches);
    const double ground = height() - scaled(4);
    for (const Bar& bar : shown) {
        const double share = static_cast<double>(bar.matches) / static_cast<double>(highest->matches);
        const double barHeight = std::max<double>(std::round(share * ground), scaled(kLowestMatchBar));
        painter.fillRect(QRectF(bar.left, ground - barHeight, bar.right - bar.left - 1, barHeight),
                         tints.color(Tint::MatchBar));
    }
}

void MatchLane::mousePressEvent(QMouseEvent* event)
{
    if (const std::optional<Bar> bar = barAt(event->position().x()); bar && event->button() == Qt::LeftButton) {
        emit offsetChosen(bar->firstOffset);
    }
}

} // namespace ui
