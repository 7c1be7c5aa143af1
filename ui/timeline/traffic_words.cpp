#include "ui/timeline/traffic_words.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <array>
#include <cmath>

#include "ui/document/listed_query.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

QString timeToTheSecond(std::int64_t ms)
{
    return formatTime(ms).section(u'.', 0, 0);
}

} // namespace

QString TrafficWords::length(std::int64_t ms)
{
    // From ten of a unit on, the next smaller one says nothing.
    constexpr std::int64_t kManyUnits = 10;
    constexpr std::array<std::int64_t, 5> kUnitsMs = {86'400'000, 3'600'000, 60'000, 1000, 1};
    std::size_t unit = 0;
    while (unit + 1 < kUnitsMs.size() && ms < kUnitsMs[unit]) {
        ++unit;
    }
    const bool hasTwoUnits = ms < kManyUnits * kUnitsMs[unit] && unit + 2 < kUnitsMs.size();
    const std::int64_t step = kUnitsMs[hasTwoUnits ? unit + 1 : unit];
    return formatDuration((ms + step / 2) / step * step);
}

QString TrafficWords::roughTimes(const core::TimeSpan& times)
{
    constexpr std::int64_t kMinuteMs = 60'000;
    const std::int64_t step = times.last - times.first >= 10 * kMinuteMs ? kMinuteMs : 1000;
    const auto rounded = [step](std::int64_t ms) { return (ms + step / 2) / step * step; };
    return timeSpanText({.first = rounded(times.first), .last = rounded(times.last) - 1});
}

QString TrafficWords::days(const core::TimeSpan& times)
{
    const QDate first = shownDateTime(times.first).date();
    const QDate last = shownDateTime(times.last).date();
    if (first == last) {
        return formatTimeShort(times.first);
    }
    if (first.year() == last.year() && first.month() == last.month()) {
        //: days of one month: %1 and %2 are their numbers, %3 is the month's short name, and %4 the year
        return tr("%1 to %2 %3 %4")
            .arg(QString::number(first.day()), QString::number(last.day()),
                 QLocale().monthName(last.month(), QLocale::ShortFormat), QString::number(last.year()));
    }
    //: two dates
    return tr("%1 to %2").arg(formatTimeShort(times.first), formatTimeShort(times.last));
}

QString TrafficWords::perBar(std::int64_t barMs)
{
    const QString words = formatDuration(barMs);
    //: below "Records" on the axis of a graph; %1 is "min", or a length such as "5 min"
    return tr("per %1").arg(words.startsWith(u"1 ") ? words.mid(2) : words);
}

QString TrafficWords::amountOnAxis(double amount, core::TrafficMeasure measure)
{
    if (measure == core::TrafficMeasure::Bytes && amount > 0) {
        return formatBytes(static_cast<std::uint64_t>(amount)).remove(QLocale().decimalPoint() + QStringLiteral("0"));
    }
    if (amount >= 1e6) {
        return QLocale().toString(amount / 1e6, 'f', 0) + u'M';
    }
    return amount >= 1e4 ? QLocale().toString(amount / 1e3, 'f', 0) + u'k' : formatCount(std::llround(amount));
}

QString TrafficWords::amount(double sum, core::TrafficMeasure measure, bool isExact)
{
    const auto whole = static_cast<std::uint64_t>(std::llround(sum));
    const QString words =
        measure == core::TrafficMeasure::Bytes ? formatBytes(whole) : tr("%Ln record(s)", nullptr, pluralCount(whole));
    //: an estimate; %1 is "1,134 records" or "2 MiB"
    return isExact ? words : tr("about %1").arg(words);
}

QString TrafficWords::recordsDuring(const TrafficScene& scene, const core::TimeSpan& times)
{
    const KnownTraffic::Sum all = scene.content->all.sum(core::gridOfOneBar(times), scene.measure);
    QString words = amount(all.bars.ofAll.front(), scene.measure, all.isExact);

    // Outside the selected time, nothing was searched.
    const bool wasSearched =
        !scene.selected || (scene.selected->first <= times.first && times.last <= scene.selected->last);
    if (scene.content->matches.whole != nullptr && wasSearched) {
        const KnownTraffic::Sum matches =
            scene.content->matches.sum(core::gridOfOneBar(times), core::TrafficMeasure::Records);
        const QString number = formatCount(std::llround(matches.bars.ofAll.front()));
        //: %1 is "1,134 records", and %2 the number of those that match the filter
        words = tr("%1, %2 match").arg(words, matches.isExact ? number : tr("about %1").arg(number));
    }
    return QStringLiteral("%1 · %2").arg(timeSpanText(times), words);
}

QString TrafficWords::recordsInLane(const TrafficScene& scene, std::size_t lane, std::size_t bar)
{
    return QStringLiteral("%1 · %2").arg(
        timeSpanText(scene.timesOfBar(bar)),
        amount(scene.all.bars.ofPartition[lane][bar], scene.measure, scene.all.isExact));
}

QString TrafficWords::pause(const TrafficScene& scene, const core::TimeSpan& times)
{
    const bool isSure = scene.content->all.whole->source == core::Traffic::Source::Records;
    return (isSure ? tr("No records for %1") : tr("No records for about %1")).arg(length(times.last - times.first));
}

QString TrafficWords::pauseInFull(const TrafficScene& scene, const core::TimeSpan& times)
{
    //: %1 is "No records for 25 min", and %4 a time zone
    return tr("%1, from %2 to %3 %4")
        .arg(pause(scene, times), timeToTheSecond(times.first), timeToTheSecond(times.last), zoneName());
}

QString TrafficWords::hole(ShownHole::Kind kind)
{
    switch (kind) {
    case ShownHole::Kind::Corrupt:
        return tr("Corrupt data");
    case ShownHole::Kind::Missing:
        return tr("Missing offsets");
    case ShownHole::Kind::Removed:
        break;
    }
    return tr("Offsets without records, as after compaction");
}

QString TrafficWords::mark(const EventMark& mark)
{
    // Each partition has its own event for what is one change of the leader.
    constexpr qsizetype kMostCompared = 100;
    QStringList titles = {localized(mark.main->title)};
    for (const core::TrafficEvent& event :
         mark.events.first(std::min<std::size_t>(mark.events.size(), kMostCompared))) {
        titles << localized(event.title);
    }
    titles.removeDuplicates();
    if (titles.size() <= 2) {
        return titles.join(QStringLiteral(" · "));
    }
    return tr("%1 and %Ln more", nullptr, pluralCount(mark.events.size() - 1)).arg(titles.front());
}

QString TrafficWords::event(const core::TrafficEvent& event)
{
    return QStringLiteral("%1 · %2").arg(timeToTheSecond(event.time), localized(event.title));
}

QString TrafficWords::eventInFull(const core::TrafficEvent& event)
{
    QString zone;
    if (event.isZoneAssumed) {
        zone = tr("The log does not show its time zone, so it is taken as UTC.");
    } else if (event.logAheadMs != 0) {
        zone = (event.logAheadMs > 0 ? tr("The log's times are %1 ahead of UTC.")
                                     : tr("The log's times are %1 behind UTC."))
                   .arg(formatDuration(std::abs(event.logAheadMs)));
    }
    return paragraphOf({TrafficWords::event(event), localized(event.evidence), zone});
}

QString TrafficWords::lane(const TrafficScene& scene, std::size_t lane)
{
    return tr("Partition %1").arg(scene.content->log->partitions[scene.content->lanes[lane]].label);
}

QString TrafficWords::summary(const TrafficScene& scene)
{
    constexpr std::size_t kMostNamed = 10;
    if (!scene.content->hasTimes()) {
        return {};
    }
    //: %3 is a time zone
    QStringList sentences = {
        tr("From %1 to %2 %3")
            .arg(timeToTheSecond(scene.scale.range().from), timeToTheSecond(scene.scale.range().to), zoneName())};
    if (scene.selected) {
        sentences << recordsDuring(scene, *scene.selected);
    }
    for (const core::TimeSpan& each : std::span(scene.pauses).first(std::min(scene.pauses.size(), kMostNamed))) {
        sentences << pauseInFull(scene, each);
    }
    for (const EventMark& each : std::span(scene.eventMarks).first(std::min(scene.eventMarks.size(), kMostNamed))) {
        sentences << QStringLiteral("%1 · %2").arg(timeToTheSecond(each.main->time), mark(each));
    }
    return paragraphOf(sentences);
}

} // namespace ui
