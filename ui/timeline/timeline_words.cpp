#include "ui/timeline/timeline_words.h"

#include <QCoreApplication>
#include <QLocale>
#include <QMap>

#include "ui/timeline/account_legend.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/words.h"

namespace ui::timelineWords {

namespace {

class TimelineViewWords { // the context of translations
    Q_DECLARE_TR_FUNCTIONS(ui::TimelineView)
};

QString markerName(TimelineMarkerKind kind, const MarkerGroup& place)
{
    constexpr qsizetype kLongestName = 28;
    QString group = QString::fromStdString(place.group);
    group = group.size() > kLongestName ? group.left(kLongestName - 1) + u'…' : group;
    switch (kind) {
    case TimelineMarkerKind::Group:
        return place.otherGroups == 0
                   ? TimelineViewWords::tr("group %1").arg(group)
                   : TimelineViewWords::tr("group %1 (+%2)").arg(group, formatCount(place.otherGroups));
    case TimelineMarkerKind::LogStart:
        return TimelineViewWords::tr("log start offset");
    case TimelineMarkerKind::LocalLogStart:
        return TimelineViewWords::tr("local log start offset");
    case TimelineMarkerKind::CleanerPoint:
        return TimelineViewWords::tr("cleaner checkpoint");
    case TimelineMarkerKind::RecoveryPoint:
        return TimelineViewWords::tr("recovery point");
    case TimelineMarkerKind::HighWatermark:
        return TimelineViewWords::tr("high watermark");
    case TimelineMarkerKind::LastStable:
        return TimelineViewWords::tr("last stable offset");
    case TimelineMarkerKind::Cut:
        //: marker of the timeline: here the next start cuts the log
        return TimelineViewWords::tr("startup truncates at");
    case TimelineMarkerKind::End:
        return TimelineViewWords::tr("end");
    }
    return {};
}

} // namespace

QString laneName(TimelineLane lane)
{
    const QMap<TimelineLane, QString> names = {{TimelineLane::Markers, TimelineViewWords::tr("Markers")},
                                               {TimelineLane::Epochs, TimelineViewWords::tr("Epochs")},
                                               {TimelineLane::Segments, TimelineViewWords::tr("Segments")},
                                               {TimelineLane::Transactions, TimelineViewWords::tr("Transactions")},
                                               {TimelineLane::Findings, TimelineViewWords::tr("Findings")}};
    return names.value(lane);
}

QString markerLabel(const MarkerGroup& group)
{
    QStringList names;
    for (const TimelineMarkerKind kind : group.kinds) {
        names.push_back(markerName(kind, group));
    }
    //: markers of the timeline and their offset: "end = high watermark 2,301,878"
    return TimelineViewWords::tr("%1 %2").arg(names.join(QStringLiteral(" = ")), formatOffset(group.offset));
}

QString tick(TimelineAxisKind kind, std::int64_t value, std::int64_t distance, std::optional<std::int64_t> previous)
{
    return kind == TimelineAxisKind::Offset  ? formatOffset(value)
           : kind == TimelineAxisKind::Bytes ? formatBytes(static_cast<std::uint64_t>(value))
                                             : formatTimeTick(value, distance, previous);
}

QString summary(const TimelineData& data)
{
    const int segments = static_cast<int>(data.segments.size()); // lupdate takes a plain name as the count, no cast
    QStringList parts = {TimelineViewWords::tr("%Ln segment(s)", nullptr, segments), formatBytes(data.bytes)};
    if (data.account == nullptr) {
        parts.push_back(TimelineViewWords::tr("%1 offsets").arg(formatCount(ValueRange{data.from, data.to}.span())));
    } else if (!AccountLegend::isNeededFor(*data.account)) { // otherwise the legend counts them
        const std::int64_t offsets = data.account->end().value;
        const int number = pluralCount(static_cast<std::uint64_t>(offsets));
        const bool countsRecords = data.account->onlyRecords && number == offsets &&
                                   data.account->count(core::OffsetState::Readable) == offsets;
        parts.push_back(countsRecords ? TimelineViewWords::tr("%Ln record(s)", nullptr, number)
                                      : TimelineViewWords::tr("%1 offsets").arg(formatCount(offsets)));
    }
    if (data.firstTime && data.lastTime) {
        const QString first = formatTimeShort(*data.firstTime);
        const QString last = formatTimeShort(*data.lastTime);
        //: two dates
        parts.push_back(first == last ? first : TimelineViewWords::tr("%1 to %2").arg(first, last));
    }
    return parts.join(QStringLiteral(" · "));
}

QString lookName(Look look)
{
    const QMap<Look, QString> names = {{Look::Block, TimelineViewWords::tr("prevents startup")},
                                       {Look::Loss, TimelineViewWords::tr("data loss")},
                                       {Look::Wrong, TimelineViewWords::tr("wrong results")},
                                       {Look::Slow, TimelineViewWords::tr("degraded")},
                                       {Look::Ok, TimelineViewWords::tr("normal")},
                                       {Look::Info, TimelineViewWords::tr("for information")}};
    return names.value(look);
}

QString segment(const TimelineSegment& segment)
{
    QString text = segment.end > segment.base ? TimelineViewWords::tr("Segment %1: last offset %2 · %3")
                                                    .arg(formatSegment(segment.name()), formatOffset(segment.end - 1),
                                                         formatBytes(segment.bytes))
                                              : TimelineViewWords::tr("Segment %1: no offsets · %2")
                                                    .arg(formatSegment(segment.name()), formatBytes(segment.bytes));
    if (segment.firstTime && segment.lastTime && *segment.firstTime <= *segment.lastTime) {
        text = TimelineViewWords::tr("%1 · %2 to %3")
                   .arg(text, formatTime(*segment.firstTime), formatTime(*segment.lastTime));
    }
    if (segment.active) {
        text = TimelineViewWords::tr("%1 · active").arg(text);
    }
    if (segment.roll && !roll(*segment.roll).isEmpty()) {
        text = (segment.roll->reason == core::RollReason::Unknown
                    ? TimelineViewWords::tr("%1 · rolled by %2, inferred from the other segments")
                    : TimelineViewWords::tr("%1 · rolled by %2"))
                   .arg(text, roll(*segment.roll));
    }
    if (const QString note = trafficNote(segment); !note.isEmpty()) {
        text = TimelineViewWords::tr("%1 · %2").arg(text, note);
    }
    if (segment.worst) {
        //: a segment, and what its worst finding does: "loses data"
        text = TimelineViewWords::tr("%1 · %2").arg(text, lookName(*segment.worst));
    }
    return text;
}

QString roll(const core::SegmentRoll& roll)
{
    switch (roll.reason == core::RollReason::Unknown ? roll.likely : roll.reason) {
    case core::RollReason::Size:
        return TimelineViewWords::tr("size");
    case core::RollReason::Time:
        return TimelineViewWords::tr("time, %1").arg(formatDuration(roll.limitMs));
    case core::RollReason::IndexFull:
        return TimelineViewWords::tr("full index");
    case core::RollReason::Offsets:
        return TimelineViewWords::tr("offset range");
    case core::RollReason::Unknown:
        break;
    }
    return {};
}

ValueRange brickOffsets(const core::Brick& brick)
{
    const core::BatchHeader& header = brick.batch.header;
    const bool tells = brick.batch.crcValid && header.count >= 0 && header.baseOffset.value >= 0 &&
                       header.baseOffset < header.nextOffset(); // a legacy wrapper has only its last offset
    return tells ? ValueRange{header.baseOffset.value, header.nextOffset().value} : ValueRange{brick.from, brick.to};
}

QString brickSize(const core::Brick& brick)
{
    const int records = brick.batch.header.count;
    const QString size = formatBytes(brick.batch.header.size);
    return records < 0
               ? size
               : TimelineViewWords::tr("%1 · %2").arg(TimelineViewWords::tr("%Ln record(s)", nullptr, records), size);
}

QString brick(const core::Brick& brick)
{
    const core::BatchHeader& header = brick.batch.header;
    QStringList parts = {
        brick.damage
            ? localized(core::damageTitle(*brick.damage))
            : TimelineViewWords::tr("Batch %1").arg(rangeText(header.baseOffset.value, header.nextOffset().value)),
        brickSize(brick),
        TimelineViewWords::tr("position %1").arg(formatCount(brick.pos())),
        header.isControl() ? TimelineViewWords::tr("control batch") : QString(),
        localized(core::outcomeText(brick.batch.transaction)),
        brick.indexed ? TimelineViewWords::tr("index entry") : QString(),
        brick.damage || brick.batch.crcValid ? QString() : TimelineViewWords::tr("CRC mismatch")};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

QString epoch(const TimelineEpoch& epoch)
{
    return TimelineViewWords::tr("Leader epoch %1: offsets %2 to %3")
        .arg(QString::number(epoch.epoch), formatOffset(epoch.from), formatOffset(epoch.to - 1));
}

QString finding(const core::Text& text, std::uint64_t count)
{
    const QString sentence = localized(text);
    //: a finding, and that others stand at the same place of the timeline
    return count > 1 ? TimelineViewWords::tr("%1 (the worst of %2 here)").arg(sentence, formatCount(count)) : sentence;
}

} // namespace ui::timelineWords
