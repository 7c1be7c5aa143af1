#pragma once
// Collects the follow-ups of a case from all their sources.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// `assessment` has its accounts and its affected records. Returns null without any follow-up or repair.
std::shared_ptr<const FollowUps> findFollowUps(const Case& subject, const Assessment& assessment,
                                               const RunContext& context);

} // namespace core
