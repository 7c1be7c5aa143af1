#pragma once
// A partition whose directory is gone on every broker of the case is not read, so the assessment has no account of its
// offsets. A restore from a backup still needs to know what is missing. This makes such accounts from the findings.

#include "core/health/assessment.h"

namespace core {

/// Returns an account for each replica of such a partition. It has one inferred missing range: from offset 0 up to the
/// end that the broker has logged, or else up to its checkpointed high watermark.
std::vector<ReplicaAccount> accountsOfVanished(const Assessment& assessment);

} // namespace core
