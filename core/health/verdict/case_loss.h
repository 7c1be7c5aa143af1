#pragma once
// Computes the figures of loss.h for an assessment.

#include "core/health/assessment.h"

namespace core {

/// Reads the findings, the accounts, the compared replicas and the outlook of the assessment, and the journals that the
/// case has loaded. It reads no log.
Loss lossOf(const Assessment& assessment, const Case& subject);

} // namespace core
