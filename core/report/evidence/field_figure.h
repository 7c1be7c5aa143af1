#pragma once
// The fields around the mark of a finding: of a producer snapshot, a single record, or the lines of a checkpoint file.

#include "core/report/analyses/marked_place.h"
#include "core/report/evidence/figure.h"
#include "core/report/text/payload_text.h"

namespace core {

Illustration illustrateFields(const MarkedPlace& place, PayloadForm payload);

} // namespace core
