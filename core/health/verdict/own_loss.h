#pragma once
// Divides the loss of a case among its problems, so that each figure stands under its own cause.

#include "core/health/assessment.h"

namespace core {

/// Returns the part of `loss` that each of Assessment::incidents causes. Every figure is in one of them.
std::vector<Loss> lossOfEachIncident(const Assessment& assessment, const Loss& loss);

} // namespace core
