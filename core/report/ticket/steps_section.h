#pragma once
// "What to do" on page 1: one numbered list, with a heading wherever the host changes.

#include "core/report/ticket/report_front.h"

namespace core {

/// With the heading. Empty if there is nothing to do.
std::vector<ReportBlock> stepsBlocks(const ReportAnswer& answer, const ReportLanguage& language);

} // namespace core
