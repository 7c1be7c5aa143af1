#pragma once
// What the figure of a pinned range takes from the open partition.

#include "core/report/ticket/report_timeline.h"
#include "ui/document/pins.h"

namespace ui {

/// With `replicas`, the figure has those rows instead of the open log and its consumers.
PinWork drawingOfRange(Document& document, core::OffsetSpan offsets, std::vector<core::TimelineRow> replicas = {});

} // namespace ui
