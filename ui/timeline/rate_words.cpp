// What the timeline says about the write rate, the crosshair and a selected range.

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <cmath>

#include "ui/timeline/timeline_words.h"
#include "ui/widgets/words.h"

namespace ui::timelineWords {

namespace {

class RateWords {
    Q_DECLARE_TR_FUNCTIONS(ui::TimelineView)
};

QString withTwoDigits(double value)
{
    return QLocale().toString(value, 'f', value < 9.95 ? 1 : 0);
}

/// In the shortest unit of time in which it is at least 1, or else per hour. `amount` has a place for the number.
QString perUnitOfTime(double perSecond, const QString& amount)
{
    if (perSecond >= 1) {
        return RateWords::tr("%1/s").arg(amount.arg(withTwoDigits(perSecond)));
    }
    if (perSecond * 60 >= 1) {
        return RateWords::tr("%1/min").arg(amount.arg(withTwoDigits(perSecond * 60)));
    }
    return RateWords::tr("%1/h").arg(amount.arg(withTwoDigits(perSecond * 3600)));
}

QString dayAndTime(core::TimestampMs time)
{
    if (time.value < 0 || time.value >= core::kYear10000) {
        return formatTime(time.value);
    }
    //: in QDateTime::toString() form, as in "30 Dec 11:15:45"
    return QLocale().toString(shownDateTime(time.value), RateWords::tr("d MMM HH:mm:ss"));
}

/// Rounded down, so that a compacted segment never has 100 % left.
QString percentLeft(double share)
{
    return withTwoDigits(share < 0.1 ? 100 * share : std::floor(100 * share + 1e-9));
}

double shareLeftOf(const core::SegmentTraffic& compacted)
{
    const core::TrafficPoint& last = compacted.points.back();
    return static_cast<double>(last.records) / static_cast<double>(last.offset - compacted.points.front().offset);
}

/// Between the points of the write rate.
std::optional<core::TimestampMs> estimatedTimeOf(core::Offset offset, const TimelineData& data)
{
    const std::optional<std::size_t> row = data.segmentAt(offset.value);
    if (!row || !data.segments[*row].hasTraffic(core::SegmentTraffic::Kind::Rate)) {
        return std::nullopt;
    }
    const std::vector<core::TrafficPoint>& points = data.segments[*row].traffic->points;
    const auto after = std::ranges::upper_bound(points, offset, {}, &core::TrafficPoint::offset);
    if (after == points.begin() || after == points.end()) {
        return std::nullopt;
    }
    const core::TrafficPoint& before = after[-1];
    const double share =
        static_cast<double>(offset + 1 - before.offset) / static_cast<double>(after->offset - before.offset);
    return before.time + std::llround(share * static_cast<double>(after->time - before.time));
}

bool hasRecordAtEachOffset(const ValueRange& offsets, const core::Account* account)
{
    const core::AccountRange* const range = account != nullptr ? account->at({offsets.from}) : nullptr;
    return range != nullptr && account->onlyRecords && range->state == core::OffsetState::Readable &&
           range->holes == 0 && offsets.to <= range->offsets.to.value;
}

} // namespace

QString segmentSize(const TimelineSegment& segment)
{
    const QString size = formatBytes(segment.bytes);
    if (segment.hasTraffic(core::SegmentTraffic::Kind::Compacted)) {
        return RateWords::tr("%1 · %2 % left").arg(size, percentLeft(shareLeftOf(*segment.traffic)));
    }
    if (segment.hasTraffic(core::SegmentTraffic::Kind::OutOfOrder) && !segment.active) {
        return RateWords::tr("%1 · timestamps out of order").arg(size);
    }
    return segment.active ? RateWords::tr("%1 · active").arg(size) : size;
}

QString trafficNote(const TimelineSegment& segment)
{
    if (segment.hasTraffic(core::SegmentTraffic::Kind::OutOfOrder)) {
        return RateWords::tr("timestamps out of order, so no write rate");
    }
    if (segment.hasTraffic(core::SegmentTraffic::Kind::Compacted)) {
        return RateWords::tr("compaction left %1 % of the offsets").arg(percentLeft(shareLeftOf(*segment.traffic)));
    }
    if (segment.traffic == nullptr || segment.traffic->pauses.empty()) {
        return {};
    }
    const core::TrafficPause longest = std::ranges::max(segment.traffic->pauses, {}, &core::TrafficPause::ms);
    return RateWords::tr("%1 pause after %2").arg(pauseLength(longest.ms()), dayAndTime(longest.before.time));
}

QString rate(double perSecond)
{
    return perUnitOfTime(perSecond, QStringLiteral("%1"));
}

QString pauseLength(std::int64_t ms)
{
    const double minutes = static_cast<double>(ms) / 60'000;
    if (minutes >= 48 * 60) {
        return QCoreApplication::translate("ui::Words", "%1 d").arg(withTwoDigits(minutes / 60 / 24));
    }
    if (minutes >= 60) {
        return QCoreApplication::translate("ui::Words", "%1 h").arg(withTwoDigits(minutes / 60));
    }
    return minutes >= 1 ? QCoreApplication::translate("ui::Words", "%1 min").arg(withTwoDigits(minutes))
                        : formatDuration(ms);
}

QString crosshair(const core::NearestEntry& entry, const TimelineData& data, std::span<const RateBar> rates)
{
    QStringList parts;
    if (entry.time) {
        parts << dayAndTime(*entry.time);
    } else if (const std::optional<core::TimestampMs> time = estimatedTimeOf(entry.offset, data)) {
        parts << RateWords::tr("about %1").arg(dayAndTime(*time));
    }

    const RateBar* const bar = rateBarAt(rates, entry.offset.value);
    if (bar != nullptr && bar->shareLeft) {
        parts << RateWords::tr("compaction left %1 % of the offsets").arg(percentLeft(*bar->shareLeft));
    } else if (bar != nullptr && bar->perSecond > 0) {
        parts << perUnitOfTime(bar->perSecond, RateWords::tr("%1 records"));
    }
    if (entry.bytesToNext) {
        parts << RateWords::tr("%1 to the next entry").arg(formatBytes(static_cast<std::uint64_t>(*entry.bytesToNext)));
    }
    return parts.join(QStringLiteral(" · "));
}

QString range(const ValueRange& offsets, const std::optional<core::RangeFigures>& figures, const TimelineData& data)
{
    QStringList parts;
    const bool isCounted = figures && figures->records && std::cmp_equal(figures->offsets.size(), offsets.span());
    const std::uint64_t count = isCounted ? static_cast<std::uint64_t>(*figures->records) : offsets.span();
    const int records = pluralCount(count);
    if (std::cmp_equal(records, count) && (isCounted || hasRecordAtEachOffset(offsets, data.account.get()))) {
        parts << RateWords::tr("%Ln record(s)", nullptr, records);
    } else {
        parts << RateWords::tr("%1 offsets").arg(formatCount(offsets.span()));
    }

    if (figures) {
        parts << formatBytes(figures->bytes);
    }
    if (figures && figures->earliest && figures->latest) {
        const QDateTime end = shownDateTime(figures->latest->value);
        const bool isOneDay = shownDateTime(figures->earliest->value).date() == end.date();
        parts << RateWords::tr("%1 to %2")
                     .arg(dayAndTime(*figures->earliest),
                          isOneDay ? end.time().toString() : dayAndTime(*figures->latest))
              << formatDuration(*figures->latest - *figures->earliest);
    }
    return parts.join(QStringLiteral(" · "));
}

QString unread(const UnreadPart& part)
{
    return (part.isOfSearch ? RateWords::tr("Not searched from offset %1") : RateWords::tr("Not read from offset %1"))
        .arg(formatOffset(part.from));
}

} // namespace ui::timelineWords
