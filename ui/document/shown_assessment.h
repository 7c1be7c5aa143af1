#pragma once
// An assessment with what the window asks of it again and again. That takes all findings, so the check's job works it
// out once.

#include <memory>

#include "core/diagnosis/answer/lead.h"

namespace ui {

struct ShownAssessment : core::Assessment {
    explicit ShownAssessment(core::Assessment found);
    ShownAssessment(const ShownAssessment&) = delete; // the lead points into it
    ShownAssessment& operator=(const ShownAssessment&) = delete;

    const core::Lead lead; // of all that was checked
    const bool offersPlan; // a step repairs a problem, or a copy could
};

using SharedAssessment = std::shared_ptr<const ShownAssessment>;

} // namespace ui
