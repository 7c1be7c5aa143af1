#pragma once
// Nothing proves that a copy broke off, so the findings and their repairs stay, behind a step that settles it.

#include "core/health/assessment.h"
#include "core/steps/procedure/procedure.h"

namespace core {

/// If the files look like such a copy, the first confirmation of the procedure is about that.
void askWhetherCopyIsComplete(Procedure& procedure, const Assessment& assessment, const Case& subject);

} // namespace core
