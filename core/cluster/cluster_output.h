#pragma once
// Prints a merged report as text for a terminal, or as JSON.

#include "core/cluster/cluster_report.h"
#include "core/report/text/document.h"
#include "core/report/text/readable.h"

namespace core {

/// Writes the report in the format of `document`. Text looks like the answer of `check`, is worded by `say`, and is
/// wrapped at `columns` unless that is 0. JSON is in English and has the complete lists.
void writeClusterReport(DocumentWriter& document, const ClusterReport& report, std::size_t columns = 0,
                        const RowWording& say = readable);

} // namespace core
