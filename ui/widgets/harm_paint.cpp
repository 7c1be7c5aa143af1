// Paints damage over the offsets of a log, for timelines and their legends. A Harm is a kind of damage, such as
// corrupt, missing or diverged, and a Look is the pair of colours of a severity. A lane paints all boxes first, in the
// order of the ranges, and then labels them where there is room. Labels of segments take the room that is left.
//
// A range without `endKnown` has only a start, so it gets the narrowest box and no label. In core::harmLook(), `hatch`
// has one character for each direction of lines, and none for an empty, dashed box. `counted` is a phrase with a
// placeholder for the number of offsets.

#include "ui/widgets/harm_paint.h"

#include <QCoreApplication>
#include <QPainter>

#include <algorithm>
#include <array>

#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kNarrowestHarm = 9;
constexpr std::size_t kMostHarmLabels = 24;

void paintPill(QPainter& painter, const QRectF& box, const QString& text, const QColor& ink, const QColor& paper)
{
    painter.save();
    drawRounded(&painter, box, Qt::NoPen, paper, 3);
    drawElided(&painter, box, text, bold(smallFont()), ink, Qt::AlignHCenter);
    painter.restore();
}

/// One set of parallel lines across `frame`. `direction` looks like them: - | / or a backslash.
void drawHatchLines(QPainter& painter, const QRectF& frame, char direction, int step)
{
    if (direction == '-') {
        for (int y = 4; y < frame.height(); y += 4) {
            painter.drawLine(frame.topLeft() + QPointF(0, y), frame.topRight() + QPointF(0, y));
        }
        return;
    }

    const double run = direction == '|' ? 0 : frame.height(); // how far a line goes sideways
    for (int x = step; x < frame.width() + run; x += step) {
        const double right = frame.left() + x;
        const double left = right - run;
        if (direction == '/') {
            painter.drawLine(QPointF(right, frame.top()), QPointF(left, frame.bottom()));
        } else {
            painter.drawLine(QPointF(left, frame.top()), QPointF(right, frame.bottom()));
        }
    }
}

double pillWidth(const QString& text)
{
    return QFontMetricsF(bold(smallFont())).horizontalAdvance(text) + 8;
}

} // namespace

core::Harm harmOfDamage(const core::DamagedRange& range)
{
    return range.kind == core::DamageKind::Unreadable ? core::Harm::Unreadable : core::Harm::Corrupt;
}

bool isInBytes(core::Harm harm)
{
    return harm == core::Harm::Corrupt || harm == core::Harm::Unreadable;
}

Look lookOf(core::Harm harm)
{
    return lookOf(core::harmLook(harm).colours);
}

QString harmName(core::Harm harm)
{
    return localizedSource(core::harmLook(harm).name);
}

QString rangeText(std::int64_t from, std::int64_t to)
{
    return to - from > 1 ? QStringLiteral("%1 – %2").arg(formatOffset(from), formatOffset(to - 1)) : formatOffset(from);
}

QString harmText(const core::HarmedRange& range)
{
    const QString pattern = range.endKnown && range.to - range.from > 1
                                ? QCoreApplication::translate("ui::Harm", "Offsets %1: %2")
                                : QCoreApplication::translate("ui::Harm", "At offset %1: %2");
    return pattern.arg(rangeText(range.from, range.endKnown ? range.to : range.from), harmName(range.harm));
}

void paintHarm(QPainter& painter, const QRectF& box, core::Harm harm)
{
    const Tints tints = Tints::current();
    const std::string_view hatch = core::harmLook(harm).hatch;
    const QColor ink = tints.foreground(lookOf(harm));
    const QRectF frame = QRectF(box.toRect()).adjusted(0.5, 0.5, -0.5, -0.5);
    painter.fillRect(box.toRect(), hatch.empty() ? tints.color(Tint::Base) : tints.background(lookOf(harm)));
    drawRounded(&painter, frame, QPen(ink, 1, hatch.empty() ? Qt::DashLine : Qt::SolidLine), Qt::NoBrush, 2);

    const bool isCrossHatch = hatch.size() > 1;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(frame, Qt::IntersectClip);
    QColor lines = ink;
    lines.setAlphaF(isCrossHatch ? 0.9F : 0.45F);
    painter.setPen(QPen(lines, 1));
    const int step = isCrossHatch ? 5 : 7;
    for (const char direction : hatch) {
        drawHatchLines(painter, frame, direction, step);
    }
    painter.restore();
}

HarmLane::HarmLane(const QRectF& band, std::function<double(std::int64_t)> pixelOf)
    : band_(band)
    , pixelOf_(std::move(pixelOf))
{
}

QRectF HarmLane::boxOf(const core::HarmedRange& range) const
{
    const double from = pixelOf_(range.from);
    const double to = range.endKnown ? pixelOf_(range.to) : from;
    if (to < band_.left() || from > band_.right() + 1) {
        return {};
    }
    const double least = scaled(kNarrowestHarm);
    const double left = std::max(band_.left(), std::min(from, band_.right() - least));
    return {left, band_.top(), std::max(least, std::min(to, band_.right()) - left), band_.height()};
}

const core::HarmedRange* HarmLane::rangeAt(std::span<const core::HarmedRange> ranges, double pixel) const
{
    const auto found = std::find_if(ranges.rbegin(), ranges.rend(), [&](const core::HarmedRange& range) {
        return boxOf(range).contains(pixel, band_.center().y());
    });
    return found == ranges.rend() ? nullptr : &*found;
}

bool HarmLane::isFree(const QRectF& box) const
{
    return box.left() >= band_.left() && box.right() <= band_.right() &&
           std::ranges::none_of(taken_, [&](const QRectF& other) {
               return box.left() < other.right() + 2 && other.left() < box.right() + 2;
           });
}

QRectF HarmLane::labelBox(double left, double width, double middle) const
{
    const double height = std::min<double>(scaled(16), band_.height() - 4);
    return {left, middle - height / 2, width, height};
}

std::vector<HarmLane::ShownRange> HarmLane::shownRanges(std::span<const core::HarmedRange> ranges) const
{
    std::vector<ShownRange> shown;
    for (const core::HarmedRange& range : ranges) {
        const QRectF box = boxOf(range);
        if (box.isNull()) {
            continue;
        }
        // Neighbours that overlap on the screen become one box, whose label has no number.
        if (!shown.empty() && range.harm == shown.back().range->harm && box.left() < shown.back().box.right()) {
            shown.back().box |= box;
        } else {
            shown.push_back({&range, box});
        }
    }
    return shown;
}

/// Puts the label inside the box if it fits, and otherwise beside it. There are two places to try for each.
void HarmLane::labelRange(QPainter& painter, const ShownRange& own, std::span<const ShownRange> all)
{
    const core::HarmedRange& range = *own.range;
    const QRectF& box = own.box;
    // A box that has taken in neighbours shows no number. Nor does a kind of harm without a `counted` phrase.
    const bool counted = box == boxOf(range) && *core::harmLook(range.harm).counted != '\0';
    const QString text =
        counted ? localizedSource(core::harmLook(range.harm).counted).arg(formatCount(range.to - range.from))
                : harmName(range.harm);
    const double width = pillWidth(text);
    const bool fits = box.width() > width + 8;

    const bool wantsLabel = all.size() <= kMostHarmLabels && range.endKnown;
    const std::array inside{box.center().x() - width / 2, box.right() - width - 4};
    const std::array beside{box.right() + 3, box.left() - width - 3};
    for (const double left : fits ? inside : beside) {
        const QRectF place = labelBox(left, width, band_.center().y());
        // Beside its range, a label must not be taken for that of a neighbour.
        // A range that encloses this one is no neighbour, unless it is one of missing offsets.
        const auto isNeighbour = [&](const ShownRange& other) {
            return other.box.intersects(place) &&
                   (other.range->harm == core::Harm::Missing || !other.box.contains(box));
        };
        if (wantsLabel && isFree(place) && (fits || std::ranges::none_of(all, isNeighbour))) {
            paintPill(painter, place, text, Tints::current().foreground(lookOf(range.harm)),
                      Tints::current().color(Tint::Base));
            taken_.push_back(place);
            break;
        }
    }

    // No later label may hide lost records, or a box that is too small for a label of its own.
    const bool isLoss = core::takesRecords(range.harm);
    if (isLoss || !fits) {
        taken_.push_back(box);
    }
}

void HarmLane::paint(QPainter& painter, std::span<const core::HarmedRange> ranges)
{
    const std::vector<ShownRange> shown = shownRanges(ranges);
    for (const ShownRange& each : shown) {
        paintHarm(painter, each.box, each.range->harm);
        painted_.push_back(each.box);
    }

    // The last range lies on top, so its label chooses a place first.
    for (auto each = shown.rbegin(); each != shown.rend(); ++each) {
        labelRange(painter, *each, shown);
    }
}

bool HarmLane::label(QPainter& painter, const QRectF& segment, const QString& text)
{
    const QRectF place = labelBox(std::max(segment.left(), band_.left()) + 3, pillWidth(text), segment.center().y());
    if (!isFree(place)) {
        return false;
    }

    // The text needs a background where it leaves its segment or lies on a pattern.
    const bool backed = place.right() > segment.right() ||
                        std::ranges::any_of(painted_, [&](const QRectF& box) { return box.intersects(place); });
    const Tints tints = Tints::current();
    paintPill(painter, place, text, tints.color(Tint::Text), backed ? tints.color(Tint::Segment) : Qt::transparent);

    // A label that is wider than its segment reserves as much room again, so that labels do not hide all the narrow
    // segments.
    taken_.push_back(place.adjusted(0, 0, place.right() > segment.right() ? place.width() : 0, 0));
    return true;
}

} // namespace ui
