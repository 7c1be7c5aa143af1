#pragma once
// A wrong index entry: where it and its neighbours point, and its bytes as they are and as they should be.

#include "core/base/run_context.h"
#include "core/report/evidence/figure.h"
#include "core/report/indexes/index_health.h"
#include "core/report/text/payload_text.h"

namespace core {

/// The finding is about an index file of the segment, and has a place. Nothing if it blames no single entry, or if the
/// files cannot be read.
std::optional<Illustration> illustrateIndexEntry(const PartitionDir& partition, const SegmentIndexHealth& segment,
                                                 const Finding& finding, PayloadForm payload,
                                                 const RunContext& context);

} // namespace core
