#pragma once
// A clean shutdown leaves every file whole. Files that are cut off and missing beside its marker are therefore more
// likely a copy that broke off than damage. Nothing proves that, so the findings and their repairs stay.

#include "core/health/assessment.h"
#include "core/steps/procedure/procedure.h"

namespace core {

/// If the files look like such a copy, the first confirmation of the procedure is about that.
void askWhetherCopyIsComplete(Procedure& procedure, const Assessment& assessment, const Case& subject);

} // namespace core
