#pragma once
// A clean shutdown leaves every file whole. Files that are cut off and missing beside its marker are therefore more
// likely a copy that broke off than damage. Nothing proves that, so the findings and their repairs stay.

#include "core/health/assessment.h"

namespace core {

/// If the files look like such a copy, the procedure and each problem begin with the step to confirm it.
void askWhetherCopyIsComplete(Assessment& assessment, const Case& subject);

} // namespace core
