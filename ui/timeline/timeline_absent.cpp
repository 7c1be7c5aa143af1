// Draws the offsets that no segment has. There are two kinds:
// - The "lead" is what lies before the first segment, because it was deleted or is in tiered storage. It can be far
//   longer than the local log, so it gets boxes of a fixed width to the left of the axis.
// - A "hole" is any other absent range. It lies on the axis and is drawn to scale.

#include <QPainterPath>

#include <algorithm>

#include "ui/timeline/account_legend.h"
#include "ui/timeline/timeline_painter.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// Cuts teeth into the right edge of `box`, to say that it is not to scale.
void paintTornEdge(QPainter& painter, const QRectF& box, const Tints& tints)
{
    constexpr int kTeeth = 4;
    QPolygonF edge;
    for (int turn = 0; turn <= 2 * kTeeth; ++turn) {
        edge.push_back({box.right() - (turn % 2 == 0 ? 1 : scaled(7)), box.top() + box.height() * turn / (2 * kTeeth)});
    }
    QPainterPath torn;
    torn.addPolygon(edge + QPolygonF({box.bottomRight() + QPointF(1, 0), box.topRight() + QPointF(1, 0)}));

    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillPath(torn, tints.color(Tint::Base));
    painter.setPen(tints.color(Tint::LineStrong));
    painter.drawPolyline(edge);
    painter.restore();
}

} // namespace

QRectF TimelineScene::boxOf(const core::HarmedRange& range, const TimelineBand& band) const
{
    const HarmLane lane(QRectF(scale.left(), band.top, scale.width(), band.height),
                        [this](std::int64_t offset) { return pixelOf(offset); });
    QRectF box = lane.boxOf(range);

    // A narrow range was widened. If that makes it reach beyond its segment, move it back as far as there is room.
    const std::optional<std::size_t> row = box.isNull() ? std::nullopt : data.segmentAt(range.from);
    if (row && range.to <= data.segments[*row].end) {
        const ValueRange places = axis.segmentRange(*row);
        const double beyond = box.right() - scale.pixelOf(places.to);
        box.translate(-std::max(0.0, std::min(beyond, box.left() - scale.pixelOf(places.from))), 0);
    }
    return box;
}

QRectF TimelineScene::boxOf(const AbsentRange& hole, const TimelineBand& band) const
{
    const bool inSight = pixelOf(hole.to) >= scale.left() && pixelOf(hole.from) <= scale.right() + 1;
    return inSight ? boxOf(core::HarmedRange{core::Harm::Missing, hole.from, hole.to}, band) : QRectF();
}

QRectF TimelineScene::leadBox(std::size_t row, const TimelineBand& band) const
{
    const double left = TimelinePainter::gutter();
    const double each = (scale.left() - left) / static_cast<double>(data.lead.size());
    // The lead is shown only while the view includes the start of the axis.
    return scale.range().from <= axis.range().from
               ? QRectF(left + each * static_cast<double>(row), band.top, each - 3, band.height)
               : QRectF();
}

const AbsentRange* TimelineScene::absentAt(const QPointF& place) const
{
    const TimelineBand& band = lanes.band(TimelineLane::Segments);
    for (std::size_t row = 0; row < data.lead.size(); ++row) {
        if (leadBox(row, band).contains(place)) {
            return &data.lead[row];
        }
    }

    const auto near = std::ranges::lower_bound(data.holes, place.x(), {},
                                               [this](const AbsentRange& hole) { return pixelOf(hole.to); });
    // A narrow hole is drawn wider than it is, so the one before can reach here too.
    for (auto hole = near == data.holes.begin() ? near : near - 1; hole != data.holes.end() && hole <= near; ++hole) {
        if (boxOf(*hole, band).contains(place)) {
            return &*hole;
        }
    }
    return nullptr;
}

void TimelinePainter::holes(const TimelineBand& band)
{
    const std::vector<AbsentRange>& all = scene_.data.holes;
    if (all.empty()) {
        return;
    }

    const core::Account& account = *scene_.data.account;
    const core::PartPhrases phrases(account);
    const auto endOf = [this](const AbsentRange& hole) { return scene_.pixelOf(hole.to); };
    // Holes that end inside the box before them are skipped, so the work depends on the width and not on their number.
    for (auto hole = std::ranges::lower_bound(all, scene_.scale.left(), {}, endOf); hole != all.end();) {
        const QRectF box = scene_.boxOf(*hole, band).adjusted(0, 0, -1, 0);
        // This hole is beyond the right edge, and so are all later ones.
        if (box.width() <= 0) {
            break;
        }
        paintFate(painter_, box, hole->fate);
        if (scene_.choice.offset >= hole->from && scene_.choice.offset < hole->to) {
            drawRounded(&painter_, box.adjusted(1, 1, -1, -1), QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 3);
        }
        if (const QRectF room = box.adjusted(4, 0, -4, 0); room.width() > scaled(kGlyph)) {
            const QColor ink = inkOf(hole->fate);
            const QString count = localized(phrases.of(sumPartOf(account, *hole)));
            if (!write(room, count, boldFont_, ink, Qt::AlignHCenter)) {
                write(room, formatCount(hole->to - hole->from), boldFont_, ink, Qt::AlignHCenter);
            }
        }
        hole = std::ranges::upper_bound(hole + 1, all.end(), box.right(), {}, endOf);
    }
}

void TimelinePainter::lead()
{
    const TimelineBand band = scene_.boxes();
    for (std::size_t row = 0; row < scene_.data.lead.size(); ++row) {
        const AbsentRange& range = scene_.data.lead[row];
        const QRectF box = scene_.leadBox(row, band);
        if (box.isNull()) {
            return;
        }
        paintFate(painter_, box, range.fate);
        paintTornEdge(painter_, box, tints_);
        if (scene_.choice.offset >= range.from && scene_.choice.offset < range.to) {
            drawRounded(&painter_, box.adjusted(1, 1, -1, -1), QPen(tints_.color(Tint::Accent), 2), Qt::NoBrush, 3);
        }

        const bool deleted = range.fate.state == core::OffsetState::Deleted;
        const QRectF first(box.left() + 6, labelTop(box), box.width() - scaled(14), scaled(16));
        //: the offsets before the first segment
        write(first, deleted ? tr("Deleted") : tr("Tiered"), boldFont_, inkOf(range.fate));
        write(first.translated(0, scaled(14)),
              deleted && scene_.data.account->byRetention ? tr("by retention") : formatCount(range.to - range.from),
              font_, inkOf(range.fate));
    }
}

} // namespace ui
