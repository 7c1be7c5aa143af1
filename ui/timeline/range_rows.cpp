#include "ui/timeline/range_rows.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_words.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kRowsMargin = 12;
constexpr int kRulerHeight = 24;
constexpr int kEpochsHeight = 21;
constexpr int kGroupsHeight = 42;   // the bar of a selected range fits in
constexpr int kEnlargedWidth = 104; // its label fits in
constexpr double kSnapPixels = 6;

QString captionOf(const RangeRows::Row& row)
{
    return row.caption.isEmpty() ? localized(row.log.name) : row.caption;
}

using AxisPoint = std::pair<const std::int64_t, double>; // an offset and its pixel

TimelineScale scaleBetween(const AxisPoint& from, const AxisPoint& to)
{
    const auto& [fromOffset, fromPixel] = from;
    const auto& [toOffset, toPixel] = to;
    return TimelineScale({fromOffset, toOffset}, fromPixel, toPixel - fromPixel);
}

} // namespace

RangeRows::RangeRows(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setGround(this, Tint::Base, Qt::BottomEdge);
    onEvent(this, {QEvent::Resize, QEvent::FontChange, QEvent::LanguageChange}, [this] { layOut(); });
    onToolTip(this, [this](const QPoint& place) {
        const core::HarmedRange* const harm = harmAt(place);
        return harm != nullptr ? harmText(*harm) : accessibleName();
    });
}

void RangeRows::setRows(std::vector<Row> rows)
{
    constexpr std::size_t kMostSpoken = 10;
    rows_ = std::move(rows);
    QStringList spoken;
    for (const Row& row : rows_) {
        QStringList parts{row.note, rangeText(row.log.from, row.log.to), row.words};
        for (const core::HarmedRange& range :
             std::span(row.log.ranges).last(std::min(row.log.ranges.size(), kMostSpoken))) {
            parts.push_back(harmText(range));
        }
        parts.removeAll(QString());
        spoken.push_back(captionOf(row) + QStringLiteral(": ") + parts.join(QStringLiteral("; ")));
    }
    setAccessibleName(spoken.join(u'\n'));
    layOut();
}

void RangeRows::setLanes(std::vector<core::EpochEntry> epochs, std::vector<TimelineMarker> groups)
{
    epochs_ = std::move(epochs);
    groups_ = std::move(groups);
    selectable_ = true;
    setFocusPolicy(Qt::StrongFocus);
    layOut();
}

void RangeRows::select(const std::optional<ValueRange>& range)
{
    selected_ = range;
    update();
    emit selectionChanged();
}

int RangeRows::rowPitch() const
{
    return scaled(selectable_ ? 42 : 28);
}

QRectF RangeRows::band(std::size_t row) const
{
    const int top = scaled(kRulerHeight + (epochs_.empty() ? 0 : kEpochsHeight)) + static_cast<int>(row) * rowPitch();
    return {left_, static_cast<double>(top), right_ - left_, rowPitch() - 5.0};
}

QSize RangeRows::sizeHint() const
{
    return {600, static_cast<int>(band(rows_.size()).top()) + scaled(selectable_ ? kGroupsHeight : 4)};
}

/// The captions on the left and the words on the right take at most a quarter of the width each.
void RangeRows::layOut()
{
    const QFontMetricsF metrics(bold(secondaryFont()));
    double captions = selectable_ ? metrics.horizontalAdvance(tr("Leader epoch")) : 0;
    double words = 0;
    for (const Row& row : rows_) {
        captions = std::max({captions, metrics.horizontalAdvance(captionOf(row)), metrics.horizontalAdvance(row.note)});
        words = std::max(words, row.words.isEmpty() ? 0 : metrics.horizontalAdvance(row.words) + scaled(36));
    }
    left_ = std::min(captions, width() / 4.0) + 2 * kRowsMargin;
    right_ = std::max(left_ + 1, width() - std::min(words, width() / 4.0) - kRowsMargin - 4);

    layOutAxis();
    updateGeometry();
    select(selected_); // the signal moves the bar of the selected range to its new place
}

/// Each damaged interval between two points gets extra width, together at most half of the axis. The rest is shared by
/// the number of offsets.
void RangeRows::layOutAxis()
{
    // For each point, count the damaged ranges that begin there, less those that end there.
    std::map<std::int64_t, int> openRanges;
    for (const Row& row : rows_) {
        openRanges.insert({{row.log.from, 0}, {row.log.to, 0}});
        for (const core::HarmedRange& range : row.log.ranges) {
            ++openRanges[range.from];
            // A range whose end is unknown gets a point, but no interval to enlarge.
            --openRanges[range.endKnown ? range.to : range.from];
        }
    }

    // The running sum is the number of ranges that cover the interval after each point.
    int open = 0;
    double damagedIntervals = 0;
    for (auto& [offset, count] : openRanges) {
        open += count;
        count = open;
        damagedIntervals += count > 0 ? 1 : 0;
    }

    const double extraWidth =
        std::min<double>(scaled(kEnlargedWidth), (right_ - left_) / 2 / std::max(damagedIntervals, 1.0));
    double extraSoFar = 0;
    axis_.clear();
    for (const auto& [offset, count] : openRanges) {
        const std::int64_t lowest = openRanges.begin()->first;
        const std::int64_t highest = openRanges.rbegin()->first;
        const double share =
            static_cast<double>(offset - lowest) / static_cast<double>(std::max<std::int64_t>(1, highest - lowest));
        axis_[offset] = left_ + extraSoFar + share * (right_ - left_ - damagedIntervals * extraWidth);
        extraSoFar += count > 0 ? extraWidth : 0;
    }
}

double RangeRows::pixelOf(std::int64_t offset) const
{
    const auto next = axis_.lower_bound(offset);
    if (next == axis_.begin() || next == axis_.end()) {
        return next == axis_.begin() ? left_ : right_;
    }
    return scaleBetween(*std::prev(next), *next).pixelOf(offset);
}

/// Snaps to a point of the axis that is within kSnapPixels.
std::int64_t RangeRows::offsetAt(double pixel) const
{
    const auto next = std::ranges::find_if(axis_, [&](const auto& at) { return at.second + kSnapPixels >= pixel; });
    if (next == axis_.end()) {
        return axis_.empty() ? 0 : axis_.rbegin()->first;
    }
    if (next == axis_.begin() || next->second - kSnapPixels <= pixel) {
        return next->first;
    }
    return scaleBetween(*std::prev(next), *next).valueAt(pixel);
}

HarmLane RangeRows::laneOf(const QRectF& band) const
{
    return {band, [this](std::int64_t offset) { return pixelOf(offset); }};
}

const core::HarmedRange* RangeRows::harmAt(const QPointF& place) const
{
    for (std::size_t row = 0; row < rows_.size(); ++row) {
        if (band(row).contains(place)) {
            return laneOf(band(row)).rangeAt(rows_[row].log.ranges, place.x());
        }
    }
    return nullptr;
}

void RangeRows::setPointer(std::optional<std::int64_t> offset)
{
    if (std::exchange(pointer_, offset) != offset) {
        update();
    }
}

void RangeRows::paintEvent(QPaintEvent*)
{
    const Tints tints = Tints::current();
    QPainter painter(this);
    if (axis_.empty()) {
        return;
    }

    // The selection is filled behind the rows, and its edges are drawn over them.
    QRectF chosen(0, 3, 0, band(rows_.size()).top());
    if (selected_) {
        chosen.setLeft(pixelOf(selected_->from));
        chosen.setRight(pixelOf(selected_->to));
        painter.fillRect(chosen, tints.color(Tint::Selected));
    }

    paintRuler(painter);
    paintEpochs(painter);
    for (std::size_t row = 0; row < rows_.size(); ++row) {
        paintRowLabels(painter, row);
        paintSegments(painter, row);
    }
    paintGroups(painter);
    if (pointer_) {
        const QPointF tip(pixelOf(*pointer_), band(0).top());
        painter.setPen(Qt::NoPen);
        painter.setBrush(tints.color(Tint::Accent));
        painter.drawPolygon(QPolygonF({tip, tip + QPointF(-5, -7), tip + QPointF(5, -7)}));
        painter.setBrush(Qt::NoBrush);
    }

    painter.setPen(QPen(tints.color(Tint::Accent), 2));
    if (selected_) {
        painter.drawLines(
            {QLineF(chosen.topLeft(), chosen.bottomLeft()), QLineF(chosen.topRight(), chosen.bottomRight())});
    } else if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
}

void RangeRows::paintRuler(QPainter& painter) const
{
    painter.setFont(smallFont());
    painter.setPen(Tints::current().color(Tint::Text2));
    const double bottom = scaled(kRulerHeight) - 2;
    std::vector<QRectF> taken;
    const auto tick = [&](std::int64_t offset) {
        const double x = pixelOf(offset);
        const double wide = QFontMetricsF(smallFont()).horizontalAdvance(formatOffset(offset)) + 10;
        const QRectF box(std::max(left_ - 5, std::min(x - wide / 2, right_ - wide + 3)), 0, wide, bottom - 4);
        if (std::ranges::none_of(taken, [&](const QRectF& other) { return other.intersects(box); })) {
            taken.push_back(box);
            painter.drawText(box, Qt::AlignHCenter | Qt::AlignBottom, formatOffset(offset));
            painter.drawLine(QPointF(x, bottom - 4), QPointF(x, bottom));
        }
    };

    // A label that would cover an earlier one is left out. So the end comes first, then the other points of the axis,
    // and then round offsets in the wide intervals.
    tick(axis_.rbegin()->first);
    for (const auto& [offset, x] : axis_) {
        tick(offset);
    }
    for (auto from = axis_.begin(), to = std::next(from); to != axis_.end(); from = to++) {
        const TimelineScale interval = scaleBetween(*from, *to);
        if (interval.width() > 2 * scaled(kEnlargedWidth)) {
            std::ranges::for_each(roundValues(interval, scaled(kEnlargedWidth)), tick);
        }
    }
}

void RangeRows::paintEpochs(QPainter& painter) const
{
    const Tints tints = Tints::current();
    const QRectF lane(kRowsMargin, scaled(kRulerHeight), left_, scaled(kEpochsHeight) - 4);
    if (!epochs_.empty()) {
        painter.drawText(lane, Qt::AlignVCenter, tr("Leader epoch"));
    }
    painter.setPen(tints.color(Tint::Text));
    for (std::size_t i = 0; i < epochs_.size(); ++i) {
        QRectF box = lane;
        box.setLeft(pixelOf(epochs_[i].startOffset.value));
        box.setRight(i + 1 < epochs_.size() ? pixelOf(epochs_[i + 1].startOffset.value) : right_);
        painter.fillRect(box, tints.color(i % 2 == 0 ? Tint::EpochA : Tint::EpochB));
        const QString number = QString::number(epochs_[i].epoch);
        if (painter.fontMetrics().horizontalAdvance(number) + 8 < box.width()) {
            painter.drawText(box.adjusted(6, 0, 0, 0), Qt::AlignVCenter, number);
        }
    }
}

void RangeRows::paintRowLabels(QPainter& painter, std::size_t row) const
{
    const Tints tints = Tints::current();
    const Row& shown = rows_[row];
    const QRectF lane = band(row);

    const QRectF caption(kRowsMargin, lane.top(), left_ - kRowsMargin - 4,
                         lane.height() / (shown.note.isEmpty() ? 1 : 2));
    drawElided(&painter, caption, captionOf(shown), bold(secondaryFont()), tints.color(Tint::Text));
    drawElided(&painter, caption.translated(0, caption.height()), shown.note, secondaryFont(),
               tints.color(Tint::Text2));

    QRectF words(right_ + kRowsMargin, lane.top(), width() - right_ - kRowsMargin - 4, lane.height());
    if (shown.look && !shown.words.isEmpty()) {
        painter.drawPixmap(QPointF(words.left(), words.center().y() - scaled(15) / 2.0),
                           glyph(*shown.look, scaled(15), devicePixelRatioF()));
        words.adjust(scaled(21), 0, 0, 0);
    }
    drawElided(&painter, words, shown.words, bold(secondaryFont()),
               shown.look ? tints.foreground(*shown.look) : tints.color(Tint::Text2));
}

void RangeRows::paintSegments(QPainter& painter, std::size_t row) const
{
    struct SegmentBox {
        std::int64_t base = 0;
        QRectF box;
    };
    const Tints tints = Tints::current();
    const core::TimelineRow& log = rows_[row].log;
    const QRectF lane = band(row);

    // A box that is too narrow to be seen takes in the next segment.
    std::vector<SegmentBox> segments;
    const std::vector<core::Offset>& bases = log.segments;
    for (std::size_t i = 0; i < bases.size() && bases[i].value < log.to; ++i) {
        QRectF box = lane;
        box.setLeft(pixelOf(std::max(bases[i].value, log.from)));
        box.setRight(pixelOf(i + 1 < bases.size() ? std::min(bases[i + 1].value, log.to) : log.to));
        if (!segments.empty() && segments.back().box.width() < 5) {
            segments.back().box.setRight(box.right());
        } else {
            segments.push_back({bases[i].value, box});
        }
    }

    for (const auto& [base, box] : segments) {
        drawRounded(&painter, QRectF(box.toRect()).adjusted(0.5, 0.5, box.width() > 4 ? -1.5 : 0, -0.5),
                    tints.color(Tint::SegmentOutline), tints.color(Tint::Segment), 2);
    }
    HarmLane harms = laneOf(lane);
    harms.paint(painter, log.ranges);

    // Rows with the same segments name them once.
    if (row > 0 && bases == rows_[row - 1].log.segments) {
        return;
    }
    for (const auto& [base, box] : segments) {
        harms.label(painter, box, formatSegment(base));
    }
}

void RangeRows::paintGroups(QPainter& painter) const
{
    if (groups_.empty()) {
        return;
    }
    const Tints tints = Tints::current();
    const double top = band(rows_.size()).top();
    drawElided(&painter, QRectF(kRowsMargin, top + 6, left_, scaled(18)), tr("Groups"), smallFont(),
               tints.color(Tint::Text2));

    // Each committed offset is a line through all rows, with a triangle at its foot.
    painter.setFont(bold(smallFont()));
    painter.setPen(tints.foreground(Look::Ok));
    painter.setBrush(tints.foreground(Look::Ok));
    std::vector<WantedLabel> wanted;
    QStringList labels;
    for (const MarkerGroup& group : groupMarkers(groups_)) {
        const double x = std::round(pixelOf(group.offset));
        painter.drawLine(QPointF(x, band(0).top() - 2), QPointF(x, top));
        painter.drawPolygon(QPolygonF({{x, top - 2}, {x - 4, top + 5}, {x + 4, top + 5}}));
        labels.push_back(timelineWords::markerLabel(group));
        const double wide = painter.fontMetrics().horizontalAdvance(labels.back());
        wanted.push_back({x - wide / 2, wide});
    }

    const auto starts = placeLabels(wanted, left_, width() - kRowsMargin, 14);
    for (std::size_t i = 0; i < starts.size(); ++i) {
        if (const std::optional<double> start = starts[i]) {
            painter.drawText(QRectF(*start, top + 6, wanted[i].width + 2, scaled(18)), Qt::AlignVCenter,
                             labels[static_cast<qsizetype>(i)]);
        }
    }
}

void RangeRows::mousePressEvent(QMouseEvent* event)
{
    if (selectable_ && event->button() == Qt::LeftButton) {
        pressed_ = event->position().x();
        const core::HarmedRange* const harm = harmAt(event->position());
        select(harm == nullptr ? std::nullopt : std::optional(ValueRange{harm->from, harm->to}));
    }
}

void RangeRows::mouseMoveEvent(QMouseEvent* event)
{
    if (pressed_ && std::abs(event->position().x() - *pressed_) > kSnapPixels) {
        const auto [from, to] = std::minmax({offsetAt(*pressed_), offsetAt(event->position().x())});
        select(from < to ? std::optional(ValueRange{from, to}) : std::nullopt);
    }
}

void RangeRows::mouseReleaseEvent(QMouseEvent*)
{
    pressed_.reset();
}

/// The arrow keys go from one interval of the axis to the next, and extend the range with Shift.
void RangeRows::keyPressEvent(QKeyEvent* event)
{
    const bool forward = event->key() == Qt::Key_Right;
    if (event->key() == Qt::Key_Escape && selected_) {
        select(std::nullopt);
    } else if ((forward || event->key() == Qt::Key_Left) && axis_.size() > 1) {
        // Without a selection, Right takes the first interval and Left the last.
        const std::int64_t selectionEnd = selected_ ? selected_->to : axis_.begin()->first;
        const std::int64_t selectionStart = selected_ ? selected_->from : axis_.rbegin()->first;
        // `at` is the point at which the next interval ends.
        const auto at = forward ? axis_.upper_bound(selectionEnd) : axis_.lower_bound(selectionStart);
        if (at != axis_.end() && at != axis_.begin()) {
            const ValueRange next{std::prev(at)->first, at->first};
            const ValueRange kept = selected_ && (event->modifiers() & Qt::ShiftModifier) ? *selected_ : next;
            select(ValueRange{std::min(next.from, kept.from), std::max(next.to, kept.to)});
        }
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace ui
