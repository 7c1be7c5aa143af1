#pragma once
// What to do about an assessed case. Each incident contributes the advice of its catalogue row or a repair, the repairs
// are rehearsed (rehearsal.h), and all steps become one procedure (step_order.h).

#include "core/health/assessment.h"

namespace core {

/// Fills in the steps of the assessment and of its incidents. `options` are those that it was made with.
void advise(const Case& subject, const AssessOptions& options, Assessment& assessment, const RunContext& context);

/// assess(), then advise().
Assessment assessAndAdvise(const Case& subject, const AssessOptions& options, const RunContext& context,
                           const AssessEvents& events = {});

} // namespace core
