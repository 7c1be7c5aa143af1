#include "ui/timeline/traffic_painter.h"

#include <QDateTime>

#include <algorithm>
#include <cmath>
#include <map>

#include "ui/timeline/timeline_painter.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kLaneNameInset = 16;
constexpr int kTrafficTickPixels = 90;
constexpr int kTrafficTickLength = 4;
constexpr int kTrafficLabelGap = 6;

/// Round times of the zone that the window shows.
std::vector<std::int64_t> roundTimesInZone(const TimelineScale& scale)
{
    const ValueRange& range = scale.range();
    const std::int64_t ahead = std::int64_t{1000} * shownDateTime(range.from).offsetFromUtc();
    const TimelineScale onTheClock({range.from + ahead, range.to + ahead}, scale.left(), scale.width());

    std::vector<std::int64_t> ticks = roundValues(onTheClock, scaled(kTrafficTickPixels), roundTimes());
    for (std::int64_t& tick : ticks) {
        // Daylight saving time can begin or end within the range.
        tick -= std::int64_t{1000} * shownDateTime(tick - ahead).offsetFromUtc();
    }
    return ticks;
}

QColor groundOfPause()
{
    return blendedWithBase(Tint::LineStrong, 0.14);
}

/// The amount that gets the deepest shade. A steady rate stays well below it, so that the lanes are calm.
double fullShadeOf(const core::Bars& bars)
{
    constexpr double kTimesUsual = 3;
    double peak = 0;
    double sum = 0;
    double shaded = 0;
    for (const std::vector<double>& ofLane : bars.ofPartition) {
        for (const double amount : ofLane) {
            peak = std::max(peak, amount);
            sum += amount;
            shaded += amount > 0 ? 1 : 0;
        }
    }
    return shaded > 0 ? std::max(peak, kTimesUsual * sum / shaded) : 1;
}

QColor inkOfEvent(const core::TrafficEvent& event, const Tints& tints)
{
    switch (event.kind) {
    case core::TrafficEvent::Kind::Crash:
    case core::TrafficEvent::Kind::Failure:
        return tints.foreground(Look::Loss);
    case core::TrafficEvent::Kind::Start:
        return tints.foreground(Look::Ok);
    default:
        return tints.color(Tint::Text2);
    }
}

} // namespace

QColor TrafficPainter::colourOfBars()
{
    return blendedWithBase(Tint::Accent, Tints::current().isDark() ? 0.55 : 0.45);
}

QBrush TrafficPainter::brushOfBars(const QColor& colour, bool isExact)
{
    if (isExact) {
        return colour;
    }
    constexpr int kSide = 4;
    QImage tile(kSide, kSide, QImage::Format_ARGB32);
    tile.fill(QColor(colour.red(), colour.green(), colour.blue(), 90));
    for (int at = 0; at < kSide; ++at) {
        tile.setPixelColor(at, kSide - 1 - at, colour);
        tile.setPixelColor((at + 1) % kSide, kSide - 1 - at, colour);
    }
    return {tile};
}

void TrafficPainter::paintBelowBars()
{
    laneNames();
    const double fullShade = fullShadeOf(scene_.all.bars);
    for (std::size_t number = 0; number < content_.lanes.size(); ++number) {
        lane(number, fullShade);
    }
    if (!content_.hasTimes()) {
        return;
    }

    ruler();
    amountAxis();
    for (const core::TimeSpan& pause : scene_.pauses) {
        painter_.fillRect(scene_.during(pause, scene_.barsBox()), groundOfPause());
    }
    holes();
}

void TrafficPainter::paintAboveBars()
{
    if (content_.hasTimes()) {
        selection();
        namePausesAndHoles();
        cursor();
        events();
    }
    faults();
    if (scene_.focusedLane) {
        drawRounded(&painter_, scene_.laneBox(*scene_.focusedLane).adjusted(-1, -1, 1, 1),
                    QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 3);
    }
}

bool TrafficPainter::take(const QRectF& box)
{
    const QRectF withGap = box.adjusted(-scaled(kTrafficLabelGap), 0, scaled(kTrafficLabelGap), 0);
    const bool isFree = box.left() >= scene_.scale.left() - 1 && box.right() <= scene_.scale.right() + 1 &&
                        std::ranges::none_of(taken_, [&](const QRectF& other) { return other.intersects(withGap); });
    if (isFree) {
        taken_.push_back(box);
    }
    return isFree;
}

/// The day at which the view begins stands before the ruler. Later days are bold, and get their places first.
void TrafficPainter::ruler()
{
    const TimelineScale& scale = scene_.scale;
    const double bottom = scene_.layout.barsTop - scaled(kTrafficTickLength) - 1;
    const auto label = [&](double pixel, const QString& words, bool isDay) {
        const double width = (isDay ? boldMetrics_ : metrics_).horizontalAdvance(words);
        if (const QRectF box(pixel - width / 2, 0, width + 1, bottom); take(box)) {
            drawElided(&painter_, box, words, isDay ? boldFont_ : font_,
                       tints_.color(isDay ? Tint::Text : Tint::Text2));
        }
    };

    const std::vector<std::int64_t> ticks = roundTimesInZone(scale);
    const std::int64_t distance = ticks.size() > 1 ? ticks[1] - ticks[0] : 0;
    const auto isMidnight = [](std::int64_t time) { return shownDateTime(time).time() == QTime(0, 0); };
    drawElided(&painter_, QRectF(QPointF(scaled(kLaneNameInset), 0), QPointF(scale.left() - 2, bottom)),
               formatDayTick(scale.range().from, distance), font_, tints_.color(Tint::Text2));

    for (const std::int64_t tick : ticks) {
        const double pixel = scale.pixelOf(tick);
        painter_.fillRect(QRectF(std::floor(pixel), bottom, 1, scaled(kTrafficTickLength)),
                          tints_.color(Tint::LineStrong));
        if (isMidnight(tick)) {
            label(pixel, formatDayTick(tick, distance), true);
        }
    }
    for (const std::int64_t tick : ticks) {
        if (!isMidnight(tick)) {
            label(scale.pixelOf(tick), formatTimeTick(tick, distance, tick), false);
        }
    }
}

void TrafficPainter::amountAxis()
{
    const QRectF box = scene_.barsBox();
    const QColor ink = tints_.color(Tint::Text2);
    const double line = metrics_.height();
    const bool isBytes = scene_.measure == core::TrafficMeasure::Bytes;

    const QStringList title = {isBytes ? tr("Bytes") : tr("Records"), TrafficWords::perBar(scene_.grid.widthMs)};
    const QRectF titleBox(scaled(kLaneNameInset), box.center().y() - line,
                          std::max(metrics_.horizontalAdvance(title[0]), metrics_.horizontalAdvance(title[1])) + 1,
                          2 * line);
    drawElided(&painter_, titleBox.adjusted(0, 0, 0, -line), title[0], font_, ink);
    drawElided(&painter_, titleBox.adjusted(0, line, 0, 0), title[1], font_, ink);

    // A scale has whole numbers, and counts upwards here.
    const TimelineScale heights({0, std::llround(std::ceil(scene_.fullHeight))}, 0, box.height());
    for (const std::int64_t amount : roundValues(heights, std::min(2 * line, box.height() / 2.5),
                                                 isBytes ? roundSizes() : std::vector<std::int64_t>())) {
        const double y = std::floor(box.bottom() - static_cast<double>(amount) / scene_.fullHeight * box.height());
        if (y < box.top() - 1) {
            continue;
        }
        painter_.fillRect(QRectF(box.left(), y, box.width(), 1), tints_.color(Tint::Line));
        const QString words = TrafficWords::amountOnAxis(static_cast<double>(amount), scene_.measure);
        const double width = metrics_.horizontalAdvance(words) + 1;
        const QRectF label(box.left() - scaled(kTrafficLabelGap) - width, y - line / 2, width, line);
        if (!label.adjusted(-2, 2, 0, -2).intersects(titleBox)) {
            drawElided(&painter_, label, words, font_, ink);
        }
    }
}

/// Of thin lanes, only every few have room for a name.
void TrafficPainter::laneNames()
{
    const double inset = scaled(kLaneNameInset);
    const double room = scene_.scale.left() - inset - scaled(kTrafficLabelGap);
    const auto step = static_cast<std::size_t>(std::ceil(metrics_.ascent() / scene_.layout.lanePitch));
    for (std::size_t number = 0; number < content_.lanes.size(); number += step) {
        const std::size_t partition = content_.lanes[number];
        const QString name = TrafficWords::lane(scene_, number);
        const bool hasCursor = scene_.chosen && scene_.chosen->partition == partition && content_.lanes.size() > 1;
        const QRectF box(inset, scene_.laneBox(number).center().y() - metrics_.height() / 2, room, metrics_.height());
        drawElided(&painter_, box,
                   metrics_.horizontalAdvance(name) <= room ? name : content_.log->partitions[partition].label, font_,
                   tints_.color(hasCursor ? Tint::Accent : Tint::Text2));
    }
    drawElided(&painter_, QRectF(inset, scene_.layout.eventsTop, room, scene_.layout.height - scene_.layout.eventsTop),
               tr("Events"), font_, tints_.color(Tint::Text2));
}

void TrafficPainter::lane(std::size_t number, double fullShade)
{
    const QRectF box = scene_.laneBox(number);
    const TopicPartition& partition = content_.log->partitions[content_.lanes[number]];
    painter_.fillRect(box, tints_.color(Tint::Window));

    if (partition.segments.empty() && !content_.isReading && box.height() >= metrics_.ascent()) {
        QString why = tr("No timestamps");
        if (partition.dir.empty()) {
            why = tr("Not read");
        } else if (partition.bytes == 0) {
            why = tr("No records");
        }
        drawElided(&painter_, box.adjusted(scaled(TimelinePainter::kGlyph), 0, 0, 0), why, font_,
                   tints_.color(Tint::Text2));
    }

    // A single record must be seen beside a burst.
    constexpr double kPalestShade = 0.2;
    constexpr double kDeepestShade = 0.85;
    QColor shade = tints_.color(Tint::Accent);
    const std::vector<double>& amounts = scene_.all.bars.ofPartition[number];
    for (std::size_t bar = 0; bar < amounts.size(); ++bar) {
        if (amounts[bar] > 0) {
            shade.setAlphaF(static_cast<float>(std::lerp(kPalestShade, kDeepestShade, amounts[bar] / fullShade)));
            painter_.fillRect(scene_.during(scene_.timesOfBar(bar), box).toRect(), shade);
        }
    }

    // Borders that lie too close would hide the shades.
    constexpr double kLeastBorderDistance = 12;
    for (std::size_t next = 1; next < partition.segments.size(); ++next) {
        const core::TimeSpan& own = partition.segments[next].times;
        if (!scene_.scale.range().contains(own.first)) {
            continue;
        }
        const double pixel = scene_.scale.pixelOf(own.first);
        if (std::abs(pixel - scene_.scale.pixelOf(partition.segments[next - 1].times.first)) >= kLeastBorderDistance) {
            painter_.fillRect(QRectF(std::round(pixel) - 1, box.top(), 2, box.height()), tints_.color(Tint::Base));
        }
    }
}

/// A loss also shows behind the bars, whose height it explains.
void TrafficPainter::holes()
{
    constexpr double kNarrowestLoss = 3;
    const QBrush ofLoss(tints_.foreground(Look::Loss), Qt::BDiagPattern);
    const QBrush ofRemoved(tints_.color(Tint::Disabled), Qt::Dense6Pattern);
    for (const ShownHole& hole : content_.holes) {
        const std::optional<std::size_t> number = content_.laneOf(hole.partition);
        QRectF box = scene_.during(hole.times, scene_.laneBox(number.value_or(0)));
        if (box.isEmpty()) {
            continue;
        }
        if (hole.kind == ShownHole::Kind::Removed) {
            painter_.fillRect(number && box.width() >= kNarrowestLoss ? box : QRectF(), ofRemoved);
            continue;
        }

        box.setWidth(std::max(box.width(), kNarrowestLoss));
        painter_.fillRect(QRectF(box.left(), scene_.barsBox().top(), box.width(), scene_.barsBox().height()),
                          tints_.background(Look::Loss));
        if (number) {
            painter_.fillRect(box, tints_.background(Look::Loss));
            painter_.fillRect(box, ofLoss);
        }
    }
}

QRectF TrafficPainter::boxOfAllRows() const
{
    QRectF box = scene_.barsBox();
    box.setBottom(scene_.layout.height - scaled(kTrafficTickLength));
    return box;
}

void TrafficPainter::selection()
{
    const QRectF box = scene_.selected ? scene_.during(*scene_.selected, boxOfAllRows()) : QRectF();
    if (box.isEmpty()) {
        return;
    }
    const QColor accent = tints_.color(Tint::Accent);
    drawRounded(&painter_, box.adjusted(-1.5, -1.5, 0.5, 0), QPen(accent, 1.5),
                QColor(accent.red(), accent.green(), accent.blue(), 20), 3);

    const QString words = TrafficWords::recordsDuring(scene_, *scene_.selected);
    const double gap = scaled(kTrafficLabelGap);
    QRectF label(box.right() + gap, box.top() + 1, boldMetrics_.horizontalAdvance(words) + gap, metrics_.height() + 2);
    if (label.right() > scene_.scale.right()) {
        label.moveRight(box.left() - gap);
    }
    if (label.left() < scene_.scale.left()) {
        label.moveLeft(std::max(scene_.scale.left(), box.center().x() - label.width() / 2));
    }
    taken_.push_back(label);
    drawRounded(&painter_, label, Qt::NoPen, tints_.color(Tint::Base), 3);
    drawElided(&painter_, label, words, boldFont_, accent, Qt::AlignHCenter);
}

void TrafficPainter::namePausesAndHoles()
{
    // Among many, the labels would hide the bars.
    constexpr std::size_t kMostLabels = 6;
    const std::size_t before = taken_.size();
    for (const ShownHole& hole : content_.holes) {
        if (hole.kind != ShownHole::Kind::Removed && taken_.size() - before < kMostLabels / 2) {
            nameStretch(hole.times, TrafficWords::hole(hole.kind), tints_.foreground(Look::Loss),
                        tints_.background(Look::Loss));
        }
    }
    for (const core::TimeSpan& pause : scene_.pauses) {
        // A pause that is shorter than a pixel is named only if it is the longest.
        const QRectF box = scene_.during(pause, scene_.barsBox());
        if (taken_.size() - before < kMostLabels && (box.width() > 1 || pause == scene_.pauses.front())) {
            nameStretch(pause, TrafficWords::pause(scene_, pause), tints_.color(Tint::Text), groundOfPause());
        }
    }
}

/// Within these times if they have room, or else beside them, with a line that leads there. The times stand below.
void TrafficPainter::nameStretch(const core::TimeSpan& times, const QString& words, const QColor& ink,
                                 const QColor& ground)
{
    const QRectF box = scene_.during(times, scene_.barsBox());
    if (box.isEmpty()) {
        return;
    }
    const QString when = TrafficWords::roughTimes(times);
    const auto write = [&](const QRectF& place, const QColor& fill) {
        drawRounded(&painter_, place, Qt::NoPen, fill, 3);
        drawElided(&painter_, place.adjusted(0, 0, 0, -metrics_.height()), words, boldFont_, ink, Qt::AlignHCenter);
        drawElided(&painter_, place.adjusted(0, metrics_.height(), 0, 0), when, font_, tints_.color(Tint::Text2),
                   Qt::AlignHCenter);
    };

    const double gap = scaled(kTrafficLabelGap);
    const double width = std::max(boldMetrics_.horizontalAdvance(words), metrics_.horizontalAdvance(when)) + gap;
    QRectF label(0, 0, width, 2 * metrics_.height() + 2);
    label.moveCenter(box.center());
    if (width <= box.width() && take(label)) {
        write(label, ground);
        return;
    }

    const double middle = box.center().x();
    const QRectF before = label.translated(std::max(box.left(), middle - 2 * gap) - gap - label.right(), 0);
    const QRectF after = label.translated(std::min(box.right(), middle + 2 * gap) + gap - label.left(), 0);
    for (const QRectF& place : {before, after}) {
        if (take(place)) {
            painter_.setPen(ink);
            painter_.drawLine(QPointF(middle, place.center().y()), place.center());
            write(place, tints_.color(Tint::Base));
            return;
        }
    }
}

/// A dot at the selected record, in the lane of its partition.
void TrafficPainter::cursor()
{
    const std::optional<std::size_t> number = scene_.chosen ? content_.laneOf(scene_.chosen->partition) : std::nullopt;
    if (!number || !scene_.scale.range().contains(scene_.chosen->time)) {
        return;
    }
    const double radius = scaled(9) / 2.0;
    const QPointF centre(scene_.scale.pixelOf(scene_.chosen->time), scene_.laneBox(*number).center().y());
    drawRounded(&painter_, QRectF(centre - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius)),
                QPen(tints_.color(Tint::Base), 1.5), tints_.color(Tint::Text), radius);
}

void TrafficPainter::faults()
{
    const int side = scaled(TimelinePainter::kGlyph);
    const qreal ratio = painter_.device()->devicePixelRatioF();

    // The faults come worst first, so the worst of those that would cover each other is the one that is drawn.
    std::map<std::size_t, std::vector<double>> drawn;
    for (const TopicFault& fault : content_.faults) {
        const std::optional<std::size_t> number = content_.laneOf(fault.partition);
        const std::optional<double> pixel = scene_.pixelOf(fault);
        if (!number || !pixel) {
            continue;
        }
        std::vector<double>& inLane = drawn[*number];
        const auto next = std::ranges::upper_bound(inLane, *pixel - side);
        if (next != inLane.end() && *next < *pixel + side) {
            continue;
        }
        inLane.insert(next, *pixel);
        const QPointF centre(*pixel, scene_.laneBox(*number).center().y());
        painter_.drawPixmap(centre - QPointF(side, side) / 2, glyph(fault.look, side, ratio));
    }
}

void TrafficPainter::events()
{
    const double half = scaled(5);
    const double middle = (scene_.layout.eventsTop + scene_.layout.height) / 2.0;
    const auto boxAt = [&](double left, double width) {
        return QRectF(left, middle - metrics_.height() / 2, width, metrics_.height());
    };
    if (content_.events.empty() && !content_.isReading) {
        drawElided(&painter_, boxAt(scene_.scale.left(), scene_.scale.width()),
                   tr("none found in server logs, leader epochs or groups"), font_, tints_.color(Tint::Text2));
    }

    painter_.save();
    painter_.setRenderHint(QPainter::Antialiasing);
    for (const EventMark& mark : scene_.eventMarks) {
        // A mark is hollow if its time may be that of another zone.
        const QColor ink = inkOfEvent(*mark.main, tints_);
        painter_.setPen(ink);
        painter_.setBrush(mark.main->isZoneAssumed ? tints_.color(Tint::Base) : ink);
        painter_.drawPolygon(QPolygonF({{mark.pixel, middle - half},
                                        {mark.pixel + half - 0.5, middle + half - 1},
                                        {mark.pixel - half + 0.5, middle + half - 1}}));
        taken_.push_back(boxAt(mark.pixel - 1, 2));
    }
    painter_.restore();

    // What matters most gets its label first. Before its mark, it leaves the most room to the next one.
    std::vector<const EventMark*> byWeight;
    for (const EventMark& mark : scene_.eventMarks) {
        byWeight.push_back(&mark);
    }
    std::ranges::stable_sort(byWeight, {}, [](const EventMark* mark) { return mark->main->kind; });
    for (const EventMark* const mark : byWeight) {
        const double roomBefore =
            mark->pixel - (mark != &scene_.eventMarks.front() ? mark[-1].pixel : scene_.scale.left());
        const double roomAfter =
            (mark != &scene_.eventMarks.back() ? mark[1].pixel : scene_.scale.right()) - mark->pixel;
        constexpr int kShortestLabel = 50;
        if (std::max(roomBefore, roomAfter) < scaled(kShortestLabel)) {
            continue;
        }

        const double gap = half + scaled(3);
        for (const QString& words : {TrafficWords::mark(*mark), localized(mark->main->title)}) {
            const double width = metrics_.horizontalAdvance(words) + 1;
            if (take(boxAt(mark->pixel - gap - width, width)) || take(boxAt(mark->pixel + gap, width))) {
                painter_.fillRect(taken_.back(), tints_.color(Tint::Base)); // the frame of a selection can cross it
                drawElided(&painter_, taken_.back(), words, font_, inkOfEvent(*mark->main, tints_));
                break;
            }
        }
    }
}

} // namespace ui
