#pragma once
// Merged results for a terminal and as JSON.

#include "core/merge/cluster_merge.h"
#include "core/report/text/document.h"
#include "core/report/text/readable.h"

namespace core {

/// Text is the answer of `check`, wrapped at `columns` unless that is 0. JSON has everything.
void writeClusterReport(DocumentWriter& document, const ClusterReport& report, std::size_t columns = 0,
                        const RowWording& say = readable);

} // namespace core
