// A row is painted in layers: the segments, the parts over them, and then the texts. Texts never cover a part or each
// other, so they choose their places in the order of their importance: the labels of the parts, the names of the
// segments, and the note.

#include "ui/chart/segment_strip.h"

#include <algorithm>

#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/offsets/affected_names.h"
#include "core/diagnosis/offsets/listed_account.h"
#include "core/io/path.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kStripMargin = 16;
constexpr int kStripCaptionWidth = 92;
constexpr int kStripAxisHeight = 31;
constexpr int kStripBandHeight = 40;
constexpr int kStripRowHeight = 50;
constexpr int kStripTextInset = 5;
constexpr std::size_t kMostStripParts = 400; // more would be narrower than their patterns

bool liesInStrip(core::OffsetSpan span, ValueRange offsets)
{
    return span.to.value > offsets.from && span.from.value < offsets.to;
}

/// Where the bytes of the log end. Offsets that are missing or lost after that lie in no segment.
core::Offset endOfStoredOffsets(const core::Account& account)
{
    const auto last = std::find_if(account.ranges.rbegin(), account.ranges.rend(), [](const core::AccountRange& each) {
        return each.state != core::OffsetState::Missing && each.state != core::OffsetState::GivenUp;
    });
    return last == account.ranges.rend() ? core::Offset{} : last->offsets.to;
}

/// The ranges without records. Neighbours in the same state become one, and so do those that are too many to draw.
std::vector<core::AccountRange> joinedLacks(const core::Account& account, ValueRange offsets)
{
    std::vector<core::AccountRange> joined;
    for (const core::AccountRange& range : account.ranges) {
        const bool lacksRecords = core::isDamage(range.state) || range.state == core::OffsetState::GivenUp;
        if (!lacksRecords || !liesInStrip(range.offsets, offsets)) {
            continue;
        }
        const bool continuesLast = !joined.empty() && joined.back().offsets.to == range.offsets.from &&
                                   joined.back().state == range.state && joined.back().unless == range.unless;
        if (!continuesLast && joined.size() < kMostStripParts) {
            joined.push_back(range);
            continue;
        }

        const core::SumPart first = core::sumPartOf(joined.back());
        const core::SumPart next = core::sumPartOf(range);
        joined.back().listed = core::RecordCount(first.offsets, first.bound);
        *joined.back().listed += core::RecordCount(next.offsets, next.bound);
        joined.back().offsets.to = range.offsets.to;
        joined.back().inferred = first.inferred || next.inferred;
    }
    return joined;
}

StripPart stripPartOf(const core::Account& account, const core::AccountRange& range)
{
    StripPart part{.offsets = range.offsets,
                   .pattern = core::harmOfBytes(range.state),
                   .label = localized(core::partInPlanPhrase(account, core::sumPartOf(range)))};
    if (range.state == core::OffsetState::Missing) {
        part.pattern = core::Harm::Missing;
    }
    part.look = part.pattern ? lookOf(*part.pattern) : Look::Loss;
    return part;
}

class StripRowPainter {
public:
    StripRowPainter(QPainter& painter, const TimelineScale& scale, const QRectF& band)
        : painter_(painter)
        , scale_(scale)
        , band_(band)
    {
    }

    void paint(const StripRow& row)
    {
        painter_.save();
        painter_.setClipRect(band_);
        for (const StripSegment& segment : row.segments) {
            const QColor fill = tints_.color(segment.isActive ? Tint::SegmentActive : Tint::Segment);
            drawPanel(&painter_, boxOf(segment).toRect(), fill, tints_.color(Tint::SegmentOutline), 3);
        }
        for (const StripPart& part : row.parts) {
            paintPart(part);
        }

        for (const StripPart& part : row.parts) {
            labelPart(part);
        }
        for (const StripSegment& segment : row.segments) {
            labelSegment(segment);
        }
        writeNote(row.note);
        painter_.restore();
    }

private:
    /// It reaches beyond the band if the segment does, so that no edge is drawn there.
    QRectF boxOf(const StripSegment& segment) const
    {
        const double left = scale_.pixelOf(segment.offsets.from.value);
        const double right = scale_.pixelOf(segment.offsets.to.value);
        return {left, band_.top(), std::max(1.0, right - left - 1), band_.height()};
    }

    QRectF boxOf(const StripPart& part) const
    {
        const HarmLane lane(band_, [this](std::int64_t offset) { return scale_.pixelOf(offset); });
        return lane.boxOf({.from = part.offsets.from.value, .to = part.offsets.to.value});
    }

    bool isFree(const QRectF& box) const
    {
        const auto isInTheWay = [&box](const QRectF& other) { return other.intersects(box); };
        return band_.contains(box) && std::ranges::none_of(taken_, isInTheWay);
    }

    void paintPart(const StripPart& part)
    {
        const QRectF box = boxOf(part);
        if (part.pattern) {
            paintHarm(painter_, box, *part.pattern);
        } else {
            drawPanel(&painter_, box.toRect(), tints_.background(part.look), tints_.foreground(part.look), 2);
        }
        taken_.push_back(box);
    }

    /// Inside the part if it fits, and otherwise beside it.
    void labelPart(const StripPart& part)
    {
        const QRectF box = boxOf(part);
        const QFontMetricsF metrics(bold(smallFont()));
        painter_.setFont(bold(smallFont()));
        painter_.setPen(tints_.foreground(part.look));

        constexpr int kWrapped = Qt::AlignCenter | Qt::TextWordWrap;
        const bool isHatched = part.pattern && part.pattern != core::Harm::Missing;
        const QRectF inside = box.adjusted(2, 3, -2, -3);
        if (!isHatched && inside.contains(metrics.boundingRect(inside, kWrapped, part.label))) {
            painter_.drawText(inside, kWrapped, part.label);
            return;
        }

        QRectF pill(0, 0, metrics.horizontalAdvance(part.label) + 8, scaled(16));
        pill.moveCenter(box.center());
        for (const double left : {pill.left(), box.right() + 3, box.left() - 3 - pill.width()}) {
            pill.moveLeft(left);
            if (inside.contains(pill) || isFree(pill)) {
                drawRounded(&painter_, pill, Qt::NoPen, tints_.color(Tint::Base), 3);
                painter_.drawText(pill, Qt::AlignCenter, part.label);
                taken_.push_back(pill);
                return;
            }
        }
    }

    void labelSegment(const StripSegment& segment)
    {
        const QString name = formatSegment(segment.offsets.from.value);
        const QString bytes = formatBytes(segment.bytes);
        const QString size = segment.isActive ? SegmentStrip::tr("%1 · active").arg(bytes) : bytes;
        const double width = std::max(QFontMetricsF(bold(smallFont())).horizontalAdvance(name),
                                      QFontMetricsF(smallFont()).horizontalAdvance(size));

        const QRectF shown = boxOf(segment) & band_;
        const double line = scaled(14);
        const QRectF place(shown.left() + kStripTextInset, band_.center().y() - line, width + 2, 2 * line);
        if (shown.contains(place) && isFree(place)) {
            const QColor ink = tints_.color(Tint::Text);
            drawElided(&painter_, place.adjusted(0, 0, 0, -line), name, bold(smallFont()), ink);
            drawElided(&painter_, place.adjusted(0, line, 0, 0), size, smallFont(), ink);
            taken_.push_back(place);
        }
    }

    /// As far to the right as there is room.
    void writeNote(const QString& note)
    {
        std::vector<double> ends{band_.right()};
        std::ranges::transform(taken_, std::back_inserter(ends), &QRectF::left);
        std::ranges::sort(ends, std::greater());

        const double width = QFontMetricsF(smallFont()).horizontalAdvance(note) + 2 * kStripTextInset + 2;
        for (const double end : ends) {
            if (const QRectF place(end - width, band_.top(), width, band_.height()); isFree(place)) {
                drawElided(&painter_, place, note, smallFont(), tints_.color(Tint::Text), Qt::AlignHCenter);
                return;
            }
        }
    }

    QPainter& painter_;
    const TimelineScale& scale_;
    const QRectF band_;
    const Tints tints_ = Tints::current();
    std::vector<QRectF> taken_;
};

void paintStripAxis(QPainter& painter, const TimelineScale& scale)
{
    const Tints tints = Tints::current();
    const int lineY = scaled(kStripAxisHeight - 5);
    painter.fillRect(QRectF(scale.left(), lineY, scale.width(), 1), tints.color(Tint::Line));

    const double labelWidth = QFontMetricsF(smallFont()).horizontalAdvance(formatOffset(scale.range().to)) + 4;
    for (const std::int64_t offset : roundValues(scale, labelWidth + scaled(50))) {
        const double x = std::round(scale.pixelOf(offset));
        const QRectF label(x - labelWidth / 2, scaled(7), labelWidth, scaled(16));
        if (label.right() <= scale.right() + kStripMargin) {
            painter.fillRect(QRectF(x, lineY - 3, 1, 3), tints.color(Tint::LineStrong));
            drawElided(&painter, label, formatOffset(offset), smallFont(), tints.color(Tint::Text2), Qt::AlignHCenter);
        }
    }
}

} // namespace

ValueRange offsetsAround(core::OffsetSpan focus, const core::Account& account)
{
    constexpr std::int64_t kLeastContext = 160;
    const std::int64_t from = std::clamp<std::int64_t>(focus.from.value, 0, INT64_MAX - 1);
    const std::int64_t to = std::max(focus.to.value, from + 1);
    const std::int64_t roomBefore = std::max<std::int64_t>(from - account.logStart().value, 0);
    const std::int64_t roomAfter = std::max<std::int64_t>(account.end().value - to, 0);

    // What one side lacks, the other gets.
    const std::int64_t context = std::clamp<std::int64_t>(to - from, kLeastContext, INT64_MAX / 2);
    const std::int64_t before = std::min(roomBefore, 2 * context - std::min(roomAfter, context));
    const std::int64_t after = std::min(roomAfter, 2 * context - before);
    return {from - before, to + after};
}

StripRow stripRowOf(const QString& caption, ValueRange offsets, std::span<const core::Segment> segments,
                    const core::Account& account)
{
    StripRow row{.caption = caption};
    const core::Offset end = endOfStoredOffsets(account);
    for (const core::Segment& segment : segments) {
        if (const core::OffsetSpan span{segment.base, segment.nextBase.value_or(end)}; liesInStrip(span, offsets)) {
            row.segments.push_back({span, segment.log.size, segment.isActive()});
        }
    }

    for (const core::AccountRange& range : joinedLacks(account, offsets)) {
        row.parts.push_back(stripPartOf(account, range));
    }
    return row;
}

StripContent stripOfReplica(core::OffsetSpan focus, std::span<const core::Segment> segments,
                            const core::ReplicaAccount& replica, const core::AffectedRecords& affected)
{
    const core::AffectedPartition listed = affected.ofReplica(core::lastName(replica.name), replica.logDir);
    const core::Account account = core::accountAsListed(replica.account, listed, replica.logDir);
    const ValueRange offsets = offsetsAround(focus, account);
    StripRow row = stripRowOf(SegmentStrip::tr("Segments"), offsets, segments, account);

    const core::OffsetSet readable = core::offsetsIn(account, core::OffsetState::Readable);
    for (const core::AffectedEntry& entry : listed.entries) {
        const core::RecordStateRow& names = core::namesOf(entry.state);
        for (const core::OffsetSet intact = core::commonOffsets(entry.offsets, readable);
             const core::OffsetSpan& span : intact.spans()) {
            if (liesInStrip(span, offsets) && row.parts.size() < kMostStripParts) {
                row.parts.push_back(
                    {.offsets = span, .look = lookOf(names.colours), .label = localizedSource(names.title)});
            }
        }
    }
    return {offsets, {std::move(row)}};
}

SegmentStrip::SegmentStrip(QWidget* parent)
    : QWidget(parent)
{
    setSpokenValue(this, QAccessible::Chart, [this] { return summary(); });
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    onRestyle(this, [this] { setContent(content_); });
}

void SegmentStrip::setContent(StripContent content)
{
    content_ = std::move(content);
    setAccessibleName(tr("Segments around offsets %1").arg(rangeText(content_.offsets.from, content_.offsets.to)));
    updateGeometry();
    update();
}

QString SegmentStrip::summary() const
{
    QStringList rows;
    for (const StripRow& row : content_.rows) {
        QStringList labels;
        std::ranges::transform(row.parts, std::back_inserter(labels), &StripPart::label);
        rows.push_back(row.caption + QStringLiteral(": ") + paragraphOf({labels.join(QStringLiteral(", ")), row.note}));
    }
    return rows.join(u'\n');
}

QSize SegmentStrip::sizeHint() const
{
    return {scaled(500), scaled(kStripAxisHeight + 3 + kStripRowHeight * static_cast<int>(content_.rows.size()))};
}

void SegmentStrip::paintEvent(QPaintEvent* /*event*/)
{
    const int left = kStripMargin + scaled(kStripCaptionWidth);
    if (content_.rows.empty() || width() <= left + kStripMargin) {
        return;
    }
    QPainter painter(this);
    const auto writeCaption = [&](double top, double height, const QString& text) {
        drawElided(&painter, QRectF(kStripMargin, top, scaled(kStripCaptionWidth - 20), height), text,
                   bold(smallFont()), Tints::current().color(Tint::Text2));
    };

    const TimelineScale scale(content_.offsets, left, width() - left - kStripMargin);
    writeCaption(scaled(7), scaled(16), tr("Offset"));
    paintStripAxis(painter, scale);

    QRectF band(left, scaled(kStripAxisHeight), scale.width(), scaled(kStripBandHeight));
    for (const StripRow& row : content_.rows) {
        writeCaption(band.top(), band.height(), row.caption);
        StripRowPainter(painter, scale, band).paint(row);
        band.translate(0, scaled(kStripRowHeight));
    }
}

} // namespace ui
