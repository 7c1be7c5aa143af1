#pragma once
// Makes the incidents of an assessment, each with its headline and the sentences below it.

#include "core/health/assessment.h"

namespace core {

/// Sets Assessment::incidents from those of the verdict. The affected records must be listed.
void describeIncidents(Assessment& assessment);

} // namespace core
