#pragma once
// A question hides no finding and no repair. The step that settles it comes first, so that no records are given up
// before it is answered. A finding that is only inferred has such a step in the catalogue.

#include <set>

#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/procedure/procedure.h"

namespace core {

/// Opens the confirmations of the procedure with the doubt about the copy, and with the other questions.
/// `doubtfulCopies` are the log dirs that may be incomplete, even if no problem rests on that.
void settleQuestionsFirst(Procedure& procedure, const Assessment& assessment,
                          const std::set<std::size_t>& doubtfulCopies = {});

} // namespace core
