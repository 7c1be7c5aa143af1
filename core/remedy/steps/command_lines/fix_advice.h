#pragma once
// Makes a step of a finding's sentence on how to fix it.

#include "core/diagnosis/answer_types/step.h"

namespace core {

struct LogMessage;

/// Returns that sentence as plain advice, marked with what following it does (start_gate.h). The marks come from the
/// finding's row in the catalogue, or for a logged finding from the row of its message.
Action adviceOfFix(const Finding& finding);
/// The same for the general fix of a known message.
Action adviceOfFix(const LogMessage& message);

} // namespace core
