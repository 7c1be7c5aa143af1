#include "ui/timeline/deletion_marks.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>

#include "ui/widgets/words.h"

namespace ui {

namespace {

class DeletionWords {
    Q_DECLARE_TR_FUNCTIONS(ui::TimelineView)
};

enum class DeletionTerm { WithinDay, WithinThreeDays, Later };

DeletionTerm termOf(const core::SegmentFate& fate, const core::RetentionForecast& forecast)
{
    constexpr std::int64_t kDayMs = 86'400'000;
    const std::int64_t waitMs = fate.goesAt.value_or(forecast.now) - forecast.now;
    if (waitMs <= kDayMs) {
        return DeletionTerm::WithinDay;
    }
    return waitMs <= 3 * kDayMs ? DeletionTerm::WithinThreeDays : DeletionTerm::Later;
}

/// A segment fades as its deletion comes nearer.
QColor tintOfTerm(DeletionTerm term)
{
    const Tints tints = Tints::current();
    if (term == DeletionTerm::WithinDay) {
        return tints.background(Look::Info);
    }
    return tints.color(term == DeletionTerm::Later ? Tint::SegmentOutline : Tint::Segment);
}

bool hasDeletionTime(const core::SegmentFate& fate)
{
    return fate.goes || fate.goesAt;
}

} // namespace

QString dayNear(core::TimestampMs time, core::TimestampMs now)
{
    if (time.value >= core::kYear10000) {
        return DeletionWords::tr("after the year 9999");
    }
    const QDate day = shownDateTime(time.value).date();
    const QDate dayOfNow = shownDateTime(now.value).date();
    if (day == dayOfNow && day == shownDateTime(QDateTime::currentMSecsSinceEpoch()).date()) {
        return DeletionWords::tr("today");
    }
    //: in QDate::toString() form, as in "5 Jan"
    return day.year() == dayOfNow.year() ? QLocale().toString(day, DeletionWords::tr("d MMM"))
                                         : formatTimeShort(time.value);
}

QString minuteOf(core::TimestampMs time)
{
    return time.value < core::kYear10000 ? shownDateTime(time.value).toString(QStringLiteral("HH:mm")) : QString();
}

const core::SegmentFate* deletionOf(const core::RetentionForecast* forecast, std::int64_t segment)
{
    if (forecast == nullptr) {
        return nullptr;
    }
    const auto fate =
        std::ranges::lower_bound(forecast->segments, core::Offset{segment}, {}, &core::SegmentFate::segment);
    const bool isFound = fate != forecast->segments.end() && fate->segment.value == segment;
    return isFound && hasDeletionTime(*fate) ? &*fate : nullptr;
}

QColor deletionTint(const core::SegmentFate& fate, const core::RetentionForecast& forecast)
{
    return tintOfTerm(termOf(fate, forecast));
}

QStringList deletionLabels(const core::SegmentFate& fate, const core::RetentionForecast& forecast)
{
    if (fate.goes) {
        return {DeletionWords::tr("next check")};
    }
    const QString day = dayNear(*fate.goesAt, forecast.now);
    if (forecast.isLimitAssumed) {
        return {localized(core::assumedExpiryText(*fate.goesAt - forecast.now)),
                DeletionWords::tr("about %1").arg(day)};
    }
    if (!fate.nextBase) { // each new record postpones the expiry of the active segment
        return {DeletionWords::tr("%1 or later").arg(day)};
    }
    return {day + u' ' + minuteOf(*fate.goesAt), day};
}

std::vector<SignLegend::Entry> deletionLegend(const core::RetentionForecast* forecast)
{
    if (forecast == nullptr || std::ranges::none_of(forecast->segments, hasDeletionTime)) {
        return {};
    }
    return {{.text = forecast->isLimitAssumed ? DeletionWords::tr("Retention (assumed) deletes the segment:")
                                              : DeletionWords::tr("Retention deletes the segment:")},
            {.tint = tintOfTerm(DeletionTerm::WithinDay), .text = DeletionWords::tr("within 24 h")},
            {.tint = tintOfTerm(DeletionTerm::WithinThreeDays), .text = DeletionWords::tr("within 3 days")},
            {.tint = tintOfTerm(DeletionTerm::Later), .text = DeletionWords::tr("later")}};
}

} // namespace ui
