#pragma once
// The way into the diagnosis. assess()
//   1. compares the replicas of each partition in view,
//   2. checks each broker in view and makes its findings agree with the predicted startup (check_log_dir.h),
//   3. drops what was not asked about, or only results from unread data or from copying a running broker
//      (copy_judge.h), and names the rest as in its input,
//   4. derives the verdict (verdict.h) and the incidents (incident.h). Their steps come from core/remedy/steps.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

Assessment assess(const Case& subject, const AssessOptions& options, const RunContext& context,
                  const AssessEvents& events = {});

/// Assesses the case only as far as the permission to start needs it (startup_reading.h).
Assessment assessForStart(const Case& subject, const RunContext& context);

/// Makes the options of a glance those of such an assessment. It simulates the startup.
AssessOptions settlingStartup(AssessOptions options, const Case& subject, const RunContext& context);

} // namespace core
