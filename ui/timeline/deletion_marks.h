#pragma once
// The tint and the label that tell when retention deletes a segment.

#include <QColor>
#include <QString>

#include "core/broker/cleanup/retention.h"
#include "ui/timeline/sign_legend.h"

namespace ui {

/// "5 Jan", with the year unless it is that of `now`. "today" only if both lie on the day that the clock shows.
QString dayNear(core::TimestampMs time, core::TimestampMs now);
QString minuteOf(core::TimestampMs time);

/// Null unless `forecast` has a time for this segment, or deletes it at the next check.
const core::SegmentFate* deletionOf(const core::RetentionForecast* forecast, std::int64_t segment);
QColor deletionTint(const core::SegmentFate& fate, const core::RetentionForecast& forecast);
/// The longest first.
QStringList deletionLabels(const core::SegmentFate& fate, const core::RetentionForecast& forecast);
std::vector<SignLegend::Entry> deletionLegend(const core::RetentionForecast* forecast);

} // namespace ui
