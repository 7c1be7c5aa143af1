// What the lane of the segments shows at each level of the zoom: the write rate, segments, batches, and one batch.
//
// stage() chooses by the level, and the functions follow in this order:
//   Partition  partition()  bars of the write rate, with the days below them
//   Segments   segments()   a box for each segment, with its base offset, its size, its write rate and why it
//                           was rolled
//   Batches    batches()    a box ("brick") for each batch, with a pin above it if the offset index points to it, and
//                           a line below it for the outcome of its transaction
//   Batch      openBatch()  the header and the records ("parts") in one row, and their fields or bytes in another
//
// write() draws a text only if all of it fits, and returns whether it did. So a chain of write() calls tries ever
// shorter labels.
//
// Positions are unsigned: `pos - start < length` is also false for a position before `start`.

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "ui/document/step_changes.h"
#include "ui/timeline/deletion_marks.h"
#include "ui/timeline/timeline_painter.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kPinHeight = 11;
constexpr int kNoteRow = 18;    // the height of the row of days or roll reasons below the segments
constexpr int kRoomyStage = 68; // a lane of at least this height has that row
constexpr int kLeastDamageWidth = 9;
constexpr int kHarmStrip = 6;

/// Header fields are too narrow for their names.
QString shortFieldName(std::string_view name)
{
    static const std::map<std::string_view, const char*> names = {
        {"baseOffset", "offset"}, {"batchLength", "length"},    {"partitionLeaderEpoch", "epoch"},
        {"attributes", "attr"},   {"lastOffsetDelta", "delta"}, {"baseTimestamp", "time"},
        {"maxTimestamp", "max"},  {"producerId", "pid"},        {"producerEpoch", "epoch"},
        {"baseSequence", "seq"},  {"recordsCount", "count"}};
    const auto found = names.find(name);
    return found != names.end() ? QString::fromLatin1(found->second) : fieldNameText(std::string(name));
}

void paintCross(QPainter& painter, QPointF centre, double reach, const QColor& ink)
{
    painter.setPen(QPen(ink, 1.3));
    painter.drawLine(centre - QPointF(reach, reach), centre + QPointF(reach, reach));
    painter.drawLine(centre - QPointF(reach, -reach), centre + QPointF(reach, -reach));
}

/// Look lists the problems before Ok.
bool isProblemLook(Look look)
{
    return look < Look::Ok;
}

QColor outcomeInk(core::TxnOutcome outcome, const Tints& tints)
{
    switch (outcome) {
    case core::TxnOutcome::Committed:
        return tints.foreground(Look::Ok);
    case core::TxnOutcome::Open:
        return tints.foreground(lookOf(core::Harm::Blocked));
    case core::TxnOutcome::Aborted:
        return tints.color(Tint::Text2);
    default:
        return tints.color(Tint::Line);
    }
}

/// Whether the brick has the selected bytes, or the selected offset if no bytes are selected.
bool isBrickChosen(const TimelineScene& scene, const core::Brick& brick)
{
    const TimelineChoice& choice = scene.choice;
    if (choice.length > 0) {
        return choice.pos - brick.pos() < brick.batch.header.size &&
               scene.data.segmentOf(brick.segment.value) == choice.segment;
    }
    return choice.offset >= brick.from && choice.offset < brick.to;
}

/// Draws a thick pin at `x` if a wrong index entry should point to this brick.
void paintWrongEntries(QPainter& painter, const std::vector<TimelineMark>& marks, const core::Brick& brick, double x,
                       const TimelineBand& pins, const Tints& tints)
{
    for (auto mark = std::ranges::lower_bound(marks, brick.from, {}, &TimelineMark::offset);
         mark != marks.end() && mark->offset < brick.to; ++mark) {
        if (mark->ofIndex && mark->placed && isProblemLook(mark->look)) {
            painter.fillRect(QRectF(x - 1, pins.top, 3, pins.height), tints.foreground(mark->look));
            painter.fillRect(QRectF(x - 4, pins.top, 9, 6), tints.foreground(mark->look));
        }
    }
}

/// Where the two lines of a segment's label go.
struct SegmentLabelRoom {
    QRectF first;
    QRectF second;
    bool needsGround = false; // the label lies on the pattern of damage
};

/// Moves the label behind narrow damage. Over wide damage it stays, and gets a plain ground.
void avoidDamage(SegmentLabelRoom& room, const QRectF& damage, double labelWidth)
{
    const bool coversLabel = damage.left() < room.first.left() + labelWidth && damage.right() > room.first.left();
    if (coversLabel) {
        const bool fitsAfter = damage.right() + 4 + labelWidth <= room.first.right();
        room.needsGround = room.needsGround || (!fitsAfter && damage.width() > 2 * labelWidth);
        room.first.setLeft(room.needsGround ? room.first.left() : damage.right() + 4);
        room.second.setLeft(room.first.left());
    } else if (damage.left() > room.second.left() && !room.needsGround) {
        room.second.setRight(std::min(room.second.right(), damage.left() - 1));
    }
}

/// The finding about the whole of one of the segment's index files, if there is one.
std::optional<std::size_t> findingOfWholeIndex(const TimelineScene& scene, const TimelineSegment& segment)
{
    const bool ofWholeFile = std::ranges::any_of(scene.data.marks, [&segment](const TimelineMark& mark) {
        return mark.finding == segment.indexFinding && !mark.placed;
    });
    return ofWholeFile && segment.indexFinding < scene.titles.size() ? segment.indexFinding : std::nullopt;
}

std::span<const AffectedRange> missableIn(const TimelineData& data, const TimelineSegment& segment)
{
    const auto first = std::ranges::partition_point(
        data.missable, [&](const AffectedRange& each) { return each.offsets.to.value <= segment.base; });
    return {first, std::partition_point(first, data.missable.end(), [&](const AffectedRange& each) {
                return each.offsets.from.value < segment.end;
            })};
}

} // namespace

/// A corrupt region is drawn wider than it is, and wins over the batches that it covers.
const core::Brick* TimelineScene::brickAt(double pixel) const
{
    const core::Brick* found = nullptr;
    for (const core::Brick& brick : bricks) {
        const BrickPlace place = placeOf(brick);
        const double more = brick.damage ? std::max(0.0, scaled(kLeastDamageWidth) - place.width()) / 2 : 0;
        if (pixel >= place.left - more && pixel < place.right + more && (found == nullptr || !found->damage)) {
            found = &brick;
        }
    }
    return found;
}

const OpenBatch* TimelineScene::insideOf(const core::Brick& brick) const
{
    const auto found = std::ranges::find_if(opened, [&brick](const OpenBatch& each) { return each.brick.is(brick); });
    const bool isOpen = level == TimelineLevel::Batch && found != opened.end() && !found->parts.empty();
    if (!isOpen || placeOf(brick).width() < scaled(TimelinePainter::kOpenBrick)) {
        return nullptr;
    }
    return &*found;
}

TimelineBand TimelineScene::boxes() const
{
    const TimelineBand& lane = lanes.band(TimelineLane::Segments);
    const bool hasNotes =
        lane.height >= scaled(kRoomyStage) && level <= TimelineLevel::Segments && retention == nullptr;
    return {lane.top + 3, lane.height - 3 - (hasNotes ? scaled(kNoteRow) : 0)};
}

TimelineBand TimelineScene::parts() const
{
    const TimelineBand& band = lanes.band(TimelineLane::Segments);
    return {band.top + 1, scaled(band.height >= scaled(kRoomyStage) ? 22 : 17)};
}

TimelineBand TimelineScene::fields() const
{
    const int top = parts().bottom() + 2;
    return {top, lanes.band(TimelineLane::Segments).bottom() - top};
}

void TimelinePainter::stage()
{
    if (scene_.level == TimelineLevel::Partition) {
        partition();
    } else if (scene_.level == TimelineLevel::Segments) {
        segments();
    } else {
        batches();
    }
}

void TimelinePainter::partition()
{
    const TimelineBand band = scene_.boxes();
    const bool hasNotes = band.bottom() < scene_.lanes.band(TimelineLane::Segments).bottom();
    if (hasNotes && scene_.axis.kind() != TimelineAxisKind::Time) {
        days({band.bottom(), scaled(kNoteRow)});
    }

    rateColumns(band);
    rateNames();
    holes(band);
    missableStrips(band);
    harms({band.bottom() - scaled(kHarmStrip), scaled(kHarmStrip)});
    for (const MergedMark& mark : scene_.marks) {
        if (isProblemLook(mark.worst)) {
            painter_.fillRect(QRectF(std::round(mark.pixel) - 1, band.top - 3, 3, band.height + 3),
                              tints_.foreground(mark.worst));
        }
    }
}

/// Writes each day below the segments that begin on it. The time axis needs none of this, since its ruler has dates.
void TimelinePainter::days(const TimelineBand& band)
{
    constexpr std::int64_t kDayMs = 86'400'000;
    constexpr std::int64_t kMostDays = 60;
    const SegmentRows rows = shownSegments(scene_.data, scene_.axis, scene_.scale);
    const auto timeOf = [this](std::size_t row) { return scene_.data.segments[row].firstTime.value_or(0); };
    if (rows.first >= rows.last || std::abs(timeOf(rows.last - 1) - timeOf(rows.first)) > kMostDays * kDayMs) {
        return;
    }

    // Each round takes the segments of one day. One without a time, or with an earlier one, stays with its neighbours.
    std::size_t labels = 0;
    for (std::size_t row = rows.first; row < rows.last && std::cmp_less(labels++, kMostDays);) {
        const QString day = formatTimeShort(timeOf(row));
        const auto next = std::partition_point(
            scene_.data.segments.begin() + static_cast<std::ptrdiff_t>(row) + 1,
            scene_.data.segments.begin() + static_cast<std::ptrdiff_t>(rows.last), [&](const TimelineSegment& each) {
                return !each.firstTime || *each.firstTime < timeOf(row) || formatTimeShort(*each.firstTime) == day;
            });
        const auto end = static_cast<std::size_t>(next - scene_.data.segments.begin());

        const QRectF box = places({scene_.axis.segmentRange(row).from, scene_.axis.segmentRange(end - 1).to}, band);
        painter_.fillRect(QRectF(std::round(box.left()), band.top, 1, scaled(4)), tints_.color(Tint::LineStrong));
        write(box.adjusted(3, 0, -3, 0), timeOf(row) > 0 ? day : QString(), font_, tints_.color(Tint::Text2),
              Qt::AlignHCenter);
        row = end;
    }
}

/// Draws the pattern of each damaged range. A faulty index is left out, because it does not damage the records and
/// the glyph of its segment already shows it.
void TimelinePainter::harms(const TimelineBand& band)
{
    const bool showsBatches = !scene_.bricks.empty();
    QRectF last;
    for (const core::HarmedRange& range : scene_.data.harms) {
        // boxOf() widens a narrow range, so one that merely touches the view would cover intact records.
        const bool inView = scene_.pixelOf(range.to) > scene_.scale.left() + 0.5 &&
                            scene_.pixelOf(range.from) < scene_.scale.right() + (showsBatches ? -0.5 : 1);
        QRectF box = inView ? scene_.boxOf(range, band) : QRectF();
        // brick() draws the corrupt batches. Corrupt data that begins at the log end offset has no batch.
        const bool isDrawnByBricks = showsBatches && isInBytes(range.harm) && range.from < scene_.data.to;
        // Ranges that fall on nearly the same pixels are drawn once.
        const bool repeatsLast =
            std::abs(box.left() - last.left()) + std::abs(box.right() - last.right()) < kMergePixels;
        if (box.isNull() || range.harm == core::Harm::BadIndex || isDrawnByBricks || repeatsLast) {
            continue;
        }
        last = box;

        // Records that are still there stay in sight under a thin strip. Batches have no room for it beside their
        // labels, so there it lies above them.
        if (!core::takesRecords(range.harm)) {
            box.setHeight(scaled(kHarmStrip));
            box.translate(0, showsBatches ? -box.height() : 0);
        }
        paintHarm(painter_, box, range.harm);
    }
}

void TimelinePainter::segments()
{
    const TimelineBand& lane = scene_.lanes.band(TimelineLane::Segments);
    const TimelineBand band = scene_.boxes();
    const bool roomy = band.bottom() < lane.bottom();
    const TimelineBand notes{band.bottom() + 1, scaled(kNoteRow)};
    const SegmentRows rows = shownSegments(scene_.data, scene_.axis, scene_.scale);

    // Damage is painted over the boxes, and the labels over both.
    std::vector<QRectF> boxes;
    for (std::size_t row = rows.first; row < rows.last; ++row) {
        boxes.push_back(segmentBox(row, band));
        rateArea(row, boxes.back());
        pauses(scene_.data.segments[row], boxes.back());
        missable(scene_.data.segments[row], boxes.back());
    }
    holes(band);
    harms(band);

    bool inferred = false;
    bool explained = false;
    for (std::size_t row = rows.first; row < rows.last; ++row) {
        const QRectF& box = boxes[row - rows.first];
        const std::optional<core::SegmentRoll>& rolled = scene_.data.segments[row].roll;
        painter_.fillRect(QRectF(std::round(box.left()) - 1, band.top, 1, band.height), tints_.color(Tint::Base));
        if (scene_.choice.segment == row) {
            drawRounded(&painter_, box.adjusted(1, 1, -1, -1), QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 3);
        }
        segmentLabels(row, box);
        // The settings explain the `reason` for a roll. Where they do not, a limit that several rolls share is
        // `likely`. Either is written at the segment's right end, which must be in view.
        if (roomy && rolled && box.width() > 8 && box.right() <= scene_.scale.right() + 1) {
            explained = explained || rolled->reason != core::RollReason::Unknown;
            inferred = inferred || rolled->likely != core::RollReason::Unknown;
            painter_.fillRect(QRectF(std::round(box.right()) - 1, notes.top + 1, 1, notes.height - 4),
                              tints_.color(Tint::LineStrong));
            roll(*rolled, QRectF(box.left() + 2, notes.top, box.width() - 8, notes.height));
        }
    }

    rateNames();
    if (inferred || explained) {
        name(inferred ? tr("Likely roll") : tr("Rolled by"), notes);
    }
}

QColor TimelinePainter::segmentTint(const TimelineSegment& segment, Tint usual) const
{
    const core::SegmentFate* const fate = deletionOf(scene_.retention, segment.name());
    return fate != nullptr ? deletionTint(*fate, *scene_.retention) : tints_.color(usual);
}

QRectF TimelinePainter::segmentBox(std::size_t row, const TimelineBand& band)
{
    const TimelineSegment& segment = scene_.data.segments[row];
    QRectF box = places(scene_.axis.segmentRange(row), band);
    box.setWidth(std::max(box.width() - 1, 1.5));
    const Tint usualFill = segment.active ? Tint::SegmentActive : Tint::Segment;
    const bool wasChanged = scene_.choice.changed.contains(segment.name());
    const QColor fill = wasChanged ? tints_.background(kChangedLook) : segmentTint(segment, usualFill);
    drawRounded(&painter_, box.adjusted(0.5, 0.5, -0.5, -0.5), QPen(tints_.color(Tint::SegmentOutline), 1), fill,
                box.width() > 8 ? 3 : 0);
    return box;
}

/// Tints the intact records of a segment that consumers can miss, or may have missed.
void TimelinePainter::missable(const TimelineSegment& segment, const QRectF& box)
{
    double paintedTo = box.left() - 1;
    for (const AffectedRange& range : missableIn(scene_.data, segment)) {
        QRectF part = box;
        part.setLeft(std::max(box.left(), scene_.pixelOf(range.offsets.from.value)));
        part.setRight(std::min(box.right(), scene_.pixelOf(range.offsets.to.value)));
        if (part.width() <= 0 || part.right() < paintedTo + 1) {
            continue;
        }
        paintedTo = part.right();
        const QRectF inside = part.adjusted(0, 1, part.width() > 2 ? -1 : 0, -1);
        painter_.fillRect(inside, tints_.background(range.look));
        if (const auto row = scene_.data.segmentAt(segment.base); row && inside.width() > scaled(kGlyph)) {
            painter_.save();
            painter_.setClipRect(inside, Qt::IntersectClip);
            painter_.setOpacity(0.6);
            rateArea(*row, box);
            painter_.restore();
        }
        missableWords(range, segment, box, part);
    }
}

/// They make way for the segment's own. A range over several segments has them in its first.
void TimelinePainter::missableWords(const AffectedRange& range, const TimelineSegment& segment, const QRectF& box,
                                    QRectF part)
{
    const QColor ink = tints_.foreground(range.look);
    double ownStart = std::max(box.left(), scene_.scale.left());
    const bool followsDamage = std::ranges::any_of(scene_.data.harms, [&](const core::HarmedRange& each) {
        return core::takesRecords(each.harm) && each.to > segment.base && each.from < range.offsets.to.value;
    });
    if (followsDamage) { // which can push the segment's words into this range
        ownStart = std::max(ownStart, part.left()) + scaled(kGlyph);
    }
    const double ownEnd =
        ownStart + 6 +
        std::max(QFontMetricsF(boldFont_).horizontalAdvance(formatSegment(segment.name())), secondLineWidth(segment));
    if (part.left() > ownEnd || followsDamage) {
        painter_.fillRect(QRectF(part.left(), part.top(), 1, part.height()), ink);
    }

    part.setLeft(std::max(part.left(), ownEnd) + 6);
    const QRectF second(part.left(), labelTop(box) + scaled(14), part.width() - 3, scaled(16));
    const int glyphRoom = segment.indexFinding ? scaled(kGlyph) + 4 : 0;
    const QRectF first = second.translated(0, -scaled(14)).adjusted(0, 0, -glyphRoom, 0);
    const auto fits = [&](const QString& text) {
        return QFontMetricsF(boldFont_).horizontalAdvance(text) <= first.width();
    };
    const QString offsets = rangeText(range.offsets.from.value, range.offsets.to.value);
    const QString count = fits(offsets) ? offsets : localized(range.count);
    if (range.offsets.from.value >= segment.base && fits(count) &&
        write(second, localized(range.effect.empty() ? range.state : range.effect), font_, ink)) {
        write(first, count, boldFont_, ink);
    }
}

/// The same ranges where the lane has no boxes of segments.
void TimelinePainter::missableStrips(const TimelineBand& band)
{
    const double side = scaled(3);
    double paintedTo = scene_.scale.left();
    for (const AffectedRange& range : scene_.data.missable) {
        const double left = std::max(scene_.pixelOf(range.offsets.from.value), scene_.scale.left());
        const double right = std::min(scene_.pixelOf(range.offsets.to.value), scene_.scale.right());
        if (right > std::max(left, paintedTo)) {
            paintedTo = std::max(right, left + side);
            painter_.fillRect(QRectF(left, band.bottom() - side, paintedTo - left, side),
                              tints_.foreground(range.look));
        }
    }
}

/// In a high box, the two lines of a label leave the lower part to the write rate.
double TimelinePainter::labelTop(const QRectF& box)
{
    return std::min(box.center().y() - scaled(15), box.top() + scaled(4));
}

double TimelinePainter::secondLineWidth(const TimelineSegment& segment) const
{
    const core::SegmentFate* const fate = deletionOf(scene_.retention, segment.name());
    const QFontMetricsF metrics(font_);
    return fate != nullptr
               ? scaled(kGlyph) + metrics.horizontalAdvance(deletionLabels(*fate, *scene_.retention).front())
               : metrics.horizontalAdvance(timelineWords::segmentSize(segment));
}

void TimelinePainter::deletionLabel(const core::SegmentFate& fate, QRectF line)
{
    const int side = scaled(12);
    const QRectF clock(line.left(), line.center().y() - side / 2.0, side, side);
    line.setLeft(line.left() + scaled(kGlyph));
    for (const QString& words : deletionLabels(fate, *scene_.retention)) {
        if (write(line, words, font_, tints_.color(Tint::Text))) {
            icon(QStringLiteral("time-index"), Tint::Text).paint(&painter_, clock.toRect());
            return;
        }
    }
}

void TimelinePainter::segmentLabels(std::size_t row, QRectF box)
{
    const TimelineSegment& segment = scene_.data.segments[row];
    const int size = scaled(kGlyph);
    box = box.intersected(QRectF(scene_.scale.left(), box.top(), scene_.scale.width(), box.height()));
    const QRectF firstLine(box.left() + 6, labelTop(box), box.width() - 9, scaled(16));
    SegmentLabelRoom room{.first = firstLine, .second = firstLine.translated(0, scaled(14))};

    // A segment with a finding takes its colour if it is too narrow for a glyph. Only a finding about an index gets a
    // glyph here, because the ruler has the marks of the log itself.
    if (segment.worst && box.width() < size + 4) {
        painter_.fillRect(box, tints_.foreground(*segment.worst));
    } else if (segment.worst && segment.indexFinding) {
        const double left = std::max(box.left() + 2, box.right() - size - 5);
        painter_.drawPixmap(QPointF(left, room.first.top() + 1),
                            glyph(*segment.worst, size, painter_.device()->devicePixelRatioF()));
        room.first.setRight(left - 2);
    }

    // The label makes way for lost records and for holes.
    const TimelineBand all{0, scene_.height};
    const double labelWidth = QFontMetricsF(boldFont_).horizontalAdvance(formatSegment(segment.name()));
    const auto avoid = [&](const auto& range) {
        const bool inSegment = range.from < segment.end && range.to > segment.base;
        if (const QRectF damage = inSegment ? scene_.boxOf(range, all) : QRectF(); !damage.isNull()) {
            avoidDamage(room, damage, labelWidth);
        }
    };
    for (const core::HarmedRange& harm : scene_.data.harms) {
        if (core::takesRecords(harm.harm)) {
            avoid(harm);
        }
    }
    const auto& holes = scene_.data.holes;
    std::ranges::for_each(std::ranges::lower_bound(holes, segment.base, {}, &AbsentRange::from),
                          std::ranges::lower_bound(holes, segment.end, {}, &AbsentRange::from), avoid);

    // The first line is the base offset, and the second the size.
    const auto label = [&](const QRectF& line, const QString& text, const QFont& font) {
        const QRectF ground(line.left() - 2, line.top() + 1, QFontMetricsF(font).horizontalAdvance(text) + 4,
                            line.height() - 2);
        if (room.needsGround && ground.width() - 4 <= line.width()) {
            drawRounded(&painter_, ground, Qt::NoPen, tints_.color(Tint::Segment), 2);
        }
        return write(line, text, font, tints_.color(Tint::Text));
    };
    // Neighbours differ only in their last digits, so those are enough where the whole name has no room.
    const QString whole = formatSegment(segment.name());
    const QString brief = u'…' + whole.right(std::max<qsizetype>(5, formatSegment(segment.end - segment.base).size()));
    if (box.width() < size) {
        return;
    }
    if (!label(room.first, whole, boldFont_) && !label(room.first, brief, boldFont_)) {
        if (segment.indexFinding) { // the glyph has taken the room, and the name matters more than the size
            label(room.second, brief, boldFont_);
        }
        return;
    }

    // The time of deletion takes the second line, and the size moves up beside the name.
    if (const core::SegmentFate* const fate = deletionOf(scene_.retention, segment.name())) {
        if (missableIn(scene_.data, segment).empty()) {
            write(room.first.adjusted(labelWidth + 6, 0, -2, 0), formatBytes(segment.bytes), font_,
                  tints_.color(Tint::Text), Qt::AlignRight);
        }
        deletionLabel(*fate, room.second.translated(0, scaled(2)));
        return;
    }
    const QString bytes = timelineWords::segmentSize(segment);
    if (!label(room.second, bytes, font_)) {
        label(room.second, segment.active ? tr("active") : formatBytes(segment.bytes), font_);
    }
}

/// A roll by size is the usual one, so the others stand out.
void TimelinePainter::roll(const core::SegmentRoll& roll, const QRectF& room)
{
    const core::RollReason reason = roll.reason == core::RollReason::Unknown ? roll.likely : roll.reason;
    if (reason == core::RollReason::Unknown) {
        return;
    }
    const bool usual = reason == core::RollReason::Size;
    const QFont& font = usual ? font_ : boldFont_;
    const QString words = timelineWords::roll(roll);
    const int side = scaled(12);
    const double left = room.right() - QFontMetricsF(font).horizontalAdvance(words) - side - 3;
    write(room, words, font, tints_.color(usual ? Tint::Text2 : Tint::Text), Qt::AlignRight);
    if (left >= room.left()) {
        icon(reason == core::RollReason::Time ? QStringLiteral("time-index") : QStringLiteral("log"), Tint::Text2)
            .paint(&painter_, QRectF(left, room.center().y() - side / 2.0, side, side).toRect());
    }
}

void TimelinePainter::batches()
{
    const TimelineBand& lane = scene_.lanes.band(TimelineLane::Segments);
    const TimelineBand pins{lane.top, scaled(kPinHeight) + (lane.height >= scaled(kRoomyStage) ? scaled(5) : 0)};
    const TimelineBand band{pins.bottom(), lane.bottom() - pins.bottom() - 1};
    const bool single = scene_.level == TimelineLevel::Batch;
    if (single) {
        name(tr("Parts"), scene_.parts());
        name(tr("Fields"), scene_.fields());
    } else {
        name(tr("Index"), pins);
        name(tr("Batches"), band);
    }

    // Behind the batches lie their segments. A finding about a whole index file tints the row of pins.
    const SegmentRows rows = shownSegments(scene_.data, scene_.axis, scene_.scale);
    for (std::size_t row = rows.first; row < rows.last && !single; ++row) {
        const TimelineSegment& segment = scene_.data.segments[row];
        QRectF box = places(scene_.axis.segmentRange(row), pins);
        painter_.fillRect(QRectF(box.left(), band.top + band.height / 3.0, box.width(), band.height / 3.0),
                          tints_.color(Tint::Alternate));
        if (findingOfWholeIndex(scene_, segment)) {
            painter_.fillRect(box, tints_.background(segment.worst.value_or(Look::Wrong)));
        }
        if (row > 0) {
            painter_.fillRect(QRectF(std::round(box.left()) - 1, lane.top, 1, lane.height), tints_.color(Tint::Text2));
        }
    }

    // A corrupt batch gets a minimum width, and moves left if that would take it beyond the right edge.
    const auto boxOf = [&](const core::Brick& each) {
        const BrickPlace place = scene_.placeOf(each);
        const double more = each.batch.crcValid ? 0 : std::max(0.0, scaled(kLeastDamageWidth) - place.width()) / 2;
        const double shift = std::max(0.0, place.right + more - scene_.scale.right()) * (more > 0 ? 1 : 0);
        return between(std::round(place.left - more - shift), std::round(place.right + more - shift) - 1, band);
    };

    // The corrupt batches come second, so that their intact neighbours do not cover them.
    for (const bool intact : {true, false}) {
        for (const core::Brick& each : scene_.bricks) {
            // An open batch is drawn in the first pass, corrupt or not.
            if (const OpenBatch* const inside = scene_.insideOf(each); inside != nullptr && intact) {
                openBatch(*inside);
            } else if (inside == nullptr && each.batch.crcValid == intact) {
                brick(each, boxOf(each));
            }
        }
    }
    if (!single) {
        holes(band);
        missableStrips(band);
        harms(band);
    }

    // On top of the closed batches: the outcome of the transaction, index entries and the selection.
    for (const core::Brick& each : scene_.bricks) {
        if (scene_.insideOf(each) != nullptr) {
            continue;
        }
        const QRectF box = boxOf(each);
        outcome(each, box);
        if (each.indexed) {
            pin(box.left(), pins);
        }
        paintWrongEntries(painter_, scene_.data.marks, each, box.left(), pins, tints_);
        if (isBrickChosen(scene_, each)) {
            drawRounded(&painter_, box.adjusted(-1, 0, 1, 0), QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 2);
        }
    }
    if (!single) {
        indexFaultLabels(pins);
    }
}

/// On a plain ground, because the pins can be dense.
void TimelinePainter::indexFaultLabels(const TimelineBand& pins)
{
    const SegmentRows rows = shownSegments(scene_.data, scene_.axis, scene_.scale);
    for (std::size_t row = rows.first; row < rows.last; ++row) {
        const TimelineSegment& segment = scene_.data.segments[row];
        const std::optional<std::size_t> finding = findingOfWholeIndex(scene_, segment);
        if (!finding) {
            continue;
        }
        const QString title = localized(scene_.titles[*finding]);
        const QRectF box = places(scene_.axis.segmentRange(row), pins);
        const double spare = (box.width() - QFontMetricsF(boldFont_).horizontalAdvance(title)) / 2 - scaled(8);
        if (spare > 0) {
            const Look look = segment.worst.value_or(Look::Wrong);
            const QRectF label = box.adjusted(spare, -1, -spare, 2);
            drawRounded(&painter_, label, Qt::NoPen, tints_.background(look), 2);
            write(label, title, boldFont_, tints_.foreground(look), Qt::AlignHCenter);
        }
    }
}

void TimelinePainter::brick(const core::Brick& brick, const QRectF& box)
{
    // A batch also counts as corrupt if a finding's corrupt range covers all its offsets, whatever its CRC says.
    const bool corrupt =
        !brick.batch.crcValid || std::ranges::any_of(scene_.data.harms, [&brick](const core::HarmedRange& harm) {
            return harm.harm == core::Harm::Corrupt && harm.endKnown && harm.from <= brick.from && brick.to <= harm.to;
        });
    if (corrupt) {
        const core::Harm harm = brick.damage ? harmOfDamage(*brick.damage) : core::Harm::Corrupt;
        paintHarm(painter_, box, harm);

        // The label is the first of these that fits.
        for (const QString& words : {brick.damage ? localized(core::damageTitle(*brick.damage)) : harmName(harm),
                                     formatBytes(brick.batch.header.size)}) {
            const double width = QFontMetricsF(boldFont_).horizontalAdvance(words) + 10;
            if (width + 4 < box.width()) {
                const QRectF label(box.center().x() - width / 2, box.center().y() - scaled(8), width, scaled(16));
                drawRounded(&painter_, label, Qt::NoPen, tints_.color(Tint::Base), 3);
                write(label, words, boldFont_, tints_.foreground(lookOf(harm)), Qt::AlignHCenter);
                break;
            }
        }
        return;
    }

    // Consumers with read_committed receive neither aborted records nor control records, so both are grey.
    const bool control = brick.batch.header.isControl();
    const bool aborted = !control && brick.batch.transaction == core::TxnOutcome::Aborted;
    const QColor fill = aborted || control ? tints_.background(Look::Info) : tints_.color(Tint::Segment);
    const QColor line = tints_.color(aborted || control ? Tint::LineStrong : Tint::SegmentOutline);
    if (box.width() < 10) { // plain rectangles keep a frame with hundreds of them fast
        painter_.fillRect(QRectF(box.topLeft(), QSizeF(std::max(box.width(), 1.0), box.height())),
                          aborted || control ? tints_.color(Tint::Line) : line);
        if (box.width() > 3) {
            painter_.fillRect(box.adjusted(1, 1, -1, -1), fill);
        }
        return;
    }

    drawRounded(&painter_, box.adjusted(0.5, 0.5, -0.5, -0.5), QPen(line, 1), fill, 2);
    const QRectF first(box.left() + 5, box.center().y() - scaled(14), box.width() - 8, scaled(13));
    if (box.width() > scaled(70) && !control &&
        write(first, formatOffset(timelineWords::brickOffsets(brick).from), boldFont_, tints_.color(Tint::Text))) {
        write(first.translated(0, scaled(13)),
              aborted ? localized(core::outcomeText(brick.batch.transaction)) : timelineWords::brickSize(brick), font_,
              tints_.color(Tint::Text));
    } else if (aborted) {
        painter_.setRenderHint(QPainter::Antialiasing);
        paintCross(painter_, box.center(), scaled(5) / 2.0, tints_.color(Tint::Text2));
        painter_.setRenderHint(QPainter::Antialiasing, false);
    }
}

/// Underlines a batch of a transaction in the colour of its outcome. At the transaction marker the line ends in a
/// circle, which is filled for COMMIT and crossed for ABORT.
void TimelinePainter::outcome(const core::Brick& brick, const QRectF& box)
{
    const core::TxnOutcome outcome = brick.batch.transaction;
    if (outcome == core::TxnOutcome::None) {
        return;
    }

    const QColor ink = outcomeInk(outcome, tints_);
    const double y = box.bottom() - 1.5;
    if (!brick.batch.header.isControl()) {
        painter_.fillRect(QRectF(box.left(), box.bottom() - 3, box.width() + 1, 3), ink);
        return;
    }

    const QPointF centre(std::floor(box.center().x()) + 0.5, y);
    const double radius = scaled(8) / 2.0;
    painter_.fillRect(QRectF(box.left(), box.bottom() - 3, centre.x() - box.left(), 3), ink);
    painter_.fillRect(QRectF(centre.x() - 0.5, box.top(), 1, box.height()), ink);
    painter_.setRenderHint(QPainter::Antialiasing);
    painter_.setPen(QPen(ink, 1.2));
    painter_.setBrush(outcome == core::TxnOutcome::Committed ? ink : tints_.color(Tint::Base));
    painter_.drawEllipse(centre, radius, radius);
    if (outcome == core::TxnOutcome::Aborted) {
        paintCross(painter_, centre, radius / 2.5, ink);
    }
    painter_.setRenderHint(QPainter::Antialiasing, false);
}

void TimelinePainter::pin(double x, const TimelineBand& band)
{
    const double top = band.bottom() - scaled(kPinHeight - 1);
    painter_.fillRect(QRectF(x, top, 1, band.bottom() - top), tints_.color(Tint::Accent));
    painter_.fillRect(QRectF(x - 2, top, 5, 4), tints_.color(Tint::Accent));
}

/// Explains the signs of the batches, from right to left in the lane of the markers, as far as these leave room.
void TimelinePainter::legend()
{
    using core::TxnOutcome;
    constexpr std::int16_t kControlBits = 0x30; // of the batch attributes: isTransactional and isControl
    const TimelineBand& band = scene_.lanes.band(TimelineLane::Markers);
    const bool transactional =
        std::ranges::any_of(scene_.bricks, [](const core::Brick& each) { return each.batch.header.isTransactional(); });

    double right = scene_.scale.right();
    for (const auto& [words, state, marker] : {std::tuple(tr("index entry"), TxnOutcome::None, true),
                                               std::tuple(tr("abort marker"), TxnOutcome::Aborted, true),
                                               std::tuple(tr("aborted"), TxnOutcome::Aborted, false),
                                               std::tuple(tr("commit marker"), TxnOutcome::Committed, true),
                                               std::tuple(tr("committed"), TxnOutcome::Committed, false)}) {
        const double width = QFontMetricsF(font_).horizontalAdvance(words) + 1;
        const double swatch = scaled(marker ? 8 : 16);
        const QRectF box(right - width - swatch - 5, band.top + 1, swatch, band.height - 4);
        if ((state != TxnOutcome::None && !transactional) || !take(box.left(), right)) {
            return;
        }

        // The sample is drawn by the code that draws real batches. With the offset -1, it lies in no damaged range.
        const core::Brick sample{
            .from = -1,
            .to = -1,
            .batch = {.header = {.attributes = marker ? kControlBits : std::int16_t{0}}, .transaction = state}};
        if (state == TxnOutcome::None) {
            pin(std::round(box.center().x()), {band.top, band.height - 3});
        } else if (!marker) {
            brick(sample, box);
        }
        outcome(sample, box);
        write(QRectF(right - width, band.top, width, band.height), words, font_, tints_.color(Tint::Text2));
        right = box.left() - scaled(14);
    }
}

void TimelinePainter::openBatch(const OpenBatch& batch)
{
    const BrickPlace place = scene_.placeOf(batch.brick);
    const auto boxOf = [&](std::uint64_t pos, std::uint64_t length, const TimelineBand& band) {
        return between(std::round(scene_.bounded(place.pixelOf(pos))),
                       std::round(scene_.bounded(place.pixelOf(pos + length))), band);
    };
    const Look look = lookOf(core::Harm::Corrupt);

    // The upper row has the parts. If a flipped bit explains a CRC mismatch, only the part with that bit is faulty.
    for (const core::BatchPart& part : batch.parts) {
        const QRectF box = boxOf(part.pos, part.length, scene_.parts()).adjusted(0.5, 0.5, -1.5, -0.5);
        const bool faulty = part.kind == core::BatchPart::Kind::Undecodable ||
                            (batch.flip ? batch.flip->byte - part.pos < part.length : !part.crcValid);
        const QColor outline = faulty ? tints_.foreground(look) : tints_.color(Tint::Line);
        if (box.width() < 6) {
            painter_.fillRect(box.adjusted(0, 0, box.width() >= 0 ? 1 : -box.width(), 0), outline);
            continue;
        }
        drawRounded(&painter_, box, QPen(outline, 1), faulty ? tints_.background(look) : tints_.color(Tint::Window), 3);

        const QRectF room = box.adjusted(8, 0, -6, 0);
        const QString title = room.width() > scaled(20) ? partName(part) : QString();
        const QColor ink = faulty ? tints_.foreground(look) : tints_.color(Tint::Text);
        if (!title.isEmpty() && write(room, title, boldFont_, ink)) {
            write(room.adjusted(QFontMetricsF(boldFont_).horizontalAdvance(title) + 8, 0, 0, 0),
                  formatBytes(part.length), font_, tints_.color(Tint::Text2), Qt::AlignRight);
        } else if (!title.isEmpty() && part.kind == core::BatchPart::Kind::Record) {
            write(box, formatOffset(part.offset.value), font_, ink, Qt::AlignHCenter);
        }
    }

    // The lower row has the fields.
    painter_.fillRect(boxOf(place.pos, place.size, scene_.fields()).adjusted(0, 0, -1, 0),
                      tints_.color(Tint::Alternate));
    for (const core::FieldLeaf& leaf : batch.fields) {
        if (const QRectF box = boxOf(leaf.pos, leaf.length, scene_.fields()); box.width() > 0) {
            field(batch, leaf, box.adjusted(0, 0, box.width() > 2 ? -1 : 0, 0));
        }
    }

    // Bytes that are wide enough show their values. Otherwise, a bar marks the byte with the flipped bit.
    const bool hex = place.perByte() >= scaled(kHexCell);
    for (std::uint64_t pos = place.posAt(scene_.scale.left()); hex && pos <= place.posAt(scene_.scale.right()); ++pos) {
        for (const std::byte value : batch.bytesAt(pos, 1)) {
            hexCell(QRectF(place.pixelOf(pos), scene_.fields().top, place.perByte(), scene_.fields().height), value,
                    batch.flip && batch.flip->byte == pos);
        }
    }
    if (batch.flip && !hex) {
        const QRectF box = boxOf(batch.flip->byte, 1, scene_.fields());
        painter_.fillRect(box.adjusted(0, -2, box.width() >= 0 ? std::max(0.0, 3 - box.width()) : 0, 0),
                          tints_.foreground(look));
    }

    // The frame of the selection takes in both rows if a whole part is selected.
    const TimelineChoice& choice = scene_.choice;
    if (choice.length > 0 && choice.pos - place.pos < place.size &&
        scene_.data.segmentOf(batch.brick.segment.value) == choice.segment) {
        const bool whole = std::ranges::any_of(batch.parts, [&](const core::BatchPart& part) {
            return part.pos >= choice.pos && part.end() <= choice.pos + choice.length;
        });
        const int top = whole ? scene_.parts().top : scene_.fields().top;
        const QRectF box = boxOf(choice.pos, choice.length, {top, scene_.fields().bottom() - top});
        drawRounded(&painter_, box.adjusted(0, 0, -1, 0), QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 2);
    }
}

/// Fills the box of a field, and writes the first of these that fits: its content, its name, its short name, or its
/// short name turned upright.
void TimelinePainter::field(const OpenBatch& batch, const core::FieldLeaf& leaf, const QRectF& box)
{
    constexpr std::uint64_t kMostShownBytes = 240;
    const QColor ink = leaf.damaged ? tints_.foreground(lookOf(core::Harm::Corrupt)) : tints_.color(Tint::Text);
    painter_.fillRect(box, tints_.field(leaf.spec->kind));
    if (leaf.damaged) {
        drawRounded(&painter_, box.adjusted(0.5, 0.5, -0.5, -0.5), QPen(ink, 1.5), Qt::NoBrush, 0);
    }
    const BrickPlace place = scene_.placeOf(batch.brick);
    const bool showsHex = place.perByte() >= scaled(kHexCell) && !batch.bytes.empty();
    if (box.width() < scaled(11) || showsHex) {
        return;
    }

    // A guess is shortened before its mark, without which it would pass for the stored text.
    const auto guess = leaf.length > 0 ? batch.guesses.find(leaf.pos) : batch.guesses.end();
    if (guess != batch.guesses.end()) {
        const QString whole = payloadText(std::as_bytes(std::span(guess->second)), PayloadForm::Text);
        const QRectF room = box.adjusted(3, 0, -2, 0);
        if (write(room, whole, font_, ink)) {
            return;
        }
        const QFontMetricsF metrics(font_);
        const QString mark = QStringLiteral(" (?)");
        const QString start = metrics.elidedText(whole.left(whole.lastIndexOf(u" (")), Qt::ElideRight,
                                                 room.width() - metrics.horizontalAdvance(mark) - 1);
        if (!start.isEmpty() && start != u"…" && write(room, start + mark, font_, ink)) {
            return;
        }
    }

    // The bytes of a key or value are shown as text, unless they are compressed or those of a control record.
    const std::uint64_t first = std::max(leaf.pos, place.posAt(scene_.scale.left()));
    const bool packed = batch.brick.batch.header.codec() != core::CodecId::None || batch.brick.batch.header.isControl();
    const core::Bytes bytes = leaf.spec->type == core::FieldType::Raw && !packed && first < leaf.end()
                                  ? batch.bytesAt(first, std::min(leaf.end() - first, kMostShownBytes))
                                  : core::Bytes();
    if (!bytes.empty() && box.width() > scaled(70)) {
        QRectF room = box.adjusted(5, 0, -3, 0);

        // Characters do not line up with bytes, so the text starts again at the flipped byte.
        if (const std::uint64_t flipped = batch.flip ? batch.flip->byte : 0; flipped >= first && flipped < leaf.end()) {
            const double x = std::min(room.right(), place.pixelOf(flipped + 1) + 4);
            drawElided(
                &painter_, QRectF(QPointF(x, room.top()), room.bottomRight()),
                payloadText(batch.bytesAt(flipped, std::min(leaf.end() - flipped, kMostShownBytes)), PayloadForm::Text),
                codeFont_, ink);
            room.setRight(std::min(room.right(), place.pixelOf(flipped) - 2));
        }
        drawElided(&painter_, room, payloadText(bytes, PayloadForm::Text), codeFont_, ink);
        return;
    }

    const QFont& font = leaf.damaged ? boldFont_ : font_;
    const QString brief = shortFieldName(leaf.spec->name);
    if (write(box.adjusted(2, 0, -2, 0), fieldNameText(leaf.spec->name), font, ink, Qt::AlignHCenter) ||
        write(box.adjusted(1, 0, -1, 0), brief, font, ink, Qt::AlignHCenter)) {
        return;
    }

    painter_.save();
    painter_.translate(box.center());
    painter_.rotate(-90);
    write(QRectF(-box.height() / 2, -box.width() / 2, box.height(), box.width()), brief, font, ink, Qt::AlignHCenter);
    painter_.restore();
}

void TimelinePainter::hexCell(const QRectF& box, std::byte value, bool flipped)
{
    if (flipped) {
        drawRounded(&painter_, box, Qt::NoPen, tints_.foreground(lookOf(core::Harm::Corrupt)), 3);
    }
    const auto code = std::to_integer<unsigned>(value);
    const double line = std::min<double>(scaled(18), box.height() / 2);
    const QRectF upper(box.left(), box.center().y() - line, box.width(), line);
    write(upper, formatHex(code, 2), codeFont_, tints_.color(flipped ? Tint::Base : Tint::Text), Qt::AlignHCenter);
    const bool isPrintable = code >= 0x20 && code < 0x7F;
    const QChar character = isPrintable ? QChar(code) : QChar(u'·');
    write(upper.translated(0, line), character, codeFont_, tints_.color(flipped ? Tint::Base : Tint::Text2),
          Qt::AlignHCenter);
}

/// Explains a CRC mismatch below the fields: the stored and the computed CRC, and a magnified view of the bytes around
/// the flipped bit if there is one.
void TimelinePainter::batchNotes(const OpenBatch& batch)
{
    constexpr std::uint64_t kAround = 7; // bytes on each side of the flipped one
    const BrickPlace place = scene_.placeOf(batch.brick);
    const Look look = lookOf(core::Harm::Corrupt);
    const QColor ink = tints_.foreground(look);
    const double from = scene_.fields().bottom();
    const double top = from + scaled(18);
    const double line = scaled(19);
    const auto note = [&](double left, double right, const QString& first, const QString& second, const QFont& font,
                          Qt::Alignment side) {
        return write(QRectF(left, top, right - left, line), first, bold(font), ink, side) &&
               write(QRectF(left, top + line, right - left, line), second, font, tints_.color(Tint::Text2), side);
    };

    // The two CRCs hang from the middle of the CRC field, if that is in sight.
    double free = scene_.scale.left(); // where the room for the next note begins
    const auto crc = std::ranges::find(batch.fields, core::FieldKind::Crc,
                                       [](const core::FieldLeaf& leaf) { return leaf.spec->kind; });
    if (const double x = crc != batch.fields.end() ? place.pixelOf(crc->pos + 2) : -1;
        x >= free && x < scene_.scale.right()) {
        const QString computed = tr("computed %1").arg(formatHex(batch.computedCrc, 8));
        painter_.fillRect(QRectF(std::round(x), from, 1, top - from), ink);
        note(x - 4, scene_.scale.right(), tr("stored %1").arg(formatHex(batch.brick.batch.header.crc, 8)), computed,
             codeFont_, Qt::AlignLeft);
        free = x + QFontMetricsF(codeFont_).horizontalAdvance(computed) + scaled(12);
    }

    const core::Bytes flipped = batch.flip ? batch.bytesAt(batch.flip->byte, 1) : core::Bytes();
    if (flipped.empty() || !batch.flip) {
        return;
    }

    // The magnified bytes are centred below the flipped one, as far as the CRCs and the right edge allow.
    const std::uint64_t at = batch.flip->byte;
    const std::uint64_t first = std::max(batch.from, at - std::min(at, kAround));
    const core::Bytes bytes = batch.bytesAt(first, at - first + kAround + 1);
    const double cell = scaled(26);
    const double width = cell * static_cast<double>(bytes.size());
    const double x = place.pixelOf(at) + place.perByte() / 2;
    const double left =
        std::max(free, std::min(x - cell * (static_cast<double>(at - first) + 0.5), scene_.scale.right() - width));

    // A beam leads from the place of these bytes in the batch to their cells.
    QColor beam = tints_.color(Tint::Selected);
    beam.setAlphaF(0.7F);
    painter_.setRenderHint(QPainter::Antialiasing);
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(beam);
    painter_.drawPolygon(QPolygonF({{scene_.bounded(place.pixelOf(first)), from},
                                    {scene_.bounded(place.pixelOf(first + bytes.size())), from},
                                    {left + width, top},
                                    {left, top}}));
    painter_.setRenderHint(QPainter::Antialiasing, false);
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const QRectF box(left + cell * static_cast<double>(i), top, cell - 1, 2 * line);
        const auto leaf = std::ranges::upper_bound(batch.fields, first + i, {}, &core::FieldLeaf::end);
        painter_.fillRect(box, tints_.field(leaf != batch.fields.end() ? leaf->spec->kind : core::FieldKind::Unparsed));
        hexCell(box, bytes[i], first + i == at);
    }

    // The note goes to the left of the cells, or else to their right.
    const QString title = tr("Flipped bit at position %1").arg(formatCount(at));
    const QString cure = tr("The CRC matches if this byte is %1.")
                             .arg(byteText(std::to_integer<unsigned>(flipped[0]) ^ (1U << batch.flip->bit)));
    if (!note(free, left - scaled(14), title, cure, secondaryFont(), Qt::AlignRight)) {
        note(left + width + scaled(14), scene_.scale.right(), title, cure, secondaryFont(), Qt::AlignLeft);
    }
}

} // namespace ui
