#pragma once
// "What to do": the numbered steps. One that Seglens can do has a button, and the others have their commands.

#include <span>

#include "ui/overview/case_answer.h"
#include "ui/widgets/section.h"

namespace ui {

/// `answer` must have an assessment.
Section stepSection(const CaseAnswer& answer, std::span<const core::Step> steps);

} // namespace ui
