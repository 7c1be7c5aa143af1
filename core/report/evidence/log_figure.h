#pragma once
// The bytes of a log around a fault, condensed to what fits on a third of a page.

#include "core/report/evidence/figure.h"
#include "core/report/evidence/log_scene.h"
#include "core/report/text/payload_text.h"

namespace core {

Illustration illustrateLog(const LogScene& scene, const Finding& finding, PayloadForm payload);

} // namespace core
