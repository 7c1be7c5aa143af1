#pragma once
// Decides which notes are shown below an all-clear, in the terminal and in the window.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// How well a note may explain what the user saw, the best first.
enum class NoteInterest : std::uint8_t { Mistake, Source, Symptom, Notice, Retention, Setting, Overview, None };

NoteInterest interestOfNote(const CaseIncident& note, const Assessment& assessment);

} // namespace core
