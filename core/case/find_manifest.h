#pragma once
// Finds the collector's manifest for the log dirs of an input.

#include "core/case/case_evidence.h"
#include "core/segment/open.h"

namespace core {

/// Adds an entry to `evidence.collected` for each log dir of the input that came in an archive of the collector.
void addManifestsOf(CaseEvidence& evidence, const Opened& input);

} // namespace core
