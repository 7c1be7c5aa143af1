#pragma once
// The headline of page 1. It has one figure: the records that are missing or corrupt in all partitions, or those that a
// start discards if they are more.

#include "core/report/ticket/report_front.h"

namespace core {

/// Sets `headline` and `loss`, and adds the other figure to `outlook`. The first incident must be a problem.
void addHeadlineOfProblem(FrontPage& page, const Assessment& assessment);

} // namespace core
