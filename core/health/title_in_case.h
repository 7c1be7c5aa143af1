#pragma once
// The title of an incident where the loss of the whole case is known. incident_text.cpp words it.

#include "core/health/incident_text.h"
#include "core/health/model/loss.h"

namespace core {

/// Like incidentTitle(). The findings alone do not show that a running broker discards nothing if it stops cleanly.
Text incidentTitleInCase(const FindingAt& at, const Repeats& repeats, const Loss& ofCase);

} // namespace core
