#pragma once
// What the pictures of a partition paint, derived as for the reports (core/report/ticket/report_damage.h).

#include <span>
#include <vector>

#include "core/report/ticket/report_timeline.h"
#include "ui/document/document.h"
#include "ui/timeline/timeline_data.h"

namespace ui {

/// The segments of a log, and the ranges that its findings damage. `start` is the prediction of the next startup, and
/// `compared` the log's row in a comparison of the replicas. Both may be null.
core::TimelineRow paintedLog(const core::PartitionDir& partition, std::optional<core::Offset> logEnd,
                             std::span<const core::Finding> findings, const core::PartitionStart* start = nullptr,
                             const core::TimelineRow* compared = nullptr);
/// Of the open partition, with what the comparison of its replicas adds.
core::TimelineRow paintedLog(Document& document);
/// The prediction of the next startup. Null for a file that is read on its own, because the broker would have the other
/// files too.
StartHandle knownStart(const Document& document);

/// A mark for each consumer group, the one furthest behind first. Blocks.
std::vector<core::GroupMark> committedOffsets(const core::Case& subject, const core::PartitionDir& partition,
                                              const core::RunContext& context);
/// The committed offsets of the groups that are furthest behind, from the internal topics of all brokers. Blocks.
std::vector<TimelineMarker> groupPositions(const core::Case& subject, const core::PartitionDir& partition,
                                           const core::RunContext& context);

} // namespace ui
