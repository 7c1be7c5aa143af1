#pragma once
// The sections of the Overview besides the problems and their steps. Each is empty if it has nothing to say. All but
// the first need an assessment.

#include "core/diagnosis/answer_types/log_answer.h"
#include "ui/overview/case_answer.h"
#include "ui/widgets/section.h"

namespace ui {

/// The worst problem so far, and the way to its steps. A check of terabytes takes hours, and that of one partition
/// minutes.
Section preliminarySection(const CaseAnswer& answer);
/// A line of a server log, and what the files say about it. `reveal` gets the index of an incident.
Section logAnswerSection(const CaseAnswer& answer, const core::LogAnswer& line,
                         const std::function<void(std::size_t)>& reveal);
/// What is said of the brokers' starts besides the sentence in the bar.
Section permissionSection(const CaseAnswer& answer);
Section followUpSection(const CaseAnswer& answer);
/// What was deleted on purpose in the last days.
Section deletionSection(const CaseAnswer& answer);
/// The requests for more files that no step makes.
Section requestSection(const CaseAnswer& answer);
/// What was read, and what limits the answer, in small print.
Section caveatSection(const CaseAnswer& answer);

} // namespace ui
