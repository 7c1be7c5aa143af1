#pragma once
// Makes the steps of a procedure. Nothing else gives a step its words, and nothing changes them afterwards.

#include "core/remedy/steps/procedure/procedure.h"
#include "core/remedy/steps/procedure/wording.h"

namespace core {

struct Assessment;

std::vector<Step> renderSteps(const Procedure& procedure, Addressee addressee);

/// Sets the steps of the assessment and of its problems. An action that names no incident serves all problems.
void setSteps(Assessment& assessment, const Procedure& procedure, Addressee addressee);

} // namespace core
