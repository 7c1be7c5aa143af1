#pragma once
// The work of a page that analyses a whole cluster.

#include "core/report/analyses/case_sheets.h"
#include "ui/analysis/sheet_view.h"

namespace ui {

using ClusterAnalysis = core::Sheet (*)(const core::ClusterFiles&, const core::RunContext&);

/// Answers for the partitions in scope, with all log dirs of their cluster as context.
SheetView::Work clusterWork(const Document& document, ClusterAnalysis answer);

} // namespace ui
