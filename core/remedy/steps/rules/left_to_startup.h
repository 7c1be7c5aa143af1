#pragma once
// Decides whether a case needs no repair command, because log recovery makes the same repairs.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Whether the next startup ends every serious problem, and no repair would save more than it does.
bool isAllLeftToStartup(const Assessment& assessment);

} // namespace core
