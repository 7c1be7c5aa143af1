#pragma once
// Index entries above the batches of their log, with an arrow from each entry to where it points.

#include "core/report/evidence/figure.h"
#include "core/report/indexes/index_entries.h"

namespace core {

/// The scene has at most three rows, and the focused one is drawn as wrong. The figure has no table yet.
Figure indexArrowsFigure(const IndexScene& scene);

} // namespace core
