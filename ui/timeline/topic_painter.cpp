// The lanes are drawn first, with the marks of matches, the cursor and the faults on top. The ruler comes last,
// because its labels give way to those of the cursor and the matches.

#include "ui/timeline/topic_painter.h"

#include <QDateTime>

#include <algorithm>
#include <cmath>
#include <map>

#include "core/records/statistics/segment_times.h"
#include "ui/timeline/timeline_painter.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kLaneNameInset = 12;
constexpr int kTopicTickPixels = 90;
constexpr double kSegmentTextInset = 6;
constexpr double kNarrowestSegment = 2;
constexpr double kLeastSeparateWidth = 4; // narrower segments run together
constexpr double kLeastRoundedWidth = 60; // smooth corners are slow to draw, so only a few boxes get them
constexpr std::size_t kMostMatchLabels = 12;

/// The columns of pixels in which a lane has segments. Thousands of segments then take only a few rectangles.
class CoveredColumns {
public:
    explicit CoveredColumns(const TimelineScale& scale)
        : left_(scale.left())
        , changes_(static_cast<std::size_t>(scale.width()) + 2)
    {
    }

    void cover(double left, double right)
    {
        ++changes_[columnOf(left)];
        --changes_[columnOf(std::ceil(right))];
    }

    void paint(QPainter& painter, const QRectF& lane, const QColor& colour) const
    {
        int depth = 0;
        double start = 0;
        for (std::size_t column = 0; column < changes_.size(); ++column) {
            const bool wasCovered = depth > 0;
            depth += changes_[column];
            const double pixel = left_ + static_cast<double>(column);
            if (!wasCovered) {
                start = pixel;
            } else if (depth == 0) {
                painter.fillRect(QRectF(start, lane.top(), pixel - start, lane.height()), colour);
            }
        }
    }

private:
    std::size_t columnOf(double pixel) const
    {
        return static_cast<std::size_t>(std::clamp(pixel - left_, 0.0, static_cast<double>(changes_.size() - 1)));
    }

    double left_;
    std::vector<int> changes_; // how many segments begin in each column, less those that end there
};

struct SegmentPixels {
    double left = 0;
    double right = 0;
};

/// Cut to the scale, and wide enough to be seen. Nothing if it is out of sight.
std::optional<SegmentPixels> pixelsOfSegment(const core::TimedSegment& segment, const TimelineScale& scale)
{
    if (segment.times.last < scale.range().from || segment.times.first > scale.range().to) {
        return std::nullopt;
    }
    const double latestLeft = scale.right() - kNarrowestSegment;
    const double left = std::max(scale.left(), std::min(scale.pixelOf(segment.times.first), latestLeft));
    const double right = std::min(scale.pixelOf(segment.times.last), scale.right());
    return SegmentPixels{.left = left, .right = std::max(right, left + kNarrowestSegment)};
}

/// Round times of the zone that the window shows.
std::vector<std::int64_t> roundTimesInZone(const TimelineScale& scale)
{
    const ValueRange& range = scale.range();
    const std::int64_t ahead = std::int64_t{1000} * shownDateTime(range.from).offsetFromUtc();
    const TimelineScale onTheClock({range.from + ahead, range.to + ahead}, scale.left(), scale.width());

    std::vector<std::int64_t> ticks = roundValues(onTheClock, scaled(kTopicTickPixels), roundTimes());
    for (std::int64_t& tick : ticks) {
        // Daylight saving time can begin or end within the range.
        tick -= std::int64_t{1000} * shownDateTime(tick - ahead).offsetFromUtc();
    }
    return ticks;
}

} // namespace

std::optional<double> TopicScene::pixelOf(const TopicFault& fault) const
{
    if (!fault.time) {
        return scale.left();
    }
    return scale.range().contains(*fault.time) ? std::optional(scale.pixelOf(*fault.time)) : std::nullopt;
}

QString TopicScene::titleOf(PartitionRun partitions) const
{
    const QString& first = log.partitions[partitions.first].label;
    return partitions.count == 1
               ? TopicPainter::tr("Partition %1").arg(first)
               : TopicPainter::tr("Partitions %1 to %2").arg(first, log.partitions[partitions.last()].label);
}

void TopicPainter::paint()
{
    laneNames();
    for (std::size_t number = 0; number < scene_.lanes.count(); ++number) {
        lane(number);
    }
    matchMarks();
    cursor();
    faults();
    if (scene_.focusedLane) {
        const QRectF box = scene_.lanes.boxOf(*scene_.focusedLane, scene_.scale.left(), scene_.scale.right());
        drawRounded(&painter_, box.adjusted(-1, -1, 1, 1), QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 3);
    }
    if (scene_.log.times) {
        matchLabels();
        ruler();
    }
}

bool TopicPainter::lanesHoldText() const
{
    return scene_.lanes.pitch() >= metrics_.height();
}

/// Of thin lanes, only every few have room for a name.
void TopicPainter::laneNames()
{
    const double inset = scaled(kLaneNameInset);
    const double room = scene_.scale.left() - inset - scaled(6);
    const QColor ink = tints_.color(Tint::Text2);
    drawElided(&painter_, QRectF(inset, 0, room, scaled(kRulerHeight - 4)), tr("Time"), boldFont_, ink);

    const auto step = static_cast<std::size_t>(std::ceil(metrics_.height() / scene_.lanes.pitch()));
    for (std::size_t number = 0; number < scene_.lanes.count(); number += step) {
        const PartitionRun partitions = scene_.lanes.partitionsOf(number);
        QString name = scene_.titleOf(partitions);
        if (partitions.count > 1 || boldMetrics_.horizontalAdvance(name) > room) {
            name = scene_.log.partitions[partitions.first].label;
        }
        if (partitions.count > 1) {
            name += u'–';
            name += scene_.log.partitions[partitions.last()].label;
        }
        const bool hasCursor = scene_.chosen && partitions.contains(scene_.chosen->partition);
        drawElided(&painter_, scene_.lanes.boxOf(number, inset, inset + room), name, boldFont_,
                   hasCursor ? tints_.color(Tint::Accent) : ink);
    }
}

void TopicPainter::lane(std::size_t number)
{
    const QRectF box = scene_.lanes.boxOf(number, scene_.scale.left(), scene_.scale.right());
    painter_.fillRect(box, tints_.color(Tint::Alternate));

    segmentsAsOne(number);
    const PartitionRun partitions = scene_.lanes.partitionsOf(number);
    if (partitions.count > 1) {
        return;
    }
    const TopicPartition& partition = scene_.log.partitions[partitions.first];
    separateSegments(number, partition);

    if (partition.segments.empty() && !scene_.isReading && lanesHoldText()) {
        QString why = tr("No timestamps");
        if (partition.dir.empty()) {
            why = tr("Not read");
        } else if (partition.bytes == 0) {
            why = tr("No records");
        }
        drawElided(&painter_, box.adjusted(scaled(TimelinePainter::kGlyph), 0, 0, 0), why, font_,
                   tints_.color(Tint::Text2));
    }
}

/// For the segments that are not drawn one by one: all of a lane for several partitions, and the narrow ones of others.
void TopicPainter::segmentsAsOne(std::size_t number)
{
    const PartitionRun run = scene_.lanes.partitionsOf(number);
    CoveredColumns covered(scene_.scale);
    for (const TopicPartition& partition : std::span(scene_.log.partitions).subspan(run.first, run.count)) {
        for (const core::TimedSegment& segment : partition.segments) {
            const std::optional<SegmentPixels> pixels = pixelsOfSegment(segment, scene_.scale);
            if (pixels && (run.count > 1 || pixels->right - pixels->left < kLeastSeparateWidth)) {
                covered.cover(pixels->left, pixels->right);
            }
        }
    }
    covered.paint(painter_, scene_.lanes.boxOf(number, 0, 0), tints_.color(Tint::Segment));
}

void TopicPainter::separateSegments(std::size_t number, const TopicPartition& partition)
{
    std::vector<std::pair<SegmentPixels, const core::TimedSegment*>> wide;
    for (const core::TimedSegment& segment : partition.segments) {
        const std::optional<SegmentPixels> pixels = pixelsOfSegment(segment, scene_.scale);
        if (pixels && pixels->right - pixels->left >= kLeastSeparateWidth) {
            wide.emplace_back(*pixels, &segment);
        }
    }

    // Segments overlap if producers set old timestamps. However many do, each column is drawn only once.
    std::ranges::stable_sort(wide, {}, [](const auto& each) { return each.first.left; });
    double drawnTo = 0;
    for (const auto& [pixels, segment] : wide) {
        const double left = std::max(std::round(pixels.left), drawnTo);
        const double right = std::round(pixels.right);
        if (right - left < kNarrowestSegment) {
            continue;
        }
        drawnTo = right;

        const QRectF box = scene_.lanes.boxOf(number, left, right - 1);
        const QColor fill = tints_.color(segment->active ? Tint::SegmentActive : Tint::Segment);
        if (box.width() >= kLeastRoundedWidth && lanesHoldText()) {
            drawRounded(&painter_, box.adjusted(0.5, 0.5, -0.5, -0.5), tints_.color(Tint::SegmentOutline), fill, 3);
            segmentLabel(number, *segment, box);
        } else {
            painter_.fillRect(box, fill);
        }
    }
}

void TopicPainter::segmentLabel(std::size_t number, const core::TimedSegment& segment, QRectF box)
{
    const QString name = formatSegment(segment.base);
    const double nameWidth = boldMetrics_.horizontalAdvance(name);
    box.adjust(kSegmentTextInset, 0, -kSegmentTextInset, 0);

    // The name moves to the right of the matches that would hide it.
    const double reach = scaled(kMarkWidth);
    for (const MatchMark& mark : scene_.matches.ofLane[number]) {
        if (mark.right + reach > box.left() && mark.left - reach < box.left() + nameWidth) {
            box.setLeft(mark.right + reach + 2);
        }
    }
    if (nameWidth > box.width()) {
        return;
    }
    drawElided(&painter_, box, name, boldFont_, tints_.color(Tint::Text));

    //: follows the name of the active segment
    const QString active = tr(" · active");
    box.setLeft(box.left() + nameWidth);
    const double end = box.left() + metrics_.horizontalAdvance(active);
    const bool isCovered = std::ranges::any_of(scene_.matches.ofLane[number], [&](const MatchMark& mark) {
        return mark.right + reach > box.left() && mark.left - reach < end;
    });
    if (segment.active && !isCovered && end <= box.right()) {
        drawElided(&painter_, box, active, font_, tints_.color(Tint::Text));
    }
}

void TopicPainter::matchMarks()
{
    const double half = scaled(kMarkWidth) / 2.0;
    const bool areFew = scene_.matches.ofAllLanes.size() <= kMostMatchLabels && lanesHoldText();
    const QColor ground = tints_.color(Tint::Base);
    const QColor colour = tints_.color(Tint::MatchBar);

    for (std::size_t number = 0; number < scene_.lanes.count(); ++number) {
        for (const MatchMark& mark : scene_.matches.ofLane[number]) {
            const QRectF box = scene_.lanes.boxOf(number, std::round(mark.left - half), std::round(mark.right + half));
            if (areFew && scene_.matches.ofLane[number].size() <= kMostMatchLabels) {
                painter_.fillRect(box.adjusted(-1, 0, 1, 0), ground);
                drawRounded(&painter_, box, Qt::NoPen, colour, 2);
            } else {
                painter_.fillRect(box, colour);
            }
        }
    }
}

/// A line through all lanes at the time of the selected record, with a dot in the lane of its partition.
void TopicPainter::cursor()
{
    const TimelineScale& scale = scene_.scale;
    if (!scene_.chosen || !scene_.log.times || !scale.range().contains(scene_.chosen->time)) {
        return;
    }
    const QColor accent = tints_.color(Tint::Accent);
    const double pixel = std::round(scale.pixelOf(scene_.chosen->time));

    //: the time of the cursor in QDateTime::toString() form, as in "2 Jan 20:22:47"
    const QString words = QLocale().toString(shownDateTime(scene_.chosen->time), tr("d MMM HH:mm:ss"));
    const double width = boldMetrics_.horizontalAdvance(words) + 2 * kSegmentTextInset;
    const QRectF label(std::max(scale.left() - 1, std::min(pixel - width / 2, scale.right() + 1 - width)), 0, width,
                       scaled(kRulerHeight - 4));
    take(label.left(), label.right());
    painter_.fillRect(QRectF(pixel - 1, label.center().y(), 2, scene_.lanes.bottom() - label.center().y()), accent);
    drawRounded(&painter_, label, Qt::NoPen, accent, 3);
    drawElided(&painter_, label, words, boldFont_, tints_.color(Tint::OnAccent), Qt::AlignHCenter);

    if (const std::optional<std::size_t> number = scene_.lanes.laneOf(scene_.chosen->partition)) {
        const double radius = scaled(9) / 2.0;
        const double middle = scene_.lanes.boxOf(*number, pixel, pixel).center().y();
        drawRounded(&painter_, QRectF(pixel - radius, middle - radius, 2 * radius, 2 * radius),
                    QPen(tints_.color(Tint::Base), 1.5), accent, radius);
    }
}

/// A lane that is too thin for a glyph gets a bar, and the ruler has the glyph.
void TopicPainter::faults()
{
    const int side = scaled(TimelinePainter::kGlyph);
    const qreal ratio = painter_.device()->devicePixelRatioF();
    const bool lanesHoldGlyphs = scene_.lanes.pitch() >= side;
    const double width = lanesHoldGlyphs ? side : scaled(kMarkWidth);

    // The faults come worst first, so the worst of those that would cover each other is the one that is drawn.
    std::map<std::size_t, std::vector<double>> drawn;
    for (const TopicFault& fault : scene_.faults) {
        const std::optional<std::size_t> number = scene_.lanes.laneOf(fault.partition);
        const std::optional<double> pixel = scene_.pixelOf(fault);
        if (!number || !pixel) {
            continue;
        }
        std::vector<double>& inLane = drawn[*number];
        const auto next = std::ranges::upper_bound(inLane, *pixel - width);
        if (next != inLane.end() && *next < *pixel + width) {
            continue;
        }
        inLane.insert(next, *pixel);

        const QRectF box = scene_.lanes.boxOf(*number, *pixel - width / 2, *pixel + width / 2);
        if (lanesHoldGlyphs) {
            painter_.drawPixmap(QPointF(box.left(), box.center().y() - side / 2.0), glyph(fault.look, side, ratio));
            continue;
        }
        painter_.fillRect(box, tints_.foreground(fault.look));
        if (const double left = *pixel - side / 2.0; take(left, left + side)) {
            painter_.drawPixmap(QPointF(left, 1), glyph(fault.look, side, ratio));
        }
    }
}

bool TopicPainter::take(double left, double right)
{
    constexpr double kGap = 6;
    const bool isFree = std::ranges::none_of(
        taken_, [&](const auto& other) { return left < other.second + kGap && other.first < right + kGap; });
    if (isFree) {
        taken_.emplace_back(left, right);
    }
    return isFree;
}

void TopicPainter::matchLabels()
{
    if (scene_.matches.ofAllLanes.size() > kMostMatchLabels) {
        return;
    }
    const TimelineScale& scale = scene_.scale;
    for (const MatchMark& mark : scene_.matches.ofAllLanes) {
        const int matches = pluralCount(static_cast<std::uint64_t>(mark.matches));
        const QString words = tr("%Ln match(es)", nullptr, matches);
        const double width = metrics_.horizontalAdvance(words) + 2 * kSegmentTextInset;
        const double middle = (mark.left + mark.right) / 2;
        const double left = std::max(scale.left(), std::min(middle - width / 2, scale.right() - width));
        if (take(left, left + width)) {
            const QRectF label(left, 0, width, scaled(kRulerHeight - 4));
            drawRounded(&painter_, label, Qt::NoPen, tints_.color(Tint::Match), 3);
            drawElided(&painter_, label, words, font_, tints_.color(Tint::Text), Qt::AlignHCenter);
            painter_.fillRect(QRectF(std::round(middle) - 1, label.bottom(), 2, scaled(4)),
                              tints_.color(Tint::MatchBar));
        }
    }
}

/// Days are bold, and get their places before the times between them.
void TopicPainter::ruler()
{
    const TimelineScale& scale = scene_.scale;
    const auto label = [&](double pixel, const QString& words, bool isDay) {
        const double width = (isDay ? boldMetrics_ : metrics_).horizontalAdvance(words);
        const double left = std::max(scale.left(), pixel - width / 2);
        if (left + width <= scale.right() && take(left, left + width)) {
            drawElided(&painter_, QRectF(left, 0, width + 1, scaled(kRulerHeight - 4)), words,
                       isDay ? boldFont_ : font_, tints_.color(isDay ? Tint::Text : Tint::Text2));
        }
    };

    const std::vector<std::int64_t> ticks = roundTimesInZone(scale);
    const std::int64_t distance = ticks.size() > 1 ? ticks[1] - ticks[0] : 0;
    const auto isMidnight = [](std::int64_t time) { return shownDateTime(time).time() == QTime(0, 0); };

    for (const std::int64_t tick : ticks) {
        const double pixel = scale.pixelOf(tick);
        painter_.fillRect(QRectF(std::floor(pixel), scaled(kRulerHeight - 4), 1, scaled(4)),
                          tints_.color(Tint::LineStrong));
        if (isMidnight(tick)) {
            label(pixel, formatDayTick(tick, distance), true);
        }
    }
    label(scale.left(), formatDayTick(scale.range().from, distance), true);
    for (const std::int64_t tick : ticks) {
        if (!isMidnight(tick)) {
            label(scale.pixelOf(tick), formatTimeTick(tick, distance, tick), false);
        }
    }
}

} // namespace ui
