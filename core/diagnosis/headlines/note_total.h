#pragma once
// A note is shown with the sentence of its first partition. Where its figure is the point, the total comes before that.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Returns a sentence with the sum over all places of the note. Empty if it would add nothing.
Text totalOfNote(const CaseIncident& note, const Assessment& assessment);

} // namespace core
